package checks

import (
	"fmt"
	"slices"
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/finding"
	"github.com/etcdmember/kubectl-etcdmember/internal/podspec/distribution"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// These checks tell the user what the evaluation could not see.

// checkEtcdFiles reports what bare logs and the output of etcdctl cannot show, and which further files would help.
func (ck *Checker) checkEtcdFiles() {
	if !ck.IsFromEtcdFiles() {
		return
	}
	var unknown, add []string
	onTalos := ck.Distribution() == distribution.Talos
	for _, l := range []struct {
		what, from, onTalos string
		has                 func(model.Member) bool
	}{
		{"whether members serve", "'endpoint health --cluster'", "", func(m model.Member) bool { return m.Live.Value.Serves || hasFailedQuery(m) }},
		{"which members there are", "'member list'", "'talosctl etcd members'", func(m model.Member) bool { return m.Live.Value.List != nil }},
		{"the leader and the sizes", "'endpoint status --cluster'", "'talosctl etcd status' of all control-plane nodes", func(m model.Member) bool { return m.DBSize.Known() }},
		{"why a member fails", "the logs of etcd", "'talosctl logs etcd'", func(m model.Member) bool { return len(m.Logs) > 0 }},
	} {
		if onTalos {
			l.from = l.onTalos
		}
		if l.from != "" && !slices.ContainsFunc(ck.Cluster.Members, l.has) {
			unknown, add = append(unknown, l.what), append(add, l.from)
		}
	}
	unknown = append(unknown, "the state of nodes and disks", "or what has happened since")
	next := strings.Join(add, ", ")
	// Only the first command in the list names the program.
	if !onTalos {
		next = strings.Replace(next, "'", "'etcdctl ", 1)
	}
	ck.found.Add(finding.NotProven, finding.Notice, "", "the files do not show "+strings.Join(unknown, ", "), advice.Do(advice.Prefixed("add these, each with -f: ", next)))
}

func hasFailedQuery(m model.Member) bool {
	l := m.Live.Value
	return !l.NotAsked && l.Err+l.ServeErr != ""
}

// checkUnreadable reports what could not be read.
func (ck *Checker) checkUnreadable() {
	for _, p := range ck.Cluster.Problems {
		ck.found.Add(finding.Unreadable, finding.Notice, "", fmt.Sprintf("%s: %v", p.Subject, p.Err),
			advice.Do("this report may be incomplete. Resolve that error, and run this command again"))
	}
}
