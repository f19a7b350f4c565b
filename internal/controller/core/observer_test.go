package core

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"testing"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	coordinationv1 "k8s.io/api/coordination/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/tools/events"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcdmember/kubectl-etcdmember/internal/health"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/verdict"
	"github.com/etcdmember/kubectl-etcdmember/internal/inspect/source"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

func namespacedName(m *v1alpha1.EtcdMember) types.NamespacedName {
	return types.NamespacedName{Namespace: m.Namespace, Name: m.Name}
}

// TestReadyFromOutside: a member that can't be reached has Ready=Unknown, never False.
func TestReadyFromOutside(t *testing.T) {
	for _, c := range []struct {
		name    string
		live    model.Live
		alarms  []string
		want    string
		passing bool
	}{
		{"serves", model.Live{Serves: true, Leader: "a"}, nil, "True/Serving", false},
		{"learner", model.Live{Learner: true, Leader: "a"}, nil, "False/Learner", false},
		{"alarm", model.Live{Serves: true, Leader: "a"}, []string{"NOSPACE"}, "False/Alarm", false},
		{"alarm that refuses all writes", model.Live{Serves: true, Leader: "a"}, []string{"CORRUPT"}, "False/Alarm", false},
		{"no leader", model.Live{}, nil, "False/NoLeader", true},
		{"alarm, and no leader", model.Live{}, []string{"CORRUPT"}, "False/NoLeader", true},
		{"read failed", model.Live{Leader: "a", ServeErr: "too many requests"}, nil, "False/ReadFailed", true},
		{"silent", model.Live{Err: "no answer in time"}, nil, "Unknown/NotAnswering", true},
		{"no pod", model.Live{Err: "it has no pod", NotAsked: true}, nil, "Unknown/NotAnswering", true},
		{"refused", model.Live{Err: "permission denied", Refused: true}, nil, "Unknown/PermissionDenied", false},
		{"no Secret", model.Live{Err: "forbidden", NotAsked: true, Forbidden: true}, nil, "Unknown/PermissionDenied", false},
	} {
		f := &model.Member{Live: model.Known(c.live, model.SourceLive, time.Now()), Alarms: model.Known(c.alarms, model.SourceLive, time.Now())}
		got, passing := readyOf(f)
		if string(got.Status)+"/"+got.Reason != c.want || passing != c.passing || got.Message == "" {
			t.Errorf("%s: %+v, passing %v, want %s, %v", c.name, got, passing, c.want, c.passing)
		}
		if c.live.Err != "" && got.Status == metav1.ConditionFalse {
			t.Errorf("%s: not ready, although it was not reached", c.name)
		}
	}
}

// TestObserverBelieves: one slow answer is no outage, and nothing is published for a member whose agent may still start.
func TestObserverBelieves(t *testing.T) {
	r := &ObserverReconciler{Heartbeats: &Heartbeats{LostAfter: time.Minute}, samples: map[types.NamespacedName]memberSample{}}
	now := time.Now()
	name := types.NamespacedName{Namespace: "n", Name: "main-0"}
	see := func(l model.Live) bool {
		now = now.Add(time.Second)
		_, believe := r.debounceReady(name, &model.Member{Live: model.Known(l, model.SourceLive, now)}, now)
		return believe
	}
	silent, serves := model.Live{Err: "no answer"}, model.Live{Serves: true, Leader: "a"}
	for range 3 {
		if see(silent) {
			t.Error("a member that was just created, and does not answer yet, is spoken for")
		}
	}
	if !see(serves) {
		t.Error("good news is not believed at once")
	}
	if see(silent) {
		t.Error("one sample without an answer is believed")
	}
	if !see(silent) {
		t.Error("two are not")
	}
	if see(model.Live{}) {
		t.Error("another trouble is believed at once")
	}
	if !see(serves) {
		t.Error("good news is not believed at once")
	}
	now = now.Add(time.Hour)
	name.Name = "main-1"
	see(silent)
	now = now.Add(2 * time.Minute)
	if !see(silent) {
		t.Error("a member that has not answered for minutes is not spoken for")
	}
}

