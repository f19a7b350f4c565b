package roll

import (
	"maps"
	"slices"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// maxPlan is how many steps and waits a plan has at most. A roll of fifteen members with two claims each has fewer than 200.
const maxPlan = 1000

// Plan simulates a task to its end, assuming that everything goes well: each step has its effect, pods
// come back, claims become as wanted, members join again and vote, and nobody else does anything. It returns the steps, in order,
// and the decision that ends them: Done, a refusal, or a wait whose end the plan cannot foresee. A task that has not begun is refused
// if it would wait for a repair after some steps (rule 26).
func Plan(v View) (steps []Step, end Decision) {
	sim := simulator{View: &v}
	// The caller's members stay as they are.
	v.Members = slices.Clone(v.Members)
	for i := range v.Members {
		v.Members[i].Claims = slices.Clone(v.Members[i].Claims)
		v.Members[i].Record.OldClaims = maps.Clone(v.Members[i].Record.OldClaims)
		v.Members[i].Record.Volumes = maps.Clone(v.Members[i].Record.Volumes)
		v.Members[i].Copy.Claims = slices.Clone(v.Members[i].Copy.Claims)
	}
	isNew := !v.Task.Begun
	first := state{View: &v, proc: choose(&v)}
	mayCure := first.proc != nil && first.mayCureMembers()
	for range maxPlan {
		d := decideOn(v, isNew)
		switch {
		case d.Kind == Act, d.Kind == Wait && d.Step.Name == AwaitFinish:
			d.Step.Takes = v.timeOf(d.Step)
			steps = append(steps, d.Step)
			stepTypes[d.Step.Name].simulate(&v, v.member(d.Step.Member), d.Step)
			v.Task.Begun = v.Task.Begun || d.Kind == Act
		case d.Kind == Wait && sim.await(d):
		case d.Kind == Wait && d.NeedsPerson && isNew && !mayCure:
			return nil, *refuseHopeless(&d)
		default:
			return steps, d
		}
	}
	return steps, *wait(0, v1alpha1.TaskReasonPlanTooLong, "the plan has no end after %d steps, which is a bug", len(steps))
}

// simulator changes a View as Kubernetes and etcd would, if everything goes well.
type simulator struct{ *View }

// NewUID is what a plan has for the UID of an object that one of its steps creates, which is unknown before.
const NewUID = newUID

const newUID = "new"

// await simulates what the task waits for. It reports whether that happens without a person.
func (s simulator) await(d Decision) bool {
	w := &s.Workload
	switch d.Reason {
	case v1alpha1.TaskReasonSetDeleting:
		w.Set, w.SetUID = SetAbsent, ""
	case v1alpha1.TaskReasonAdopting:
		w.Seen = true
		for i := range s.Members {
			s.Members[i].Pod.Owned = true
		}
	case v1alpha1.TaskReasonProvingStorage:
		s.Storage.Canary = CanaryMounted
	case v1alpha1.TaskReasonRemovingProof:
		s.Storage.Canary, s.Task.Proved = CanaryNone, true
	case v1alpha1.TaskReasonRevisionAging:
		s.Now = s.Now.Add(*s.Task.Compact)
	case v1alpha1.TaskReasonSoaking:
		s.Now = s.Now.Add(s.Task.Soak)
	default:
		m, err := s.current()
		if err != nil || m == nil || d.Rule != 0 || !s.resolves(d.Reason, m) {
			return false
		}
		if s.Storage.Join != "" {
			return s.awaitJoin(m)
		}
		s.rejoin(m)
	}
	return true
}

// resolves reports whether a wait for the member in progress ends without a person.
func (s simulator) resolves(reason string, m *Member) bool {
	if choose(s.View).replacesData && !m.healthy() && s.healthyVoters() < s.Membership.Quorum() {
		return false // nobody can be added or promoted
	}
	switch reason {
	case v1alpha1.TaskReasonPodMissing, v1alpha1.TaskReasonPodTerminating:
		return s.Workload.Set == SetPresent
	case v1alpha1.TaskReasonRejoining:
		return !m.dying() // somebody else deletes its claim, and it stays as long as its pod
	case v1alpha1.TaskReasonClaimTerminating, v1alpha1.TaskReasonClaimMissing, v1alpha1.TaskReasonVolumeNotBound, v1alpha1.TaskReasonResizing, v1alpha1.TaskReasonDefragmenting:
		return true
	default:
		return false
	}
}

// rejoin gives a member its state after the task.
func (s simulator) rejoin(m *Member) {
	s.Now = s.Now.Add(stuckAfter)
	if m.OutOfRoom {
		s.recover(m)
	}
	if !m.Pod.Exists || m.Pod.Terminating {
		m.Pod = Pod{Exists: true, UID: newUID}
		var claims []Claim
		for _, c := range m.Claims {
			if !c.Terminating {
				claims = append(claims, c)
			}
		}
		m.Claims = claims
	}
	m.Pod = Pod{Exists: true, UID: m.Pod.UID, Ready: true, Class: PodAlive, Current: true, Owned: true}
	for name := range m.Record.OldClaims {
		if m.claim(name) == nil {
			m.Claims = append(m.Claims, Claim{Name: name, UID: newUID})
		}
	}
	lost := false
	for i := range m.Claims {
		c := &m.Claims[i]
		lost = lost || c.UID != m.Record.OldClaims[c.Name]
		c.Bound, c.Right, c.Wrong, c.Resize = true, true, "", ResizeDone
	}
	if choose(s.View).replacesData && lost {
		m.ID = newUID
	}
	if m.Listed == Learner || m.Listed == UnstartedLearner {
		s.Membership.Learners--
		s.Membership.Voters++
	} else if m.Listed == NotListed {
		s.Membership.Voters++
	}
	if s.Task.Type == Upgrade {
		m.Version = s.Task.Image.Version
	}
	m.LostData, m.MayHaveOwnWrites = false, false
	m.Listed, m.Answers, m.Votes, m.Serves, m.Unknown, m.Why, m.Alarms = Voter, true, true, true, false, "", nil
}
