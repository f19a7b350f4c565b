package reconciler

import (
	"context"
	"errors"
	"testing"
	"time"

	coordinationv1 "k8s.io/api/coordination/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcdmember/kubectl-etcdmember/internal/task/lock"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

func TestTaskLock(t *testing.T) {
	task := func(name string) *v1alpha1.EtcdMemberTask {
		return &v1alpha1.EtcdMemberTask{
			Namespace: "ns", Name: name, UID: types.UID("uid-" + name), Finalizers: []string{v1alpha1.FinalizerTask},
			Spec: v1alpha1.EtcdMemberTaskSpec{ClusterRef: v1alpha1.ClusterReference{Kind: "StatefulSet", Name: "main"}},
		}
	}
	first, second := task("first"), task("second")
	api := &fewObjects{task: first}
	store := newStore(api, api, "me")
	take := func(what string, of *v1alpha1.EtcdMemberTask, wantOther string, wantErr error) {
		t.Helper()
		other, err := store.Lock(t.Context(), of)
		if !errors.Is(err, wantErr) || (other == nil) != (wantOther == "") || (other != nil && other.Name != wantOther) {
			t.Errorf("%s: %+v, %v", what, other, err)
		}
	}
	take("it is free", first, "", nil)
	take("an unfinished task has it", second, "first", nil)
	first.Status.Phase = v1alpha1.TaskSucceeded
	take("a finished one has it, and holds its members", second, "", lock.ErrBusy)
	first.Finalizers = nil
	take("it has let go", second, "", nil)

	ahead := metav1.NewMicroTime(time.Now().Add(time.Hour))
	api.lease.Spec.RenewTime = &ahead
	take("the clock was set back", second, "", nil)
	if renewed := api.lease.Spec.RenewTime.Time; time.Until(renewed) > time.Minute {
		t.Errorf("it is renewed at %s only, and others would take it", renewed)
	}
	api.lease.Spec.HolderIdentity = new("another")
	take("another executor has it", second, "", lock.ErrBusy)
}

// fewObjects is an API server that has a Lease at most, and one task.
type fewObjects struct {
	client.Client
	lease *coordinationv1.Lease
	task  *v1alpha1.EtcdMemberTask
}

func (f *fewObjects) Get(_ context.Context, key client.ObjectKey, to client.Object, _ ...client.GetOption) error {
	switch o := to.(type) {
	case *coordinationv1.Lease:
		if f.lease != nil {
			f.lease.DeepCopyInto(o)
			return nil
		}
	case *v1alpha1.EtcdMemberTask:
		if f.task != nil && f.task.Name == key.Name {
			f.task.DeepCopyInto(o)
			return nil
		}
	}
	return apierrors.NewNotFound(schema.GroupResource{}, key.Name)
}

func (f *fewObjects) Create(_ context.Context, o client.Object, _ ...client.CreateOption) error {
	f.lease = o.DeepCopyObject().(*coordinationv1.Lease)
	f.lease.ResourceVersion += "1"
	return nil
}

func (f *fewObjects) Update(_ context.Context, o client.Object, _ ...client.UpdateOption) error {
	f.lease = o.DeepCopyObject().(*coordinationv1.Lease)
	f.lease.ResourceVersion += "1"
	return nil
}
