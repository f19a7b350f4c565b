package archives

import (
	"slices"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/health"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/verdict"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// Owner describes the current state of the cluster that an archive was taken from.
type Owner struct {
	// Verdict is empty if the cluster was not found.
	Verdict verdict.Verdict
	// Busy is true if the cluster has an unfinished task.
	Busy bool
	// Heir describes the cluster's current data.
	Heir safety.Heir
	// NamespaceGone is true if the cluster's namespace is known to be deleted, and the user has agreed to discard the data of such
	// namespaces.
	NamespaceGone bool
	// NamespaceCreated is zero if it is unknown.
	NamespaceCreated time.Time
}

// Found adds the facts of a cluster that exists.
func (o *Owner) Found(r *health.Report) {
	o.Verdict, o.Busy = r.Verdict, len(r.MemberTasks) > 0
	for i := range r.Members {
		o.Heir.Add(&r.Members[i].Member)
	}
}

// ExplainKept sets KeptBecause of each archive that pruning keeps. Archives that are newer than before are too young.
func ExplainKept(all []model.Archive, ownerOf func(model.Archive) Owner, before time.Time) {
	volumes, isLink := indexVolumes(all), map[string]bool{}
	for i, a := range all {
		if a.State != model.ArchiveDeleting {
			all[i].KeptBecause = Keep(a, volumes, ownerOf(a), before)
		}
	}
	for i, a := range all {
		if a.State == model.ArchiveDeleting {
			continue
		}
		if a.KeptBecause == "" && a.RestoredClusterID != "" && hasOlderKeptArchive(all, a) {
			all[i].KeptBecause = "a restore used this data, and deleting the archive would leave only older archives"
		}
		if all[i].KeptBecause != "" {
			for _, name := range safety.ListLinks(a, volumes, ownerOf(a).Heir) {
				isLink[name] = true
			}
		}
	}
	for i, a := range all {
		if isLink[a.Name] && !a.Snapshot && a.KeptBecause == "" && a.State != model.ArchiveDeleting {
			all[i].KeptBecause = "an older archive is kept, and only this archive shows where the older archive's data went"
		}
	}
}

// hasOlderKeptArchive reports whether pruning keeps an archive that an earlier task has taken from the same cluster. Deleting the source of
// a restore would then leave only older data.
func hasOlderKeptArchive(all []model.Archive, source model.Archive) bool {
	return slices.ContainsFunc(all, func(a model.Archive) bool {
		isSameCluster := a.Cluster.Namespace == source.Cluster.Namespace && a.Cluster.Name == source.Cluster.Name
		return isSameCluster && a.KeptBecause != "" && a.Task != source.Task && a.Time.Before(source.Time)
	})
}

// Keep returns a short reason why pruning keeps an archive, or an empty string if the archive may be pruned. The map volumes contains all
// archived volumes by name.
//
// An archive may be the only good copy. So the cluster must be known to be healthy and to continue the archive's data, or must have been
// deleted together with its namespace. Health alone is not enough, because a cluster that has restarted without data is healthy and has the
// same IDs.
func Keep(a model.Archive, volumes map[string]model.Archive, owner Owner, before time.Time) string {
	if why := keepForItself(a, before); why != "" {
		return why
	}
	// The user needs time to notice that a restore was wrong, however old the archive is.
	isRecentLoss := owner.Heir.AcceptsLoss && safety.FindGivenUp(a, volumes).At.After(before)
	owner.Heir.AcceptsLoss = owner.Heir.AcceptsLoss && !isRecentLoss
	switch {
	case owner.Verdict == "" && owner.NamespaceGone:
		owner.Heir.Gone = true
	case owner.Verdict == "":
		if objection := safety.PruneArchive(a, volumes, safety.Heir{Gone: true}); objection != nil {
			return objection.Message
		}
		return "the cluster is missing; --deleted-namespaces deletes the archive if its namespace is gone"
	case owner.Verdict != verdict.Healthy:
		return "the cluster is " + string(owner.Verdict)
	case owner.Busy:
		return "the cluster has an unfinished task"
	case owner.NamespaceCreated.After(a.Time):
		return "the namespace was created again, so the cluster may not have the data"
	}
	objection := safety.PruneArchive(a, volumes, owner.Heir)
	switch {
	case objection == nil:
		return ""
	case isRecentLoss:
		return "a restore has given up the data too recently"
	}
	return objection.Message
}

// keepForItself returns a reason to keep an archive that does not depend on the cluster, or an empty string.
func keepForItself(a model.Archive, before time.Time) string {
	switch {
	case a.Time.IsZero():
		return "the age is unknown"
	case a.Time.After(before):
		return "too young"
	case a.NeededBy != "":
		return "an unfinished task names the archive"
	case a.IsUnread():
		return "you may not read the volume; have an administrator run this command"
	case a.State == model.ArchiveInUse:
		return "a PVC uses the volume"
	case Deletable(a) != nil:
		return "the archive needs a manual step, which 'archive delete' names"
	}
	return ""
}

// ListOrphans returns the old archives that were given up for a restored cluster which has since been deleted or has got other data. Only the
// user knows whether that was intended, so these archives are deleted only by name.
func ListOrphans(all []model.Archive, ownerOf func(model.Archive) Owner, before time.Time) []model.Archive {
	volumes := indexVolumes(all)
	return slices.DeleteFunc(slices.Clone(all), func(a model.Archive) bool {
		g, owner := safety.FindGivenUp(a, volumes), ownerOf(a)
		isDue := !g.At.IsZero() && !g.At.After(before) && a.State != model.ArchiveDeleting && keepForItself(a, before) == ""
		isGone := owner.Verdict == "" || owner.NamespaceCreated.After(a.Time)
		// A cluster without quorum may need the archive next.
		serves := owner.Verdict == verdict.Healthy || owner.Verdict == verdict.Degraded
		hasOtherData := serves && owner.Heir.ClusterID != "" && owner.Heir.CheckRestoredData(g) != nil
		return !isDue || owner.Busy || (!isGone && !hasOtherData)
	})
}

// indexVolumes returns the archived volumes by name.
func indexVolumes(all []model.Archive) map[string]model.Archive {
	volumes := map[string]model.Archive{}
	for _, a := range all {
		if !a.Snapshot {
			volumes[a.Name] = a
		}
	}
	return volumes
}
