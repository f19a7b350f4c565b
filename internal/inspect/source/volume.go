package source

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

type claimObject struct {
	Metadata objectMeta `json:"metadata"`
	Spec     lax[struct {
		StorageClassName lax[string]   `json:"storageClassName"`
		AttributesClass  lax[string]   `json:"volumeAttributesClassName"`
		VolumeName       lax[string]   `json:"volumeName"`
		AccessModes      lax[[]string] `json:"accessModes"`
		DataSource       lax[struct{}] `json:"dataSource"`
		Resources        lax[struct {
			Requests lax[struct {
				Storage lax[size] `json:"storage"`
			}] `json:"requests"`
		}] `json:"resources"`
	}] `json:"spec"`
	Status lax[struct {
		Phase             lax[string]           `json:"phase"`
		Conditions        lax[[]lax[condition]] `json:"conditions"`
		CurrentAttributes lax[string]           `json:"currentVolumeAttributesClassName"`
		Modify            lax[struct {
			Status lax[string] `json:"status"`
			Target lax[string] `json:"targetVolumeAttributesClassName"`
		}] `json:"modifyVolumeStatus"`
		Allocated lax[struct {
			Storage lax[string] `json:"storage"`
		}] `json:"allocatedResourceStatuses"`
		Capacity lax[struct {
			Storage lax[size] `json:"storage"`
		}] `json:"capacity"`
	}] `json:"status"`
}

// finalizerInUse is the finalizer on every PVC that delays deletion until no pod uses the PVC.
const finalizerInUse = "kubernetes.io/pvc-protection"

func (o *claimObject) claim() model.Claim {
	spec, st := o.Spec.Value, o.Status.Value
	c := model.Claim{
		Name: o.Metadata.Name.Value, UID: o.Metadata.UID.Value, Phase: st.Phase.Value, Volume: spec.VolumeName.Value,
		StorageClass: spec.StorageClassName.Value, AttributesClass: spec.AttributesClass.Value, CurrentAttributesClass: st.CurrentAttributes.Value,
		Requested: int64(spec.Resources.Value.Requests.Value.Storage.Value), Capacity: int64(st.Capacity.Value.Storage.Value),
		Created: time.Time(o.Metadata.CreationTimestamp.Value), Deleting: time.Time(o.Metadata.DeletionTimestamp.Value),
		RestoredBy: o.Metadata.Annotations.Value[v1alpha1.AnnotationRestoredBy],
	}
	c.Prefilled = spec.DataSource.OK || o.Metadata.Labels.Value["velero.io/restore-name"] != ""
	c.ProvisionedEmpty = c.Volume == "pvc-"+c.UID && !c.Prefilled // Provisioners name a volume after the PVC that requests it.
	c.Driver = o.Metadata.Annotations.Value[safety.AnnotationProvisioner]
	c.SingleMount = slices.Contains(spec.AccessModes.Value, "ReadWriteOncePod") || safety.MountsOnce(c.Driver)
	if filled, ok := safety.FilledOf(o.Metadata.Annotations.Value, c.Volume); ok {
		c.FilledBy, c.DataSince = filled.Task, filled.Since
	}
	for _, l := range st.Conditions.Value {
		if l.Value.Status != "True" {
			continue
		}
		switch l.Value.Type {
		case "Resizing":
			c.Resizing = true
		case "FileSystemResizePending":
			c.NeedsPod, c.NeedsPodSince = true, time.Time(l.Value.LastTransitionTime.Value)
		case "ControllerResizeError", "NodeResizeError", "ModifyVolumeError":
			c.ResizeFailed = cmp.Or(l.Value.Message.Value, l.Value.Type)
		}
	}
	for _, f := range o.Metadata.Finalizers.Value {
		if f != finalizerInUse {
			c.Finalizer = f
		}
	}
	switch modify := st.Modify.Value; {
	case cmp.Or(modify.Target.Value, c.AttributesClass) != c.AttributesClass: // The status is about an earlier request.
	case modify.Status.Value == "InProgress":
		c.Resizing = c.Resizing || c.ResizeFailed == "" // After an error, the task must be able to request another class.
	case modify.Status.Value == "Infeasible":
		c.ResizeFailed = cmp.Or(c.ResizeFailed, "the storage driver can't give the volume the attributes of class "+c.AttributesClass)
	case modify.Status.Value == "Pending":
		c.ResizeFailed = cmp.Or(c.ResizeFailed, "the change is Pending, which usually means that VolumeAttributesClass "+c.AttributesClass+" does not exist")
	}
	if a := st.Allocated.Value.Storage.Value; strings.HasSuffix(a, "Infeasible") {
		c.ResizeFailed = cmp.Or(c.ResizeFailed, a)
	}
	return c
}

// volumeObject is a PersistentVolume.
type volumeObject struct {
	Metadata objectMeta `json:"metadata"`
	Spec     lax[struct {
		ReclaimPolicy lax[string] `json:"persistentVolumeReclaimPolicy"`
		Capacity      lax[struct {
			Storage lax[size] `json:"storage"`
		}] `json:"capacity"`
		CSI lax[struct {
			Driver       lax[string] `json:"driver"`
			VolumeHandle lax[string] `json:"volumeHandle"`
		}] `json:"csi"`
		ClaimRef lax[struct {
			Namespace lax[string] `json:"namespace"`
			Name      lax[string] `json:"name"`
		}] `json:"claimRef"`
		NodeAffinity lax[nodeAffinity] `json:"nodeAffinity"`
	}] `json:"spec"`
	Status lax[struct {
		Phase   lax[string]  `json:"phase"`
		Message lax[string]  `json:"message"`
		Since   lax[instant] `json:"lastPhaseTransitionTime"`
	}] `json:"status"`
}

// driver returns the volume's CSI driver, which may have taken over from a driver that was built into Kubernetes. It returns an empty string if
// there is none.
func (o *volumeObject) driver() string {
	return cmp.Or(o.Spec.Value.CSI.Value.Driver.Value, o.Metadata.Annotations.Value["pv.kubernetes.io/migrated-to"])
}

// nodeAffinity says on which nodes a volume can be used.
type nodeAffinity struct {
	Required lax[struct {
		Terms lax[[]lax[struct {
			Expressions lax[[]lax[struct {
				Key      lax[string]   `json:"key"`
				Operator lax[string]   `json:"operator"`
				Values   lax[[]string] `json:"values"`
			}]] `json:"matchExpressions"`
		}]] `json:"nodeSelectorTerms"`
	}] `json:"required"`
}

// place describes the nodes that can use a volume, as a node label and the allowed values.
type place struct {
	label  string
	values []string
}

func (o *volumeObject) place() place { return o.Spec.Value.NodeAffinity.Value.place() }

// place returns where the volume can be used, or the zero value if no restriction is known.
func (a *nodeAffinity) place() place {
	terms := a.Required.Value.Terms.Value
	if len(terms) != 1 {
		return place{}
	}
	var found place
	for _, e := range terms[0].Value.Expressions.Value {
		if e.Value.Operator.Value != "In" || len(e.Value.Values.Value) == 0 {
			continue
		}
		if p := (place{e.Value.Key.Value, e.Value.Values.Value}); found.label == "" || p.isNode() {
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
