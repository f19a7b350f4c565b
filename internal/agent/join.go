package agent

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/agent/volumerecord"
	"github.com/etcdmember/kubectl-etcdmember/internal/data/datadir"
	"github.com/etcdmember/kubectl-etcdmember/internal/etcd"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety/memberchange"
)

// joiner changes the cluster's membership for this member before etcd starts.
type joiner struct {
	*localMember
	// dispute is the result of the last comparison of the voters' hashes.
	dispute        error
	compareAgainAt time.Time
}

// add adds this member as a learner, and remembers its ID.
func (j *joiner) add(ctx context.Context, s *startupState, waiting string) error {
	if err := j.checkSource(ctx, s); err != nil {
		return err
	}
	// A preStop hook runs before the agent gets a signal, and may have removed the member permanently. If the pod cannot be read, the
	// member joins.
	read, cancel := context.WithTimeout(ctx, callTimeout)
	defer cancel()
	if pod, err := j.api.GetPod(read, j.pod); err == nil && pod.DeletionTimestamp != nil {
		return errors.New("this member does not join, because its pod is being deleted. Joining would leave a learner without a pod")
	}
	return j.change(s, waiting, "Joining as a learner", func(via []string) error {
		return memberchange.AddThroughAnyVoter(via, etcd.IsReconfigurationRefused, func(voter string) error {
			return j.onMember(voter, func(c *etcd.Client) error {
				m, err := c.AddLearner(ctx, j.command.AdvertisePeers)
				if err != nil {
					return err
				}
				return j.record.change(func(r *volumerecord.Record) { r.Joining = volumerecord.IDOf(m.ID) })
			})
		})
	})
}

// remove removes this member's old entry from the member list after the data was lost.
func (j *joiner) remove(ctx context.Context, s *startupState, id etcd.ID, waiting string) error {
	if err := j.checkSource(ctx, s); err != nil {
		return err
	}
	if err := j.checkRemoval(ctx, s.cluster, id); err != nil {
		s.cluster = nil
		return err
	}
	return j.change(s, waiting, "Removing this member's old entry", func(via []string) error {
		// A refused removal may protect quorum, so no other voter is tried.
		err := j.onMember(via[0], func(c *etcd.Client) error { return c.RemoveMember(ctx, id) })
		if etcd.IsMemberNotFound(err) {
			return nil
		}
		return err
	})
}

// update writes this member's current peer URLs to the member list.
func (j *joiner) update(ctx context.Context, s *startupState, id etcd.ID, waiting string) error {
	if slices.ContainsFunc(s.cluster.members, func(m etcd.Member) bool { return m.ID == id && !j.canAdvertise(ctx, m) }) {
		return nil // memberSyncer tries again
	}
	return j.change(s, waiting, "Updating this member's peer URLs", func(via []string) error {
		return j.onMember(via[0], func(c *etcd.Client) error { return c.UpdateMember(ctx, id, j.command.AdvertisePeers) })
	})
}

// checkRemoval returns an error if the entry with this ID must not be removed. If a member with the ID is running, the entry belongs to
// another pod, and two pods cannot be the same member.
func (j *joiner) checkRemoval(ctx context.Context, c *cluster, id etcd.ID) error {
	var old etcd.Member
	if i := slices.IndexFunc(c.members, func(m etcd.Member) bool { return m.ID == id }); i >= 0 {
		old = c.members[i]
	}
	at := slices.IndexFunc(old.ClientURLs, func(u string) bool {
		a := j.finder.query(ctx, u)
		return a.status != nil && a.status.MemberID == id
	})
	err := memberchange.Removal{Runs: at >= 0, QuorumWithout: c.confirmed}.Check()
	if errors.Is(err, memberchange.ErrRuns) {
		return fmt.Errorf("member %s (%s) has this member's name or peer URL and runs at %s: two pods can't be one member", id, old.Name, old.ClientURLs[at])
	}
	return err
}

// change lets call change the membership through the members that have just confirmed the member list, starting with the leader. Whatever the
// result, the list is read again afterwards. waiting is the current reason for waiting, and prevents repeated log lines, because etcd may refuse a
// change for as long as another member is down.
func (j *joiner) change(s *startupState, waiting, what string, call func(via []string) error) error {
	doing := strings.ToLower(what[:1]) + what[1:]
	via := s.cluster.via
	s.cluster = nil
	// The agent must be able to record the change, and the data directory must not have changed since the decision.
	if err := j.record.file.Writable(); err != nil {
		return fmt.Errorf("%s: %w", doing, err)
	}
	if contents, err := datadir.Look(j.command.Paths()); err != nil || contents != *s.contents {
		s.contents = nil
		return err
	}
	if len(via) == 0 {
		return fmt.Errorf("%s: no known member can change the membership", doing)
	}
	if !strings.HasPrefix(waiting, doing+": ") {
		j.log.Info(what, "via", via[0])
	}
	j.core.setDown(doing, time.Now())
	if err := call(via); err != nil {
		return fmt.Errorf("%s: %w", doing, err)
	}
	return nil
}

// onMember connects to a member's client URL, and passes the client to call.
func (j *joiner) onMember(url string, call func(*etcd.Client) error) error {
	client, err := j.finder.client(url)
	if err != nil {
		return err
	}
	defer client.Close()
	return call(client)
}
