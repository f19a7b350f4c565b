//go:build soak

package cluster

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"strings"
	"syscall"
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/watch"
	"k8s.io/client-go/dynamic"

	"github.com/etcdmember/kubectl-etcdmember/internal/roll/step"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/test/e2e"
	"github.com/etcdmember/kubectl-etcdmember/test/lab"
	"github.com/etcdmember/kubectl-etcdmember/test/shapes"
	"github.com/etcdmember/kubectl-etcdmember/test/tier"
)

// copyBeside runs a roll by copy, and calls after once for each step of each member, as soon as it is recorded. A step that is repeated because of what
// after has done is left alone.
func copyBeside(t *testing.T, c *shapes.Cluster, args []string, after func(v1alpha1.TaskStep)) e2e.Result {
	t.Helper()
	tasks := e2e.MustGet[*dynamic.DynamicClient](t)(dynamic.NewForConfig(c.Lab.RESTConfig())).Resource(v1alpha1.EtcdMemberTaskResource).Namespace(c.Namespace)
	changes := e2e.MustGet[watch.Interface](t)(tasks.Watch(t.Context(), metav1.ListOptions{}))
	defer changes.Stop()
	var stdout, stderr bytes.Buffer
	code := make(chan int, 1)
	go func() {
		code <- e2e.Invocation{Kubeconfig: c.Lab.Kubeconfig()}.RunTo(t.Context(), &stdout, &stderr, append([]string{"-n", c.Namespace}, args...)...)
	}()
	for seen := map[string]bool{}; ; {
		select {
		case n := <-code:
			t.Logf("exit code %d after %d steps\n%s", n, len(seen), &stderr)
			return e2e.Result{Code: n, Stdout: stdout.String(), Stderr: stderr.String()}
		case change, open := <-changes.ResultChan():
			if !open {
				t.Fatal("the watch of tasks has ended")
			}
			task := &v1alpha1.EtcdMemberTask{}
			e2e.NoError(t, runtime.DefaultUnstructuredConverter.FromUnstructured(change.Object.(runtime.Unstructured).UnstructuredContent(), task))
			for _, s := range task.Status.Steps {
				if key := s.Name + " " + s.Member; !task.Status.Phase.Finished() && !seen[key] {
					seen[key] = true
					after(s)
				}
			}
		}
	}
}

// wantArchivesSound reads the old volume of each member's data.
func wantArchivesSound(t *testing.T, c *shapes.Cluster, task *v1alpha1.EtcdMemberTask) {
	t.Helper()
	for _, m := range task.Status.Members {
		c.Plugin(t, "archive", "verify", m.Claims[0].OldVolume, "--agent-image", lab.AgentImage).Contains(t, 0)
	}
}

// TestCopyKills kills the controller, the copying pod and the member after every step of a copy, of three members and of one.
func TestCopyKills(t *testing.T) {
	tier.In(t, tier.SoakRolls)
	t.Parallel()
	for _, members := range []int{3, 1} {
		t.Run(fmt.Sprint(members), func(t *testing.T) {
			t.Parallel()
			c := shapes.Start(t, shapes.Options{Kind: shapes.Plain, Members: members})
			namespace, controller := c.StartController(t)
			pods, now := c.Lab.Client().CoreV1().Pods(c.Namespace), metav1.DeleteOptions{GracePeriodSeconds: new(int64(0))}
			writes, storage := c.Record(t), []shapes.Storage{smaller, c.Storage}
			for i, victim := range []struct {
				name string
				kill func(s v1alpha1.TaskStep)
			}{
				{"controller", func(s v1alpha1.TaskStep) {
					t.Logf("killing the controller after %s: %v", s.Name, c.Lab.TryKill(t.Context(), namespace, controller, "controller", syscall.SIGKILL))
				}},
				{"copier", func(v1alpha1.TaskStep) {
					e2e.NoError(t, pods.DeleteCollection(t.Context(), now, metav1.ListOptions{LabelSelector: v1alpha1.LabelComponent + "=" + v1alpha1.ComponentCopy}))
				}},
				{"member", func(s v1alpha1.TaskStep) {
					if s.Member != "" {
						_ = pods.Delete(t.Context(), s.Member, now) // it may be gone already
					}
				}},
			} {
				t.Log("killing the", victim.name)
				task := printedTask(t, copyBeside(t, c, copyArgs(c, storage[i%2]), victim.kill), 0)
				wantCopied(t, c, task, storage[i%2])
				wantArchivesSound(t, c, task)
				c.WaitReady(t)
				e2e.DiscardVolumes(t.Context(), t, c.Lab, c.Namespace)
			}
			writes.Check(t)
		})
	}
}

