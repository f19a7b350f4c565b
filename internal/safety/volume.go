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

// A new volume has the settings of the old volume, except for what the user changes (RuleKeepVolumeSettings). Origin and ClaimOrigin derive
// the settings, and Volume checks them.

// Origin lists the sources for the classes and the size of a new volume, in order of precedence. Empty fields are ignored.
type Origin struct {
	Asked, Intent, Old, Template model.ClaimIntent
	// Peers is the size of the other members' largest corresponding PVC, if the data comes from those members.
	Peers int64
}

// Derive returns the classes and the size.
func (o Origin) Derive() model.ClaimIntent {
	to := model.ClaimIntent{
		StorageClass:    cmp.Or(o.Asked.StorageClass, o.Intent.StorageClass, o.Old.StorageClass, o.Template.StorageClass),
		AttributesClass: cmp.Or(o.Asked.AttributesClass, o.Intent.AttributesClass),
		Size:            o.size(),
	}
	if was := cmp.Or(o.Old, o.Template); was.StorageClass == to.StorageClass { // An attributes class belongs to one driver.
		to.AttributesClass = cmp.Or(to.AttributesClass, was.AttributesClass)
	}
	return to
}

// size returns the size of the new volume, which shrinks only on request. A template that is larger than the PVC takes precedence, because
// the template was enlarged for new volumes.
func (o Origin) size() int64 {
	ownSize := o.Old.Size > 0 && o.Old.Size != o.Template.Size
	switch {
	case o.Asked.Size > 0:
		return o.Asked.Size
	case ownSize:
		return max(o.Old.Size, cmp.Or(o.Intent.Size, o.Template.Size))
	}
	// The PVC is lost, or the StatefulSet may have created the PVC in place of a lost PVC.
	return cmp.Or(o.Intent.Size, max(o.Template.Size, o.Peers))
}

// ClaimOrigin is an Origin with whole PVCs. Old and Template may be nil.
type ClaimOrigin struct {
	Asked, Intent model.ClaimIntent
	Old, Template *corev1.PersistentVolumeClaim
	Peers         int64
}

// Derive returns the new PVC, without a name. The PVC does not name a volume, a node or a data source.
func (o ClaimOrigin) Derive() *corev1.PersistentVolumeClaim {
	template := cmp.Or(o.Template, &corev1.PersistentVolumeClaim{})
	origin, was := Origin{Asked: o.Asked, Intent: o.Intent, Template: KindOf(template), Peers: o.Peers}, template.DeepCopy()
	if o.Old != nil && o.Old.Status.Phase != corev1.ClaimPending { // The settings of a PVC that never got a volume may be wrong.
		origin.Old, was = KindOf(o.Old), o.Old.DeepCopy()
	}
	kind := origin.Derive()
	claim := &corev1.PersistentVolumeClaim{Spec: corev1.PersistentVolumeClaimSpec{
		AccessModes: was.Spec.AccessModes, VolumeMode: was.Spec.VolumeMode, StorageClassName: was.Spec.StorageClassName, Resources: was.Spec.Resources,
	}}
	claim.Labels, claim.OwnerReferences = labels.Merge(template.Labels, was.Labels), was.OwnerReferences
	claim.Annotations = labels.Merge(template.Annotations, was.Annotations)
	maps.DeleteFunc(claim.Annotations, func(key, _ string) bool { return isVolumeStateKey(key) })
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
	if kind.StorageClass == KindOf(was).StorageClass { // A selector applies to the volumes of one class, and provisioners reject selectors.
		claim.Spec.Selector = was.Spec.Selector
	}
	return claim
}

// KindOf returns the classes and the size that a PVC requests.
func KindOf(claim *corev1.PersistentVolumeClaim) model.ClaimIntent {
	return model.ClaimIntent{
		StorageClass:    cmp.Or(claim.Annotations[corev1.BetaStorageClassAnnotation], ptr.Deref(claim.Spec.StorageClassName, "")),
		AttributesClass: ptr.Deref(claim.Spec.VolumeAttributesClassName, ""), Size: claim.Spec.Resources.Requests.Storage().Value(),
	}
}

// isVolumeStateKey reports whether an annotation of a PVC only describes the current volume, and requests nothing.
func isVolumeStateKey(key string) bool {
	return isInDomain(key, "pv.kubernetes.io", "volume.kubernetes.io", "volume.beta.kubernetes.io", "storage.kubernetes.io", "etcdmember.github.io")
}

