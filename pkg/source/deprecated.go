package source

import (
	"context"
	"net"
	"time"

	"k8s.io/client-go/rest"

	"github.com/etcdmember/kubectl-etcdmember/internal/inspect/live"
	"github.com/etcdmember/kubectl-etcdmember/internal/member/compare"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// The code that connects to members is in internal/inspect/live. These aliases exist for other modules, which cannot import an internal
// package.

// Live queries the members of etcd clusters.
//
// Deprecated: use live.Querier in this module, and controller.NewMemberQuerier in others.
type Live = live.Querier

// LiveOptions say how members are queried.
//
// Deprecated: use live.Options.
type LiveOptions = live.Options

// Endpoints queries members at their client URLs, without Kubernetes.
//
// Deprecated: use live.Endpoints.
type Endpoints = live.Endpoints

// MemberClient is a client of one member, with the route to it.
//
// Deprecated: use live.MemberClient in this module, and controller.MemberClient in others.
type MemberClient = live.MemberClient

// ForwardError is the kubelet's or container runtime's error for a connection into a pod.
//
// Deprecated: use live.ForwardError.
type ForwardError = live.ForwardError

// NewLive makes a Live. It sends nothing yet.
//
// Deprecated: use live.New in this module, and controller.NewMemberQuerier in others.
func NewLive(cfg *rest.Config, o LiveOptions) (*Live, error) { return live.New(cfg, withHasher(o)) }

// NewEndpoints makes an Endpoints.
//
// Deprecated: use live.NewEndpoints.
func NewEndpoints(o LiveOptions) *Endpoints { return live.NewEndpoints(withHasher(o)) }

// withHasher keeps the option Hash working for callers that set no Hasher.
func withHasher(o live.Options) live.Options {
	if o.HasherFor == nil {
		o.HasherFor = func(c *model.Cluster) live.Hasher { return compare.SpaceOf(c, time.Now()).Each }
	}
	return o
}

// DialPod opens a connection to a port of a pod through the API server, as a port-forward does.
//
// Deprecated: use live.DialPod.
func DialPod(ctx context.Context, cfg *rest.Config, namespace, pod string, port int) (net.Conn, error) {
	return live.DialPod(ctx, cfg, namespace, pod, port)
}

// Keeper is given each object that is read.
//
// Deprecated: use ObjectSink.
type Keeper = ObjectSink

// Untold says why a cluster that is not in the set can still exist.
//
// Deprecated: use ListError.
func (s *Set) Untold(kind model.Kind) error { return s.ListError(kind) }
