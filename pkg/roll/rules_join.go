package roll

import (
	"errors"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/member/membership"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// Rules about a member that the task itself removes and adds. rules.go says when each is evaluated; join.go has the order of steps.

// Rules 7 and 13: the task knows the URLs with which it adds the member.
func peerURLsKnown(s *state, m *Member) *Decision {
	return when(!m.pending() || !s.Membership.Known, pass).
		when(len(m.Join.PeerURLs) == 0, refusePeerURLsUnknown).decide(s, m)
}

// Rules 1 and 11: no process has the member's ID when its entry is removed, and the others are a quorum without it.
func removable(s *state, m *Member) *Decision {
	err := membership.Removal{Runs: m.Answers, QuorumWithout: !s.neededForQuorum(m)}.Check()
	return when(errors.Is(err, membership.ErrRuns), waitStillRuns).
		when(err != nil, waitNoQuorumWithout).
		when(s.Membership.Leader == "", waitLeaderUnknown).decide(s, m)
}

// onlyAdds reports whether the task can take no member out of the member list any more. Then others that are not listed don't block it
// (rule 2), or each would wait for the other for ever.
func (s *state) onlyAdds() bool {
	return s.Storage.Join == JoinByTask && s.find(func(m *Member) bool { return m.Task && m.Listed != NotListed && !m.Join.Added }) == nil
}

func refusePeerURLsUnknown(_ *state, m *Member) *Decision {
	return refuse(7, v1alpha1.TaskReasonPeerURLsUnknown, "%s is not in the member list, and its peer URLs do not follow from those of the others: "+
		"add it with '%s', and run the command again", m.Name, advice.Etcdctl("member add", m.Name).With("--learner --peer-urls URL"))
}

func waitStillRuns(_ *state, m *Member) *Decision {
	return wait(11, v1alpha1.TaskReasonPodTerminating, "%s still answers, although its pod has stopped", m.Name)
}
