package executor

import (
	"maps"
	"slices"
	"strings"
	"testing"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/test/seeds"
	"github.com/etcdmember/kubectl-etcdmember/test/tier"
)

// reviewed are disasters that were once mishandled. They are always tried.
func reviewed() []disaster {
	current, lagging := remains{acknowledged, fileSound, fileSound}, remains{laggingAt, fileSound, fileSound}
	gone, noWAL := remains{acknowledged, fileGone, fileGone}, remains{acknowledged, fileSound, fileGone}
	return []disaster{
		{voters: []remains{current, gone, gone}},
		{voters: []remains{lagging, current, current}, replicas: 1, running: true},
		{voters: []remains{lagging, noWAL, noWAL}},
		{voters: []remains{lagging, gone, gone}, replicas: 3, adopted: true},
		{voters: []remains{current, current, current}},
		{voters: []remains{{acknowledged, fileDamaged, fileDamaged}, gone, gone}},
		{voters: []remains{{acknowledged, fileGone, fileSound}}},
		{voters: []remains{{acknowledged, fileDamaged, fileSound}, noWAL, current}, replicas: 3, running: true},
		{voters: []remains{current}, extra: aRemoved},
		{voters: []remains{lagging, current, {acknowledged, fileUnreadable, fileUnreadable}}},
		{voters: []remains{{acknowledged, fileSound, fileDamaged}, current, gone}, replicas: 3, running: true},
		{voters: []remains{lagging, current, gone}, adopted: true},
		{voters: []remains{lagging, {acknowledged, fileDamaged, fileSound}, current}, extra: aLearner, replicas: 1, running: true},
	}
}

// TestRestoreModel restores a sample of the small disasters, or with SOAK=1 all, from each kind of source, and holds the result against the truth.
// The advice of each refusal must lead to a cluster that serves.
func TestRestoreModel(t *testing.T) {
	t.Parallel()
	all, random := reviewed(), seeds.Rand(t)
	for d := range disasters() {
		if tier.Soaking() || random.IntN(300) == 0 {
			all = append(all, d)
		}
	}
	api, faults, ends := newDisasterAPI(t), map[string]int{}, map[string]int{}
	for _, d := range all {
		api.show(&d)
		c := api.cluster(&d)
		user := &adviceFollower{api: api, d: &d, c: c, outcomes: map[restoreCommand]outcome{}}
		for _, from := range d.sources() {
			if d.hasStore = from == fromBackup; d.hasStore {
				clear(user.outcomes)
			}
			for _, allowLoss := range []bool{false, true} {
				command := restoreCommand{from, allowLoss}
				out := user.run(command)
				ends[out.end()]++
				if out.refused == v1alpha1.TaskReasonNewerData {
					if fact := findProofByGap(&out.engine.view, api.random); fact != "" {
						t.Fatalf("a copy counts as contained only without the fact %s\n%+v, from %s", fact, d, from)
					}
				}
				for _, fault := range append(d.judge(from, allowLoss, out), user.judgeAdvice(command)...) {
					if faults[fault]++; faults[fault] <= 3 {
						t.Errorf("%s\n%+v, from %s, loss allowed: %t\n%+v", fault, d, from, allowLoss, out)
					}
				}
				if out.refused != v1alpha1.TaskReasonNewerData {
					break
				}
			}
		}
	}
	t.Logf("%d disasters; the restores end with %v; faults: %v", len(all), ends, faults)
	for _, end := range []string{"started", "loss None", "loss AtLeast", "loss Unknown", v1alpha1.TaskReasonNewerData, v1alpha1.TaskReasonQuorumPossible} {
		if ends[end] == 0 {
			t.Errorf("no restore ends with %q, only with %v", end, slices.Sorted(maps.Keys(ends)))
		}
	}
}

// isBeforeStop reports whether the message is from before the members were stopped.
func (o outcome) isBeforeStop() bool { return o.refused == "" || o.asked == "" }

func (o outcome) end() string {
	switch {
	case o.refused != "":
		return o.refused
	case o.started:
		return "started"
	}
	return "loss " + string(o.statements[len(o.statements)-1].Loss)
}

// left are the members of the cluster's present history.
func (d *disaster) left() []remains {
	if d.extra == aLeftOver {
		return d.voters
	}
	return d.all()
}

// sources are the kinds of source, the first member, and the one that gives most. Only the last source gives the cluster a store.
func (d *disaster) sources() []string {
	best := 0
	for i, r := range d.left() {
		if r.gives() > d.left()[best].gives() {
			best = i
		}
	}
	return slices.Compact([]string{fromAuto, fromFile, fromClaim, fromKept, fromStaging, memberNamed(0), memberNamed(best), fromBackup})
}

// evidence is what can still be found out about a disaster.
type evidence struct {
	// restorable is the best revision that a member gives, sound that of sound data, inWAL that of any WAL, and published that of an EtcdMember.
	restorable, sound, inWAL, published int64
	unreadable                          bool
}

func (d *disaster) evidence() (e evidence) {
	for i, r := range d.left() {
		e.restorable, e.inWAL, e.unreadable = max(e.restorable, r.gives()), max(e.inWAL, r.inWAL()), e.unreadable || r.db == fileUnreadable
		if r.sound() {
			e.sound = max(e.sound, r.had)
		}
		if d.adopted && i < len(d.voters) {
			e.published = max(e.published, min(r.had, sampledAt))
		}
	}
	return e
}

