package core

import (
	"context"
	"fmt"
	"testing"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/recorder"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// mergingRecorder keeps one Event for each reason, action and pair of objects, as client-go does.
type mergingRecorder struct {
	recorder.EventRecorder
	kept map[string]bool
}

func (r mergingRecorder) Eventf(regarding, related runtime.Object, _, reason, action, _ string, _ ...any) {
	key := fmt.Sprint(regarding.(client.Object).GetName(), reason, action)
	if related != nil {
		key += related.(client.Object).GetName()
	}
	r.kept[key] = true
}

// respondsWith is a client that responds to each apply with the same error, and deletes anything.
type respondsWith struct {
	client.Client
	err error
}

func (c respondsWith) Apply(context.Context, runtime.ApplyConfiguration, ...client.ApplyOption) error {
	return c.err
}

func (respondsWith) Delete(context.Context, client.Object, ...client.DeleteOption) error { return nil }

func TestEachMemberHasItsOwnEvents(t *testing.T) {
	events, spec := mergingRecorder{kept: map[string]bool{}}, readSet(t, keptStatefulSet(3))
	for _, name := range []string{"main-0", "main-1", "main-2"} {
		r := &MembersReconciler{events: events, live: oneSet{}}
		want := &unstructured.Unstructured{}
		want.SetName(name)
		for _, response := range []error{nil, apierrors.NewInvalid(schema.GroupKind{}, name, nil)} {
			r.client = respondsWith{err: response}
			if err := r.apply(t.Context(), spec, want, true, ""); err != nil {
				t.Fatal(err)
			}
		}
		for _, manager := range []string{v1alpha1.ManagedBy, "other"} {
			labels := map[string]string{v1alpha1.LabelManagedBy: manager}
			m := &v1alpha1.EtcdMember{Name: name, Labels: labels}
			if err := r.delete(t.Context(), spec.Object, m, nil, "scaled in"); err != nil {
				t.Fatal(err)
			}
		}
	}
	if len(events.kept) != 12 {
		t.Errorf("got the Events %v, want four for each member", events.kept)
	}
}
