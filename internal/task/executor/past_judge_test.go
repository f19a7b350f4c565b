package executor

import (
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"

	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/test/seeds"
	"github.com/etcdmember/kubectl-etcdmember/test/tier"
)

// This file has the stories of the model with a past, the user who repairs each outage, and the judge.

// story is a past, followed by an outage and the user's first command.
type story struct {
	events      []string
	outage, way string
	policy      corev1.PersistentVolumeReclaimPolicy
	isAged      bool
	// hasOlderRelease is true if restores leave their work volumes to the StorageClass, and renew the member IDs, as 719ede07 did.
	hasOlderRelease bool
}

// needsNoFlag reports whether current data is restored or started, and only tasks have left other copies behind.
func (s story) needsNoFlag() bool {
	isCurrent := slices.Contains([]string{"a stopped survivor", "a running survivor", "a stop"}, s.outage)
	isByHand := func(event string) bool { return event == "reinstall" || event == "rollback" }
	isHarmless := (isCurrent && s.way == wayGuide) || copyOutages[s.outage].needsNoFlag
	return isHarmless && !s.hasOlderRelease && !slices.ContainsFunc(s.events, isByHand)
}

// The user's ways to begin.
const (
	wayGuide, waySnapshot = "restore without --from", "restore the snapshot"
	// wayYoungest first tries the snapshot, if there is one. After a refusal, the user takes the youngest intact archive of the list.
	wayYoungest = "restore the youngest archive"
)

var (
	pastWays = []string{wayGuide, waySnapshot, wayYoungest}

	pastEvents = map[string]func(*teller){
		"few writes":  func(t *teller) { t.write(3, 0, 1, 2) },
		"many writes": func(t *teller) { t.write(60, 0, 1, 2) },
		"roll":        func(t *teller) { t.roll() },
		"replace":     func(t *teller) { t.replace() },
		"archive":     func(t *teller) { t.archive() },
		"snapshot":    func(t *teller) { t.snapshot = t.current },
		"reinstall":   func(t *teller) { t.loseClaims(0, 1, 2); t.install() },
		"aborted restore": func(t *teller) {
			if t.scale(0); t.snapshot.lineage != nil {
				t.restore(restoreCommand{fromFile, true}, false)
			}
		},
		"restore": func(t *teller) { t.write(2, 0, 1, 2); t.repair(pastOutages["a stopped survivor"], wayGuide) },
		"restored snapshot": func(t *teller) {
			if t.write(2, 0, 1, 2); t.hasOwnSnapshot() {
				t.scale(0)
				command := restoreCommand{fromFile, true}
				out, result := t.restore(command, true)
				t.judgeConsent(command, out, result)
			}
		},
		"compaction": func(t *teller) { t.compact(0, 1, 2) },
		"short WALs": func(t *teller) { t.shortenWALs(0, 1, 2) },
		"rollback":   func(t *teller) { t.snapshot = t.current; t.write(20, 0, 1, 2); t.rollBack() },
	}

	pastOutages = map[string]func(*teller){
		"a stopped survivor":   func(t *teller) { t.loseClaims(1, 2); t.scale(0) },
		"a running survivor":   func(t *teller) { t.loseClaims(1, 2); t.keepRunning() },
		"a lagging survivor":   func(t *teller) { t.write(3, 1, 2); t.loseClaims(1, 2); t.keepRunning() },
		"all PVCs lost":        func(t *teller) { t.write(3, 0, 1); t.loseClaims(0, 1, 2); t.scale(0) },
		"an empty restart":     func(t *teller) { t.loseClaims(0, 1, 2); t.bootstrap(stored{}, 0, 1, 2); t.scale(0) },
		"a stop":               func(t *teller) { t.scale(0) },
		"a used empty restart": func(t *teller) { t.loseClaims(0, 1, 2); t.startEmpty(1, 0, 1, 2); t.scale(0) },
		"an empty restart that has overtaken": func(t *teller) {
			t.loseClaims(0, 1, 2)
			t.startEmpty(len(t.current.writes)+30, 0, 1, 2)
			t.scale(0)
		},
		"erased volumes that have overtaken": func(t *teller) { t.startEmpty(len(t.current.writes)+30, 0, 1, 2); t.scale(0) },
		"a fork with a shorter first side":   func(t *teller) { t.fork(3, 10); t.scale(0) },
		"a fork with a longer first side":    func(t *teller) { t.fork(10, 3); t.scale(0) },
		"a survivor far behind": func(t *teller) {
			t.write(40, 1, 2)
			t.compact(1, 2)
			t.shortenWALs(1, 2)
			t.loseClaims(1, 2)
			t.keepRunning()
		},
		"a split that serves": func(t *teller) {
			t.write(3, 1, 2)
			t.split(1)
			t.scale(3)
			t.running, t.serving = []int{0, 1, 2}, []int{1, 2}
		},
		"a stopped split": func(t *teller) {
			// Only the beginning of the WALs shows a split whose new side has overtaken the old side.
			writes := 1
			if !t.isAged && !t.current.hasShortWAL {
				writes = len(t.current.writes) + 30
			}
			t.split(writes)
			t.scale(0)
		},
	}
)

