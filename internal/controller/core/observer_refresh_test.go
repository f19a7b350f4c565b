package core

import (
	"context"
	"testing"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/tools/events"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// setWithMember is a cache that also has one EtcdMember.
type setWithMember struct{ oneSet }

func (r setWithMember) List(_ context.Context, list client.ObjectList, _ ...client.ListOption) error {
	if members, ok := list.(*v1alpha1.EtcdMemberList); ok {
		var m v1alpha1.EtcdMember
		m.Namespace, m.Name, m.Spec.PodName = "n", "main-0", "main-0"
		m.Spec.ClusterRef = v1alpha1.ClusterReference{Kind: v1alpha1.ClusterKindStatefulSet, Name: "main"}
		members.Items = []v1alpha1.EtcdMember{m}
	}
	return nil
}

type allServe struct{ MemberQuerier }

func (allServe) Ask(_ context.Context, clusters []*model.Cluster) error {
	clusters[0].Members[0].Live = model.Known(model.Live{Serves: true, Leader: "a"}, model.SourceLive, time.Now())
	return nil
}

// conflictsOnce counts the writes of a status, of which the first fails.
type conflictsOnce struct {
	client.SubResourceWriter
	writes int
}

func (w *conflictsOnce) Apply(context.Context, runtime.ApplyConfiguration, ...client.SubResourceApplyOption) error {
	if w.writes++; w.writes == 1 {
		return apierrors.NewConflict(v1alpha1.EtcdMemberResource.GroupResource(), "main-0", errChanged)
	}
	return nil
}

type writesStatus struct {
	client.Client
	to *conflictsOnce
}

func (c writesStatus) Status() client.SubResourceWriter { return c.to }

// TestRefresh: the end of a task publishes although no sample is due, and although the cache is behind.
func TestRefresh(t *testing.T) {
	cache, status := setWithMember{oneSet{set: keptStatefulSet(1)}}, &conflictsOnce{}
	r := &ObserverReconciler{
		Heartbeats: &Heartbeats{}, Asker: allServe{}, Interval: time.Hour, cache: cache, live: cache, client: writesStatus{to: status},
		events: &events.FakeRecorder{}, samples: map[types.NamespacedName]memberSample{},
	}
	r.Heartbeats.init()
	key := model.Key{Namespace: "n", Kind: model.KindStatefulSet, Name: "main"}
	r.isSampleDue(key)
	if _, err := r.Reconcile(t.Context(), key); err != nil || status.writes != 0 {
		t.Fatalf("before a sample is due: %d writes, %v", status.writes, err)
	}
	if r.refresh(t.Context(), key); status.writes != 2 {
		t.Errorf("%d writes, want one that fails and one that succeeds", status.writes)
	}
}
