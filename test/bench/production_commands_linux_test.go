package bench

import (
	"context"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/api/resource"

	"github.com/etcdmember/kubectl-etcdmember/test/e2e"
	"github.com/etcdmember/kubectl-etcdmember/test/lab"
	"github.com/etcdmember/kubectl-etcdmember/test/production"
)

// idleFor is the shortest measurement without a command, and the duration of 'status --watch'.
const idleFor = 30 * time.Second

// productionCommand is a command that BenchmarkProduction measures.
type productionCommand struct {
	name string
	// onlyOn is the only cluster on which the command can run. If it is empty, the command runs on every cluster.
	onlyOn string
	// prepare runs before the measurement, and check after a successful one. Both may be nil.
	prepare, check func(*productionRun)
	run            func(*productionRun) production.Result
	// pausesMembers is set if the plan announces that each member stops responding for a while, although its connections stay open.
	pausesMembers bool
	// startsWithoutQuorum is set if the case itself destroys the quorum before the command starts.
	startsWithoutQuorum bool
}

// productionCommands run in this order. A new cluster has expandable volumes, so expand comes before the rolls that change the class.
var productionCommands = []productionCommand{
	{name: "idle", run: runIdle},
	{name: "status", run: pluginWith("status", "main", "-o", "wide")},
	{name: "status-live", run: pluginWith("status", "main", "--live")},
	{name: "status-watch", run: runStatusWatch},
	{name: "status-endpoints", run: runStatusEndpoints},
	{name: "status-in-cluster", run: runStatusInCluster},
	{name: "status-usage", run: pluginWith("status", "main", "--usage")},
	{name: "status-hash", run: pluginWith("status", "main", "--hash")},
	{name: "doctor", run: pluginWith("doctor", "main", "--live")},
	{name: "doctor-hash", run: pluginWith("doctor", "main", "--hash")},
	{name: "snapshot", run: runSnapshot},
	{name: "expand", prepare: moveToExpandableClass, run: runExpand},
	{name: "copy", run: rollToOtherClass("copy"), check: checkPrune},
	{name: "rejoin", onlyOn: agentCluster, run: rollToOtherClass("rejoin"), check: checkPrune},
	{name: "replace", run: runReplace},
	{name: "roll-pods", prepare: changePodTemplate, run: pluginWith("roll-pods", "main", "--yes")},
	{name: "defrag", prepare: prepareDefragmentation, run: pluginWith("defrag", "main", "--minimum-free=0", "--yes"), pausesMembers: true},
	{name: "upgrade", onlyOn: etcd36Cluster, prepare: skipIfUpgraded, run: runUpgrade},
	{name: "restore", run: runRestore, startsWithoutQuorum: true},
}

func (r *productionRun) plugin(args ...string) production.Result { return r.Cluster.Run(r.B, args...) }

func pluginWith(args ...string) func(*productionRun) production.Result {
	return func(r *productionRun) production.Result { return r.plugin(args...) }
}

// runIdle is the baseline. On a cluster with regular compactions it includes the end of one.
func runIdle(r *productionRun) production.Result {
	begun := time.Now()
	if r.isCompacted {
		r.AwaitCompaction(r.B, func() { time.Sleep(idleFor) })
	} else {
		time.Sleep(idleFor)
	}
	return production.Result{Duration: time.Since(begun)}
}

func runStatusWatch(r *productionRun) production.Result {
	ctx, cancel := context.WithTimeout(r.Context(), idleFor)
	defer cancel()
	result := production.RunCommand(ctx, r.B, r.Command("status", "main", "--live", "--watch")...)
	if ctx.Err() != nil && result.ExitCode == 130 {
		result.ExitCode = 0 // The interrupt is the regular end of a watch.
	}
	return result
}

func runStatusEndpoints(r *productionRun) production.Result {
	e := r.External()
	return production.RunCommand(r.Context(), r.B, r.Plugin(), "status", "--endpoints="+e.Endpoints, "--cacert="+e.CACert, "--cert="+e.Cert, "--key="+e.Key)
}

func runStatusInCluster(r *productionRun) production.Result {
	// The lab does not see the machine's /tmp, which may also contain the checkout and its plugin.
	dir, err := os.MkdirTemp(filepath.Dir(r.Lab.Kubeconfig()), "bench-")
	e2e.NoError(r.B, err)
	defer os.RemoveAll(dir)
	plugin := filepath.Join(dir, filepath.Base(r.Plugin()))
	run(r.B, "cp", r.Plugin(), plugin)
	status := []string{plugin, "status", "main", "--in-cluster", "-n", r.Namespace, "--kubeconfig=" + insideKubeconfig(r.B, r.Lab, dir)}
	return production.RunCommand(r.Context(), r.B, slices.Concat(enter(r.B, r.Lab, r.Namespace, dir), status)...)
}

