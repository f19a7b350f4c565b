package executor

import (
	"cmp"
	"context"
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"

	"github.com/etcdmember/kubectl-etcdmember/internal/api/task"
	"github.com/etcdmember/kubectl-etcdmember/internal/estimate"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore/choice"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore/decide"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore/statement"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/decision"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/step"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// restorer makes the changes that the steps of a restore consist of. Each method is idempotent.
type restorer interface {
	ReadRestore(ctx context.Context, c *model.Cluster, t *v1alpha1.EtcdMemberTask) (*restore.Objects, error)
	SurveyData(ctx context.Context, c *model.Cluster, t *v1alpha1.EtcdMemberTask, members []string) error
	PrepareSurvey(ctx context.Context, c *model.Cluster, t *v1alpha1.EtcdMemberTask, members []string) error
	ReadBackup(ctx context.Context, c *model.Cluster, t *v1alpha1.EtcdMemberTask, announced model.Snapshot) error
	StopMembers(ctx context.Context, c *model.Cluster, t *v1alpha1.EtcdMemberTask, setUID string, later []string) error
	StartMembers(ctx context.Context, c *model.Cluster, setUID string, replicas int) error
	AddPartition(ctx context.Context, c *model.Cluster, setUID string) error
	RequestSender(ctx context.Context, c *model.Cluster, t *v1alpha1.EtcdMemberTask, request restore.Request) error
	RequestTargets(ctx context.Context, c *model.Cluster, t *v1alpha1.EtcdMemberTask, requests []restore.Request) error
	RemoveMakers(ctx context.Context, c *model.Cluster, t *v1alpha1.EtcdMemberTask, members []string) error
	RetainRestored(ctx context.Context, c *model.Cluster, t *v1alpha1.EtcdMemberTask) error
	PlaceVolumes(ctx context.Context, c *model.Cluster, t *v1alpha1.EtcdMemberTask, members ...string) error
	RemoveWorkers(ctx context.Context, c *model.Cluster, t *v1alpha1.EtcdMemberTask, all bool) error
	RemoveReaders(ctx context.Context, c *model.Cluster, t *v1alpha1.EtcdMemberTask) error
	ReleaseVolumes(ctx context.Context, c *model.Cluster, t *v1alpha1.EtcdMemberTask) error
	HoldUnplaced(ctx context.Context, c *model.Cluster, t *v1alpha1.EtcdMemberTask, member string) error
	ReleasePlaced(ctx context.Context, c *model.Cluster, t *v1alpha1.EtcdMemberTask, member string) error
	SurveyArchive(ctx context.Context, c *model.Cluster, t *v1alpha1.EtcdMemberTask, a *v1alpha1.RestoreArchive) error
	ReleaseArchives(ctx context.Context, c *model.Cluster, t *v1alpha1.EtcdMemberTask) error
	MarkUnfinished(ctx context.Context, c *model.Cluster, task string) error
	FindForbiddenArchives(ctx context.Context, t *v1alpha1.EtcdMemberTask, all []model.Archive) (map[string]string, error)
	FindOldClaims(ctx context.Context, namespace, cluster string) (claims, templates []string, err error)
	// listArchives returns the archives in the namespace of the clusters. With an error, the list may be incomplete.
	listArchives(ctx context.Context, clusters ...model.Cluster) ([]model.Archive, error)
	// oldCluster reads and queries a cluster of any kind. A cluster that does not exist has no members.
	oldCluster(ctx context.Context, namespace, name string) (*model.Cluster, error)
	// countKeys returns how many keys a member has at a revision. known is false if the revision was compacted.
	countKeys(ctx context.Context, c *model.Cluster, member string, revision int64) (keys int64, known bool, err error)
	// hashKeys returns the hash of a member's keys at a revision, in the form of the survey.
	hashKeys(ctx context.Context, c *model.Cluster, member string, revision int64) (string, error)
	// cluster reads a cluster's objects. query adds the members' responses.
	cluster(ctx context.Context, key model.Key) (*model.Cluster, error)
	query(ctx context.Context, c *model.Cluster) error
	// queryQuickly is like query, but does not wait for a leader election.
	queryQuickly(ctx context.Context, c *model.Cluster) error
	// awaitElection begins a query in the background, unless one is running. hasSeenNoElection reports whether such a query has just ended,
	// and no member has served.
	awaitElection(ctx context.Context, key model.Key)
	hasSeenNoElection(key model.Key) bool
	// unfenced returns the members whose etcd still responds at the fenced address.
	unfenced(ctx context.Context, c *model.Cluster, data []v1alpha1.RestoreData) ([]string, error)
}

// restoreEngine carries out the decisions of package restore, on a cluster that has no quorum.
type restoreEngine struct {
	*pass
	view restore.View
}

func (e *restoreEngine) decide(ctx context.Context, t *v1alpha1.EtcdMemberTask) (decision.Decision, error) {
	e.hurry = true
	forgetEarlierSurvey(t)
	if hasGivenUp(t) {
		return e.giveUp(ctx, t)
	}
	if d := e.decideWithoutQuery(ctx, t); d != nil {
		if d.Reason != v1alpha1.TaskReasonFinishNotConfirmed && !e.view.HasStoppedMembers() {
			e.restorer.awaitElection(ctx, task.Key(t))
		}
		return e.withStatement(*d), nil
	}
	query := e.restorer.query
	// Before anything is stopped, the members get the time for an election.
	if !ptr.Deref(t.Spec.Finish, false) || e.restorer.hasSeenNoElection(task.Key(t)) {
		query = e.restorer.queryQuickly
	}
	c, err := e.restorer.cluster(ctx, task.Key(t))
	if err == nil && !task.OnlyVerifies(t.Spec.Config) {
		err = query(ctx, c)
	}
	if err != nil {
		return decision.Decision{}, observeError{err}
	}
	if err := e.read(ctx, c, t); err != nil {
		return decision.Decision{}, err
	}
	if e.view.Set.Gated {
		if e.view.Unfenced, err = e.restorer.unfenced(ctx, c, e.view.Data); err != nil {
			return decision.Decision{}, err
		}
	}
	if err := e.guardStartedMembers(ctx); err != nil {
		return decision.Decision{}, err
	}
	e.recordBootstrapToken()
	if decide.HasLostData(&e.view) {
		e.view.Copies = e.listCopies(ctx)
	}
	if refusal := decide.RefusalToRecord(&e.view); refusal != nil {
		refusal.Message = truncate(refusal.Message, 4096)
		e.restoreStatus().Refusal, e.restoreStatus().Choices = refusal, decide.ChoicesToRecord(&e.view)
	}
	return e.withStatement(decide.Next(&e.view)), nil
}

// forgetEarlierSurvey lets a task read the members' data again if an earlier release has asked for its confirmation. That release's survey lacks the
// facts for the proofs.
func forgetEarlierSurvey(t *v1alpha1.EtcdMemberTask) {
	if r := t.Status.Restore; r != nil && r.AskedAt != nil && r.Consent == nil && !ptr.Deref(t.Spec.Finish, false) {
		r.Data, r.AskedAt = nil, nil
	}
}

// withStatement adds the source, the size and the expected data loss to the status, so that they are saved with the decision. It returns d
// unchanged.
func (e *restoreEngine) withStatement(d decision.Decision) decision.Decision {
	if s := statement.Build(&e.view); s != nil {
		status := e.restoreStatus()
		status.Statement, status.Notes, status.Summary = s, nil, nil
		if d.Reason == v1alpha1.TaskReasonFinishNotConfirmed {
			status.Notes, status.Summary = truncateNotes(statement.Notes(&e.view)), statement.Summarize(&e.view)
			chosen := choice.Choose(&e.view)
			status.Choices, status.Consent = chosen.ListIfAnyIsLeftOut(), chosen.Consent()
			for i := range status.Summary {
				status.Summary[i].Text = truncate(status.Summary[i].Text, 2048)
			}
		}
	}
	if d.Reason == v1alpha1.TaskReasonFinishNotConfirmed && !e.view.Asked {
		e.restoreStatus().AskedAt = new(metav1.NewTime(e.now()))
	}
	return d
}

// truncateNotes shortens a statement's notes in place to the limits of the CRD, so that the API server accepts the status.
func truncateNotes(notes []string) []string {
	const maxItems, maxLength = 64, 2048
	if len(notes) > maxItems {
		notes = append(notes[:maxItems-1], "further notes are omitted")
	}
	for i := range notes {
		notes[i] = truncate(notes[i], maxLength)
	}
	return notes
}

// giveUp decides on the next cleanup step without querying the members.
func (e *restoreEngine) giveUp(ctx context.Context, t *v1alpha1.EtcdMemberTask) (decision.Decision, error) {
	c, err := e.restorer.cluster(ctx, task.Key(t))
	if err == nil {
		err = e.read(ctx, c, t)
	}
	if err != nil {
		return decision.Decision{}, observeError{err}
	}
	return e.nextCleanupStep(decide.Duties(&e.view)), nil
}

func (e *restoreEngine) unverifiable() string { return decide.ExplainUnverifiable(&e.view) }

// decideWithoutQuery returns the next step if that step does not depend on the members' responses, and otherwise nil. Errors are ignored,
// because the full observation reports them.
func (e *restoreEngine) decideWithoutQuery(ctx context.Context, t *v1alpha1.EtcdMemberTask) *decision.Decision {
	stopped := t.Status.Restore != nil && t.Status.Restore.Replicas != nil && t.Status.Step != string(restore.StopMembers)
	if t.Status.StartedAt == nil || stopped || task.OnlyVerifies(t.Spec.Config) {
		return nil
	}
	if c, err := e.restorer.cluster(ctx, task.Key(t)); err != nil || e.read(ctx, c, t) != nil {
		return nil
	}
	return decide.NextWithoutQuery(&e.view)
}

// read builds the view from the cluster and the objects that only a restore needs.
func (e *restoreEngine) read(ctx context.Context, c *model.Cluster, t *v1alpha1.EtcdMemberTask) error {
	for _, name := range t.MemberNames() {
		if c.Member(name) == nil { // The cluster is scaled to zero, and the member has no EtcdMember.
			c.Members = append(c.Members, model.Member{Name: name, Pod: podNamed(c.Key.Name, name)})
		}
	}
	objects, err := e.restorer.ReadRestore(ctx, c, t)
	if err == nil {
		e.c, e.view = c, restoreView(t, c, objects, e.now())
		e.recordSnapshot(t)
	}
	return err
}

func (e *restoreEngine) action(name step.Name) (action, bool) {
	execute, ok := e.actions()[name]
	return action{execute: e.refusingIfDenied(execute)}, ok
}

func (e *restoreEngine) conclude(ctx context.Context, d decision.Decision) (v1alpha1.TaskPhase, error) {
	e.recordVerdict(d)
	if d.Kind == decision.KindRefuse && e.view.StoppedReplicas == 0 && !e.view.Started {
		return v1alpha1.TaskRejected, nil // The task has only read data, and has not changed the cluster.
	}
	if hasRightData(d) && e.view.VolumesRecorded { // Otherwise the new volumes stay retained.
		if err := e.restorer.ReleaseVolumes(ctx, e.c, e.t); err != nil {
			return "", err
		}
		e.finishMembers()
		if e.view.WantsNoMembers() && !e.view.Written {
			e.setVerified(metav1.ConditionFalse, v1alpha1.TaskReasonHibernated, "the pods that built the members' data have reported the same cluster ID and "+
				"revision. No member was queried")
		} else {
			e.setVerified(metav1.ConditionTrue, v1alpha1.TaskReasonSucceeded, "every member serves the restored data, and has accepted a write")
		}
	}
	if hasRightData(d) && !e.view.VolumesRecorded {
		e.finishUnrestoredMembers()
	}
	if err := e.errorOrLeftover("warning", "doctor does not repeat the warnings of this task", e.markUnfinished(ctx, d)); err != nil {
		return "", err
	}
	if err := e.forgetManifest(ctx); err != nil {
		return "", err
	}
	e.dropUsed()
	return finalPhase(d), nil
}

// hasRightData reports whether a task ends with the intended data in the members, even if clients cannot connect.
func hasRightData(last decision.Decision) bool {
	return finalPhase(last) == v1alpha1.TaskSucceeded || last.Reason == v1alpha1.TaskReasonPodsNotReady
}

// restoreStatus returns status.restore, which is created if necessary.
func (e *restoreEngine) restoreStatus() *v1alpha1.TaskRestore {
	if e.t.Status.Restore == nil {
		e.t.Status.Restore = &v1alpha1.TaskRestore{}
	}
	return e.t.Status.Restore
}

// finishMembers records the new identities of the restored members.
func (e *restoreEngine) finishMembers() {
	now := metav1.NewTime(e.now())
	for i := range e.t.Status.Members {
		to := &e.t.Status.Members[i]
		to.Phase, to.FinishedAt = v1alpha1.TaskMemberDone, &now
		if m := e.c.Member(to.Name); m != nil {
			to.NewID = v1alpha1.EtcdID(m.ID.Value)
			if state := podState(e.c, to.Name); state != nil {
				to.NewPodUID = v1alpha1.UID(state.UID)
			}
		}
	}
}

// finishUnrestoredMembers ends the members' records of a task that has replaced no data. A member is Done if the task has started
// the member, and the member serves.
func (e *restoreEngine) finishUnrestoredMembers() {
	now := metav1.NewTime(e.now())
	for i := range e.t.Status.Members {
		to := &e.t.Status.Members[i]
		to.Phase, to.FinishedAt = v1alpha1.TaskMemberSkipped, &now
		if e.view.Started && e.view.Live[to.Name].Serves {
			to.Phase = v1alpha1.TaskMemberDone
		}
	}
}

// restoreView collects the facts that a restore's decisions depend on.
func restoreView(t *v1alpha1.EtcdMemberTask, c *model.Cluster, objects *restore.Objects, now time.Time) restore.View {
	st := &t.Status
	v := restore.View{
		Objects: *objects, Now: now, Cluster: model.Key{Namespace: c.Key.Namespace, Name: c.Key.Name}, Desired: t.Spec.Desired, Begun: st.StartedAt != nil,
		Confirmed: t.Spec.Finish != nil && *t.Spec.Finish, Request: *t.Spec.Config.Restore,
		Druid: c.Key.Kind == model.KindEtcd, Suspended: st.Workload != nil && len(st.Workload.Suspended) > 0,
		Live: map[string]restore.Live{}, LastProgress: lastProgressAt(t),
		LargestDB: estimate.LargestDatabase(c, t), SnapshotLocation: t.Annotations[v1alpha1.AnnotationSnapshotLocation],
		Access: c.Access, Script: safety.FindErasingScript(c), EarlierClaims: c.EarlierClaims, IsCommandGone: task.AttendanceOf(t).IsGone(now),
		IsPlan: metav1.HasAnnotation(t.ObjectMeta, v1alpha1.AnnotationPlan), AllowDowntime: ptr.Deref(t.Spec.AllowDowntime, false),
	}
	if st.Restore != nil && st.Restore.AskedAt != nil {
		v.ConfirmableSince = st.Restore.AskedAt.Time
	} else if v.Confirmed {
		v.ConfirmableSince = t.CreationTimestamp.Time
	}
	for _, a := range st.Archives {
		v.OldVolumes = append(v.OldVolumes, a.Name)
	}
	v.Script.InTemplate = objects.Set.ErasesData
	if verified := meta.FindStatusCondition(st.Conditions, v1alpha1.ConditionVerified); verified != nil && verified.Status == metav1.ConditionFalse {
		v.NotCompared = verified.Message
	}
	if unlisted := meta.FindStatusCondition(st.Conditions, conditionArchivesListed); unlisted != nil {
		v.ArchivesUnlisted = unlisted.Message
	}
	v.Hibernated = v.Druid && c.Wanted.Or(-1) == 0
	if v.Druid {
		v.EtcdReplicas = c.Wanted.Value
	}
	v.Adopted = slices.ContainsFunc(t.Spec.Members, func(named v1alpha1.TaskMember) bool {
		m := c.Member(named.Name)
		return m != nil && m.UID == string(named.UID)
	})
	if st.Restore != nil {
		v.Data, v.Backup, v.FromBackup = st.Restore.Data, st.Restore.Backup, ptr.Deref(st.Restore.FromBackup, false)
		v.Choices, v.Consent, v.Rehearsal = st.Restore.Choices, st.Restore.Consent, st.Restore.Rehearsal
		v.OldCluster, v.HasArchives = st.Restore.OldCluster, restore.IsTrue(st.Restore.HasArchives)
		v.Refused, v.ConfirmedRevision = st.Restore.Refusal, st.Restore.ConfirmedRevision
		v.ConfirmedMember, v.NewestAtRebuild = st.Restore.Source, st.Restore.PublishedRevision
		v.Made, v.Statement, v.ScaledToZero = st.Restore.Made, st.Restore.Statement, ptr.Deref(st.Restore.ScaledToZero, false)
		v.Asked, v.Archives, v.IdleAtSurvey = st.Restore.AskedAt != nil, st.Restore.Archives, st.Restore.IdleChecksum
		if st.Restore.Replicas != nil {
			v.StoppedReplicas = int(*st.Restore.Replicas)
		}
	}
	v.VolumesRecorded = len(st.Members) > 0 && !slices.ContainsFunc(st.Members, func(m v1alpha1.TaskMemberStatus) bool {
		return len(m.Claims) == 0 || slices.ContainsFunc(m.Claims, func(c v1alpha1.TaskClaim) bool { return c.NewVolume == "" })
	})
	if e := c.Etcd.Value; e.SuspendedBy != "" && e.SuspendedBy == string(t.UID) && e.Suspended {
		v.Suspended = true // The controller may have crashed before recording the suspension.
	}
	if e, known := c.Etcd.Get(); known {
		v.SuspensionLost = v.Suspended && !(e.Suspended && e.ProtectionDisabled) && e.Deleting.IsZero()
	}
	for _, s := range st.Steps {
		name := step.Name(s.Name)
		v.Started, v.Starting = v.Started || name == restore.StartMembers, name == restore.StartMembers && s.DoneAt == nil
		v.Tried = name == restore.RecordTrial || (v.Tried && name != restore.RecordMembers)
		v.HasReleasedOldVolumes = v.HasReleasedOldVolumes || name == restore.ReleaseOldVolumes
		v.HasPreparedSurvey = v.HasPreparedSurvey || name == restore.PrepareSurvey
		v.NeedsExitToReport = v.NeedsExitToReport || name == restore.RequestReport
		v.Written = v.Written || (name == step.ProbeWrites && s.DoneAt != nil)
		if name == restore.StartMembers {
			v.StartedAt = s.RecordedAt.Time
		}
		if name == restore.CheckEmptyVolumes {
			v.ChecksEmptySince = s.RecordedAt.Time
		}
		if name == step.CreatePod && v.CreatesPodsSince.IsZero() {
			v.CreatesPodsSince = s.RecordedAt.Time
		}
	}
	if e := st.Evidence; e != nil {
		v.Compared, v.Unequal = e.HashRevision != 0 || e.Difference != "" || e.ComparedAtEnd != nil, e.Difference
		v.MutualCheck = e.ComparedAtEnd
	}
	for i := range c.Members {
		m := &c.Members[i]
		live := liveStateOf(m, objects, now)
		if m.NoPod {
			live.Stuck = c.Set.Value.Trouble.Message
		}
		if set, revision := c.Set.Value, m.PodState.Value.RevisionHash; revision != "" && set.UpdateRevision != "" {
			live.Outdated = set.Generation == set.ObservedGeneration && revision != set.UpdateRevision
		}
		v.Live[m.Name] = live
		if revision := max(m.Revision.Value, m.LostRevision); revision > v.Published {
			v.Published, v.PublishedAt = revision, m.Revision.Time
		}
		if peak := m.HighestRevision; peak.Value > v.Published {
			v.Published, v.PublishedAt = peak.Value, peak.Time
		}
		v.PublishedIDs = append(v.PublishedIDs, m.ID.Value)
		v.Identified = v.Identified || m.ClusterID.Value != "" || m.Revision.Value > 0
	}
	announced := lastSnapshot(c.Backups.Value)
	v.AnnouncedAt, v.FullSnapshotAt = announced.Time, c.Backups.Value.Full.Time
	if v.Announced = announced.Revision; v.Announced > v.Published {
		v.Published, v.PublishedAt = announced.Revision, announced.Time
	}
	if v.VolumesRecorded && st.Restore != nil && len(st.Steps) > 0 {
		// During a return, the old cluster's backup gets ahead of the published revision.
		first := cmp.Or(v.Made, &v1alpha1.RestoreMade{Revision: st.Restore.PublishedRevision + 1}).Revision
		v.BackedUp, v.LastStep = c.Backups.Value.Full.Revision >= first, st.Steps[len(st.Steps)-1].RecordedAt.Time
		v.StatusLags = v.Druid && isStatusLagging(c)
	}
	return v
}

// isStatusLagging reports whether the status of an Etcd resource or the EtcdMembers does not show the responding members yet. The result is
// false if a Lease is missing, because etcd-druid recreates a Lease only when reconciling the spec.
func isStatusLagging(c *model.Cluster) bool {
	if slices.ContainsFunc(c.Members, func(m model.Member) bool { return m.NoLease }) {
		return false
	}
	for _, kind := range []string{"Ready", "AllMembersReady"} {
		if condition, _ := c.Etcd.Value.Condition(kind); condition.Status != string(metav1.ConditionTrue) {
			return true
		}
	}
	return slices.ContainsFunc(c.Members, func(m model.Member) bool {
		unready := m.Ready.Known() && m.Ready.Value.Status != string(metav1.ConditionTrue)
		return m.EtcdStatus.Value.ID != m.ID.Value || unready
	})
}