// TestStartedWithoutAgent: install waits for the word that a member which runs can't be reached, so that must not wait for an agent.
func TestStartedWithoutAgent(t *testing.T) {
	set := func(ready int32, command string) *ClusterSpec {
		s := &appsv1.StatefulSet{Spec: appsv1.StatefulSetSpec{Replicas: new(int32(3))}, Status: appsv1.StatefulSetStatus{ReadyReplicas: ready}}
		s.Spec.Template.Spec.Containers = []corev1.Container{{Name: "etcd", Image: "etcd", Command: []string{command}}}
		return &ClusterSpec{Object: s}
	}
	druid, leased := &ClusterSpec{Object: NewEtcd()}, &model.Member{ID: model.Known("a", model.SourceMemberLease, time.Now())}
	for name, c := range map[string]struct {
		spec   *ClusterSpec
		member *model.Member
		want   bool
	}{
		"ready pods":              {set(3, "etcd"), &model.Member{}, true},
		"a pod that is not ready": {set(2, "etcd"), &model.Member{}, false},
		"an agent":                {set(3, "/agent/etcdmember-agent"), &model.Member{}, false},
		"a Lease with a holder":   {druid, leased, true},
		"a new Etcd":              {druid, &model.Member{}, false},
	} {
		if got := hasStartedWithoutAgent(c.spec, c.member); got != c.want {
			t.Errorf("%s: %t", name, got)
		}
	}
}

// TestObservedKeeps: the published status of a member that does not answer stays, except for condition Ready.
func TestObservedKeeps(t *testing.T) {
	now := time.Now()
	m := &v1alpha1.EtcdMember{}
	m.Status = v1alpha1.EtcdMemberStatus{
		ID: "a", ClusterID: "c", State: v1alpha1.StateStarted, SubState: v1alpha1.SubStateLeader, Version: "3.7.3", Revision: 7,
		PublishedBy: &v1alpha1.Publisher{Type: v1alpha1.PublisherObserver},
	}
	silent := &model.Member{Live: model.Known(model.Live{Err: "no answer"}, model.SourceLive, now), State: model.Known("Started", model.SourceObserver, now)}
	ready, _ := readyOf(silent)
	if s := observedStatus(m, silent, ready, time.Second, now); s.ID != "a" || s.ClusterID != "c" || s.State != v1alpha1.StateStarted || s.Version != "3.7.3" || s.Revision != 7 {
		t.Errorf("what was known is gone: %+v", s)
	}
	// The observer does not take over what others have published.
	m.Status.PublishedBy.Type = v1alpha1.PublisherAgent
	if s := observedStatus(m, silent, ready, time.Second, now); s.ID != "" || s.State != "" {
		t.Errorf("it publishes what it has not seen: %+v", s)
	}
	// etcd-druid's Lease has the member's ID, but no reliable state.
	silent.ID, silent.LeaseRole = model.Known("b", model.SourceMemberLease, now), model.Known("Leader", model.SourceMemberLease, now)
	if s := observedStatus(m, silent, ready, time.Second, now); s.ID != "b" || s.State != "" || s.SubState != "" {
		t.Errorf("by a Lease alone: %+v", s)
	}
}