// teller plays a story, and collects what is wrong.
type teller struct {
	*past
	faults, log []string
	// isOver is true if an outage has lasted, because none of the cluster's data was left.
	isOver bool
	// needsFlag is true if the last outage has ended with --allow-data-loss.
	needsFlag bool
	// hasChanged is true if the members have written since the last command was printed.
	hasChanged bool
	ends       map[string]int
}

func (t *teller) scale(replicas int32) { t.api.set.Spec.Replicas = &replicas }

// keepRunning leaves the first member running, and gives the other members empty volumes.
func (t *teller) keepRunning() {
	t.scale(3)
	t.running = []int{0}
	t.provisionFor(1, nil)
	t.provisionFor(2, nil)
}

func (t *teller) fault(is bool, what string) {
	if is {
		t.faults = append(t.faults, what)
	}
}

func (t *teller) tell(s story) {
	t.api.keepsWorkVolumes, t.renewsMemberIDs = s.hasOlderRelease, s.hasOlderRelease
	t.write(2, 0, 1, 2)
	for _, event := range s.events {
		if !t.isOver {
			pastEvents[event](t)
		}
	}
	if !t.isOver {
		t.write(2, 0, 1, 2)
		refusals := t.ends[v1alpha1.TaskReasonNewerData]
		cause, isGeneral := pastOutages[s.outage]
		if !isGeneral {
			cause = copyOutages[s.outage].cause
		}
		t.needsFlag = false
		t.repair(cause, s.way)
		t.fault(s.needsNoFlag() && t.ends[v1alpha1.TaskReasonNewerData] > refusals, "it needs the flag although the source contains every copy")
	}
	t.fault(t.provesByGap != "", "a copy counts as contained only without the fact "+t.provesByGap)
	t.fault(t.dropsCopy, "the list drops a copy that no listed copy contains")
	for _, pv := range t.api.volumes {
		t.fault(t.volumes[pv.Name].isWork && !s.hasOlderRelease, "a work volume is left")
	}
}

// countSurviving returns the most acknowledged writes that any volume has. A work volume is no copy, because its data may be incomplete.
func (t *teller) countSurviving() (best int) {
	for _, s := range t.listCopies() {
		if !s.isWork && !s.isDestroyed {
			best = max(best, countKept(t.current, s))
		}
	}
	return best
}

// countKept returns how many of the acknowledged writes some data has.
func countKept(acknowledged, s stored) (n int) {
	for n < min(len(acknowledged.writes), len(s.writes)) && acknowledged.writes[n] == s.writes[n] {
		n++
	}
	return n
}

