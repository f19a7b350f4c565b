package rescue

import "testing"

func TestLeasesAcrossAGapInTheWAL(t *testing.T) {
	const kept, revokedInGap, grantedAgainInGap, grantedLater, revokedLater = 1, 2, 3, 4, 5
	m := newFakeMember(t)
	for _, id := range []int64{kept, revokedInGap, grantedAgainInGap, revokedLater} {
		m.grant(id)
	}
	m.revoke(grantedAgainInGap)
	m.isLagging = true
	m.revoke(revokedInGap)
	m.grant(grantedAgainInGap)
	m.putKeys(0, 20)
	m.catchUp()
	m.grant(grantedLater)
	m.revoke(revokedLater)
	m.putKeys(20, 22)
	m.stop(1)
	p := m.plan(m.examine(true))
	if p.Base.Method != ReadablePages || p.Replays() {
		t.Fatalf("got %s up to entry %d, want the readable pages up to entry %d", p.Base.Name(), p.Base.ConsistentIndex, p.Last)
	}
	for id, want := range map[int64]bool{kept: true, revokedInGap: false, grantedAgainInGap: true, grantedLater: true, revokedLater: false} {
		if got := hasLease(p.Base.Contents, id); got != want {
			t.Errorf("lease %d exists: got %t, want %t", id, got, want)
		}
	}
}
