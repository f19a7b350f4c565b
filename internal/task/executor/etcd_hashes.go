package executor

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"

	"github.com/etcdmember/kubectl-etcdmember/internal/etcd"
	"github.com/etcdmember/kubectl-etcdmember/internal/member/compare"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/internal/util/plural"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// dataHashes are the hashes of at least one member at one revision.
type dataHashes struct {
	revision int64
	// of has the hash of each member by its name. A member with a damaged database has a value that no other member has.
	of map[string]string
	// damage describes a damaged database. It is empty if none was found.
	damage string
}

func (h dataHashes) members() []string { return slices.Sorted(maps.Keys(h.of)) }

// common returns the hash that all members have, or else says which members differ.
func (h dataHashes) common() (hash, difference string) {
	majority, differing := safety.Sides(h.of, len(h.of), nil)
	switch {
	case h.damage != "":
		return "", h.damage
	case len(differing) == 0:
		return h.of[majority[0]], ""
	case len(majority) == 0:
		return "", fmt.Sprintf("at revision %d the data of %s differs, and no majority agrees", h.revision, plural.Enumerate(differing))
	}
	return "", fmt.Sprintf("at revision %d the data of %s differs from the data of %s", h.revision, plural.Enumerate(differing), plural.Enumerate(majority))
}

func (h *etcdActuator) hash(ctx context.Context, c *model.Cluster, o compare.Options) (dataHashes, error) {
	members := slices.DeleteFunc(slices.Clone(c.Members), func(m model.Member) bool { return m.NoPod })
	for _, m := range members {
		if l := m.Live.Value; !l.Serves {
			// Without this check, the others would send their whole databases in vain, again and again.
			return dataHashes{}, fmt.Errorf("%s does not serve: %s", m.Name, cmp.Or(l.Err, l.ServeErr, "the member is a learner"))
		}
	}
	var clients []*etcd.Client
	for i := range members {
		client, err := h.connect(ctx, c, &members[i])
		if err != nil {
			return dataHashes{}, err
		}
		defer client.Close()
		clients = append(clients, client.Client)
	}
	if len(clients) == 0 {
		return dataHashes{}, fmt.Errorf("no member of %s serves", c.Key.Argument())
	}
	hashes := dataHashes{of: map[string]string{}}
	for i, r := range compare.Hashes(ctx, clients, o) {
		switch name := members[i].Name; {
		case errors.Is(r.Err, compare.ErrOtherFailed):
		case r.Damage() != "":
			hashes.of[name], hashes.damage = "damaged:"+name, fmt.Sprintf("the database of %s is damaged: %s", name, r.Damage())
		case r.Err != nil:
			return dataHashes{}, fmt.Errorf("%s reports no hash: %w", name, r.Err)
		default:
			hashes.of[name], hashes.revision = fmt.Sprintf("%08x", r.Hash.Hash), r.Hash.HashRevision
		}
	}
	return hashes, nil
}
