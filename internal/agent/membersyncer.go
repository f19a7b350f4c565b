package agent

import (
	"context"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/agent/volumerecord"
	"github.com/etcdmember/kubectl-etcdmember/internal/etcd"
	"github.com/etcdmember/kubectl-etcdmember/internal/member/lifecycle"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// memberSyncer works while etcd is running. It promotes a learner, and keeps the record and the peer URLs up to date.
type memberSyncer struct {
	*localMember
	etcd   *etcd.Client
	volume *volumeGuard
	peers  *peers
	// promoted is signalled after the promotion.
	promoted chan<- struct{}
	// membersAt is when the membership was last recorded.
	membersAt time.Time
	// advancedAt is when advanceLog last ran.
	advancedAt time.Time
}

// sync performs the work that is due. check is the validation result for the data that etcd was started with, and may be nil.
func (c *memberSyncer) sync(ctx context.Context, check *check) {
	status, err := c.etcd.Status(ctx)
	if etcd.IsLearnerLogin(err) && c.peers.find(ctx, check).confirmed { // The finder has learned where to log in.
		status, err = c.etcd.Status(ctx)
	}
	if err != nil && !c.core.hasRespondedSinceStart() && due(&c.advancedAt, recheckInterval) {
		c.advanceLog(ctx, check)
	}
	if err != nil || c.core.checkIdentity(status) != nil {
		return
	}
	c.updateMarker(ctx, status)
	if status.Learner {
		// The learner may be promoted before the observer's next poll.
		c.core.recordStage(lifecycle.Learner, time.Now())
		if err := c.promote(ctx, status, check); err != nil {
			why := err.Error()
			c.core.setUnpromoted(why)
			c.log.V(1).Info("Not promoted yet", "why", why)
		} else {
			c.awaitPromotion(ctx)
			signal(c.promoted)
		}
		return
	}
	c.finishRestoration()
	if due(&c.membersAt, membersEvery) {
		if err := c.recordMembers(ctx, status.MemberID); err != nil {
			c.membersAt = time.Time{}
		}
	}
}

// advanceLog makes the other members append a log entry that changes no key. After receiving the leader's database, etcd 3.6 and 3.7 do not
// respond until one more entry arrives. An idle cluster would never send that entry.
func (c *memberSyncer) advanceLog(ctx context.Context, check *check) {
	others := c.peers.find(ctx, check)
	if !others.confirmed {
		return
	}
	if client, err := c.finder.client(others.via[0]); err == nil {
		defer client.Close()
		_ = client.GrowLog(ctx, 1) // The next sync tries again.
	}
}

// updateMarker records whose volume this is, and that the member has entered its cluster.
func (c *memberSyncer) updateMarker(ctx context.Context, status *etcd.Status) {
	object, _ := c.core.seen()
	expected := c.volume.expected(object)
	expected.ClusterID = volumerecord.IDOf(status.ClusterID)
	rec := c.record.get()
	spent := rec.Spent
	if object != nil && spent != object.Annotations[v1alpha1.AnnotationAcceptVolume] && c.hasCaughtUp(ctx, status, &object.Status) {
		// The data has caught up with the published status, so the annotation has served its purpose.
		spent = object.Annotations[v1alpha1.AnnotationAcceptVolume]
	}
	if !rec.Stamp(expected) && rec.Joining == "" && rec.Bootstrap == nil && rec.Spent == spent {
		return
	}
	if err := c.record.change(func(r *volumerecord.Record) {
		r.Stamp(expected)
		r.Joining, r.Bootstrap, r.Spent = "", nil, spent
	}); err != nil {
		c.log.Error(err, "Writing the volume's marker")
	}
}

// hasCaughtUp reports whether the log on the volume has reached the published raft index. See core.logged.
func (c *memberSyncer) hasCaughtUp(ctx context.Context, status *etcd.Status, published *v1alpha1.EtcdMemberStatus) bool {
	if published.ID != volumerecord.IDOf(status.MemberID) || published.Raft == nil || signed(status.RaftIndex) < published.Raft.Index {
		return false
	}
	_, err := c.etcd.LinearizableRead(ctx)
	return err == nil
}

// recordMembers records the other members' URLs, for a start without the API server. It also updates this member's peer URLs in the member
// list.
func (c *memberSyncer) recordMembers(ctx context.Context, own etcd.ID) error {
	_, members, err := c.etcd.MemberList(ctx, etcd.Linearizable)
	if err != nil {
		return err
	}
	others := map[string][]string{}
	for _, m := range members {
		if m.ID != own && m.Name != "" && len(m.ClientURLs) > 0 {
			others[m.Name] = m.ClientURLs
		}
		if m.ID == own && !sameURLs(m.PeerURLs, c.command.AdvertisePeers) && c.canAdvertise(ctx, m) {
			c.log.Info("Updating this member's peer URLs", "from", m.PeerURLs, "to", c.command.AdvertisePeers)
			if err = c.etcd.UpdateMember(ctx, m.ID, c.command.AdvertisePeers); err != nil {
				c.log.Error(err, "Updating this member's peer URLs")
			}
		}
	}
	if err := c.record.change(func(r *volumerecord.Record) { r.Members = others }); err != nil {
		c.log.Error(err, "Recording the other members' URLs")
	}
	return err
}
