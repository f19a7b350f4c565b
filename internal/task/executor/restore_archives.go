package executor

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcdmember/kubectl-etcdmember/internal/kube/kubeclient"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore/datasource"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore/loss"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore/restart"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/engine"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/step"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety/history"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// A restore looks for archives that may be newer than the members' data. A failure only causes a warning, because the cluster is down meanwhile.

const (
	listArchivesTimeout = 10 * time.Second
	// conditionArchivesListed is False on a task that may have overlooked an archive. Other tasks do not have the condition.
	conditionArchivesListed = "ArchivesListed"
	// maxSurveyedArchives is how many archives the schema of status.restore allows.
	maxSurveyedArchives = 15
)

func (h *clusterActuator) listArchives(ctx context.Context, c *model.Cluster) ([]model.Archive, error) {
	ctx, cancel := context.WithTimeout(ctx, listArchivesTimeout)
	defer cancel()
	all, problems, err := h.server.Archives(ctx, c.Key.Namespace, []model.Cluster{*c})
	for _, p := range problems {
		err = errors.Join(err, fmt.Errorf("%s %w", p.Subject, p.Err))
	}
	return all, err
}

// findArchives lists the archives, and records those that matter. Before the survey, every member counts as lost. The call after the survey replaces
// that selection.
func (e *restoreEngine) findArchives(ctx context.Context) {
	status := e.restoreStatus()
	all, err := e.restorer.listArchives(ctx, e.c)
	early := status.Archives
	for i := range all {
		isRead := slices.ContainsFunc(early, func(a v1alpha1.RestoreArchive) bool { return slices.Contains(restore.VolumesOf(&a), all[i].Name) })
		if isRead && all[i].State == model.ArchiveInUse {
			all[i].State = model.ArchiveKept // The task's own PVC uses the volume.
		}
	}
	status.Archives = nil
	skipped := e.selectArchives(all)
	for _, a := range early {
		// An interrupted step may have reserved the volume for a PVC that does not exist yet. Only reading the archive ends that reservation.
		mayBeReserved := restore.IsTrue(a.Pending) && !e.view.ArchiveReaders[a.Name].Exists
		if (mayBeReserved || err != nil) && restore.ArchiveNamed(status.Archives, a.Name) == nil && len(status.Archives) < maxSurveyedArchives {
			status.Archives = append(status.Archives, a)
		}
	}
	if len(skipped) > 0 {
		err = errors.Join(err, fmt.Errorf("a task reads at most %d archives, and has not read %s", maxSurveyedArchives, strings.Join(skipped, ", ")))
	}
	meta.RemoveStatusCondition(&e.t.Status.Conditions, conditionArchivesListed)
	if err != nil {
		meta.SetStatusCondition(&e.t.Status.Conditions, metav1.Condition{
			Type: conditionArchivesListed, Status: metav1.ConditionFalse, Reason: v1alpha1.TaskReasonNotObserved, Message: truncate(err.Error(), 1024),
			ObservedGeneration: e.t.Generation, LastTransitionTime: metav1.NewTime(e.now()),
		})
	}
}

