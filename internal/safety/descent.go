package safety

import (
	"cmp"
	"encoding/json"
	"maps"
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcdmember/kubectl-etcdmember/internal/safety/history"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// An archive needs no consent if the source of a restore descends from the archive (RuleStateLoss). This file has the record that tasks write for
// that proof, and follows the records from one archive to the next. history.Contains compares the result with the source.

// maxDescendants is how many volumes or IDs a record has. If earlier ones are dropped, a restore only needs consent more often.
const maxDescendants = 64

// maxRestores is how many restores a task's status lists for an archive.
const maxRestores = 8

// ContinuedBy is an annotation on an archive. It identifies the cluster that has continued the archive's data.
type ContinuedBy struct {
	// Volumes has the UIDs of the volumes that had the data when a task ended, by name. Static volumes are recreated under their old names.
	Volumes map[string]string `json:"volumes,omitempty"`
	// ClusterIDs lists the IDs that restores have given to the cluster, the oldest first.
	ClusterIDs []string `json:"clusterIDs,omitempty"`
	// Restores describes those restores. An older annotation has only the IDs.
	Restores []model.ArchiveRestore `json:"restores,omitempty"`
}

// ContinuedOf returns the annotation of an archive. It returns the zero value if the annotation is missing or invalid.
func ContinuedOf(annotations map[string]string) (c ContinuedBy) {
	if json.Unmarshal([]byte(annotations[v1alpha1.AnnotationContinued]), &c) != nil {
		return ContinuedBy{}
	}
	return c
}

// With returns the record with the volumes and IDs of a later task.
func (c ContinuedBy) With(later ContinuedBy) ContinuedBy {
	all := ContinuedBy{Volumes: map[string]string{}, ClusterIDs: keepLast(appendNew(slices.Clone(c.ClusterIDs), later.ClusterIDs...))}
	maps.Copy(all.Volumes, c.Volumes)
	maps.Copy(all.Volumes, later.Volumes)
	all.Restores = slices.Clone(c.Restores)
	for _, r := range later.Restores {
		if !hasRestore(all.Restores, r.ClusterID) { // A task that is retried marks the archive again.
			all.Restores = keepLast(append(all.Restores, r))
		}
	}
	return all
}

// String returns the value of the annotation.
func (c ContinuedBy) String() string {
	text, _ := json.Marshal(c) // These types cannot fail.
	return string(text)
}

// Resolve drops the volumes that no longer exist. uids has the UIDs of all volumes, by name. It returns nil if nothing is left.
func (c ContinuedBy) Resolve(uids map[string]string) *model.Continuation {
	volumes := slices.DeleteFunc(slices.Sorted(maps.Keys(c.Volumes)), func(name string) bool { return uids[name] != c.Volumes[name] })
	if len(volumes)+len(c.ClusterIDs) == 0 {
		return nil
	}
	return &model.Continuation{Volumes: volumes, ClusterIDs: c.ClusterIDs, Restores: c.Restores}
}

func hasRestore(all []model.ArchiveRestore, clusterID string) bool {
	return slices.ContainsFunc(all, func(r model.ArchiveRestore) bool { return r.ClusterID == clusterID })
}

// DeriveRestore describes the restore that has archived a volume, if the annotation has only that restore's cluster ID. A restore has recorded the
// ID only after the user had accepted every loss, and has begun at least history.Bump above the volume's revision.
func DeriveRestore(a *model.Archive) {
	isLeftOut, isSource := a.NoSuccessor == v1alpha1.ArchiveLeftOut, a.RestoredClusterID != ""
	hasID := a.Continued != nil && len(a.Continued.ClusterIDs) > 0
	if !hasID || a.Revision == 0 || (!isLeftOut && !isSource) {
		return
	}
	if id := a.Continued.ClusterIDs[0]; !hasRestore(a.Continued.Restores, id) {
		first := model.ArchiveRestore{
			ClusterID: id, Revision: cmp.Or(a.RestoredRevision, a.Revision+history.Bump), Time: a.Time, GaveUp: isLeftOut, WasSource: isSource,
		}
		a.Continued.Restores = slices.Insert(a.Continued.Restores, 0, first)
	}
}

// DescribeArchive returns what the records say about an archive that was not read. own lists the archives of the same cluster.
func DescribeArchive(a model.Archive, own []model.Archive) v1alpha1.RestoreArchive {
	record := v1alpha1.RestoreArchive{
		Name: a.Name, Cluster: a.Cluster.Name, ContinuedBy: findDescendants(a, own),
		NewMemberID: v1alpha1.EtcdID(a.NewMemberID), RestoredClusterID: v1alpha1.EtcdID(a.RestoredClusterID),
		Data: v1alpha1.RestoreData{
			Member: cmp.Or(a.Member, "unknown"), Volume: a.Name, State: v1alpha1.RestoreDataUnknown,
			ClusterID: v1alpha1.EtcdID(a.ClusterID), Revision: a.Revision,
		},
	}
	if at := a.GivenUpAt(); !at.IsZero() {
		record.GivenUpAt = &metav1.Time{Time: at}
	}
	return record
}

// findDescendants collects the records of an archive, and of every archive that has continued it. It returns nil if there are no records.
func findDescendants(a model.Archive, own []model.Archive) *v1alpha1.RestoreDescendants {
	var found v1alpha1.RestoreDescendants
	reached := map[string]bool{a.Name: true}
	for queue := []model.Archive{a}; len(queue) > 0; queue = queue[1:] {
		from := queue[0]
		volumes, clusterIDs := listContinuations(from)
		found.Volumes, found.MemberIDs = appendNew(found.Volumes, volumes...), appendNew(found.MemberIDs, v1alpha1.EtcdID(from.NewMemberID))
		for _, id := range clusterIDs {
			found.ClusterIDs = appendNew(found.ClusterIDs, v1alpha1.EtcdID(id))
		}
		found.Restores = appendRestores(found.Restores, from)
		for _, next := range own {
			// A volume that was erased in the meantime has not continued the data.
			hasStartedAgain := history.AreDifferent(from.ClusterID, next.ClusterID) || (next.Revision > 0 && next.Revision < from.Revision)
			continues := (slices.Contains(volumes, next.Name) && !hasStartedAgain) || slices.Contains(clusterIDs, next.ClusterID)
			if continues && !reached[next.Name] {
				reached[next.Name], queue = true, append(queue, next)
			}
		}
	}
	if len(found.Volumes)+len(found.MemberIDs)+len(found.ClusterIDs) == 0 {
		return nil
	}
	found.Volumes, found.MemberIDs, found.ClusterIDs = keepLast(found.Volumes), keepLast(found.MemberIDs), keepLast(found.ClusterIDs)
	slices.SortStableFunc(found.Restores, func(a, b v1alpha1.EarlierRestore) int { return a.StartedAt.Compare(b.StartedAt.Time) })
	found.Restores = found.Restores[max(0, len(found.Restores)-maxRestores):]
	if !a.Time.IsZero() {
		found.ArchivedAt = &metav1.Time{Time: a.Time}
	}
	return &found
}

// appendRestores appends the restores in an archive's own records that are not in the list.
func appendRestores(list []v1alpha1.EarlierRestore, a model.Archive) []v1alpha1.EarlierRestore {
	if a.Continued == nil {
		return list
	}
	for _, r := range a.Continued.Restores {
		next := v1alpha1.EarlierRestore{Revision: r.Revision, StartedAt: metav1.NewTime(r.Time.UTC())}
		if r.Revision > 0 && !r.Time.IsZero() && !slices.Contains(list, next) {
			list = append(list, next)
		}
	}
	return list
}

// followDescent searches the records for a way from an archive to the cluster's data on which no write was given up
// (RulePruneOnlyReplaced). followSuccessors describes the results.
//
// A restore also marks the archives whose loss the user has accepted, so the cluster IDs in ContinuedBy prove nothing
// here. The way passes a restore only through the archive of that restore's source.
func followDescent(a model.Archive, kept map[string]model.Archive, h Heir) (want dataVersion, links []string, found bool) {
	type way struct {
		last  model.Archive
		want  dataVersion
		links []string
	}
	names, reached := slices.Sorted(maps.Keys(kept)), map[string]bool{}
	for queue := []way{{last: a}}; len(queue) > 0; queue = queue[1:] {
		from := queue[0].last
		next, ok := queue[0].want.passThrough(from)
		// Only data that a task has verified is known to be the data of the other members too. No task verifies a
		// VolumeSnapshot.
		isVerified := from.Successor != "" && from.NoSuccessor == "" && !from.Snapshot
		if !ok || !isVerified || from.ClusterID == "" || from.Revision == 0 {
			continue
		}
		volumes, _ := listContinuations(from)
		leadsTo := func(volume, clusterID string) bool {
			return slices.Contains(volumes, volume) || (clusterID != "" && clusterID == from.RestoredClusterID)
		}
		if slices.ContainsFunc(h.Volumes, func(volume string) bool { return leadsTo(volume, h.ClusterID) }) {
			return next, queue[0].links, true
		}
		for _, name := range names {
			if !reached[name] && leadsTo(name, kept[name].ClusterID) {
				reached[name], queue = true, append(queue, way{kept[name], next, append(slices.Clip(queue[0].links), name)})
			}
		}
	}
	return dataVersion{}, nil, false
}

// listContinuations returns the volumes and the restored clusters that an archive's own records name.
func listContinuations(a model.Archive) (volumes, clusterIDs []string) {
	if a.Continued != nil {
		volumes, clusterIDs = slices.Clone(a.Continued.Volumes), slices.Clone(a.Continued.ClusterIDs)
	}
	if !a.SuccessorGone && a.RestoredClusterID == "" {
		volumes = appendNew(volumes, a.Successor)
	}
	return volumes, appendNew(clusterIDs, a.RestoredClusterID)
}

// appendNew appends the values that are neither empty nor in the list.
func appendNew[T ~string](list []T, values ...T) []T {
	for _, value := range values {
		if value != "" && !slices.Contains(list, value) {
			list = append(list, value)
		}
	}
	return list
}

func keepLast[T any](list []T) []T { return list[max(0, len(list)-maxDescendants):] }
