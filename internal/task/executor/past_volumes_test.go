package executor

import (
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"slices"
	"time"

	jsonpatch "gopkg.in/evanphx/json-patch.v4"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/etcdmember/kubectl-etcdmember/test/kubetest"
)

// This file plays the storage driver and Kubernetes' volume controller for the restore model.

func (a *disasterAPI) volume(name string) *corev1.PersistentVolume {
	if i := slices.IndexFunc(a.volumes, func(pv corev1.PersistentVolume) bool { return pv.Name == name }); i >= 0 {
		return &a.volumes[i]
	}
	return nil
}

func (a *disasterAPI) claim(name string) *corev1.PersistentVolumeClaim {
	if i := slices.IndexFunc(a.claims, func(c corev1.PersistentVolumeClaim) bool { return c.Name == name }); i >= 0 {
		return &a.claims[i]
	}
	return nil
}

// answerVolume reads or patches a volume.
func (a *disasterAPI) answerVolume(r *http.Request, name string, notFound metav1.Status) any {
	pv := a.volume(name)
	if pv == nil {
		return notFound
	}
	if r.Method == http.MethodPatch {
		if err := patchVolume(pv, r); err != nil {
			a.t.Errorf("patching volume %s: %v", name, err)
		}
	}
	return pv
}

func patchVolume(pv *corev1.PersistentVolume, r *http.Request) error {
	body, err := io.ReadAll(r.Body)
	if err != nil {
		return err
	}
	document, _ := json.Marshal(pv)
	if r.Header.Get("Content-Type") == string(types.MergePatchType) {
		document, err = jsonpatch.MergePatch(document, body)
	} else if operations, invalid := jsonpatch.DecodePatch(body); invalid != nil {
		return invalid
	} else {
		document, err = operations.Apply(document)
	}
	if err != nil {
		return err
	}
	*pv = corev1.PersistentVolume{}
	return json.Unmarshal(document, pv)
}

// provision creates a PVC and its volume, and returns the volume's name.
func (a *disasterAPI) provision(meta metav1.ObjectMeta, policy corev1.PersistentVolumeReclaimPolicy) string {
	meta.Namespace, meta.UID, meta.CreationTimestamp = "ns", types.UID(a.newName("claim")), metav1.NewTime(a.clock)
	pv := kubetest.RetainedVolume(a.newName("pv"), meta.Name, meta.UID)
	pv.UID, pv.ResourceVersion, pv.CreationTimestamp = types.UID(pv.Name), "1", meta.CreationTimestamp
	pv.Spec.PersistentVolumeReclaimPolicy, pv.Status.Phase = policy, corev1.VolumeBound
	claim := kubetest.ClaimOfVolume(pv)
	claim.ObjectMeta = meta
	a.claims, a.volumes = append(a.claims, *claim), append(a.volumes, *pv)
	return pv.Name
}

// deleteClaim deletes a PVC, and then deletes or releases the volume.
func (a *disasterAPI) deleteClaim(name string) {
	pv := a.volume(a.claim(name).Spec.VolumeName)
	a.claims = slices.DeleteFunc(a.claims, func(c corev1.PersistentVolumeClaim) bool { return c.Name == name })
	a.release(pv)
	a.volumes = slices.DeleteFunc(a.volumes, func(o corev1.PersistentVolume) bool {
		return o.Status.Phase == corev1.VolumeReleased && o.Spec.PersistentVolumeReclaimPolicy == corev1.PersistentVolumeReclaimDelete
	})
}

func (a *disasterAPI) release(pv *corev1.PersistentVolume) {
	pv.Status.Phase, pv.Status.LastPhaseTransitionTime = corev1.VolumeReleased, &metav1.Time{Time: a.tick(time.Second)}
}

func (a *disasterAPI) tick(d time.Duration) time.Time {
	a.clock = a.clock.Add(d)
	return a.clock
}

func (a *disasterAPI) newName(prefix string) string {
	a.names++
	return fmt.Sprint(prefix, a.names)
}
