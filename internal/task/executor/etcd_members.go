package executor

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/etcd"
	"github.com/etcdmember/kubectl-etcdmember/internal/inspect/live"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

const (
	// moveTimeout is the timeout for a leadership transfer. etcd waits for the transfer for up to one election timeout.
	moveTimeout = 10 * time.Second
	// defragmentTimeout is how long to wait for the response to a defragmentation request. After the timeout, etcd continues to defragment
	// and remains unresponsive. The member's next status shows the result.
	defragmentTimeout = 15 * time.Second
)

// etcdActuator makes the calls that need only etcd's API.
type etcdActuator struct {
	connect Connector
}

// Connector returns a client of one member.
type Connector func(context.Context, *model.Cluster, *model.Member) (*live.MemberClient, error)

// member finds a member of a cluster.
func (h *etcdActuator) member(c *model.Cluster, name string) (*model.Member, error) {
	if m := c.Member(name); m != nil {
		return m, nil
	}
	return nil, fmt.Errorf("%s has no member %s", c.Key.Argument(), name)
}

func (h *etcdActuator) moveLeader(ctx context.Context, c *model.Cluster, from, to string) error {
	leader, err := h.member(c, from)
	if err != nil {
		return err
	}
	transferee, err := h.member(c, to)
	if err != nil {
		return err
	}
	id, err := etcd.ParseID(transferee.ID.Or(""))
	if err != nil {
		return fmt.Errorf("moving the leader to %s: %w", to, err)
	}
	ctx, cancel := context.WithTimeout(ctx, moveTimeout)
	defer cancel()
	client, err := h.connect(ctx, c, leader)
	if err != nil {
		return err
	}
	defer client.Close()
	if err := client.MoveLeader(ctx, id); err != nil && !etcd.IsNotLeader(err) { // The next pass finds the current leader.
		return err
	}
	return nil
}

func (h *etcdActuator) defragment(ctx context.Context, c *model.Cluster, name, id string) error {
	m, err := h.member(c, name)
	if err != nil {
		return err
	}
	if m.ID.Or("") != id {
		return fmt.Errorf("member %s has ID %s now, and not %s", name, m.ID.Or("another"), id)
	}
	client, err := h.connect(ctx, c, m)
	if err != nil {
		return err
	}
	defer client.Close()
	switch err := client.Defragment(ctx, defragmentTimeout); {
	case err == nil, etcd.IsNotAnswering(err):
		return nil
	case ctx.Err() != nil, etcd.IsPermissionDenied(err), errors.Is(err, etcd.ErrOtherMember):
		return err
	default:
		return defragmentationError{err}
	}
}
