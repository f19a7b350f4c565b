package core

import (
	"context"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/kubernetes/fake"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcdmember/kubectl-etcdmember/internal/member/observe"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// acceptsStatus is a client that accepts every status.
type acceptsStatus struct{ client.Client }

func (acceptsStatus) Status() client.SubResourceWriter { return discardsStatus{} }

type discardsStatus struct{ client.SubResourceWriter }

func (discardsStatus) Apply(context.Context, runtime.ApplyConfiguration, ...client.SubResourceApplyOption) error {
	return nil
}

// TestRevisionsArePublishedTogether has two members at revision 127, whose statuses have revision 6. Only the first member may have news.
func TestRevisionsArePublishedTogether(t *testing.T) {
	for _, role := range []string{"Leader", "Follower"} {
		r := &ObserverReconciler{Heartbeats: &Heartbeats{}, client: acceptsStatus{}, samples: map[types.NamespacedName]memberSample{}}
		r.Heartbeats.init()
		sampled := func(m *v1alpha1.EtcdMember, role string, revision int64) *reading {
			at := time.Now()
			return r.startReading(m, &model.Member{
				Live: model.Known(model.Live{Serves: true, Leader: "a"}, model.SourceLive, at), Revision: model.Known(revision, model.SourceLive, at),
				State: model.Known("Started", model.SourceLive, at), SubState: model.Known(role, model.SourceLive, at),
			})
		}
		members := []*v1alpha1.EtcdMember{{Name: "main-0"}, {Name: "main-1"}}
		for _, m := range members {
			first := sampled(m, "Follower", 6)
			status := observedStatus(m, first.facts, first.ready, r.Interval, first.sample.At)
			observe.Update(status, &m.Status, first.sample)
			m.Status = *status
		}
		all := []*reading{sampled(members[0], role, 127), sampled(members[1], "Follower", 127)}
		if err := r.publishTogether(t.Context(), all, false); err != nil {
			t.Fatal(err)
		}
		if want := role == "Leader"; all[0].written != want || all[1].written != want {
			t.Errorf("the first member is %s: the statuses were written: %t and %t, want %t", role, all[0].written, all[1].written, want)
		}
	}
}

func TestReadCrash(t *testing.T) {
	etcd := NewEtcd()
	etcd.SetName("main")
	pod := &corev1.Pod{Name: "main-0"}
	pod.Spec.Volumes = []corev1.Volume{{Name: "data", PersistentVolumeClaim: &corev1.PersistentVolumeClaimVolumeSource{ClaimName: "main-main-0"}}}
	pod.Spec.Containers = []corev1.Container{{Name: "proxy"}, {Name: "etcd", VolumeMounts: []corev1.VolumeMount{{Name: "data", MountPath: "/var/etcd/data"}}}}
	pod.Status.ContainerStatuses = []corev1.ContainerStatus{{Name: "proxy"}, {Name: "etcd", RestartCount: 1, State: corev1.ContainerState{Running: &corev1.ContainerStateRunning{}}}}
	r := &ObserverReconciler{pods: fake.NewClientset(pod).CoreV1()}
	m := &reading{object: &v1alpha1.EtcdMember{Spec: v1alpha1.EtcdMemberSpec{PodName: pod.Name}}, facts: &model.Member{}}
	m.sample.At = time.Now()
	r.readCrash(t.Context(), &ClusterSpec{Object: etcd}, m)
	if c := m.sample.Crash; c == nil || len(c.Logs) != 2 || c.Logs[1].Container != "etcd" || c.Logs[1].MountPath != "/var/etcd/data" {
		t.Errorf("got %+v, want the logs of both runs of container etcd", c)
	}
	m.sample.At, m.sample.Crash = m.sample.At.Add(DefaultSamplingInterval), nil
	if r.readCrash(t.Context(), &ClusterSpec{Object: etcd}, m); m.sample.Crash != nil {
		t.Error("the logs are read with every sample")
	}
}

func TestStoppedPodNeedsOneSample(t *testing.T) {
	answered := time.Now()
	since := func(d time.Duration) corev1.ContainerState {
		return corev1.ContainerState{Running: &corev1.ContainerStateRunning{StartedAt: metav1.NewTime(answered.Add(d))}}
	}
	for name, tc := range map[string]struct {
		pod, reason string
		state       corev1.ContainerState
		want        bool
		requests    int
	}{
		"serves":    {"main-0", v1alpha1.ReadyReasonServing, since(-time.Hour), false, 0},
		"is slow":   {"main-0", v1alpha1.ReadyReasonNotAnswering, since(-time.Hour), false, 1},
		"has ended": {"main-0", v1alpha1.ReadyReasonNotAnswering, corev1.ContainerState{}, true, 1},
		"restarted": {"main-0", v1alpha1.ReadyReasonNotAnswering, since(time.Second), true, 1},
		"is gone":   {"other", v1alpha1.ReadyReasonNotAnswering, since(-time.Hour), true, 1},
	} {
		api := fake.NewClientset(&corev1.Pod{
			Name:   tc.pod,
			Status: corev1.PodStatus{Phase: corev1.PodRunning, ContainerStatuses: []corev1.ContainerStatus{{State: tc.state}}},
		})
		m := &reading{facts: &model.Member{}, ready: metav1.Condition{Reason: tc.reason}, object: &v1alpha1.EtcdMember{
			Spec: v1alpha1.EtcdMemberSpec{PodName: "main-0"},
			Status: v1alpha1.EtcdMemberStatus{
				Conditions:  []metav1.Condition{{Type: v1alpha1.ConditionReady, Status: metav1.ConditionTrue}},
				Observation: &v1alpha1.Observation{}, PublishedBy: &v1alpha1.Publisher{Type: v1alpha1.PublisherObserver},
			},
		}}
		m.read.answer.At = answered
		got := (&ObserverReconciler{pods: api.CoreV1()}).hasJustStopped(t.Context(), m)
		if got != tc.want || len(api.Actions()) != tc.requests {
			t.Errorf("%s: got %t after %d requests, want %t after %d", name, got, len(api.Actions()), tc.want, tc.requests)
		}
	}
}
