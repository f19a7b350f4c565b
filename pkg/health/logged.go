package health

import (
	"slices"
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/podspec/distribution"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// worstLine quotes a log that was handed in, and that has led to no other finding.
func (j *causeJudge) worstLine(m *MemberReport, d diagnosis) {
	reported := slices.ContainsFunc(j.report.Findings, func(f Finding) bool { return f.Subject == m.Name })
	if m.PodState.Source != model.SourceLog || reported {
		return
	}
	worst := model.LogEntry{Level: model.LogWarning}
	for _, c := range j.diagnoser.clues(&d) {
		if c.Level > worst.Level || (c.Level == worst.Level && c.Took >= worst.Took) {
			worst = c.LogEntry
		}
	}
	if worst.Text != "" {
		j.find(EtcdComplains, Notice, m.Name, "its log shows no known cause; the worst line is: "+worst.Text, nil)
	}
}

// notListed is how k3s and RKE2 say that the member list lacks their name and peer URL. Its groups are the list, the name, and the URL.
const notListed = `not a member of the etcd cluster\. Found \[(.*)\], expect: ([^=\s]+)=(\S+)`

// listedAddress is for a server of k3s or RKE2 that does not find itself in the member list. A reset drops all other members.
func (cu *curer) listedAddress(d diagnosis) advice.Steps {
	said := compiled(notListed).FindStringSubmatch(d.quote.Text)
	list, name, url := strings.Fields(said[1]), said[2], said[3]
	i := slices.IndexFunc(list, func(entry string) bool { return strings.HasPrefix(entry, name+"=") })
	if i < 0 {
		return advice.Do("keep its data, and compare its name and address with that list: give it the old ones back, or, if it was removed, join it anew")
	}
	back := advice.Do("its address has changed from " + strings.TrimPrefix(list[i], name+"=") + " to " + url + ": keep its data, and give it the old one back")
	if len(list) > 1 {
		return back.Do("or, while the other servers have a quorum, remove its node and join it anew. Do not reset the cluster")
	}
	program := "k3s"
	if cu.distribution() == distribution.RKE2 {
		program = "rke2"
	}
	return back.Do("or, as it is the only member, stop the service, and start it again after this command, which we have not tried",
		advice.Program(program+" server --cluster-reset")).That(advice.StartsCluster)
}
