package source

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"

	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

const (
	apiSnapshots = "apis/snapshot.storage.k8s.io/v1"
	// annotationProvisioner is on each volume that a storage driver has created, and will delete.
	annotationProvisioner = "pv.kubernetes.io/provisioned-by"
)

// SubjectVolumes is the subject of the problem that Archives reports if PersistentVolumes cannot be listed.
const SubjectVolumes = "PersistentVolumes"

// volumeSnapshotObject is a VolumeSnapshot.
type volumeSnapshotObject struct {
	Metadata objectMeta `json:"metadata"`
	Spec     lax[struct {
		Source lax[struct {
			Claim lax[string] `json:"persistentVolumeClaimName"`
		}] `json:"source"`
	}] `json:"spec"`
	Status lax[struct {
		Ready lax[bool]    `json:"readyToUse"`
		Size  lax[size]    `json:"restoreSize"`
		Time  lax[instant] `json:"creationTime"`
		Error lax[struct {
			Message lax[string] `json:"message"`
		}] `json:"error"`
	}] `json:"status"`
}

// archiveTaskObject is an EtcdMemberTask that may refer to volumes.
type archiveTaskObject struct {
	Metadata objectMeta                             `json:"metadata"`
	Spec     lenient[v1alpha1.EtcdMemberTaskSpec]   `json:"spec"`
	Status   lenient[v1alpha1.EtcdMemberTaskStatus] `json:"status"`
}

// names reports whether the task names a volume or snapshot in any way.
func (t *archiveTaskObject) names(archive string) bool {
	if r := t.Spec.Value.Config.Restore; r != nil && r.ArchiveName == archive {
		return true
	}
	for _, a := range t.Status.Value.Archives {
		if a.Location == archive || a.Name == archive {
			return true
		}
	}
	for _, m := range t.Status.Value.Members {
		for _, c := range m.Claims {
			if c.OldVolume == archive || c.NewVolume == archive {
				return true
			}
		}
	}
	return false
}

// archiveSet holds the objects that are searched for archives.
type archiveSet struct {
	volumes   []volumeObject
	snapshots []volumeSnapshotObject
	tasks     []archiveTaskObject
	clusters  []model.Cluster
	// volumesUnlisted is true if PersistentVolumes cannot be listed. Volumes are then known only from tasks.
	volumesUnlisted bool
	// uids, sharedWith, onNFS and namedAfterClaim are keyed by volume name.
	uids, sharedWith       map[string]string
	onNFS, namedAfterClaim map[string]bool
}

// collectVolumes decodes all volumes, including the volumes of other namespaces and applications. Any volume might share storage with an
// archive.
func (s *archiveSet) collectVolumes(set *Set, l *listing) error {
	var typed []corev1.PersistentVolume
	for raw := range l.items {
		add(set, &s.volumes, raw, l.name)
		add(set, &typed, raw, l.name)
	}
	s.uids, s.sharedWith = map[string]string{}, safety.SharedStorage(typed)
	s.onNFS, s.namedAfterClaim = map[string]bool{}, map[string]bool{}
	for i := range typed {
		pv := &typed[i]
		s.uids[pv.Name], s.onNFS[pv.Name], s.namedAfterClaim[pv.Name] = string(pv.UID), pv.Spec.NFS != nil, safety.NamedAfterClaim(pv)
	}
	return l.err
}

