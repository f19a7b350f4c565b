package explore

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
)

// The actions of this file restore a cluster whose replicas do not say how many voters it has. As a first step they find no EtcdMembers either.

// restoreAtZero leaves only the first member's claim, which has all writes.
func (r *run) restoreAtZero() {
	r.outage = true
	r.writer.pause(func() {
		r.await("the first member has all writes", r.hasWrites)
		r.hibernate()
	})
	r.restoreFirstClaim()
}

// restoreLagging leaves only the claim of a member that lacks writes.
func (r *run) restoreLagging() {
	r.lost = append(r.lost, r.leaveLagging()...)
	r.hibernate()
	r.restoreFirstClaim()
}

func (r *run) restoreFirstClaim() {
	r.deleteClaims(1)
	r.awaitNoClaims(1)
	if r.damaged = true; r.command("restore", setRef) {
		r.judgeStatement()
		r.wake()
	}
}

// restoreScaledDown leaves one member running, which lags. The others' claims have all writes, so the cure is to scale up again.
func (r *run) restoreScaledDown() {
	r.leaveLagging()
	out := r.attempt([]string{"restore", setRef, "--yes", patiently})
	if advice := fmt.Sprint("scale it back to ", r.Members); out.code != refused || !strings.Contains(out.stderr, advice) {
		r.fault(WrongResult, "exit code %d, want a refusal that says %q: %s", out.code, advice, out.lastLine())
	}
	r.wake()
	r.plugin(r.ctx, "adopt", setRef) // The restore has adopted only the one member that was requested at that time.
}

// leaveLagging cuts the first member off, lets the others go on, and scales them away. It returns the writes that it lacks.
func (r *run) leaveLagging() (missed []string) {
	r.outage = true
	r.lead(1)
	r.writer.pause(func() {
		r.await("the first member has all writes", r.hasWrites)
		cut := r.lab.Partition(r.t, r.ns, podName(0))
		others := &writer{client: r.members[1], tried: r.writer.tried}
		r.await("the others take writes", func(ctx context.Context) error { return others.writeUntil(ctx, 50) })
		missed, r.behind = others.acknowledged(), others.tried-r.writer.tried
		r.writer.continueFrom(others)
		r.scaleDown(1)
		cut.Heal(r.t)
	})
	return missed
}

// statement is what a restore says of its result.
type statement struct {
	Loss               string
	Voters, LostWrites int
}

// judgeStatement compares that of the last task with what the scenario has done.
func (r *run) judgeStatement() {
	said := r.lastTask().Status.Restore.Statement
	truthful := map[string]bool{"None": r.behind == 0, "AtLeast": said.LostWrites <= r.behind, "Unknown": true}
	if said.Voters != r.Members || !truthful[said.Loss] {
		r.fault(Untrue, "the restore states %+v, want %d voters; %d writes are lost", said, r.Members, r.behind)
	}
}

// lead makes a member the leader.
func (r *run) lead(ordinal int) {
	r.await(fmt.Sprint(podName(ordinal), " leads"), func(ctx context.Context) error {
		member := r.members[ordinal]
		status, err := member.Status(ctx, member.Endpoints()[0])
		if err != nil || status.Leader == status.Header.MemberId {
			return err
		}
		// Only the leader accepts the request. The first member comes last, because scenarios stop that member, and a request to it then blocks.
		for _, m := range slices.Backward(r.members) {
			if _, err := m.MoveLeader(ctx, status.Header.MemberId); err == nil {
				break
			}
		}
		return errors.New("it follows")
	})
}
