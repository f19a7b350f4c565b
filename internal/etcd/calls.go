package etcd

import (
	"cmp"
	"context"
	"slices"
	"strings"
	"time"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
)

// Header identifies the responding member and its state.
type Header struct {
	// ClusterID and MemberID identify the responding member.
	ClusterID, MemberID ID
	// Revision is the store's revision on the member.
	Revision int64
	// RaftTerm is the raft term that the member is in.
	RaftTerm uint64
}

func headerOf(h *pb.ResponseHeader) Header {
	return Header{ClusterID: ID(h.GetClusterId()), MemberID: ID(h.GetMemberId()), Revision: h.GetRevision(), RaftTerm: h.GetRaftTerm()}
}

// Status is a member's own status. Reporting the status needs no quorum and no disk write. However, a member that has just started does not
// respond to any call until a quorum has confirmed its name and URLs (EtcdServer.ReadyNotify).
type Status struct {
	Header
	// Version is the version of the running binary, for example 3.7.3.
	Version string
	// StorageVersion is the version of the database's format, such as 3.6.0. It is empty if unknown, as for members before 3.6.
	StorageVersion string
	// Downgrade is the target version of an enabled downgrade. It is empty if no downgrade is enabled, and for members before 3.6.
	Downgrade string
	// Leader is the leader that this member knows, or 0 if the member knows no leader.
	Leader ID
	// Learner is true if the member does not vote.
	Learner bool
	// DBSize is the size of the database file in bytes. DBSizeInUse excludes the free pages.
	DBSize, DBSizeInUse int64
	// DBSizeQuota is the size in bytes at which the member raises NOSPACE. It is 0 if unknown, as for members before 3.6. See
	// Client.MetricsQuota.
	DBSizeQuota int64
	// RaftIndex is the member's commit index. RaftAppliedIndex is the last applied entry. Neither advances while the member is disconnected
	// from its peers.
	RaftIndex, RaftAppliedIndex uint64
	// Alarms are the alarms of all members. See OwnAlarms.
	Alarms []Alarm
	// Errors has the member's other errors, for example "etcdserver: no leader".
	Errors []string
}

// IsLeader reports whether the member considers itself the leader.
func (s *Status) IsLeader() bool { return s.Leader != 0 && s.Leader == s.MemberID }

// Status requests the member's status. With authentication, members from 3.5.28 to 3.5.31 and from 3.6.0 to 3.6.11 respond only to root.
// See IsPermissionDenied.
func (c *Client) Status(ctx context.Context) (*Status, error) {
	r, err := call(ctx, c, "its status", c.maintenance.Status, &pb.StatusRequest{})
	if err != nil {
		return nil, err
	}
	if r.GetHeader().GetMemberId() == 0 {
		return nil, &CallError{Op: "its status", Endpoint: c.endpoint, Err: errNoHeader}
	}
	s := &Status{
		Header:           headerOf(r.GetHeader()),
		Version:          r.GetVersion(),
		Leader:           ID(r.GetLeader()),
		Learner:          r.GetIsLearner(),
		DBSize:           r.GetDbSize(),
		DBSizeInUse:      r.GetDbSizeInUse(),
		DBSizeQuota:      max(r.GetDbSizeQuota(), 0),
		RaftIndex:        r.GetRaftIndex(),
		RaftAppliedIndex: r.GetRaftAppliedIndex(),
	}
	s.StorageVersion = r.GetStorageVersion()
	if d := r.GetDowngradeInfo(); d.GetEnabled() {
		s.Downgrade = d.GetTargetVersion()
	}
	// Before 3.4 only RaftTerm may be set. If both are, they are equal.
	s.RaftTerm = max(s.RaftTerm, r.GetRaftTerm())
	s.Alarms, s.Errors = parseStatusErrors(r.GetErrors())
	return s, nil
}

// Member is an entry of the member list.
type Member struct {
	// ID identifies the member.
	ID ID
	// Name is the member's --name. It is empty until the member has started once.
	Name string
	// PeerURLs are the URLs at which other members connect to this member.
	PeerURLs []string
	// ClientURLs are the URLs that the member advertises to clients. The list is empty until the member has started once.
	ClientURLs []string
	// Learner is true if the member does not vote.
	Learner bool
}

// PeerTLS reports whether all peer URLs use https. The result known is false if there are no peer URLs.
func (m Member) PeerTLS() (enabled, known bool) {
	for _, u := range m.PeerURLs {
		if !strings.HasPrefix(strings.ToLower(u), "https://") {
			return false, true
		}
	}
	return len(m.PeerURLs) > 0, len(m.PeerURLs) > 0
}

// Consistency says whether a member list is the member's or the cluster's.
type Consistency bool

