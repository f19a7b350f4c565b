package core

import (
	"context"
	"fmt"
	"time"

	"k8s.io/client-go/rest"

	"github.com/etcdmember/kubectl-etcdmember/internal/etcd"
	"github.com/etcdmember/kubectl-etcdmember/internal/inspect/live"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// MemberQuerier queries the members of etcd clusters. NewMemberQuerier makes one.
type MemberQuerier interface {
	// Ask queries all members, and stores the responses in the given clusters. An error is returned only if the context ends.
	Ask(ctx context.Context, clusters []*model.Cluster) error
	// Client returns a client for one member. The caller must close the client.
	Client(ctx context.Context, c *model.Cluster, m *model.Member) (*live.MemberClient, error)
}

// KeepTLS is how long certificates and keys stay in memory. The controller queries thousands of clusters every few seconds, and
// must not read their Secrets as often.
const KeepTLS = time.Minute

var _ MemberQuerier = (*live.Querier)(nil)

// NewMemberQuerier returns a MemberQuerier that reaches members by their pods' DNS names, from within the cluster. dial opens the
// connections. If dial is nil, TCP is used.
func NewMemberQuerier(cfg *rest.Config, dial etcd.Dialer) (MemberQuerier, error) {
	querier, err := live.New(cfg, live.Options{InCluster: true, Dialer: dial, KeepTLS: KeepTLS, ReadAfterStatus: true})
	if err != nil {
		return nil, fmt.Errorf("making a client for etcd members: %w", err)
	}
	return querier, nil
}

// defaultQuerier makes a querier for a reconciler that was set up without one.
func defaultQuerier(cfg *rest.Config, querier *MemberQuerier) (err error) {
	if *querier == nil {
		*querier, err = NewMemberQuerier(cfg, nil)
	}
	return err
}
