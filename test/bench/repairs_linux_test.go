package bench

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"testing"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"

	"github.com/etcdmember/kubectl-etcdmember/test/e2e"
	"github.com/etcdmember/kubectl-etcdmember/test/production"
)

// repair is a job of BenchmarkRepairs. The functions damage the cluster, repair it, and return the time of the repair. byHand may be nil.
type repair struct {
	name         string
	task, byHand func(*productionRun) time.Duration
}

var repairs = []repair{
	{"replace", timeReplace, timeReplaceByHand},
	{"restore-running", timeRestoreOfRunning, timeRestoreByHand},
	{"restore-stopped", timeRestoreOfStopped, nil},
	{"restore-snapshot", timeRestoreOfSnapshot, nil},
	{"return", timeReturn, timeReturnByHand},
}

// BenchmarkRepairs measures replace until the command exits, restore until the first write, and the outage of a return. It alternates
// between this checkout and PRODUCTION_CHECKOUT on one cluster. The scripts come last, because their restore sets the revision back.
func BenchmarkRepairs(b *testing.B) {
	cluster := production.Start(b, production.Options{
		MiB: int(e2e.EnvNumber(b, "PRODUCTION_MIB", 1024)), StorageClass: os.Getenv("PRODUCTION_CLASS"),
	})
	allowJoinByHand(&productionRun{B: b, Cluster: cluster})
	wanted, err := regexp.Compile(os.Getenv("PRODUCTION_CASES"))
	e2e.NoError(b, err)
	times := map[string][]time.Duration{}
	measure := func(name string, job func(*productionRun) time.Duration) {
		if job == nil || !wanted.MatchString(name) {
			return
		}
		b.Run(name, func(b *testing.B) {
			cluster.WaitHealthy(b)
			cluster.FreeDiskSpace(b)
			if os.Getenv("PRODUCTION_CACHE") == "cold" {
				cluster.KeepCacheCold(b)
			} else {
				cluster.WarmCache(b)
			}
			took := job(&productionRun{B: b, Cluster: cluster})
			all := append(times[name], took)
			slices.Sort(all)
			times[name] = all
			fmt.Fprintf(b.Output(), "figures: %s took=%.1fs runs=%d median=%.1fs worst=%.1fs\n",
				name, took.Seconds(), len(all), all[len(all)/2].Seconds(), slices.Max(all).Seconds())
		})
	}
	runs, other := e2e.EnvNumber(b, "PRODUCTION_RUNS", 3), os.Getenv("PRODUCTION_CHECKOUT")
	for range runs {
		for _, side := range []struct{ name, checkout string }{{"ours", ""}, {"other", other}} {
			if side.name == "other" && other == "" {
				continue
			}
			cluster.UseCheckout(b, side.checkout)
			for _, job := range repairs {
				measure(job.name+"/"+side.name, job.task)
			}
		}
	}
	for _, job := range repairs {
		for range runs {
			measure(job.name+"/by-hand", job.byHand)
		}
	}
}

// runUntil runs a task until a check passes. The task is then aborted, because its closing comparison takes longer than all that is measured.
func (r *productionRun) runUntil(isDone func() bool, args ...string) {
	ended := make(chan production.Result, 1)
	go func() { ended <- r.plugin(append(args, "--yes", "-o", "wide")...) }()
	for !isDone() {
		select {
		case result := <-ended:
			result.MustSucceed(r.B)
			ended <- result
		case <-time.After(100 * time.Millisecond):
		}
	}
	r.WaitReady(r.B)
	r.plugin("rollout", "abort", "main", "--force", "--yes") // This fails if the task has already ended.
	<-ended
}

// whileWriting lets main-1 lose its volume, and then checks that a repair loses no write. A join by hand can hang in an idle cluster.
func whileWriting(r *productionRun, repair func(began time.Time) time.Duration) time.Duration {
	writer := e2e.StartWriter(r.B, r.Connect(r.B, r.Pods()...), 70*time.Millisecond)
	r.LoseClaim(r.B, 1)
	took := repair(time.Now())
	writer.Finish(r.B, map[string]*clientv3.Client{r.Pod(1): r.Connect(r.B, r.Pod(1))})
	return took
}