func runSnapshot(r *productionRun) production.Result {
	return r.plugin("snapshot", "main", "--to", filepath.Join(r.TempDir(), "snapshot.db"))
}

func moveToExpandableClass(r *productionRun) {
	if *r.FirstClaim(r.B).Spec.StorageClassName != lab.ClassExpandable {
		rollToOtherClass("copy")(r).MustSucceed(r.B)
		r.FreeDiskSpace(r.B)
	}
}

func runExpand(r *productionRun) production.Result {
	size := r.FirstClaim(r.B).Spec.Resources.Requests.Storage()
	size.Add(resource.MustParse("1Gi"))
	return r.plugin("roll-volumes", "main", "--size="+size.String(), "--yes")
}

func rollToOtherClass(method string) func(*productionRun) production.Result {
	return func(r *productionRun) production.Result {
		class := lab.ClassStandard
		if *r.FirstClaim(r.B).Spec.StorageClassName == class {
			class = lab.ClassExpandable
		}
		return r.plugin("roll-volumes", "main", "--method="+method, "--storage-class="+class, "--yes")
	}
}

// checkPrune fails if 'archive prune' keeps a volume. After a rejoin, it deletes a volume only if the task has compared the members' data.
func checkPrune(r *productionRun) {
	if old := r.OldVolumes(r.B); len(old) != r.Replicas {
		r.Fatalf("the roll has kept the volumes %v, want one for each member", old)
	}
	r.WaitHealthy(r.B)
	r.plugin("archive", "prune", "main", "--older-than=0s", "--yes").MustSucceed(r.B)
	r.WaitOldVolumesDeleted(r.B)
}

// runReplace replaces a broken follower. An agent would repair a broken member automatically, so with agents the follower is healthy.
func runReplace(r *productionRun) production.Result {
	follower := r.Follower(r.B)
	if r.cluster != agentCluster {
		r.Break(r.B, follower)
	}
	return r.plugin("replace", "main", follower, "--yes")
}

// changePodTemplate gives roll-pods something to do, and keeps the StatefulSet controller from doing that first.
func changePodTemplate(r *productionRun) {
	r.Lab.Kubectl(r.B, "patch", "-n", r.Namespace, "statefulset/main", "--type=merge", "-p",
		`{"spec": {"updateStrategy": {"type": "OnDelete", "rollingUpdate": null}, "template": {"metadata": {"annotations": {"changed-at": "`+time.Now().Format(time.RFC3339)+`"}}}}}`)
	r.WaitReady(r.B)
}

func prepareDefragmentation(r *productionRun) {
	if r.cache == "cold" && r.cluster != agentCluster {
		raiseFailureThreshold(r)
	}
	createFreePages(r)
}

// raiseFailureThreshold follows the note that the plan of a defragmentation has for nodes that are short of memory.
func raiseFailureThreshold(r *productionRun) {
	r.Lab.Kubectl(r.B, "patch", "-n", r.Namespace, "statefulset/main", "--type=json", "-p", `[
		{"op": "replace", "path": "/spec/updateStrategy", "value": {"type": "RollingUpdate"}},
		{"op": "replace", "path": "/spec/template/spec/containers/0/livenessProbe/failureThreshold", "value": 100}]`)
	r.Lab.Kubectl(r.B, "rollout", "status", "-n", r.Namespace, "statefulset/main", "--timeout="+r.Patience().String())
	r.WaitHealthy(r.B)
}

// createFreePages frees 16 MiB, because defrag skips a member that has almost no free pages.
func createFreePages(r *productionRun) {
	const key = "/production/garbage"
	client := r.Connect(r.B, r.Pods()...)
	for range 64 {
		_, err := client.Put(r.Context(), key, strings.Repeat("x", 256<<10))
		e2e.NoError(r.B, err)
	}
	_, err := client.Delete(r.Context(), key)
	e2e.NoError(r.B, err)
	r.Compact(r.B)
}

func skipIfUpgraded(r *productionRun) {
	if r.GetPod(r.B, r.Pod(0)).Spec.Containers[0].Image == r.upgradeImage() {
		r.Skip("an earlier case has upgraded this cluster. Select one upgrade in each run.")
	}
}

func (r *productionRun) upgradeImage() string {
	image, _ := r.Lab.EtcdImage(r.B, lab.Etcd37)
	return image
}

func runUpgrade(r *productionRun) production.Result {
	return r.plugin("upgrade", "main", "--image="+r.upgradeImage(), "--finish", "--yes", "-o", "wide")
}

// runRestore destroys both followers. The leader has every acknowledged write, so the restore must not lose any.
func runRestore(r *productionRun) production.Result {
	loseTwo(r.B, r.Lab, r.Etcd)
	return r.plugin("restore", "main", "--yes")
}