// isTrackingKey reports whether a tool recognizes its own objects by a label or annotation.
func isTrackingKey(key string) bool {
	return slices.Contains([]string{"app.kubernetes.io/instance", v1alpha1.LabelPartOf, v1alpha1.LabelManagedBy}, key) ||
		isInDomain(key, "argoproj.io", "fluxcd.io", "helm.sh", "k14s.io", "resources.gardener.cloud", "kubectl.kubernetes.io", "applyset.kubernetes.io")
}

func isInDomain(key string, domains ...string) bool {
	domain, _, _ := strings.Cut(key, "/")
	return slices.ContainsFunc(domains, func(d string) bool { return strings.HasSuffix("."+domain, "."+d) })
}

// StandIn returns the temporary PVC for which the volume of a derived PVC is provisioned. Labels and annotations are kept, because
// provisioners read them, for example to enable encryption. Keys are removed if they would make the temporary PVC look like a member's PVC,
// or would make a GitOps tool prune the temporary PVC.
func StandIn(claim *corev1.PersistentVolumeClaim, own metav1.ObjectMeta, ofMembers map[string]string) *corev1.PersistentVolumeClaim {
	claim = claim.DeepCopy()
	maps.DeleteFunc(claim.Labels, func(key, _ string) bool { return labels.Set(ofMembers).Has(key) || isTrackingKey(key) })
	maps.DeleteFunc(claim.Annotations, func(key, _ string) bool { return isTrackingKey(key) })
	own.Labels, own.Annotations = labels.Merge(claim.Labels, own.Labels), labels.Merge(claim.Annotations, own.Annotations)
	claim.ObjectMeta = own
	return claim
}

// Undone says which settings, other than size and classes, would be lost if the StatefulSet recreated the PVC. The argument old is the
// PVC's volume. Undone returns an empty string if nothing would be lost.
func (o ClaimOrigin) Undone(old *corev1.PersistentVolume) string {
	want, got := o.Derive(), ClaimOrigin{Template: o.Template}.Derive()
	lost := slices.Concat(listLostKeys("label", want.Labels, got.Labels), listLostKeys("annotation", want.Annotations, got.Annotations))
	if want.Spec.Selector != nil && !equality.Semantic.DeepEqual(want.Spec.Selector, got.Spec.Selector) {
		lost = append(lost, "its selector")
	}
	if !slices.Equal(want.Spec.AccessModes, got.Spec.AccessModes) {
		lost = append(lost, "its access modes")
	}
	switch {
	case len(lost) > 0:
		return "would lose " + strings.Join(lost, ", ")
	case old != nil && old.Spec.StorageClassName == KindOf(want).StorageClass && isProvisionedByClaimName(old, o.Old):
		return "would get the storage of its old volume " + old.Name + ", which is named after the PVC"
	}
	return ""
}

func listLostKeys(kind string, want, got map[string]string) (lost []string) {
	for _, key := range slices.Sorted(maps.Keys(want)) {
		// etcd-druid before 0.23 and Velero's restores leave labels that request nothing.
		leftOver := key == "instance" || key == "name" || isInDomain(key, "velero.io")
		if value, ok := got[key]; (!ok || value != want[key]) && !isTrackingKey(key) && !leftOver {
			lost = append(lost, kind+" "+key)
		}
	}
	return lost
}

// isProvisionedByClaimName reports whether a provisioner has named a volume's storage after the PVC, without any unique part.
func isProvisionedByClaimName(pv *corev1.PersistentVolume, claim *corev1.PersistentVolumeClaim) bool {
	at := storageOf(pv)
	name := cmp.Or(at.dir, at.handle)
	return pv.Annotations["pv.kubernetes.io/provisioned-by"] != "" && strings.Contains(name, claim.Name) && !strings.Contains(name, pv.Name)
}

// variesByClaim matches the placeholders for the name or UID of a PVC or volume.
var variesByClaim = regexp.MustCompile(`(?i)\bpvc?\.?(metadata\.|objectmeta\.)?(name|uid)\b`)

// FixedPath returns the parameter that makes a StorageClass give a PVC and its temporary PVC the same directory, or an empty string.
func FixedPath(parameters map[string]string) string {
	for key, value := range parameters {
		namesPath := strings.EqualFold(key, "pathPattern") || strings.EqualFold(key, "subDir")
		if namesPath && value != "" && !variesByClaim.MatchString(value) {
			return key
		}
	}
	return ""
}

