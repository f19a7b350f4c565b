package controller

import (
	"time"

	"sigs.k8s.io/controller-runtime/pkg/manager"

	"github.com/etcdmember/kubectl-etcdmember/internal/install/embedded"
	"github.com/etcdmember/kubectl-etcdmember/pkg/controller/internal/core"
	"github.com/etcdmember/kubectl-etcdmember/pkg/etcd"
)

// DefaultSamplingInterval is the time between two queries of a member that has no agent.
const DefaultSamplingInterval = core.DefaultSamplingInterval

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
	// EtcdMemberTask nor a right to change pods, volumes or workloads. Package members does nearly the same, and links far less code.
	MembersOnly bool
}

// Setup registers the reconcilers with a manager, and records for the plugin where they run. While the CustomResourceDefinitions of EtcdMember and
// EtcdMemberTask are not installed, the manager runs without the reconcilers. Those of etcd-druid are not needed.
func Setup(mgr manager.Manager, o Options) error {
	return core.Setup(mgr, o.core(), embedded.Record{AgentImage: o.AgentImage, AgentPullSecret: o.AgentPullSecret}, o.parts)
}

// core returns the options of the reconcilers that package members also runs.
func (o Options) core() core.Options {
	return core.Options{SamplingInterval: o.SamplingInterval, PublisherLostAfter: o.PublisherLostAfter, Dialer: o.Dialer, WithTasks: !o.MembersOnly}
}

// parts returns what this package runs in addition to those reconcilers.
func (o Options) parts(mgr manager.Manager, shared core.Shared) []core.Part {
	heartbeats, observer, metrics := shared.Heartbeats, shared.Observer, &Metrics{noTasks: o.MembersOnly}
	parts := []core.Part{metrics, &ConditionsReconciler{Heartbeats: heartbeats, Metrics: metrics}}
	if !o.MembersOnly {
		parts = append(parts,
			&BootstrapReconciler{},
			&ActionReconciler{Heartbeats: heartbeats, Dialer: o.Dialer},
			&TaskReconciler{
				Config: mgr.GetConfig(), Dialer: o.Dialer, AgentImage: o.AgentImage, AgentPullSecret: o.AgentPullSecret,
				MaxDisruptedClusters: o.MaxDisruptedClusters, observer: observer,
			},
			&resultsReconciler{querier: observer.Asker},
			&scheduleReconciler{},
			&defragScheduler{},
		)
	}
	return parts
}
