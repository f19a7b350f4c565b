package controller

import (
	"context"
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"github.com/prometheus/client_golang/prometheus"
	"github.com/prometheus/client_golang/prometheus/testutil/promlint"
	"github.com/prometheus/common/expfmt"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/metrics"

	"github.com/etcdmember/kubectl-etcdmember/internal/controller/core"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/verdict"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// tasksCache is a cache that has EtcdMemberTasks.
type tasksCache struct {
	cache.Cache
	tasks []v1alpha1.EtcdMemberTask
}

func (c tasksCache) GetInformer(context.Context, client.Object, ...cache.InformerGetOption) (cache.Informer, error) {
	return nil, nil
}

func (c tasksCache) List(_ context.Context, list client.ObjectList, _ ...client.ListOption) error {
	list.(*v1alpha1.EtcdMemberTaskList).Items = slices.Clone(c.tasks)
	return nil
}

// scraped is what a manager with these metrics answers to Prometheus.
func scraped(t testing.TB, active ...*Metrics) string {
	t.Helper()
	registry := prometheus.NewPedanticRegistry()
	if err := registry.Register(&exporter{active: active}); err != nil {
		t.Fatal(err)
	}
	families, err := registry.Gather()
	if err != nil {
		t.Fatalf("Prometheus would get nothing: %v", err)
	}
	problems, err := promlint.NewWithMetricFamilies(families).Lint()
	if err != nil || len(problems) > 0 {
		t.Errorf("promlint: %v %v", problems, err)
	}
	var text strings.Builder
	for _, f := range families {
		if _, err := expfmt.MetricFamilyToText(&text, f); err != nil {
			t.Fatal(err)
		}
	}
	return text.String()
}

// lines are the series whose names begin so.
func lines(text, prefix string) []string {
	var found []string
	for line := range strings.Lines(text) {
		if strings.HasPrefix(line, prefix) {
			found = append(found, strings.TrimSpace(line))
		}
	}
	return found
}

// votingMember is an EtcdMember as an agent publishes it.
func votingMember(cluster v1alpha1.ClusterReference, i int, role v1alpha1.MemberSubState) v1alpha1.EtcdMember {
	now := metav1.Now()
	at, size := v1alpha1.NewMicroTime(now.Time), resource.MustParse("20Mi")
	quota, used := resource.MustParse("8Gi"), resource.MustParse("10Mi")
	name := fmt.Sprintf("%s-%d", cluster.Name, i)
	return v1alpha1.EtcdMember{
		Namespace: "n", Name: name, UID: types.UID(name),
		Spec: v1alpha1.EtcdMemberSpec{ClusterRef: cluster, PodName: name},
		Status: v1alpha1.EtcdMemberStatus{
			ID: v1alpha1.EtcdID(fmt.Sprintf("a%d", i)), ClusterID: "c1", State: v1alpha1.StateStarted, SubState: role, Version: "3.7.3",
			DBSize: &size, DBSizeInUse: &used, DBSizeQuota: &quota, PublishedAt: &at, PublishedBy: &v1alpha1.Publisher{Type: v1alpha1.PublisherAgent},
			Conditions: []metav1.Condition{{Type: v1alpha1.ConditionReady, Status: metav1.ConditionTrue, Reason: v1alpha1.ReadyReasonServing, LastTransitionTime: now}},
		},
	}
}

// watched is a reconciler whose cache has a StatefulSet of three members that have all just renewed their heartbeats.
func watched(t *testing.T) (*ConditionsReconciler, []v1alpha1.EtcdMember) {
	t.Helper()
	set := v1alpha1.ClusterReference{Kind: v1alpha1.ClusterKindStatefulSet, Name: "main"}
	members := []v1alpha1.EtcdMember{votingMember(set, 0, v1alpha1.SubStateLeader), votingMember(set, 1, v1alpha1.SubStateFollower), votingMember(set, 2, v1alpha1.SubStateFollower)}
	kept := keptStatefulSet(3)
	if _, err := stripStatefulSet(kept); err != nil {
		t.Fatal(err)
	}
	return &ConditionsReconciler{livenessOf: always(core.Alive), Metrics: &Metrics{cache: tasksCache{}}, cache: withMembers{oneSet{set: kept}, members}, client: &countsStatus{}}, members
}

func reconcileConditions(t *testing.T, r *ConditionsReconciler) string {
	t.Helper()
	if _, err := r.Reconcile(t.Context(), model.Key{Namespace: "n", Kind: model.KindStatefulSet, Name: "main"}); err != nil {
		t.Fatal(err)
	}
	return scraped(t, r.Metrics)
}

func TestMetrics(t *testing.T) {
	r, members := watched(t)
	got := lines(reconcileConditions(t, r), "etcdmember_")
	of := `{cluster="main",kind="StatefulSet",namespace="n"`
	want := []string{
		`etcdmember_cluster_desired_members` + of + `} 3`,
		`etcdmember_cluster_healthy_voters` + of + `} 3`,
		`etcdmember_cluster_leaderless_members` + of + `} 0`,
		`etcdmember_cluster_quorum` + of + `} 2`,
		`etcdmember_cluster_verdict` + of + `,verdict="Degraded"} 0`,
		`etcdmember_cluster_verdict` + of + `,verdict="Healthy"} 1`,
		`etcdmember_cluster_verdict` + of + `,verdict="Hibernated"} 0`,
		`etcdmember_cluster_verdict` + of + `,verdict="Unhealthy"} 0`,
		`etcdmember_cluster_verdict` + of + `,verdict="Unknown"} 0`,
		`etcdmember_controller_active 1`,
	}
	member := func(metric, first, i, last, value string) {
		want = append(want, `etcdmember_member_`+metric+`{cluster="main",`+first+`kind="StatefulSet",member="main-`+i+`",namespace="n"`+last+`} `+value)
	}
	for _, metric := range [][2]string{{"database_in_use_bytes", "1.048576e+07"}, {"database_quota_bytes", "8.589934592e+09"}, {"database_size_bytes", "2.097152e+07"}} {
		for _, i := range []string{"0", "1", "2"} {
			member(metric[0], "", i, "", metric[1])
		}
	}
	for _, i := range []string{"0", "1", "2"} {
		member("health", `health="Healthy",`, i, "", "1")
	}
	member("role", "", "0", `,role="Leader"`, "1")
	member("role", "", "1", `,role="Follower"`, "1")
	member("role", "", "2", `,role="Follower"`, "1")
	if d := cmp.Diff(want, got); d != "" {
		t.Errorf("a healthy cluster (-want +got):\n%s", d)
	}

	// Two of three members do not serve.
	for i := range 2 {
		members[i].Status.Conditions[0].Status, members[i].Status.Conditions[0].Reason = metav1.ConditionFalse, v1alpha1.ReadyReasonNotAnswering
	}
	text := reconcileConditions(t, r)
	for _, line := range []string{
		`etcdmember_cluster_verdict` + of + `,verdict="Unhealthy"} 1`,
		`etcdmember_cluster_healthy_voters` + of + `} 1`,
		`etcdmember_finding{cluster="main",code="QuorumLost",kind="StatefulSet",member="",namespace="n",severity="Critical"} 1`,
		`etcdmember_finding{cluster="main",code="MemberNotServing",kind="StatefulSet",member="main-0",namespace="n",severity="Warning"} 1`,
	} {
		if !strings.Contains(text, line+"\n") {
			t.Errorf("no line %s in:\n%s", line, text)
		}
	}
}

// TestMetricsOfWorkloads: what the cache leaves out of a workload is not taken for absent.
func TestMetricsOfWorkloads(t *testing.T) {
	now := time.Now()
	etcd := core.NewEtcd()
	etcd.Object["metadata"] = map[string]any{"namespace": "n", "name": "main", "generation": int64(3), "uid": "u"}
	etcd.Object["spec"] = map[string]any{"replicas": int64(1), "etcd": map[string]any{}}
	if _, err := strip(etcd); err != nil {
		t.Fatal(err)
	}
	m := votingMember(v1alpha1.ClusterReference{Kind: v1alpha1.ClusterKindEtcd, Name: "main"}, 0, v1alpha1.SubStateLeader)
	key := model.Key{Namespace: "n", Kind: model.KindEtcd, Name: "main"}
	c, err := modelOf(now, key, nil, etcd, &m)
	if err != nil {
		t.Fatal(err)
	}
	c.Members[0].Heartbeat, c.Members[0].NoHeartbeat = model.Known(now, model.SourceHeartbeat, now), false
	if e := exportedClusterOf(c, now); e.verdict != verdict.Healthy || len(e.findings) > 0 || e.desired != 1 {
		t.Errorf("a healthy Etcd: %+v", e)
	}
}

// TestMetricsGo: the series of a cluster end with its members, unless it hibernates.
func TestMetricsGo(t *testing.T) {
	r, _ := watched(t)
	reconcileConditions(t, r)
	set := keptStatefulSet(0)
	r.cache = withMembers{set: set}
	if text := reconcileConditions(t, r); !strings.Contains(text, `verdict="Hibernated"} 1`) || strings.Contains(text, "etcdmember_member") {
		t.Errorf("scaled to 0:\n%s", text)
	}
	r.cache = withMembers{}
	if text := reconcileConditions(t, r); strings.Contains(text, "main") {
		t.Errorf("deleted:\n%s", text)
	}
}

// TestMetricsOfReplicas: a replica that waits exports no clusters, and several managers of a process share one registration.
func TestMetricsOfReplicas(t *testing.T) {
	waiting := func() bool {
		t.Helper()
		for range 2 {
			if err := registerExporter(); err != nil {
				t.Fatal(err)
			}
		}
		families, err := metrics.Registry.Gather()
		if err != nil {
			t.Fatal(err)
		}
		var own []string
		for _, f := range families {
			if strings.HasPrefix(f.GetName(), "etcdmember_") {
				own = append(own, f.GetName())
			}
		}
		return slices.Equal(own, []string{"etcdmember_controller_active"})
	}
	r, _ := watched(t)
	reconcileConditions(t, r)
	if !waiting() {
		t.Error("it exports clusters before it is active")
	}
	ctx, stop := context.WithCancel(t.Context())
	ended := make(chan error, 1)
	go func() { ended <- r.Metrics.Start(ctx) }()
	for deadline := time.Now().Add(time.Minute); waiting(); time.Sleep(time.Millisecond) {
		if time.Now().After(deadline) {
			t.Fatal("it is active, and exports no clusters")
		}
	}
	stop()
	if err := <-ended; err != nil || !waiting() {
		t.Errorf("it exports clusters after its end: %v", err)
	}
}

// TestMetricsUndecided: after a start nothing is exported until it is known who lives, and old news do not stay when the API server is away.
func TestMetricsUndecided(t *testing.T) {
	r, _ := watched(t)
	r.livenessOf = always(core.Undecided)
	if text := reconcileConditions(t, r); strings.Contains(text, "etcdmember_cluster") {
		t.Errorf("nothing is decided yet:\n%s", text)
	}
	r.livenessOf = always(core.Alive)
	healthy := reconcileConditions(t, r)
	if !strings.Contains(healthy, `verdict="Healthy"} 1`) {
		t.Fatalf("decided:\n%s", healthy)
	}
	r.livenessOf = always(core.Undecided)
	if d := cmp.Diff(healthy, reconcileConditions(t, r)); d != "" {
		t.Errorf("undecided for a moment (-before +now):\n%s", d)
	}
	for _, c := range r.Metrics.clusters {
		c.at = c.at.Add(-undecidedTimeout)
	}
	if text := reconcileConditions(t, r); !strings.Contains(text, `verdict="Unknown"} 1`) {
		t.Errorf("undecided for long:\n%s", text)
	}
}

// TestMetricsOfAnyText: one bad label, or two series that are the same, would cost all metrics of the process.
func TestMetricsOfAnyText(t *testing.T) {
	key := model.Key{Namespace: "n", Kind: "K\xff", Name: "a\"} 1\nb{c=\"\\"}
	c := &model.Cluster{Key: key, Wanted: model.Known(1, model.SourceWorkload, time.Now())}
	for _, name := range []string{"x", "x", "x\xff", "x\xfe", ""} {
		c.Members = append(c.Members, model.Member{Name: name, SubState: model.Known("Lead\ner", model.SourceAgent, time.Now())})
	}
	a, b := &Metrics{cache: tasksCache{}}, &Metrics{cache: tasksCache{}}
	a.recordCluster(c, true, time.Now())
	b.recordCluster(c, true, time.Now())
	text := scraped(t, a, b)
	if found := lines(text, `etcdmember_cluster_quorum{cluster="a\"} 1\nb{c=\"\\",`); len(found) != 1 {
		t.Errorf("its name is not as it was:\n%s", text)
	}
	if strings.Contains(text, "Lead") {
		t.Errorf("a role that etcd does not have:\n%s", text)
	}
}

func TestMetricsOfTasks(t *testing.T) {
	begun := time.Unix(1_800_000_000, 0)
	one := func(name string, phase v1alpha1.TaskPhase, finished int) v1alpha1.EtcdMemberTask {
		x := v1alpha1.EtcdMemberTask{Namespace: "n", Name: name, CreationTimestamp: metav1.NewTime(begun)}
		x.Spec.ClusterRef = v1alpha1.ClusterReference{Kind: v1alpha1.ClusterKindEtcd, Name: "main"}
		x.Spec.Config.RollPods = &v1alpha1.RollPods{}
		x.Status.Phase = phase
		if finished > 0 {
			x.Status.FinishedAt = &metav1.Time{Time: begun.Add(time.Duration(finished) * time.Minute)}
		}
		return x
	}
	running := one("d", v1alpha1.TaskRunning, 0)
	done := v1alpha1.NewMicroTime(begun.Add(1500 * time.Millisecond))
	running.Status.Steps = []v1alpha1.TaskStep{{Number: 1, RecordedAt: v1alpha1.NewMicroTime(begun)}, {Number: 2, RecordedAt: v1alpha1.NewMicroTime(begun), DoneAt: &done}}
	running.Status.Conditions = []metav1.Condition{{Type: v1alpha1.ConditionStalled, Status: metav1.ConditionTrue}}
	m := &Metrics{cache: tasksCache{tasks: []v1alpha1.EtcdMemberTask{
		one("a", v1alpha1.TaskFailed, 1), one("c", v1alpha1.TaskSucceeded, 3), one("b", v1alpha1.TaskFailed, 2), running, one("e", "", 0),
	}}}
	var want []string
	for _, l := range []string{
		`last_step_timestamp_seconds{T="d",type="rollPods"} 1.8000000015e+09`, `phase{phase="Pending",T="e",type="rollPods"} 1`, `phase{phase="Running",T="d",type="rollPods"} 1`,
		`phase{phase="Succeeded",T="c",type="rollPods"} 1`, `stalled{T="d",type="rollPods"} 1`, `stalled{T="e",type="rollPods"} 0`,
	} {
		l = strings.Replace(l, "{", `{cluster="main",kind="Etcd",namespace="n",`, 1)
		want = append(want, "etcdmember_task_"+strings.Replace(l, "T=", "task=", 1))
	}
	got := lines(scraped(t, m), "etcdmember_task")
	slices.Sort(got)
	slices.Sort(want)
	if d := cmp.Diff(want, got); d != "" {
		t.Errorf("(-want +got):\n%s", d)
	}
}

// TestMetricsAreDocumented: the table in docs/reference/metrics.md has each metric, with its labels and its description.
func TestMetricsAreDocumented(t *testing.T) {
	page, err := os.ReadFile("../../docs/reference/metrics.md")
	if err != nil {
		t.Fatal(err)
	}
	r, members := watched(t)
	members[0].Status.Conditions[0].Status = metav1.ConditionFalse
	members[0].Status.Volume = &v1alpha1.Volume{Claim: "data-main-0"}
	task := v1alpha1.EtcdMemberTask{}
	task.Status.Steps = make([]v1alpha1.TaskStep, 1)
	r.Metrics.cache = tasksCache{tasks: []v1alpha1.EtcdMemberTask{task}}
	reconcileConditions(t, r)
	registry := prometheus.NewRegistry()
	registry.MustRegister(&exporter{active: []*Metrics{r.Metrics}})
	families, err := registry.Gather()
	if err != nil {
		t.Fatal(err)
	}
	var want []string
	for _, f := range families {
		var names []string
		for _, l := range f.Metric[0].Label {
			if name := l.GetName(); name != "namespace" && name != "cluster" && name != "kind" {
				names = append(names, "`"+name+"`")
			}
		}
		want = append(want, fmt.Sprintf("| `%s` | %s | %s |", f.GetName(), strings.Join(names, ", "), f.GetHelp()))
	}
	got := lines(string(page), "| `etcdmember_")
	slices.Sort(got)
	if d := cmp.Diff(want, got); d != "" {
		t.Errorf("docs/reference/metrics.md (-want +got):\n%s", d)
	}
}

// BenchmarkScrape is one scrape of a controller with 10,000 members.
func BenchmarkScrape(b *testing.B) {
	m := &Metrics{cache: tasksCache{}}
	for i := range 3334 {
		set := v1alpha1.ClusterReference{Kind: v1alpha1.ClusterKindStatefulSet, Name: fmt.Sprintf("etcd-main-%04d", i)}
		c, now := &model.Cluster{Key: core.KeyOf("n", set), Wanted: model.Known(3, model.SourceWorkload, time.Now())}, time.Now()
		for j := range 3 {
			c.Members = append(c.Members, model.Member{
				Name: fmt.Sprintf("%s-%d", set.Name, j), SubState: model.Known("Follower", model.SourceAgent, now),
				DBSize: model.Known(int64(1), model.SourceAgent, now), DBSizeInUse: model.Known(int64(1), model.SourceAgent, now), DBSizeQuota: model.Known(int64(1), model.SourceAgent, now),
			})
		}
		m.recordCluster(c, true, now)
	}
	registry := prometheus.NewRegistry()
	registry.MustRegister(&exporter{active: []*Metrics{m}})
	b.ReportAllocs()
	for b.Loop() {
		families, err := registry.Gather()
		if err != nil {
			b.Fatal(err)
		}
		n := 0
		for _, f := range families {
			n += len(f.Metric)
		}
		b.ReportMetric(float64(n), "series")
	}
}
