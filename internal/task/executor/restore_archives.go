package executor

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcdmember/kubectl-etcdmember/internal/kube/kubeclient"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore/datasource"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/engine"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/step"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety/history"
	"github.com/etcdmember/kubectl-etcdmember/internal/util/plural"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// A restore looks for archives that may have writes which the source lacks. The cluster is down meanwhile, so a failure is not retried.
// The archives then count as unread.

const (
	listArchivesTimeout = 10 * time.Second
	// conditionArchivesListed is False on a task that may have overlooked an archive. Other tasks do not have the condition.
	conditionArchivesListed = "ArchivesListed"
	// maxSurveyedArchives is how many archives the schema of status.restore allows.
	maxSurveyedArchives = 15
	// maxArchiveNames is the same for the lists that have only names.
	maxArchiveNames = 256
)

func (h *clusterActuator) listArchives(ctx context.Context, clusters ...model.Cluster) ([]model.Archive, error) {
	ctx, cancel := context.WithTimeout(ctx, listArchivesTimeout)
	defer cancel()
	all, problems, err := h.server.Archives(ctx, clusters[0].Key.Namespace, clusters)
	for _, p := range problems {
		err = errors.Join(err, fmt.Errorf("%s %w", p.Subject, p.Err))
	}
	return all, err
}

// findArchives lists the archives, and records those that the task has to read. Call it before the survey, and after each read.
func (e *restoreEngine) findArchives(ctx context.Context) {
	all, err := e.listWithOldCluster(ctx)
	// The worker's PVC is refused for a forbidden archive too, so an error here only costs the explanation.
	forbidden, unknown := e.restorer.FindForbiddenArchives(ctx, e.t, all)
	if err = errors.Join(err, unknown); err == nil {
		e.forgetPendingArchives()
	}
	if skipped := e.selectArchives(all, forbidden); len(skipped) > 0 {
		if more := len(skipped) - 3; more > 0 {
			skipped = append(skipped[:3], fmt.Sprint(more, " more"))
		}
		err = errors.Join(err, fmt.Errorf("a task reads at most %d archives with data, and has not read %s", maxSurveyedArchives, plural.Enumerate(skipped)))
	}
	meta.RemoveStatusCondition(&e.t.Status.Conditions, conditionArchivesListed)
	if err != nil {
		meta.SetStatusCondition(&e.t.Status.Conditions, metav1.Condition{
			Type: conditionArchivesListed, Status: metav1.ConditionFalse, Reason: v1alpha1.TaskReasonNotObserved, Message: truncate(err.Error(), 1024),
			ObservedGeneration: e.t.Generation, LastTransitionTime: metav1.NewTime(e.now()),
		})
	}
}

// forgetPendingArchives lets the next selection skip the archives that were selected as a precaution. An archive without a worker stays, because an
// interrupted step may have reserved its volume. Only reading the archive ends that reservation.
func (e *restoreEngine) forgetPendingArchives() {
	status := e.restoreStatus()
	status.Archives = slices.DeleteFunc(slices.Clone(status.Archives), func(a v1alpha1.RestoreArchive) bool {
		isNeverRead := restore.IsTrue(a.VolumeSnapshot) && a.Name != e.view.Request.ArchiveName
		return isNeverRead || (restore.IsTrue(a.Pending) && e.view.ArchiveReaders[a.Name].Exists)
	})
}

// selectArchives records the requested archive, and the archives that no proof lets the task skip. forbidden says why the task must not read an
// archive. The result lists the archives that need consent, and do not fit into the status.
func (e *restoreEngine) selectArchives(all []model.Archive, forbidden map[string]string) (skipped []string) {
	status, name := e.restoreStatus(), e.view.Request.ArchiveName
	survey, inUse := e.summarizeSurvey()
	own, selected := e.listUnproven(all, forbidden, survey, inUse)
	status.HasArchives = onlyTrue(len(own) > 0)
	if i := slices.IndexFunc(all, func(a model.Archive) bool { return a.Name == name && (!a.Snapshot || a.State == model.ArchiveKept) }); i >= 0 {
		selected = slices.Insert(selected, 0, all[i])
	}
	v := e.surveyedView()
	for _, a := range selected {
		if slices.ContainsFunc(status.Archives, func(r v1alpha1.RestoreArchive) bool { return slices.Contains(restore.VolumesOf(&r), a.Name) }) {
			continue
		}
		record := safety.DescribeArchive(a, own)
		if len(status.Archives) == maxSurveyedArchives && !e.dropEmptyArchive() {
			if isProven := forbidden[a.Name] == "" && survey.Continues(&record); v.Counts(&record) && !isProven {
				skipped = append(skipped, a.Name)
			}
			continue
		}
		record.VolumeSnapshot, record.CreatedAt = onlyTrue(a.Snapshot), restore.OptionalTime(a.Created)
		record.Data.DataSince = record.CreatedAt
		record.Final = onlyTrue(safety.IsFinalArchive(e.c, all, a))
		for _, companion := range safety.ArchiveCompanions(all, a, len(e.view.Members[0].Claims)) {
			record.Companions = append(record.Companions, companion.Name)
		}
		switch {
		case forbidden[a.Name] != "":
			record.Data.Message, record.ContinuedBy, record.NewMemberID, record.RestoredClusterID = forbidden[a.Name], nil, "", ""
		case a.Snapshot && a.Name != name:
			record.Data.Message = "a VolumeSnapshot is read only if you name it with --from"
		default:
			record.Pending = new(true)
		}
		status.Archives = append(status.Archives, record)
	}
	return skipped
}

