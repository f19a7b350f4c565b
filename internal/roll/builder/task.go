package builder

import (
	"cmp"
	"slices"
	"strconv"
	"time"

	"k8s.io/utils/ptr"

	"github.com/etcdmember/kubectl-etcdmember/internal/api/task"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/procedure"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/step"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/view"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// Decisions have no memory, and the controller can restart at any time. This file recovers the progress of a task from the task's status.

// readTask returns what a task requests, and what it has recorded.
func readTask(t *v1alpha1.EtcdMemberTask) view.Task {
	to := view.Task{
		Type: procedure.TypeOf(t.Spec.Config), Desired: t.Spec.Desired, Begun: t.Status.StartedAt != nil, Soak: task.Soak(t.Spec.Config),
		AllowDowntime: ptr.Deref(t.Spec.AllowDowntime, false), Finish: ptr.Deref(t.Spec.Finish, false), CompareFirst: ptr.Deref(t.Spec.CompareFirst, false),
		Created: t.CreationTimestamp.Time, Reason: t.Status.Reason, Baseline: t.Status.Baseline, ForAction: t.Annotations[v1alpha1.AnnotationAction] != "",
	}
	procedure.ReadSettings(&to, t.Spec.Config)
	for _, s := range t.Status.Steps {
		if recall := stepReaders[step.Name(s.Name)]; recall != nil {
			recall(&to, s)
		}
	}
	if e := t.Status.Evidence; e != nil {
		to.Compared, to.Unequal = e.Hash != "" || e.Difference != "" || e.ComparedAtEnd != nil, e.Difference
		to.Outvoted = findOutvoted(cmp.Or(e.ComparedAtEnd, e.ComparedBefore))
	}
	if r := t.Status.Refusal; r != nil {
		to.Refusal = safety.Objection{Rule: int(r.Rule), Reason: r.Reason, Message: r.Message}
	}
	return to
}

// findOutvoted returns the first member whose data a majority has proven wrong, or an empty string. check may be nil.
func findOutvoted(check *v1alpha1.TaskDataCheck) string {
	for _, m := range ptr.Deref(check, v1alpha1.TaskDataCheck{}).Results {
		if m.Result == v1alpha1.ComparisonDiffers {
			return m.Name
		}
	}
	return ""
}

// stepReaders has a function for each step whose result is read from the task's status. The results of other steps are observed in the cluster.
var stepReaders = map[step.Name]func(*view.Task, v1alpha1.TaskStep){
	step.GiveUp: func(t *view.Task, s v1alpha1.TaskStep) {
		t.GaveUp = view.Obstacle{Reason: s.Object, Message: s.Message}
	},
	step.TransferLeader: func(t *view.Task, s v1alpha1.TaskStep) {
		// The user has named no new leader. Keep the first choice, or the task would move leadership again and again.
		if t.Type == view.MoveLeader && t.MoveTo == "" {
			t.MoveTo = s.Object
		}
	},
	step.CompareHashes: readComparison,
	step.CheckHashes:   readComparison,
	// The executor only marks this step as done when the next decision differs, which never happens if an owner keeps removing the note. A task whose
	// reason is still the step's name has recorded no failure of the step, so the note counts as written.
	step.RecordIntent:  func(t *view.Task, s v1alpha1.TaskStep) { t.IntentNoted = s.DoneAt != nil || t.Reason == s.Name },
	step.MeasureVolume: readFileCheck,
	step.CheckFiles:    readFileCheck,
	step.NoteRevision: func(t *view.Task, s v1alpha1.TaskStep) {
		t.Revision, _ = strconv.ParseInt(s.Object, 10, 64) // An invalid record gives 0, so the revision is noted again.
		t.RevisionAt = s.RecordedAt.Time
	},
	step.CompactRevision: func(t *view.Task, s v1alpha1.TaskStep) { t.Compacted = s.DoneAt != nil },
	step.DisarmAlarms:    func(t *view.Task, s v1alpha1.TaskStep) { t.DisarmBegun, t.Disarmed = true, s.DoneAt != nil },
	step.PrepareCopies:   func(t *view.Task, s v1alpha1.TaskStep) { t.CopiesPrepared = s.DoneAt != nil },
	step.ProbeWrites:     func(t *view.Task, s v1alpha1.TaskStep) { t.Probed = s.DoneAt != nil },
	step.GrowLog:         func(t *view.Task, s v1alpha1.TaskStep) { t.Image.Logged = s.DoneAt != nil },
	step.ProveVersion:    func(t *view.Task, s v1alpha1.TaskStep) { t.Image.Proven = s.DoneAt != nil },
	step.ChangeImage: func(t *view.Task, s v1alpha1.TaskStep) {
		t.Image.Recorded, t.Image.Changed, t.Image.ChangedAt = true, s.DoneAt != nil, s.RecordedAt.Time
	},
	step.HoldStrategy: func(t *view.Task, _ v1alpha1.TaskStep) { t.Image.StrategyReverted = t.Image.Recorded },
	step.RestoreImage: func(t *view.Task, _ v1alpha1.TaskStep) { t.Image.Undone = true },
}

func readComparison(t *view.Task, s v1alpha1.TaskStep) {
	// Only a comparison before a change is read from the steps. The final comparison is read from status.evidence.
	if step.Name(s.Name) == step.CheckHashes || s.Object == v1alpha1.ComparisonBeforeChange {
		t.Image.Compared = s.DoneAt != nil
	}
}

func readFileCheck(t *view.Task, s v1alpha1.TaskStep) { t.FileCheckBegun = s.DoneAt != nil }

// isRecorded reports whether the task's status lists the step, whether or not the step is done.
func (b *viewBuilder) isRecorded(name step.Name) bool {
	return slices.ContainsFunc(b.task.Status.Steps, func(s v1alpha1.TaskStep) bool { return s.Name == string(name) })
}

func readRecord(s v1alpha1.TaskMemberStatus, named bool) view.Record {
	r := view.Record{Phase: s.Phase, OldID: string(s.OldID), OldPod: string(s.OldPodUID), Revision: s.OldRevision, Defragmented: int(ptr.Deref(s.Defragmentations, 0))}
	r.Comparison = s.Comparison
	r.MayHaveLeaderData = s.Phase == v1alpha1.TaskMemberDone && safety.MayHaveReceivedDatabase(s.OldRaftIndex, s.NewRaftIndex)
	if r.Phase == "" && named {
		r.Phase = v1alpha1.TaskMemberPending
	}
	if s.VotingSince != nil {
		r.VotingSince = s.VotingSince.Time
	}
	if s.Soak != nil {
		r.Soak = s.Soak.Duration
	}
	for _, c := range s.Claims {
		if r.OldClaims == nil {
			r.OldClaims, r.Volumes = map[string]string{}, map[string]view.Volumes{}
		}
		r.OldClaims[c.Name] = string(c.OldUID)
		r.Volumes[c.Name] = view.Volumes{Old: c.OldVolume, New: c.NewVolume, OldPolicy: c.OldReclaimPolicy, NewPolicy: c.NewReclaimPolicy}
	}
	if c := s.Copy; c != nil {
		r.Revision, r.Released, r.Failure = max(r.Revision, c.Revision), c.ReleasedAt != nil, c.Failure
	}
	return r
}

// addDefragmentationFailure adds the recorded failure of the member's defragmentation.
func (b *viewBuilder) addDefragmentationFailure(m *view.Member) {
	for _, left := range b.task.Status.Left {
		if left.Name == (step.Step{Name: step.DefragmentMember, Member: m.Name}).String() {
			m.Record.NotDefragmented = left.Error
		}
	}
}

// failingStepTimeout is how long a step of a copy may keep failing before the copy is given up. It is longer than a restart of the API server takes.
const failingStepTimeout = 45 * time.Second

// addCopyState adds what is known and recorded of a member's copy.
func (b *viewBuilder) addCopyState(m *view.Member) {
	if !b.Storage.Copy && b.Storage.Join == "" {
		return
	}
	m.Unmountable = b.objects.Unmountable[m.Name]
	if m.Record.Phase != v1alpha1.TaskMemberInProgress {
		if early, exists := b.objects.EarlyCopies[b.findObserved(m.Name).Pod]; exists {
			m.EarlyCopy = &early
		}
		return
	}
	m.Copy = ptr.Deref(b.objects.Copy, model.Copy{})
	status, r := &b.task.Status, &m.Record
	if began := status.RecordOf(m.Name).StartedAt; began != nil && b.Task.CopiesPrepared {
		r.LastStepAt = began.Time // A member with an early copy has no step yet.
	}
	var copiedAt time.Time
	if c := status.RecordOf(m.Name).Copy; c != nil && c.ProgressAt != nil {
		copiedAt = c.ProgressAt.Time
	}
	m.Copy.Copier.Attempts = step.CountAttempts(status.Steps, copiedAt).Most(step.StartCopy, step.CompleteCopy, step.PrepareVolumes)
	for i, s := range status.Steps {
		if s.Member != m.Name {
			continue
		}
		r.LastStepAt = s.RecordedAt.Time
		r.Discarded = r.Discarded || (step.Name(s.Name) == step.DiscardCopy && s.DoneAt != nil)
		// The member may be down while the step is retried. A lasting failure therefore makes the procedure give up and release the member.
		if i == len(status.Steps)-1 && s.DoneAt == nil && status.Reason == v1alpha1.TaskReasonStepFailed && b.Now.Sub(r.LastStepAt) > failingStepTimeout {
			r.Failing = cmp.Or(status.StepError, status.Message) // Older CRDs have no stepError.
		}
	}
}
