package executor

import (
	"context"
	"slices"
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore/choice"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore/datasource"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety/history"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// A task records on each archive which cluster has continued the data. Without that record, a later restore needs consent for the archive, unless
// the data can still be compared (safety rule 21).

// markContinued writes the records of a task that ends.
func (p *pass) markContinued(ctx context.Context) error {
	mark := func(a model.Archive, by model.Continuation) error {
		err := p.archivist.MarkContinued(ctx, p.t.Namespace, a, by)
		return p.errorOrWarning(err, "archive "+a.Name+" could not be marked as continued, so a later restore may need --allow-data-loss")
	}
	if r := p.t.Status.Restore; r != nil {
		// A restore that ends early after its point of no return has built its cluster too, unless the members were found to have wrong data.
		isIntact := p.t.Status.Evidence == nil || p.t.Status.Evidence.Difference == ""
		for i := 0; isIntact && r.Made != nil && i < len(r.Continued); i++ {
			_, name, _ := strings.Cut(r.Continued[i], "/")
			a := model.Archive{Name: name, Snapshot: r.Continued[i] == datasource.ArchiveID(name, true)}
			by := model.ArchiveRestore{
				ClusterID: string(r.Made.ClusterID), Revision: r.Made.Revision, Time: p.t.Status.StartedAt.UTC(),
				GaveUp: slices.Contains(r.GivenUp, r.Continued[i]), WasSource: isSourceArchive(p.t, name),
			}
			if err := mark(a, model.Continuation{ClusterIDs: []string{by.ClusterID}, Restores: []model.ArchiveRestore{by}}); err != nil {
				return err
			}
		}
		return nil
	}
	for _, a := range p.t.Status.Archives {
		if volumes := p.listContinuingVolumes(a); len(volumes) > 0 {
			archive := model.Archive{Name: a.Location, Snapshot: a.Mode == v1alpha1.ArchiveVolumeSnapshot}
			if err := mark(archive, model.Continuation{Volumes: volumes}); err != nil {
				return err
			}
		}
	}
	return nil
}

// isSourceArchive reports whether a restore has used an archive that the user has named, or a companion of that archive.
func isSourceArchive(t *v1alpha1.EtcdMemberTask, name string) bool {
	source := restore.ArchiveNamed(t.Status.Restore.Archives, t.Spec.Config.Restore.ArchiveName)
	return source != nil && slices.Contains(restore.VolumesOf(source), name)
}

// listContinuingVolumes returns the volumes that have all writes of an archive. A member that serves now has applied every earlier write. It returns
// nil for a volume on which the member may continue, because that volume can take further writes.
func (p *pass) listContinuingVolumes(a v1alpha1.TaskArchive) (volumes []string) {
	record, isSnapshot := *p.t.Status.RecordOf(a.Member), a.Mode == v1alpha1.ArchiveVolumeSnapshot
	isReplaced := slices.ContainsFunc(record.Claims, func(c v1alpha1.TaskClaim) bool {
		return c.OldVolume == a.Location && c.NewVolume != "" && c.NewVolume != a.Location
	})
	if p.c == nil || (!isSnapshot && !(isReplaced && p.isVerified(record))) {
		return nil
	}
	for i := range p.c.Members {
		m := &p.c.Members[i]
		serves := m.Live.Value.Serves && !history.AreDifferent(m.ClusterID.Value, string(p.t.Status.ClusterID))
		for _, claim := range claimsOf(m) {
			if isOriginal := isSnapshot && m.Name == a.Member; claim.Volume != "" && (serves || isOriginal) {
				volumes = append(volumes, claim.Volume)
			}
		}
	}
	return volumes
}

// recordContinued records which archives need no consent from the restored cluster. These are the old volumes, and the archives that the task
// has compared with the source or has skipped by proof. The source contains each of them, or the user has given it up. An error only means that
// a later restore may need consent again.
func (e *restoreEngine) recordContinued(ctx context.Context) {
	v, status := &e.view, e.restoreStatus()
	if status.Continued, status.GivenUp = nil, nil; v.IsNewCluster() {
		return
	}
	givenUp := choice.Choose(v).ListUncontained()
	add := func(id string, isIn func(history.Copy) bool) {
		if len(status.Continued) == maxArchiveNames {
			return
		}
		if status.Continued = append(status.Continued, id); slices.ContainsFunc(givenUp, isIn) {
			status.GivenUp = append(status.GivenUp, id)
		}
	}
	for _, a := range e.t.Status.Archives {
		add(datasource.ArchiveID(a.Location, false), func(c history.Copy) bool { return c.Kind == history.Volume && c.Member == a.Member })
	}
	all, _ := e.restorer.listArchives(ctx, *e.c)
	forbidden, err := e.restorer.FindForbiddenArchives(ctx, e.t, all)
	if err != nil {
		return
	}
	survey, inUse := e.summarizeSurvey()
	own, unseen := e.listUnproven(all, forbidden, survey, inUse)
	for _, a := range own {
		if !slices.Contains(unseen, a) {
			add(datasource.ArchiveID(a.Name, a.Snapshot), func(c history.Copy) bool {
				return c.Record != nil && slices.Contains(restore.VolumesOf(c.Record), a.Name)
			})
		}
	}
}
