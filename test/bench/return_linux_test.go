package bench

import (
	"fmt"
	"path/filepath"
	"slices"
	"sync"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/etcdmember/kubectl-etcdmember/test/druid"
	"github.com/etcdmember/kubectl-etcdmember/test/e2e"
	"github.com/etcdmember/kubectl-etcdmember/test/lab"
)

// measureOutage returns the longest time without an acknowledged write while a job runs. Each attempt to write connects anew.
func measureOutage(b *testing.B, e *lab.Etcd, job func(hasReturned func() bool)) time.Duration {
	const longestPause = 3 * time.Second // Any restart of all members takes longer.
	var mu sync.Mutex
	var gaps []time.Duration
	isDone := false
	var writing sync.WaitGroup
	writing.Go(func() {
		for last, isLast := time.Now(), false; !isLast && b.Context().Err() == nil; time.Sleep(100 * time.Millisecond) {
			if writesWithin(b, e, time.Second) {
				mu.Lock()
				gaps, last, isLast = append(gaps, time.Since(last)), time.Now(), isDone
				mu.Unlock()
			}
		}
	})
	job(func() bool {
		mu.Lock()
		defer mu.Unlock()
		return slices.ContainsFunc(gaps, func(gap time.Duration) bool { return gap > longestPause })
	})
	mu.Lock()
	isDone = true
	mu.Unlock()
	writing.Wait()
	outage := slices.Index(gaps, slices.Max(gaps))
	fmt.Fprintf(b.Output(), "figures: the longest wait for a write before the outage is %.2fs\n", slices.Max(append(gaps[:outage:outage], 0)).Seconds())
	return gaps[outage]
}

// timeReturn returns a serving cluster to a snapshot.
func timeReturn(r *productionRun) time.Duration {
	file := filepath.Join(r.TempDir(), "main.db")
	r.plugin("snapshot", "main", "--to", file).MustSucceed(r.B)
	return measureOutage(r.B, r.Etcd, func(hasReturned func() bool) {
		r.runUntil(hasReturned, "restore", "main", "--from", "file="+file, "--allow-downtime", "--allow-data-loss")
	})
}

func timeReturnByHand(r *productionRun) time.Duration {
	restoreByHand := prepareRestoreByHand(r)
	return measureOutage(r.B, r.Etcd, func(func() bool) { restoreByHand() })
}

// BenchmarkReturnDruid measures the outage of a return under the fake etcd-druid. The real sidecar waits about 80 seconds longer before
// it starts etcd. The script cannot restore an Etcd.
func BenchmarkReturnDruid(b *testing.B) {
	l := lab.Get(b)
	namespace, dir, plugin := withController(b, l)
	e := druid.OnLab(b, l, namespace, druid.Options{}).CreateEtcd(b, druid.EtcdOptions{StorageCapacity: "4Gi", Mutate: func(etcd map[string]any) {
		e2e.NoError(b, unstructured.SetNestedField(etcd, "3Gi", "spec", "etcd", "quota"))
	}})
	e.WaitReady(b)
	fillWith(b, e.Client(b), int(e2e.EnvNumber(b, "PRODUCTION_MIB", 1024)))
	file := filepath.Join(dir, "main.db")
	plugin("snapshot", "main", "--to", file)
	var outages []time.Duration
	for b.Loop() {
		outages = append(outages, measureOutage(b, e, func(func() bool) {
			plugin("restore", "main", "--from", "file="+file, "--allow-downtime", "--allow-data-loss", "--yes")
		}))
		e2e.DiscardVolumes(b.Context(), b, l, namespace)
		e.WaitReady(b)
	}
	slices.Sort(outages)
	b.ReportMetric(0, "ns/op")
	b.ReportMetric(outages[len(outages)/2].Seconds(), "median-s")
	b.ReportMetric(slices.Max(outages).Seconds(), "worst-s")
}