// Archives reads the archives in a namespace, or in all namespaces if namespace is empty. Volumes that a StorageClass or an earlier release
// has retained have no archive labels. Such a volume is recognized if a task has recorded the volume, or if one of the given clusters gives
// its PVCs the name of the volume's former PVC.
func (c *Server) Archives(ctx context.Context, namespace string, clusters []model.Cluster) ([]model.Archive, []model.Problem, error) {
	s, found := &Set{}, archiveSet{clusters: clusters}
	volumes := c.list(ctx, apiCore, "", "persistentvolumes", "")
	snapshots := c.list(ctx, apiSnapshots, namespace, "volumesnapshots", v1alpha1.LabelArchiveOf)
	tasks := c.list(ctx, apiDruid, namespace, v1alpha1.EtcdMemberTaskResource.Resource, "")
	volumesErr, snapshotsErr, tasksErr := found.collectVolumes(s, volumes), collect(s, snapshots, &found.snapshots), collect(s, tasks, &found.tasks)
	for what, err := range map[string]error{"PersistentVolumes": volumesErr, "VolumeSnapshots": snapshotsErr, "EtcdMemberTasks": tasksErr} {
		if isNoResponse(err) {
			return nil, nil, fmt.Errorf("can't list %s: %w", what, err)
		}
	}
	if volumesErr != nil {
		found.volumesUnlisted = true
		s.problem(SubjectVolumes, fmt.Errorf("cannot be listed, so the only known volumes are those that tasks have retained in the last week: %w", volumesErr))
	}
	if snapshotsErr != nil && !apierrors.IsNotFound(snapshotsErr) {
		s.problem("VolumeSnapshots", fmt.Errorf("can't be listed: %w", snapshotsErr))
	}
	if tasksErr != nil && !apierrors.IsNotFound(tasksErr) {
		s.problem("EtcdMemberTasks", fmt.Errorf("can't be listed, so it is unknown which archives they need: %w", tasksErr))
	}
	all := found.archives(namespace)
	return all, s.Problems, c.findNodes(ctx, s, found.volumes, all)
}

// archives combines what is known about each archive. The result is sorted by cluster, and then oldest first.
func (s *archiveSet) archives(namespace string) []model.Archive {
	var all []model.Archive
	for i := range s.volumes {
		if a, is := s.volume(&s.volumes[i]); is && (namespace == "" || a.Cluster.Namespace == namespace) {
			all = append(all, a)
		}
	}
	for i := range s.snapshots {
		all = append(all, s.snapshot(&s.snapshots[i]))
	}
	if s.volumesUnlisted {
		all = s.addArchivesFromTasks(all)
	}
	for i := range all {
		for j := range s.tasks {
			t := &s.tasks[j]
			if !t.Status.Value.Phase.Finished() && t.Metadata.Namespace.Value == all[i].Cluster.Namespace && t.names(all[i].Name) {
				all[i].NeededBy = t.Metadata.Name.Value
			}
		}
	}
	slices.SortFunc(all, func(a, b model.Archive) int {
		return cmp.Or(cmp.Compare(a.Cluster.Namespace, b.Cluster.Namespace), cmp.Compare(a.Cluster.Name, b.Cluster.Name), a.Time.Compare(b.Time), model.CompareNatural(a.Member, b.Member), cmp.Compare(a.Name, b.Name))
	})
	return all
}

