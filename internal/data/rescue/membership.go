package rescue

import (
	"context"
	"encoding/json"
	"errors"
	"maps"
	"path"
	"slices"
	"strconv"
	"strings"

	"go.etcd.io/bbolt"
	bolterrors "go.etcd.io/bbolt/errors"
	"go.etcd.io/raft/v3/raftpb"
	"google.golang.org/protobuf/proto"

	"github.com/etcdmember/kubectl-etcdmember/internal/data/backend"
	"github.com/etcdmember/kubectl-etcdmember/internal/data/raftlog"
	"github.com/etcdmember/kubectl-etcdmember/internal/etcd"
)

// member is the JSON form of etcd's membership.Member, which membership changes also use.
type member struct {
	ID         uint64   `json:"id"`
	PeerURLs   []string `json:"peerURLs"`
	IsLearner  bool     `json:"isLearner,omitempty"`
	Name       string   `json:"name,omitempty"`
	ClientURLs []string `json:"clientURLs,omitempty"`
}

// membership is the cluster's member list, which is kept out of a replay. No cluster starts with this list. A restore uses the list to
// identify the cluster and the members' peer URLs.
type membership struct {
	members   map[string]*member
	removed   []string
	confState []byte
}

func idKey(id uint64) string { return strconv.FormatUint(id, 16) }

func (m *membership) read(tx *bbolt.Tx) (err error) {
	m.members, m.confState = map[string]*member{}, get(tx, backend.BucketMeta, keyConfState)
	if b := tx.Bucket([]byte(backend.BucketMembers)); b != nil {
		err = b.ForEach(func(id, value []byte) error {
			m.members[string(id)] = &member{}
			return json.Unmarshal(value, m.members[string(id)])
		})
	}
	if b := tx.Bucket([]byte(backend.BucketRemoved)); b != nil && err == nil {
		err = b.ForEach(func(id, _ []byte) error {
			m.removed = append(m.removed, string(id))
			return nil
		})
	}
	return err
}

func clearMembers(tx *bbolt.Tx) error {
	for _, name := range []string{backend.BucketMembers, backend.BucketRemoved} {
		if err := tx.DeleteBucket([]byte(name)); err != nil && !errors.Is(err, bolterrors.ErrBucketNotFound) {
			return err
		}
		if _, err := tx.CreateBucket([]byte(name)); err != nil {
			return err
		}
	}
	return nil
}

// Members returns the members that the result lists, sorted by ID.
func (p *Plan) Members(ctx context.Context) (all []etcd.Member, err error) {
	m := &membership{members: map[string]*member{}}
	for _, one := range p.Base.Members {
		m.members[idKey(uint64(one.ID))] = &member{ID: uint64(one.ID), PeerURLs: one.PeerURLs, IsLearner: one.Learner, Name: one.Name}
	}
	for _, id := range p.Base.Removed {
		m.removed = append(m.removed, idKey(uint64(id)))
	}
	err = p.data.Log.Each(ctx, p.Base.ConsistentIndex+1, p.Last, func(e *raftpb.Entry) error {
		m.apply(e)
		return nil
	})
	for _, id := range slices.Sorted(maps.Keys(m.members)) {
		one := m.members[id]
		all = append(all, etcd.Member{ID: etcd.ID(one.ID), Name: one.Name, PeerURLs: one.PeerURLs, Learner: one.IsLearner})
	}
	return all, err
}

// putBack replaces the replay's temporary membership with the cluster's membership.
func (m *membership) putBack(tx *bbolt.Tx) error {
	err := errors.Join(clearMembers(tx), put(tx, backend.BucketMeta, keyConfState, m.confState))
	for id, one := range m.members {
		value, invalid := json.Marshal(one)
		err = errors.Join(err, invalid, put(tx, backend.BucketMembers, id, value))
	}
	for _, id := range m.removed {
		err = errors.Join(err, put(tx, backend.BucketRemoved, id, []byte("removed")))
	}
	return err
}

// apply follows an entry that changes the membership, or publishes a member's name.
func (m *membership) apply(e *raftpb.Entry) {
	var change raftpb.ConfChange
	if e.GetType() == raftpb.EntryConfChange && proto.Unmarshal(e.GetData(), &change) == nil {
		m.change(&change)
	} else if set := requestOf(e).GetClusterMemberAttrSet(); set != nil {
		if one := m.members[idKey(set.GetMember_ID())]; one != nil {
			one.Name, one.ClientURLs = set.GetMemberAttributes().GetName(), set.GetMemberAttributes().GetClientUrls()
		}
	} else if key, value := raftlog.V2Write(e.GetData()); strings.HasPrefix(key, "/0/members/") {
		if one := m.members[path.Base(path.Dir(key))]; one != nil {
			_ = json.Unmarshal([]byte(value), one) // Without a name, a restore uses the URLs.
		}
	}
}

func (m *membership) change(c *raftpb.ConfChange) {
	id := idKey(c.GetNodeId())
	var to struct {
		member
		IsPromote bool `json:"isPromote"`
	}
	_ = json.Unmarshal(c.GetContext(), &to) // A removal has no context.
	taken := slices.Contains(m.removed, id)
	for other, one := range m.members {
		taken = taken || (other != id && slices.ContainsFunc(one.PeerURLs, func(u string) bool { return slices.Contains(to.PeerURLs, u) }))
	}
	switch one := m.members[id]; {
	case taken: // etcd has rejected the change.
	case one != nil && c.GetType() == raftpb.ConfChangeRemoveNode:
		delete(m.members, id)
		m.removed = append(m.removed, id)
	case one != nil && c.GetType() == raftpb.ConfChangeUpdateNode:
		one.PeerURLs = to.PeerURLs
	case one != nil:
		one.IsLearner = one.IsLearner && !to.IsPromote
	case len(to.PeerURLs) > 0 && c.GetType() != raftpb.ConfChangeUpdateNode:
		m.members[id] = &to.member
	}
}
