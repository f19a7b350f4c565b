package core

import (
	"time"

	"sigs.k8s.io/controller-runtime/pkg/manager"

	"github.com/etcdmember/kubectl-etcdmember/internal/etcd"
	"github.com/etcdmember/kubectl-etcdmember/internal/install/installscope"
)

// This file implements pkg/controller/members.

// MembersOnlyOptions configure the reconcilers. The zero value has the defaults.
type MembersOnlyOptions struct {
	// SamplingInterval is the time between two queries of a member that has no agent. A state that lasts shorter may be missed. The default
	// is 15 seconds.
	SamplingInterval time.Duration
	// PublisherLostAfter is how old the heartbeat of a member's agent may be. The default is one minute.
	PublisherLostAfter time.Duration
	// Dialer opens connections to members, by their pods' DNS names and ports. If it is nil, TCP is used.
	Dialer etcd.Dialer
	// Namespaces lists the namespaces to which the manager's cache is limited. The reconcilers start when they may list and watch in each of
	// them. If the list is empty, Setup inspects the cache, which works only for the caches of known versions of controller-runtime.
	Namespaces []string
}

// SetupMembersOnly registers the reconcilers with a manager, adds their kinds to the manager's scheme, and records for the plugin where they run. While
// the CustomResourceDefinition of EtcdMember or the role is missing, the manager runs without the reconcilers, and logs the cause.
//
// Call either this function or controller.Setup for a manager, not both.
func SetupMembersOnly(mgr manager.Manager, o MembersOnlyOptions) error {
	options := Options{
		SamplingInterval: o.SamplingInterval, PublisherLostAfter: o.PublisherLostAfter, Dialer: o.Dialer, Namespaces: o.Namespaces,
	}
	return Setup(mgr, options, installscope.Record{}, func(manager.Manager, Shared) []Part {
		return []Part{&conditionsRemover{}}
	})
}
