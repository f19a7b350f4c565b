package rescue

import (
	"fmt"
	"testing"
)

// withLostBranch returns a member whose WAL lacks nearly all writes, and whose third branch page is zero. Every seventh key was deleted.
func withLostBranch(t *testing.T, isCompacted bool) *fakeMember {
	m := newFakeMember(t)
	m.isLagging = true
	m.putKeys(0, 600)
	for i := 0; i < 600; i += 7 {
		m.deleteKey(i)
	}
	if isCompacted {
		m.compact()
	}
	m.catchUp()
	m.putKeys(600, 603)
	m.stop(2)
	return m
}

func TestLeavesBelowALostBranchAreRecovered(t *testing.T) {
	for _, scan := range []bool{true, false} { // A restore does not set Scan.
		t.Run(fmt.Sprint("scan=", scan), func(t *testing.T) {
			m := withLostBranch(t, false)
			p := m.plan(m.examine(scan))
			if lost, revived := m.compare(p); len(lost)+len(revived) > 0 {
				t.Errorf("got %d lost and %d revived keys, want none", len(lost), len(revived))
			}
			wantText(t, p.Losses, "Each of these revisions was found")
		})
	}
}

func TestCompactedLeavesNeedSalvaging(t *testing.T) {
	m := withLostBranch(t, true)
	d := m.examine(true)
	if lost, revived := m.compare(m.plan(d)); len(lost) == 0 || len(revived) > 0 {
		t.Errorf("without salvaging: got %d lost and %d revived keys, want some lost and none revived", len(lost), len(revived))
	}
	d.Salvage = true
	lost, revived := m.compare(m.plan(d))
	t.Logf("salvaging revives %q", revived)
	if len(lost) > 0 {
		t.Errorf("with salvaging: got the lost keys %q, want none", lost)
	}
}

// The WAL begins with the first entry, so an empty database gives a consistent result. That result lacks all writes after the WAL's end.
func TestDamagedDatabaseAheadOfTheWAL(t *testing.T) {
	for ahead, want := range map[int]Kind{3: Nothing, 60: Database} {
		m := newFakeMember(t)
		m.putKeys(0, 40)
		m.isLagging = true
		m.putKeys(40, 40+ahead)
		m.stop(1)
		if p := m.plan(m.examine(true)); p.Base.Kind != want || len(p.Losses) == 0 {
			t.Errorf("%d entries ahead: got %s with the losses %q, want kind %s and a loss", ahead, p.Base.Name(), p.Losses, want)
		}
	}
}