// judge names what is wrong with an outcome.
func (d *disaster) judge(from string, allowLoss bool, out outcome) (faults []string) {
	fault := func(is bool, what string) {
		if is {
			faults = append(faults, what)
		}
	}
	e := d.evidence()
	if d.extra == aLeftOver && e.restorable == 0 {
		// Nothing shows that the left-over claim is not the cluster's newest.
		fault(out.end() == "loss None", "it says that nothing is lost")
		return faults
	}
	fault(d.dropsNewerCopy(from, out), "the list drops a copy that no listed copy contains")
	if out.refused != "" {
		fault(!d.mayRefuse(from, allowLoss, out.refused), "it refuses a safe way out with "+out.refused)
		return faults
	}
	ofMember := requestOf(from, false).Source == v1alpha1.RestoreFromSurvivor
	switch n := len(out.voters); {
	case d.replicas > 0:
		fault(n != d.replicas, "the voters are not the replicas")
	case e.restorable > 0:
		fault(n != len(d.voters), "the voters are not those of the data")
	case from != fromBackup:
		fault(n < len(d.voters), "voters of the snapshot are missing")
	}
	for i, name := range out.voters {
		fault(name != memberNamed(i), "a voter has no replica")
	}
	if out.started {
		fault(!d.majority(remains.sound), "it starts members that are no quorum")
		fault(d.count(func(r remains) bool { return r.wal == fileGone }) > 0, "it starts a member that bootstraps")
		faults, out.revision = append(faults, out.startFaults...), acknowledged
	}
	if from == fromStaging {
		fault(e.restorable > 0, "another cluster's snapshot replaces data")
	}
	if !allowLoss && !out.started {
		fault(out.revision < e.restorable || out.revision < e.inWAL, "newer data is left out unasked")
		fault(out.revision < e.published, "published writes are lost unasked")
		fault(e.unreadable, "unread data is left out unasked")
	}
	lost := acknowledged - out.revision
	for _, s := range out.statements {
		fault(s.Loss == v1alpha1.LossNone && lost > 0, "it says that nothing is lost")
		fault(s.LostWrites > lost, "it states more than is lost")
		fault(s.LostWrites < e.published-out.revision, "it does not state the published writes as the least loss")
		fault(int(s.Voters) != len(out.voters), "it states other voters")
		fault(e.restorable > 0 && int(s.FormerVoters) != len(d.voters), "it states other former voters")
		fault(from == fromStaging && s.Identity == v1alpha1.IdentitySame, "it takes another cluster's snapshot for its own")
	}
	// A database without its WAL cannot be compared with other data.
	isComparable := !e.unreadable && d.count(func(r remains) bool { return r.db == fileSound && r.wal == fileGone }) == 0
	provable := ofMember && lost == 0 && isComparable && d.majority(remains.whole)
	fault(provable && out.statements[len(out.statements)-1].Loss != v1alpha1.LossNone, "it does not say that nothing is lost")
	return faults
}

// dropsNewerCopy reports whether a member or an archive gives more than every copy in the list of choices. All copies have one history.
func (d *disaster) dropsNewerCopy(from string, out outcome) bool {
	best, listed := d.evidence().restorable, out.listedSources(from)
	for _, a := range d.archives {
		best = max(best, a.gives())
	}
	return listed != nil && !slices.ContainsFunc(listed, func(source string) bool {
		switch {
		case strings.HasPrefix(source, "archive="):
			return d.archives[ordinalOf(source)].gives() >= best
		case strings.HasPrefix(source, "main-"):
			return d.gives(ordinalOf(source)) >= best
		case source == fromBackup:
			return backupAt >= best
		}
		return out.revision >= best
	})
}

// mayRefuse says whether a reason is true of the disaster.
func (d *disaster) mayRefuse(from string, allowLoss bool, reason string) bool {
	e, request := d.evidence(), requestOf(from, false)
	ofMember := request.Source == v1alpha1.RestoreFromSurvivor
	gives := e.restorable
	if request.Member != "" {
		gives = d.left()[ordinalOf(from)].gives()
	}
	switch reason {
	case v1alpha1.TaskReasonQuorumPossible:
		return d.replicas > 0 && d.majority(remains.sound)
	case v1alpha1.TaskReasonNoSource:
		return from == fromStaging || (ofMember && gives == 0)
	case v1alpha1.TaskReasonMemberMissing: // the plugin first prepares such a StatefulSet for a snapshot, as a new one
		return !d.adopted && d.replicas == 0 && d.extra == "" && d.count(func(r remains) bool { return r.db != fileGone || r.wal != fileGone }) == 0
	case v1alpha1.TaskReasonNewerData:
		// Damaged data that is newer than sound data must be named, which another source tries.
		mustName := from == fromAuto && e.sound > 0 && e.sound < gives
		whole := gives == acknowledged || gives == laggingAt || gives == removedAt
		safe := !mustName && whole && gives >= max(e.restorable, e.inWAL, e.published)
		if !ofMember {
			leavesWAL := e.inWAL > 0 && from != fromFile && from != fromClaim
			safe = e.restorable == 0 && e.published == 0 && !leavesWAL
		}
		return !allowLoss && (e.unreadable || !safe)
	}
	return false
}
