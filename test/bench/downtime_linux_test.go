package bench

import (
	"context"
	"encoding/json"
	"fmt"
	"regexp"
	"slices"
	"sync"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/test/lab"
)

const (
	// cloudDisk is the throughput of a volume, in bytes per second.
	cloudDisk = 125e6
	// restarts is how many rolls are preceded by a plain restart, and by quietFor of writes without a copy.
	restarts, quietFor = 3, 3 * time.Second
)

var announcement = regexp.MustCompile(`down for about ([0-9][0-9.hm]*[hms])`)

// BenchmarkCopyDowntime copies the volume of a single member on a slow disk, once per iteration, and reports the median and the worst. Targets: it is
// down for 1.5 times as long as when its pod is deleted; the announcement is right within a factor of 1.5; the first pass at most doubles the 99th
// percentile of writes.
func BenchmarkCopyDowntime(b *testing.B) {
	l := lab.Get(b)
	namespace, _, plugin := withController(b, l)
	for _, mib := range []int{200, 2048} {
		b.Run(fmt.Sprintf("%dMiB", mib), func(b *testing.B) {
			e := l.StartEtcd(b, namespace, lab.EtcdOptions{Name: fmt.Sprint("db", mib), Replicas: 1, Size: "6Gi", QuotaBytes: 4 << 30})
			fillWith(b, e.Client(b), mib)
			roll := func() { plugin("roll-volumes", e.Name, "--renew", "--allow-downtime", "--soak=0s", "--yes") }
			b.Run("warm", func(b *testing.B) { measureDowntime(b, l, e, true, roll) })
			b.Run("cold", func(b *testing.B) { measureDowntime(b, l, e, false, roll) })
			l.Kubectl(b, "delete", "statefulset", "-n", namespace, e.Name)
		})
	}
}

func measureDowntime(b *testing.B, l *lab.Lab, e *lab.Etcd, cache bool, roll func()) {
	disks := l.SlowDisks(b, e.Namespace, cloudDisk, cache)
	observe := func(do func()) writes {
		if !cache {
			disks.PageOut(b)
		}
		return writeDuring(b, e, do)
	}
	var quiet writes
	var restarted, down, misses, latencies []float64
	for b.Loop() {
		if len(restarted) < restarts {
			quiet = append(quiet, observe(func() { time.Sleep(quietFor) })...)
			restarted = append(restarted, observe(func() {
				l.Kubectl(b, "delete", "pod", "-n", e.Namespace, e.Pod(0))
				e.WaitReady(b)
			}).longestGap())
		}
		read, stop := disks.BytesRead(), followCopier(b, l, e.Namespace)
		during := observe(roll)
		copier, gap := stop(), during.longestGap()
		firstPass := slices.DeleteFunc(during, func(w write) bool { return w.at.Before(copier.began) || w.at.After(copier.firstPassUntil) })
		if read = disks.BytesRead() - read; read == 0 || len(firstPass) == 0 {
			b.Fatalf("nothing was measured: %d bytes were read under the limit, and %d writes fell into the first pass", read, len(firstPass))
		}
		announced := announcedDowntime(b, l, e.Namespace)
		down, misses, latencies = append(down, gap), append(misses, max(announced/gap, gap/announced)), append(latencies, firstPass.p99())
		b.Logf("down %.1f s, announced %.1f s, restarts %.1f s; last pass %d ms, predicted %d ms; first pass %.0f s with p99 %.1f ms, else %.1f ms; %d MiB read",
			gap, announced, restarted, copier.Milliseconds, copier.LastPassMilliseconds, copier.firstPassUntil.Sub(copier.began).Seconds(), firstPass.p99(), quiet.p99(), read>>20)
		discardVolumes(b, l, e.Namespace)
	}
	report := func(unit string, values []float64, against float64) {
		b.ReportMetric(quantile(values, 0.5)/against, "median-"+unit)
		b.ReportMetric(slices.Max(values)/against, "worst-"+unit)
	}
	b.ReportMetric(0, "ns/op")
	report("restart-s", restarted, 1)
	report("down-s", down, 1)
	report("down-ratio", down, quantile(restarted, 0.5))
	report("announced-factor", misses, 1)
	report("p99-ratio", latencies, quiet.p99())
}

