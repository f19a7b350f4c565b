package health_test

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/health"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/facts"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/tally"
	"github.com/etcdmember/kubectl-etcdmember/internal/logs"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// worseThan says which cause an answer to more input lacks, or which destructive step it adds. Empty: none.
func worseThan(less, more health.Report) string {
	for _, cause := range health.Causes(less) {
		if !slices.Contains(health.Causes(more), cause) {
			return fmt.Sprintf("%s is no longer named\nbefore: %s\nafter: %s", cause, less.Message, more.Message)
		}
	}
	isSettled := less.Quorum.State == tally.QuorumIsUnknown || more.Quorum.Voters > less.Quorum.Voters
	if isSettled && more.Quorum.State != less.Quorum.State {
		return "" // the cure depends on what has been settled
	}
	for _, effect := range []advice.Effect{advice.ChangesPods, advice.DiscardsData, advice.StartsCluster} {
		// A log without errors is the evidence for a hung member, whose cure is a restart.
		has := func(f health.Finding) bool {
			return f.Steps != nil && f.Steps.Has(effect) && !strings.HasPrefix(f.Advice, "etcd probably hangs")
		}
		if i := slices.IndexFunc(more.Findings, has); i >= 0 && !slices.ContainsFunc(less.Findings, has) {
			return fmt.Sprintf("%s has a new destructive step: %s\nbefore: %s", more.Findings[i].Code, more.Findings[i].Advice, less.Message)
		}
	}
	return ""
}

// withEtcdMembers adds what the controller publishes: ready members serve, and it reaches the others in vain, or not at all.
func withEtcdMembers(in input) (bool, string) {
	if slices.ContainsFunc(in.Members, func(m model.Member) bool { return m.HasEtcdMember || !m.PodState.Value.NoAgent }) || in.Unmanaged != "" {
		return false, ""
	}
	for _, down := range [][2]string{{"Unknown", "Started"}, {"False", "Started"}, {"False", "Initializing"}} {
		in.Cluster = shifted(in.Cluster, 0)
		for i := range in.Members {
			m, ready, state := &in.Members[i], model.Condition{Status: down[0], Reason: v1alpha1.ReadyReasonNotAnswering}, down[1]
			if p := m.PodState.Value; p.Etcd.Ready && (p.Ready == p.ContainersReady || p.Gate != "") && (p.Etcd.Probed || !endsInElection(m.Logs)) {
				ready, state = model.Condition{Status: "True"}, "Started"
			}
			m.HasEtcdMember, m.Published = true, model.Known(present, model.SourceObserver, present)
			m.Heartbeat, m.Ready, m.State = m.Published, model.Known(ready, model.SourceObserver, present), model.Known(state, model.SourceObserver, present)
		}
		if how := worseThan(in.report, in.judge()); how != "" {
			return true, fmt.Sprintf("%s\nwith %s", how, down)
		}
	}
	return true, ""
}

var election = regexp.MustCompile(`starting a new election|publish error|failed to publish|health check for peer|prober detected`)

// endsInElection reports whether an observer would find no leader, whatever the pod shows.
func endsInElection(all []model.Log) bool {
	return slices.ContainsFunc(all, func(l model.Log) bool {
		return !l.Previous && len(l.Entries) > 0 && election.MatchString(l.Entries[len(l.Entries)-1].Text)
	})
}

// healthyLog has what sound members log, warnings included.
var healthyLog = logs.Parse(strings.Repeat(`{"level":"info","msg":"finished scheduled compaction","took":"31ms"}
{"level":"warn","msg":"apply request took too long","took":"212ms"}
{"level":"warn","msg":"rejected connection on client endpoint","remote-addr":"10.9.9.9:4000","error":"tls: client didn't provide a certificate"}
{"level":"warn","msg":"rejected connection on client endpoint","remote-addr":"10.9.9.8:4000","error":"EOF"}
`, 4))

// withHealthyLogs puts these lines before each log of etcd, and gives them to members that have none.
func withHealthyLogs(in input) (bool, string) {
	in.Cluster = shifted(in.Cluster, 0)
	for i := range in.Members {
		m := &in.Members[i]
		etcd := m.PodState.Value.Etcd
		if len(m.Logs) == 0 && etcd.State == "Running" {
			m.Logs = []model.Log{{Container: etcd.Name}}
		}
		for k, log := range m.Logs {
			if log.Container == etcd.Name {
				m.Logs[k].Entries = slices.Concat(healthyLog, log.Entries)
			}
		}
	}
	return true, worseThan(in.report, in.judge())
}

var kubectlCommand = regexp.MustCompile(`(?:kubectl|\boc) (?:[^&;|.\n]|\.\S)*`)

func withoutRoute(in input) (applies bool, how string) {
	for _, f := range health.Judge(in.Cluster, health.Options{Now: present, Connection: facts.Connection{Kubectl: " --context other"}}).Findings {
		for _, command := range kubectlCommand.FindAllString(f.Advice, -1) {
			onNode := slices.ContainsFunc([]string{" --endpoints ", " rescue ", " doctor -f ", " --snapshot "}, func(s string) bool { return strings.Contains(command, s) })
			if applies = true; strings.Count(command, " --context other ") != 1 && !onNode {
				return true, fmt.Sprintf("%s lacks the context: %s", f.Code, command)
			}
		}
	}
	return applies, ""
}

var effects = map[advice.Effect]*regexp.Regexp{
	advice.ChangesPods:   regexp.MustCompile(`kubectl (delete|patch) pod `),
	advice.DiscardsData:  regexp.MustCompile(`etcdmember replace |delete pvc `),
	advice.StartsCluster: regexp.MustCompile(`etcdmember restore |--force-new-cluster,|--cluster-reset|snapshot restore SNAPSHOT`),

	advice.RemovesMember | advice.DiscardsData: regexp.MustCompile(`etcdmember remove-member `),
}

func withoutEffect(in input) (applies bool, how string) {
	for _, f := range in.report.Findings {
		for effect, words := range effects {
			if found := words.FindString(f.Advice); found != "" {
				if applies = true; !f.Steps.Has(effect) {
					return true, fmt.Sprintf("%s does not declare the effect of %q: %s", f.Code, found, f.Advice)
				}
			}
		}
	}
	return applies, ""
}
