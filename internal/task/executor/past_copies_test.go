package executor

import (
	"cmp"
	"maps"
	"slices"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// This file has the outages in which the members' data lies beside other copies: backups, scheduled snapshots, and volumes that are far behind.

// copyOutages has outages after which a copy has writes of its own, and outages after which a restore must not need --allow-data-loss.
var copyOutages = map[string]struct {
	cause       func(*teller)
	way         string
	needsNoFlag bool
}{
	"a running survivor that has overtaken a fork": {cause: func(t *teller) {
		common := t.current
		t.write(10, 1, 2)
		original := t.current
		t.loseClaims(1, 2)
		t.keepRunning()
		t.current, t.stray = common, original
		t.current.beforeElection = len(common.writes)
		t.write(30, 0, 1, 2)
		t.loseClaims(1, 2)
		t.keepRunning()
	}},
	"a follower that has not seen the commit of a bypassed write": {cause: func(t *teller) {
		common := t.current
		t.write(1, 1, 2)
		t.change(1, func(s *stored) { s.uncommitted = 1 })
		original := t.current
		t.loseClaims(2)
		t.provisionFor(2, nil)
		t.current, t.stray = common, original
		t.current.beforeElection = len(common.writes)
		t.write(30, 0, 2)
		t.loseClaims(2)
		t.scale(0)
	}},
	"damaged data beside an empty restart": {cause: func(t *teller) {
		t.current.beforeElection = len(t.current.writes)
		t.age(0, 1, 2)
		t.change(0, func(s *stored) { s.isDamaged = true })
		t.split(len(t.current.writes) + 30)
		t.change(1, func(s *stored) { s.compacted = s.revision() }) // Neither the logs nor the keys can be compared now.
		t.loseClaims(2)
		t.scale(0)
	}},
	"a backup of another history, and a running survivor": {cause: func(t *teller) { t.reinstallBesideBackup(); t.keepRunning() }},
	"a backup of another history, and a stopped survivor": {cause: func(t *teller) { t.reinstallBesideBackup(); t.scale(0) }},
	"a scheduled snapshot that is ahead":                  {cause: func(t *teller) { t.write(20, 1, 2); t.save(fromSchedule); t.loseClaims(1, 2); t.scale(0) }},
	"a backup that is ahead of a running survivor":        {cause: func(t *teller) { t.write(20, 1, 2); t.save(fromBackup); t.loseClaims(1, 2); t.keepRunning() }},
	"a split that shows only after the stop, beside a backup": {cause: func(t *teller) {
		t.write(20, 1, 2)
		t.save(fromBackup)
		t.loseClaims(1, 2)
		t.keepRunning()
		t.api.afterConfirmation = func() {
			t.startEmpty(3, 1, 2)
			t.api.afterConfirmation, t.hasChanged = nil, true
		}
	}},
	"a fork beside a running member":  {cause: (*teller).forkBesideRunningMember},
	"a fork beside an unreadable WAL": {cause: func(t *teller) { t.forkBesideRunningMember(); t.api.hidesRunningWALs = true }},
	"a published revision beside an empty side": {cause: func(t *teller) {
		t.write(20, 1, 2)
		t.published = t.current.revision()
		t.split(0)
		t.scale(0)
	}},
	"a user that only the scheduled snapshot has": {cause: func(t *teller) { t.addUser(1, 2); t.save(fromSchedule); t.loseClaims(1, 2); t.scale(0) }},

	"an idle cluster beside its schedule": {needsNoFlag: true, cause: func(t *teller) {
		t.addUser(0, 1, 2)
		t.api.tick(24 * time.Hour)
		t.saveBoth()
		t.loseClaims(1, 2)
		t.keepRunning()
	}},
	"a backup after a return": {needsNoFlag: true, cause: func(t *teller) {
		t.snapshot = t.current
		pastEvents["restored snapshot"](t)
		t.write(5, 0, 1, 2)
		t.save(fromBackup)
		t.destroyAll()
	}},
	"older backups":         {needsNoFlag: true, cause: func(t *teller) { t.saveBoth(); t.age(0, 1, 2); t.loseClaims(1, 2); t.keepRunning() }},
	"equal backups":         {needsNoFlag: true, cause: func(t *teller) { t.age(0, 1, 2); t.saveBoth(); t.loseClaims(1, 2); t.scale(0) }},
	"a stop beside backups": {needsNoFlag: true, cause: func(t *teller) { t.saveBoth(); t.age(0, 1, 2); t.scale(0) }},
	"a restore beside backups, which was aborted late": {needsNoFlag: true, cause: func(t *teller) {
		t.saveBoth()
		t.abortsRestores = true
		t.repair(pastOutages["a stopped survivor"], wayGuide)
		t.age(0, 1, 2)
		t.loseClaims(1, 2)
		t.keepRunning()
	}},
	"a member that has lagged for days": {needsNoFlag: true, cause: func(t *teller) { t.age(0, 2); t.loseClaims(2); t.scale(0) }},
	"a damaged member that has lagged beside a running survivor": {needsNoFlag: true, cause: func(t *teller) {
		t.change(1, func(s *stored) { s.isDamaged = true })
		t.age(0, 2)
		t.loseClaims(2)
		t.scale(3)
		t.running = []int{0}
	}},
	"a member that has lagged behind the WAL": {needsNoFlag: true, cause: func(t *teller) {
		t.write(5, 0, 1, 2)
		t.write(40, 0, 2)
		t.shortenWALs(0, 2)
		t.loseClaims(2)
		t.scale(0)
	}},
	"a deposed leader": {needsNoFlag: true, cause: func(t *teller) {
		common := t.current
		t.write(5, 1)
		t.change(1, func(s *stored) { s.uncommitted = 5 })
		t.current = common
		t.current.beforeElection = len(common.writes)
		t.write(2, 0, 2)
		t.loseClaims(2)
		t.scale(0)
	}},
	"a destroyed volume": {needsNoFlag: true, cause: func(t *teller) {
		t.change(1, func(s *stored) { s.isDestroyed = true })
		t.loseClaims(2)
		t.scale(0)
	}},
	"a snapshot of stopped members": {way: waySnapshot, needsNoFlag: true, cause: func(t *teller) {
		t.saveBoth()
		t.age(0, 1, 2)
		t.snapshot = t.current
		t.scale(0)
	}},
	"a snapshot of a running survivor": {way: waySnapshot, needsNoFlag: true, cause: func(t *teller) {
		t.snapshot = t.current
		t.loseClaims(1, 2)
		t.keepRunning()
	}},
}

// change changes the data of one member.
func (p *past) change(ordinal int, do func(*stored)) {
	s := p.volumes[p.volumeOf(ordinal)]
	do(&s)
	p.volumes[p.volumeOf(ordinal)] = s
}

// forkBesideRunningMember leaves the first member running without a quorum. The second member is stopped, and has writes of its own.
func (t *teller) forkBesideRunningMember() {
	t.fork(3, 10)
	t.loseClaims(2)
	t.provisionFor(2, nil)
	t.scale(3)
	t.running = []int{0}
}

// destroyAll destroys the data of all members, who keep their volumes.
func (t *teller) destroyAll() {
	for i := range 3 {
		t.change(i, func(s *stored) { s.isDestroyed = true })
	}
	t.scale(0)
}

// age lets some members take writes until they have compacted their keys, and their WALs have lost their beginning.
func (p *past) age(ordinals ...int) {
	p.write(40, ordinals...)
	p.compact(ordinals...)
	p.shortenWALs(ordinals...)
}

func (p *past) saveBoth() {
	p.save(fromBackup)
	p.save(fromSchedule)
}

// reinstallBesideBackup lets the members start empty beside a backup that is far ahead. Two members then lose their volumes.
func (p *past) reinstallBesideBackup() {
	p.write(60, 0, 1, 2)
	p.save(fromBackup)
	earlier := p.current
	p.loseClaims(0, 1, 2)
	p.install()
	p.write(10, 0, 1, 2)
	p.stray = earlier
	p.loseClaims(1, 2)
}

// listCopyStories returns every story in which some events are followed by one of these outages.
func listCopyStories(events []string) (all []story) {
	for _, outage := range slices.Sorted(maps.Keys(copyOutages)) {
		for _, policy := range []corev1.PersistentVolumeReclaimPolicy{corev1.PersistentVolumeReclaimDelete, corev1.PersistentVolumeReclaimRetain} {
			for _, isAged := range []bool{false, true} {
				all = append(all, story{events: events, outage: outage, way: cmp.Or(copyOutages[outage].way, wayGuide), policy: policy, isAged: isAged})
			}
		}
	}
	return all
}

// The user gives up the archives of an earlier installation. After the confirmation, the schedule saves writes that the source lacks.
func TestRestoreModelAfterConfirmation(t *testing.T) {
	t.Parallel()
	api := newDisasterAPI(t)
	api.useOneClaim()
	told := &teller{past: newPast(api, corev1.PersistentVolumeReclaimRetain, false)}
	told.write(2, 0, 1, 2)
	pastEvents["reinstall"](told)
	told.write(2, 0, 1, 2)
	told.save(fromSchedule)
	pastOutages["a running survivor"](told)
	api.afterConfirmation = func() { told.write(5); told.save(fromSchedule) }
	command := restoreCommand{fromAuto, true}
	out, _ := told.restore(command, true)
	if out.refused != v1alpha1.TaskReasonNewerData || out.asked == "" || !slices.Contains(out.listedSources(fromAuto), fromSchedule) {
		t.Fatalf("got %q: %s. Want a refusal that offers the snapshot", out.refused, out.message)
	}
	// The next confirmation lists the schedule, and covers its later snapshots too.
	if out, _ = told.restore(command, true); out.refused != "" || !strings.Contains(out.asked, "--from "+fromSchedule) {
		t.Errorf("the repeated command has asked %q, and ends with %q: %s", out.asked, out.refused, out.message)
	}
}
