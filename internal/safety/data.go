package safety

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety/history"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// This file checks whether a volume may be deleted (RulePruneOnlyReplaced). An archive is an old volume that a task has kept. The archive's
// successor is the volume to which the task moved the data.

// Heir describes the cluster that is expected to have an archive's data.
type Heir struct {
	// Gone is true if the cluster was deleted with its namespace, and the user has agreed to delete its data.
	Gone bool
	// AcceptsDescent is true if the user accepts the records of descent where a successor is lost. Pruning does not.
	AcceptsDescent bool
	// AcceptsLoss is true if the user agrees to delete the data that a restore has given up.
	AcceptsLoss bool
	// Volumes lists the volumes that the members use.
	Volumes []string
	// ClusterID and Revision come from the member with the highest revision. Zero values mean unknown.
	ClusterID string
	Revision  int64
	// LostWrites is when the cluster's data was last replaced by older or empty data, other than by a task. It is zero if that was never
	// observed.
	LostWrites time.Time
}

// Add adds the facts of a member.
func (h *Heir) Add(m *model.Member) {
	for _, claim := range append([]model.Claim{m.Claim.Value}, m.OtherClaims...) {
		if claim.Phase == "Bound" && claim.Deleting.IsZero() {
			h.Volumes = append(h.Volumes, claim.Volume)
		}
	}
	if m.Revision.Value > h.Revision {
		h.ClusterID, h.Revision = m.ClusterID.Value, m.Revision.Value
	}
	if r := m.Restoration; r != nil && r.WritesMayBeLost && r.Reason != v1alpha1.ReasonRestoredByTask && r.Start.After(h.LostWrites) {
		h.LostWrites = r.Start
	}
}

// DeleteVolume checks whether a volume's storage may be deleted, even on an explicit request. The argument sharedWith is the volume's entry
// in the result of SharedStorage.
func DeleteVolume(name, sharedWith string) *Objection {
	if sharedWith == "" {
		return nil
	}
	return refuseDeletion("volume %s has the same storage, and would lose its data. To delete only the object: %s", sharedWith, advice.Kubectl("delete pv", name))
}

// DeleteArchive extends DeleteVolume for an archive. A volume that is about to be provisioned is not in SharedStorage yet, but could lose
// its directory too.
func DeleteArchive(a model.Archive) *Objection {
	if a.SharedWith == "" && a.Awaited {
		return refuseDeletion("the archive's directory is named after PVC %s, which is about to get a new volume that probably uses the same directory. "+
			"Try again when the PVC is bound, or when the cluster is scaled to zero and has no such PVC", a.Claim)
	}
	if strings.HasSuffix(a.SharedWith, "-verify") {
		return refuseDeletion("volume %s has the same storage. Wait for '%s' to finish, or run that command again", a.SharedWith, advice.Plugin("archive verify", a.Name).In(a.Cluster.Namespace))
	}
	return DeleteVolume(a.Name, a.SharedWith)
}

// AwaitsVolume reports whether a PVC of a cluster has no volume yet, and is expected to get one.
func AwaitsVolume(c *model.Cluster, claim string) bool {
	wanted := !c.Wanted.Known()
	for pod := range c.DesiredPods() {
		wanted = wanted || strings.HasSuffix(claim, "-"+pod)
	}
	for _, m := range c.Members {
		for _, has := range append([]model.Claim{m.Claim.Value}, m.OtherClaims...) {
			if has.Name == claim && has.Deleting.IsZero() {
				return has.Volume == ""
			}
		}
	}
	return wanted
}

// PruneArchive checks whether an archive may be deleted without being named by the user. The map kept has all archived volumes by name. The
// messages do not name the archive, so that callers can count archives with the same message.
func PruneArchive(a model.Archive, kept map[string]model.Archive, h Heir) *Objection {
	// Earlier releases wrote such a record when they only read a volume that a StorageClass had retained.
	if a.NoSuccessor == v1alpha1.ArchiveNotVerified && a.Task == "" {
		return refuseDeletion("no task has archived this volume")
	}
	objection := checkReplaced(a, kept, h)
	if objection == nil || !h.AcceptsLoss {
		return objection
	}
	if g := FindGivenUp(a, kept); !g.At.IsZero() {
		return h.CheckRestoredData(g)
	}
	return objection
}

