package executor

import (
	"slices"
	"strings"
	"testing"

	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore/decide"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/test/seeds"
	"github.com/etcdmember/kubectl-etcdmember/test/tier"
)

// TestReturnModel requests each kind of source, with each combination of flags, for the disasters that have left a quorum.
func TestReturnModel(t *testing.T) {
	t.Parallel()
	api, random, faults, ends := newDisasterAPI(t), seeds.Rand(t), map[string]int{}, map[string]int{}
	isCurrent := func(r remains) bool { return r.sound() && r.had == acknowledged }
	for _, voters := range voterSets() {
		for variant := range 8 {
			d := disaster{voters: voters, replicas: len(voters), running: true, adopted: variant&1 > 0, hasStore: variant&2 > 0}
			if variant&4 > 0 {
				d.extra = aRemoved
			}
			if !d.majority(isCurrent) || (!tier.Soaking() && random.IntN(20) > 0) {
				continue
			}
			api.show(&d)
			c := api.cluster(&d)
			for i := range c.Members {
				if m := &c.Members[i]; m.Live.Known() && isCurrent(d.voters[ordinalOf(m.Name)]) {
					m.Live.Value.Serves, m.Revision, m.RaftIndex = true, known(int64(acknowledged)), known(int64(acknowledged+notWrites))
				}
			}
			for _, from := range d.sources() {
				for flags := range 4 {
					api.allowsDowntime = flags&1 > 0
					out := api.restore(&d, c, from, flags&2 > 0)
					ends[out.end()]++
					for _, fault := range d.judgeReturn(from, flags == 3, out) {
						if faults[fault]++; faults[fault] <= 3 {
							t.Errorf("%s\n%+v, from %s, flags %d\n%+v", fault, d, from, flags, out)
						}
					}
				}
			}
		}
	}
	if t.Logf("the restores end with %v; faults: %v", ends, faults); ends["loss AtLeast"] == 0 {
		t.Error("no cluster has returned")
	}
}

// judgeReturn names what is wrong with the outcome for a cluster that serves.
func (d *disaster) judgeReturn(from string, hasBothFlags bool, out outcome) (faults []string) {
	fault := func(is bool, what string) {
		if is {
			faults = append(faults, what)
		}
	}
	isOwnSource := slices.Contains([]string{fromFile, fromClaim, fromKept}, from)
	if out.refused != "" {
		fault(hasBothFlags && isOwnSource, "it refuses a return with "+out.refused)
		fault(out.hasNewVolumes && !hasBothFlags, "it builds data without consent")
		fault(isOwnSource && !strings.Contains(out.message, " --allow-downtime --allow-data-loss'"), "the refusal lacks the command")
		return faults
	}
	fault(!hasBothFlags || !isOwnSource, "it stops a quorum without the flags, or for another source")
	fault(out.unbuilt > 0, "it asks before all data is built")
	fault(len(out.voters) != len(d.voters), "the voters change")
	fault(strings.Contains(out.asked, "'kubectl etcdmember restore"), "it offers a restore that a serving cluster refuses")
	for _, s := range out.statements {
		fault(s.Loss != v1alpha1.LossAtLeast || s.LostWrites != acknowledged-out.revision, "it does not state the lost writes")
	}
	// The user aborts when the members have stopped.
	v := out.engine.view
	v.StoppedReplicas, v.Set.Replicas, v.Set.Gated, v.Desired, v.Live = len(v.Members), 0, true, v1alpha1.DesiredAborted, nil
	fault(decide.Next(&v).Step.Name != restore.StartMembers || decide.ReplicasToStart(&v) != d.replicas, "an abort leaves the members stopped")
	return faults
}
