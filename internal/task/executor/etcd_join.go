package executor

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/util/wait"

	"github.com/etcdmember/kubectl-etcdmember/internal/etcd"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety/memberchange"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// onMember connects to the named member, and passes the client to call.
func (h *etcdActuator) onMember(ctx context.Context, c *model.Cluster, name string, call func(*etcd.Client) error) error {
	if name == "" {
		return errors.New("the leader is unknown")
	}
	m, err := h.member(c, name)
	if err != nil {
		return err
	}
	client, err := h.connect(ctx, c, m)
	if err != nil {
		return err
	}
	defer client.Close()
	return call(client.Client)
}

func (h *etcdActuator) checkRoot(ctx context.Context, c *model.Cluster, leader string) error {
	return h.onMember(ctx, c, leader, func(client *etcd.Client) error { return client.CheckRoot(ctx) })
}

func (h *etcdActuator) removeMember(ctx context.Context, c *model.Cluster, leader, id string) error {
	member, err := etcd.ParseID(id)
	if err != nil {
		return fmt.Errorf("removing a member: %w", err)
	}
	return h.onMember(ctx, c, leader, func(client *etcd.Client) error {
		if err := client.RemoveMember(ctx, member); !etcd.IsMemberNotFound(err) {
			return err
		}
		return nil
	})
}

// addLearner adds a member as a learner. It does nothing if the leader's member list fails a precondition, for example because an earlier
// call has added the learner. The next pass observes that state.
func (h *etcdActuator) addLearner(ctx context.Context, c *model.Cluster, leader, member string, peerURLs []string) error {
	return memberchange.AddThroughAnyVoter(listServingFromLeader(c, leader, member), etcd.IsReconfigurationRefused, func(voter string) error {
		return h.onMember(ctx, c, voter, func(client *etcd.Client) error {
			if obstacle, _ := memberchange.CheckAdd(c.Member(leader).Live.Value.List, member, peerURLs); obstacle != memberchange.NoObstacle {
				return nil
			}
			if _, err := client.AddLearner(ctx, peerURLs); !etcd.IsMemberExists(err) {
				return err
			}
			return nil
		})
	})
}

// listServingFromLeader returns the leader, followed by the other members that serve. The learner is left out.
func listServingFromLeader(c *model.Cluster, leader, learner string) []string {
	names := []string{leader}
	for i := range c.Members {
		if m := &c.Members[i]; m.Name != leader && m.Name != learner && m.Live.Value.Serves {
			names = append(names, m.Name)
		}
	}
	return names
}

// advanceLogForSilentMember lists the alarms if a member runs but does not serve. That request appends a log entry, and changes no key. After
// receiving the leader's database, etcd 3.6 and 3.7 do not respond until one more entry arrives. An idle cluster would never send that entry.
func (h *etcdActuator) advanceLogForSilentMember(ctx context.Context, c *model.Cluster) {
	isSilent := func(m model.Member) bool { return m.PodState.Value.Etcd.State == "Running" && !m.Live.Value.Serves }
	serving := slices.IndexFunc(c.Members, func(m model.Member) bool { return m.Live.Value.Serves })
	if serving >= 0 && slices.ContainsFunc(c.Members, isSilent) {
		// The next pass tries again.
		_ = h.onMember(ctx, c, c.Members[serving].Name, func(client *etcd.Client) error { return client.GrowLog(ctx, 1) })
	}
}

// catchUpWithin is how long one call of promote waits for the learner. Under load, a learner is always slightly behind.
const catchUpWithin = 2 * time.Second

// promote makes a learner a voter, if the learner has caught up. If the learner did not respond when the step was chosen, only the leader checks that.
func (h *etcdActuator) promote(ctx context.Context, c *model.Cluster, leader, learner, id string) error {
	member, err := etcd.ParseID(id)
	if err != nil {
		return fmt.Errorf("promoting a learner: %w", err)
	}
	return h.onMember(ctx, c, leader, func(client *etcd.Client) error {
		before, err := client.Status(ctx)
		if err != nil || !before.IsLeader() {
			return err // The next pass finds the current leader.
		}
		if m := c.Member(learner); m == nil || m.Live.Value.Err == "" {
			if caughtUp, err := h.awaitCatchUp(ctx, c, learner, member, before); !caughtUp {
				return err
			}
		}
		if err := client.PromoteMember(ctx, member); !etcd.IsNotLearner(err) && !etcd.IsLearnerNotReady(err) {
			return err
		}
		return nil
	})
}

// awaitCatchUp reports whether the learner has the ID, and has applied everything that is committed according to the leader's status.
func (h *etcdActuator) awaitCatchUp(ctx context.Context, c *model.Cluster, learner string, id etcd.ID, leader *etcd.Status) (bool, error) {
	p, now := memberchange.Promotion{Cluster: leader.ClusterID.String(), Committed: leader.RaftIndex}, &etcd.Status{}
	err := h.onMember(ctx, c, learner, func(own *etcd.Client) error {
		return wait.PollUntilContextTimeout(ctx, afterStep, catchUpWithin, true, func(context.Context) (done bool, err error) {
			if now, err = own.Status(ctx); err == nil {
				p.LearnerCluster, p.Applied = now.ClusterID.String(), now.RaftAppliedIndex
			}
			return p.CaughtUp(), err
		})
	})
	if otherMember := err == nil && now.MemberID != id; otherMember || wait.Interrupted(err) {
		return false, ctx.Err()
	}
	err = cmp.Or(err, p.Check())
	return err == nil, err
}