// volume converts a PersistentVolume to an archive, and reports whether the volume is an archive of a member's data. A bound volume counts
// only if it has an archive record, or if a restore is reading the volume.
func (s *archiveSet) volume(v *volumeObject) (model.Archive, bool) {
	ref, st := ptr.Deref(v.Spec.Value.ClaimRef, corev1.ObjectReference{}), v.Status.Value
	a := model.Archive{
		Name: v.Metadata.Name.Value, Claim: ref.Name, Cluster: model.Key{Namespace: ref.Namespace},
		Time: ptr.Deref(st.LastPhaseTransitionTime, metav1.Time{}).Time,
		Size: v.Spec.Value.Capacity.Storage().Value(), UID: v.Metadata.UID.Value, Version: v.Metadata.ResourceVersion.Value,
		Manual: v.Metadata.Annotations.Value[annotationProvisioner] == "", Message: st.Message,
	}
	a.SharedWith, a.NFS, a.Created = s.sharedWith[a.Name], s.onNFS[a.Name], time.Time(v.Metadata.CreationTimestamp.Value)
	former, wasRead := safety.FormerClaimOf(v.Metadata.Annotations.Value, ref.Name)
	if wasRead {
		a.Claim, a.Time = former.Name, former.Released
	}
	recorded := s.addRecord(&a, &v.Metadata)
	switch phase := string(st.Phase); {
	case phase == "Bound" && !recorded && !wasRead:
		return a, false
	case phase == "Bound":
		a.State, a.Message = model.ArchiveInUse, "PVC "+ref.Name+" uses the volume"
	case phase == "Failed":
		a.State = model.ArchiveFailed
	case v.Metadata.DeletionTimestamp.OK, v.Spec.Value.PersistentVolumeReclaimPolicy != "Retain":
		a.State = model.ArchiveDeleting
	case phase != "Released" && phase != "Available":
		a.State, a.Message = model.ArchiveUnknown, cmp.Or(a.Message, "the phase of the volume is "+cmp.Or(phase, "empty"))
	default:
		a.State = model.ArchiveKept
	}
	if a.State == model.ArchiveKept && safety.IsWorkVolume(a) {
		a.Message = safety.WorkVolumeWarning
	}
	a.Recorded = recorded || s.attributeByTask(&a)
	// An available volume is reserved for a future PVC. A restore that read such a volume would take the reservation away.
	isReserved := st.Phase == "Available" && !wasRead
	is := a.Recorded || s.attributeByClaim(&a) || (!isReserved && s.attributeByTemplate(&a))
	// The clusters were read before the volumes, so the list includes the volume of every PVC that was bound at that time.
	a.Awaited = s.namedAfterClaim[a.Name] && slices.ContainsFunc(s.clusters, func(c model.Cluster) bool {
		return c.Key.Namespace == a.Cluster.Namespace && c.Key.Name == a.Cluster.Name && safety.AwaitsVolume(&c, a.Claim)
	})
	return a, is
}

// addRecord adds what tasks have recorded on an archive, and reports whether the object has a valid AnnotationArchive.
func (s *archiveSet) addRecord(a *model.Archive, meta *objectMeta) bool {
	a.Continued = safety.ContinuedOf(meta.Annotations.Value).Resolve(s.uids)
	var r v1alpha1.ArchiveRecord
	if json.Unmarshal([]byte(meta.Annotations.Value[v1alpha1.AnnotationArchive]), &r) != nil || r.Member == "" {
		return false
	}
	a.Cluster.Kind, a.Cluster.Name, a.Member = model.Kind(r.Cluster.Kind), r.Cluster.Name, r.Member
	a.ClusterID, a.MemberID, a.Revision, a.Task, a.Time = string(r.ClusterID), string(r.MemberID), r.Revision, r.Task, r.Time.Time
	a.Successor, a.NoSuccessor, a.RestoredClusterID, a.RestoredRevision = r.Successor, r.NoSuccessor, string(r.RestoredClusterID), r.RestoredRevision
	a.Replaced, a.NewMemberID = r.NewMemberID != "", string(r.NewMemberID)
	a.SuccessorGone = r.SuccessorUID != "" && s.uids[r.Successor] != string(r.SuccessorUID)
	safety.DeriveRestore(a)
	return true
}

// attributeByTask adds the information from the task that created the archive, and reports whether such a task exists.
func (s *archiveSet) attributeByTask(a *model.Archive) bool {
	for i := range s.tasks {
		t := &s.tasks[i]
		for _, kept := range t.Status.Value.Archives {
			if kept.Location == a.Name && t.Metadata.Namespace.Value == a.Cluster.Namespace {
				setArchiveTask(a, t, kept)
				return true
			}
		}
	}
	return false
}

// attributeByClaim assigns the archive to the member that has a PVC with the same name, and reports whether such a member exists.
func (s *archiveSet) attributeByClaim(a *model.Archive) bool {
	for i := range s.clusters {
		c := &s.clusters[i]
		for j := range c.Members {
			m := &c.Members[j]
			names := []string{m.Claim.Value.Name}
			for _, other := range m.OtherClaims {
				names = append(names, other.Name)
			}
			if c.Key.Namespace == a.Cluster.Namespace && a.Claim != "" && slices.Contains(names, a.Claim) {
				a.Cluster, a.Member = c.Key, m.Name
				return true
			}
		}
	}
	return false
}

