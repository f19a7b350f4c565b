//go:build soak

package cluster

import (
	"context"
	"encoding/json"
	"fmt"
	"io"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	appsv1 "k8s.io/api/apps/v1"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/test/druid"
	"github.com/etcdmember/kubectl-etcdmember/test/e2e"
	"github.com/etcdmember/kubectl-etcdmember/test/lab"
)

var (
	repairAdvice = regexp.MustCompile(`(?i)member remove|remove-member|etcdmember (plan )?(replace|restore)|kubectl delete|snapshot restore|` +
		`(remove|replace|restore) (the|its|this|a|stale) (member|entr|volume|cluster|backup|snapshot)`)
	prohibition = regexp.MustCompile(`(?i)(do not|before you) [^.]*`)
)

// quietCluster is a cluster to which nothing bad happens, while doctor runs every few seconds.
type quietCluster struct{ *agentPods }

// startQuiet starts a controller in an empty namespace. The test fails if doctor advises a repair until stop is called.
func startQuiet(t *testing.T, secrets ...string) (q quietCluster, stop func()) {
	q = quietCluster{newAgentPods(t)}
	e2e.StartController(t, q.lab, e2e.ControllerOptions{Namespace: q.namespace, Watches: q.namespace, Secrets: secrets})
	ctx, cancel := context.WithCancel(t.Context())
	answers, seen, done := 0, map[string]bool{}, make(chan struct{})
	go func() {
		defer close(done)
		for live := false; ctx.Err() == nil; live = !live {
			var out strings.Builder
			var list struct {
				Items []struct {
					Findings []struct{ Code, Message, Advice string }
				}
			}
			e2e.Invocation{Kubeconfig: q.lab.Kubeconfig()}.RunTo(ctx, &out, io.Discard, "doctor", "-n", q.namespace, "-o=json", fmt.Sprint("--live=", live))
			_ = json.Unmarshal([]byte(out.String()), &list) // There is no output until the cluster exists.
			for _, cluster := range list.Items {
				answers++
				for _, f := range cluster.Findings {
					report := t.Logf
					if repairAdvice.MatchString(prohibition.ReplaceAllString(f.Advice, "")) {
						report = t.Errorf
					}
					if !seen[f.Code+f.Advice] {
						seen[f.Code+f.Advice] = true
						report("%s (live: %t): %s; next: %s", f.Code, live, f.Message, f.Advice)
					}
				}
			}
			time.Sleep(time.Second)
		}
	}()
	return q, func() {
		cancel()
		<-done
		if t.Logf("doctor has answered %d times", answers); answers < 20 {
			t.Error("that is too few to prove anything")
		}
	}
}

func (q quietCluster) run(t *testing.T, command string) {
	t.Helper()
	t.Log(command)
	q.plugin(t, append(strings.Fields(command), "--yes", "--timeout=10m", e2e.Patiently)...).Contains(t, 0)
}

func (q quietCluster) awaitVerdict(t *testing.T, want string) {
	t.Helper()
	e2e.WaitFor(t, e2e.Settled, "the cluster is "+want, func(context.Context) error {
		if r := q.plugin(t, "status", "main"); !strings.Contains(r.Stdout, ": "+want) {
			return fmt.Errorf("%s%s", r.Stdout, r.Stderr)
		}
		return nil
	})
	t.Log("the cluster is", want)
}

// routine takes a new single member through a scale-out, a rolling update, a hibernation and the tasks that all clusters have.
func (q quietCluster) routine(t *testing.T, e *lab.Etcd, scale func(replicas int), update func()) {
	q.awaitVerdict(t, "Healthy. 1 of 1")
	scale(3)
	q.awaitVerdict(t, "Healthy. 3 of 3")
	update()
	e2e.WaitFor(t, e2e.Settled, "the pods are replaced", func(ctx context.Context) error {
		_, err := q.lab.TryKubectl(ctx, "rollout", "status", "sts/main", "-n", q.namespace, "--timeout=5s")
		return err
	})
	q.awaitVerdict(t, "Healthy. 3 of 3")
	scale(0)
	q.awaitVerdict(t, "Hibernated")
	scale(3)
	q.awaitVerdict(t, "Healthy. 3 of 3")
	q.run(t, "move-leader main")
	client := e.Client(t, "main-0")
	for _, size := range append(slices.Repeat([]int{1 << 20}, 6), 1) {
		_, err := client.Put(t.Context(), "key", strings.Repeat("x", size))
		e2e.NoError(t, err)
	}
	q.run(t, "defrag main --compact --compact-after=0s")
	e2e.WaitFor(t, e2e.Settled, "the defragmentation is published", func(ctx context.Context) error {
		_, err := q.lab.TryKubectl(ctx, "wait", "etcdmembers", "--all", "-n", q.namespace, "--timeout=5s",
			"--for=jsonpath={.status.lastDefragmentation.reason}="+v1alpha1.DefragmentationReasonTask)
		return err
	})
	for _, command := range []string{"roll-pods main", "replace main main-1", "roll-volumes main --renew --method=copy", "roll-volumes main --renew --method=rejoin"} {
		q.run(t, command+" --soak=1s")
	}
}

func TestQuietWithAgents(t *testing.T) {
	q, stop := startQuiet(t, "main-client-tls")
	defer stop()
	e := q.lab.StartEtcd(t, q.namespace, lab.EtcdOptions{
		Replicas: 1, Version: lab.Etcd36, Supervisor: true, TLS: true,
		Adopt: func(testing.TB, *lab.Etcd) { q.adopt(t, "--bootstrap") },
		Mutate: func(set *appsv1.StatefulSet) {
			set.Annotations = map[string]string{v1alpha1.AnnotationClientTLSSecret: "main-client-tls"}
			set.Spec.UpdateStrategy = appsv1.StatefulSetUpdateStrategy{Type: appsv1.RollingUpdateStatefulSetStrategyType}
		},
	})
	scale := func(replicas int) {
		if e.Scale(t, replicas); replicas > 0 {
			q.adopt(t)
		}
	}
	q.routine(t, e, scale, func() { q.lab.Kubectl(t, "rollout", "restart", "sts/main", "-n", q.namespace) })
	image, _ := q.lab.EtcdImage(t, lab.Etcd37)
	q.run(t, "upgrade main --soak=1s --finish --image="+image)
	file := filepath.Join(t.TempDir(), "main.db")
	q.plugin(t, "snapshot", "main", "--to", file, e2e.Patiently).Contains(t, 0)
	e.Scale(t, 0)
	q.awaitVerdict(t, "Hibernated")
	q.run(t, "restore main --allow-data-loss --from file="+file)
	e.Scale(t, 3)
	q.awaitVerdict(t, "Healthy. 3 of 3")
}

func TestQuietWithDruid(t *testing.T) {
	q, stop := startQuiet(t, "main-client", "main-ca")
	defer stop()
	operator := druid.OnLab(t, q.lab, q.namespace, druid.Options{AutoReconcile: true, Timing: druid.Fast()})
	e := operator.CreateEtcd(t, druid.EtcdOptions{Name: "main", Replicas: 1, StorageClass: lab.ClassStandard, Backups: true})
	patch := func(spec string) {
		q.lab.Kubectl(t, "patch", "etcd", "main", "-n", q.namespace, "--type=merge", "-p", `{"spec":{`+spec+`}}`)
	}
	q.routine(t, e, func(replicas int) { patch(fmt.Sprint(`"replicas":`, replicas)) }, func() {
		patch(`"etcd":{"quota":"64Mi"}`)
		q.awaitVerdict(t, "Degraded")
	})
}
