package explore

import (
	"context"
	"slices"
	"time"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	clientv3 "go.etcd.io/etcd/client/v3"
)

// truth is what writes and reads have shown about the cluster. No part of the product contributes to it.
type truth struct {
	// voters is the number of voters in etcd's member list. It is 0 if no member has responded.
	voters int
	// serving has the ordinals of the members that have served a linearizable read.
	serving []int
	// acceptsWrites is true if a member has acknowledged a write.
	acceptsWrites bool
	// lostWrites is the number of acknowledged writes that a serving member lacks.
	lostWrites int
	// leaderless is the number of members that respond, but serve no read.
	leaderless int
}

func (t truth) quorum() int     { return t.voters/2 + 1 }
func (t truth) hasQuorum() bool { return len(t.serving) > 0 }
func (t truth) refusesWrites() bool {
	return len(t.serving) == t.voters && t.hasQuorum() && !t.acceptsWrites
}
func (t truth) isServing() bool      { return len(t.serving) == t.voters && t.acceptsWrites }
func (t truth) lacksOneMember() bool { return len(t.serving) == t.voters-1 && t.acceptsWrites }

// survivesLossOf reports whether a quorum still serves without these members.
func (t truth) survivesLossOf(ordinals []int) bool {
	left := slices.DeleteFunc(slices.Clone(t.serving), func(i int) bool { return slices.Contains(ordinals, i) })
	return len(left) >= t.quorum()
}

// learnTruth reads from every member, and writes through one that serves.
func (r *run) learnTruth() (t truth) {
	const patience = 4 * time.Second
	type response struct {
		list    *clientv3.MemberListResponse
		lost    []string
		readErr error
	}
	keys, responses := r.writer.acknowledged(), make([]chan response, len(r.members))
	ctx, cancel := context.WithTimeout(r.ctx, patience)
	defer cancel()
	for i, member := range r.members {
		responses[i] = make(chan response, 1)
		go func() {
			member.ActiveConnection().ResetConnectBackoff()
			var got response
			got.list, _ = member.MemberList(ctx, clientv3.WithSerializable()) // A member that is down has no list.
			got.lost, got.readErr = lacks(ctx, member, keys)
			responses[i] <- got
		}()
	}
	for i := range responses {
		got := <-responses[i]
		if got.list != nil && (got.readErr == nil || !t.hasQuorum()) {
			t.voters = len(slices.DeleteFunc(got.list.Members, func(m *pb.Member) bool { return m.IsLearner }))
		}
		if got.readErr == nil {
			t.serving, t.lostWrites = append(t.serving, i), max(t.lostWrites, len(got.lost))
		} else if got.list != nil {
			t.leaderless++
		}
	}
	if t.hasQuorum() && !r.writer.isStopped.Load() {
		ctx, cancel := context.WithTimeout(r.ctx, patience)
		defer cancel()
		_, err := r.members[t.serving[0]].Put(ctx, "probe", "")
		t.acceptsWrites = err == nil
	}
	return t
}
