package facts

import (
	"slices"
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/internal/logs"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// If the members were not queried, their logs may be the only evidence of a split or of a missing leader. These functions search for that
// evidence.

// FindClusterMismatch returns a log message about a peer of another cluster, and the member that logged it. Old messages count too, because
// the messages end when that peer stops.
func FindClusterMismatch(members []model.Member) (of, text string) {
	for _, m := range members {
		for _, log := range m.Logs {
			for _, e := range log.Entries {
				if strings.Contains(e.Text, "cluster ID mismatch") {
					return m.Name, e.Text
				}
			}
		}
	}
	return "", ""
}

// HasLogged reports whether any log of the member has an entry that meets the condition.
func HasLogged(m model.Member, is func(model.LogEntry) bool) bool {
	return slices.ContainsFunc(m.Logs, func(l model.Log) bool { return slices.ContainsFunc(l.Entries, is) })
}

// HasLog reports whether a log of the member's container was read, and has a message. Advice does not ask for such a log.
func HasLog(m model.Member, container string) bool {
	return slices.ContainsFunc(m.Logs, func(l model.Log) bool { return l.Container == container && len(l.Entries) > 0 })
}

// FindLog returns the messages of a container's current run, or of the run before the last restart. It returns nil if none were read.
func FindLog(m model.Member, container string, previous bool) []model.LogEntry {
	if i := slices.IndexFunc(m.Logs, func(l model.Log) bool { return l.Container == container && l.Previous == previous }); i >= 0 {
		return m.Logs[i].Entries
	}
	return nil
}

// FindLogOfLastRun returns the messages of a container's last run that has ended. A file need not say which run it shows, so the container's
// state and the times of the messages decide too.
func FindLogOfLastRun(m model.Member, container string) []model.LogEntry {
	p := m.PodState.Value
	all := append([]model.Container{p.Etcd, p.Other, p.Init}, m.Restarted...)
	i := slices.IndexFunc(all, func(c model.Container) bool { return c.Name == container })
	if entries := FindLog(m, container, true); len(entries) > 0 || i < 0 {
		return entries
	}
	return slices.DeleteFunc(slices.Clone(FindLog(m, container, false)), func(e model.LogEntry) bool {
		return all[i].State == "Running" && (e.Time.IsZero() || e.Time.After(all[i].Last.Time))
	})
}

// HasLoggedQuorum reports whether the member's etcd has logged that it had a leader at some time.
func HasLoggedQuorum(m model.Member) bool {
	return slices.ContainsFunc(m.Logs, func(l model.Log) bool {
		return l.Container == m.PodState.Value.Etcd.Name && slices.ContainsFunc(l.Entries, logs.ShowsQuorum)
	})
}

// IsSeekingLeader reports whether the log of a running member ends without a leader.
func IsSeekingLeader(m model.Member) bool {
	return slices.ContainsFunc(m.Logs, func(l model.Log) bool {
		state, _ := logs.End(l.Entries)
		return !l.Previous && l.Container == m.PodState.Value.Etcd.Name && state == logs.Leaderless
	})
}

// LoggedUsage returns the fraction of the quota that is in use, and the quota, by the last sizes in a member's logs. An unknown value is 0.
func LoggedUsage(m model.Member) (float64, int64) {
	var inUse, quota model.LogEntry
	for _, l := range m.Logs {
		for _, e := range l.Entries {
			if e.InUse > 0 && !e.Time.Before(inUse.Time) {
				inUse = e
			}
			if e.Quota > 0 && !e.Time.Before(quota.Time) {
				quota = e
			}
		}
	}
	if quota.Quota == 0 {
		return 0, 0
	}
	return float64(inUse.InUse) / float64(quota.Quota), quota.Quota
}

// IsReadyWithoutLeader reports whether a container without a readiness probe has a log that ends without a leader. Such a container is ready
// whenever it runs, which contradicts no log.
func IsReadyWithoutLeader(m model.Member) bool {
	etcd := m.PodState.Value.Etcd
	isUnprobed := m.PodState.Source == model.SourcePod && etcd.Ready && !etcd.Probed
	return isUnprobed && !m.Live.Value.Serves && IsSeekingLeader(m)
}
