//go:build soak

package cluster

import (
	"context"
	"strings"
	"testing"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"

	"github.com/etcdmember/kubectl-etcdmember/internal/estimate"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/step"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/test/e2e"
	"github.com/etcdmember/kubectl-etcdmember/test/lab"
	"github.com/etcdmember/kubectl-etcdmember/test/shapes"
	"github.com/etcdmember/kubectl-etcdmember/test/tier"
)

// TestRollWithDNSCache rolls with default flags, while a client finds the members by their pods' names through a DNS cache. The members
// do not use that cache, so nothing else slows down the roll.
func TestRollWithDNSCache(t *testing.T) {
	tier.In(t, tier.SoakRolls)
	t.Parallel()
	l := newAgentPods(t).lab
	namespace := l.Namespace(t)
	cluster, client := l.StartEtcd(t, namespace, lab.EtcdOptions{}), l.StartEtcd(t, namespace, lab.EtcdOptions{Name: "client", Replicas: 1})
	e2e.StartController(t, l, e2e.ControllerOptions{Namespace: l.Namespace(t), Watches: namespace})
	var endpoints []string
	for _, pod := range cluster.Pods() {
		endpoints = append(endpoints, strings.Replace(cluster.Endpoint(pod), ".svc:", ".svc.cached.local.:", 1))
	}
	ctx, stop := context.WithCancel(t.Context())
	longest := make(chan time.Duration, 1)
	go func() {
		var gap time.Duration
		for last := time.Now(); ctx.Err() == nil; time.Sleep(500 * time.Millisecond) {
			_, err := l.TryKubectl(ctx, "exec", "-n", namespace, client.Pod(0), "-c", lab.EtcdContainer, "--",
				"etcdctl", "--endpoints="+strings.Join(endpoints, ","), "--command-timeout=2s", "put", "key", "value")
			if gap = max(gap, time.Since(last)); err == nil {
				last = time.Now()
			}
		}
		longest <- gap
	}()
	run := e2e.Invocation{Kubeconfig: l.Kubeconfig()}.Run(t, "roll-volumes", "main", "-n", namespace, "--renew", "--yes", "--timeout=8m")
	t.Log(run.Stderr)
	run.Contains(t, 0)
	time.Sleep(15 * time.Second)
	stop()
	gap := <-longest
	if t.Logf("the client's longest wait was %s", gap); gap > 8*time.Second {
		t.Error("the client knew no member's address")
	}
}

// TestHashBesideMembers checks that a task compares large, equal databases without streaming them.
func TestHashBesideMembers(t *testing.T) {
	tier.In(t, tier.SoakRolls)
	t.Parallel()
	r := startRollingPlain(t, lab.Etcd37, func(set *appsv1.StatefulSet) {
		set.Spec.VolumeClaimTemplates[0].Spec.Resources.Requests[corev1.ResourceStorage] = resource.MustParse("1Gi")
	})
	r.writeMany(t, r.etcd.Leader(t), estimate.LargestStreamedDatabase>>18, 1<<18)
	r.says(t, "roll-volumes main --renew --soak=1s --yes -o wide "+e2e.Patiently, 0, "equal on all members")
	for _, pod := range r.etcd.Pods() {
		log := r.lab.Kubectl(t, "logs", "-n", r.namespace(), pod)
		if !strings.Contains(log, "sending database snapshot") || strings.Contains(log, "successfully sent database snapshot") {
			t.Errorf("%s has opened no snapshot, or has sent a whole one", pod)
		}
	}
	if pods := r.lab.Kubectl(t, "get", "pods", "-n", r.namespace(), "-o", "name"); strings.Contains(pods, "-hash-") {
		t.Errorf("these pods are left:\n%s", pods)
	}
}

// TestEarlyCopies aborts a roll while all copies exist, and then rolls with a quota for only two temporary PVCs.
func TestEarlyCopies(t *testing.T) {
	tier.In(t, tier.SoakRolls)
	t.Parallel()
	c := shapes.Start(t, shapes.Options{Kind: shapes.Plain})
	c.StartController(t)
	writes, before := c.Record(t), volumesOf(t, c)
	countCopies := func(want int) {
		t.Helper()
		if claims := c.Lab.Kubectl(t, "get", "pvc", "-n", c.Namespace, "-l", v1alpha1.LabelCopyOf, "-o", "name"); len(strings.Fields(claims)) != want {
			t.Errorf("before the first stop, the temporary PVCs are %q, want %d", claims, want)
		}
	}
	aborted := printedTask(t, copyBeside(t, c, copyArgs(c, smaller), func(s v1alpha1.TaskStep) {
		if step.Name(s.Name) == step.RetainCopy {
			countCopies(3)
			c.Plugin(t, "rollout", "abort", c.Ref, "--yes")
		}
	}), 1)
	wantNoCopyLeft(t, c)
	c.WaitReady(t)
	if now := volumesOf(t, c); aborted.Status.Reason != v1alpha1.TaskReasonAborted || (now != before && len(aborted.Status.Archives) != 1) {
		t.Errorf("the task has ended with %s and the archives %+v", aborted.Status.Reason, aborted.Status.Archives)
	}
	e2e.WaitFor(t, rollWithin, "the unused volumes are deleted", func(ctx context.Context) error {
		owners, err := c.Lab.TryKubectl(ctx, "get", "pv", "-o", "jsonpath={.items[*].spec.claimRef.namespace}")
		if err == nil && strings.Count(owners, c.Namespace) != 3+len(aborted.Status.Archives) {
			return e2e.ErrNotYet
		}
		return err
	})

	c.Lab.Kubectl(t, "create", "quota", "tight", "-n", c.Namespace, "--hard=persistentvolumeclaims=5")
	isFirst := true
	printedTask(t, copyBeside(t, c, copyArgs(c, smaller, "--renew"), func(s v1alpha1.TaskStep) {
		if step.Name(s.Name) == step.RetainCopy && isFirst {
			isFirst = false
			countCopies(2)
		}
	}), 0)
	wantNoCopyLeft(t, c)
	writes.Check(t)
}
