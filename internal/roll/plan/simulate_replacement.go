package plan

import (
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/state"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/step"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/view"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// These functions simulate a replacement in which the task creates the member's PVCs.

func simulateLocate(s *state.State, _ *view.Member, st step.Step) {
	// Argument names the member whose data layout is read, which may be a peer of the member that is replaced.
	s.Member(st.Argument).Locator = model.Locator{Exists: true, Ended: true, Found: true}
}

func simulatePrepare(s *state.State, m *view.Member, st step.Step) {
	// PrepareVolumes is taken twice. Without a learner's ID, the step creates and tests the volumes. With an ID, the step writes that ID.
	// In this step, UID carries the learner's etcd member ID.
	if st.UID == "" {
		simulateStartCopy(s, m, st)
		st.UID = model.JoinTestToken
	}
	m.Copy.Copier.Requested, m.Copy.Copier.Completed = st.UID, st.UID
}

func simulateRemove(s *state.State, m *view.Member, _ step.Step) {
	if m.Listed == view.Learner || m.Listed == view.UnstartedLearner {
		s.Membership.Learners--
	} else {
		s.Membership.Voters--
	}
	m.Listed, m.Join.Committed, m.Join.Added = view.NotListed, true, false
}

func simulateAdd(s *state.State, m *view.Member, _ step.Step) {
	s.Membership.Learners++
	m.Listed, m.ID, m.Join.Committed, m.Join.Added = view.UnstartedLearner, view.NewUID, true, true
}

func simulatePromote(s *state.State, m *view.Member, _ step.Step) {
	s.Membership.Learners--
	s.Membership.Voters++
	m.Listed, m.Votes, m.Serves = view.Voter, true, true
}

// simulateJoinWait simulates the end of the member's pod, or the member's start on empty volumes. It reports whether the task was waiting for one of
// these events.
func simulateJoinWait(s *state.State, m *view.Member) bool {
	if !m.Record.Released {
		// A pod on a lost node does not end, because no kubelet confirms the termination.
		ends := m.Copy.Pod.Deleting && !m.Pod.Lost
		// The pod is cleared in both cases. If the result is false, the simulation ends at this wait.
		m.Pod, m.Copy.Pod, m.Answers = view.Pod{}, model.HeldPod{}, false
		return ends
	}
	// simulateReturn gives the member the ID view.NewUID. The recorded learner ID is cleared, because replacement.AwaitVoter would otherwise conclude
	// from the two IDs that someone has removed the learner.
	m.Claims, m.Join.Learner = nil, "" // simulateReturn creates the new PVCs.
	simulateReturn(s, m)
	s.Storage.Move.Arrived = true
	if m.Join.Added {
		// simulateReturn has made the member a voter. A learner that the task has added still needs the step PromoteLearner.
		s.Membership.Learners++
		s.Membership.Voters--
		m.Listed, m.Votes, m.Serves = view.Learner, false, false
	}
	return true
}
