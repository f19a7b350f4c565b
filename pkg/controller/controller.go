// Package controller runs the reconcilers of EtcdMembers and EtcdMemberTasks in the controller-runtime manager of another operator.
// Setup registers all reconcilers, and each reconciler can also be set up alone. They do not depend on how the manager's cache is filtered.
//
// An operator that needs only EtcdMembers imports the much smaller package members instead. docs/reference/embedding.md describes both.
package controller

import (
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/manager"

	"github.com/etcdmember/kubectl-etcdmember/internal/controller"
	"github.com/etcdmember/kubectl-etcdmember/internal/controller/core"
	"github.com/etcdmember/kubectl-etcdmember/pkg/etcd"
)

// Options configure the reconcilers. The zero value has the defaults.
type Options = controller.Options

// Setup registers all reconcilers and the metrics with a manager, and adds their kinds to the manager's scheme. While a
// CustomResourceDefinition or a role is missing, the manager runs without the reconcilers, and logs the cause.
func Setup(mgr manager.Manager, o Options) error { return controller.Setup(mgr, o) }

// CacheOptions returns a cache with only the objects and fields that the reconcilers need. Do not use it if the manager has other reconcilers.
func CacheOptions(namespaces []string) cache.Options { return controller.CacheOptions(namespaces) }

// ClientOptions returns the client's options for a manager that has CacheOptions.
func ClientOptions() client.Options { return controller.ClientOptions() }

// Each reconciler has the method SetupWithManager, and its zero value has the defaults.
type (
	// MembersReconciler keeps one EtcdMember for each replica, and removes scaled-in members from etcd's membership.
	MembersReconciler = core.MembersReconciler
	// BootstrapReconciler gives bootstrap permits, and keeps the bootstrap record.
	BootstrapReconciler = controller.BootstrapReconciler
	// ObserverReconciler publishes the status of members that have no agent.
	ObserverReconciler = core.ObserverReconciler
	// ActionReconciler answers the actions of members without an agent, and creates the tasks of actions.
	ActionReconciler = controller.ActionReconciler
	// PublisherReconciler reports members whose agent is lost.
	PublisherReconciler = core.PublisherReconciler
	// ConditionsReconciler writes the health of the cluster to each member.
	ConditionsReconciler = controller.ConditionsReconciler
	// TaskReconciler carries out tasks.
	TaskReconciler = controller.TaskReconciler
)

// Metrics exports what the reconcilers know about clusters, members and tasks.
type Metrics = controller.Metrics

// Heartbeats knows when the publisher of each member last renewed its heartbeat. The reconcilers of a manager share one Heartbeats.
type Heartbeats = core.Heartbeats

// MemberQuerier queries the members of etcd clusters.
type MemberQuerier = core.MemberQuerier

// NewMemberQuerier returns a MemberQuerier that reaches members by their pods' DNS names. If dial is nil, TCP is used.
func NewMemberQuerier(cfg *rest.Config, dial etcd.Dialer) (MemberQuerier, error) {
	return core.NewMemberQuerier(cfg, dial)
}