// announcedDowntime is in seconds, and of the latest task.
func announcedDowntime(b *testing.B, l *lab.Lab, namespace string) float64 {
	steps := l.Kubectl(b, "get", "etcdmembertasks", "-n", namespace, "--sort-by=.metadata.creationTimestamp", "-o",
		`jsonpath={range .items[-1].status.steps[*]}{.recordedAt} {.name}: {.message}{"\n"}{end}`)
	if testing.Verbose() {
		b.Log(steps)
	}
	if found := announcement.FindStringSubmatch(steps); found != nil {
		if d, err := time.ParseDuration(found[1]); err == nil {
			return d.Seconds()
		}
	}
	b.Error("no step announces the downtime")
	return 0
}

// copierLog is what a copier has reported.
type copierLog struct {
	began, firstPassUntil              time.Time
	Pass                               int
	LastPassMilliseconds, Milliseconds int64
}

// followCopier reads the log of the next copier, until the function is called that it returns.
func followCopier(b *testing.B, l *lab.Lab, namespace string) func() copierLog {
	ctx, cancel := context.WithCancel(b.Context())
	pods := l.Client().CoreV1().Pods(namespace)
	var log copierLog
	var reader sync.WaitGroup
	reader.Go(func() {
		for ; ctx.Err() == nil && log.began.IsZero(); time.Sleep(200 * time.Millisecond) {
			list, err := pods.List(ctx, metav1.ListOptions{LabelSelector: v1alpha1.LabelCopyOf, FieldSelector: "status.phase=Running"})
			if err != nil || len(list.Items) == 0 {
				continue
			}
			stream, err := pods.GetLogs(list.Items[0].Name, &corev1.PodLogOptions{Container: "copy", Follow: true}).Stream(ctx)
			if err != nil {
				continue
			}
			log.began = time.Now()
			for lines := json.NewDecoder(stream); lines.Decode(&log) == nil; {
				if log.Pass <= 1 {
					log.firstPassUntil = time.Now()
				}
			}
			_ = stream.Close()
		}
	})
	return func() copierLog {
		cancel()
		reader.Wait()
		return log
	}
}

// write was acknowledged at a time. What it took includes its failed attempts.
type write struct {
	at   time.Time
	took time.Duration
}

type writes []write

// writeDuring writes while something is done, and until the next acknowledgement.
func writeDuring(b *testing.B, e *lab.Etcd, do func()) (all writes) {
	ctx, stop := context.WithCancel(b.Context())
	defer stop()
	var writer sync.WaitGroup
	writer.Go(func() {
		client := e.Client(b)
		put := func() error {
			ctx, cancel := context.WithTimeout(b.Context(), 250*time.Millisecond)
			defer cancel()
			_, err := client.Put(ctx, "served", "")
			return err
		}
		_ = put() // connecting is not measured
		for ; ctx.Err() == nil; time.Sleep(10 * time.Millisecond) {
			began := time.Now()
			for put() != nil && b.Context().Err() == nil {
				_ = client.Close() // it would wait longer and longer before it connects again
				client = e.Client(b)
			}
			all = append(all, write{time.Now(), time.Since(began)})
		}
		_ = client.Close()
	})
	do()
	stop()
	writer.Wait()
	return all
}

func (all writes) seconds() (took []float64) {
	for _, w := range all {
		took = append(took, w.took.Seconds())
	}
	return took
}

// longestGap is in seconds.
func (all writes) longestGap() float64 { return slices.Max(all.seconds()) }

// p99 is in milliseconds.
func (all writes) p99() float64 { return 1000 * quantile(all.seconds(), 0.99) }

func quantile(values []float64, q float64) float64 {
	return slices.Sorted(slices.Values(values))[int(q*float64(len(values)))]
}
