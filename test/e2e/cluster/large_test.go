package cluster

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"testing"

	clientv3 "go.etcd.io/etcd/client/v3"
	"golang.org/x/sync/errgroup"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"

	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/test/e2e"
	"github.com/etcdmember/kubectl-etcdmember/test/lab"
)

// writeMany writes that many values of that size through one member.
func (r *rollingCluster) writeMany(t *testing.T, pod string, count, size int) {
	t.Helper()
	client, value := r.etcd.Client(t, pod), strings.Repeat("x", size)
	var writers errgroup.Group
	writers.SetLimit(min(64, max(1, 1<<20/size)))
	for i := range count {
		writers.Go(func() error {
			_, err := client.Put(t.Context(), fmt.Sprint("many/", size, "/", i), value)
			return err
		})
	}
	e2e.NoError(t, writers.Wait())
}

// missWrites starts a task, and keeps its first member down until the leader has trimmed its log. The cluster is idle when the member returns.
func (r *rollingCluster) missWrites(t *testing.T, first, command string, words ...string) {
	t.Helper()
	leader := r.etcd.Leader(t)
	release := func() {
		_, _ = r.lab.TryKubectl(context.Background(), "patch", "-n", r.namespace(), "pod", first, "-p",
			`{"metadata":{"$deleteFromPrimitiveList/finalizers":["example.com/hold"]}}`)
	}
	r.kubectlHere(t, "patch", "pod", first, "-p", `{"metadata":{"finalizers":["example.com/hold"]}}`)
	defer release()
	r.says(t, command+" --yes --soak=1s --wait=false "+e2e.Patiently, 0, words...)
	r.kubectlHere(t, "wait", "pod/"+first, "--for=jsonpath={.status.containerStatuses[0].state.terminated.reason}", "--timeout=5m")
	r.writeMany(t, leader, 11_000, 1)
}

// TestLargeCorruptLeader copies a database that is just too large to be compared first. The first member receives the corrupt leader's database,
// and the task stops before the last good copy is at risk.
func TestLargeCorruptLeader(t *testing.T) {
	t.Parallel()
	r := startRollingPlain(t, lab.Etcd37, func(set *appsv1.StatefulSet) {
		set.Spec.VolumeClaimTemplates[0].Spec.Resources.Requests[corev1.ResourceStorage] = resource.MustParse("1Gi")
		etcd := &set.Spec.Template.Spec.Containers[0]
		etcd.Command = append(etcd.Command, "--election-timeout=5000") // The leader must not change on a busy machine.
	})
	r.fill(t)
	leader := r.etcd.Leader(t)
	r.writeMany(t, leader, safety.LargeDatabase>>18, 1<<18)
	r.lab.CorruptDB(t, r.namespace(), leader, lab.Corruption{Kind: lab.CorruptValue, From: []byte(soundValue), To: []byte(anotherValue)})
	followers := slices.DeleteFunc(r.etcd.Pods(), func(pod string) bool { return pod == leader })

	r.missWrites(t, followers[0], "roll-volumes main --renew", "not before the work, since the database is large")
	r.says(t, "rollout status main --timeout=5m", 1, "DataDiffers", "Do not count "+followers[0])
	r.wantValue(t, followers[0], anotherValue)
	r.wantValue(t, followers[1], soundValue)
	r.says(t, "plan roll-volumes main --renew "+e2e.Patiently, 0, "since an earlier comparison has found a difference")
	r.says(t, "doctor main --hash "+e2e.Patiently, 1, "The majority is no evidence")
}

func (r *rollingCluster) wantValue(t *testing.T, pod, want string) {
	t.Helper()
	if got := e2e.MustGet[*clientv3.GetResponse](t)(r.etcd.Client(t, pod).Get(t.Context(), "fill/value")).Kvs[0].Value; string(got) != want {
		t.Fatalf("%s has %q, want %q", pod, got, want)
	}
}
