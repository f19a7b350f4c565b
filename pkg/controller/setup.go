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
}

// Setup registers the reconcilers with a manager. The CustomResourceDefinitions of EtcdMember and EtcdMemberTask must be
// installed; etcd-druid's need not be.
func Setup(mgr manager.Manager, o Options) error {
	if o.SamplingInterval == 0 {
		o.SamplingInterval = DefaultSamplingInterval
	}
	if err := v1alpha1.AddToScheme(mgr.GetScheme()); err != nil {
		return fmt.Errorf("adding EtcdMembers to the manager's scheme: %w", err)
	}
	querier, err := NewMemberQuerier(mgr.GetConfig(), o.Dialer)
	if err != nil {
		return err
	}
	heartbeats, metrics := &Heartbeats{LostAfter: o.PublisherLostAfter}, &Metrics{}
	observer := &ObserverReconciler{Heartbeats: heartbeats, Asker: querier, Interval: o.SamplingInterval}
	for _, part := range []interface {
		SetupWithManager(manager.Manager) error
	}{
		heartbeats,
		metrics,
		&MembersReconciler{Asker: querier},
		&BootstrapReconciler{},
		&PublisherReconciler{Heartbeats: heartbeats},
		&ConditionsReconciler{Heartbeats: heartbeats, Metrics: metrics},
		observer,
		&ActionReconciler{Heartbeats: heartbeats, Dialer: o.Dialer},
		&TaskReconciler{
			Config: mgr.GetConfig(), Dialer: o.Dialer, AgentImage: o.AgentImage, AgentPullSecret: o.AgentPullSecret,
			MaxDisruptedClusters: o.MaxDisruptedClusters, observer: observer,
		},
		&scheduleReconciler{},
		&defragScheduler{},
	} {
		if err := part.SetupWithManager(mgr); err != nil {
			return err
		}
	}
	return nil
}
