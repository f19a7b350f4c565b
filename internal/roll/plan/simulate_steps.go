package plan

import (
	"math"
	"slices"
	"strconv"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcdmember/kubectl-etcdmember/internal/roll/member"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/state"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/step"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/view"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// simulations has a function for each step, which changes the View as the step would change the cluster. m is nil if the step has no member.
var simulations = map[step.Name]func(s *state.State, m *view.Member, st step.Step){
	step.SuspendDruid: func(s *state.State, _ *view.Member, _ step.Step) {
		s.Workload.Suspended, s.Workload.SuspendedByUs = true, true
	},
	step.UnprotectDruid: func(s *state.State, _ *view.Member, _ step.Step) {
		s.Workload.Unprotected, s.Workload.SuspendedByUs = true, true
	},
	step.ReleaseDruid: func(s *state.State, _ *view.Member, _ step.Step) {
		w := &s.Workload
		// The task's record of the annotations is cleared too. Otherwise, workload.RestoreDruidAnnotations would set the annotations again.
		w.Suspended, w.Unprotected, w.SuspendedByUs, w.HadSuspended, w.HadUnprotected = false, false, false, false, false
	},
	step.YieldTemplate: func(s *state.State, _ *view.Member, _ step.Step) {
		w := &s.Workload
		s.Storage.KeepTemplate, s.Storage.Intent.Size = true, s.Storage.Size
		// The StatefulSet may have to be recreated with the Etcd's size. The record of an earlier recreation is cleared, because the precondition
		// SetIsDeletedOnce would refuse a second one.
		w.YieldedAt, w.Right, w.CapacitySet, w.Orphaned, w.Kept, w.OldSetUID = s.Now, !w.SizeDiffers, true, false, false, ""
	},
	step.SetCapacity:  func(s *state.State, _ *view.Member, _ step.Step) { s.Workload.CapacitySet = true },
	step.ProveStorage: func(s *state.State, _ *view.Member, _ step.Step) { s.Storage.Canary = view.CanaryMounted },
	step.RemoveProof: func(s *state.State, _ *view.Member, _ step.Step) {
		s.Storage.Canary, s.Task.Proved = view.CanaryNone, true
	},
	step.CreateBudget: simulateBudget,
	step.DeleteBudget: simulateNoBudget,
	step.GiveUp: func(s *state.State, _ *view.Member, st step.Step) {
		s.Task.GaveUp = view.Obstacle{Reason: st.Argument, Message: st.Message}
	},

	step.KeepManifest: func(s *state.State, _ *view.Member, _ step.Step) {
		w := &s.Workload
		w.Kept, w.OldSetUID, w.Template.Saved = true, w.SetUID, true
	},
	step.OrphanSet: func(s *state.State, _ *view.Member, _ step.Step) {
		s.Workload.Orphaned, s.Workload.Set, s.Workload.SetUID = true, view.SetAbsent, ""
	},
	step.CreateSet: func(s *state.State, _ *view.Member, _ step.Step) {
		w := &s.Workload
		w.Set, w.SetUID = view.SetPresent, view.NewUID
		w.Right, w.Wrong, w.Parallel, w.Seen, w.SizeDiffers = true, "", true, true, false
		// The new StatefulSet has OnDelete, so a former RollingUpdate must be restored later.
		w.StrategyHeld, w.RollingUpdate = w.RollingUpdate, false
	},
	step.HoldStrategy: func(s *state.State, _ *view.Member, _ step.Step) {
		s.Workload.StrategyHeld, s.Workload.RollingUpdate = true, false
	},
	step.RestoreStrategy: func(s *state.State, _ *view.Member, _ step.Step) {
		s.Workload.StrategyHeld, s.Workload.StrategyLeft, s.Workload.RollingUpdate = false, false, true
	},

	step.BeginMember: func(s *state.State, m *view.Member, _ step.Step) {
		// A member can get a second turn, so the record starts empty. The comparison is kept, because it was made for this turn, before BeginMember.
		m.Record = view.Record{Phase: v1alpha1.TaskMemberInProgress, OldID: m.ID, OldPod: m.Pod.UID, OldClaims: map[string]string{}, Comparison: m.Record.Comparison}
		m.Record.Volumes, m.Copy = map[string]view.Volumes{}, model.Copy{}
		if s.Storage.Join != "" {
			m.Copy.Pod, m.Record.LastStepAt = model.HeldPod{UID: m.Pod.UID, Deleting: m.Pod.Terminating}, s.Now
		}
		for _, c := range m.Claims {
			m.Record.OldClaims[c.Name], m.Record.Volumes[c.Name] = c.UID, view.Volumes{Old: c.Volume}
			m.Copy.Claims = append(m.Copy.Claims, model.CopiedClaim{Claim: model.BoundClaim{Name: c.Name, UID: c.UID, Volume: c.Volume, Bound: c.Bound}})
		}
		if s.WillTryChangedPod(m) {
			m.Record.Soak = v1alpha1.DefaultSoak
		}
		for _, name := range m.Missing {
			m.Record.OldClaims[name] = ""
			m.Copy.Claims = append(m.Copy.Claims, model.CopiedClaim{Claim: model.BoundClaim{Name: name}})
		}
		if m.EarlyCopy != nil {
			m.EarlyCopy = nil
			simulateStartCopy(s, m, step.Step{})
		}
	},
	step.SkipMember: func(_ *state.State, m *view.Member, _ step.Step) { m.Record.Phase = v1alpha1.TaskMemberSkipped },
	step.PostponeMember: func(_ *state.State, m *view.Member, _ step.Step) {
		m.Record = view.Record{Phase: v1alpha1.TaskMemberPending}
	},
	step.BeginSoak:    func(s *state.State, m *view.Member, _ step.Step) { m.Record.VotingSince = s.Now },
	step.RestartSoak:  func(_ *state.State, m *view.Member, _ step.Step) { m.Record.VotingSince = time.Time{} },
	step.FinishMember: func(_ *state.State, m *view.Member, _ step.Step) { m.Record.Phase = v1alpha1.TaskMemberDone },
	step.AwaitFinish:  func(s *state.State, _ *view.Member, _ step.Step) { s.Task.Finish = true },

	step.TransferLeader: func(s *state.State, _ *view.Member, st step.Step) {
		s.Membership.Leader = st.To
		if s.Task.Type == view.MoveLeader {
			s.Task.MoveTo = st.To
		}
	},
	step.EvictPod:      simulateStop,
	step.DeletePod:     simulateStop,
	step.DeleteOnlyPod: simulateStop,
	step.CreatePod:     simulateNewPod,
	step.ForceDeletePod: func(_ *state.State, m *view.Member, _ step.Step) {
		m.Copy.Pod = model.HeldPod{}
		if m.Pod = (view.Pod{}); m.Record.Phase == v1alpha1.TaskMemberPending { // The StatefulSet creates another pod.
			m.Pod = view.Pod{Exists: true, UID: view.NewUID, Pending: true, Owned: true, Class: view.PodStarting}
		}
	},

	step.RetainVolume: func(_ *state.State, m *view.Member, st step.Step) { member.FindClaim(m, st.Claim).Retained = true },
	step.DeleteClaim:  func(_ *state.State, m *view.Member, st step.Step) { member.FindClaim(m, st.Claim).Terminating = true },
	step.KeepVolume:   func(_ *state.State, m *view.Member, st step.Step) { member.FindClaim(m, st.Claim).Kept = true },
	step.SnapshotClaim: func(_ *state.State, m *view.Member, st step.Step) {
		member.FindClaim(m, st.Claim).Snapshot = view.SnapshotReady
	},
	step.GrowClaim: func(_ *state.State, m *view.Member, st step.Step) {
		c := member.FindClaim(m, st.Claim)
		c.Resize, c.Right = view.ResizeDone, true
	},
	step.DisarmCorrupt: func(_ *state.State, m *view.Member, _ step.Step) { m.Corrupt = false },
	step.CompareHashes: simulateComparison,

	step.StartCopy:          simulateStartCopy,
	step.PrepareCopies:      simulateEarlyCopies,
	step.DiscardEarlyCopies: simulateNoEarlyCopies,
	step.RetainCopy:         simulateRetainCopy,
	step.HoldMember:         simulateHold,
	step.CompleteCopy:       simulateCompleteCopy,
	step.SwitchVolumes:      simulateBind,
	step.RevertVolumes:      simulateBind,
	step.StartOnCopy:        simulateRelease,
	step.ReleaseMember:      simulateRelease,
	step.ResetReclaimPolicy: simulateResetPolicy,
	step.AbandonCopy:        func(_ *state.State, m *view.Member, st step.Step) { m.Record.Failure = st.Argument },
	step.DiscardCopy:        func(_ *state.State, m *view.Member, _ step.Step) { m.Record.Discarded = true },
	step.RecordIntent:       func(s *state.State, _ *view.Member, _ step.Step) { s.Storage.RecordedIntent = s.Storage.Intent },

	step.MeasureVolume:  simulateMeasurement,
	step.CheckFiles:     simulateMeasurement,
	step.EndMeasurement: simulateEndMeasurement,

	step.LocateData:       simulateLocate,
	step.RecordLayout:     func(_ *state.State, m *view.Member, _ step.Step) { m.Join.Located = true },
	step.ProvisionVolumes: func(_ *state.State, m *view.Member, _ step.Step) { m.Join.ProvisionsEarly = true },
	step.PrepareVolumes:   simulatePrepare,
	step.DenyEvictions:    func(_ *state.State, m *view.Member, _ step.Step) { m.Join.EvictionsDenied = true },
	step.RemoveMember:     simulateRemove,
	step.AddLearner:       simulateAdd,
	step.PromoteLearner:   simulatePromote,
	step.LeaveHeld:        func(_ *state.State, m *view.Member, _ step.Step) { m.Join.LeftHeld = true },

	step.DefragmentMember: func(_ *state.State, m *view.Member, _ step.Step) {
		m.Record.Defragmented++
		m.DB = m.DBInUse
	},
	step.NoteRevision: func(s *state.State, _ *view.Member, st step.Step) {
		s.Task.Revision, _ = strconv.ParseInt(st.Argument, 10, 64)
		s.Task.RevisionAt = s.Now
	},
	step.CompactRevision: func(s *state.State, _ *view.Member, _ step.Step) {
		s.Task.Compacted = true
		for i := range s.Members {
			s.Members[i].DBInUse = min(s.Members[i].DBInUse, 0) // A plan cannot know what is left. An unknown size stays unknown.
		}
	},
	step.DisarmAlarms: func(s *state.State, _ *view.Member, _ step.Step) {
		s.Task.DisarmBegun, s.Task.Disarmed = true, true
		for i := range s.Members {
			s.Members[i].Alarms = slices.DeleteFunc(slices.Clone(s.Members[i].Alarms), func(a string) bool { return a == "NOSPACE" })
		}
	},
	step.ProbeWrites: func(s *state.State, _ *view.Member, _ step.Step) { s.Task.Probed = true },

	step.GrowLog:      func(s *state.State, _ *view.Member, _ step.Step) { s.Task.Image.Logged = true },
	step.ProveVersion: func(s *state.State, _ *view.Member, _ step.Step) { s.Task.Image.Proven = true },
	step.ChangeImage:  func(s *state.State, _ *view.Member, _ step.Step) { simulateTemplate(s, model.TemplateNew) },
	step.RestoreImage: func(s *state.State, _ *view.Member, _ step.Step) { simulateTemplate(s, model.TemplateOld) },
}

func simulateBudget(s *state.State, _ *view.Member, _ step.Step) {
	s.Workload.Budgets, s.Workload.Spare, s.Workload.OwnBudget = []string{view.NewUID}, 1, true
}

// simulateNoBudget relies on the task's PodDisruptionBudget being the first in the list.
func simulateNoBudget(s *state.State, _ *view.Member, _ step.Step) {
	s.Workload.Budgets, s.Workload.OwnBudget = s.Workload.Budgets[1:], false
}

// simulateStop simulates an eviction or a deletion of the member's pod.
func simulateStop(_ *state.State, m *view.Member, _ step.Step) {
	// A held member stays down during the next steps, whose preconditions require that the member no longer responds.
	m.Answers = m.Answers && !m.Copy.Pod.Held
	m.Pod.Terminating, m.Pod.Ready = true, false
	m.Copy.Pod.Deleting, m.Copy.Pod.Ended = true, true
}

func simulateNewPod(_ *state.State, m *view.Member, _ step.Step) {
	m.Pod = view.Pod{Exists: true, UID: view.NewUID, Pending: true, Current: true, Owned: true, Class: view.PodStarting}
}

func simulateComparison(s *state.State, m *view.Member, st step.Step) {
	if st.Argument != v1alpha1.ComparisonBeforeChange {
		s.Task.Compared = true
		return
	}
	s.Task.Image.Compared = true
	for i := range s.Members {
		if o := &s.Members[i]; m != nil && (o == m || s.Comparison.CountsForAll) {
			o.Record.Comparison = &v1alpha1.TaskComparison{ComparedAt: metav1.NewTime(s.Now)}
		}
	}
	// An automatic replacement continues only with equal hashes, which a plan assumes.
	for i := range s.Members {
		if o := &s.Members[i]; s.Task.Automatic != nil && m != nil && o != m {
			m.Record.Comparison.Majority = append(m.Record.Comparison.Majority, o.Name)
		}
	}
}

func simulateMeasurement(s *state.State, m *view.Member, _ step.Step) {
	m.Measurement = model.Measurement{State: model.MeasurementDone, Created: s.Now, Free: -1, DatabaseInUse: true}
	s.Task.FileCheckBegun = true
}

// simulateEndMeasurement assumes that there is enough free space, because a plan cannot measure the volume.
func simulateEndMeasurement(_ *state.State, m *view.Member, _ step.Step) {
	// The plan also assumes that the helper pod has found the database. Otherwise, the precondition DataIsOnClaim would start the pod again.
	m.Measurement, m.Free, m.Restart.Data.Unknown = model.Measurement{}, math.MaxInt64, ""
}

// simulateTemplate gives the pod template the new or the old image. Current pods become outdated, and outdated ones current.
func simulateTemplate(s *state.State, to model.TemplateState) {
	changes := s.Workload.Template.State != to
	s.Task.Image.Recorded, s.Task.Image.Undone, s.Workload.Template.State = true, to == model.TemplateOld, to
	for i := range s.Members {
		s.Members[i].Pod.Current = s.Members[i].Pod.Current != changes
	}
}