// repair causes an outage, and follows the printed commands until the cluster serves.
func (t *teller) repair(cause func(*teller), way string) {
	cause(t)
	acknowledged, best := t.current, t.countSurviving()
	command, refusals := restoreCommand{from: fromAuto}, map[restoreCommand]string{}
	if way != wayGuide && t.hasOwnSnapshot() {
		command.from, best = fromFile, max(best, len(t.snapshot.writes))
	}
	// shown is the most that a copy has whose command the user has seen. isOffered is true if the command comes from a list.
	shown, isOffered := 0, false
	var snapshots []restoreCommand
	for refusals[command] == "" {
		if command.allowLoss {
			without, _ := t.restore(restoreCommand{from: command.from}, false)
			t.fault(without.refused == "", "it prints --allow-data-loss for a source that needs no consent")
		}
		out, result := t.restore(command, true)
		refusals[command] = out.refused
		t.log = append(t.log, fmt.Sprintf("%+v: %s %s", command, out.refused, out.message))
		t.ends[out.end()]++
		t.judgeMessage(out, acknowledged, command)
		if t.running != nil && strings.Contains(out.message, "--replicas 0', and run the command again") && out.refused == v1alpha1.TaskReasonQuorumPossible {
			t.scale(0)
			t.running, refusals[command] = nil, ""
			continue
		}
		t.fault(out.refused == v1alpha1.TaskReasonQuorumPossible && t.hasForked(), "it advises starting the members of a fork together")
		if out.refused == "" {
			kept := countKept(acknowledged, result)
			t.fault(kept < best && !(command.allowLoss && shown >= best), "the loss was avoidable")
			t.fault(kept < best && command.allowLoss && shown >= best, "the first command is not the best one")
			t.judgeStatements(out, acknowledged, result, best)
			t.judgeConsent(command, out, result)
			return
		}
		mayBeRefused := t.hasChanged || (command.from == fromSchedule && !command.allowLoss) // Only that task reads the snapshot.
		t.fault(isOffered && !mayBeRefused, "a printed command is refused")
		t.hasChanged = false
		for _, offer := range listOffers(command, out.message) {
			if shown = max(shown, countKept(acknowledged, t.dataOf(offer.from))); offer.from == fromFile {
				snapshots = append(snapshots, offer)
			}
		}
		if command, isOffered = t.choose(command, out.message, snapshots); way == wayYoungest && t.findYoungestArchive() != "" {
			command, isOffered, way = restoreCommand{from: "archive=" + t.findYoungestArchive()}, false, wayGuide
		}
	}
	t.fault(best > 0, "no advice ends the outage")
	t.isOver = true
}

// hasForked reports whether two members each have a write that the other member lacks.
func (t *teller) hasForked() bool {
	for i := range 3 {
		a, b := t.volumes[t.volumeOf(i)], t.volumes[t.volumeOf((i+1)%3)]
		if countKept(a, b) < min(len(a.writes)-a.uncommitted, len(b.writes)-b.uncommitted) {
			return true
		}
	}
	return false
}

// hasOwnSnapshot reports whether the user's snapshot has only writes of the present history.
func (t *teller) hasOwnSnapshot() bool {
	return len(t.snapshot.writes) > 0 && countKept(t.current, t.snapshot) == len(t.snapshot.writes)
}

// judgeStatements compares the stated loss with the writes that the result lacks, on either side of a split.
func (t *teller) judgeStatements(out outcome, acknowledged, result stored, best int) {
	kept := countKept(acknowledged, result)
	lost := max(len(acknowledged.writes)-kept, len(t.stray.writes)-countKept(t.stray, result), t.countContinuing(result))
	for _, s := range out.statements {
		t.fault(s.Loss == v1alpha1.LossNone && kept < best, "it says that nothing is lost")
		t.fault(s.LostWrites > int64(lost) && best > 0, "it states more than is lost")
	}
}

