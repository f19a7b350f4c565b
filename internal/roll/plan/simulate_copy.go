package plan

import (
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/state"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/step"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/view"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// These functions simulate the steps of a copy. A replacement that holds its member uses some of the same steps.

func simulateStartCopy(_ *state.State, m *view.Member, _ step.Step) {
	m.Copy.Copier = model.Copier{UID: view.NewUID, InSync: true}
	for i := range m.Copy.Claims {
		m.Copy.Claims[i].StandIn = model.BoundClaim{UID: view.NewUID, Volume: view.NewUID, Bound: true}
	}
}

func simulateEarlyCopies(s *state.State, _ *view.Member, _ step.Step) {
	s.Task.CopiesPrepared = true
	for _, m := range s.Queue() {
		m.EarlyCopy = &model.Copier{UID: view.NewUID, Started: true}
	}
}

func simulateNoEarlyCopies(s *state.State, _ *view.Member, _ step.Step) {
	for i := range s.Members {
		s.Members[i].EarlyCopy = nil
	}
}

func simulateRetainCopy(_ *state.State, m *view.Member, _ step.Step) {
	for i := range m.Copy.Claims {
		c := &m.Copy.Claims[i]
		c.Claim.ReclaimPolicy, c.StandIn.ReclaimPolicy = view.PolicyRetain, view.PolicyRetain
		m.Record.Volumes[c.Claim.Name] = view.Volumes{Old: c.Claim.Volume, New: c.StandIn.Volume, NewPolicy: "Delete"}
	}
}

func simulateHold(_ *state.State, m *view.Member, st step.Step) {
	m.Copy.Pod = model.HeldPod{UID: st.UID, Held: true}
	if st.UID == "" {
		// The member has no pod, so the task creates a placeholder that occupies the pod's name.
		m.Copy.Pod = model.HeldPod{UID: view.NewUID, Held: true, Placeholder: true, Ended: true}
	}
	m.Copy.Guarded, m.Copy.GuardConfirmed = true, true
}

func simulateCompleteCopy(_ *state.State, m *view.Member, st step.Step) {
	// The copying pod identifies the last pass by the UID of the member's stopped pod.
	m.Copy.Copier.Requested, m.Copy.Copier.Completed = st.UID, st.UID
}

func simulateBind(s *state.State, m *view.Member, st step.Step) {
	// In a replacement, binding the new volumes is past the point of no return. A copy can still be reverted.
	m.Join.Committed, m.Join.Switching = s.Storage.Join != "", s.Storage.Join != ""
	for i := range m.Copy.Claims {
		c := &m.Copy.Claims[i].Claim
		c.Bound, c.Deleting, c.ReclaimPolicy, c.Volume = true, false, view.PolicyRetain, m.Record.Volumes[c.Name].New
		if st.Name == step.RevertVolumes {
			c.Volume = m.Record.Volumes[c.Name].Old
		}
	}
}

func simulateRelease(_ *state.State, m *view.Member, st step.Step) {
	m.Copy.Pod.Held, m.Copy.Guarded, m.Copy.GuardConfirmed = false, false, false
	m.Record.Released = st.Name == step.StartOnCopy
	for i := range m.Claims {
		m.Claims[i].Right = m.Claims[i].Right || m.Record.Released
	}
}

func simulateResetPolicy(_ *state.State, m *view.Member, st step.Step) {
	for i := range m.Copy.Claims {
		if c := &m.Copy.Claims[i].Claim; c.Name == st.Claim {
			c.ReclaimPolicy = st.Argument
		}
	}
}
