package explore

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
)

// The actions in this file restore a cluster whose replica count differs from the number of voters. In the first step of a scenario, no
// EtcdMembers exist either.

// restoreAtZero keeps only the first member's PVC, which has all writes.
func (r *run) restoreAtZero() {
	r.outage = true
	r.writer.pause(func() {
		r.await("the first member has all writes", r.hasWrites)
		r.hibernate()
	})
	r.restoreFirstClaim()
}

// restoreLagging keeps only the PVC of a member that lacks writes.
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

// restoreScaledDown leaves one lagging member running. The other PVCs have all writes, so the fix is to scale up again.
func (r *run) restoreScaledDown() {
	r.leaveLagging()
	out := r.attempt([]string{"restore", setRef, "--yes", patiently})
	if advice := fmt.Sprint("Scale the cluster back to ", r.Members); out.code != refused || !strings.Contains(out.stderr, advice) {
		r.fault(WrongResult, "exit code %d, want a refusal that says %q: %s", out.code, advice, out.lastLine())
	}
	r.wake()
	r.plugin(r.ctx, "adopt", setRef) // The restore has adopted only the one member that was requested at that time.
}

// leaveLagging partitions the first member, writes to the other members, and scales down to one. It returns the writes that the first
// member lacks.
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

// statement is the result that a restore reports.
type statement struct {
	Loss               string
	Voters, LostWrites int
}

// judgeStatement compares the last task's statement with what the scenario has done.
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
