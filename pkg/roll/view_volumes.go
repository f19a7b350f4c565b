package roll

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/api/resource"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// target is the desired state of claims. size is that of the data claim.
type target struct {
	class, attributes string
	size              int64
}

// target works out what is wanted of volumes: what the task says, and what there is where it does not.
func (l *viewBuilder) target() target {
	r := l.task.Spec.Config.RollVolumes
	if r == nil {
		return target{}
	}
	intent := l.cluster.ClaimIntent
	t := target{class: cmp.Or(r.StorageClassName, intent.StorageClass), attributes: cmp.Or(r.VolumeAttributesClassName, intent.AttributesClass), size: intent.Size}
	if r.Size != nil {
		t.size = r.Size.Value()
	}
	if t.size > 0 {
		return t
	}
	if e, ok := l.cluster.Etcd.Get(); ok && e.StorageCapacity > 0 {
		t.size = e.StorageCapacity
		return t
	}
	if l.objects != nil && len(l.objects.ClaimTemplates) > 0 {
		t.size = l.objects.ClaimTemplates[0].Size
	}
	return t
}

// claim looks at a claim of a member whose pod was created at that time. data: it has the member's database.
func (l *viewBuilder) claim(from model.Claim, data bool, pod time.Time) Claim {
	c := Claim{
		Name: from.Name, UID: from.UID, Terminating: !from.Deleting.IsZero(), Volume: from.Volume,
		Bound: from.Phase == "Bound" && from.Volume != "", Retained: from.ReclaimPolicy == "Retain",
		Fresh: l.Now.Sub(from.Created) < freshClaim || l.task.Status.StartedAt != nil && from.Created.After(l.task.Status.StartedAt.Time),
	}
	if from.Phase == "Lost" {
		c.Volume = "" // there is nothing to retain
	}
	if l.Task.Type == Archive {
		l.archived(&c)
	}
	if l.objects != nil {
		c.Held = l.objects.ClaimUsers[from.Name]
	}
	if from.Finalizer != "" {
		c.Held = cmp.Or(c.Held, "finalizer "+from.Finalizer)
	}
	c.Right = l.Task.Type == Replace // its claims stay as the StatefulSet has them
	if l.Task.Type == RollVolumes {
		want := l.target()
		c.Wrong = strings.Join(want.differences(from, data), ", ")
		c.Right = c.Wrong == ""
		c.Resize = l.resize(from, data, pod, c.Right, want)
		if c.Resize == ResizeFailed {
			c.Wrong = from.ResizeFailed
		}
	}
	return c
}

// differences says how a claim differs from the target.
func (t target) differences(c model.Claim, data bool) []string {
	var wrong []string
	if t.class != "" && c.StorageClass != t.class {
		wrong = append(wrong, fmt.Sprintf("its class is %s, not %s", cmp.Or(c.StorageClass, "unset"), t.class))
	}
	if t.attributes != "" && c.CurrentAttributesClass != t.attributes {
		wrong = append(wrong, fmt.Sprintf("its attributes class is %s, not %s", cmp.Or(c.CurrentAttributesClass, "unset"), t.attributes))
	}
	if data && t.size > 0 && c.Requested != t.size {
		wrong = append(wrong, fmt.Sprintf("it requests %s, not %s", bytes(c.Requested), bytes(t.size)))
	}
	if data && t.size > 0 && c.Phase == "Bound" && c.Volume != "" && c.Capacity > 0 && c.Capacity < c.Requested {
		wrong = append(wrong, fmt.Sprintf("it has %s of %s", bytes(c.Capacity), bytes(c.Requested)))
	}
	return wrong
}

// resize is how far a claim is on its way to the target.
func (l *viewBuilder) resize(c model.Claim, data bool, pod time.Time, right bool, want target) Resize {
	attributes := want.attributes == "" || want.attributes == c.AttributesClass
	switch {
	case right:
		return ResizeDone
	case c.ResizeFailed != "":
		return ResizeFailed
	case c.NeedsPod && l.Now.Sub(c.NeedsPodSince) >= growsOnline && (c.NeedsPodSince.IsZero() || pod.Before(c.NeedsPodSince)):
		return ResizeNeedsPod
	case !data && !attributes:
		return ResizeNone
	case c.NeedsPod, c.Resizing, !data, want.size > 0 && c.Requested >= want.size && attributes:
		return ResizeAsked
	}
	return ResizeNone
}

