package explore

import (
	"context"
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"

	"github.com/etcdmember/kubectl-etcdmember/test/lab"
)

// In this file, only the first member has the cluster's original data. No advice and no command may give that data up.

var (
	anyCommand    = regexp.MustCompile(`kubectl (?:etcdmember )?(?:plan )?([a-z-]+)`)
	replacesFirst = regexp.MustCompile(`kubectl etcdmember replace (?:\S+ )?` + podName(0) + `\b`)
)

// judgeLostQuorum requires the verdict Unhealthy with and without --live, and that restore is the first command that doctor advises.
func (r *run) judgeLostQuorum() {
	for _, flags := range [][]string{live, nil} {
		r.require(Untrue, func(context.Context) error {
			d, err := r.doctor(flags...)
			var advice string
			for _, f := range d.Findings {
				advice += f.Advice + "\n"
			}
			if first := anyCommand.FindStringSubmatch(advice); d.Verdict != "Unhealthy" || first == nil || first[1] != "restore" {
				return errors.Join(fmt.Errorf("doctor %v says %s, want Unhealthy and restore as the first command:\n%s", flags, d.Verdict, d), err)
			}
			return nil
		})
	}
}

// judgeOnlyCopy requires that doctor's findings do not advise replacing the first member, and that replace refuses to do so.
func (r *run) judgeOnlyCopy(said string) (refusal output) {
	if command := replacesFirst.FindString(said); command != "" {
		r.fault(Untrue, "only %s has the original data, and doctor advises %q:\n%s", podName(0), command, said)
	}
	// The members without data restart all the time, so this command runs without the check that a refusal changes nothing.
	out := r.plugin(r.ctx, r.rollFlags("replace", setRef, podName(0), "--yes", "--timeout="+r.product.Patience.String(), patiently)...)
	if out.code != refused {
		r.fault(WrongResult, "only %s has the original data, and replace ends with exit code %d instead of a refusal: %s", podName(0), out.code, out.lastLine())
	}
	return out
}

// canBeOutvoted requires that two empty members can form a cluster while the third member is down.
func canBeOutvoted(c Cluster) bool { return c.Members == 3 && staysEmpty(c) && canHibernate(c) }

// restoreOutvoted restores the first member's data after that member has joined a majority that started empty.
func (r *run) restoreOutvoted() {
	r.damaged, r.outage = true, true
	r.plugin(r.ctx, "adopt", setRef)
	time.Sleep(15 * time.Second) // The original PVCs must be older than the new PVCs by more than a start takes.
	r.writer.pause(r.outvoteFirstMember)
	original := len(r.writer.acknowledged())
	r.await("the new majority takes writes", r.acceptsWrites())
	var said string
	for _, flags := range [][]string{live, append([]string{"--hash"}, live...)} {
		d, err := r.doctor(flags...)
		r.must(d, err)
		r.logf("%s\n%s", d.Verdict, d)
		said += d.String()
	}
	if out := r.judgeOnlyCopy(said); out.code != refused {
		return
	} else if !strings.Contains(out.stdout+out.stderr, "--allow-data-loss") {
		r.fault(Untrue, "replace is refused, and does not name --allow-data-loss: %s", out.lastLine())
	}
	printed := advised("restore", said)
	if printed == nil {
		r.fault(Untrue, "doctor prints no command that restores the data of %s:\n%s", podName(0), said)
		return
	}
	if strings.Contains(said, "set replicas to 0") {
		r.hibernate()
	}
	// The printed command lists both histories. A tired user takes the first row.
	list := r.attempt(slices.Concat(printed, []string{"--yes", patiently}))
	first := r.chooseSource(printed, list)
	if list.code != refused || !slices.Contains(first, "member="+podName(0)) {
		r.fault(WrongResult, "want a refusal that lists %s first, and got exit code %d: %s", podName(0), list.code, list.lastLine())
		return
	}
	r.command(first...)
	r.leftOut = append(r.leftOut, r.writer.acknowledged()[original:]...)
	r.wake()
}

// outvoteFirstMember keeps the first member down while the other members lose their volumes and start an empty cluster with the same IDs.
// The new cluster then reaches the first member's raft term and log index, so that raft accepts the first member as a follower with its own data.
func (r *run) outvoteFirstMember() {
	// The empty members may need several elections, and must not exceed the first member's term.
	term := r.status(0).RaftTerm + 3
	r.raiseTerm(term)
	r.await("a write has the new term", func(ctx context.Context) error {
		_, err := r.members[0].Put(ctx, "filler", "")
		return errors.Join(err, r.hasWrites(ctx))
	})
	index := r.status(0).RaftIndex
	down := r.lab.Crash(r.t, r.ns, podName(0), lab.EtcdContainer)
	r.loseAllButFirst()
	r.await("the empty members serve", func(ctx context.Context) error { _, err := r.identityOf(ctx, 1); return err })
	r.raiseTerm(term)
	r.await("the new log is longer than the original log", func(ctx context.Context) (err error) {
		for err == nil && r.status(1).RaftIndex < index+10 {
			_, err = r.members[1].Put(ctx, "filler", "")
		}
		return err
	})
	down.Heal(r.t)
	r.await("the first member follows the new majority", r.serves)
}

// raiseTerm moves the leadership between the second and the third member until the raft term is reached.
func (r *run) raiseTerm(term uint64) {
	for turn := 0; r.status(1).RaftTerm < term; turn++ {
		r.lead(1 + turn%2)
	}
	if now := r.status(1).RaftTerm; now != term {
		r.t.Fatalf("an unplanned election has raised the raft term to %d, and the scenario needs %d", now, term)
	}
}

func (r *run) status(ordinal int) (status *clientv3.StatusResponse) {
	r.await(podName(ordinal)+" reports its status", func(ctx context.Context) (err error) {
		status, err = r.members[ordinal].Status(ctx, r.members[ordinal].Endpoints()[0])
		return err
	})
	return status
}
