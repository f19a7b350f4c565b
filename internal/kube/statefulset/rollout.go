package statefulset

import (
	"context"
	"fmt"
	"strconv"
	"strings"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/wait"
	"k8s.io/client-go/dynamic"
	"k8s.io/utils/ptr"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

const (
	rolloutPolicy = "etcdmember-rollouts"
	// probeGrace marks a dry run that the policy treats like a deletion by the StatefulSet's controller.
	probeGrace = 2379
	// annotationWake is on a StatefulSet for a moment, so that its controller looks at it.
	annotationWake = "etcdmember.github.io/wake"
)

var pods = corev1.SchemeGroupVersion.WithResource("pods")

// AwaitGuard waits until the policy denies the StatefulSet's controller to delete a pod, or no longer does. API servers learn of a task's status a
// moment after it was written.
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
	return fmt.Errorf("ValidatingAdmissionPolicy %s is not in force for pod %s/%s, so a rolling update could stop a second member: "+
		"if the API server has just started, try again in 30 seconds; otherwise run '%s'", rolloutPolicy, namespace, pod, advice.Plugin("install"))
}

// Wake has a StatefulSet's controller try again now what it has backed off from. The annotation is removed again, and with it our field manager.
func Wake(ctx context.Context, client dynamic.Interface, namespace, name string) error {
	for _, value := range []string{strconv.Quote(time.Now().UTC().Format(time.RFC3339Nano)), "null"} {
		patch := fmt.Appendf(nil, `{"metadata":{"annotations":{%q:%s}}}`, annotationWake, value)
		options := metav1.PatchOptions{FieldManager: v1alpha1.FieldManagerController}
		if _, err := client.Resource(Resource).Namespace(namespace).Patch(ctx, name, types.MergePatchType, patch, options); err != nil {
			return fmt.Errorf("annotating StatefulSet %s/%s, so that its controller continues: %w", namespace, name, err)
		}
	}
	return nil
}

// Waking reports whether a Wake was interrupted.
func Waking(set *appsv1.StatefulSet) bool { return set.Annotations[annotationWake] != "" }
