package roll

import (
	"maps"
	"slices"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// maxPlan is how many steps and waits a plan has at most. A roll of fifteen members with two claims each has fewer than 200.
const maxPlan = 1000

// Plan carries a View on to its end by what Decide says, in a world where everything goes well: each step has its effect, pods
// come back, claims become as wanted, members join again and vote, and nobody else does anything. It returns the steps, in order,
// and the decision that ends them: Done, a refusal, or a wait for something that does not pass by itself.
func Plan(v View) (steps []Step, end Decision) {
	w := hopeful{View: &v}
	// The caller's members stay as they are.
	v.Members = slices.Clone(v.Members)
	for i := range v.Members {
		v.Members[i].Claims = slices.Clone(v.Members[i].Claims)
		v.Members[i].Record.OldClaims = maps.Clone(v.Members[i].Record.OldClaims)
	}
	for range maxPlan {
		d := Decide(v)
		switch d.Kind {
		case Act:
			steps = append(steps, d.Step)
			w.take(d.Step)
			v.Task.Begun = true
		case Wait:
			if d.Step.Name == AwaitFinish {
				steps, v.Task.Finish = append(steps, d.Step), true
				continue
			}
			if !w.pass(d) {
				return steps, d
			}
		default:
			return steps, d
		}
	}
	return steps, *wait(0, v1alpha1.TaskReasonPlanTooLong, "the plan has no end after %d steps, which is a bug", len(steps))
}

// hopeful is a world where everything goes well.
type hopeful struct{ *View }

// made is the UID of whatever a step makes, which nobody knows yet.
const made = "new"

// take does to the View what a step does to the cluster.
func (h hopeful) take(s Step) {
	w, m := &h.Workload, h.member(s.Member)
	switch s.Name {
	case SuspendDruid:
		w.Suspended, w.SuspendedByUs = true, true
	case ReleaseDruid:
		w.Suspended, w.SuspendedByUs = false, false
	case ProveStorage:
		h.Storage.Canary = CanaryMounted
	case RemoveProof:
		h.Storage.Canary, h.Task.Proved = CanaryNone, true
	case SetCapacity:
		w.CapacitySet = true
	case KeepManifest:
		w.Kept, w.OldSetUID, w.Template.Saved = true, w.SetUID, true
	case OrphanSet:
		w.Orphaned, w.Set, w.SetUID = true, SetAbsent, ""
	case CreateSet:
		w.Set, w.SetUID = SetPresent, made
		w.Right, w.Wrong, w.Parallel, w.Seen = true, "", true, true
		w.StrategyHeld, w.RollingUpdate = w.RollingUpdate, false
	case HoldStrategy:
		w.StrategyHeld, w.RollingUpdate = true, false
	case RestoreStrategy:
		w.StrategyHeld, w.RollingUpdate = false, true
	case BeginMember:
		m.Record = Record{Phase: v1alpha1.TaskMemberInProgress, OldID: m.ID, OldPod: m.Pod.UID, OldClaims: map[string]string{}}
		for _, c := range m.Claims {
			m.Record.OldClaims[c.Name] = c.UID
		}
		for _, name := range m.Missing {
			m.Record.OldClaims[name] = ""
		}
	case SkipMember:
		m.Record.Phase = v1alpha1.TaskMemberSkipped
	case PostponeMember:
		m.Record = Record{Phase: v1alpha1.TaskMemberPending}
	case FinishMember:
		m.Record.Phase = v1alpha1.TaskMemberDone
	case BeginSoak:
		m.Record.VotingSince = h.Now
	case RestartSoak:
		m.Record.VotingSince = time.Time{}
	case RetainVolume:
		m.claim(s.Claim).Retained = true
	case TransferLeader:
		h.Membership.Leader = s.To
		if h.Task.Type == MoveLeader {
			h.Task.MoveTo = s.To // as the record of the step says
		}
	case DeleteClaim:
		m.claim(s.Claim).Terminating = true
	case EvictPod, DeletePod:
		m.Pod.Terminating, m.Pod.Ready = true, false
	case DisarmCorrupt:
		m.Corrupt = false
	case KeepVolume:
		m.claim(s.Claim).Kept = true
	case SnapshotClaim:
		m.claim(s.Claim).Snapshot = SnapshotReady
	case ForceDeletePod:
		if m.Pod = (Pod{}); m.Record.Phase == v1alpha1.TaskMemberPending { // its StatefulSet creates another one
			m.Pod = Pod{Exists: true, UID: made, Pending: true, Owned: true, Class: PodStarting}
		}
	case GrowClaim:
		c := m.claim(s.Claim)
		c.Resize, c.Right = ResizeDone, true
	case DefragmentMember:
		m.Record.Defragmented++
		m.DB = m.DBInUse
	case CompareHashes:
		h.Task.Compared = true
	case NoteRevision:
		h.Task.Revision, h.Task.RevisionAt = h.Revision, h.Now
	case CompactRevision:
		h.Task.Compacted = true
		for i := range h.Members {
			h.Members[i].DBInUse = min(h.Members[i].DBInUse, 0) // what will be left can't be known; unknown stays unknown
		}
	case DisarmAlarms:
		h.Task.Disarmed = true
		for i := range h.Members {
			h.Members[i].Alarms = slices.DeleteFunc(slices.Clone(h.Members[i].Alarms), func(a string) bool { return a == "NOSPACE" })
		}
	case ProbeWrites:
		h.Task.Probed = true
	default:
		h.takeUpgrade(s)
	}
}

// pass lets what is waited for come about. It reports whether that comes about by itself.
func (h hopeful) pass(d Decision) bool {
	w := &h.Workload
	switch d.Reason {
	case v1alpha1.TaskReasonSetDeleting:
		w.Set, w.SetUID = SetAbsent, ""
	case v1alpha1.TaskReasonAdopting:
		w.Seen = true
		for i := range h.Members {
			h.Members[i].Pod.Owned = true
		}
	case v1alpha1.TaskReasonProvingStorage:
		h.Storage.Canary = CanaryMounted
	case v1alpha1.TaskReasonRemovingProof:
		h.Storage.Canary, h.Task.Proved = CanaryNone, true
	case v1alpha1.TaskReasonRevisionAging:
		h.Now = h.Now.Add(*h.Task.Compact)
	case v1alpha1.TaskReasonSoaking:
		h.Now = h.Now.Add(h.Task.Soak)
	default:
		m, err := h.current()
		if err != nil || m == nil || d.Rule != 0 || !h.passes(d.Reason, m) {
			return false
		}
		h.rejoin(m)
	}
	return true
}

// passes reports whether what a member in progress is waited for comes about by itself.
func (h hopeful) passes(reason string, m *Member) bool {
	if choose(h.View).replacesData && !m.healthy() && h.healthyVoters() < h.Membership.Quorum() {
		return false // nobody can be added or promoted
	}
	switch reason {
	case v1alpha1.TaskReasonPodMissing, v1alpha1.TaskReasonPodTerminating:
		return h.Workload.Set == SetPresent
	case v1alpha1.TaskReasonRejoining:
		return !m.dying() // somebody else deletes its claim, and it stays as long as its pod
	case v1alpha1.TaskReasonClaimTerminating, v1alpha1.TaskReasonClaimMissing, v1alpha1.TaskReasonVolumeNotBound, v1alpha1.TaskReasonResizing, v1alpha1.TaskReasonDefragmenting:
		return true
	default:
		return false
	}
}

// rejoin gives a member its state after the task.
func (h hopeful) rejoin(m *Member) {
	h.Now = h.Now.Add(stuckAfter)
	if !m.Pod.Exists || m.Pod.Terminating {
		m.Pod = Pod{Exists: true, UID: made}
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
			m.Claims = append(m.Claims, Claim{Name: name, UID: made})
		}
	}
	lost := false
	for i := range m.Claims {
		c := &m.Claims[i]
		lost = lost || c.UID != m.Record.OldClaims[c.Name]
		c.Bound, c.Right, c.Wrong, c.Resize = true, true, "", ResizeDone
	}
	if choose(h.View).replacesData && lost {
		m.ID = made
	}
	if m.Listed == Learner || m.Listed == UnstartedLearner {
		h.Membership.Learners--
		h.Membership.Voters++
	} else if m.Listed == NotListed {
		h.Membership.Voters++
	}
	if h.Task.Type == Upgrade {
		m.Version = h.Task.Image.Version
	}
	m.Listed, m.Answers, m.Votes, m.Serves, m.Unknown, m.Why, m.Alarms = Voter, true, true, true, false, "", nil
}
