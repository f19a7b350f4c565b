//go:build soak

package cluster

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"strings"
	"sync"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	policyv1 "k8s.io/api/policy/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/test/e2e"
	"github.com/etcdmember/kubectl-etcdmember/test/lab"
	"github.com/etcdmember/kubectl-etcdmember/test/shapes"
)

// TestEachHabit runs a copy, a replacement and a restore under each habit of platforms, and while helper pods are evicted.
func TestEachHabit(t *testing.T) {
	t.Parallel()
	for _, members := range []int{1, 3} {
		begin := func(t *testing.T) *journey {
			t.Parallel()
			return beginJourney(t, shapes.Start(t, shapes.Options{Kind: shapes.Plain, Members: members}))
		}
		for _, habit := range allHabits {
			t.Run(fmt.Sprintf("%s-%d", habit, members), func(t *testing.T) { begin(t).runUndisturbed(habit) })
		}
		t.Run(fmt.Sprint("evictions-", members), func(t *testing.T) {
			j := begin(t)
			j.evictAtEachStep()
			j.runTasksWith()
			if !j.reportsLoss() {
				t.Error("no step says that a helper pod was lost")
			}
		})
	}
}

// evictAtEachStep evicts a helper pod after each step that a task takes for the first time, until the test ends.
func (j *journey) evictAtEachStep() {
	const steps = `jsonpath={range .items[*]}{.metadata.uid}{range .status.steps[*]} {.name}/{.member}{end}{"\n"}{end}`
	var running sync.WaitGroup
	j.t.Cleanup(running.Wait)
	running.Go(func() {
		seen, due := map[string]bool{}, ""
		for ctx := j.t.Context(); ctx.Err() == nil; time.Sleep(500 * time.Millisecond) {
			out, _ := j.Lab.TryKubectl(ctx, "get", "-n", j.Namespace, e2e.TasksCRD, "-o", steps) // The next round tries again.
			for line := range strings.Lines(out) {
				task, names, _ := strings.Cut(line, " ")
				for name := range strings.FieldsSeq(names) {
					if !seen[task+name] && !strings.HasPrefix(name, "RemoveLostWorker") {
						seen[task+name], due = true, name
					}
				}
			}
			if due == "" {
				continue
			}
			if pod, err := j.Lab.EvictHelperPod(ctx, j.Namespace); pod != "" && err == nil {
				j.t.Logf("evicted pod %s after step %s", pod, due)
				due = ""
			}
		}
	})
}

// TestEvictedListener evicts only the pod to which the other pods of a restore's trial connect. The restore must not blame the network.
func TestEvictedListener(t *testing.T) {
	t.Parallel()
	beginJourney(t, shapes.Start(t, shapes.Options{Kind: shapes.Plain, Members: 3})).restoreWithEvictedListener()
}

func (j *journey) restoreWithEvictedListener() {
	pods := j.Lab.Client().CoreV1().Pods(j.Namespace)
	trials, err := pods.Watch(j.t.Context(), metav1.ListOptions{LabelSelector: v1alpha1.LabelRestoreRole + " in (source, target)"})
	e2e.NoError(j.t, err)
	evicted := make(chan error, 1)
	go func() {
		defer trials.Stop()
		// The listener is created first. The next pod has not connected yet.
		var listener string
		for event := range trials.ResultChan() {
			if pod, ok := event.Object.(*corev1.Pod); ok {
				if listener = cmp.Or(listener, pod.Name); pod.Name != listener {
					evicted <- pods.EvictV1(j.t.Context(), &policyv1.Eviction{
						Namespace: j.Namespace, Name: listener, DeleteOptions: metav1.NewDeleteOptions(0),
					})
					return
				}
			}
		}
		evicted <- errors.New("no pod was evicted")
	}()
	j.restoreFromOneVolume()
	trials.Stop()
	e2e.NoError(j.t, <-evicted)
}

// TestWaitingHelperPodFitsLimit lets a helper pod wait until its kubelet has measured the pod's storage. Most helper pods of tests end before that.
func TestWaitingHelperPodFitsLimit(t *testing.T) {
	t.Parallel()
	beginJourney(t, shapes.Start(t, shapes.Options{Kind: shapes.Plain, Members: 3})).checkStorageOfWaitingPod()
}

func (j *journey) checkStorageOfWaitingPod() {
	j.Lab.AddHabit(j.t, j.Namespace, lab.LoweredLimits)
	j.run("adopt "+j.Ref, 0)
	j.Hibernate(j.t)
	j.limitEphemeralStorage()
	j.kubectl("delete", "pvc", j.Claims(j.Pods()[1])[0], j.Claims(j.Pods()[2])[0])
	// The command would confirm the restore or abort it, so the task is created directly.
	members := j.kubectl("get", "etcdmembers", "-o", "jsonpath={range .items[*]}\n  - name: {.metadata.name}\n    uid: {.metadata.uid}{end}")
	j.apply(fmt.Sprintf(`apiVersion: druid.gardener.cloud/v1alpha1
kind: EtcdMemberTask
metadata: {name: waiting}
spec:
  clusterRef: {kind: StatefulSet, name: %s}
  config: {restore: {source: Survivor, allowDataLoss: true, archive: {mode: RetainVolume}}}
  members:
  %s`, j.Name, members))
	const sender = v1alpha1.LabelRestoreRole + "=source"
	j.kubectl("wait", "--for=create", "--for=condition=Ready", "pod", "-l", sender, "--timeout=3m")
	name := j.kubectl("get", "pod", "-l", sender, "-o", "jsonpath={.items[0].metadata.name}")
	pod, err := j.Lab.Client().CoreV1().Pods(j.Namespace).Get(j.t.Context(), name, metav1.GetOptions{})
	e2e.NoError(j.t, err)
	var used int64
	var evictions string
	e2e.WaitFor(j.t, 5*time.Minute, "the kubelet has measured the installed agent", func(context.Context) error {
		time.Sleep(2 * time.Second)
		used, evictions = j.storageOf(pod), j.kubectl("get", "events", "--field-selector=reason=Evicted", "-o", "jsonpath={..message}")
		if used < 1<<20 && evictions == "" {
			return e2e.ErrNotYet
		}
		return nil
	})
	if limit := pod.Spec.Containers[0].Resources.Limits.StorageEphemeral(); used > limit.Value() || evictions != "" {
		j.t.Errorf("the pod uses %d MiB, and has a limit of %s. The evictions are %q", used>>20, limit, evictions)
	}
	j.run("rollout abort "+j.Ref, 0)
}

// storageOf returns the bytes of ephemeral storage that a pod's kubelet has measured so far.
func (j *journey) storageOf(pod *corev1.Pod) int64 {
	var summary struct {
		Pods []struct {
			PodRef  struct{ UID string }
			Storage struct{ UsedBytes int64 } `json:"ephemeral-storage"`
		}
	}
	e2e.NoError(j.t, json.Unmarshal([]byte(j.kubectl("get", "--raw", "/api/v1/nodes/"+pod.Spec.NodeName+"/proxy/stats/summary")), &summary))
	for _, p := range summary.Pods {
		if p.PodRef.UID == string(pod.UID) {
			return p.Storage.UsedBytes
		}
	}
	return 0
}