func timeReplace(r *productionRun) time.Duration {
	return whileWriting(r, func(time.Time) time.Duration {
		result := r.plugin("replace", "main", r.Pod(1), "--yes", "-o", "wide")
		result.MustSucceed(r.B)
		fmt.Fprintf(r.Output(), "figures: replace%s\n", compareAnnouncements(nil, "warm", result, production.Report{}))
		return result.Duration
	})
}

func timeReplaceByHand(r *productionRun) time.Duration {
	return whileWriting(r, func(began time.Time) time.Duration {
		rejoinByHand(r, r.Pod(1))
		return time.Since(began)
	})
}

// timeRestoreOfRunning corrupts two members. The third keeps running without a quorum.
func timeRestoreOfRunning(r *productionRun) time.Duration {
	loseTwo(r.B, r.Lab, r.Etcd)
	return timeRestore(r)
}

// timeRestoreOfStopped scales the cluster to zero, and deletes two PVCs.
func timeRestoreOfStopped(r *productionRun) time.Duration {
	r.Lab.Kubectl(r.B, "scale", "-n", r.Namespace, "statefulset/main", "--replicas=0")
	r.Lab.Kubectl(r.B, append([]string{"wait", "-n", r.Namespace, "--for=delete", "--timeout=5m", "pod"}, r.Pods()...)...)
	r.Lab.Kubectl(r.B, "delete", "-n", r.Namespace, "pvc", r.Claim(1), r.Claim(2))
	r.WaitOldVolumesDeleted(r.B)
	return timeRestore(r)
}

// timeRestoreOfSnapshot is like timeRestoreOfRunning, but uploads a snapshot file.
func timeRestoreOfSnapshot(r *productionRun) time.Duration {
	file := filepath.Join(r.TempDir(), "main.db")
	r.plugin("snapshot", "main", "--to", file).MustSucceed(r.B)
	loseTwo(r.B, r.Lab, r.Etcd)
	return timeRestore(r, "--from", "file="+file)
}

func timeRestore(r *productionRun, flags ...string) (took time.Duration) {
	began := time.Now()
	r.runUntil(func() bool {
		isServing := writesWithin(r.B, r.Etcd, time.Second)
		took = time.Since(began)
		return isServing
	}, append([]string{"restore", "main", "--allow-data-loss"}, flags...)...)
	ctx, cancel := context.WithTimeout(r.Context(), time.Minute)
	defer cancel()
	if got, err := r.Connect(r.B, r.Pods()...).Get(ctx, production.MarkerKey); err != nil || got.Count != 1 {
		r.Fatalf("the restored cluster lacks the key %s: %v", production.MarkerKey, err)
	}
	return took
}

// prepareRestoreByHand returns a script that has a snapshot on every node, and overwrites the members' volumes.
func prepareRestoreByHand(r *productionRun) func() {
	b, file, shell := r.B, r.SeedSnapshot(r.B), r.Lab.Image(r.B, "scripted-etcd")
	r.Lab.Kubectl(b, "label", "--overwrite", "namespace", r.Namespace, "pod-security.kubernetes.io/enforce=privileged") // for the script's hostPath
	return func() {
		run(b, "env", "KUBECONFIG="+r.Lab.Kubeconfig(), "bash", "testdata/restore.sh", r.Lab.KubectlPath(), r.Namespace, file, shell)
	}
}

func timeRestoreByHand(r *productionRun) time.Duration {
	restoreByHand := prepareRestoreByHand(r)
	loseTwo(r.B, r.Lab, r.Etcd)
	served, began := make(chan time.Duration, 1), time.Now()
	go func() { served <- serves(r.B, r.Etcd, began) }()
	restoreByHand()
	return <-served
}
