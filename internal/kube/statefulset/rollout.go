package statefulset

import (
	"context"
	"fmt"
	"strings"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/wait"
	"k8s.io/client-go/dynamic"
	"k8s.io/utils/ptr"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/kubeclient"
)

const (
	rolloutPolicy = "etcdmember-rollouts"
	// probeGrace is the grace period that marks a probing dry run. The policy treats such a request like a deletion by the StatefulSet
	// controller.
	probeGrace = 2379
)

var pods = corev1.SchemeGroupVersion.WithResource("pods")

// AwaitGuard waits until the admission policy prevents the StatefulSet controller from deleting a pod. If guarded is false, AwaitGuard
// waits until the deletion is allowed again. The wait is needed because admission sees a task's new status only after a short delay.
func AwaitGuard(ctx context.Context, client dynamic.Interface, namespace, pod string, guarded bool) error {
	probe := metav1.DeleteOptions{DryRun: []string{metav1.DryRunAll}, GracePeriodSeconds: ptr.To[int64](probeGrace)}
	var answer error
	err := wait.PollUntilContextTimeout(ctx, 50*time.Millisecond, 3*time.Second, true, func(context.Context) (bool, error) {
		answer = client.Resource(pods).Namespace(namespace).Delete(ctx, pod, probe)
		denied := answer != nil && strings.Contains(answer.Error(), "'"+rolloutPolicy+"'")
		return denied == guarded, nil
	})
	switch {
	case err == nil:
		return nil
	case answer != nil:
		return fmt.Errorf("checking policy %s with a dry run for pod %s/%s: %w", rolloutPolicy, namespace, pod, answer)
	}
	return fmt.Errorf("ValidatingAdmissionPolicy %s is not in force for pod %s/%s, so a rolling update could stop a second member. "+
		"If the API server has just started, try again in 30 seconds. Otherwise run '%s'", rolloutPolicy, namespace, pod, advice.Plugin("install"))
}

// Wake makes the StatefulSet controller retry without waiting for its backoff.
func Wake(ctx context.Context, client dynamic.Interface, namespace, name string) error {
	if err := kubeclient.Touch(ctx, client.Resource(Resource).Namespace(namespace), name); err != nil {
		return fmt.Errorf("annotating StatefulSet %s/%s, so that the StatefulSet controller continues: %w", namespace, name, err)
	}
	return nil
}

// Waking reports whether a Wake was interrupted.
func Waking(set *appsv1.StatefulSet) bool { return set.Annotations[kubeclient.AnnotationWake] != "" }
