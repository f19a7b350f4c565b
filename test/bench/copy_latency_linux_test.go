package bench

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"os"
	"slices"
	"strconv"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcdmember/kubectl-etcdmember/test/e2e"
	"github.com/etcdmember/kubectl-etcdmember/test/lab"
	"github.com/etcdmember/kubectl-etcdmember/test/production"
)

// copyingRate is the number of bytes per second above which a node counts as copying. etcd itself writes much less.
const copyingRate = 10e6

// BenchmarkCopyLatency compares the 99th percentile of writes during the first passes of a roll's copies with that before the roll. All volumes
// of a node share one limit. The default limit is that of Azure's D2s_v5.
func BenchmarkCopyLatency(b *testing.B) {
	mbps, err := strconv.ParseInt(cmp.Or(os.Getenv("PRODUCTION_DISK_MBPS"), "85"), 10, 64)
	e2e.NoError(b, err)
	c := production.Start(b, production.Options{
		MiB: 1024, DiskBytesPerSecond: mbps * 1e6, LimitPerNode: true, Checkout: os.Getenv("PRODUCTION_CHECKOUT"),
	})
	measureLatencyDuring(b, c, "roll-volumes", "main", "--method=copy", "--storage-class="+lab.ClassStandard, "--yes")
}

// measureLatencyDuring reports the latency of writes before a command, and while the command copies data beside running members.
func measureLatencyDuring(b *testing.B, c *production.Cluster, command ...string) {
	c.WarmCache(b)
	client := c.Connect(b, c.Leader(b))
	var idle []time.Duration
	for range 15 {
		latencies, _ := writeForOneSecond(b.Context(), client)
		idle = append(idle, latencies...)
	}

	// The seconds are grouped by how many nodes copy. The measurement ends when the first member stops.
	byCopiers := map[int][]time.Duration{}
	ctx, cancel := context.WithCancel(b.Context())
	var measuring sync.WaitGroup
	defer measuring.Wait()
	defer cancel()
	isUndisturbed := undisturbed(ctx, b, c)
	measuring.Go(func() {
		for {
			before, begun := c.BytesWritten(), time.Now()
			latencies, failures := writeForOneSecond(ctx, client)
			copiers, rates := 0, []int{}
			after, elapsed := c.BytesWritten(), time.Since(begun).Seconds()
			for _, node := range slices.Sorted(maps.Keys(after)) {
				rate := float64(after[node]-before[node]) / elapsed
				rates = append(rates, int(rate/1e6))
				if rate > copyingRate {
					copiers++
				}
			}
			if !isUndisturbed() {
				return
			}
			fmt.Printf("written MB/s=%v slowest=%v failures=%d\n", rates, slices.Max(latencies), failures)
			byCopiers[copiers] = append(byCopiers[copiers], latencies...)
		}
	})
	c.Run(b, command...).MustSucceed(b)
	cancel()
	measuring.Wait()

	var copying []time.Duration
	fmt.Printf("figures: idle writes=%d p50=%v p99=%v\n", len(idle), latencyAt(idle, 50), latencyAt(idle, 99))
	for _, n := range slices.Sorted(maps.Keys(byCopiers)) {
		all := byCopiers[n]
		fmt.Printf("figures: copiers=%d writes=%d p50=%v p99=%v\n", n, len(all), latencyAt(all, 50), latencyAt(all, 99))
		if n > 0 {
			copying = append(copying, all...)
		}
	}
	if len(copying) == 0 {
		b.Fatal("no copy has passed through the nodes' limits")
	}
	b.ReportMetric(latencyAt(copying, 99).Seconds()*1000, "p99-ms")
	b.ReportMetric(float64(latencyAt(copying, 99))/float64(latencyAt(idle, 99)), "p99-ratio")
}

// undisturbed returns a function that reports whether all members still run in their current pods.
func undisturbed(ctx context.Context, b *testing.B, c *production.Cluster) func() bool {
	var pods []*corev1.Pod
	for _, name := range c.Pods() {
		pods = append(pods, c.GetPod(b, name))
	}
	return func() bool {
		return !slices.ContainsFunc(pods, func(old *corev1.Pod) bool {
			pod, err := c.Lab.Client().CoreV1().Pods(c.Namespace).Get(ctx, old.Name, metav1.GetOptions{})
			return err != nil || pod.UID != old.UID || pod.DeletionTimestamp != nil
		})
	}
}

// writeForOneSecond starts a write every 10 ms. It does not wait for the previous write, because slow periods would then get fewer samples.
func writeForOneSecond(ctx context.Context, client *clientv3.Client) (latencies []time.Duration, failures int64) {
	ctx, cancel := context.WithTimeout(ctx, 10*time.Second)
	defer cancel()
	latencies = make([]time.Duration, 100)
	var failed atomic.Int64
	var writes sync.WaitGroup
	for i := range latencies {
		writes.Go(func() {
			begun := time.Now()
			if _, err := client.Put(ctx, "/production/latency", "x"); err != nil {
				failed.Add(1)
			}
			latencies[i] = time.Since(begun)
		})
		time.Sleep(10 * time.Millisecond)
	}
	writes.Wait()
	return latencies, failed.Load()
}

func latencyAt(latencies []time.Duration, percentile int) time.Duration {
	return slices.Sorted(slices.Values(latencies))[len(latencies)*percentile/100]
}
