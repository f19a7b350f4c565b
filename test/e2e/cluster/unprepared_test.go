package cluster

import (
	"context"
	"slices"
	"strings"
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcdmember/kubectl-etcdmember/test/e2e"
	"github.com/etcdmember/kubectl-etcdmember/test/shapes"
	"github.com/etcdmember/kubectl-etcdmember/test/tier"
)

// Tasks on clusters that lack what they once needed: a budget, a readiness probe, parallel pods, or the agent.

// outdatePods changes the pod template, and leaves it to a task to replace the pods.
func outdatePods(t *testing.T, c *shapes.Cluster, spec string) {
	t.Helper()
	c.Lab.Kubectl(t, "patch", "-n", c.Namespace, c.Ref, "-p", `{"spec":{"updateStrategy":{"type":"OnDelete","rollingUpdate":null},`+
		`"template":{"metadata":{"annotations":{"changed":"yes"}},"spec":{`+spec+`}}}}`)
	e2e.WaitFor(t, e2e.Settled, "the StatefulSet's controller has seen the change", func(ctx context.Context) error {
		set, err := c.Lab.Client().AppsV1().StatefulSets(c.Namespace).Get(ctx, c.Name, metav1.GetOptions{})
		if err == nil && set.Status.ObservedGeneration < set.Generation {
			err = e2e.ErrNotYet
		}
		return err
	})
}

func stepsTaken(t *testing.T, c *shapes.Cluster) []string {
	t.Helper()
	return strings.Fields(c.Lab.Kubectl(t, "get", "-n", c.Namespace, e2e.TasksCRD, "-o", "jsonpath={.items[*].status.steps[*].name}"))
}

// TestUnpreparedRoll rolls pods without a budget under OrderedReady, to a template without a probe. While the first pod is held, a second
// member loses its own, which the StatefulSet's controller does not create.
func TestUnpreparedRoll(t *testing.T) {
	tier.In(t, tier.SoakRest)
	t.Parallel()
	c := shapes.Start(t, shapes.Options{Kind: shapes.Plain})
	c.StartController(t)
	ctx, client := t.Context(), c.Lab.Client()
	sets, pods := client.AppsV1().StatefulSets(c.Namespace), client.CoreV1().Pods(c.Namespace)
	budgets := func() string { return c.Lab.Kubectl(t, "get", "-n", c.Namespace, "pdb", "-o", "name") }

	set := manifestOf(e2e.MustGet[*appsv1.StatefulSet](t)(sets.Get(ctx, c.Name, metav1.GetOptions{})))
	set.Spec.PodManagementPolicy = appsv1.OrderedReadyPodManagement
	c.Lab.Kubectl(t, "delete", "-n", c.Namespace, c.Ref, "--cascade=orphan")
	e2e.MustGet[*appsv1.StatefulSet](t)(sets.Create(ctx, set, metav1.CreateOptions{}))
	outdatePods(t, c, `"containers":[{"name":"`+c.Container+`","readinessProbe":null,"lifecycle":{"preStop":{"exec":{"command":["/stop.sh"]}}}}]`)

	writes, lower, last := c.Record(t), c.Pods()[:2], c.Pods()[2]
	hold := func(finalizers string) {
		for _, pod := range lower {
			_, _ = c.Lab.TryKubectl(context.Background(), "patch", "-n", c.Namespace, "pod", pod, "--type=merge", "-p", `{"metadata":{"finalizers":`+finalizers+`}}`)
		}
	}
	hold(`["example.com/hold"]`)
	t.Cleanup(func() { hold("null") })
	c.Plugin(t, "roll-pods", c.Ref, "--yes", "--soak=1s", "--wait=false", e2e.Patiently).Contains(t, 0)
	// The task deletes its own worker pods before the first eviction, so only the held pods count.
	isEvicted := func(p corev1.Pod) bool { return slices.Contains(lower, p.Name) && p.DeletionTimestamp != nil }
	e2e.WaitFor(t, e2e.Settled, "a pod is evicted", func(ctx context.Context) error {
		list, err := pods.List(ctx, metav1.ListOptions{})
		if err == nil && !slices.ContainsFunc(list.Items, isEvicted) {
			err = e2e.ErrNotYet
		}
		return err
	})
	old := e2e.MustGet[*corev1.Pod](t)(pods.Get(ctx, last, metav1.GetOptions{}))
	if budgets() == "" {
		t.Error("the task has supplied no budget")
	}
	e2e.NoError(t, pods.Delete(ctx, last, metav1.DeleteOptions{}))
	e2e.WaitFor(t, e2e.Settled, "the lost pod runs again", func(ctx context.Context) error {
		pod, err := pods.Get(ctx, last, metav1.GetOptions{})
		if apierrors.IsNotFound(err) || err == nil && (pod.UID == old.UID || pod.Status.Phase != corev1.PodRunning) {
			err = e2e.ErrNotYet
		}
		return err
	})
	hold("null")
	c.Plugin(t, "rollout", "status", c.Ref, "--timeout=5m").Contains(t, 0)
	if steps := stepsTaken(t, c); !slices.Contains(steps, "CreatePod") || budgets() != "" {
		t.Errorf("the steps were %v, and these budgets are left: %s", steps, budgets())
	}
	c.WaitReady(t)
	writes.Check(t)

	// The new pods have a hook that can't be read, and the next template has none.
	outdatePods(t, c, `"containers":[{"name":"`+c.Container+`","lifecycle":null}]`)
	plan := []string{"plan", "roll-pods", c.Ref, e2e.Patiently}
	r := c.Plugin(t, plan...)
	r.Contains(t, 3)
	_, advice, _ := strings.Cut(strings.Join(strings.Fields(r.Stdout), " "), "'kubectl ")
	advice, _, _ = strings.Cut(advice, "'")
	c.Lab.Kubectl(t, strings.Fields(advice)...)
	c.Plugin(t, plan...).Contains(t, 0)
}
