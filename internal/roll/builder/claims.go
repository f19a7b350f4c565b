package builder

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/roll/view"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// This file compares each PVC with the class, size and attributes class that the task requests. The result decides which members need a
// change, and when an expansion is complete.

// target is the desired state of PVCs. The size only applies to the PVC with the database.
type target struct {
	class, attributes string
	size              int64
}

// deriveTarget returns the desired state of the PVCs. Values that the task does not set come from the workload.
func (b *viewBuilder) deriveTarget() target {
	r := b.task.Spec.Config.RollVolumes
	if r == nil {
		return target{}
	}
	// The intent is the class and size that an annotation on the workload records if PVCs are meant to differ from their templates. The intent
	// takes precedence over the templates, so that this task does not undo an earlier change.
	intent := b.cluster.ClaimIntent
	t := target{class: cmp.Or(r.StorageClassName, intent.StorageClass), attributes: cmp.Or(r.VolumeAttributesClassName, intent.AttributesClass), size: intent.Size}
	if r.Size != nil {
		t.size = r.Size.Value()
	}
	if t.size > 0 {
		return t
	}
	if e, ok := b.cluster.Etcd.Get(); ok && e.StorageCapacity > 0 {
		t.size = e.StorageCapacity
		return t
	}
	if b.objects != nil && len(b.objects.ClaimTemplates) > 0 {
		t.size = b.objects.ClaimTemplates[0].Size
	}
	return t
}

// deriveTargetFor returns the desired state of one PVC. A PVC that was resized by hand keeps its size. The size is ignored for a PVC
// without the database.
func (b *viewBuilder) deriveTargetFor(c model.Claim) target {
	t := b.deriveTarget()
	if b.objects != nil && len(b.objects.ClaimTemplates) > 0 {
		t.size = b.collectOrigin(c, b.objects.ClaimTemplates[0], true).Derive().Size
	}
	return t
}

// buildClaim returns the facts about a PVC. data is true if the PVC has the database, and pod is the creation time of the member's pod.
func (b *viewBuilder) buildClaim(from model.Claim, data bool, pod time.Time) view.Claim {
	c := view.Claim{
		Name: from.Name, UID: from.UID, Terminating: !from.Deleting.IsZero(), Volume: from.Volume,
		Class: from.StorageClass, AttributesClass: from.AttributesClass, Size: from.Requested,
		Bound: from.Phase == "Bound" && from.Volume != "", Retained: from.ReclaimPolicy == "Retain",
		Fresh: b.Now.Sub(from.Created) < freshClaimAge || (b.task.Status.StartedAt != nil && from.Created.After(b.task.Status.StartedAt.Time)),
	}
	if from.Phase == "Lost" {
		c.Volume = "" // There is no volume to retain.
	}
	if b.Task.Type == view.Archive {
		b.addArchiveState(&c)
	}
	if b.objects != nil {
		c.Held = b.objects.ClaimUsers[from.Name]
	}
	if from.Finalizer != "" {
		c.Held = cmp.Or(c.Held, "finalizer "+from.Finalizer)
	}
	// Right is true if the PVC matches the request. Wrong lists the differences, or says why a resize has failed.
	c.Right = b.Task.Type == view.Replace // A replacement requests no other settings.
	if b.Task.Type == view.RollVolumes {
		want := b.deriveTargetFor(from)
		c.Wrong = strings.Join(want.listDifferences(from, data), ", ")
		c.Right = c.Wrong == ""
		c.Resize = b.classifyResize(from, data, pod, c.Right, want)
		c.Resizing = from.Resizing || from.NeedsPod
		if c.Resize == view.ResizeFailed {
			c.Wrong = from.ResizeFailed
		}
	}
	return c
}

// listDifferences says how a PVC differs from the target.
func (t target) listDifferences(c model.Claim, data bool) []string {
	var wrong []string
	if t.class != "" && c.StorageClass != t.class {
		wrong = append(wrong, fmt.Sprintf("the StorageClass is %s instead of the requested class %s", cmp.Or(c.StorageClass, "unset"), t.class))
	}
	if t.attributes != "" && c.CurrentAttributesClass != t.attributes {
		wrong = append(wrong, fmt.Sprintf("its attributes class is %s, not %s", cmp.Or(c.CurrentAttributesClass, "unset"), t.attributes))
	}
	if data && t.size > 0 && c.Requested != t.size {
		wrong = append(wrong, fmt.Sprintf("the PVC requests %s, not %s", safety.Bytes(c.Requested), safety.Bytes(t.size)))
	}
	// During an expansion, the PVC requests the new size long before the volume has that size.
	yetToGrow := c.Phase == "Bound" && c.Volume != "" && c.Capacity > 0 && c.Capacity < c.Requested
	if data && t.size > 0 && yetToGrow {
		wrong = append(wrong, fmt.Sprintf("the PVC has %s of the requested %s", safety.Bytes(c.Capacity), safety.Bytes(c.Requested)))
	}
	return wrong
}

// classifyResize returns how far the expansion of a PVC has come.
func (b *viewBuilder) classifyResize(c model.Claim, data bool, pod time.Time, right bool, want target) view.Resize {
	attributes := want.attributes == "" || want.attributes == c.AttributesClass
	switch {
	case right:
		return view.ResizeDone
	case c.ResizeFailed != "" && attributes: // A request for another attributes class can be the fix.
		return view.ResizeFailed
	case c.NeedsPod && b.Now.Sub(c.NeedsPodSince) >= onlineResizeTimeout && (c.NeedsPodSince.IsZero() || pod.Before(c.NeedsPodSince)):
		// Only a pod that is older than the request needs a restart. A newer pod has mounted the expanded volume already.
		return view.ResizeNeedsPod
	case !data && !attributes:
		// A PVC without the database, such as a PVC for the WAL, is not resized. Only its attributes class has yet to be requested.
		return view.ResizeNone
	case c.NeedsPod, c.Resizing, !data, want.size > 0 && c.Requested >= want.size && attributes:
		// The PVC already has the request, so the task only waits. NeedsPod counts as progress here, because the kubelet may still grow the file system
		// without a restart.
		return view.ResizeAsked
	}
	return view.ResizeNone
}

// onlineResizeTimeout is how long a file system gets to grow while its pod runs. A PVC asks for a restart until the kubelet has grown the file system,
// which takes about a minute. The request only persists if the driver cannot resize online.
const onlineResizeTimeout = 3 * time.Minute

// freshClaimAge is the age of a PVC by which its member has either received its data or never will.
const freshClaimAge = time.Hour

// addArchiveState adds whether the task has kept the data of a PVC.
func (b *viewBuilder) addArchiveState(c *view.Claim) {
	recorded := func(name string) bool {
		return slices.ContainsFunc(b.task.Status.Archives, func(a v1alpha1.TaskArchive) bool { return a.Location == name })
	}
	c.Kept = recorded(c.Volume)
	if b.objects == nil {
		return
	}
	if s, taken := b.objects.Snapshots.Value[c.Name]; taken && recorded(s.Name) {
		c.Snapshot, c.SnapshotMessage = view.SnapshotPending, s.Message
		if s.Ready {
			c.Snapshot = view.SnapshotReady
		}
	}
}
