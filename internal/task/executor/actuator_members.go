package executor

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/inspect/live"
	"github.com/etcdmember/kubectl-etcdmember/pkg/etcd"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

const (
	// moveTimeout is for a change of leader: etcd waits for it up to its election timeout.
	moveTimeout = 10 * time.Second
	// defragmentTimeout is how long to wait for the answer to a defragmentation. etcd continues after that, and answers nothing
	// meanwhile. The member's next status shows the result.
	defragmentTimeout = 15 * time.Second
	// compareTimeout is for reading whole databases.
	compareTimeout = 2 * time.Minute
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
	if err := client.MoveLeader(ctx, id); err != nil && !etcd.IsNotLeader(err) { // the next pass sees who leads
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

func (h *clusterActuator) hash(ctx context.Context, c *model.Cluster) (dataHashes, error) {
	for i := range c.Members {
		// Without this check the others would read their whole databases in vain, again and again.
		if m := &c.Members[i]; !m.NoPod && !m.Live.Value.Serves {
			return dataHashes{}, fmt.Errorf("comparing the members' data: %s does not serve: %s", m.Name, cmp.Or(m.Live.Value.Err, m.Live.Value.ServeErr, "it is a learner"))
		}
	}
	fresh, err := h.cluster(ctx, c.Key)
	if err != nil {
		return dataHashes{}, err
	}
	fresh.Members = slices.DeleteFunc(fresh.Members, func(m model.Member) bool { return c.Member(m.Name) == nil })
	ctx, cancel := context.WithTimeout(ctx, 2*compareTimeout)
	defer cancel()
	if err := h.hashes.Ask(ctx, []*model.Cluster{fresh}); err != nil {
		return dataHashes{}, err
	}
	return reportedHashes(fresh)
}

// reportedHashes returns the hashes that a cluster's members have reported, if they can be compared.
func reportedHashes(c *model.Cluster) (dataHashes, error) {
	var first *model.Hash
	all, of := map[string]string{}, ""
	for i := range c.Members {
		m := &c.Members[i]
		h := m.Live.Value.Hash
		switch {
		case m.NoPod:
			continue
		case h == nil:
			return dataHashes{}, fmt.Errorf("comparing the members' data: %s reports no hash: %s", m.Name, cmp.Or(m.Live.Value.HashErr, m.Live.Value.Err))
		case first == nil:
			first, of = h, m.Name
		case h.Revision != first.Revision || h.CompactRevision != first.CompactRevision:
			return dataHashes{}, fmt.Errorf("comparing the members' data: %s has hashed revision %d compacted at %d, and %s revision %d compacted at %d: "+
				"a compaction may be in progress", of, first.Revision, first.CompactRevision, m.Name, h.Revision, h.CompactRevision)
		}
		all[m.Name] = fmt.Sprintf("%08x", h.Hash)
	}
	if first == nil {
		return dataHashes{}, fmt.Errorf("comparing the members' data: no member reports a hash")
	}
	return dataHashes{revision: first.Revision, of: all}, nil
}
