package memberpods

import (
	"context"
	"errors"
	"fmt"
	"strings"

	corev1 "k8s.io/api/core/v1"
	policyv1 "k8s.io/api/policy/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/kubernetes/scheme"

	"github.com/etcdmember/kubectl-etcdmember/internal/kube/kubeclient"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// EvictionRefusedError means that a PodDisruptionBudget currently does not allow an eviction. Nothing was changed, and a later attempt may
// succeed.
type EvictionRefusedError struct {
	// Pod is the pod's namespace and name. Message is the API server's response, which names the PDB.
	Pod, Message string
}

// Error names the pod and the reason.
func (e *EvictionRefusedError) Error() string {
	return "pod " + e.Pod + " may not be evicted now: " + e.Message
}

// EvictionRefused marks this error for code that does not import this package.
func (e *EvictionRefusedError) EvictionRefused() bool { return true }

// IsEvictionRefused reports whether an error is, or wraps, an EvictionRefusedError.
func IsEvictionRefused(err error) bool {
	return errors.As(err, new(*EvictionRefusedError))
}

// findActivePod reads a pod. It returns nil if no pod has that name and UID, or if the pod is terminating.
func (c *Client) findActivePod(ctx context.Context, namespace, name, uid string) (*corev1.Pod, error) {
	pod, err := c.api.Core.Pods(namespace).Get(ctx, name, metav1.GetOptions{})
	switch {
	case apierrors.IsNotFound(err):
		return nil, nil
	case err != nil:
		return nil, fmt.Errorf("reading pod %s/%s: %w", namespace, name, err)
	case string(pod.UID) != uid || pod.DeletionTimestamp != nil:
		return nil, nil
	}
	return pod, nil
}

// Evict evicts a pod. An eviction counts against the PodDisruptionBudget, so a drain cannot stop a second pod (safety rule 5). If the PDB
// does not allow the eviction, Evict returns an EvictionRefusedError. A dry run performs all checks, but neither evicts the pod nor counts
// against the PDB. Evict does nothing if the pod is gone, is terminating, or has another UID.
func (c *Client) Evict(ctx context.Context, namespace, name, uid string, dryRun bool) error {
	// Check the UID first, because the API server counts an eviction against the PDB before comparing UIDs.
	pod, err := c.findActivePod(ctx, namespace, name, uid)
	if err != nil || pod == nil {
		return err
	}
	eviction := &policyv1.Eviction{
		Namespace: namespace, Name: name,
		DeleteOptions: &metav1.DeleteOptions{Preconditions: &metav1.Preconditions{UID: &pod.UID}},
	}
	options := metav1.CreateOptions{}
	if dryRun {
		// Admission webhooks see only the dry-run option of the request, not the one in DeleteOptions.
		options.DryRun = []string{metav1.DryRunAll}
		eviction.DeleteOptions.DryRun = options.DryRun
	}
	err = c.api.Core.RESTClient().Post().Namespace(namespace).Resource("pods").Name(name).SubResource("eviction").
		VersionedParams(&options, scheme.ParameterCodec).Body(eviction).
		MaxRetries(0). // Ignore Retry-After. The caller must decide again before a retry.
		Do(ctx).Error()
	switch {
	case err == nil || apierrors.IsNotFound(err):
		return nil
	case apierrors.HasStatusCause(err, policyv1.DisruptionBudgetCause):
		return &EvictionRefusedError{Pod: namespace + "/" + name, Message: refusalMessage(err)}
	case apierrors.IsConflict(err):
		// The pod may have been replaced meanwhile.
		if pod, lookErr := c.findActivePod(ctx, namespace, name, uid); lookErr == nil && pod == nil {
			return nil
		}
	}
	return fmt.Errorf("evicting pod %s/%s (UID %s): %w", namespace, name, uid, err)
}

// refusalMessage returns the API server's explanation of a refused eviction, which includes the PDB's name.
func refusalMessage(err error) string {
	var status apierrors.APIStatus
	if !errors.As(err, &status) {
		return err.Error()
	}
	words := []string{strings.TrimSuffix(status.Status().Message, ".")}
	if d := status.Status().Details; d != nil {
		for _, cause := range d.Causes {
			if cause.Type == policyv1.DisruptionBudgetCause && cause.Message != "" {
				words = append(words, cause.Message)
			}
		}
	}
	return strings.Join(words, ": ")
}

// DeletePod deletes an unready pod with the normal grace period. It fails for a ready pod, which must be evicted instead. DeletePod does
// nothing if the pod is gone, is terminating, or has another UID.
func (c *Client) DeletePod(ctx context.Context, namespace, name, uid string) error {
	return c.deletePod(ctx, namespace, name, uid, false)
}

// DeleteReadyPod is like DeletePod, but also deletes a ready pod. Use it only for a single-member cluster, whose PDB would never allow the
// eviction.
func (c *Client) DeleteReadyPod(ctx context.Context, namespace, name, uid string) error {
	return c.deletePod(ctx, namespace, name, uid, true)
}

func (c *Client) deletePod(ctx context.Context, namespace, name, uid string, mayBeReady bool) error {
	return kubeclient.OnConflict(func() error {
		pod, err := c.findActivePod(ctx, namespace, name, uid)
		if err != nil || pod == nil {
			return err
		}
		if kubeclient.PodReady(pod) && !mayBeReady {
			return fmt.Errorf("pod %s/%s was not deleted, because a ready pod must be evicted", namespace, name)
		}
		err = c.api.Core.Pods(namespace).Delete(ctx, name, kubeclient.Preconditions(pod.UID, pod.ResourceVersion))
		if err != nil && !apierrors.IsNotFound(err) {
			return fmt.Errorf("deleting pod %s/%s (UID %s): %w", namespace, name, uid, err)
		}
		return nil
	})
}

// ForceDeletePod deletes a pod whose node is out of service. Kubernetes keeps such pods, because they may still be running.
func (c *Client) ForceDeletePod(ctx context.Context, namespace, name, uid string) error {
	err := c.api.Core.Pods(namespace).Delete(ctx, name, metav1.DeleteOptions{GracePeriodSeconds: new(int64), Preconditions: metav1.NewUIDPreconditions(uid)})
	if err != nil && !apierrors.IsNotFound(err) && !apierrors.IsConflict(err) {
		return fmt.Errorf("deleting pod %s/%s (UID %s), whose node is out of service: %w", namespace, name, uid, err)
	}
	return nil
}

// ConfirmEvictionsDenied uses a dry run to check that the admission policy denies the eviction of a pod, and fails otherwise. The task's
// status must already list the pod as guarded.
func (c *Client) ConfirmEvictionsDenied(ctx context.Context, namespace, pod, uid string) error {
	denied, err := kubeclient.Settle(ctx, func() (bool, error) {
		err := c.Evict(ctx, namespace, pod, uid, true)
		if kubeclient.IsDenied(err) && strings.Contains(err.Error(), "'"+evictionPolicy+"'") {
			return true, nil
		}
		if IsEvictionRefused(err) {
			err = nil
		}
		return false, err
	})
	if err == nil && !denied {
		err = fmt.Errorf("ValidatingAdmissionPolicy %s is not in force for pod %s/%s, so a drain could evict a voter. %s",
			evictionPolicy, namespace, pod, kubeclient.PolicyAdvice)
	}
	return err
}

// evictionPolicy is the admission policy that denies evicting the pods that a task lists in status.members[].join.guardedPods.
const evictionPolicy = "etcdmember-evictions"

// TryFinalizer adds FinalizerHold to a pod as a dry run.
func (c *Client) TryFinalizer(ctx context.Context, namespace, name string) error {
	options := kubeclient.PatchOptions()
	options.DryRun = []string{metav1.DryRunAll}
	patch := fmt.Appendf(nil, `{"metadata":{"finalizers":[%q]}}`, v1alpha1.FinalizerHold)
	_, err := c.api.Core.Pods(namespace).Patch(ctx, name, types.StrategicMergePatchType, patch, options)
	return err
}

// PatchFinalizer adds or removes FinalizerHold. key is the key in a strategic merge patch, and selects between adding and removing. Such a
// patch does not conflict with the kubelet's updates.
func (c *Client) PatchFinalizer(ctx context.Context, pod *corev1.Pod, key string) error {
	patch := fmt.Appendf(nil, `{"metadata":{"uid":%q,%q:[%q]}}`, pod.UID, key, v1alpha1.FinalizerHold)
	if _, err := c.api.Core.Pods(pod.Namespace).Patch(ctx, pod.Name, types.StrategicMergePatchType, patch, kubeclient.PatchOptions()); err != nil {
		return fmt.Errorf("changing finalizer %s of pod %s/%s (UID %s): %w", v1alpha1.FinalizerHold, pod.Namespace, pod.Name, pod.UID, err)
	}
	return nil
}
