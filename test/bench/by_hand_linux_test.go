package bench

import (
	"context"
	"fmt"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"

	"github.com/etcdmember/kubectl-etcdmember/test/e2e"
	"github.com/etcdmember/kubectl-etcdmember/test/production"
)

// BenchmarkByHand measures tasks beside scripts of kubectl and etcdctl that do the same job on the same cluster. A task counts from the start of
// the command until its exit, with default flags. A client writes meanwhile, because a join by hand can hang in an idle cluster.
func BenchmarkByHand(b *testing.B) {
	cluster := production.Start(b, production.Options{
		MiB: int(e2e.EnvNumber(b, "PRODUCTION_MIB", 1024)), StorageClass: os.Getenv("PRODUCTION_CLASS"), Checkout: os.Getenv("PRODUCTION_CHECKOUT"),
	})
	allowJoinByHand(&productionRun{B: b, Cluster: cluster})
	wanted, err := regexp.Compile(os.Getenv("PRODUCTION_CASES"))
	e2e.NoError(b, err)
	for _, job := range []struct {
		name, command string
		prepare       func(*productionRun)
		byHand        func(r *productionRun, pod string)
	}{
		{"roll-pods", "roll-pods main", changePodTemplate, restartByHand},
		{"copy", "roll-volumes main --renew", func(*productionRun) {}, rejoinByHand},
		{"defrag", "defrag main --minimum-free=0", createFreePages, defragmentByHand},
	} {
		if !wanted.MatchString(job.name) {
			continue
		}
		b.Run(job.name, func(b *testing.B) {
			r := &productionRun{B: b, Cluster: cluster}
			writer := e2e.StartWriter(b, r.Connect(b, r.Pods()...), 70*time.Millisecond)
			begin := func() time.Time {
				r.WaitHealthy(b)
				r.FreeDiskSpace(b)
				r.WarmCache(b)
				job.prepare(r)
				return time.Now()
			}
			begin()
			result := r.plugin(append(strings.Fields(job.command), "--yes", "-o", "wide")...)
			result.MustSucceed(b)

			ours, began := result.Duration, begin()
			for _, pod := range r.Pods() {
				job.byHand(r, pod)
			}
			byHand := time.Since(began)
			writer.Finish(b, map[string]*clientv3.Client{r.Pod(1): r.Connect(b, r.Pod(1))})
			fmt.Fprintf(b.Output(), "figures: %s by-hand=%.0fs ours=%.0fs ratio=%.2f%s\n", job.name, byHand.Seconds(), ours.Seconds(),
				ours.Seconds()/byHand.Seconds(), compareAnnouncements(nil, result, production.Report{}))
			b.ReportMetric(ours.Seconds()/byHand.Seconds(), "ratio")
		})
	}
}

// allowJoinByHand sets what etcd's guide requires for adding a member again.
func allowJoinByHand(r *productionRun) {
	changePodTemplate(r)
	at := slices.Index(r.GetPod(r.B, r.Pod(0)).Spec.Containers[0].Command, "--initial-cluster-state=new")
	r.Lab.Kubectl(r.B, "patch", "-n", r.Namespace, "statefulset/main", "--type=json", "-p",
		fmt.Sprintf(`[{"op": "replace", "path": "/spec/template/spec/containers/0/command/%d", "value": "--initial-cluster-state=existing"}]`, at))
}

func restartByHand(r *productionRun, pod string) {
	r.Lab.Kubectl(r.B, "delete", "-n", r.Namespace, "pod", pod)
	awaitRead(r, pod)
}

// rejoinByHand keeps no old volume, and does not move leadership.
func rejoinByHand(r *productionRun, pod string) {
	ordinal := slices.Index(r.Pods(), pod)
	other := r.Pod((ordinal + 1) % r.Replicas)
	etcdctl := func(args ...string) {
		// etcd refuses a change for five seconds after a member has connected.
		e2e.WaitFor(r.B, e2e.Settled, "etcdctl "+strings.Join(args, " "), func(ctx context.Context) error {
			_, err := r.Lab.TryKubectl(ctx, r.EtcdctlArgs(other, args...)...)
			return err
		})
	}
	for line := range strings.Lines(r.EtcdctlIn(r.B, other, "member", "list")) {
		if fields := strings.Split(line, ", "); fields[2] == pod {
			etcdctl("member", "remove", fields[0])
			etcdctl("member", "add", pod, "--peer-urls="+fields[3])
		}
	}
	r.LoseClaim(r.B, ordinal)
	awaitRead(r, pod)
}

func defragmentByHand(r *productionRun, pod string) {
	r.EtcdctlIn(r.B, pod, "defrag", "--command-timeout="+r.Patience().String())
	awaitRead(r, pod)
}

// awaitRead waits until a member responds to a linearizable read.
func awaitRead(r *productionRun, pod string) {
	client := r.Connect(r.B, pod)
	e2e.WaitFor(r.B, r.Patience(), pod+" serves", func(ctx context.Context) error {
		ctx, cancel := context.WithTimeout(ctx, time.Second)
		defer cancel()
		_, err := client.Get(ctx, production.MarkerKey)
		return err
	})
}