// selectArchives records the requested archive, and the archives that are worth reading. It returns the archives for which the status has no room.
func (e *restoreEngine) selectArchives(all []model.Archive) (skipped []string) {
	status, v := e.restoreStatus(), e.view
	v.Data = status.Data
	candidates := safety.ArchiveCandidates(e.c, all, func(m *model.Member) bool {
		d := restore.DataOf(v.Data, m.Name)
		return d != nil && history.IsReadable(d) && !history.IsEmpty(d)
	})
	// A snapshot or an archive can be from before an earlier restore. Volumes that only their StorageClass has kept may then be newer, whatever
	// their age.
	if v.Request.Source != v1alpha1.RestoreFromSurvivor {
		retained := slices.DeleteFunc(slices.Clone(all), func(a model.Archive) bool {
			return a.Recorded || a.State != model.ArchiveKept || a.SharedWith != "" || safety.IsWorkVolume(a)
		})
		// If there are too many volumes to read, the earliest are left out.
		slices.SortStableFunc(retained, func(a, b model.Archive) int { return b.Time.Compare(a.Time) })
		candidates = append(candidates, retained...)
	}
	// If the members have every write of their own history, an archive only matters if that history has started empty.
	var complete int64
	if datasource.Exists(&v) && !datasource.IsExternal(&v) && (restart.IsSufficient(&v) || loss.IsProvenComplete(&v)) {
		_, complete = datasource.Revisions(&v)
	}
	isRequested := func(a model.Archive) bool {
		return a.Name == v.Request.ArchiveName && (!a.Snapshot || a.State == model.ArchiveKept)
	}
	var taken []string
	for _, a := range slices.Concat(slices.DeleteFunc(slices.Clone(all), func(a model.Archive) bool { return !isRequested(a) }), candidates) {
		isOutdated := a.Revision > 0 && ((complete > 1 && a.Revision <= complete) || history.MayHaveRestoreBetween(a.Revision, datasource.HighestKnownRevision(&v)))
		if slices.Contains(taken, a.Name) || (isOutdated && !isRequested(a)) {
			continue
		}
		if len(status.Archives) == maxSurveyedArchives {
			skipped, taken = append(skipped, a.Name), append(taken, a.Name)
			continue
		}
		record := describeUnreadArchive(a, safety.ArchiveCompanions(all, a, len(v.Members[0].Claims)), isRequested(a))
		isCandidate := slices.ContainsFunc(candidates, func(c model.Archive) bool { return slices.Contains(restore.VolumesOf(&record), c.Name) })
		record.Final = onlyTrue(isCandidate && safety.IsFinalArchive(a))
		status.Archives, taken = append(status.Archives, record), append(taken, restore.VolumesOf(&record)...)
	}
	return skipped
}

func describeUnreadArchive(a model.Archive, companions []model.Archive, isRequested bool) v1alpha1.RestoreArchive {
	record := v1alpha1.RestoreArchive{Name: a.Name, Cluster: a.Cluster.Name, VolumeSnapshot: onlyTrue(a.Snapshot), Data: v1alpha1.RestoreData{
		Member: cmp.Or(a.Member, "unknown"), State: v1alpha1.RestoreDataUnknown, ClusterID: v1alpha1.EtcdID(a.ClusterID), Revision: a.Revision,
	}}
	for _, companion := range companions {
		record.Companions = append(record.Companions, companion.Name)
	}
	if a.Snapshot && !isRequested {
		record.Data.Message = "a VolumeSnapshot is read only if you name it with --from"
	} else {
		record.Pending = new(true)
	}
	return record
}

// surveyArchives starts a worker for each pending archive.
func (e *restoreEngine) surveyArchives(ctx context.Context, step step.Step) error {
	all := e.restoreStatus().Archives
	for i := range all {
		a := &all[i]
		if !restore.IsTrue(a.Pending) {
			continue
		}
		if err := e.restorer.SurveyArchive(ctx, e.c, e.t, a); err != nil {
			// Retry a failure that may be temporary, because the volume may already be reserved for a PVC that does not exist yet.
			mayPass := !kubeclient.IsRefusal(err) && e.now().Sub(e.lastStepAt()) < engine.ObstacleGrace
			if a.Name == e.view.Request.ArchiveName || mayPass {
				return err
			}
			a.Pending, a.Data.Message = nil, truncate(err.Error(), 1024)
		}
	}
	return e.saveStep(ctx, step)
}

func (e *restoreEngine) recordArchives(ctx context.Context, step step.Step) error {
	e.recordArchiveReports()
	if err := e.saveStep(ctx, step); err != nil {
		return err
	}
	return e.restorer.ReleaseArchives(ctx, e.c, e.t)
}

func (e *restoreEngine) recordArchiveReports() {
	all := e.restoreStatus().Archives
	for i := range all {
		a := &all[i]
		if !restore.IsTrue(a.Pending) {
			continue
		}
		data, found := readReport(a.Data, e.view.ArchiveReaders[a.Name], "")
		if data.State == v1alpha1.RestoreDataUnknown {
			data.Revision = a.Data.Revision // The lower bound still holds.
		}
		marked := []v1alpha1.RestoreData{data}
		history.MarkAlarms(marked, map[string][]model.Alarm{data.Member: found.Alarms})
		a.Pending, a.Data = nil, marked[0]
	}
}
