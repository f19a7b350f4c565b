package cluster

import (
	"context"
	"slices"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/watch"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/test/e2e"
	"github.com/etcdmember/kubectl-etcdmember/test/lab"
	"github.com/etcdmember/kubectl-etcdmember/test/shapes"
	"github.com/etcdmember/kubectl-etcdmember/test/tier"
)

// beginOnCloud starts a cluster whose volumes must be attached, and a client that writes.
func beginOnCloud(t *testing.T, class string) (*journey, *ledger) {
	j := beginJourney(t, shapes.Start(t, shapes.Options{Kind: shapes.Plain, Storage: shapes.Storage{Class: class, Size: "384Mi"}}))
	writes := startLedger(t, j.Cluster)
	writes.grown(t)
	return j, writes
}

// countRounds watches the helper pods of restores. The returned function gives the length of the longest chain of pods with volumes, in which each
// pod was created after the previous pod had mounted its volumes. On a cloud, each link of that chain can wait for a disk.
func (j *journey) countRounds() (finish func() int) {
	ctx, cancel := context.WithCancel(j.t.Context())
	pods := e2e.MustGet[watch.Interface](j.t)(j.Lab.Client().CoreV1().Pods(j.Namespace).Watch(ctx,
		metav1.ListOptions{LabelSelector: v1alpha1.LabelComponent + "=" + v1alpha1.ComponentRestore}))
	var rounds [][]string
	done := make(chan struct{})
	go func() {
		defer close(done)
		roundOf, mounted := map[types.UID]int{}, 0
		for event := range pods.ResultChan() {
			pod, ok := event.Object.(*corev1.Pod)
			if !ok || !slices.ContainsFunc(pod.Spec.Volumes, func(v corev1.Volume) bool { return v.PersistentVolumeClaim != nil }) {
				continue
			}
			if event.Type == watch.Added {
				if roundOf[pod.UID] = mounted + 1; len(rounds) == mounted {
					rounds = append(rounds, nil)
				}
				rounds[mounted] = append(rounds[mounted], pod.Labels[v1alpha1.LabelRestoreRole]+" "+pod.Labels[v1alpha1.LabelRestoreMember])
			}
			if pod.Status.PodIP != "" {
				mounted = max(mounted, roundOf[pod.UID])
			}
		}
	}()
	return func() int {
		cancel()
		<-done
		j.t.Logf("rounds of helper pods: %q", rounds)
		return len(rounds)
	}
}

// restoreInRounds runs a restore that must succeed within four rounds of helper pods.
func (j *journey) restoreInRounds(command string, want ...string) {
	j.t.Helper()
	finish, begun := j.countRounds(), time.Now()
	j.run(command+" --yes --timeout=20m -o wide", 0, want...)
	j.t.Logf("the restore took %s", time.Since(begun).Round(time.Second))
	if rounds := finish(); rounds == 0 || rounds > 4 {
		j.t.Errorf("the restore took %d rounds of helper pods, want 1 to 4", rounds)
	}
	j.WaitRestored(j.t)
}

// retain requests that the volumes of these members outlive their PVCs.
func (j *journey) retain(pods ...string) {
	j.t.Helper()
	j.run("adopt "+j.Ref, 0)
	for _, pod := range pods {
		j.kubectl("patch", "etcdmember", pod, "--type=merge", "-p", `{"spec":{"action":{"id":"keep","type":"Archive","archive":{"mode":"RetainVolume"}}}}`)
		j.kubectl("wait", "etcdmember", pod, "--for=jsonpath={.status.action.state}=Succeeded", "--timeout=2m")
	}
}

// TestRestoreOnCloud restores the only member that has kept its data, and reads an archive that may be newer. The soak uses the usual delays of a
// cloud.
func TestRestoreOnCloud(t *testing.T) {
	tier.In(t, tier.Lab, tier.SoakShapes)
	t.Parallel()
	class := lab.ClassCloudUsual
	if !e2e.Soaking() {
		class = lab.Get(t).CloudClass(t, lab.CloudDelays{Provision: 2 * time.Second, Attach: 3 * time.Second, Detach: 3 * time.Second})
	}
	j, writes := beginOnCloud(t, class)
	pods := j.Pods()
	j.retain(pods[0])
	// The archive stays behind the other members, so the restore must read the archive and then prefer the survivor.
	j.Lab.Partition(t, j.Namespace, pods[0], pods[1:]...)
	writes.grown(t)
	writes.grown(t)
	j.stop()
	held := writes.acknowledged()
	j.Erase(t, pods[1])
	j.kubectl("delete", "pvc", j.Claims(pods[0])[0])

	j.restoreInRounds("restore "+j.Ref+" --allow-data-loss", "the data of "+pods[2])
	wantKeys(t, j.Cluster, held)
	if states := j.kubectl("get", "etcdmembertasks", "-o", "jsonpath={..status.restore.archives[*].data.state}"); strings.TrimSpace(states) != "Sound" {
		t.Errorf("the archives have the states %q, want one that was read", states)
	}
}
