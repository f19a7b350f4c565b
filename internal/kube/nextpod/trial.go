// Package nextpod tries the pod and the claims that a member would get after a stop, for the gate that stops members (safety rule 23).
// A Trial changes nothing, and an ImageTester only creates and deletes idle pods.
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

// Trial tries for one decision, and reads what the members share only once.
type Trial struct {
	API *kubeclient.Clients
	Set *statefulset.Manifest
	// Pods include those of the members and of the task.
	Pods []corev1.Pod
	// Task is empty for a plan, which is made with a user's identity.
	Task types.UID
	// PodsComeAndGo says that the task has just deleted pods, which a quota may still count.
	PodsComeAndGo bool

	files *statefulset.ConfigMaps
	needs *needs
}

// Pod tries the next pod of that name.
func (t *Trial) Pod(ctx context.Context, name string) (*model.NextPod, error) {
	next, err := t.Settings(ctx, name)
	if err == nil && t.needs == nil {
		t.needs, err = t.lookUp(ctx)
	}
	if err == nil {
		next.Missing, next.Unchecked = t.needs.missing, append(next.Unchecked, t.needs.unchecked...)
		err = t.admitPod(ctx, next, name)
	}
	if err != nil {
		return nil, fmt.Errorf("trying the next pod %s/%s: %w", t.Set.Set.Namespace, name, err)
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
	err = t.create(ctx, "pods", pod)
	if q, ok := exceededQuota(err); ok && (t.PodsComeAndGo || q.fitsWithout(t.freedByStop(name))) {
		return nil
	}
	return t.judge(next, "pods", err)
}

// freedByStop is the usage of the member's own pod and of the task's, which end before the next one is created.
func (t *Trial) freedByStop(name string) (freed []corev1.ResourceList) {
	for i := range t.Pods {
		pod := &t.Pods[i]
		ofTask := slices.ContainsFunc(pod.OwnerReferences, func(o metav1.OwnerReference) bool { return o.UID == t.Task })
		if pod.Name == name || ofTask {
			freed = append(freed, podUsage(pod))
		}
	}
	return freed
}

// Claim tries the claim that takes the place of a member's, and adds the result to next. It gets the volume of its stand-in. Without one,
// the StatefulSet creates it from the template.
func (t *Trial) Claim(ctx context.Context, next *model.NextPod, name string, origin safety.ClaimOrigin, standIn *corev1.PersistentVolumeClaim) error {
	claim := safety.ClaimOrigin{Template: origin.Template}.Derive()
	if standIn != nil {
		claim = origin.Derive()
		claim.Spec = standIn.Spec
	}
	claim.Name, claim.OwnerReferences = name, nil // they may require a right to the owner
	err := t.create(ctx, "persistentvolumeclaims", claim)
	if q, ok := exceededQuota(err); ok && q.fitsWithout([]corev1.ResourceList{claimUsage(origin.Old), claimUsage(standIn)}) {
		return nil
	}
	if err := t.judge(next, "persistentvolumeclaims", err); err != nil {
		return fmt.Errorf("trying the next claim %s/%s: %w", t.Set.Set.Namespace, claim.Name, err)
	}
	return nil
}

// create is a dry run. Its warnings are about the user's manifest, and not about the task.
func (t *Trial) create(ctx context.Context, resource string, object any) error {
	body, err := json.Marshal(object)
	if err != nil {
		return err
	}
	return t.API.Core.RESTClient().Post().Namespace(t.Set.Set.Namespace).Resource(resource).Param("dryRun", metav1.DryRunAll).
		SetHeader("Content-Type", "application/json").Body(body).WarningHandlerWithContext(rest.NoWarnings{}).Do(ctx).Error()
}

// judge adds the answer to a dry run to next. It returns an error that says nothing about the object. Only the API server's wording tells
// authorization from admission.
func (t *Trial) judge(next *model.NextPod, resource string, err error) error {
	var status apierrors.APIStatus
	if !errors.As(err, &status) {
		return err
	}
	says := func(words string) bool { return strings.Contains(status.Status().Message, words) }
	// A policy, or a proxy before the API server, may deny to people what it allows to controllers.
	personal := kubeclient.IsDenied(err) || (apierrors.IsForbidden(err) && !says(`" is forbidden: `))
	switch unchecked := "the admission of " + resource; {
	case apierrors.IsAlreadyExists(err): // admission comes before that check
	case apierrors.HasStatusCause(err, corev1.NamespaceTerminatingCause): // that ends the task anyway
	case says("cannot create resource"):
		next.Unchecked = append(next.Unchecked, unchecked+" (no right to create them)")
	case says("does not support dry run"), says("status unknown for quota"), apierrors.IsMethodNotSupported(err), t.Task == "" && personal:
		next.Unchecked = append(next.Unchecked, unchecked+" ("+err.Error()+")")
	case kubeclient.IsRefusal(err), apierrors.IsBadRequest(err), says("failed calling webhook"):
		next.Denied = cmp.Or(next.Denied, err.Error())
	default:
		return err
	}
	return nil
}
