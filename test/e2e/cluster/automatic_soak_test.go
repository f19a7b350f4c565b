//go:build soak

package cluster

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/etcdmember/kubectl-etcdmember/test/e2e"
	"github.com/etcdmember/kubectl-etcdmember/test/shapes"
	"github.com/etcdmember/kubectl-etcdmember/test/tier"
)

// The shortest order takes five minutes, so all cases of a test run at once.
const orderTime = 5 * time.Minute

// orderedCluster is a cluster with a standing order.
type orderedCluster struct {
	*shapes.Cluster
	// victim and other are the pods of the followers.
	victim, other string
}

func startOrdered(t *testing.T, kind shapes.Kind) orderedCluster {
	c := orderedCluster{Cluster: shapes.Start(t, shapes.Options{Kind: kind})}
	started := time.Now()
	c.StartController(t)
	c.Plugin(t, "replace", c.Ref, "--automatic-after=5m", e2e.Patiently).Contains(t, 0, "configured")
	c.Lab.Kubectl(t, "wait", "-n", c.Namespace, "etcdmembers", "--all", "--for=condition=Ready", "--timeout=3m")
	// A member that fails right after the cluster's start cannot be told from one that has never served with the others.
	time.Sleep(time.Until(started.Add(90 * time.Second)))
	leader := c.Leader(t)
	followers := slices.DeleteFunc(c.Pods(), func(pod string) bool { return pod == leader })
	c.victim, c.other = followers[1], followers[0]
	return c
}

func (c orderedCluster) kubectl(t *testing.T, args ...string) string {
	t.Helper()
	return c.Lab.Kubectl(t, append([]string{"-n", c.Namespace}, args...)...)
}

func (c orderedCluster) volumeOf(t *testing.T, pod string) string {
	return c.kubectl(t, "get", "pvc", c.Claims(pod)[0], "-o", "jsonpath={.spec.volumeName}")
}

// recreateEmpty deletes the victim's PVCs, so that the StatefulSet creates empty ones.
func (c orderedCluster) recreateEmpty(t *testing.T) {
	c.kubectl(t, append([]string{"delete", "--wait=false", "pvc"}, c.Claims(c.victim)...)...)
	c.kubectl(t, "delete", "pod", c.victim, "--wait=false")
}

// moveVolume gives the victim's volume another node affinity, or deletes the volume if the node is empty. The pod then stays Pending.
func (c orderedCluster) moveVolume(t *testing.T, node string) {
	volumes := c.Lab.Client().CoreV1().PersistentVolumes()
	old := e2e.MustGet[*corev1.PersistentVolume](t)(volumes.Get(t.Context(), c.volumeOf(t, c.victim), metav1.GetOptions{}))
	e2e.NoError(t, volumes.Delete(t.Context(), old.Name, metav1.DeleteOptions{}))
	_, _ = volumes.Patch(t.Context(), old.Name, types.MergePatchType, []byte(`{"metadata":{"finalizers":null}}`), metav1.PatchOptions{})
	again := &corev1.PersistentVolume{Name: old.Name, Annotations: old.Annotations, Spec: old.Spec}
	if node == "" {
		t.Cleanup(func() { // The lab deletes only what belongs to a volume.
			_, err := volumes.Create(context.Background(), again, metav1.CreateOptions{})
			e2e.NoError(t, err)
		})
	} else {
		again.Spec.NodeAffinity.Required.NodeSelectorTerms[0].MatchExpressions[0].Values = []string{node}
		e2e.MustGet[*corev1.PersistentVolume](t)(volumes.Create(t.Context(), again, metav1.CreateOptions{}))
	}
	c.kubectl(t, "delete", "pod", c.victim, "--wait=false")
}

func (c orderedCluster) awaitDoctor(t *testing.T, text string) {
	t.Helper()
	for deadline := time.Now().Add(4 * time.Minute); ; time.Sleep(15 * time.Second) {
		run := e2e.Invocation{Kubeconfig: c.Lab.Kubeconfig()}.Run(t, "-n", c.Namespace, "doctor", c.Ref, e2e.Patiently)
		if found := strings.Contains(run.Stdout, text); found || time.Now().After(deadline) {
			if t.Logf("doctor:\n%s%s", run.Stderr, run.Stdout); !found {
				t.Fatalf("doctor does not say %q", text)
			}
			return
		}
	}
}

func (c orderedCluster) tasks(t *testing.T) string {
	return c.kubectl(t, "get", "etcdmembertasks", "-o", "jsonpath={range .items[*]}{.spec.config.replace.automatic.cause} {.status.phase};{end}")
}

