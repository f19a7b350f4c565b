package rescue

import (
	"encoding/json"
	"errors"
	"path"
	"slices"
	"strconv"
	"strings"

	"go.etcd.io/bbolt"
	"go.etcd.io/raft/v3/raftpb"
	"google.golang.org/protobuf/proto"

	"github.com/etcdmember/kubectl-etcdmember/internal/data/raftlog"
)

// member is the JSON of etcd's membership.Member, and of a change of it.
type member struct {
	ID         uint64   `json:"id"`
	PeerURLs   []string `json:"peerURLs"`
	IsLearner  bool     `json:"isLearner,omitempty"`
	Name       string   `json:"name,omitempty"`
	ClientURLs []string `json:"clientURLs,omitempty"`
}

// membership is kept out of a replay. No cluster starts with it, but a restore tells by it whose data it is, and which peer URLs the members had.
type membership struct {
	members   map[string]*member
	removed   []string
	confState []byte
}

func idKey(id uint64) string { return strconv.FormatUint(id, 16) }

// takeOut reads the membership of a database, and deletes it there.
func (m *membership) takeOut(tx *bbolt.Tx) error {
	m.members, m.confState = map[string]*member{}, get(tx, bucketMeta, keyConfState)
	return errors.Join(
		drain(tx, bucketMembers, func(id, value []byte) error {
			m.members[string(id)] = &member{}
			return json.Unmarshal(value, m.members[string(id)])
		}),
		drain(tx, bucketRemoved, func(id, _ []byte) error {
			m.removed = append(m.removed, string(id))
			return nil
		}))
}

// drain visits the elements of a bucket, and leaves it empty.
func drain(tx *bbolt.Tx, name string, visit func(key, value []byte) error) error {
	if b := tx.Bucket([]byte(name)); b != nil {
		if err := errors.Join(b.ForEach(visit), tx.DeleteBucket([]byte(name))); err != nil {
			return err
		}
	}
	_, err := tx.CreateBucket([]byte(name))
	return err
}

// putBack replaces the membership of the replay.
func (m *membership) putBack(tx *bbolt.Tx) error {
	err := errors.Join(new(membership).takeOut(tx), put(tx, bucketMeta, keyConfState, m.confState))
	for id, one := range m.members {
		value, invalid := json.Marshal(one)
		err = errors.Join(err, invalid, put(tx, bucketMembers, id, value))
	}
	for _, id := range m.removed {
		err = errors.Join(err, put(tx, bucketRemoved, id, []byte("removed")))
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
			_ = json.Unmarshal([]byte(value), one) // without a name a restore goes by the URLs
		}
	}
}

func (m *membership) change(c *raftpb.ConfChange) {
	id := idKey(c.GetNodeId())
	var to struct {
		member
		IsPromote bool `json:"isPromote"`
	}
	_ = json.Unmarshal(c.GetContext(), &to) // a removal has none
	taken := slices.Contains(m.removed, id)
	for other, one := range m.members {
		taken = taken || (other != id && slices.ContainsFunc(one.PeerURLs, func(u string) bool { return slices.Contains(to.PeerURLs, u) }))
	}
	switch one := m.members[id]; {
	case taken: // etcd has rejected it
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