func volumesOf(t *testing.T, c *shapes.Cluster) string {
	t.Helper()
	return c.Lab.Kubectl(t, "get", "pvc", "-n", c.Namespace, "-l", "!"+v1alpha1.LabelCopyOf, "-o", "jsonpath={.items[*].spec.volumeName}")
}

// wantUnchanged checks that a task has ended for a reason, and that the members serve from the volumes that they had.
func wantUnchanged(t *testing.T, c *shapes.Cluster, task *v1alpha1.EtcdMemberTask, reason, before string) {
	t.Helper()
	wantNoCopyLeft(t, c)
	c.WaitReady(t)
	if now := volumesOf(t, c); task.Status.Reason != reason || now != before || len(task.Status.Archives) > 0 {
		t.Errorf("the task has ended with %s and the archives %+v; the volumes are %s, and were %s", task.Status.Reason, task.Status.Archives, now, before)
	}
}

// TestCopyFull fills the new volume as soon as it exists.
func TestCopyFull(t *testing.T) {
	tier.In(t, tier.SoakRolls)
	t.Parallel()
	c := shapes.Start(t, shapes.Options{Kind: shapes.Plain, Members: 1})
	c.StartController(t)
	writes, before := c.Record(t), volumesOf(t, c)
	task := printedTask(t, copyBeside(t, c, copyArgs(c, smaller), func(s v1alpha1.TaskStep) {
		if step.Name(s.Name) != step.StartCopy {
			return
		}
		var claim string
		e2e.WaitFor(t, rollWithin, "the new volume exists", func(ctx context.Context) error {
			list, err := c.Lab.Client().CoreV1().PersistentVolumeClaims(c.Namespace).List(ctx, metav1.ListOptions{LabelSelector: v1alpha1.LabelCopyOf})
			if err != nil || len(list.Items) == 0 || list.Items[0].Spec.VolumeName == "" {
				return cmp.Or(err, e2e.ErrNotYet)
			}
			claim = list.Items[0].Name
			return nil
		})
		c.Lab.FillClaim(t, c.Namespace, claim, 0)
	}), 1)
	wantUnchanged(t, c, task, v1alpha1.TaskReasonCopyFailed, before)
	writes.Check(t)
}

// TestCopyBeside defragments the members and applies the old manifest again during a copy.
func TestCopyBeside(t *testing.T) {
	tier.In(t, tier.SoakRolls)
	t.Parallel()
	c := shapes.Start(t, shapes.Options{Kind: shapes.Plain})
	c.StartController(t)
	writes, original := c.Record(t), c.Storage
	task := printedTask(t, copyBeside(t, c, copyArgs(c, smaller, "--keep-template"), func(s v1alpha1.TaskStep) {
		if name := step.Name(s.Name); name == step.StartCopy || name == step.RetainCopy {
			defragment(t, c, s.Member)
		}
		if s.Member != "" {
			e2e.NoError(t, c.Reconcile(t, original))
		}
	}), 0)
	wantCopied(t, c, task, smaller)
	wantArchivesSound(t, c, task)
	var intent map[string]string
	text := c.Lab.Kubectl(t, "get", c.Ref, "-n", c.Namespace, "-o", "jsonpath={.metadata.annotations."+strings.ReplaceAll(v1alpha1.AnnotationClaims, ".", `\.`)+"}")
	if err := json.Unmarshal([]byte(text), &intent); err != nil || intent["storageClassName"] != smaller.Class || intent["size"] != smaller.Size {
		t.Errorf("the recorded intent is %q", text)
	}
	writes.Check(t)
}

// defragment has a member replace its database file. It may be stopped meanwhile.
func defragment(t *testing.T, c *shapes.Cluster, pod string) {
	ctx, cancel := context.WithTimeout(t.Context(), 3*electionTimeout)
	defer cancel()
	client := c.Client(t, pod)
	_, err := client.Defragment(ctx, client.Endpoints()[0])
	t.Logf("defragmenting %s: %v", pod, err)
}

// TestCopyOdd moves three members with two claims each, and lets their owner apply the new values without force.
func TestCopyOdd(t *testing.T) {
	tier.In(t, tier.SoakRolls)
	t.Parallel()
	c := shapes.Start(t, shapes.Options{Kind: shapes.Odd})
	c.StartController(t)
	writes := c.Record(t)
	wantCopied(t, c, printedTask(t, c.Plugin(t, copyArgs(c, smaller)...), 0), smaller)
	c.Log.Class = smaller.Class
	e2e.NoError(t, c.Reconcile(t, smaller))
	writes.Check(t)
}
