package agent

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/member/action"
	"github.com/etcdmember/kubectl-etcdmember/pkg/etcd"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// comparisonLasts is how long a result counts, because the voters read their whole databases for it.
const comparisonLasts = time.Minute

// checkSource is rule 22: a learner gets the leader's data, and would make a wrong leader the majority.
func (j *joiner) checkSource(ctx context.Context, s *startupState) error {
	begun := time.Now()
	if begun.Sub(j.comparedAt) > comparisonLasts {
		noSource := func(m etcd.Member) bool { return m.Learner || overlap(m.PeerURLs, s.peerURLs) }
		j.dispute = j.finder.dispute(ctx, slices.DeleteFunc(slices.Clone(s.cluster.members), noSource))
		j.comparedAt = time.Now()
	}
	if j.dispute == nil && time.Since(begun) < callTimeout {
		return nil
	}
	s.cluster = nil
	return cmp.Or(j.dispute, errors.New("comparing the voters' hashes took long, so the member list is read again"))
}

// dispute returns an error if the voters' data differs, unless the leader has that of a majority. Hashes that can't be compared stop no repair.
func (f *finder) dispute(ctx context.Context, voters []etcd.Member) error {
	var first, leaders etcd.Hash
	var names []string
	votes := map[uint32]int{}
	for _, m := range voters {
		hash, leads, err := f.hash(ctx, m, first.HashRevision)
		if err != nil || (len(names) > 0 && hash.CompactRevision != first.CompactRevision) {
			continue
		}
		if names = append(names, m.Name); len(names) == 1 {
			first = *hash
		}
		if votes[hash.Hash]++; leads {
			leaders = *hash
		}
	}
	if len(votes) < 2 || votes[leaders.Hash] >= model.Quorum(len(voters)) {
		return nil
	}
	return fmt.Errorf("the data of %s differ, and no majority has the leader's, so this member does not copy it: see '%s'",
		strings.Join(names, ", "), advice.Plugin("explain HashesDiffer"))
}

// hash asks another member for the hash of its keys at a revision; 0: its newest.
func (f *finder) hash(ctx context.Context, m etcd.Member, revision int64) (hash *etcd.Hash, leads bool, err error) {
	if unstarted(m) {
		return nil, false, errors.New("it has not started")
	}
	config := f.config(m.ClientURLs[0])
	config.Timeout = action.HashWithin
	client, err := etcd.New(config)
	if err != nil {
		return nil, false, err
	}
	defer client.Close()
	// The status has a short timeout: a member that does not answer it will not answer with a hash either.
	short, cancel := context.WithTimeout(ctx, etcd.DefaultTimeout)
	defer cancel()
	status, err := client.Status(short)
	if err != nil {
		return nil, false, err
	}
	hash, err = client.HashKV(ctx, revision)
	return hash, status.IsLeader(), err
}
