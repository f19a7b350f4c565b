package memberchange

import (
	"maps"

	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// Member is a fresh observation of one member.
type Member struct {
	// Unknown is true if the member could not be queried, and so may be healthy or down.
	Unknown bool
	// Answers is true if the member returned a status. Votes is true if that status shows a voter.
	Answers, Votes bool
	// Serves is true if the member served a linearizable read, and so has applied everything that the leader had committed before.
	Serves bool
	// ListedAsVoter is true if the member list shows a voter that has started.
	ListedAsVoter bool
	// Leaving is true if the member is about to lose its pod or data, or if that could not be ruled out.
	Leaving bool
}

// Health is either Healthy or the first reason why a member is not a healthy voter.
type Health int

// The reasons are in the order in which they are checked.
const (
	NotAsked Health = iota
	NotAnswering
	Learner
	NotServing
	NotListedAsVoter
	Leaving
	Healthy
)

// Health evaluates the member (rule 1). A member in an unknown state is not healthy (rule 7).
func (m Member) Health() Health {
	switch {
	case m.Unknown:
		return NotAsked
	case !m.Answers:
		return NotAnswering
	case !m.Votes:
		return Learner
	case !m.Serves:
		return NotServing
	case !m.ListedAsVoter:
		return NotListedAsVoter
	case m.Leaving:
		return Leaving
	}
	return Healthy
}

// HealthyVoter reports whether the member counts for the quorum.
func (m Member) HealthyVoter() bool { return m.Health() == Healthy }

// QuorumWithout reports whether the other healthy voters form a quorum if one member never comes back (rule 1). voters counts all voters in
// the current list, including that member, because a removal needs a quorum of the membership before the change.
func QuorumWithout(healthyOthers, voters int) bool { return healthyOthers >= model.Quorum(voters) }

// Voters counts the voters in a member list. Like etcd, it includes voters that have never started.
func Voters(list []model.Listed) int {
	n := 0
	for _, e := range list {
		if !e.Learner {
			n++
		}
	}
	return n
}

// Equal reports whether two member lists have the same members in the same roles.
func Equal(a, b []model.Listed) bool {
	roles := func(list []model.Listed) map[string]bool {
		learner := map[string]bool{}
		for _, e := range list {
			learner[e.ID] = e.Learner
		}
		return learner
	}
	return maps.Equal(roles(a), roles(b))
}