// attributeByTemplate assigns the archive to the cluster whose templates give a PVC the same name, and reports whether such a cluster exists. The
// ordinal does not matter, so that scaling a cluster does not change which archives the cluster has.
func (s *archiveSet) attributeByTemplate(a *model.Archive) bool {
	for i := range s.clusters {
		c := &s.clusters[i]
		if c.Key.Namespace != a.Cluster.Namespace {
			continue
		}
		if pod := podOfClaim(c.Key.Name, a.Claim, c.ClaimTemplates); pod != "" {
			a.Cluster, a.Member = c.Key, model.MemberName(c.MemberPrefix, pod)
			return true
		}
	}
	return false
}

func (s *archiveSet) snapshot(o *volumeSnapshotObject) model.Archive {
	st := o.Status.Value
	a := model.Archive{
		Name: o.Metadata.Name.Value, Snapshot: true, Recorded: true, Claim: o.Spec.Value.Source.Value.Claim.Value, Cluster: model.Key{Namespace: o.Metadata.Namespace.Value},
		Size: int64(st.Size.Value), UID: o.Metadata.UID.Value, Version: o.Metadata.ResourceVersion.Value, Message: st.Error.Value.Message.Value,
	}
	a.Cluster.Name, a.Member = o.Metadata.Labels.Value[v1alpha1.LabelArchiveOf], o.Metadata.Labels.Value[v1alpha1.LabelArchiveMember]
	s.addRecord(&a, &o.Metadata)
	if st.Time.OK {
		a.Time = time.Time(st.Time.Value)
	}
	switch {
	case o.Metadata.DeletionTimestamp.OK:
		a.State = model.ArchiveDeleting
	case st.Ready.Value:
		a.State = model.ArchiveKept
	case st.Error.OK:
		a.State = model.ArchiveFailed
	default:
		a.State = model.ArchivePending
	}
	return a
}

// addArchivesFromTasks adds the archives that only tasks have recorded. These archives may have been deleted since. If several tasks have
// kept the same volume, the latest record counts.
func (s *archiveSet) addArchivesFromTasks(all []model.Archive) []model.Archive {
	for i := range s.tasks {
		t := &s.tasks[i]
		for _, kept := range t.Status.Value.Archives {
			a := model.Archive{Name: kept.Location, State: model.ArchiveUnknown, Recorded: true, Cluster: model.Key{Namespace: t.Metadata.Namespace.Value}}
			setArchiveTask(&a, t, kept)
			switch at := slices.IndexFunc(all, func(b model.Archive) bool { return b.Name == a.Name && b.Cluster.Namespace == a.Cluster.Namespace }); {
			case at < 0:
				all = append(all, a)
			case all[at].IsUnread() && a.Time.After(all[at].Time):
				all[at] = a
			}
		}
	}
	return all
}

// setArchiveTask records the task that has kept an archive.
func setArchiveTask(a *model.Archive, t *archiveTaskObject, kept v1alpha1.TaskArchive) {
	ref := t.Spec.Value.ClusterRef
	a.Cluster.Kind, a.Cluster.Name, a.Member = model.Kind(ref.Kind), ref.Name, kept.Member
	a.Task, a.Time = t.Metadata.Name.Value, ptr.Deref(kept.CreatedAt, metav1.Time{}).Time
}

// AreVolumesListed reports whether the problems of Archives leave the list of retained volumes complete.
func AreVolumesListed(problems []model.Problem) bool {
	return !slices.ContainsFunc(problems, func(p model.Problem) bool { return p.Subject == SubjectVolumes && !apierrors.IsNotFound(p.Err) })
}
