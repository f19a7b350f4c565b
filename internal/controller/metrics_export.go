package controller

import (
	"cmp"
	"context"
	"maps"
	"slices"
	"strings"
	"sync"

	"github.com/prometheus/client_golang/prometheus"
	dto "github.com/prometheus/client_model/go"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/log"
	"sigs.k8s.io/controller-runtime/pkg/metrics"

	"github.com/etcdmember/kubectl-etcdmember/internal/api/task"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/verdict"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// The exported metrics. A test compares them with docs/reference/metrics.md.
var (
	metricActive = gauge("controller_active", "1 on the active replica, which exports the other metrics, and 0 on standby replicas.")

	metricVerdict = gauge("cluster_verdict", "1 for the cluster's current verdict, and 0 for the other verdicts.")
	metricDesired = gauge("cluster_desired_members", "Members that the cluster's workload requests.")
	metricHealthy = gauge("cluster_healthy_voters", "Members that vote and serve.")
	metricQuorum  = gauge("cluster_quorum", "Healthy voters that the cluster needs to serve.")
	metricFinding = gauge("finding", "1 while the controller reports this finding. The label member is empty if the finding concerns the whole cluster.")

	metricLeaderless = gauge("cluster_leaderless_members", "Members that respond, but reach no leader.")

	metricHealth = gauge("member_health", "1 for the member's health.")
	metricRole   = gauge("member_role", "1 for the member's role, if it is known.")
	metricSize   = gauge("member_database_size_bytes", "Size of the member's database file.")
	metricUsed   = gauge("member_database_in_use_bytes", "Part of the database file that is in use. A defragmentation frees the rest.")
	metricQuota  = gauge("member_database_quota_bytes", "Size of the database file at which etcd refuses writes.")
	metricVolume = gauge("member_volume_info", "1 for the member's data PVC, if it is known.")

	metricPhase    = gauge("task_phase", "1 for the phase of an EtcdMemberTask. Exported for all unfinished tasks, and for the last finished task of each cluster.")
	metricStalled  = gauge("task_stalled", "1 if an unfinished task has made no progress within its deadline, else 0.")
	metricLastStep = gauge("task_last_step_timestamp_seconds", "When the last step of an unfinished task was recorded or done, as Unix time.")
)

func gauge(name, help string) *prometheus.Desc {
	return prometheus.NewDesc("etcdmember_"+name, help, nil, nil)
}

var verdicts = []verdict.Verdict{verdict.Healthy, verdict.Degraded, verdict.Unhealthy, verdict.Unknown, verdict.Hibernated}

// exporter collects the metrics of all managers in this process, because controller-runtime has a single registry. If a registry contains a
// duplicate series, the whole scrape fails, including the metrics of an operator that embeds this controller.
type exporter struct {
	mu     sync.Mutex
	active []*Metrics
}

var exported exporter

var registerExporter = sync.OnceValue(func() error { return metrics.Registry.Register(&exported) })

func (e *exporter) add(m *Metrics) {
	e.mu.Lock()
	defer e.mu.Unlock()
	e.active = append(e.active, m)
}

func (e *exporter) remove(m *Metrics) {
	e.mu.Lock()
	defer e.mu.Unlock()
	e.active = slices.DeleteFunc(slices.Clone(e.active), func(a *Metrics) bool { return a == m })
}

// Describe sends no descriptions, so that the registry does not check each series against a description. With 10,000 members, that check
// would take longer than the rest of the scrape.
func (e *exporter) Describe(chan<- *prometheus.Desc) {}

// Collect sends all series.
func (e *exporter) Collect(out chan<- prometheus.Metric) {
	e.mu.Lock()
	active := e.active
	e.mu.Unlock()
	out <- &series{desc: metricActive, value: float64(min(len(active), 1))}
	seen := map[model.Key]bool{}
	for _, m := range active {
		m.collect(out, seen)
	}
}

// collect sends the series of the clusters that were not seen in another manager.
func (m *Metrics) collect(out chan<- prometheus.Metric, seen map[model.Key]bool) {
	m.mu.Lock()
	clusters := maps.Clone(m.clusters)
	m.mu.Unlock()
	tasks := m.tasks()
	for key, c := range clusters {
		if !seen[key] && c.verdict != "" {
			c.collect(out, clusterLabels(key))
		}
	}
	for key, ts := range tasks {
		if !seen[key] {
			collectTasks(out, clusterLabels(key), ts)
		}
	}
	for key := range clusters {
		seen[key] = true
	}
	for key := range tasks {
		seen[key] = true
	}
}

func (c *exportedCluster) collect(out chan<- prometheus.Metric, labels labelSet) {
	for _, v := range verdicts {
		out <- &series{metricVerdict, labels.with("verdict", string(v)), boolToFloat(v == c.verdict)}
	}
	if c.desired >= 0 {
		out <- &series{metricDesired, labels, float64(c.desired)}
	}
	out <- &series{metricHealthy, labels, float64(c.healthy)}
	out <- &series{metricQuorum, labels, float64(c.quorum)}
	out <- &series{metricLeaderless, labels, float64(c.leaderless)}
	for _, f := range c.findings {
		out <- &series{metricFinding, labels.with("code", string(f.code)).with("severity", string(f.severity)).with("member", f.member), 1}
	}
	for _, m := range c.members {
		member := labels.with("member", m.name)
		out <- &series{metricHealth, member.with("health", string(m.health)), 1}
		if m.role != "" {
			out <- &series{metricRole, member.with("role", m.role), 1}
		}
		if m.claim != "" {
			out <- &series{metricVolume, member.with("persistentvolumeclaim", m.claim), 1}
		}
		for _, size := range []struct {
			desc  *prometheus.Desc
			bytes int64
		}{{metricSize, m.size}, {metricUsed, m.used}, {metricQuota, m.quota}} {
			if size.bytes > 0 {
				out <- &series{size.desc, member, float64(size.bytes)}
			}
		}
	}
}

// tasks returns each cluster's unfinished tasks and last finished task. Older tasks are omitted, because they are kept for a week and would
// create more and more series.
func (m *Metrics) tasks() map[model.Key][]*v1alpha1.EtcdMemberTask {
	if m.noTasks {
		return nil
	}
	list := &v1alpha1.EtcdMemberTaskList{}
	if err := m.cache.List(context.Background(), list, client.UnsafeDisableDeepCopy); err != nil {
		log.Log.WithName("metrics").Error(err, "EtcdMemberTasks are missing in the metrics")
		return nil
	}
	tasks, last := map[model.Key][]*v1alpha1.EtcdMemberTask{}, map[model.Key]*v1alpha1.EtcdMemberTask{}
	for i := range list.Items {
		t := &list.Items[i]
		key := task.Key(t)
		if !t.Status.Phase.Finished() {
			tasks[key] = append(tasks[key], t)
		} else if before := last[key]; before == nil || hasFinishedBefore(before, t) {
			last[key] = t
		}
	}
	for key, t := range last {
		tasks[key] = append(tasks[key], t)
	}
	return tasks
}

func hasFinishedBefore(a, b *v1alpha1.EtcdMemberTask) bool {
	at := func(t *v1alpha1.EtcdMemberTask) int64 {
		if t.Status.FinishedAt == nil {
			return t.CreationTimestamp.Unix()
		}
		return t.Status.FinishedAt.Unix()
	}
	return cmp.Or(cmp.Compare(at(a), at(b)), cmp.Compare(a.Name, b.Name)) < 0
}

func collectTasks(out chan<- prometheus.Metric, labels labelSet, tasks []*v1alpha1.EtcdMemberTask) {
	for _, t := range tasks {
		typ, _ := task.TypeOf(t.Spec.Config)
		one := labels.with("task", t.Name).with("type", string(typ))
		out <- &series{metricPhase, one.with("phase", string(cmp.Or(t.Status.Phase, v1alpha1.TaskPending))), 1}
		if t.Status.Phase.Finished() {
			continue
		}
		out <- &series{metricStalled, one, boolToFloat(task.Stalled(t) != "")}
		if n := len(t.Status.Steps); n > 0 {
			step := t.Status.Steps[n-1]
			at := ptr.Deref(step.DoneAt, step.RecordedAt)
			out <- &series{metricLastStep, one, float64(at.UnixMilli()) / 1000}
		}
	}
}

func boolToFloat(is bool) float64 {
	if is {
		return 1
	}
	return 0
}

// series is a gauge that can share labels with the other series of a member. With the Prometheus library's own type, a scrape of 10,000
// members would use several times as much memory.
type series struct {
	desc   *prometheus.Desc
	labels labelSet
	value  float64
}

// Desc is part of prometheus.Metric.
func (s *series) Desc() *prometheus.Desc { return s.desc }

// Write is part of prometheus.Metric.
func (s *series) Write(m *dto.Metric) error {
	m.Label, m.Gauge = s.labels, &dto.Gauge{Value: &s.value}
	return nil
}

// labelSet is an immutable list of labels, sorted by name.
type labelSet []*dto.LabelPair

func clusterLabels(key model.Key) labelSet {
	return labelSet{}.with("namespace", key.Namespace).with("cluster", key.Name).with("kind", string(key.Kind))
}

// with returns a copy of the set with one more label.
func (l labelSet) with(name, value string) labelSet {
	value = labelText(value)
	i, _ := slices.BinarySearchFunc(l, name, func(p *dto.LabelPair, name string) int { return cmp.Compare(p.GetName(), name) })
	return slices.Insert(slices.Clip(l), i, &dto.LabelPair{Name: &name, Value: &value})
}

// labelText converts text from a cluster to valid UTF-8, as required for a label value.
func labelText(s string) string { return strings.ToValidUTF8(s, "\uFFFD") }
