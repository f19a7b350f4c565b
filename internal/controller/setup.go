package controller

import (
	"time"

	"sigs.k8s.io/controller-runtime/pkg/manager"

	"github.com/etcdmember/kubectl-etcdmember/internal/controller/core"
	"github.com/etcdmember/kubectl-etcdmember/internal/etcd"
	"github.com/etcdmember/kubectl-etcdmember/internal/install/installscope"
)

// DefaultSamplingInterval is the time between two queries of a member that has no agent.
const DefaultSamplingInterval = core.DefaultSamplingInterval

// Options configure the reconcilers. The zero value has the defaults.
type Options struct {
	// SamplingInterval is the time between two queries of a member that has no agent. Shorter states can be missed. If the value is 0,
	// DefaultSamplingInterval is used.
	SamplingInterval time.Duration
	// PublisherLostAfter is the maximum age of an agent's heartbeat. If the value is 0, one minute is used, which suits the agent's renewal
	// interval.
	PublisherLostAfter time.Duration
	// Dialer opens connections to members, using their pods' DNS names and ports. If Dialer is nil, TCP is used from within the cluster.
	Dialer etcd.Dialer
	// Namespaces lists the namespaces to which the manager's cache is limited. The reconcilers start when they may list and watch in each of
	// them. If the list is empty, Setup inspects the cache, which works only for the caches of known versions of controller-runtime.
	Namespaces []string
	// AgentImage is an image that contains etcdmember-agent. The pods of tasks need this image if the cluster's own pods do not contain the
	// agent.
	AgentImage string
	// AgentPullSecret is the optional name of a Secret for pulling AgentImage. The Secret is used in each namespace where it exists.
	AgentPullSecret string
	// MaxDisruptedClusters is how many clusters tasks may disrupt at once. Further rolls, upgrades and defragmentations wait in a queue.
	// Restores and replacements are never queued. The value 0 selects DefaultMaxDisruptedClusters, and a negative value removes the limit.
	MaxDisruptedClusters int
	// MembersOnly restricts the controller to creating, observing and deleting EtcdMembers. The controller then runs no tasks, actions,
	// bootstraps or schedules. This mode needs neither the kind EtcdMemberTask nor permission to change pods, volumes or workloads. Package
	// members does nearly the same, and links far less code.
	MembersOnly bool
}

// Setup registers the reconcilers with a manager, and records where they run so that the plugin can find them. Until the
// CustomResourceDefinitions of EtcdMember and EtcdMemberTask are installed and the roles are bound, the manager runs without the
// reconcilers, and logs the cause. The CustomResourceDefinitions of etcd-druid are not required.
func Setup(mgr manager.Manager, o Options) error {
	return core.Setup(mgr, o.core(), installscope.Record{AgentImage: o.AgentImage, AgentPullSecret: o.AgentPullSecret}, o.parts)
}

// core returns the options of the reconcilers that package members also runs.
func (o Options) core() core.Options {
	return core.Options{
		SamplingInterval: o.SamplingInterval, PublisherLostAfter: o.PublisherLostAfter, Dialer: o.Dialer,
		Namespaces: o.Namespaces, WithTasks: !o.MembersOnly,
	}
}

// parts returns what this package runs in addition to the reconcilers of package core.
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
			&reportKeeper{},
			&defragScheduler{},
			&orderReconciler{querier: observer.Asker},
		)
	}
	return parts
}