// TestObservedIsBelieved: 'status' trusts what an observer has published for as long as the observer may leave an
// unchanged status alone, and not much longer: nothing else reports a dead controller.
func TestObservedIsBelieved(t *testing.T) {
	published := time.Date(2026, 12, 1, 12, 0, 0, 0, time.UTC)
	const pods = 3
	key := model.Key{Namespace: "default", Kind: model.KindStatefulSet, Name: "main"}
	set := &appsv1.StatefulSet{APIVersion: "apps/v1", Kind: "StatefulSet", Namespace: "default", Name: "main"}
	set.Spec.Replicas = new(int32(pods))
	objects := []runtime.Object{set}
	for i := range pods {
		live := model.Live{Serves: true, Leader: "a0"}
		role := v1alpha1.SubStateFollower
		if i == 0 {
			role = v1alpha1.SubStateLeader
		}
		f := &model.Member{
			Live: model.Known(live, model.SourceLive, published), ID: model.Known(fmt.Sprintf("a%d", i), model.SourceLive, published), ClusterID: model.Known("c", model.SourceLive, published),
			State: model.Known(string(v1alpha1.StateStarted), model.SourceLive, published), SubState: model.Known(string(role), model.SourceLive, published),
		}
		ready, _ := readyOf(f)
		m := &v1alpha1.EtcdMember{APIVersion: v1alpha1.GroupVersion.String(), Kind: "EtcdMember", Namespace: "default", Name: fmt.Sprintf("main-%d", i)}
		m.Spec.ClusterRef = v1alpha1.ClusterReference{Kind: v1alpha1.ClusterKind(key.Kind), Name: key.Name}
		m.Status = *observedStatus(m, f, ready, DefaultSamplingInterval, published)
		// as adopt creates it, never renewed by an agent
		beat := &coordinationv1.Lease{APIVersion: "coordination.k8s.io/v1", Kind: "Lease", Namespace: "default", Name: v1alpha1.HeartbeatLeaseName(m.Name)}
		objects = append(objects, m, beat)
	}
	for _, c := range []struct {
		after time.Duration
		want  verdict.Verdict
		ready metav1.ConditionStatus
	}{
		{0, verdict.Healthy, metav1.ConditionTrue},
		{refreshEvery + 2*DefaultSamplingInterval, verdict.Healthy, metav1.ConditionTrue},
		{refreshEvery + 2*time.Minute, verdict.Unknown, metav1.ConditionUnknown},
	} {
		at := published.Add(c.after)
		read, err := source.FromObjects(at, objects...)
		if err != nil {
			t.Fatal(err)
		}
		cluster := &read.Clusters()[0]
		if r := health.Judge(*cluster, health.Options{Now: at}); r.Verdict != c.want {
			t.Errorf("after %s: %s, %s, want %s", c.after, r.Verdict, r.Message, c.want)
		}
		if ready := health.ClusterConditions(*cluster, at)[0]; ready.Status != c.ready {
			t.Errorf("after %s: %+v, want %s", c.after, ready, c.ready)
		}
	}
}

// TestObserverOfNobody: a member whose StatefulSet is gone or scaled to 0 does not stay Ready.
func TestObserverOfNobody(t *testing.T) {
	for name, set := range map[string]*appsv1.StatefulSet{"gone": nil, "scaled to 0": keptStatefulSet(0)} {
		at := v1alpha1.NewMicroTime(time.Now())
		m := v1alpha1.EtcdMember{Namespace: "n", Name: "main-0"}
		m.Spec.ClusterRef = v1alpha1.ClusterReference{Kind: v1alpha1.ClusterKindStatefulSet, Name: "main"}
		m.Status = v1alpha1.EtcdMemberStatus{ID: "a", ClusterID: "c", State: v1alpha1.StateStarted, SubState: v1alpha1.SubStateLeader, PublishedAt: &at,
			PublishedBy: &v1alpha1.Publisher{Type: v1alpha1.PublisherObserver, SamplingInterval: &metav1.Duration{}},
			Conditions:  []metav1.Condition{{Type: v1alpha1.ConditionReady, Status: metav1.ConditionTrue, Reason: v1alpha1.ReadyReasonServing}}}
		h := &Heartbeats{}
		h.init()
		h.LostAfter = time.Nanosecond // it was watched for long enough
		writes := &countsStatus{}
		r := &ObserverReconciler{Heartbeats: h, Asker: answers{&model.Cluster{}}, cache: withMembers{oneSet{set: set}, []v1alpha1.EtcdMember{m}}, client: writes, samples: map[types.NamespacedName]memberSample{}}
		for range 5 {
			if _, err := r.Reconcile(t.Context(), KeyOf("n", m.Spec.ClusterRef)); err != nil {
				t.Fatal(err)
			}
		}
		if writes.writer.n == 0 {
			t.Errorf("%s: it is True/Serving for ever: the observer writes no more, and the reconciler of publishers looks at agents alone", name)
		}
	}
}

// recordsStatus is a client that applies a status to one EtcdMember.
type recordsStatus struct {
	client.Client
	member *v1alpha1.EtcdMember
}

func (c recordsStatus) Status() client.SubResourceWriter { return statusRecorder{member: c.member} }

