package source

import (
	"cmp"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/utils/ptr"

	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

type claimObject struct {
	Metadata objectMeta                                  `json:"metadata"`
	Spec     lenient[corev1.PersistentVolumeClaimSpec]   `json:"spec"`
	Status   lenient[corev1.PersistentVolumeClaimStatus] `json:"status"`
}

// finalizerInUse is the finalizer on every PVC that delays deletion until no pod uses the PVC.
const finalizerInUse = "kubernetes.io/pvc-protection"

func (o *claimObject) claim() model.Claim {
	spec, st := o.Spec.Value, o.Status.Value
	c := model.Claim{
		Name: o.Metadata.Name.Value, UID: o.Metadata.UID.Value, Phase: string(st.Phase), Volume: spec.VolumeName,
		StorageClass: ptr.Deref(spec.StorageClassName, ""), AttributesClass: ptr.Deref(spec.VolumeAttributesClassName, ""),
		CurrentAttributesClass: ptr.Deref(st.CurrentVolumeAttributesClassName, ""),
		Requested:              spec.Resources.Requests.Storage().Value(), Capacity: st.Capacity.Storage().Value(),
		Created: time.Time(o.Metadata.CreationTimestamp.Value), Deleting: time.Time(o.Metadata.DeletionTimestamp.Value),
		RestoredBy: o.Metadata.Annotations.Value[v1alpha1.AnnotationRestoredBy],
	}
	c.Prefilled = spec.DataSource != nil || o.Metadata.Labels.Value["velero.io/restore-name"] != ""
	c.ProvisionedEmpty = c.Volume == "pvc-"+c.UID && !c.Prefilled // Provisioners name a volume after the PVC that requests it.
	c.Driver = o.Metadata.Annotations.Value[safety.AnnotationProvisioner]
	c.SingleMount = slices.Contains(spec.AccessModes, corev1.ReadWriteOncePod) || safety.MountsOnce(c.Driver)
	if filled, ok := safety.FilledOf(o.Metadata.Annotations.Value, c.Volume); ok {
		c.FilledBy, c.DataSince = filled.Task, filled.Since
	}
	for _, l := range st.Conditions {
		if l.Status != "True" {
			continue
		}
		switch l.Type {
		case "Resizing":
			c.Resizing = true
		case "FileSystemResizePending":
			c.NeedsPod, c.NeedsPodSince = true, l.LastTransitionTime.Time
		case "ControllerResizeError", "NodeResizeError", "ModifyVolumeError":
			c.ResizeFailed = cmp.Or(l.Message, string(l.Type))
		default:
		}
	}
	for _, f := range o.Metadata.Finalizers.Value {
		if f != finalizerInUse {
			c.Finalizer = f
		}
	}
	switch modify := ptr.Deref(st.ModifyVolumeStatus, corev1.ModifyVolumeStatus{}); {
	case cmp.Or(modify.TargetVolumeAttributesClassName, c.AttributesClass) != c.AttributesClass: // The status is about an earlier request.
	case modify.Status == "InProgress":
		c.Resizing = c.Resizing || c.ResizeFailed == "" // After an error, the task must be able to request another class.
	case modify.Status == "Infeasible":
		c.ResizeFailed = cmp.Or(c.ResizeFailed, "the storage driver can't give the volume the attributes of class "+c.AttributesClass)
	case modify.Status == "Pending":
		c.ResizeFailed = cmp.Or(c.ResizeFailed, "the change is Pending, which usually means that VolumeAttributesClass "+c.AttributesClass+" does not exist")
	}
	if a := string(st.AllocatedResourceStatuses[corev1.ResourceStorage]); strings.HasSuffix(a, "Infeasible") {
		c.ResizeFailed = cmp.Or(c.ResizeFailed, a)
	}
	return c
}

// volumeObject is a PersistentVolume.
type volumeObject struct {
	Metadata objectMeta                             `json:"metadata"`
	Spec     lenient[corev1.PersistentVolumeSpec]   `json:"spec"`
	Status   lenient[corev1.PersistentVolumeStatus] `json:"status"`
}

// csi returns the zero value if the volume is not a CSI volume.
func (o *volumeObject) csi() corev1.CSIPersistentVolumeSource {
	return ptr.Deref(o.Spec.Value.CSI, corev1.CSIPersistentVolumeSource{})
}

// driver returns the volume's CSI driver, which may have taken over from a driver that was built into Kubernetes. It returns an empty string if
// there is none.
func (o *volumeObject) driver() string {
	return cmp.Or(o.csi().Driver, o.Metadata.Annotations.Value["pv.kubernetes.io/migrated-to"])
}

// place describes the nodes that can use a volume, as a node label and the allowed values.
type place struct {
	label  string
	values []string
}

// place returns where the volume can be used, or the zero value if no restriction is known.
func (o *volumeObject) place() place {
	affinity := o.Spec.Value.NodeAffinity
	if affinity == nil || affinity.Required == nil || len(affinity.Required.NodeSelectorTerms) != 1 {
		return place{}
	}
	var found place
	for _, e := range affinity.Required.NodeSelectorTerms[0].MatchExpressions {
		if e.Operator != "In" || len(e.Values) == 0 {
			continue
		}
		if p := (place{e.Key, e.Values}); found.label == "" || p.isNode() {
			found = p
		}
	}
	return found
}

// isNode reports whether the place is a single node. Drivers for local volumes identify the node with their own labels.
func (p place) isNode() bool {
	_, name, _ := strings.Cut(p.label, "/")
	return len(p.values) == 1 && (name == "hostname" || name == "node" || name == "nodename")
}