// growsOnline is how long a file system has to grow under its running pod. Claims ask for another pod until their kubelet has
// seen to that, which it does within its sync period of a minute or so; only where the driver can't, they go on asking.
const growsOnline = 3 * time.Minute

// freshClaim is how old a claim is at least whose member has copied its data long since, or never will.
const freshClaim = time.Hour

// bytes writes a size as people do.
func bytes(n int64) string {
	if n%1024 != 0 && n%1000 == 0 {
		return resource.NewQuantity(n, resource.DecimalSI).String()
	}
	return resource.NewQuantity(n, resource.BinarySI).String()
}

// freshBackup is how old the last full snapshot may be beyond its schedule.
const freshBackup = time.Hour

// storage works out whether volumes are replaced or expanded, and whether they can be as requested.
func (l *viewBuilder) storage() {
	r := l.task.Spec.Config.RollVolumes
	switch {
	case l.objects == nil:
	case l.Task.Type == Replace:
		l.replacement()
	case l.Task.Archive == v1alpha1.ArchiveVolumeSnapshot && !l.objects.Snapshots.Known():
		l.Storage.Unsupported = "this Kubernetes has no VolumeSnapshots, or the controller has no right to list them"
	}
	if r == nil || l.objects == nil {
		return
	}
	s, want := &l.Storage, l.target()
	s.Size, s.Intent, s.RecordedIntent = want.size, l.intent(want), l.cluster.ClaimIntent
	rejoins := !s.Copy && !s.Expand && !l.membersFinished()
	if s.KeepTemplate && rejoins && (l.wrongTemplates() != "" || l.Workload.SizeDiffers) {
		s.Immutable = cmp.Or(l.fixedTemplate(), "the claim templates are to be kept") + ", and a member that rejoins gets its claims from them: use --method copy"
	}
	if r.Archive != nil && r.Archive.Mode != v1alpha1.ArchiveRetainVolume {
		s.Unsupported = fmt.Sprintf("archive mode %s is not supported yet: omit it, and the old volumes are retained", r.Archive.Mode)
	}
	l.class(want)
	s.TooSmall, s.NoBackup = l.tooSmall(want.size), l.noBackup()
	l.canary()
}

// class looks whether the class of the new volumes exists, and has one if it can't make them.
func (l *viewBuilder) class(want target) {
	s := &l.Storage
	classes, read := l.objects.Classes.Get()
	if !read {
		l.Unread = cmp.Or(l.Unread, "the StorageClasses could not be read")
	}
	class := want.class
	if len(l.objects.ClaimTemplates) > 0 {
		class = cmp.Or(class, l.objects.ClaimTemplates[0].StorageClass)
	}
	found, ok := classes[class]
	if read && !ok {
		s.ClassMissing = class // claims that name none get the default one
	}
	if found.Static {
		s.Static, s.NoVolume = true, noVolume(found, want.size)
	}
}

// replacement looks at the storage for a single new volume. It is tested first only if the member serves: there is nothing to lose
// otherwise, and its zone may be what is lost.
func (l *viewBuilder) replacement() {
	want := target{class: l.cluster.ClaimIntent.StorageClass, size: l.cluster.ClaimIntent.Size}
	if len(l.objects.ClaimTemplates) > 0 {
		want.size = cmp.Or(want.size, l.objects.ClaimTemplates[0].Size)
	}
	l.class(want)
	l.canary()
	for i := range l.Members {
		if m := &l.Members[i]; m.Task && (!m.healthy() || l.Storage.Join != "") { // a join tests the very volumes that it makes
			l.Task.Proved = true
		}
	}
}

// archived looks whether the task has kept the data of a claim.
func (l *viewBuilder) archived(c *Claim) {
	recorded := func(name string) bool {
		return slices.ContainsFunc(l.task.Status.Archives, func(a v1alpha1.TaskArchive) bool { return a.Location == name })
	}
	c.Kept = recorded(c.Volume)
	if l.objects == nil {
		return
	}
	if s, taken := l.objects.Snapshots.Value[c.Name]; taken && recorded(s.Name) {
		c.Snapshot, c.SnapshotMessage = SnapshotPending, s.Message
		if s.Ready {
			c.Snapshot = SnapshotReady
		}
	}
}

// renews reports whether the task gives members new volumes.
func (l *viewBuilder) renews() bool { return l.Task.Type == RollVolumes || l.Task.Type == Replace }

