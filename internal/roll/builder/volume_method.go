package builder

import (
	"cmp"

	"k8s.io/utils/ptr"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// Volumes can be changed in three ways. Unless the user names a method, expansion is preferred, because it usually stops no member. Otherwise,
// default_method.go chooses between a copy and a rejoin. The claim templates stay unchanged if the workload's owner would reject or revert a change.

// chooseVolumeMethod decides how volumes are changed, and whether the claim templates are kept. Both choices are fixed once the task has begun.
func (b *viewBuilder) chooseVolumeMethod(copies bool) {
	r, s := b.task.Spec.Config.RollVolumes, &b.Storage
	if r == nil || b.objects == nil {
		return
	}
	s.Renew = ptr.Deref(r.Renew, false)
	if m := readMethod(b.task); m != "" {
		s.Copy, s.Expand, s.KeepTemplate = m == v1alpha1.VolumesCopied, m == v1alpha1.VolumesExpanded, ptr.Deref(b.task.Status.Workload.KeepTemplate, false)
		s.Partial = ptr.Deref(b.task.Status.Workload.Partial, false)
		return
	}
	s.Copy = copies || r.Method == v1alpha1.RollByCopy
	s.Expand = !s.Copy && r.Method == "" && !s.IsMove() && b.canExpand(b.deriveTarget(), b.objects.Classes.Value)
	// By default, the templates are kept if the PVCs already differ from them on purpose, or if an operator or a GitOps tool would revert the
	// change.
	s.KeepTemplate = b.explainFixedTemplate() != "" || ptr.Deref(r.KeepTemplate, b.cluster.ClaimIntent != model.ClaimIntent{} || b.objects.Owner.Name != "")
	s.KeepTemplate = s.KeepTemplate || s.IsMove()
	b.choosePartial()
}

// readMethod returns the method with which the task has begun. It returns an empty string if no method is recorded.
func readMethod(t *v1alpha1.EtcdMemberTask) v1alpha1.VolumeMethod {
	if t.Status.Workload == nil {
		return ""
	}
	return t.Status.Workload.Method
}

// canExpand reports whether the request can be met by expanding the existing PVCs, or by changing their attributes class.
func (b *viewBuilder) canExpand(want target, classes map[string]model.StorageClass) bool {
	if b.Storage.Renew || want.size == 0 {
		return false
	}
	any := false
	for i := range b.cluster.Members {
		m := &b.cluster.Members[i]
		claim, ok := m.Claim.Get()
		if !ok {
			continue
		}
		any = true
		grows := claim.Requested < want.size
		otherClass := want.class != "" && claim.StorageClass != want.class
		// Kubernetes can neither shrink a volume nor change the StorageClass of a PVC.
		if claim.Requested > want.size || otherClass || (grows && !classes[claim.StorageClass].Expandable) {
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

// explainFixedTemplate says why an Etcd cannot get the requested claim template. It returns an empty string if the Etcd can, or if the workload is a
// StatefulSet.
func (b *viewBuilder) explainFixedTemplate() string {
	e, druid := b.cluster.Etcd.Get()
	switch want := b.deriveTarget(); {
	case !druid:
		return ""
	case want.attributes != "":
		return "etcd-druid does not support VolumeAttributesClass"
	case want.class != "" && want.class != e.StorageClass:
		return "spec.storageClass of an Etcd is immutable (the class is " + cmp.Or(e.StorageClass, "the default") + ")"
	case b.objects.SizePinned:
		return "an admission webhook overwrites spec.storageCapacity of the Etcd"
	case want.size == b.templateSize() && want.size != b.druidSize():
		// The template has the requested size, but the Etcd does not. Whatever has reset the Etcd would do so again.
		return "spec.storageCapacity of the Etcd was reverted"
	case b.task.Spec.Config.RollVolumes.Size == nil && b.cluster.ClaimIntent.Size > 0:
		return "the size of the PVCs intentionally differs from the size in the Etcd resource"
	}
	return ""
}

// deriveIntent returns how the PVCs will differ from their templates after the task.
func (b *viewBuilder) deriveIntent(want target) (i model.ClaimIntent) {
	if !b.Storage.KeepTemplate {
		return i
	}
	for n, t := range b.objects.ClaimTemplates {
		if want.class != t.StorageClass {
			i.StorageClass = want.class
		}
		if want.attributes != t.AttributesClass {
			i.AttributesClass = want.attributes
		}
		if n == 0 && want.size != b.druidSize() {
			i.Size = want.size
		}
	}
	return i
}