// listUnproven returns the archives that may have data of the cluster, and those of them that the task has neither selected nor may skip. The
// archives of an old cluster come first. The last two arguments are the results of summarizeSurvey.
func (e *restoreEngine) listUnproven(
	all []model.Archive, forbidden map[string]string, survey safety.Survey, inUse []string,
) (own, unproven []model.Archive) {
	status, owners := e.restoreStatus(), []model.Key{e.c.Key}
	if status.OldCluster != nil {
		owners = slices.Insert(owners, 0, model.Key{Namespace: e.c.Key.Namespace, Name: e.view.Request.OldCluster})
	}
	for _, owner := range owners {
		var readable, unreadable []model.Archive
		for _, a := range safety.OwnArchives(owner, all, slices.Concat(inUse, status.EmptyArchives)) {
			if forbidden[a.Name] == "" {
				readable = append(readable, a)
			} else {
				unreadable = append(unreadable, a)
			}
		}
		own, unproven = slices.Concat(own, readable, unreadable), slices.Concat(unproven, safety.ArchivesToRead(readable, survey), unreadable)
	}
	return own, unproven
}

// dropEmptyArchive frees the place of an archive in which the task has found nothing to restore. It reports whether there was such an archive.
func (e *restoreEngine) dropEmptyArchive() bool {
	status := e.restoreStatus()
	i := slices.IndexFunc(status.Archives, func(a v1alpha1.RestoreArchive) bool {
		fits := len(status.EmptyArchives)+len(a.Companions) < maxArchiveNames
		return fits && a.Name != e.view.Request.ArchiveName && history.Copy{RestoreData: &a.Data}.IsBlank()
	})
	if i >= 0 {
		status.EmptyArchives = append(status.EmptyArchives, restore.VolumesOf(&status.Archives[i])...)
		status.Archives = slices.Delete(slices.Clone(status.Archives), i, i+1)
	}
	return i >= 0
}

// surveyedView returns the view with everything that the current step has recorded.
func (e *restoreEngine) surveyedView() *restore.View {
	v, status := e.view, e.restoreStatus()
	v.Data, v.Archives, v.OldCluster = status.Data, status.Archives, status.OldCluster
	return &v
}

// summarizeSurvey returns what the task has read so far, and the volumes of the members.
func (e *restoreEngine) summarizeSurvey() (s safety.Survey, inUse []string) {
	v := e.surveyedView()
	s.Volumes = map[string]*v1alpha1.RestoreData{}
	for _, m := range v.All() {
		for _, claim := range m.Claims {
			if claim.Volume == "" {
				continue
			}
			// Only a member that responds is expected to be intact. The archives of the other members are read at the same time as their volumes.
			d := restore.DataOf(v.Data, m.Name)
			if inUse = append(inUse, claim.Volume); d != nil || v.Live[m.Name].Answers {
				s.Volumes[claim.Volume] = d
			}
		}
	}
	for i := range v.Archives {
		a := &v.Archives[i]
		for _, volume := range restore.VolumesOf(a) {
			if s.Volumes[volume] = &a.Data; restore.IsTrue(a.Pending) {
				s.Volumes[volume] = nil
			}
		}
	}
	if !datasource.IsExternal(v) && !datasource.NeedsSide(v) {
		s.Source, s.AwaitsSource = datasource.MemberData(v), len(v.Data) == 0 && len(inUse) > 0
		s.IsSourceAtRisk = v.Set.Scripted && v.Set.Replicas == 0
	}
	return s, inUse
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
	e.findArchives(ctx) // An archive that is not intact proves nothing about the archives that lead to it.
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
		if restore.NeedsRead(&a.Data) {
			a.Pending = nil
			recordAnswer(&a.Data, e.view.ArchiveReaders[a.Name])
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
