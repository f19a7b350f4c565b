package storage

import (
	"context"
	"fmt"
	"time"

	corev1 "k8s.io/api/core/v1"
	storagev1 "k8s.io/api/storage/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/sig-storage-lib-external-provisioner/v13/controller"
)

// A cloud's disk takes time to create, and must be attached to one node before a pod can mount the disk. The cloud driver is a CSI driver, so that
// Kubernetes' own controller decides when to attach and detach. The data is on the same loop devices as for the other classes.

// CloudDriver is the name of the CSI driver, and the provisioner of the StorageClasses that behave like a cloud's.
const CloudDriver = "disk.lab.etcdmember.local"

// The StorageClasses of the cloud driver.
const (
	CloudUsual = "lab-cloud-usual"
	CloudSlow  = "lab-cloud-slow"
)

// These parameters of a StorageClass are durations, such as "20s". A missing parameter means no delay.
const (
	provisionDelay = "provision"
	attachDelay    = "attach"
	detachDelay    = "detach"
	// deadNodeDelay replaces detachDelay for a node that is not ready.
	deadNodeDelay = "detachFromDeadNode"
)

// Delays are the times that the cloud driver takes.
type Delays struct{ Provision, Attach, Detach, DetachFromDeadNode time.Duration }

var (
	usualDelays = Delays{Provision: 10 * time.Second, Attach: 20 * time.Second, Detach: 20 * time.Second, DetachFromDeadNode: 20 * time.Second}
	slowDelays  = Delays{Provision: 10 * time.Second, Attach: 20 * time.Second, Detach: 20 * time.Second, DetachFromDeadNode: 6 * time.Minute}
)

// CloudClass returns a StorageClass with zonal volumes of the cloud driver.
func CloudClass(name string, d Delays) storagev1.StorageClass {
	return storagev1.StorageClass{
		Name: name, Provisioner: CloudDriver,
		VolumeBindingMode: new(storagev1.VolumeBindingWaitForFirstConsumer), ReclaimPolicy: new(corev1.PersistentVolumeReclaimDelete),
		Parameters: map[string]string{
			fsParameter: ext4, reachParameter: "zone", provisionDelay: d.Provision.String(), attachDelay: d.Attach.String(),
			detachDelay: d.Detach.String(), deadNodeDelay: d.DetachFromDeadNode.String(),
		},
	}
}

// CloudDriverObject tells Kubernetes that the driver's volumes need an attachment, and that the kubelet applies the fsGroup.
func CloudDriverObject() *storagev1.CSIDriver {
	return &storagev1.CSIDriver{
		Name: CloudDriver,
		Spec: storagev1.CSIDriverSpec{AttachRequired: new(true), FSGroupPolicy: new(storagev1.FileFSGroupPolicy)},
	}
}

// PathOf returns the directory with the files of a volume. It returns an empty string for a volume of an unknown kind.
func PathOf(pv *corev1.PersistentVolume) string {
	switch {
	case pv.Spec.Local != nil:
		return pv.Spec.Local.Path
	case pv.Spec.CSI != nil && pv.Spec.CSI.Driver == CloudDriver:
		return pv.Spec.CSI.VolumeHandle
	}
	return ""
}

// delayOf returns one of the delays in the parameters of a StorageClass, or in the attributes of a volume.
func delayOf(parameters map[string]string, name string) time.Duration {
	delay, _ := time.ParseDuration(parameters[name])
	return delay
}

// cloudVolumes provisions the volumes of the cloud driver.
type cloudVolumes struct{ loopVolumes }

// Provision creates a volume after the delay of its StorageClass.
func (v cloudVolumes) Provision(ctx context.Context, o controller.ProvisionOptions) (*corev1.PersistentVolume, controller.ProvisioningState, error) {
	time.Sleep(delayOf(o.StorageClass.Parameters, provisionDelay))
	pv, state, err := v.loopVolumes.Provision(ctx, o)
	if err == nil {
		pv.Spec.PersistentVolumeSource = corev1.PersistentVolumeSource{CSI: &corev1.CSIPersistentVolumeSource{
			Driver: CloudDriver, VolumeHandle: PathOf(pv), VolumeAttributes: o.StorageClass.Parameters,
		}}
	}
	return pv, state, err
}

// Delete removes a volume that is no longer attached.
func (v cloudVolumes) Delete(ctx context.Context, pv *corev1.PersistentVolume) error {
	attachments, err := v.client.StorageV1().VolumeAttachments().List(ctx, metav1.ListOptions{})
	if err != nil {
		return fmt.Errorf("listing the attachments of volume %s: %w", pv.Name, err)
	}
	for _, a := range attachments.Items {
		if name := a.Spec.Source.PersistentVolumeName; name != nil && *name == pv.Name {
			return fmt.Errorf("volume %s is still attached to node %s", pv.Name, a.Spec.NodeName)
		}
	}
	return v.loopVolumes.Delete(ctx, pv)
}
