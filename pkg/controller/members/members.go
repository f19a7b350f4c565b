// Package members creates, observes and deletes EtcdMembers in the controller-runtime manager of another operator, such as etcd-druid.
//
// The package is the part of package controller that needs no permission to change pods, volumes or workloads, and it links none of the code
// for that. It runs no tasks, actions, bootstraps or schedules. It does not evaluate the health of whole clusters either, so it writes neither
// the conditions ClusterReady and ClusterAllMembersReady nor metrics about clusters. docs/reference/embedding.md describes how to set it up.
package members

import (
	"sigs.k8s.io/controller-runtime/pkg/manager"

	"github.com/etcdmember/kubectl-etcdmember/internal/controller/core"
)

// Options configure the reconcilers. The zero value has the defaults.
type Options = core.MembersOnlyOptions

// Setup registers the reconcilers with a manager, and adds their kinds to the manager's scheme. While the CustomResourceDefinition of
// EtcdMember or the role is missing, the manager runs without the reconcilers, and logs the cause.
//
// Call either this function or controller.Setup for a manager, not both.
func Setup(mgr manager.Manager, o Options) error { return core.SetupMembersOnly(mgr, o) }
