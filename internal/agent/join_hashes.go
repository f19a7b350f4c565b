package agent

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"k8s.io/utils/ptr"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/etcd"
	"github.com/etcdmember/kubectl-etcdmember/internal/member/compare"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// comparisonLasts is the minimum time for which the result of a comparison is reused. The voters send their whole databases for a
// comparison, so the result of a slow comparison is reused for longer.
const comparisonLasts = time.Minute

// checkSource enforces rule 22. A learner copies the leader's data, so joining could give a leader with wrong data the majority.
func (j *joiner) checkSource(ctx context.Context, s *startupState) error {
	if s.hasTask && s.cluster.dbSize > safety.LargeDatabase {
		return nil // The task decides when a large database is compared.
	}
	begun := time.Now()
	if begun.After(j.compareAgainAt) {
		noSource := func(m etcd.Member) bool { return m.Learner || overlap(m.PeerURLs, s.peerURLs) }
		j.dispute = j.finder.dispute(ctx, slices.DeleteFunc(slices.Clone(s.cluster.members), noSource))
		j.compareAgainAt = time.Now().Add(max(comparisonLasts, 4*time.Since(begun)))
	}
	if j.dispute == nil && time.Since(begun) < callTimeout {
		return nil
	}
	s.cluster = nil
	return cmp.Or(j.dispute, errors.New("comparing the voters' hashes took long, so the member list is read again"))
}

// dispute returns an error if the voters' data differs, unless a majority has the same data as the leader. Hashes that cannot be compared
// do not block the repair.
func (f *finder) dispute(ctx context.Context, voters []etcd.Member) error {
	var leaders uint32
	var names []string
	votes := map[uint32]int{}
	for i, r := range f.hashes(ctx, voters, 0) {
		switch {
		case r.IsLeader && r.Damage() != "":
			return fmt.Errorf("this member does not copy the data of the leader %s, because %w", voters[i].Name, r.Err)
		case r.Err != nil:
			f.log.Info("A member's keys can't be compared", "member", voters[i].Name, "why", r.Err.Error())
			continue
		case r.IsLeader:
			leaders = r.Hash.Hash
		}
		names = append(names, voters[i].Name)
		votes[r.Hash.Hash]++
	}
	if len(votes) < 2 || votes[leaders] >= model.Quorum(len(voters)) {
		return nil
	}
	return fmt.Errorf("the data of %s differs, and no majority agrees with the leader, so this member does not copy the leader's data. See '%s'",
		strings.Join(names, ", "), advice.Plugin("explain HashesDiffer"))
}

// hashes hashes the keys of other members at a revision, and returns the results in the same order. Revision 0 means the newest one that all have.
func (f *finder) hashes(ctx context.Context, members []etcd.Member, revision int64) []compare.Result {
	results := make([]compare.Result, len(members))
	var clients []*etcd.Client
	var positions []int
	for i, m := range members {
		if isUnstarted(m) {
			results[i].Err = errors.New("the member has not started")
			continue
		}
		client, err := etcd.New(f.config(m.ClientURLs[0]))
		if err != nil {
			results[i].Err = err
			continue
		}
		defer client.Close()
		clients, positions = append(clients, client), append(positions, i)
	}
	for i, r := range compare.Hashes(ctx, clients, compare.Options{Revision: revision, Space: compare.Space{Free: ptr.Deref(f.freeSpace.Load(), nil)}}) {
		results[positions[i]] = r
	}
	return results
}
