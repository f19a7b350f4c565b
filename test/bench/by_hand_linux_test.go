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
	"github.com/etcdmember/kubectl-etcdmember/test/lab"
	"github.com/etcdmember/kubectl-etcdmember/test/production"
)

// scriptedJob is a task, and a script that does the same job.
type scriptedJob struct {
	name string
	// prepare runs before each side, and may be nil.
	prepare func(*productionRun)
	task    func(*productionRun) production.Result
	byHand  func(*productionRun)
	// upgradesFrom is the version of etcd with which each side gets a cluster of its own. If it is empty, the job uses the shared cluster.
	upgradesFrom string
}

var scriptedJobs = []scriptedJob{
	{name: "upgrade", task: runUpgrade, byHand: upgradeByHand, upgradesFrom: lab.Etcd36},
	{name: "roll-pods", prepare: changePodTemplate, task: taskWith("roll-pods main"), byHand: forEachPod(restartByHand)},
	{name: "copy", task: taskWith("roll-volumes main --renew"), byHand: forEachPod(rejoinByHand)},
	{name: "defrag", prepare: createFreePages, task: taskWith("defrag main --minimum-free=0"), byHand: forEachPod(defragmentByHand)},
}

// BenchmarkByHand measures tasks beside scripts of kubectl and etcdctl that do the same job. A task counts from the start of the command until
// its exit, with default flags.
func BenchmarkByHand(b *testing.B) {
	options := production.Options{
		MiB: int(e2e.EnvNumber(b, "PRODUCTION_MIB", 1024)), StorageClass: os.Getenv("PRODUCTION_CLASS"), Checkout: os.Getenv("PRODUCTION_CHECKOUT"),
	}
	wanted, err := regexp.Compile(os.Getenv("PRODUCTION_CASES"))
	e2e.NoError(b, err)
	var shared *production.Cluster
	for _, job := range scriptedJobs {
		if !wanted.MatchString(job.name) {
			continue
		}
		if shared == nil && job.upgradesFrom == "" {
			shared = production.Start(b, options)
			allowJoinByHand(&productionRun{B: b, Cluster: shared})
		}
		measure := func(side string, run func(*productionRun)) (took time.Duration, ok bool) {
			ok = b.Run(job.name+"/"+side, func(b *testing.B) {
				r := &productionRun{B: b, Cluster: shared}
				if own := options; job.upgradesFrom != "" {
					own.Version = job.upgradesFrom
					r.Cluster = production.Start(b, own)
				}
				took = timeBesideWriter(r, job.prepare, run)
				b.ReportMetric(float64(took), "ns/op")
			})
			return took, ok
		}
		var result production.Result
		_, hasTaskRun := measure("ours", func(r *productionRun) {
			result = job.task(r)
			result.MustSucceed(r.B)
		})
		if byHand, hasScriptRun := measure("by-hand", job.byHand); hasTaskRun && hasScriptRun {
			fmt.Fprintf(b.Output(), "figures: %s by-hand=%.1fs ours=%.1fs ratio=%.2f%s\n", job.name, byHand.Seconds(), result.Duration.Seconds(),
				result.Duration.Seconds()/byHand.Seconds(), compareAnnouncements(nil, "warm", result, production.Report{}))
		}
	}
}

// timeBesideWriter times one side of a job, and checks that no write is lost. A client writes, because a join by hand can hang in an idle cluster.
func timeBesideWriter(r *productionRun, prepare, run func(*productionRun)) time.Duration {
	writer := e2e.StartWriter(r.B, r.Connect(r.B, r.Pods()...), 70*time.Millisecond)
	r.WaitHealthy(r.B)
	r.FreeDiskSpace(r.B)
	r.WarmCache(r.B)
	if prepare != nil {
		prepare(r)
	}
	began := time.Now()
	run(r)
	took := time.Since(began)
	writer.Finish(r.B, map[string]*clientv3.Client{r.Pod(1): r.Connect(r.B, r.Pod(1))})
	return took
}

func taskWith(command string) func(*productionRun) production.Result {
	return pluginWith(append(strings.Fields(command), "--yes", "-o", "wide")...)
}

func forEachPod(do func(r *productionRun, pod string)) func(*productionRun) {
	return func(r *productionRun) {
		for _, pod := range r.Pods() {
			do(r, pod)
		}
	}
}

// upgradeByHand restarts each member with the new image. It checks neither the data nor the cluster's version.
func upgradeByHand(r *productionRun) {
	changePodTemplate(r)
	r.Lab.Kubectl(r.B, "set", "image", "-n", r.Namespace, "statefulset/main", lab.EtcdContainer+"="+r.upgradeImage())
	forEachPod(restartByHand)(r)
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
