package core

import (
	"context"
	"fmt"
	"strings"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller"
	"sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/handler"
	"sigs.k8s.io/controller-runtime/pkg/manager"
	"sigs.k8s.io/controller-runtime/pkg/predicate"
	"sigs.k8s.io/controller-runtime/pkg/source"

	"github.com/etcdmember/kubectl-etcdmember/internal/util/sleep"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// ToSet maps a StatefulSet to its cluster, whether or not it runs etcd.
var ToSet = handler.TypedEnqueueRequestsFromMapFunc(func(_ context.Context, o client.Object) []model.Key {
	return []model.Key{{Namespace: o.GetNamespace(), Kind: model.KindStatefulSet, Name: o.GetName()}}
})

// ToCluster maps an EtcdMember or an EtcdMemberTask to its cluster. It ignores etcd-druid's own EtcdMembers.
var ToCluster = handler.TypedEnqueueRequestsFromMapFunc(func(_ context.Context, o client.Object) []model.Key {
	switch o := o.(type) {
	case *v1alpha1.EtcdMember:
		if o.IsForeign() {
			return nil
		}
		return []model.Key{KeyOf(o.Namespace, o.Spec.ClusterRef)}
	case *v1alpha1.EtcdMemberTask:
		return []model.Key{KeyOf(o.Namespace, o.Spec.ClusterRef)}
	default:
		return nil
	}
})

// toClusterOfLease maps a heartbeat Lease to the cluster of its member.
func (r *MembersReconciler) toClusterOfLease() handler.TypedEventHandler[client.Object, model.Key] {
	return handler.TypedEnqueueRequestsFromMapFunc(func(ctx context.Context, o client.Object) []model.Key {
		m := &v1alpha1.EtcdMember{}
		name, ok := strings.CutPrefix(o.GetName(), v1alpha1.HeartbeatLeasePrefix)
		if !ok || r.cache.Get(ctx, types.NamespacedName{Namespace: o.GetNamespace(), Name: name}, m) != nil || m.IsForeign() {
			return nil
		}
		return []model.Key{KeyOf(m.Namespace, m.Spec.ClusterRef)}
	})
}

// SpecChanged passes changes of a workload's spec, labels or annotations, but not of its status.
var SpecChanged = predicate.Or[client.Object](predicate.GenerationChangedPredicate{}, predicate.LabelChangedPredicate{}, predicate.AnnotationChangedPredicate{},
	predicate.Funcs{
		CreateFunc: func(event.CreateEvent) bool { return false }, UpdateFunc: func(e event.UpdateEvent) bool {
			return e.ObjectOld.GetUID() != e.ObjectNew.GetUID() || e.ObjectOld.GetDeletionTimestamp().IsZero() != e.ObjectNew.GetDeletionTimestamp().IsZero()
		},
	})

// leaseGone passes the deletion of a Lease and changes of its labels or annotations, but no renewals.
var leaseGone = predicate.Funcs{
	CreateFunc: func(event.CreateEvent) bool { return false },
	UpdateFunc: func(e event.UpdateEvent) bool {
		return predicate.LabelChangedPredicate{}.Update(e) || predicate.AnnotationChangedPredicate{}.Update(e)
	},
}

func hasPhaseChanged(e event.UpdateEvent) bool {
	a, b := e.ObjectOld.(*v1alpha1.EtcdMemberTask), e.ObjectNew.(*v1alpha1.EtcdMemberTask)
	return a.Status.Phase != b.Status.Phase
}

// etcdCRDPollInterval is the polling interval while waiting for etcd-druid's CustomResourceDefinition to be installed.
const etcdCRDPollInterval = 30 * time.Second

// WatchEtcds makes a controller watch Etcds as soon as the API server knows them. etcd-druid may be installed later, or never.
func WatchEtcds(mgr manager.Manager, c controller.TypedController[model.Key]) error {
	return WatchEtcdsBy(mgr, c, toEtcd)
}

func WatchEtcdsBy[R comparable](mgr manager.Manager, c controller.TypedController[R], to handler.TypedEventHandler[client.Object, R]) error {
	return mgr.Add(manager.RunnableFunc(func(ctx context.Context) error {
		logger := mgr.GetLogger().WithName("etcds")
		for told := ""; ; {
			_, err := mgr.GetCache().GetInformer(ctx, NewEtcd(), cache.BlockUntilSynced(false))
			if err == nil {
				logger.V(1).Info("Watching etcd-druid's Etcds")
				err := c.Watch(source.TypedKind[client.Object](mgr.GetCache(), NewEtcd(), to, SpecChanged))
				if err != nil {
					return fmt.Errorf("watching Etcds: %w", err)
				}
				<-ctx.Done()
				return nil
			}
			level, interval := 0, accessPollInterval
			if !apierrors.IsForbidden(err) {
				level, interval = 1, etcdCRDPollInterval
			}
			if told != err.Error() {
				told = err.Error()
				logger.V(level).Info("Ignoring etcd-druid's Etcds until they are installed and can be watched", "why", told)
			}
			if !sleep.For(ctx, interval) {
				return nil
			}
		}
	}))
}

var toEtcd = handler.TypedEnqueueRequestsFromMapFunc(func(_ context.Context, o client.Object) []model.Key {
	return []model.Key{{Namespace: o.GetNamespace(), Kind: model.KindEtcd, Name: o.GetName()}}
})

func metadata(kind schema.GroupVersionKind) *metav1.PartialObjectMetadata {
	o := &metav1.PartialObjectMetadata{}
	o.SetGroupVersionKind(kind)
	return o
}

// hasObject reports whether an object exists.
func hasObject(ctx context.Context, c client.Reader, kind schema.GroupVersionKind, namespace, name string) (bool, error) {
	err := c.Get(ctx, types.NamespacedName{Namespace: namespace, Name: name}, metadata(kind))
	if apierrors.IsNotFound(err) {
		return false, nil
	}
	if err != nil {
		return false, fmt.Errorf("reading the metadata of %s %s/%s: %w", kind.Kind, namespace, name, err)
	}
	return true, nil
}
