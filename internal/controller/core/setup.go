package core

import (
	"fmt"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	coordinationv1 "k8s.io/api/coordination/v1"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/manager"

	"github.com/etcdmember/kubectl-etcdmember/internal/etcd"
	"github.com/etcdmember/kubectl-etcdmember/internal/install/installscope"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// DefaultSamplingInterval is the time between two queries of a member that has no agent.
const DefaultSamplingInterval = 15 * time.Second

// InstalledName is the name of the ServiceAccount, and of the Lease for leader election, of a controller that the plugin has installed.
const InstalledName = "etcdmember-controller"

// Options configure the reconcilers of this package. The public options of the same names describe the first four fields.
type Options struct {
	SamplingInterval   time.Duration
	PublisherLostAfter time.Duration
	Dialer             etcd.Dialer
	Namespaces         []string
	// WithTasks makes the reconcilers read EtcdMemberTasks. Without it, that kind need not exist.
	WithTasks bool
}

// Part is a reconciler, or anything else that runs in a manager.
type Part interface {
	SetupWithManager(manager.Manager) error
}

// Shared has the parts of this package that other reconcilers use.
type Shared struct {
	Heartbeats *Heartbeats
	Observer   *ObserverReconciler
}

// MoreParts returns the parts that the caller runs in addition to the parts of this package.
type MoreParts func(manager.Manager, Shared) []Part

// Setup registers this package's reconcilers with a manager, and after them the parts that more returns. While a CustomResourceDefinition
// or the permission to watch a kind is missing, the manager runs without any of them. Setup also keeps the record by which the plugin finds
// the controller. The caller sets only the agent's image and pull Secret in record.
func Setup(mgr manager.Manager, o Options, record installscope.Record, more MoreParts) error {
	if err := addToScheme(mgr); err != nil {
		return err
	}
	record.MembersOnly = !o.WithTasks
	guest, err := newGuestManager(mgr, o.Namespaces)
	if err != nil {
		return err
	}
	if err := mgr.Add(&hostRecorder{mgr: guest, record: record}); err != nil {
		return fmt.Errorf("setting up the record of where the controller runs: %w", err)
	}
	return mgr.Add(&lateSetup{mgr: guest, cached: o.cachedKinds(), register: func() error { return Register(guest, o, more) }})
}

// cachedKinds returns one object of each kind that the reconcilers cannot work without. Etcds are optional.
func (o Options) cachedKinds() []client.Object {
	kinds := []client.Object{&v1alpha1.EtcdMember{}, &appsv1.StatefulSet{}, &coordinationv1.Lease{}}
	if o.WithTasks {
		kinds = append(kinds, &v1alpha1.EtcdMemberTask{}, metadata(corev1.SchemeGroupVersion.WithKind("ConfigMap")))
	}
	return kinds
}

// Register registers the same parts as Setup, for a manager that runs nothing else. It keeps no record, and fails if a
// CustomResourceDefinition is missing.
func Register(mgr manager.Manager, o Options, more MoreParts) error {
	if err := indexOnce(mgr, o.WithTasks); err != nil {
		return err
	}
	querier, err := NewMemberQuerier(mgr.GetConfig(), o.Dialer)
	if err != nil {
		return err
	}
	heartbeats := &Heartbeats{LostAfter: o.PublisherLostAfter}
	observer := &ObserverReconciler{Heartbeats: heartbeats, Asker: querier, Interval: o.SamplingInterval, noTasks: !o.WithTasks}
	parts := []Part{heartbeats, &MembersReconciler{Asker: querier, noTasks: !o.WithTasks}, &PublisherReconciler{Heartbeats: heartbeats}, observer}
	if !o.WithTasks {
		parts = append(parts, &ActionAnswerer{Heartbeats: heartbeats})
	}
	for _, part := range append(parts, more(mgr, Shared{Heartbeats: heartbeats, Observer: observer})...) {
		if err := part.SetupWithManager(mgr); err != nil {
			return err
		}
	}
	return nil
}