// TestAutomaticReplacement breaks one member while clients write, and gives no command until the cluster is healthy again.
func TestAutomaticReplacement(t *testing.T) {
	tier.In(t, tier.SoakMatrix)
	t.Parallel()
	loseNode := func(c orderedCluster, t *testing.T) { c.moveVolume(t, "deleted-node") }
	for name, tc := range map[string]struct {
		kind  shapes.Kind
		fault func(orderedCluster, *testing.T)
		cause string
	}{
		"plain-damaged": {shapes.Plain, func(c orderedCluster, t *testing.T) { c.Corrupt(t, c.victim) }, "DataDamaged"},
		"plain-empty":   {shapes.Plain, orderedCluster.recreateEmpty, "VolumeEmpty"},
		"chart-gone":    {shapes.Chart, func(c orderedCluster, t *testing.T) { c.moveVolume(t, "") }, "VolumeGone"},
		"druid-node":    {shapes.Druid, loseNode, "NodeGone"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			c := startOrdered(t, tc.kind)
			writes, old, broken := c.Record(t), c.volumeOf(t, c.victim), time.Now()
			tc.fault(c, t)
			c.awaitDoctor(t, "the controller replaces "+c.Member(c.victim)+" automatically in")
			time.Sleep(time.Until(broken.Add(orderTime - 5*time.Second)))
			if early := c.tasks(t); early != "" {
				t.Fatalf("before the order's time, the tasks are %s", early)
			}
			e2e.WaitFor(t, 2*orderTime, "the automatic task succeeds", func(context.Context) error {
				time.Sleep(3 * time.Second)
				if got := c.tasks(t); got != tc.cause+" Succeeded;" {
					return fmt.Errorf("the tasks are %q; %s", got, c.kubectl(t, "get", "events", "--field-selector=reason=NotReplaced"))
				}
				return nil
			})
			t.Logf("the member was replaced %s after the fault", time.Since(broken).Round(time.Second))
			c.WaitReady(t)
			writes.Check(t)
			c.Plugin(t, "status", c.Ref, "--live", e2e.Patiently).Contains(t, 0, "Healthy")
			c.Plugin(t, "rollout", "history", c.Ref).Contains(t, 0, " auto-replace ")
			c.Plugin(t, "rollout", "status", c.Ref).Contains(t, 0, "The task was automatic, because")
			c.Plugin(t, "timeline", c.Ref).Contains(t, 0, "AutomaticReplacement")
			if tc.cause == "DataDamaged" || tc.cause == "NodeGone" {
				c.Plugin(t, "archive", "list").Contains(t, 0, old)
			}
			if events := c.kubectl(t, "get", "events", "--field-selector=reason=AutomaticReplacement"); !strings.Contains(events, "because") {
				t.Errorf("the Events are: %s", events)
			}
			if annotations := c.kubectl(t, "get", c.Ref, "-o", "jsonpath={.metadata.annotations}"); !strings.Contains(annotations, `\"replaced\"`) {
				t.Errorf("the replacement is not recorded: %s", annotations)
			}
		})
	}
}

// TestNoAutomaticReplacement keeps members down for longer than the order's time, in ways that need a person or no repair.
func TestNoAutomaticReplacement(t *testing.T) {
	tier.In(t, tier.SoakMatrix)
	t.Parallel()
	for name, tc := range map[string]struct {
		fault func(orderedCluster, *testing.T)
		// says is a part of doctor's output, and event of the Event NotReplaced. Without an event, the controller reads nothing.
		says, event string
	}{
		"drain": {orderedCluster.drain, "nothing proves", "nothing proves"},
		"bad-image": {func(c orderedCluster, t *testing.T) {
			c.kubectl(t, "set", "image", c.Ref, c.Container+"=etcdmember.local/missing:1")
		}, "no member is replaced automatically", "rollout"},
		"hibernation": {func(c orderedCluster, t *testing.T) { c.Hibernate(t) }, "Hibernated", ""},
		"two-members": {func(c orderedCluster, t *testing.T) { c.Corrupt(t, c.victim); c.Corrupt(t, c.other) }, "are not known to be healthy", ""},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			c := startOrdered(t, shapes.Plain)
			claims := func() string { return c.kubectl(t, "get", "pvc", "-o", "jsonpath={.items[*].metadata.uid}") }
			before, broken := claims(), time.Now()
			tc.fault(c, t)
			c.awaitDoctor(t, tc.says)
			time.Sleep(time.Until(broken.Add(orderTime + 90*time.Second)))
			events := c.kubectl(t, "get", "events", "--field-selector=reason=NotReplaced")
			if t.Log(events); !strings.Contains(strings.ToLower(events), tc.event) {
				t.Errorf("no Event says %q", tc.event)
			}
			if tasks := c.tasks(t); tasks != "" || claims() != before {
				t.Errorf("the tasks are %q, and the PVCs have changed from %s to %s", tasks, before, claims())
			}
		})
	}
}

// drain leaves the victim's pod Pending for a cordoned node. The node has no kubelet, because other tests need the lab's nodes.
func (c orderedCluster) drain(t *testing.T) {
	name, nodes := "drained-"+c.Namespace, c.Lab.Client().CoreV1().Nodes()
	node := &corev1.Node{Name: name, Labels: map[string]string{corev1.LabelHostname: name}, Spec: corev1.NodeSpec{Unschedulable: true}}
	e2e.MustGet[*corev1.Node](t)(nodes.Create(t.Context(), node, metav1.CreateOptions{}))
	t.Cleanup(func() { e2e.NoError(t, nodes.Delete(context.Background(), name, metav1.DeleteOptions{})) })
	c.moveVolume(t, name)
}
