package core

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/client-go/kubernetes/fake"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcdmember/kubectl-etcdmember/internal/etcd"
	"github.com/etcdmember/kubectl-etcdmember/internal/inspect/live"
	"github.com/etcdmember/kubectl-etcdmember/internal/member/lifecycle"
	"github.com/etcdmember/kubectl-etcdmember/internal/member/observe"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// counting counts the requests for a member whose sidecar takes one snapshot after the other.
type counting struct {
	MemberQuerier
	client.Reader
	started  time.Time
	requests map[string]int
}

func (c *counting) Metrics(context.Context, *model.Cluster, *model.Member) (etcd.Metrics, error) {
	c.requests["etcd"]++
	return etcd.Metrics{Started: c.started}, nil
}

func (c *counting) SidecarMetrics(context.Context, *model.Cluster, *model.Member, live.Sidecar) ([]byte, error) {
	c.requests["sidecar"]++
	return fmt.Appendf(nil, "process_start_time_seconds %d\netcdbr_snapshot_latest_timestamp{kind=\"Incr\"} %d\n", c.started.Unix(), c.requests["sidecar"]), nil
}

func (c *counting) SidecarSnapshots(context.Context, *model.Cluster, *model.Member, live.Sidecar) ([]byte, error) {
	c.requests["store"]++
	return []byte("{}"), nil
}

func (c *counting) Get(context.Context, client.ObjectKey, client.Object, ...client.GetOption) error {
	c.requests["claim"]++
	return nil
}

// TestObserverRequests: the requests of an hour, beside the samples, are those that docs/reference/controller.md states.
func TestObserverRequests(t *testing.T) {
	for name, c := range map[string]struct {
		stage lifecycle.Stage
		want  map[string]int
	}{
		"a leader":   {lifecycle.Leader, map[string]int{"etcd": 60, "sidecar": 60, "store": 20, "claim": 2, "log": 1}},
		"a follower": {lifecycle.Follower, map[string]int{"etcd": 60, "sidecar": 60, "claim": 2, "log": 1}},
		// After its first answer, it is followed closely for 10 minutes.
		"it hangs": {lifecycle.Unknown, map[string]int{"etcd": 40, "sidecar": 1, "claim": 2, "log": 40 + 16}},
	} {
		start := time.Date(2026, 12, 1, 6, 0, 0, 0, time.UTC)
		from, api := &counting{started: start.Add(-time.Hour), requests: map[string]int{}}, fake.NewClientset()
		r := &ObserverReconciler{Asker: from, live: from, pods: api.CoreV1()}
		spec := &ClusterSpec{Object: &unstructured.Unstructured{Object: map[string]any{"metadata": map[string]any{"name": "main"}}}}
		m := &reading{
			object: &v1alpha1.EtcdMember{Name: "main-0", Spec: v1alpha1.EtcdMemberSpec{PodName: "main-0"}},
			facts:  &model.Member{Live: model.Known(model.Live{Reached: true}, model.SourceLive, start)},
		}
		for at := start; at.Sub(start) < time.Hour; at = at.Add(DefaultSamplingInterval) {
			m.sample = observe.Sample{At: at, HasSidecar: true}
			if c.stage != lifecycle.Unknown || at.Equal(start) {
				m.sample.Stage, m.sample.ID = cmp.Or(c.stage, lifecycle.Follower), "a"
			}
			r.readMetrics(t.Context(), spec, nil, m)
			r.readLog(t.Context(), m)
			r.readVolume(t.Context(), spec, m, nil)
			m.finish()
			next := v1alpha1.EtcdMemberStatus{State: v1alpha1.StateStarted, SubState: cmp.Or(c.stage, lifecycle.Follower).SubState}
			observe.Update(&next, &m.object.Status, m.sample)
			m.object.Status = next
		}
		if from.requests["log"] = len(api.Actions()); !maps.Equal(from.requests, c.want) {
			t.Errorf("%s: %v, want %v", name, from.requests, c.want)
		}
	}
}

func TestSnapshotsAreListedAfterTask(t *testing.T) {
	at := time.Date(2026, 12, 1, 6, 0, 0, 0, time.UTC)
	from, task := &counting{started: at, requests: map[string]int{}}, v1alpha1.EtcdMemberTask{}
	r, spec := &ObserverReconciler{Asker: from}, &ClusterSpec{Object: &unstructured.Unstructured{}}
	m := &reading{object: &v1alpha1.EtcdMember{}, facts: &model.Member{}}
	for i, want := range []int{1, 1, 2, 2} {
		if i == 2 {
			task.Status.FinishedAt = new(metav1.NewTime(at))
		}
		at = at.Add(DefaultSamplingInterval)
		m.sample = observe.Sample{At: at, Stage: lifecycle.Leader, HasSidecar: true, Tasks: []v1alpha1.EtcdMemberTask{task}}
		r.readMetrics(t.Context(), spec, nil, m)
		if m.finish(); from.requests["store"] != want {
			t.Errorf("sample %d: %d listings, want %d", i, from.requests["store"], want)
		}
	}
}