// checkReplaced checks that the cluster has every write of an archive.
func checkReplaced(a model.Archive, kept map[string]model.Archive, h Heir) *Objection {
	switch {
	case a.NoSuccessor == v1alpha1.ArchiveEmpty:
		return nil
	case a.NoSuccessor == v1alpha1.ArchiveLeftOut:
		return refuseDeletion("this volume may have writes that were not restored")
	case a.NoSuccessor == v1alpha1.ArchiveInterrupted:
		return refuseDeletion("the task ended before all volumes were changed")
	case h.Gone:
		return nil
	case a.NoSuccessor != "":
		return refuseDeletion("no task has verified that another volume has the data")
	case h.LostWrites.After(a.Time):
		return refuseDeletion("the cluster's data was replaced after the archive was made")
	case a.Successor == "" && (a.ClusterID == "" || a.Revision == 0):
		return refuseDeletion("the cluster ID or revision was not recorded")
	case a.Successor == "":
		return h.checkHasData(dataVersion{a.ClusterID, a.Revision})
	}
	want, _, found := h.follow(a, kept)
	if !found {
		return refuseDeletion("the data moved to a volume that is not known to be in use, so the cluster may lack some of these writes")
	}
	return h.checkHasData(want)
}

// ListLinks returns the newer archives that connect an archive with a volume in use. Without these archives, the archive can never be pruned.
func ListLinks(a model.Archive, kept map[string]model.Archive, h Heir) []string {
	if _, links, found := h.follow(a, kept); found || !h.AcceptsLoss {
		return links
	}
	return FindGivenUp(a, kept).links
}

// follow follows the records that the user accepts. followSuccessors describes the results.
func (h Heir) follow(a model.Archive, kept map[string]model.Archive) (want dataVersion, links []string, found bool) {
	if want, links, found = followSuccessors(a, kept, h.Volumes); found || !h.AcceptsDescent {
		return want, links, found
	}
	return followDescent(a, kept, h)
}

func refuseDeletion(message string, args ...any) *Objection {
	return newObjection(RulePruneOnlyReplaced, v1alpha1.TaskReasonDataNotKept, message, args...)
}

// dataVersion identifies a cluster and a revision. Both are unset for the copy of a hibernated member, which was compared byte for byte
// instead.
type dataVersion struct {
	clusterID string
	revision  int64
}

// passThrough returns the version that the next volume must have, if the archive was expected to have version v. ok is
// false if the archive contradicts v.
func (v dataVersion) passThrough(a model.Archive) (next dataVersion, ok bool) {
	otherCluster := v.clusterID != "" && a.ClusterID != "" && a.ClusterID != v.clusterID
	wentBack := a.Revision > 0 && a.Revision < v.revision
	next = dataVersion{cmp.Or(a.RestoredClusterID, a.ClusterID, v.clusterID), cmp.Or(a.RestoredRevision, a.Revision, v.revision)}
	return next, !otherCluster && !wentBack
}

// followSuccessors follows the chain of successors to a volume in use, and returns the cluster ID and the lowest revision that this volume must have.
// links names the archives on the way.
func followSuccessors(a model.Archive, kept map[string]model.Archive, used []string) (want dataVersion, links []string, found bool) {
	for range len(kept) + 1 { // The loop is limited, because edited records may form a cycle.
		if want, found = want.passThrough(a); !found || a.Successor == "" || a.SuccessorGone {
			break
		}
		if slices.Contains(used, a.Successor) {
			return want, links, true
		}
		a, links = kept[a.Successor], append(links, a.Successor)
	}
	return dataVersion{}, nil, false
}

func (h Heir) checkHasData(want dataVersion) *Objection {
	switch {
	case want.revision > 0 && h.Revision == 0:
		return refuseDeletion("the cluster's revision is unknown; run prune with --live")
	case want.clusterID != "" && h.ClusterID == "":
		return refuseDeletion("the cluster's ID is unknown; run prune with --live")
	// The caller has found a chain of successors, or an archive of a release that recorded none.
	case history.AreDifferent(want.clusterID, h.ClusterID):
		return refuseDeletion("the cluster has another ID, and might not have the data")
	case want.revision > h.Revision:
		return refuseDeletion("the cluster has a lower revision, and might not have the data")
	}
	return nil
}