// Volume contains the facts about a new volume. Zero values pass every check.
type Volume struct {
	Member string
	// Kind is what Origin has derived. OldClass is the class of the old volume.
	Kind     model.ClaimIntent
	OldClass string
	// Class is the new volume's StorageClass, unless ClassMissing is true.
	Class                             model.StorageClass
	ClassMissing, NoAttributesClasses bool
	// AttributesClass is the VolumeAttributesClass that the user has named. Driver is the driver that must apply that class.
	AttributesClass model.AttributesClass
	Driver          string
	// NeedsCSI is true if the volume must get a VolumeAttributesClass, but is not a CSI volume.
	NeedsCSI bool
	// Used is the space that the data occupies. Needed is the space that a new file system must offer. Quota is the database's quota, and
	// is set only if the cluster has backups.
	Used, Needed, Quota int64
	// ExcludedNode is a node that must mount the volume, but that the StorageClass does not allow.
	ExcludedNode string
	// Shared names the new and the old volume, if both exist and use the same storage.
	Shared string
	// Workload names the StatefulSet or Etcd resource, if the command has no flags for class and size. Intent is the class and size that
	// are recorded on that object.
	Workload model.Key
	Intent   model.ClaimIntent
}

// Check returns nil if the new volume can be provisioned, has its own storage, and is large enough.
func (v Volume) Check() *Objection {
	otherClass := v.adviseOtherVolumes(model.ClaimIntent{StorageClass: "NAME"})
	switch class := v.Kind.StorageClass; {
	case v.Shared != "":
		return newObjection(RuleKeepVolumeSettings, v1alpha1.TaskReasonSharedStorage, "volumes %s of %s are the same storage, so deleting one deletes both. "+
			"Use a StorageClass whose paths contain the volume's name%s", v.Shared, v.Member, otherClass)
	case v.ClassMissing:
		return newObjection(RuleKeepVolumeSettings, v1alpha1.TaskReasonStorageClassMissing, "StorageClass %s does not exist%s",
			class, cmp.Or(otherClass, ". Create the StorageClass, or correct the name"))
	case v.NoAttributesClasses:
		return newObjection(RuleKeepVolumeSettings, v1alpha1.TaskReasonNotSupported,
			"this Kubernetes cluster has no VolumeAttributesClasses, which need version 1.34 or their "+
				"feature gate. Use a StorageClass with the same parameters instead")
	case v.AttributesClass.Missing:
		return newObjection(RuleKeepVolumeSettings, v1alpha1.TaskReasonWrongAttributesClass,
			"VolumeAttributesClass %s does not exist. Create the class, or correct the name", v.AttributesClass.Name)
	case v.NeedsCSI:
		return newObjection(RuleKeepVolumeSettings, v1alpha1.TaskReasonWrongAttributesClass,
			"the volume of %s cannot get VolumeAttributesClass %s, because a built-in provisioner creates no CSI volumes. "+
				"Use a StorageClass whose provisioner is a CSI driver%s",
			v.Member, v.Kind.AttributesClass, cmp.Or(otherClass, ", and name that class with --storage-class"))
	case v.hasOtherDriverThanAttributes():
		return newObjection(RuleKeepVolumeSettings, v1alpha1.TaskReasonWrongAttributesClass,
			"VolumeAttributesClass %s is for driver %s, but the volume of %s needs a class for driver %s. Choose such a class",
			v.AttributesClass.Name, v.AttributesClass.Driver, v.Member, v.Driver)
	case v.Class.FixedPath != "" && class == v.OldClass:
		return newObjection(RuleKeepVolumeSettings, v1alpha1.TaskReasonSharedStorage,
			"parameter %s of StorageClass %s would give the new volume of %s the directory of the old "+
				"volume. Use a StorageClass whose paths contain the volume's name%s", v.Class.FixedPath, class, v.Member, otherClass)
	case v.ExcludedNode != "":
		return newObjection(RuleKeepVolumeSettings, v1alpha1.TaskReasonNoVolume,
			"the allowed topologies of the StorageClass exclude node %s, where the data of %s is copied. "+
				"Choose a StorageClass that is available there", v.ExcludedNode, v.Member)
	}
	if why := v.explainTooSmall(); why != "" {
		const gi = 1 << 30
		enough := (max(v.Used, v.Needed)*5/4/gi + 1) * gi
		return newObjection(RuleKeepVolumeSettings, v1alpha1.TaskReasonTooSmall, "%s%s", why,
			cmp.Or(v.adviseOtherVolumes(model.ClaimIntent{Size: enough}), ". Request a larger size"))
	}
	return v.checkStaticVolumeAvailable()
}

