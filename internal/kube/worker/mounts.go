package worker

import (
	"context"
	"fmt"
	"slices"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"

	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// AnnotationSingleMount, on a temporary PVC, records that a copier could not mount the member's volumes while the member was running.
const AnnotationSingleMount = "etcdmember.github.io/single-mount"

// singleMountDriver returns the name of a PVC's driver if the driver does not allow a second mount, and otherwise an empty string. pv is
// the PVC's volume, and may be nil.
func singleMountDriver(claim *corev1.PersistentVolumeClaim, pv *corev1.PersistentVolume) string {
	driver := claim.Annotations[safety.AnnotationProvisioner]
	if pv != nil && pv.Spec.CSI != nil {
		driver = pv.Spec.CSI.Driver
	}
	if !safety.MountsOnce(driver) {
		return ""
	}
	return driver
}

// Exclusive explains why a second pod cannot mount a PVC. It returns an empty string if no reason is known.
func Exclusive(claim *corev1.PersistentVolumeClaim, pv *corev1.PersistentVolume) string {
	if slices.Contains(claim.Spec.AccessModes, corev1.ReadWriteOncePod) {
		return "PVC " + claim.Name + " is ReadWriteOncePod"
	}
	if driver := singleMountDriver(claim, pv); driver != "" {
		return fmt.Sprintf("driver %s of PVC %s does not allow a second mount", driver, claim.Name)
	}
	return ""
}

// ReadExclusive reads the volume of a PVC, and returns the result of Exclusive. claim may be nil.
func (c *Client) ReadExclusive(ctx context.Context, claim *corev1.PersistentVolumeClaim) (string, error) {
	if claim == nil {
		return "", nil
	}
	pv, err := c.api.VisibleVolume(ctx, claim.Spec.VolumeName)
	return Exclusive(claim, pv), err
}

// avoidReadOnlyDevices clears readOnly in the PVC sources of drivers that do not allow a second mount, because LINSTOR would mark the device itself
// read-only. The mounts in the worker's container stay read-only.
func (c *Client) avoidReadOnlyDevices(ctx context.Context, pod *corev1.Pod) error {
	for _, v := range pod.Spec.Volumes {
		source := v.PersistentVolumeClaim
		if source == nil || !source.ReadOnly {
			continue
		}
		claim, err := c.api.FindClaim(ctx, pod.Namespace, source.ClaimName)
		if claim != nil {
			var pv *corev1.PersistentVolume
			pv, err = c.api.VisibleVolume(ctx, claim.Spec.VolumeName)
			source.ReadOnly = singleMountDriver(claim, pv) == ""
		}
		if err != nil && !apierrors.IsForbidden(err) {
			return err
		}
	}
	return nil
}

// LabelMeasures is a label of measuring pods. Its value names the member's pod whose volume is measured.
const LabelMeasures = "etcdmember.github.io/measures"

// OtherUsers returns, by PVC name, the scheduled pods that use a member's PVC and are not that member's pod. member maps PVC names to the
// names of the members' pods.
func OtherUsers(member map[string]string, pods []corev1.Pod) map[string]string {
	var users map[string]string
	for i := range pods {
		p := &pods[i]
		// Ignore the task's own pods, which are deleted before the PVC.
		own := p.Labels[v1alpha1.LabelComponent] == v1alpha1.ComponentCopy || p.Labels[LabelMeasures] != ""
		for _, v := range p.Spec.Volumes {
			if v.PersistentVolumeClaim == nil || p.Spec.NodeName == "" || own {
				continue
			}
			if claim := v.PersistentVolumeClaim.ClaimName; member[claim] != "" && member[claim] != p.Name {
				if users == nil {
					users = map[string]string{}
				}
				users[claim] = fmt.Sprintf("pod %s (%s)", p.Name, p.Status.Phase)
			}
		}
	}
	return users
}
