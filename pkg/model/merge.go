package model

import "time"

// SupersededAfter is how much newer a fact from a less direct source must be to override a fact from a more direct source. The value equals
// the maximum age of a heartbeat, within which the more direct source is still current.
const SupersededAfter = 60 * time.Second

// ObserverRefresh is how often the controller republishes an unchanged status. These publications are the observer's only heartbeat. For
// 10,000 members, they cause 56 writes per second. The same number of agents write 500 heartbeats per second.
const ObserverRefresh = 3 * time.Minute

// Merge chooses between two observations of the same value. The source that is closer to etcd wins, unless the other observation is newer
// by more than SupersededAfter. An observation without a time never counts as newer.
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
