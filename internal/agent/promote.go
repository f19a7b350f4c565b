package agent

import (
	"context"
	"errors"
	"fmt"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/wait"

	"github.com/etcdmember/kubectl-etcdmember/internal/etcd"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety/memberchange"
	"github.com/etcdmember/kubectl-etcdmember/internal/util/sleep"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// promote makes this learner a voter once it has caught up.
func (c *memberSyncer) promote(ctx context.Context, own *etcd.Status, check *check) error {
	others := c.peers.find(ctx, check)
	if !others.confirmed {
		return errors.New(others.whyUnconfirmed)
	}
	p := memberchange.Promotion{LearnerCluster: own.ClusterID.String(), Cluster: others.clusterID.String(), Applied: own.RaftAppliedIndex}
	if err := p.Check(); err != nil { // check first, because the leader may belong to another cluster
		return err
	}
	leader, err := c.finder.client(others.via[0])
	if err != nil {
		return err
	}
	defer leader.Close()
	before, err := leader.Status(ctx)
	if err != nil {
		return err
	}
	if !before.IsLeader() {
		return fmt.Errorf("the leader %s can't be reached", before.Leader)
	}
	p.Committed = before.RaftIndex
	if promoted, err := c.catchUp(ctx, &p); promoted || err != nil {
		return err
	}
	if err := p.Check(); err != nil {
		return err
	}
	c.log.Info("Promoting this learner, which has caught up", "leader", before.MemberID, "committed", before.RaftIndex)
	if err := leader.PromoteMember(ctx, own.MemberID); err != nil && !etcd.IsNotLearner(err) {
		return err
	}
	return nil
}

// catchUp waits until the learner has caught up or stops making progress. It returns true if the learner was promoted in the meantime.
func (c *memberSyncer) catchUp(ctx context.Context, p *memberchange.Promotion) (promoted bool, err error) {
	for !p.CaughtUp() {
		if !sleep.For(ctx, 50*time.Millisecond) {
			return false, ctx.Err()
		}
		now, err := c.etcd.Status(ctx)
		if err != nil {
			return false, err
		}
		if !now.Learner {
			return true, nil
		}
		if now.RaftAppliedIndex == p.Applied {
			break
		}
		p.Applied = now.RaftAppliedIndex
	}
	return false, nil
}

// awaitPromotion waits up to one second for this member to apply the promotion. The leader applies the promotion first.
func (c *memberSyncer) awaitPromotion(ctx context.Context) {
	_ = wait.PollUntilContextTimeout(ctx, 50*time.Millisecond, time.Second, true, func(ctx context.Context) (bool, error) {
		s, err := c.etcd.Status(ctx)
		return err == nil && !s.Learner, err
	})
}

// finishRestoration marks a running restoration as succeeded, because a learner that has become a voter has all data.
func (c *memberSyncer) finishRestoration() {
	if r := c.core.facts().LastRestoration; r == nil || r.Status != v1alpha1.OutcomeInProgress {
		return
	}
	at := metav1.NewTime(time.Now().UTC().Truncate(time.Second))
	c.core.amend(time.Now(), func(s *v1alpha1.EtcdMemberStatus) {
		r := s.LastRestoration.DeepCopy()
		r.Status, r.Reason, r.Message, r.EndTime = v1alpha1.OutcomeSucceeded, v1alpha1.ReasonPromotedAsVotingMember, "copied from the leader", &at
		s.LastRestoration = r
	})
}
