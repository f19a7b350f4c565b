package model

import "time"

// SupersededAfter is how much newer a farther source must be to count for more than a nearer one. It is the age limit
// of a heartbeat: within it, the nearer source is still current.
const SupersededAfter = 60 * time.Second

// ObserverRefresh is how often the controller publishes an unchanged status, which is its only heartbeat. For 10,000 members that is 56 writes a
// second; as many agents write 500 heartbeats.
const ObserverRefresh = 3 * time.Minute

// Merge chooses between two observations of the same value: that of the nearer source, unless the other is newer by
// more than SupersededAfter. An observation without a time is never the newer one.
func Merge[T any](a, b Fact[T]) Fact[T] {
	switch {
	case !a.Known():
		return b
	case !b.Known():
		return a
	}
	if distance(b.Source) < distance(a.Source) {
		a, b = b, a
	}
	if !a.Time.IsZero() && b.Time.Sub(a.Time) > SupersededAfter {
		return b
	}
	return a
}

// distance orders sources by how far they are from etcd.
func distance(s Source) int {
	switch s {
	case SourceLive:
		return 0
	case SourceAgent:
		return 1
	case SourceObserver, SourceEtcdMember:
		return 2
	case SourceMemberLease:
		return 3
	case SourcePod:
		return 4
	case SourceEtcdStatus:
		return 5
	default:
		return 6
	}
}
