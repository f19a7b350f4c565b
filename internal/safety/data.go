package safety

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// Rule 17: data is deleted only on record.

// Heir is the cluster that is to have an archive's data now.
type Heir struct {
	// Gone says that it was deleted together with its namespace, and that a person has given up its data.
	Gone bool
	// Volumes are those that its members use.
	Volumes []string
	// ClusterID and Revision are what they report. Empty or 0: unknown.
	ClusterID string
	Revision  int64
	// LostWrites is when its data was last replaced by older data or by none, other than by a task. Zero: that was not seen.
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

// DeleteVolume is the gate for deleting a volume's storage, whoever asks for it. sharedWith is its entry in SharedStorage.
func DeleteVolume(name, sharedWith string) *Objection {
	if sharedWith == "" {
		return nil
	}
	return keep("volume %s has the same storage, and would lose its data. To delete only the object: %s", sharedWith, advice.Kubectl("delete pv", name))
}

// DeleteArchive is that gate for an archive. A volume that is about to be made does not show in SharedStorage yet, and would lose its directory, too.
func DeleteArchive(a model.Archive) *Objection {
	if a.SharedWith == "" && a.Awaited {
		return keep("the archive's directory is named after PVC %s, which is about to get a new volume that probably uses the same directory. "+
			"Try again when the PVC is bound, or when the cluster is scaled to zero and has no such PVC", a.Claim)
	}
	if strings.HasSuffix(a.SharedWith, "-verify") {
		return keep("volume %s has the same storage. Wait for '%s' to finish, or run that command again", a.SharedWith, advice.Plugin("archive verify", a.Name).In(a.Cluster.Namespace))
	}
	return DeleteVolume(a.Name, a.SharedWith)
}

// AwaitsVolume reports whether a claim of a cluster has no volume, and is to get one.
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

// PruneArchive is the gate for deleting an archive that no person has named. kept are all archived volumes by name. Its messages are the same for
// all archives with one obstacle, so that these can be counted.
func PruneArchive(a model.Archive, kept map[string]model.Archive, h Heir) *Objection {
	switch {
	case a.NoSuccessor == v1alpha1.ArchiveEmpty:
		return nil
	case a.NoSuccessor == v1alpha1.ArchiveLeftOut:
		return keep("a restore left out this volume without proving that the volume was empty")
	case a.NoSuccessor == v1alpha1.ArchiveInterrupted:
		return keep("the task ended before all volumes were changed")
	case h.Gone:
		return nil
	case a.NoSuccessor != "":
		return keep("no task has verified that another volume has the data")
	case h.LostWrites.After(a.Time):
		return keep("the cluster's data was replaced after the archive was made")
	case a.Successor == "" && (a.ClusterID == "" || a.Revision == 0):
		return keep("the cluster ID or revision was not recorded")
	case a.Successor == "":
		return h.has(history{a.ClusterID, a.Revision})
	}
	want, found := follow(a, kept, h.Volumes)
	if !found {
		return keep("no volume in use is known to have taken over the data")
	}
	return h.has(want)
}

func keep(message string, args ...any) *Objection {
	return object(17, v1alpha1.TaskReasonDataNotKept, message, args...)
}

// history is how far the data of a cluster has come. It is empty for the copy of a hibernated member, which was compared byte for byte instead.
type history struct {
	clusterID string
	revision  int64
}

// follow goes from successor to successor until a volume that is used, and returns the history which that must have.
func follow(a model.Archive, kept map[string]model.Archive, used []string) (want history, found bool) {
	for range len(kept) + 1 { // edited records may form a circle
		otherCluster := want.clusterID != "" && a.ClusterID != "" && a.ClusterID != want.clusterID
		wentBack := a.Revision > 0 && a.Revision < want.revision
		if otherCluster || wentBack || a.Successor == "" || a.SuccessorGone {
			break
		}
		want = history{cmp.Or(a.RestoredClusterID, a.ClusterID, want.clusterID), cmp.Or(a.RestoredRevision, a.Revision, want.revision)}
		if slices.Contains(used, a.Successor) {
			return want, true
		}
		a = kept[a.Successor]
	}
	return history{}, false
}

func (h Heir) has(want history) *Objection {
	switch {
	case want.revision > 0 && h.Revision == 0:
		return keep("the cluster's revision is unknown; run prune with --live")
	case want.clusterID != "" && h.ClusterID == "":
		return keep("the cluster's ID is unknown; run prune with --live")
	case want.clusterID != "" && h.ClusterID != want.clusterID:
		return keep("the cluster has another ID, and might not have the data")
	case want.revision > h.Revision:
		return keep("the cluster has a lower revision, and might not have the data")
	}
	return nil
}
