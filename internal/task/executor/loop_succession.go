package executor

import (
	"context"
	"fmt"
	"slices"
	"time"

	"k8s.io/utils/ptr"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/kubeclient"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore/datasource"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety/history"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// A task records on volumes and PVCs what has happened to their data, because the task itself is eventually deleted (safety rule 17). The
// records are derived only from the task's status, so a task that an earlier release started also leaves complete records.

// archivist writes the records on volumes and PVCs.
type archivist interface {
	SettleVolumes(ctx context.Context, t *v1alpha1.EtcdMemberTask, namespaceDeleted, held bool) ([]v1alpha1.TaskArchive, error)
	LabelArchive(ctx context.Context, namespace, volume string, r v1alpha1.ArchiveRecord) error
	MarkContinued(ctx context.Context, namespace string, a model.Archive, by model.Continuation) error
	MarkFilled(ctx context.Context, t *v1alpha1.EtcdMemberTask, claim v1alpha1.TaskClaim, since time.Time) error
}

const (
	// reasonNotLabelled is the reason of the Event for a part of the record that could not be written.
	reasonNotLabelled = "ArchiveNotLabelled"
	// maxArchives is how many archives the schema allows.
	maxArchives = 64
)

// accountForVolumes ensures that each volume that the task has touched is either in use or archived. For each archive, it records which
// volume has taken over the data.
func (p *pass) accountForVolumes(ctx context.Context, phase v1alpha1.TaskPhase, reason string) error {
	t, config := p.t, p.t.Spec.Config
	changes := t.Status.StartedAt != nil && (config.RollVolumes != nil || config.Replace != nil || config.Restore != nil)
	if changes && phase != v1alpha1.TaskSucceeded && leftover(t, leftLock) == nil {
		unused, err := p.archivist.SettleVolumes(ctx, t, reason == v1alpha1.TaskReasonNamespaceDeleted, isLeftHeld(t))
		if err := p.errorOrWarning(err, "volumes of the task may be left retained or reserved; see "+advice.Kubectl("get pv").Quoted()); err != nil {
			return err
		}
		for _, a := range unused {
			p.recordArchive(a.Member, model.Claim{Volume: a.Name, Capacity: a.Size.Value()}, 0, p.now())
		}
	}
	for _, a := range t.Status.Archives {
		if a.Mode != v1alpha1.ArchiveRetainVolume {
			continue
		}
		err := p.archivist.LabelArchive(ctx, t.Namespace, a.Location, p.archiveRecord(a))
		if err := p.errorOrWarning(err, "volume "+a.Location+" is kept, but could not be labelled with its cluster and member"); err != nil {
			return err
		}
	}
	if err := p.markContinued(ctx); err != nil {
		return err
	}
	t.Status.Archives = t.Status.Archives[:min(len(t.Status.Archives), maxArchives)]
	if !changes || config.Restore != nil { // A restore annotates the PVCs when creating them.
		return nil
	}
	return p.markFilled(ctx)
}

// errorOrWarning returns err if a retry may help, and otherwise sends a warning Event and returns nil. A missing permission or an older admission
// policy must not prevent a task from ending. That is safe, because a volume without a record is never pruned.
func (p *pass) errorOrWarning(err error, what string) error {
	if err != nil && (kubeclient.IsRefusal(err) || isForced(p.t) || hasGivenUp(p.t)) {
		p.event(p.t, true, reasonNotLabelled, fmt.Sprintf("%s: %v", what, err))
		return nil
	}
	return err
}

// markFilled annotates the new PVCs of the verified members.
func (p *pass) markFilled(ctx context.Context) error {
	for _, m := range p.t.Status.Members {
		for _, claim := range m.Claims {
			if !p.isVerified(m) || claim.NewUID == "" || claim.NewVolume == claim.OldVolume {
				continue
			}
			if err := p.errorOrWarning(p.archivist.MarkFilled(ctx, p.t, claim, p.dataSince(m)), "PVC "+claim.Name+" could not be marked as containing data, so doctor "+
				"may report the PVC as empty"); err != nil {
				return err
			}
		}
	}
	return nil
}

// dataSince returns the creation time of the data that a member has received from the other members. It returns the zero time if the time
// is unknown.
func (p *pass) dataSince(m memberStatus) time.Time {
	if p.c == nil || p.isCopied(m) {
		return time.Time{}
	}
	var times []time.Time
	for i := range p.c.Members {
		switch claim := p.c.Members[i].Claim.Value; {
		case p.c.Members[i].Name == m.Name:
		case claim.FilledBy != "":
			times = append(times, claim.DataSince)
		default:
			times = append(times, claim.Created)
		}
	}
	if len(times) == 0 {
		return time.Time{}
	}
	return slices.MinFunc(times, time.Time.Compare)
}

// isVerified reports whether a member's data was verified on the new volumes, and no comparison has found a difference.
func (p *pass) isVerified(m memberStatus) bool {
	evidence := p.t.Status.Evidence
	return m.Phase == v1alpha1.TaskMemberDone && (evidence == nil || evidence.Difference == "")
}

// hasSkippedComparison reports whether the task has stopped members without comparing their data first. A stopped member may catch up by the leader's
// snapshot, so its old volume may then be the only one with the right data (rule 22).
func hasSkippedComparison(st *v1alpha1.EtcdMemberTaskStatus) bool {
	return st.Evidence != nil && st.Evidence.ComparedBefore != nil && st.Evidence.ComparedBefore.Skipped != ""
}

// isOverwrittenUncompared reports whether a member may have received the leader's database, and the task has ended without any comparison. The
// index is absent in a hibernated cluster, and in the tasks of releases that always compared first.
func isOverwrittenUncompared(m memberStatus, st *v1alpha1.EtcdMemberTaskStatus) bool {
	hasCompared := st.Evidence != nil && (st.Evidence.ComparedBefore != nil || st.Evidence.Hash != "")
	return !hasCompared && m.NewRaftIndex > 0 && safety.MayHaveReceivedDatabase(m.OldRaftIndex, m.NewRaftIndex)
}

// isCopied reports whether a member gets a copy of its own volumes, and not the data of the others.
func (p *pass) isCopied(m memberStatus) bool {
	w := p.t.Status.Workload
	return m.Join == nil && w != nil && w.Method == v1alpha1.VolumesCopied
}

// archiveRecord returns the record of an archive, which says whose data the archive contains, and which volume has taken over that data.
func (p *pass) archiveRecord(a v1alpha1.TaskArchive) v1alpha1.ArchiveRecord {
	t, st := p.t, &p.t.Status
	r := v1alpha1.ArchiveRecord{Cluster: t.Spec.ClusterRef, Member: a.Member, ClusterID: st.ClusterID, Revision: a.Revision, Task: t.Name}
	if a.CreatedAt != nil {
		r.Time = *a.CreatedAt
	}
	m := *st.RecordOf(a.Member)
	r.MemberID = m.OldID
	next, policy, old := "", "", false
	for _, claim := range m.Claims {
		switch a.Location {
		case "": // The VolumeSnapshot has not been created yet.
		case claim.OldVolume:
			next, policy, old = claim.NewVolume, claim.OldReclaimPolicy, true
			r.Revision = max(r.Revision, m.OldRevision)
		case claim.NewVolume:
			policy = claim.NewReclaimPolicy
		}
	}
	if hasRejoined := st.Restore == nil && m.Phase == v1alpha1.TaskMemberDone && !p.isCopied(m); hasRejoined && old && m.NewID != m.OldID {
		r.NewMemberID = m.NewID
	}
	wasEmpty := false
	if st.Restore != nil {
		r.ClusterID, r.MemberID = "", ""
		if d := restore.DataOf(st.Restore.Data, a.Member); d != nil && old {
			r.ClusterID, r.MemberID, r.Revision = d.ClusterID, d.MemberID, d.Revision
			wasEmpty = ptr.Deref(d.Empty, false)
		}
	}
	switch replaced := next != "" && next != a.Location; {
	case t.Spec.Config.Archive != nil: // The user requested this archive, so there is no successor.
		r.NoSuccessor = v1alpha1.ArchiveNotVerified
	case m.Phase != v1alpha1.TaskMemberDone && policy != "Delete":
		r.NoSuccessor = v1alpha1.ArchiveInterrupted
	case !replaced || !p.isVerified(m):
		r.NoSuccessor = v1alpha1.ArchiveNotVerified
	case wasEmpty:
		r.NoSuccessor = v1alpha1.ArchiveEmpty
	case st.Restore != nil && (st.Restore.Made == nil || !history.IsContinued(st.Restore, a.Member)):
		r.NoSuccessor = v1alpha1.ArchiveLeftOut
	case st.Restore != nil && a.Member != st.Restore.Source: // The data is not proven equal, so the volume may have the only good copy of a value (rule 22).
		r.NoSuccessor = v1alpha1.ArchiveNotVerified
	case st.Restore != nil && hasGivenUpAncestor(st.Restore, a.Location):
		r.NoSuccessor = v1alpha1.ArchiveNotVerified
	case st.Restore != nil:
		r.Successor, r.RestoredClusterID, r.RestoredRevision = next, st.Restore.Made.ClusterID, st.Restore.Made.Revision
	case p.isCopied(m) && !hasSkippedComparison(st) && !isOverwrittenUncompared(m, st), safety.Continued(m, st):
		r.Successor = next
	default:
		// The member's data was not found equal to the others. The volume may contain a different history, which may even be the only
		// correct one.
		r.NoSuccessor = v1alpha1.ArchiveNotVerified
	}
	return r
}

// hasGivenUpAncestor reports whether a restore needed consent for an archive whose records lead to a volume. That volume may have been erased
// in the meantime, so the records must not lead any further.
func hasGivenUpAncestor(r *v1alpha1.TaskRestore, volume string) bool {
	return r.Consent != nil && slices.ContainsFunc(r.Archives, func(a v1alpha1.RestoreArchive) bool {
		isAncestor := a.ContinuedBy != nil && slices.Contains(a.ContinuedBy.Volumes, volume)
		return isAncestor && slices.Contains(r.Consent.GivenUp, datasource.ArchiveID(a.Name, restore.IsTrue(a.VolumeSnapshot)))
	})
}
