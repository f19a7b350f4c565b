package health

import (
	"slices"
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/internal/inspect/logs"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// refuted reports whether a better source contradicts a message, or shows that it does no harm.
func (dg *diagnoser) refuted(m model.Member, c clue) bool {
	some := func(is func(model.Member) bool) bool { return len(dg.others(m, is)) > 0 }
	switch alarm, _ := logs.Alarm(c.Text); {
	case alarm != "":
		return dg.disarmed(alarm, c)
	case strings.Contains(c.Text, "rejected connection") && !strings.Contains(c.Text, "expired"):
		// A member that serves logs the same.
		return !m.PodState.Value.Etcd.Ready && some(func(o model.Member) bool {
			return dg.proves(o) && hasLogged(o, func(e model.LogEntry) bool { return e.Text == c.Text })
		})
	case strings.Contains(c.Text, "lookup ") && !c.Time.IsZero():
		// The name of a pod does not resolve before it runs, and DNS caches that answer.
		return some(func(o model.Member) bool {
			p := o.PodState.Value
			absent := o.NoPod || p.Phase == "Pending" || c.Time.Before(p.Created.Add(stillLogged))
			return absent && strings.Contains(c.Text, "lookup "+o.Pod+".")
		})
	case c.Level == model.LogError && !m.PodState.Value.Etcd.Ready:
		// An error of unknown meaning does not explain a failure if a member that serves logs the same error.
		return some(func(o model.Member) bool {
			return dg.proves(o) && slices.ContainsFunc(o.Logs, func(l model.Log) bool {
				return !l.Previous && slices.ContainsFunc(l.Entries, func(e model.LogEntry) bool { return e.Text == c.Text })
			})
		}) && !hasKnownCause(c.Text)
	}
	return false
}

// disarmed reports whether an alarm has ended since a message. Alarms are the cluster's, so any member can tell.
func (dg *diagnoser) disarmed(alarm string, c clue) bool {
	// Since 3.6 etcd logs only the writes that it refuses. A node's Lease shows a later one that it has accepted.
	refusal := alarm == "NOSPACE" && !logs.Raises(c.Text) && !c.Time.IsZero()
	if refusal && dg.report.NodeRenewed.After(c.Time.Add(SkewTolerated)) {
		return true
	}
	return slices.ContainsFunc(dg.report.Cluster.Members, func(o model.Member) bool {
		if o.Alarms.Source == model.SourceLive && o.Live.Value.Serves {
			return !slices.ContainsFunc(o.Live.Value.Alarms, func(a model.Alarm) bool { return a.Type == alarm })
		}
		return !c.Time.IsZero() && hasLogged(o, func(e model.LogEntry) bool {
			name, ends := logs.Alarm(e.Text)
			return ends && name == alarm && e.Time.After(c.Time)
		})
	})
}

func hasLogged(m model.Member, is func(model.LogEntry) bool) bool {
	return slices.ContainsFunc(m.Logs, func(l model.Log) bool { return slices.ContainsFunc(l.Entries, is) })
}

// stillListed reports whether a member that serves has this one in its member list.
func (dg *diagnoser) stillListed(m model.Member) bool {
	return len(dg.others(m, func(o model.Member) bool {
		return o.Live.Value.Serves && slices.ContainsFunc(o.Live.Value.List, func(l model.Listed) bool {
			return l.Name != "" && (l.Name == m.Name || l.Name == m.ListedAs)
		})
	})) > 0
}