// judgeConsent looks for writes that a volume has, and that the result lacks. The writes of every history count, until the user gives them up.
func (t *teller) judgeConsent(command restoreCommand, out outcome, result stored) {
	var leftOut []int
	for _, s := range t.listCopies() {
		leftOut = append(leftOut, t.listLeftOut(s, result)...)
	}
	saysNone := slices.ContainsFunc(out.statements, func(s v1alpha1.RestoreStatement) bool { return s.Loss == v1alpha1.LossNone })
	t.fault(leftOut != nil && !command.allowLoss, "writes are left out unasked")
	t.fault(leftOut != nil && saysNone, "it says that nothing is lost beside writes that are left out")
	t.fault(t.published > 0 && result.revision() < t.published && !command.allowLoss, "published writes are lost unasked")
	t.needsFlag = t.needsFlag || command.allowLoss
	for _, write := range leftOut {
		t.givenUp[write] = true
	}
}

// countContinuing returns the most writes that a volume has in addition to all writes of some data. A snapshot from which the user has rolled
// back really lacks the writes of the abandoned volumes.
func (t *teller) countContinuing(data stored) (most int) {
	for _, s := range t.volumes {
		if len(data.writes) > 0 && countKept(s, data) == len(data.writes) {
			most = max(most, len(s.writes)-len(data.writes))
		}
	}
	return most
}

var countsWrites = regexp.MustCompile(`loses at least (\d+) write`)

// judgeMessage checks what a refusal or a confirmation advises and counts.
func (t *teller) judgeMessage(out outcome, acknowledged stored, command restoreCommand) {
	// The first writes of two WALs prove one history, so the list needs only the newer copy. The user's own source is always listed.
	newest := map[string]stored{}
	for _, offer := range listOffers(command, out.message+out.asked) {
		data := t.dataOf(offer.from)
		t.fault(data.isWork, "it advises a work volume")
		if origin := t.describe(data, restore.Job{}).Origin; origin != "" && offer.from != command.from {
			before, isListed := newest[origin]
			isOlder := isListed && countKept(before, data) == len(before.writes) && len(data.writes) > len(before.writes)
			t.fault(isOlder, "it lists an older copy of a history before the newest copy")
			newest[origin] = data
		}
	}
	source := t.dataOf(command.from)
	if offers := listOffers(command, out.message); command.from == fromFile && len(offers) > 0 && strings.HasPrefix(offers[0].from, "archive=") {
		first := t.dataOf(offers[0].from)
		isOlder := first.lineage == source.lineage && len(first.writes) < len(source.writes)
		t.fault(isOlder, "it lists an older archive before the user's snapshot")
	}
	if count := countsWrites.FindStringSubmatch(out.message); count != nil && source.lineage == acknowledged.lineage {
		writes, _ := strconv.Atoi(count[1])
		t.fault(writes > max(len(acknowledged.writes)-len(source.writes), len(t.stray.writes), t.countContinuing(source)), "it counts the writes of another history as lost")
	}
}

// choose returns the next command of a tired user, who runs the first printed command. Only if the message leaves the choice to the user does
// the user recognize the right data. A task cannot list the user's file, so the user recalls its command if the message asks for that.
// The second result is false if the message prints no command.
func (t *teller) choose(refused restoreCommand, message string, snapshots []restoreCommand) (_ restoreCommand, isOffered bool) {
	offers := listOffers(refused, message)
	if len(offers) == 0 {
		return refused, false
	}
	if !strings.Contains(message, "Choose") {
		return offers[0], true
	}
	if strings.Contains(message, "a snapshot that is not listed may be newer") {
		offers = append(offers, snapshots...)
	}
	rate := func(c restoreCommand) []int {
		data := t.dataOf(c.from)
		kept := countKept(t.current, data)
		return []int{kept, kept - len(data.writes)}
	}
	return slices.MaxFunc(offers, func(a, b restoreCommand) int { return slices.Compare(rate(a), rate(b)) }), true
}