// noVolume says why a class without a provisioner has no volume for the next member.
func noVolume(c model.StorageClass, size int64) string {
	largest, known := c.Available.Get()
	switch {
	case !known:
		return fmt.Sprintf("StorageClass %s has no provisioner, and its available volumes are unknown: allow the controller to list persistentvolumes", c.Name)
	case largest < max(size, 1):
		return fmt.Sprintf("StorageClass %s has no provisioner, and no available PersistentVolume of at least %s: create one where the next member can run", c.Name, bytes(size))
	}
	return ""
}

// canary is how far the test volumes are.
func (l *viewBuilder) canary() {
	s, removed := &l.Storage, l.recorded(RemoveProof)
	s.CanaryLate = l.objects.Proof.Late
	switch p := l.objects.Proof; {
	case !p.Left:
		// A test volume without a provisioner would use up one that a member needs: it binds no other claim afterwards.
		l.Task.Proved = removed || s.Static
	case removed && p.Leaving:
		s.Canary, s.CanaryMessage = CanaryLeaving, p.Message
	case removed:
		s.Canary = CanaryMounted // its removal must be repeated
	case p.Incomplete:
		s.Canary, s.CanaryMessage = CanaryIncomplete, p.Message
	case p.Pods > 0 && p.Mounted == p.Pods:
		s.Canary = CanaryMounted
	default:
		s.Canary, s.CanaryMessage = CanaryWaiting, cmp.Or(p.Message, "the test volume is being created and mounted")
	}
}

// expand reports whether all that is wanted can be had by letting the claims that are there grow or change their attributes.
func (l *viewBuilder) expand(want target, classes map[string]model.StorageClass) bool {
	if l.Storage.Renew || want.size == 0 {
		return false
	}
	any := false
	for i := range l.cluster.Members {
		m := &l.cluster.Members[i]
		claim, ok := m.Claim.Get()
		if !ok {
			continue
		}
		any = true
		grows := claim.Requested < want.size
		if claim.Requested > want.size || (want.class != "" && claim.StorageClass != want.class) || (grows && !classes[claim.StorageClass].Expandable) {
			return false
		}
		for _, other := range m.OtherClaims {
			if want.class != "" && other.StorageClass != want.class {
				return false
			}
		}
	}
	return any
}

func (l *viewBuilder) tooSmall(size int64) string {
	if size == 0 {
		return ""
	}
	for i := range l.cluster.Members {
		m := &l.cluster.Members[i]
		if claim := m.Claim.Value; l.task.Spec.Config.RollVolumes.Size == nil && claim.Requested > size {
			return fmt.Sprintf("claim %s of %s requests %s, but new claims would request %s: set the size with --size", claim.Name, m.Name, bytes(claim.Requested), bytes(size))
		}
		used := m.DBSize.Or(0)
		if v, ok := m.Volume.Get(); ok && v.AvailableKnown && v.Capacity > 0 {
			used = max(used, v.Capacity-v.Available)
		}
		if used > size {
			return fmt.Sprintf("%s uses %s, and the new volumes would have %s", m.Name, bytes(used), bytes(size))
		}
		// A file system keeps some of its volume to itself; a tenth is what ext4 and XFS take of small ones.
		if need := model.CopyRoom(m.DBSize.Or(0)); !l.Storage.Expand && need > size-size/10 {
			return fmt.Sprintf("the database and the log of %s need %s on a new volume, and a file system on %s has less", m.Name, bytes(need), bytes(size))
		}
		quota, known := m.DBSizeQuota.Get()
		if _, backups := l.cluster.Backups.Get(); backups && known && size < 3*quota {
			return fmt.Sprintf("with backups a volume must have 3 times the database quota (gardener#11545): 3 times %s is more than %s", bytes(quota), bytes(size))
		}
	}
	return ""
}

// noBackup says why there is no fresh backup where a store is configured.
func (l *viewBuilder) noBackup() string {
	b, ok := l.cluster.Backups.Get()
	if !ok {
		return ""
	}
	switch full := b.Full; {
	case full.Unreadable != "":
		return "the state of the backups is unknown: " + full.Unreadable
	case full.Time.IsZero():
		return "there is no full backup yet: take one first (with etcd-druid: an EtcdOpsTask)"
	case l.Now.Sub(full.Time) > cmp.Or(b.FullInterval, 24*time.Hour)+freshBackup:
		return fmt.Sprintf("the last full backup is %s old: take one first", l.Now.Sub(full.Time).Round(time.Minute))
	}
	return ""
}
