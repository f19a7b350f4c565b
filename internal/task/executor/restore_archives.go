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

// findArchives lists the archives, and records those that the task has to read. Call it before the survey, and after each read.
func (e *restoreEngine) findArchives(ctx context.Context) {
	all, err := e.restorer.listArchives(ctx, e.c)
	if err == nil {
		e.forgetPendingArchives()
	}
	skipped := e.selectArchives(all)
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

// forgetPendingArchives lets the next selection skip the archives that were read as a precaution. An archive without a worker stays, because an
// interrupted step may have reserved its volume. Only reading the archive ends that reservation.
func (e *restoreEngine) forgetPendingArchives() {
	status := e.restoreStatus()
	status.Archives = slices.DeleteFunc(slices.Clone(status.Archives), func(a v1alpha1.RestoreArchive) bool {
		return restore.IsTrue(a.Pending) && e.view.ArchiveReaders[a.Name].Exists
	})
}

// selectArchives records the requested archive, and the archives that no proof lets the task skip. It returns the archives that do not fit into
// the status.
func (e *restoreEngine) selectArchives(all []model.Archive) (skipped []string) {
	status, name := e.restoreStatus(), e.view.Request.ArchiveName
	survey, inUse := e.summarizeSurvey()
	selected := safety.ArchivesToRead(safety.OwnArchives(e.c.Key, all, inUse), survey)
	if i := slices.IndexFunc(all, func(a model.Archive) bool { return a.Name == name && (!a.Snapshot || a.State == model.ArchiveKept) }); i >= 0 {
		selected = slices.Insert(selected, 0, all[i])
	}
	for _, a := range selected {
		switch {
		case slices.ContainsFunc(status.Archives, func(r v1alpha1.RestoreArchive) bool { return slices.Contains(restore.VolumesOf(&r), a.Name) }):
		case len(status.Archives) == maxSurveyedArchives:
			skipped = append(skipped, a.Name)
		default:
			record := describeUnreadArchive(a, safety.ArchiveCompanions(all, a, len(e.view.Members[0].Claims)), a.Name == name)
			record.Final = onlyTrue(safety.IsFinalArchive(e.c, all, a))
			status.Archives = append(status.Archives, record)
		}
	}
	return skipped
}

// summarizeSurvey returns what the task has read so far, and the volumes of the members.
func (e *restoreEngine) summarizeSurvey() (s safety.Survey, inUse []string) {
	v := e.view
	v.Data, v.Archives = e.restoreStatus().Data, e.restoreStatus().Archives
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
	if !datasource.IsExternal(&v) && !datasource.NeedsSide(&v) {
		s.Source, s.AwaitsSource = datasource.MemberData(&v), len(v.Data) == 0 && len(inUse) > 0
		s.IsSourceAtRisk = v.Set.Scripted && v.Set.Replicas == 0
	}
	return s, inUse
}

func describeUnreadArchive(a model.Archive, companions []model.Archive, isRequested bool) v1alpha1.RestoreArchive {
	record := v1alpha1.RestoreArchive{
		Name: a.Name, Cluster: a.Cluster.Name, VolumeSnapshot: onlyTrue(a.Snapshot), CreatedAt: restore.OptionalTime(a.Created),
		NewMemberID: v1alpha1.EtcdID(a.NewMemberID), RestoredClusterID: v1alpha1.EtcdID(a.RestoredClusterID),
		Data: v1alpha1.RestoreData{
			Member: cmp.Or(a.Member, "unknown"), State: v1alpha1.RestoreDataUnknown, ClusterID: v1alpha1.EtcdID(a.ClusterID), Revision: a.Revision,
		},
	}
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
		data, found := readReport(a.Data, e.view.ArchiveReaders[a.Name], "")
		if data.State == v1alpha1.RestoreDataUnknown {
			data.Revision = a.Data.Revision // The lower bound still holds.
		}
		marked := []v1alpha1.RestoreData{data}
		history.MarkAlarms(marked, map[string][]model.Alarm{data.Member: found.Alarms})
		a.Pending, a.Data = nil, marked[0]
	}
}
