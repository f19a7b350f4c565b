package controller

import (
	"fmt"
	"time"

	"sigs.k8s.io/controller-runtime/pkg/manager"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/etcd"
)

// DefaultSamplingInterval is the time between two queries of a member that has no agent.
const DefaultSamplingInterval = 15 * time.Second

// Options configure the reconcilers. The zero value has the defaults.
type Options struct {
	// SamplingInterval is the time between two queries of members that have no agent. States that last shorter may be missed. 0:
	// DefaultSamplingInterval.
	SamplingInterval time.Duration
	// PublisherLostAfter is how old the heartbeat of a member's agent may be. 0: one minute, which suits the agent's renewal
	// interval.
	PublisherLostAfter time.Duration
	// Dialer opens connections to members, by their pods' DNS names and ports. Nil: TCP, from within the cluster.
	Dialer etcd.Dialer
	// AgentImage has etcdmember-agent, for pods that restore a cluster whose own pods do not have it.
	AgentImage string
	// AgentPullSecret is the Secret with which those pods pull it, in the namespaces that have one of that name. It may be empty.
	AgentPullSecret string
	// MaxDisruptedClusters is how many clusters tasks may disrupt at once. Further rolls, upgrades and defragmentations wait in a queue; restores
	// and replacements never do. 0: DefaultMaxDisruptedClusters. Negative: any number.
	MaxDisruptedClusters int
	// MembersOnly creates, observes and deletes EtcdMembers, and runs no tasks, actions, bootstraps or schedules. It needs neither the kind
	// EtcdMemberTask nor a right to change pods, volumes or workloads.
	MembersOnly bool
}

// Setup registers the reconcilers with a manager, and records for the plugin where they run. While the CustomResourceDefinitions of EtcdMember and
// EtcdMemberTask are not installed, the manager runs without the reconcilers. Those of etcd-druid are not needed.
func Setup(mgr manager.Manager, o Options) error {
	if err := addToScheme(mgr); err != nil {
		return err
	}
	if err := mgr.Add(&hostRecorder{mgr: mgr, options: o}); err != nil {
		return fmt.Errorf("setting up the record of where the controller runs: %w", err)
	}
	for _, kind := range o.kinds() {
		if _, err := mgr.GetRESTMapper().RESTMapping(kind.GroupKind(), kind.Version); isNoKind(err) {
			return mgr.Add(&lateSetup{mgr: mgr, options: o})
		}
	}
	return register(mgr, o)
}

// register fails if a CustomResourceDefinition is missing.
func register(mgr manager.Manager, o Options) error {
	if err := indexOnce(mgr, !o.MembersOnly); err != nil {
		return err
	}
	querier, err := NewMemberQuerier(mgr.GetConfig(), o.Dialer)
	if err != nil {
		return err
	}
	heartbeats, metrics := &Heartbeats{LostAfter: o.PublisherLostAfter}, &Metrics{noTasks: o.MembersOnly}
	observer := &ObserverReconciler{Heartbeats: heartbeats, Asker: querier, Interval: o.SamplingInterval, noTasks: o.MembersOnly}
	parts := []interface{ SetupWithManager(manager.Manager) error }{
		heartbeats,
		metrics,
		&MembersReconciler{Asker: querier, noTasks: o.MembersOnly},
		&PublisherReconciler{Heartbeats: heartbeats},
		&ConditionsReconciler{Heartbeats: heartbeats, Metrics: metrics},
		observer,
	}
	if !o.MembersOnly {
		parts = append(parts,
			&BootstrapReconciler{},
			&ActionReconciler{Heartbeats: heartbeats, Dialer: o.Dialer},
			&TaskReconciler{
				Config: mgr.GetConfig(), Dialer: o.Dialer, AgentImage: o.AgentImage, AgentPullSecret: o.AgentPullSecret,
				MaxDisruptedClusters: o.MaxDisruptedClusters, observer: observer,
			},
			&scheduleReconciler{},
			&defragScheduler{},
		)
	}
	for _, part := range parts {
		if err := part.SetupWithManager(mgr); err != nil {
			return err
		}
	}
	return nil
}

// addToScheme leaves a scheme alone that has the kinds: a running manager reads it without a lock.
func addToScheme(mgr manager.Manager) error {
	if mgr.GetScheme().Recognizes(v1alpha1.EtcdMemberTaskKind) {
		return nil
	}
	if err := v1alpha1.AddToScheme(mgr.GetScheme()); err != nil {
		return fmt.Errorf("adding EtcdMembers to the manager's scheme: %w", err)
	}
	return nil
}
