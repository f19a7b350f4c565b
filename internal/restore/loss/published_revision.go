package loss

import (
	"fmt"
	"slices"

	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore/datasource"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety/history"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// Revisions that members or the backup sidecar have published in Kubernetes objects outlive the volumes. Such a revision can be the only
// evidence of writes whose data is gone.

// findInPublishedRevision returns an omission if a member has published a higher revision than the source has. Published revisions are samples, so
// the cluster may have advanced much further.
func findInPublishedRevision(v *restore.View) []Omission {
	_, highest := datasource.Revisions(v)
	missing := countMissingWrites(v, v.Published)
	isOfArchive := func(a *v1alpha1.RestoreArchive) bool { return isPublishedRevisionOf(v, a) }
	o := Omission{
		Writes: missing, What: fmt.Sprintf("the cluster is known to have reached revision %d", v.Published),
		Short: fmt.Sprintf("the writes up to revision %d", v.Published), Remedy: "restore a later snapshot with --from if there is one",
	}
	switch {
	case history.IsSplit(v.Data), slices.ContainsFunc(datasource.OtherArchives(v), isOfArchive): // The revision may belong to either history.
	// The members have accepted writes since the task began to build the data. Those writes may still be on a volume, where a new survey would find
	// them.
	case v.NewestAtRebuild > 0 && v.Published > max(v.NewestAtRebuild, highest):
		o.What = fmt.Sprintf("the cluster has reached revision %d, but had only revision %d when the data was read", v.Published, v.NewestAtRebuild)
		o.Remedy = "run the command again"
		return []Omission{o}
	// Zero means that the source's revision is not known yet, for example before a worker has read the snapshot. A later decision compares again.
	case highest == 0 || v.Published <= highest:
	case v.PublishedAt.IsZero():
		return []Omission{o}
	default:
		o.What += " by " + restore.FormatTime(v.PublishedAt)
		return []Omission{o}
	}
	return nil
}