// findYoungestArchive returns the last archive of the list that is intact and has no warning. It returns an empty string if the user can tell
// that the archive belongs to an earlier cluster, or is behind the snapshot. The user cannot tell that of a work volume, which was written last.
func (t *teller) findYoungestArchive() string {
	for _, a := range slices.Backward(t.api.readArchives()) {
		s := t.volumes[a.Name]
		switch {
		case s.lineage == nil || a.Message != "":
		case !s.isWork && t.hasOwnSnapshot() && len(s.writes) < len(t.snapshot.writes):
			return ""
		case s.isWork || s.lineage == t.current.lineage:
			return a.Name
		default:
			return ""
		}
	}
	return ""
}

// knownStories have lost writes in trials. They are always told.
func knownStories() []story {
	const retain, discard = corev1.PersistentVolumeReclaimRetain, corev1.PersistentVolumeReclaimDelete
	rolledBack := []string{"many writes", "few writes", "few writes", "rollback", "few writes", "snapshot"}
	reinstalled := []string{"many writes", "reinstall", "few writes", "snapshot"}
	afterTasks := []string{"roll", "replace", "restore", "restore"}
	return []story{
		{outage: "a used empty restart", way: wayGuide, policy: retain},
		{outage: "an empty restart that has overtaken", way: wayGuide, policy: retain},
		{events: []string{"snapshot", "many writes", "restored snapshot"}, outage: "a used empty restart", way: wayGuide, policy: discard},
		{events: []string{"roll"}, outage: "erased volumes that have overtaken", way: wayGuide, policy: discard},
		{events: []string{"roll", "many writes", "snapshot"}, outage: "an empty restart", way: waySnapshot, policy: discard, isAged: true},
		{outage: "a fork with a shorter first side", way: wayGuide, policy: discard},
		{events: []string{"many writes"}, outage: "a fork with a longer first side", way: wayGuide, policy: discard, isAged: true},
		{events: afterTasks, outage: "a stopped survivor", way: wayGuide, policy: discard, isAged: true},
		{events: afterTasks, outage: "a stop", way: wayGuide, policy: retain, isAged: true},
		{events: []string{"roll", "snapshot", "restored snapshot", "roll"}, outage: "a stop", way: wayGuide, policy: discard},
		{events: []string{"snapshot", "restored snapshot", "many writes", "roll", "restored snapshot"}, outage: "a stop", way: wayGuide, policy: discard},
		{events: []string{"roll", "many writes", "roll", "many writes"}, outage: "a running survivor", way: wayGuide, policy: discard, isAged: true},
		{events: []string{"snapshot", "many writes"}, outage: "all PVCs lost", way: wayYoungest, policy: retain},
		{events: []string{"snapshot", "many writes"}, outage: "all PVCs lost", way: wayYoungest, policy: retain, hasOlderRelease: true},
		{events: reinstalled, outage: "a running survivor", way: wayGuide, policy: retain},
		{events: reinstalled, outage: "a lagging survivor", way: wayGuide, policy: retain},
		{events: reinstalled, outage: "a lagging survivor", way: wayGuide, policy: retain, isAged: true},
		{events: reinstalled, outage: "all PVCs lost", way: waySnapshot, policy: retain},
		{events: []string{"archive", "many writes", "reinstall", "snapshot"}, outage: "an empty restart", way: waySnapshot, policy: retain},
		{
			events: []string{"reinstall", "archive", "few writes", "replace", "reinstall", "reinstall", "roll"},
			outage: "a stopped survivor", way: wayYoungest, policy: discard, isAged: true,
		},
		{events: reinstalled, outage: "an empty restart", way: wayGuide, policy: retain},
		{events: []string{"snapshot"}, outage: "a survivor far behind", way: waySnapshot, policy: retain},
		{events: []string{"snapshot", "many writes", "replace"}, outage: "an empty restart", way: waySnapshot, policy: discard},
		{events: []string{"snapshot", "many writes", "restore"}, outage: "all PVCs lost", way: wayGuide, policy: discard},
		{events: []string{"restore"}, outage: "a split that serves", way: wayGuide, policy: retain},
		{events: []string{"few writes"}, outage: "a stopped split", way: wayGuide, policy: discard},
		{events: rolledBack, outage: "all PVCs lost", way: waySnapshot, policy: discard},
		{events: rolledBack, outage: "a stopped survivor", way: wayGuide, policy: discard, isAged: true},
		{events: []string{"rollback", "snapshot", "rollback", "rollback"}, outage: "a stopped split", way: waySnapshot, policy: discard, isAged: true},
		{
			events: []string{"replace", "reinstall", "reinstall", "short WALs", "rollback", "rollback", "rollback"},
			outage: "a stopped split", way: waySnapshot, policy: retain, isAged: true,
		},
		{
			events: []string{"many writes", "rollback", "rollback", "restored snapshot", "roll", "replace", "restored snapshot"},
			outage: "a running survivor", way: waySnapshot, policy: retain,
		},
		{events: []string{"few writes", "rollback", "replace", "compaction", "snapshot", "compaction"}, outage: "an empty restart", way: wayYoungest, policy: discard},
		{
			events: []string{"rollback", "restored snapshot", "rollback", "replace", "aborted restore", "restore", "restored snapshot"},
			outage: "a stop", way: waySnapshot, policy: retain, isAged: true, hasOlderRelease: true,
		},
		{
			events: []string{"restore", "rollback", "aborted restore", "compaction", "archive", "restored snapshot", "rollback"},
			outage: "an empty restart", way: wayYoungest, policy: discard,
		},
	}
}