// hasOtherDriverThanAttributes is false if a driver is unknown.
func (v Volume) hasOtherDriverThanAttributes() bool {
	isKnown := v.Driver != "" && v.Driver != NoProvisioner && v.AttributesClass.Driver != ""
	return isKnown && v.Driver != v.AttributesClass.Driver
}

// NoProvisioner is the provisioner of a StorageClass whose volumes an administrator creates.
const NoProvisioner = "kubernetes.io/no-provisioner"

// IsBuiltIn reports whether a provisioner is part of Kubernetes. Its volumes have no spec.csi, even if a CSI driver does the work.
func IsBuiltIn(provisioner string) bool {
	return strings.HasPrefix(provisioner, "kubernetes.io/") && provisioner != NoProvisioner
}

func (v Volume) explainTooSmall() string {
	switch size := v.Kind.Size; {
	case size == 0:
	case v.Used > size:
		return fmt.Sprintf("%s uses %s, and the new volumes would have %s", v.Member, wholeMebibytes(v.Used), Bytes(size))
	case v.Needed > size-size/10: // ext4 and XFS use about a tenth of a small volume.
		return fmt.Sprintf("the database and the WAL of %s need %s on a new volume, but a volume of %s has less usable space", v.Member, wholeMebibytes(v.Needed), Bytes(size))
	case size < 3*v.Quota:
		return fmt.Sprintf("with backups a volume must have 3 times the database quota (gardener#11545): 3 times %s is more than %s", Bytes(v.Quota), Bytes(size))
	}
	return ""
}

// FullLog is the size of a WAL that has fully grown. etcd keeps five segments, and preallocates a sixth.
const FullLog = 6 * 64 << 20

// SizeForFullLog returns the size of a volume that holds a fully grown WAL, and the database during a defragmentation. It allows a tenth for the file
// system.
func SizeForFullLog(database int64) int64 { return (FullLog + 2*database) * 10 / 9 }

// checkStaticVolumeAvailable fails if a StorageClass without a provisioner has no suitable volume left.
func (v Volume) checkStaticVolumeAvailable() *Objection {
	switch largest, known := v.Class.Available.Get(); {
	case !v.Class.Static:
	case !known:
		return newObjection(RuleKeepVolumeSettings, v1alpha1.TaskReasonNoVolume, "StorageClass %s has no provisioner, and the available volumes are unknown. "+
			"Allow the controller to list persistentvolumes", v.Class.Name)
	case largest < max(v.Kind.Size, 1):
		return newObjection(RuleKeepVolumeSettings, v1alpha1.TaskReasonNoVolume, "StorageClass %s has no provisioner, and no available PersistentVolume of at least %s. "+
			"Create a PersistentVolume where the next member can run", v.Class.Name, Bytes(v.Kind.Size))
	}
	return nil
}

// adviseOtherVolumes tells the user how to request another class or size, if the command has no flags for that. The text is appended to a message.
func (v Volume) adviseOtherVolumes(change model.ClaimIntent) string {
	if v.Workload.Name == "" {
		return ""
	}
	intent := Origin{Asked: change, Intent: v.Intent}.Derive()
	return fmt.Sprintf(". To request other volumes, run: %s",
		advice.Kubectl("annotate --overwrite", v.Workload.Resource()).In(v.Workload.Namespace).With("", v1alpha1.AnnotationClaims+"="+intent.String()))
}

// Bytes formats a size as a Kubernetes quantity.
func Bytes(n int64) string { return Quantity(n).String() }

// Quantity returns a size in the unit in which a person would have written the size, such as 25G or 25Gi.
func Quantity(n int64) *resource.Quantity {
	binary, decimal := resource.NewQuantity(n, resource.BinarySI), resource.NewQuantity(n, resource.DecimalSI)
	// A round decimal size can be a multiple of 1024 too. For example, 10G is 9765625Ki.
	isRound := n%1_000_000 == 0 && len(decimal.String()) < len(binary.String())
	if isRound || (n%1024 != 0 && n%1000 == 0) {
		return decimal
	}
	return binary
}

// wholeMebibytes formats a measured size, rounded up so that the size is easy to compare with a request.
func wholeMebibytes(n int64) string {
	const mib = 1 << 20
	return Bytes((n + mib - 1) / mib * mib)
}
