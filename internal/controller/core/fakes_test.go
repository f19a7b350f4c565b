package core

import (
	"context"
	"slices"
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// oneSet is an API server that has a StatefulSet, or none, and nothing else.
type oneSet struct {
	client.Reader
	set *appsv1.StatefulSet
}

func (r oneSet) Get(_ context.Context, name client.ObjectKey, o client.Object, _ ...client.GetOption) error {
	if set, ok := o.(*appsv1.StatefulSet); ok && r.set != nil {
		r.set.DeepCopyInto(set)
		return nil
	}
	return apierrors.NewNotFound(schema.GroupResource{}, name.Name)
}

func (r oneSet) List(context.Context, client.ObjectList, ...client.ListOption) error { return nil }

func keptStatefulSet(replicas int32) *appsv1.StatefulSet {
	return &appsv1.StatefulSet{
		Namespace: "n", Name: "main", UID: "set", Labels: map[string]string{v1alpha1.LabelCluster: v1alpha1.LabelClusterTrue},
		Spec: appsv1.StatefulSetSpec{Replicas: &replicas},
	}
}

func readSet(t *testing.T, set *appsv1.StatefulSet) *ClusterSpec {
	t.Helper()
	spec, err := ReadSpec(t.Context(), oneSet{set: set}, model.Key{Namespace: "n", Kind: model.KindStatefulSet, Name: "main"})
	if err != nil {
		t.Fatal(err)
	}
	return spec
}

// withMembers is an API server that has EtcdMembers as well.
type withMembers struct {
	oneSet
	members []v1alpha1.EtcdMember
}

func (r withMembers) List(_ context.Context, list client.ObjectList, _ ...client.ListOption) error {
	if l, ok := list.(*v1alpha1.EtcdMemberList); ok {
		l.Items = slices.Clone(r.members) // unsorted
	}
	return nil
}

// countsStatus is a client that counts the statuses that are applied.
type countsStatus struct {
	client.Client
	writer statusCounter
}

func (c *countsStatus) Status() client.SubResourceWriter { return &c.writer }

type statusCounter struct {
	client.SubResourceWriter
	n int
}

func (c *statusCounter) Apply(context.Context, runtime.ApplyConfiguration, ...client.SubResourceApplyOption) error {
	c.n++
	return nil
}