// listStories returns every story with the given events.
func listStories(events []string) (all []story) {
	for _, outage := range slices.Sorted(maps.Keys(pastOutages)) {
		for _, way := range pastWays {
			if way == waySnapshot && !slices.Contains(events, "snapshot") && !slices.Contains(events, "rollback") {
				continue // Without a snapshot, the user follows the guide.
			}
			for _, isAged := range []bool{false, true} {
				s := story{events, outage, way, corev1.PersistentVolumeReclaimDelete, isAged, false}
				retained := s
				retained.policy = corev1.PersistentVolumeReclaimRetain
				older := retained
				older.hasOlderRelease = true
				all = append(all, s, retained, older)
			}
		}
	}
	return all
}

// TestRestoreModelWithPast tells a seeded sample of stories with up to 7 events. With SOAK=1, the sample is larger, and every story with up to
// 2 events is told too.
func TestRestoreModelWithPast(t *testing.T) {
	t.Parallel()
	all, random, names, sample := knownStories(), seeds.Rand(t), slices.Sorted(maps.Keys(pastEvents)), 150
	all = append(all, listCopyStories(nil)...)
	if tier.Soaking() {
		sample = 6000
		for _, first := range names {
			all = append(all, listCopyStories([]string{first})...)
			all = append(all, listStories([]string{first})...)
			for _, second := range names {
				all = append(all, listStories([]string{first, second})...)
			}
		}
	}
	for range sample {
		events := make([]string, 3+random.IntN(5))
		for i := range events {
			events[i] = names[random.IntN(len(names))]
		}
		stories := listStories(events)
		all = append(all, stories[random.IntN(len(stories))])
	}
	api, faults, ends := newDisasterAPI(t), map[string]int{}, map[string]int{}
	api.useOneClaim()
	flagged := 0
	for _, s := range all {
		told := &teller{past: newPast(api, s.policy, s.isAged), ends: ends}
		if told.tell(s); told.needsFlag {
			flagged++
		}
		for _, fault := range slices.Compact(told.faults) {
			if faults[fault]++; faults[fault] <= 3 {
				t.Errorf("%s\n%+v\n%s", fault, s, strings.Join(told.log, "\n"))
			}
		}
	}
	t.Logf("%d stories, of which %d need the flag; the restores end with %v; faults: %v", len(all), flagged, ends, faults)
	for _, end := range []string{"loss Unknown", v1alpha1.TaskReasonNewerData, v1alpha1.TaskReasonNoSource} {
		if ends[end] == 0 {
			t.Errorf("no restore ends with %q, only with %v", end, slices.Sorted(maps.Keys(ends)))
		}
	}
}
