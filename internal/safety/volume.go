package safety

import (
	"cmp"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/utils/ptr"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// Rule 16: a new volume is what the old one was, except for what was asked. Origin and ClaimOrigin derive it, and Volume is its gate.

// Origin is what the classes and the size of a new volume follow from, in this order. Empty fields say nothing.
type Origin struct {
	Asked, Intent, Old, Template model.ClaimIntent
	// Peers is the size of the largest such claim of the other members, if the data comes from them.
	Peers int64
}

// Derive returns the classes and the size.
func (o Origin) Derive() model.ClaimIntent {
	to := model.ClaimIntent{
		StorageClass:    cmp.Or(o.Asked.StorageClass, o.Intent.StorageClass, o.Old.StorageClass, o.Template.StorageClass),
		AttributesClass: cmp.Or(o.Asked.AttributesClass, o.Intent.AttributesClass),
		Size:            o.size(),
	}
	if was := cmp.Or(o.Old, o.Template); was.StorageClass == to.StorageClass { // attributes belong to one driver
		to.AttributesClass = cmp.Or(to.AttributesClass, was.AttributesClass)
	}
	return to
}

// size shrinks only on request. A template that is larger than its claim was enlarged for new volumes, so it counts.
func (o Origin) size() int64 {
	ownSize := o.Old.Size > 0 && o.Old.Size != o.Template.Size
	switch {
	case o.Asked.Size > 0:
		return o.Asked.Size
	case ownSize:
		return max(o.Old.Size, cmp.Or(o.Intent.Size, o.Template.Size))
	}
	// The claim is lost, or the StatefulSet may have created it in the place of a lost one.
	return cmp.Or(o.Intent.Size, max(o.Template.Size, o.Peers))
}

// ClaimOrigin is an Origin with whole claims. Old and Template may be nil.
type ClaimOrigin struct {
	Asked, Intent model.ClaimIntent
	Old, Template *corev1.PersistentVolumeClaim
	Peers         int64
}

// Derive returns the new claim, without a name. It names no volume, node or data source.
func (o ClaimOrigin) Derive() *corev1.PersistentVolumeClaim {
	template := cmp.Or(o.Template, &corev1.PersistentVolumeClaim{})
	origin, was := Origin{Asked: o.Asked, Intent: o.Intent, Template: KindOf(template), Peers: o.Peers}, template.DeepCopy()
	if o.Old != nil && o.Old.Status.Phase != corev1.ClaimPending { // one that never got a volume may be what is wrong
		origin.Old, was = KindOf(o.Old), o.Old.DeepCopy()
	}
	kind := origin.Derive()
	claim := &corev1.PersistentVolumeClaim{Spec: corev1.PersistentVolumeClaimSpec{
		AccessModes: was.Spec.AccessModes, VolumeMode: was.Spec.VolumeMode, StorageClassName: was.Spec.StorageClassName, Resources: was.Spec.Resources,
	}}
	claim.Labels, claim.OwnerReferences = labels.Merge(template.Labels, was.Labels), was.OwnerReferences
	claim.Annotations = labels.Merge(template.Annotations, was.Annotations)
	maps.DeleteFunc(claim.Annotations, func(key, _ string) bool { return describesVolume(key) })
	if kind.Size != KindOf(was).Size {
		size := resource.NewQuantity(kind.Size, resource.BinarySI)
		claim.Spec.Resources = corev1.VolumeResourceRequirements{Requests: corev1.ResourceList{corev1.ResourceStorage: *size}}
	}
	if kind.StorageClass != "" {
		claim.Spec.StorageClassName = &kind.StorageClass
	}
	if kind.AttributesClass != "" {
		claim.Spec.VolumeAttributesClassName = &kind.AttributesClass
	}
	if kind.StorageClass == KindOf(was).StorageClass { // a selector chooses among the volumes of one class, and provisioners refuse it
		claim.Spec.Selector = was.Spec.Selector
	}
	return claim
}

// KindOf returns the classes and the size that a claim requests.
func KindOf(claim *corev1.PersistentVolumeClaim) model.ClaimIntent {
	return model.ClaimIntent{
		StorageClass:    cmp.Or(claim.Annotations[corev1.BetaStorageClassAnnotation], ptr.Deref(claim.Spec.StorageClassName, "")),
		AttributesClass: ptr.Deref(claim.Spec.VolumeAttributesClassName, ""), Size: claim.Spec.Resources.Requests.Storage().Value(),
	}
}

// describesVolume reports whether an annotation of a claim records something about its present volume, and requests nothing.
func describesVolume(key string) bool {
	return inDomain(key, "pv.kubernetes.io", "volume.kubernetes.io", "volume.beta.kubernetes.io", "storage.kubernetes.io", "etcdmember.github.io")
}

// tracks reports whether a tool recognizes its own objects by a label or annotation.
func tracks(key string) bool {
	return slices.Contains([]string{"app.kubernetes.io/instance", v1alpha1.LabelPartOf, v1alpha1.LabelManagedBy}, key) ||
		inDomain(key, "argoproj.io", "fluxcd.io", "helm.sh", "k14s.io", "resources.gardener.cloud", "kubectl.kubernetes.io", "applyset.kubernetes.io")
}

func inDomain(key string, domains ...string) bool {
	domain, _, _ := strings.Cut(key, "/")
	return slices.ContainsFunc(domains, func(d string) bool { return strings.HasSuffix("."+domain, "."+d) })
}

// StandIn returns the claim for which the volume of a derived claim is provisioned. Provisioners read labels and annotations, for example to encrypt.
// It lacks those by which it would be taken for a member's claim, or be pruned.
func StandIn(claim *corev1.PersistentVolumeClaim, own metav1.ObjectMeta, ofMembers map[string]string) *corev1.PersistentVolumeClaim {
	claim = claim.DeepCopy()
	maps.DeleteFunc(claim.Labels, func(key, _ string) bool { return labels.Set(ofMembers).Has(key) || tracks(key) })
	maps.DeleteFunc(claim.Annotations, func(key, _ string) bool { return tracks(key) })
	own.Labels, own.Annotations = labels.Merge(claim.Labels, own.Labels), labels.Merge(claim.Annotations, own.Annotations)
	claim.ObjectMeta = own
	return claim
}

// Undone says what would be lost if the StatefulSet created the claim again, apart from size and classes. old is its volume. Empty: nothing.
func (o ClaimOrigin) Undone(old *corev1.PersistentVolume) string {
	want, got := o.Derive(), ClaimOrigin{Template: o.Template}.Derive()
	lost := slices.Concat(lacking("label", want.Labels, got.Labels), lacking("annotation", want.Annotations, got.Annotations))
	if want.Spec.Selector != nil && !equality.Semantic.DeepEqual(want.Spec.Selector, got.Spec.Selector) {
		lost = append(lost, "its selector")
	}
	if !slices.Equal(want.Spec.AccessModes, got.Spec.AccessModes) {
		lost = append(lost, "its access modes")
	}
	switch {
	case len(lost) > 0:
		return "would lose " + strings.Join(lost, ", ")
	case old != nil && old.Spec.StorageClassName == KindOf(want).StorageClass && namedAfter(old, o.Old):
		return "would get the storage of its old volume " + old.Name + ", which is named after the PVC"
	}
	return ""
}

func lacking(kind string, want, got map[string]string) (lost []string) {
	for _, key := range slices.Sorted(maps.Keys(want)) {
		// etcd-druid before 0.23 and Velero's restores leave labels that request nothing.
		leftOver := key == "instance" || key == "name" || inDomain(key, "velero.io")
		if value, ok := got[key]; (!ok || value != want[key]) && !tracks(key) && !leftOver {
			lost = append(lost, kind+" "+key)
		}
	}
	return lost
}

// namedAfter reports whether a provisioner has named a volume's storage after its claim, and after nothing that is unique.
func namedAfter(pv *corev1.PersistentVolume, claim *corev1.PersistentVolumeClaim) bool {
	at := storageOf(pv)
	name := cmp.Or(at.dir, at.handle)
	return pv.Annotations["pv.kubernetes.io/provisioned-by"] != "" && strings.Contains(name, claim.Name) && !strings.Contains(name, pv.Name)
}

// variesByClaim matches the placeholders for the name or UID of a claim or volume.
var variesByClaim = regexp.MustCompile(`(?i)\bpvc?\.?(metadata\.|objectmeta\.)?(name|uid)\b`)

// FixedPath returns the parameter by which a StorageClass gives a claim and its stand-in the same directory. Empty: there is none.
func FixedPath(parameters map[string]string) string {
	for key, value := range parameters {
		namesPath := strings.EqualFold(key, "pathPattern") || strings.EqualFold(key, "subDir")
		if namesPath && value != "" && !variesByClaim.MatchString(value) {
			return key
		}
	}
	return ""
}

// Volume has the facts about a new volume. Zero values raise no objection.
type Volume struct {
	Member string
	// Kind is what Origin has derived. OldClass is the class of the old volume.
	Kind     model.ClaimIntent
	OldClass string
	// Class is its StorageClass, unless that is missing.
	Class                             model.StorageClass
	ClassMissing, NoAttributesClasses bool
	// Used is the space that the data takes. Needed is what must fit a new file system. Quota is the database's, if there are backups.
	Used, Needed, Quota int64
	// ExcludedNode is a node that must mount it, and that its class does not allow.
	ExcludedNode string
	// Shared names it and the old volume, if it exists and both are the same storage.
	Shared string
	// Workload is the StatefulSet or Etcd as arguments of kubectl, if the command has no flags for class and size. Intent is what is recorded there.
	Workload model.Key
	Intent   model.ClaimIntent
}

// Check is the gate.
func (v Volume) Check() *Objection {
	otherClass := v.request(model.ClaimIntent{StorageClass: "NAME"})
	switch class := v.Kind.StorageClass; {
	case v.Shared != "":
		return object(16, v1alpha1.TaskReasonSharedStorage, "volumes %s of %s are the same storage, so deleting one deletes both. "+
			"Use a StorageClass whose paths contain the volume's name%s", v.Shared, v.Member, otherClass)
	case v.ClassMissing:
		return object(16, v1alpha1.TaskReasonStorageClassMissing, "StorageClass %s does not exist%s", class, otherClass)
	case v.NoAttributesClasses:
		return object(16, v1alpha1.TaskReasonNotSupported, "this Kubernetes cluster has no VolumeAttributesClasses, which need version 1.34 or their "+
			"feature gate. Use a StorageClass with the same parameters instead")
	case v.Class.FixedPath != "" && class == v.OldClass:
		return object(16, v1alpha1.TaskReasonSharedStorage, "parameter %s of StorageClass %s would give the new volume of %s the directory of the old "+
			"volume. Use a StorageClass whose paths contain the volume's name%s", v.Class.FixedPath, class, v.Member, otherClass)
	case v.ExcludedNode != "":
		return object(16, v1alpha1.TaskReasonNoVolume, "the allowed topologies of the StorageClass exclude node %s, where the data of %s is copied; "+
			"choose a StorageClass that is available there, or move the members to other nodes with --method rejoin", v.ExcludedNode, v.Member)
	}
	if why := v.tooSmall(); why != "" {
		const gi = 1 << 30
		enough := (max(v.Used, v.Needed)*5/4/gi + 1) * gi
		return object(16, v1alpha1.TaskReasonTooSmall, "%s%s", why, v.request(model.ClaimIntent{Size: enough}))
	}
	return v.available()
}

func (v Volume) tooSmall() string {
	switch size := v.Kind.Size; {
	case size == 0:
	case v.Used > size:
		return fmt.Sprintf("%s uses %s, and the new volumes would have %s", v.Member, Bytes(v.Used), Bytes(size))
	case v.Needed > size-size/10: // a tenth is what ext4 and XFS take of small volumes
		return fmt.Sprintf("the database and the WAL of %s need %s on a new volume, but a volume of %s has less usable space", v.Member, Bytes(v.Needed), Bytes(size))
	case size < 3*v.Quota:
		return fmt.Sprintf("with backups a volume must have 3 times the database quota (gardener#11545): 3 times %s is more than %s", Bytes(v.Quota), Bytes(size))
	}
	return ""
}

// available objects if a class without a provisioner has no volume left.
func (v Volume) available() *Objection {
	switch largest, known := v.Class.Available.Get(); {
	case !v.Class.Static:
	case !known:
		return object(16, v1alpha1.TaskReasonNoVolume, "StorageClass %s has no provisioner, and the available volumes are unknown. "+
			"Allow the controller to list persistentvolumes", v.Class.Name)
	case largest < max(v.Kind.Size, 1):
		return object(16, v1alpha1.TaskReasonNoVolume, "StorageClass %s has no provisioner, and no available PersistentVolume of at least %s. "+
			"Create a PersistentVolume where the next member can run", v.Class.Name, Bytes(v.Kind.Size))
	}
	return nil
}

// request says how a command without flags for it gets another class or size, as the end of a message.
func (v Volume) request(change model.ClaimIntent) string {
	if v.Workload.Name == "" {
		return ""
	}
	intent := Origin{Asked: change, Intent: v.Intent}.Derive()
	return fmt.Sprintf(". To request other volumes, run: %s",
		advice.Kubectl("annotate --overwrite", v.Workload.Resource()).In(v.Workload.Namespace).With("", v1alpha1.AnnotationClaims+"="+intent.String()))
}

// Bytes writes a size as people do.
func Bytes(n int64) string {
	if n%1024 != 0 && n%1000 == 0 {
		return resource.NewQuantity(n, resource.DecimalSI).String()
	}
	return resource.NewQuantity(n, resource.BinarySI).String()
}