const (
	// Serializable is the member's own list, which may be old. It needs no quorum.
	Serializable Consistency = false
	// Linearizable is the cluster's list. It needs a quorum.
	Linearizable Consistency = true
)

// MemberList returns the members, sorted by ID. A learner refuses the call. See IsNotSupportedForLearner.
func (c *Client) MemberList(ctx context.Context, consistency Consistency) (Header, []Member, error) {
	ctx, cancel := context.WithTimeout(ctx, c.timeout)
	defer cancel()
	if consistency == Linearizable {
		// etcd 3.4 ignores the field Linearizable, and always returns its own list. This read brings that list up to date.
		if _, err := c.LinearizableRead(ctx); err != nil {
			return Header{}, nil, err
		}
	}
	r, err := call(ctx, c, "the member list", c.cluster.MemberList, &pb.MemberListRequest{Linearizable: bool(consistency)})
	if err != nil {
		return Header{}, nil, err
	}
	members := make([]Member, 0, len(r.GetMembers()))
	for _, m := range r.GetMembers() {
		members = append(members, Member{
			ID: ID(m.GetID()), Name: m.GetName(), PeerURLs: m.GetPeerURLs(), ClientURLs: m.GetClientURLs(), Learner: m.GetIsLearner(),
		})
	}
	slices.SortFunc(members, func(a, b Member) int { return cmp.Compare(a.ID, b.ID) })
	return headerOf(r.GetHeader()), members, nil
}

// probeKey is the key of a linearizable read. The key need not exist. The command "etcdctl endpoint health" reads the same key.
var probeKey = []byte("health")

// LinearizableRead succeeds if a quorum has confirmed that the member is up to date. Only a count is transferred. A denied read counts as a
// success with an empty header, because etcd checks permissions after the quorum has confirmed (EtcdServer.Range). LinearizableRead
// therefore never logs in. A learner refuses the call. See IsNotSupportedForLearner.
func (c *Client) LinearizableRead(ctx context.Context) (Header, error) {
	var r *pb.RangeResponse
	err := c.runWithTimeout(ctx, c.timeout, "a linearizable read", func(ctx context.Context) (err error) {
		r, err = c.kv.Range(ctx, &pb.RangeRequest{Key: probeKey, Limit: 1, CountOnly: true})
		return err
	})
	if IsPermissionDenied(err) {
		return Header{}, nil
	}
	if err != nil {
		return Header{}, err
	}
	return headerOf(r.GetHeader()), nil
}

// Hash is a checksum of a member's keys.
type Hash struct {
	Header
	// Hash is the checksum of all revisions from CompactRevision up to HashRevision.
	Hash uint32
	// CompactRevision is the revision of the member's last compaction. Hashes are comparable only if their CompactRevision is equal.
	CompactRevision int64
	// HashRevision is the last hashed revision.
	HashRevision int64
}

// HashKV requests the checksum up to a revision. Revision 0 means the member's newest revision. With authentication, only root may call
// HashKV. See IsCompacted and IsFutureRevision.
//
// Do not call HashKV on a member that has clients. The member serves no read, write or lease renewal until it has read its whole database,
// even if the call is cancelled. With a cold page cache, that takes about a minute for each gigabyte.
func (c *Client) HashKV(ctx context.Context, revision int64) (*Hash, error) {
	r, err := call(ctx, c, "a hash of its keys", c.maintenance.HashKV, &pb.HashKVRequest{Revision: revision})
	if err != nil {
		return nil, err
	}
	h := &Hash{Header: headerOf(r.GetHeader()), Hash: r.GetHash(), CompactRevision: r.GetCompactRevision(), HashRevision: r.GetHashRevision()}
	if h.HashRevision == 0 {
		// Members before 3.6 report the hashed revision only in the header, and only if the newest revision was requested.
		h.HashRevision = cmp.Or(revision, h.Revision)
	}
	return h, nil
}

// MoveLeader moves leadership to the voter with the ID. Only the leader accepts the call. See IsNotLeader.
func (c *Client) MoveLeader(ctx context.Context, to ID) error {
	_, err := call(ctx, c, "handing leadership to "+to.String(), c.maintenance.MoveLeader, &pb.MoveLeaderRequest{TargetID: uint64(to)})
	return err
}

// Defragment rewrites the member's database without its free pages. The member serves no other call meanwhile, for about a second per 100
// MB, and continues if this call times out. The timeout applies only to this call. With authentication, only root may call Defragment.
func (c *Client) Defragment(ctx context.Context, timeout time.Duration) error {
	_, err := callWithin(ctx, c, timeout, "a defragmentation", c.maintenance.Defragment, &pb.DefragmentRequest{})
	return err
}