type statusRecorder struct {
	client.SubResourceWriter
	member *v1alpha1.EtcdMember
}

func (k statusRecorder) Apply(_ context.Context, applied runtime.ApplyConfiguration, _ ...client.SubResourceApplyOption) error {
	raw, err := json.Marshal(applied)
	if err != nil {
		return err
	}
	k.member.Status = v1alpha1.EtcdMemberStatus{}
	return json.Unmarshal(raw, k.member)
}

// TestObserverRaftIndex: the commit index can be ahead of the disk, so it is published only if a later read has succeeded. It is never behind
// the applied index.
func TestObserverRaftIndex(t *testing.T) {
	m := &v1alpha1.EtcdMember{Namespace: "n", Name: "main-0"}
	r := &ObserverReconciler{Heartbeats: &Heartbeats{}, client: recordsStatus{member: m}, events: events.NewFakeRecorder(9), samples: map[types.NamespacedName]memberSample{}}
	r.Heartbeats.init()
	for _, c := range []struct {
		name, id           string
		serves             bool
		committed, applied int64
		want               v1alpha1.RaftStatus
	}{
		{"the first sample", "a", true, 10, 9, v1alpha1.RaftStatus{Index: 10, AppliedIndex: 9}},
		{"applied between etcd's two reads", "a", true, 20, 21, v1alpha1.RaftStatus{Index: 21, AppliedIndex: 21}},
		{"the read fails", "a", false, 30, 30, v1alpha1.RaftStatus{Index: 21, AppliedIndex: 21}},
		{"it fails again, which is published", "a", false, 40, 40, v1alpha1.RaftStatus{Index: 21, AppliedIndex: 21}},
		{"another member, whose read fails", "b", false, 50, 50, v1alpha1.RaftStatus{}},
		{"it succeeds", "b", true, 60, 60, v1alpha1.RaftStatus{Index: 60, AppliedIndex: 60}},
	} {
		now := time.Now()
		f := &model.Member{
			Live: model.Known(model.Live{Serves: c.serves, Leader: "a"}, model.SourceLive, now), ID: model.Known(c.id, model.SourceLive, now),
			State: model.Known("Started", model.SourceLive, now), SubState: model.Known("Follower", model.SourceLive, now),
			RaftIndex: model.Known(c.committed, model.SourceLive, now), RaftAppliedIndex: model.Known(c.applied, model.SourceLive, now),
		}
		m.Status.PublishedAt = nil // A new index alone is not worth a write.
		if err := r.publish(t.Context(), r.startReading(m, f)); err != nil {
			t.Fatal(err)
		}
		if got := *cmp.Or(m.Status.Raft, &v1alpha1.RaftStatus{}); got != c.want {
			t.Errorf("%s: raft is %+v, want %+v", c.name, got, c.want)
		}
	}
}

// TestObserverForgetsOneCluster checks that the samples of a cluster are dropped regardless of how the members are named.
func TestObserverForgetsOneCluster(t *testing.T) {
	r := &ObserverReconciler{Heartbeats: &Heartbeats{}, samples: map[types.NamespacedName]memberSample{}}
	r.Heartbeats.init()
	sample := func(cluster string, names ...string) {
		ref := v1alpha1.ClusterReference{Kind: v1alpha1.ClusterKindStatefulSet, Name: cluster}
		members := make([]v1alpha1.EtcdMember, len(names))
		for i, name := range names {
			members[i].Namespace, members[i].Name, members[i].Spec.ClusterRef = "n", name, ref
		}
		r.cache = withMembers{members: members}
		if _, err := r.sample(t.Context(), KeyOf("n", ref), false); err != nil {
			t.Fatal(err)
		}
	}
	sample("etcd", "etcd-0", "prefix-etcd-1")
	sample("etcd-events", "etcd-events-0")
	sample("etcd")
	if _, kept := r.samples[types.NamespacedName{Namespace: "n", Name: "etcd-events-0"}]; !kept {
		t.Error("forgetting cluster etcd dropped the samples of etcd-events-0")
	}
	sample("etcd-events")
	if len(r.samples) != 0 {
		t.Errorf("samples remain after both clusters are gone: %v", r.samples)
	}
}
