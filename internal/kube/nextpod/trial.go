// Package nextpod tries the replacement pod and the PVCs that a member would get after a stop. The gate for stopping a member uses the
// results (safety rule 23). A Trial changes nothing, and an ImageTester only creates and deletes idle pods.
package nextpod

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/rest"

	"github.com/etcdmember/kubectl-etcdmember/internal/kube/kubeclient"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/memberpods"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/statefulset"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// Trial runs the checks for one decision. Objects that the members share are read only once.
type Trial struct {
	API *kubeclient.Clients
	Set *statefulset.Manifest
	// Pods must include the members' pods and the task's pods.
	Pods []corev1.Pod
	// Task is the task's UID. It is empty for a plan, which is made with the user's identity.
	Task types.UID
	// PodsComeAndGo says that the task has just deleted pods, which a quota may still count.
	PodsComeAndGo bool

	files      *statefulset.ConfigMaps
	unresolved *unresolvedReferences
}

// Pod tries the replacement pod with the given name.
func (t *Trial) Pod(ctx context.Context, name string) (*model.NextPod, error) {
	next, err := t.Settings(ctx, name)
	if err == nil && t.unresolved == nil {
		t.unresolved, err = t.lookUp(ctx)
	}
	if err == nil {
		next.Missing, next.Unchecked = t.unresolved.missing, append(next.Unchecked, t.unresolved.unchecked...)
		err = t.admitPod(ctx, next, name)
	}
	if err != nil {
		return nil, fmt.Errorf("checking the replacement pod %s/%s: %w", t.Set.Set.Namespace, name, err)
	}
	return next, nil
}

func (t *Trial) admitPod(ctx context.Context, next *model.NextPod, name string) error {
	template, found, err := unstructured.NestedMap(t.Set.Object.Object, "spec", "template")
	if !found {
		return err
	}
	pod := &unstructured.Unstructured{Object: template}
	if err := memberpods.MakePod(pod, &t.Set.Set, name, t.Set.Set.Status.UpdateRevision); err != nil {
		return err
	}
	err = t.dryRunCreate(ctx, "pods", pod)
	if q, ok := kubeclient.ExceededQuota(err); ok && (t.PodsComeAndGo || q.CanFitWithout(t.freedByStop(name))) {
		return nil
	}
	return t.recordDryRun(next, "pods", err)
}

// freedByStop returns the quota usage of the member's pod and the task's pods, which all terminate before the replacement pod is created.
func (t *Trial) freedByStop(name string) (freed []corev1.ResourceList) {
	for i := range t.Pods {
		pod := &t.Pods[i]
		ofTask := slices.ContainsFunc(pod.OwnerReferences, func(o metav1.OwnerReference) bool { return o.UID == t.Task })
		if pod.Name == name || ofTask {
			freed = append(freed, PodUsage(pod))
		}
	}
	return freed
}

// Claim tries the PVC that replaces a member's PVC, and adds the result to next. The new PVC gets the volume of the temporary PVC standIn.
// If standIn is nil, the StatefulSet creates the new PVC from the template.
func (t *Trial) Claim(ctx context.Context, next *model.NextPod, name string, origin safety.ClaimOrigin, standIn *corev1.PersistentVolumeClaim) error {
	claim := safety.ClaimOrigin{Template: origin.Template}.Derive()
	if standIn != nil {
		claim = origin.Derive()
		claim.Spec = standIn.Spec
	}
	claim.Name, claim.OwnerReferences = name, nil // Owner references may require a permission on the owner.
	err := t.dryRunCreate(ctx, "persistentvolumeclaims", claim)
	if q, ok := kubeclient.ExceededQuota(err); ok && q.CanFitWithout([]corev1.ResourceList{claimUsage(origin.Old), claimUsage(standIn)}) {
		return nil
	}
	if err := t.recordDryRun(next, "persistentvolumeclaims", err); err != nil {
		return fmt.Errorf("checking the replacement PVC %s/%s: %w", t.Set.Set.Namespace, claim.Name, err)
	}
	return nil
}

// dryRunCreate creates an object as a dry run. Warnings are dropped, because they concern the user's manifest and not the task.
func (t *Trial) dryRunCreate(ctx context.Context, resource string, object any) error {
	body, err := json.Marshal(object)
	if err != nil {
		return err
	}
	return t.API.Core.RESTClient().Post().Namespace(t.Set.Set.Namespace).Resource(resource).Param("dryRun", metav1.DryRunAll).
		SetHeader("Content-Type", "application/json").Body(body).WarningHandlerWithContext(rest.NoWarnings{}).Do(ctx).Error()
}

// recordDryRun adds the result of a dry run to next. It returns only errors that say nothing about the object. A failed authorization and a denial
// by admission differ only in the API server's wording.
func (t *Trial) recordDryRun(next *model.NextPod, resource string, err error) error {
	var status apierrors.APIStatus
	if !errors.As(err, &status) {
		return err
	}
	says := func(words string) bool { return strings.Contains(status.Status().Message, words) }
	// A policy, or a proxy in front of the API server, may deny a user's request but allow the same request from a controller.
	personal := kubeclient.IsDenied(err) || (apierrors.IsForbidden(err) && !says(`" is forbidden: `))
	switch unchecked := "the admission of " + resource; {
	case apierrors.IsAlreadyExists(err): // Admission runs before the check for existence.
	case apierrors.HasStatusCause(err, corev1.NamespaceTerminatingCause): // The task ends anyway.
	case says("cannot create resource"):
		next.Unchecked = append(next.Unchecked, unchecked+" (no permission to create them)")
	case says("does not support dry run"), says("status unknown for quota"), apierrors.IsMethodNotSupported(err), t.Task == "" && personal:
		next.Unchecked = append(next.Unchecked, unchecked+" ("+err.Error()+")")
	case kubeclient.IsRefusal(err), apierrors.IsBadRequest(err), says("failed calling webhook"):
		next.Denied = cmp.Or(next.Denied, err.Error())
	default:
		return err
	}
	return nil
}
