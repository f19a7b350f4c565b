package lab

import (
	"context"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	policyv1 "k8s.io/api/policy/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/wait"

	"github.com/etcdmember/kubectl-etcdmember/test/lab/internal/catalog"
	"github.com/etcdmember/kubectl-etcdmember/test/lab/internal/layout"
)

// Habit is something that a managed platform does to pods. testdata/habits.yaml has the admission policies.
type Habit string

const (
	// AcceptingSidecar adds a sidecar to helper pods that makes every TCP probe succeed, as Linkerd does.
	AcceptingSidecar Habit = "accepting-sidecar"
	// LoweredLimits lowers a helper pod's limit for ephemeral storage to the request, as GKE Autopilot does.
	LoweredLimits Habit = "lowered-limits"
	// RequiredProbes denies helper pods that lack a liveness or a readiness probe.
	RequiredProbes Habit = "required-probes"
	// ChangesOnUpdate adds a label to any pod that is updated.
	ChangesOnUpdate Habit = "changes-on-update"
)

const helperLabel, helperName = "app.kubernetes.io/name", "etcdmember-worker"

// AddHabit gives a namespace a habit, and waits until the API server applies the habit. The namespace must have a pod.
func (l *Lab) AddHabit(t testing.TB, namespace string, habit Habit) {
	t.Helper()
	root, err := layout.RepoRoot()
	if err != nil {
		t.Fatal(err)
	}
	l.Kubectl(t, "apply", "--server-side", "-f", filepath.Join(root, "test/lab/testdata/habits.yaml"))
	l.Kubectl(t, "label", "namespace", namespace, "etcdmember.local/"+string(habit)+"=true")
	var last error
	if wait.PollUntilContextTimeout(t.Context(), 200*time.Millisecond, time.Minute, true, func(context.Context) (shows bool, _ error) {
		shows, last = l.showsHabit(t.Context(), namespace, habit)
		return shows, nil
	}) != nil {
		t.Fatalf("namespace %s does not show the habit %s. The last error was: %v", namespace, habit, last)
	}
}

// showsHabit makes a dry run of a request that the habit changes or denies.
func (l *Lab) showsHabit(ctx context.Context, namespace string, habit Habit) (bool, error) {
	pods, dry := l.client.CoreV1().Pods(namespace), []string{metav1.DryRunAll}
	if habit == ChangesOnUpdate {
		list, err := pods.List(ctx, metav1.ListOptions{Limit: 1})
		if err != nil || len(list.Items) == 0 {
			return false, err
		}
		pod, err := pods.Patch(ctx, list.Items[0].Name, types.MergePatchType, []byte("{}"), metav1.PatchOptions{DryRun: dry})
		return err == nil && pod.Labels["etcdmember.local/changed"] != "", err
	}
	helper := corev1.Container{Name: "helper", Image: catalog.Pause, Resources: corev1.ResourceRequirements{
		Requests: corev1.ResourceList{corev1.ResourceEphemeralStorage: resource.MustParse("1Mi")},
		Limits:   corev1.ResourceList{corev1.ResourceEphemeralStorage: resource.MustParse("1Gi")},
	}}
	helper.SecurityContext = &corev1.SecurityContext{ // The namespace may enforce Pod Security.
		RunAsNonRoot: new(true), AllowPrivilegeEscalation: new(false), Capabilities: &corev1.Capabilities{Drop: []corev1.Capability{"ALL"}},
		SeccompProfile: &corev1.SeccompProfile{Type: corev1.SeccompProfileTypeRuntimeDefault},
	}
	if habit != RequiredProbes { // The namespace may already require probes.
		probe := &corev1.Probe{Exec: &corev1.ExecAction{Command: []string{"true"}}}
		helper.LivenessProbe, helper.ReadinessProbe = probe, probe
	}
	pod, err := pods.Create(ctx, &corev1.Pod{
		Name: "habit", Labels: map[string]string{helperLabel: helperName},
		Spec: corev1.PodSpec{Containers: []corev1.Container{helper}},
	}, metav1.CreateOptions{DryRun: dry})
	switch {
	case err != nil:
		return habit == RequiredProbes && strings.Contains(err.Error(), string(habit)), err
	case habit == AcceptingSidecar:
		return len(pod.Spec.Containers) > 1, nil
	}
	return habit == LoweredLimits && pod.Spec.Containers[0].Resources.Limits.StorageEphemeral().String() == "1Mi", nil
}

// EvictHelperPod evicts the newest running helper pod of a namespace, and returns its name. The name is empty if no helper pod runs.
func (l *Lab) EvictHelperPod(ctx context.Context, namespace string) (string, error) {
	pods := l.client.CoreV1().Pods(namespace)
	list, err := pods.List(ctx, metav1.ListOptions{LabelSelector: helperLabel + "=" + helperName, FieldSelector: "status.phase=Running"})
	if err != nil {
		return "", err
	}
	running := slices.DeleteFunc(list.Items, func(p corev1.Pod) bool { return p.DeletionTimestamp != nil })
	if len(running) == 0 {
		return "", nil
	}
	newest := slices.MaxFunc(running, func(a, b corev1.Pod) int { return a.CreationTimestamp.Compare(b.CreationTimestamp.Time) })
	return newest.Name, pods.EvictV1(ctx, &policyv1.Eviction{Namespace: namespace, Name: newest.Name})
}
