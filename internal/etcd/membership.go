package etcd

import (
	"context"
	"strings"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
)

// Changes of the member list are raft proposals, so a call that failed or timed out may still take effect. Callers must read the member
// list afterwards, and treat an existing change as done.

// CheckRoot fails unless the client may change the member list. That requires the role root if authentication is enabled. CheckRoot changes
// nothing.
func (c *Client) CheckRoot(ctx context.Context) error {
	_, err := callWithin(ctx, c, changeTimeout, "a request that needs the role root", pb.NewAuthClient(c.conn).RoleList, &pb.AuthRoleListRequest{})
	return err
}

// AddLearner adds and returns a member that does not vote. The member gets a new ID, and has no name until its first start. See
// IsReconfigurationRefused and IsMemberExists.
func (c *Client) AddLearner(ctx context.Context, peerURLs []string) (Member, error) {
	r, err := callWithin(ctx, c, changeTimeout, "adding a learner at "+strings.Join(peerURLs, " and "), c.cluster.MemberAdd,
		&pb.MemberAddRequest{PeerURLs: peerURLs, IsLearner: true})
	if err != nil {
		return Member{}, err
	}
	m := r.GetMember()
	return Member{ID: ID(m.GetID()), Name: m.GetName(), PeerURLs: m.GetPeerURLs(), ClientURLs: m.GetClientURLs(), Learner: m.GetIsLearner()}, nil
}

// RemoveMember removes a member permanently. The ID can never be used again. See IsMemberNotFound and IsReconfigurationRefused.
func (c *Client) RemoveMember(ctx context.Context, id ID) error {
	_, err := callWithin(ctx, c, changeTimeout, "the removal of member "+id.String(), c.cluster.MemberRemove, &pb.MemberRemoveRequest{ID: uint64(id)})
	return err
}

// PromoteMember makes a learner a voter. Send the call to the leader, because a forwarded call fails with authentication before 3.5.28 and
// 3.6.6 (etcd#20874). etcd requires only that the learner has nine tenths of the leader's log (EtcdServer.isLearnerReady). Callers that
// need more must check the learner first. See IsLearnerNotReady, IsNotLearner and IsReconfigurationRefused.
func (c *Client) PromoteMember(ctx context.Context, id ID) error {
	_, err := callWithin(ctx, c, changeTimeout, "the promotion of learner "+id.String(), c.cluster.MemberPromote, &pb.MemberPromoteRequest{ID: uint64(id)})
	return err
}

// UpdateMember changes the peer URLs of a voter. Do not call UpdateMember for a learner. Before 3.5.31 and 3.6.12, the member list would
// then show a voter, while raft still has a learner (etcd#21694).
func (c *Client) UpdateMember(ctx context.Context, id ID, peerURLs []string) error {
	_, err := callWithin(ctx, c, changeTimeout, "new peer URLs of member "+id.String(), c.cluster.MemberUpdate,
		&pb.MemberUpdateRequest{ID: uint64(id), PeerURLs: peerURLs})
	return err
}
