package plan

import (
	"cmp"
	"slices"

	"github.com/etcdmember/kubectl-etcdmember/internal/roll/decision"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/member"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/state"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/view"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/workload"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// A real task waits for Kubernetes and etcd, for example until a pod is recreated. A plan assumes that such events happen, so that the plan
// can show the later steps. The plan ends at a wait whose outcome cannot be predicted.

// simulateWait simulates the event for which the task waits. It reports whether that event happens without a person.
func simulateWait(s *state.State, d decision.Decision) bool {
	w := &s.Workload
	switch d.Reason {
	case v1alpha1.TaskReasonSetDeleting:
		w.Set, w.SetUID = view.SetAbsent, ""
	case v1alpha1.TaskReasonAdopting:
		w.Seen = true
		for i := range s.Members {
			s.Members[i].Pod.Owned = true
		}
	case v1alpha1.TaskReasonStatusMembersShort:
		if !w.StatusLags {
			return false
		}
		w.StatusMembers, w.StatusLags = s.Wanted, false
	case v1alpha1.TaskReasonProvingStorage:
		s.Storage.Canary = view.CanaryMounted
	case v1alpha1.TaskReasonRemovingProof:
		s.Storage.Canary, s.Task.Proved = view.CanaryNone, true
	case v1alpha1.TaskReasonRevisionAging:
		s.Now = s.Now.Add(*s.Task.Compact)
	case v1alpha1.TaskReasonSoaking:
		s.Now = s.Now.Add(s.SoakOf(s.FindCurrentOrNext()))
	case v1alpha1.TaskReasonSettling:
		s.Now = s.ListProvisionalVoters(s.FindCurrentOrNext())[0].ProvisionalUntil
	default:
		m, err := s.FindMemberInProgress()
		// A wait that cites a safety rule is a failed precondition, and not ordinary progress. A plan cannot assume that its cause goes away.
		if err != nil || m == nil || d.Rule != safety.RuleNone || !willWaitEnd(s, d.Reason, m) {
			return false
		}
		if s.Storage.Join != "" {
			return simulateJoinWait(s, m)
		}
		simulateReturn(s, m)
	}
	return true
}

// willWaitEnd reports whether a wait for the member in progress ends without a person.
func willWaitEnd(s *state.State, reason string, m *view.Member) bool {
	if s.HasEffect(state.ReplacesData) && !member.IsHealthyVoter(m) && s.CountHealthyVoters() < s.Membership.Quorum() {
		return false // Without a quorum, no member can be added or promoted.
	}
	switch reason {
	case v1alpha1.TaskReasonPodMissing, v1alpha1.TaskReasonPodTerminating:
		return s.Workload.Set == view.SetPresent
	case v1alpha1.TaskReasonRejoining:
		return !member.HasTerminatingClaim(m) // A PVC that someone else deletes stays as long as its pod.
	case v1alpha1.TaskReasonClaimTerminating, v1alpha1.TaskReasonClaimMissing, v1alpha1.TaskReasonVolumeNotBound, v1alpha1.TaskReasonResizing, v1alpha1.TaskReasonDefragmenting:
		return true
	default:
		return false
	}
}

// simulateReturn gives a member the state that it has when it is back.
func simulateReturn(s *state.State, m *view.Member) {
	s.Now = s.Now.Add(workload.StuckAfter)
	m.ProvisionalUntil = s.Now.Add(m.ProvisionalFor - m.Restart.ReadyTakes)
	if m.OutOfRoom {
		simulateRecovery(s, m)
	}
	if !m.Pod.Exists || m.Pod.Terminating {
		// The StatefulSet creates a new pod. PVCs that were being deleted disappear with the old pod, and are created again below.
		m.Pod = view.Pod{Exists: true, UID: view.NewUID}
		var claims []view.Claim
		for _, c := range m.Claims {
			if !c.Terminating {
				claims = append(claims, c)
			}
		}
		m.Claims = claims
	}
	m.Pod = view.Pod{Exists: true, UID: m.Pod.UID, Ready: true, Class: view.PodAlive, Current: true, Owned: true}
	for name := range m.Record.OldClaims {
		if member.FindClaim(m, name) == nil {
			m.Claims = append(m.Claims, view.Claim{Name: name, UID: view.NewUID})
		}
	}
	lost := false
	for i := range m.Claims {
		c := &m.Claims[i]
		lost = lost || c.UID != m.Record.OldClaims[c.Name]
		c.Bound, c.Right, c.Wrong, c.Resize = true, true, "", view.ResizeDone
	}
	if s.HasEffect(state.ReplacesData) && lost {
		// A member with an empty volume joins under a new ID, which the precondition MemberVotesAgain checks.
		m.ID, m.Alarms = view.NewUID, nil
	}
	if m.Listed == view.Learner || m.Listed == view.UnstartedLearner {
		s.Membership.Learners--
		s.Membership.Voters++
	} else if m.Listed == view.NotListed {
		s.Membership.Voters++
	}
	if s.Task.Type == view.Upgrade {
		m.Version = s.Task.Image.Version
	}
	m.LostData, m.MayHaveOwnWrites, m.WasBypassed, m.Held = false, false, false, false
	m.Listed, m.Answers, m.Votes, m.Serves, m.Unknown, m.Why = view.Voter, true, true, true, false, ""
	// etcd stores NOSPACE in the database, so that alarm outlasts a restart.
	m.Alarms = slices.DeleteFunc(slices.Clone(m.Alarms), func(a string) bool { return a != view.AlarmNoSpace })
}

// simulateRecovery simulates the start of a member whose volume was full. Members that only lacked a quorum serve again.
func simulateRecovery(s *state.State, m *view.Member) {
	if m.OutOfRoom = false; s.Membership.Known {
		return
	}
	// The member list was unknown for lack of a quorum. Assume that all desired members are voters, and that this member leads.
	s.Membership = view.Membership{Known: true, Voters: s.Wanted, Leader: m.Name}
	for i := range s.Members {
		if o := &s.Members[i]; o.Wanted {
			up := !o.OutOfRoom
			o.Listed, o.Answers, o.Votes, o.Serves, o.Unknown = view.Voter, up, up, up, false
		}
	}
}

// AfterWait returns the View that a task is expected to find when other operations have ended, and the members are healthy again.
func AfterWait(v view.View) view.View {
	v.Members, v.Operation, v.Scaling, v.Workload.Seen = slices.Clone(v.Members), "", false, true
	v.Membership = view.Membership{Known: true, Voters: v.Wanted, Leader: v.Membership.Leader}
	for i := range v.Members {
		m := &v.Members[i]
		if !m.Wanted || (m.Task && v.Task.Type == view.Replace) {
			continue
		}
		m.Listed, m.Answers, m.Votes, m.Serves, m.Unknown = view.Voter, true, true, true, false
		isCurrent := m.Pod.Current || v.Workload.RollingUpdate
		m.Pod = view.Pod{Exists: true, UID: m.Pod.UID, Node: m.Pod.Node, Ready: true, Class: view.PodAlive, Current: isCurrent, Owned: true}
		v.Membership.Leader = cmp.Or(v.Membership.Leader, m.Name)
	}
	return v
}
