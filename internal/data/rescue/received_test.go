package rescue

import (
	"testing"
)

// killedWhileReceiving returns a member whose own database and WAL end with entry 10, and the leader's database of entry 30.
func killedWhileReceiving(t *testing.T) (m *fakeMember, received []byte) {
	m = newFakeMember(t)
	m.putKeys(0, 10)
	own := m.copyDatabase()
	m.isLagging = true
	m.deleteKey(0)
	m.putKeys(5, 24)
	received = m.copyDatabase()
	m.stop()
	m.write("db", own)
	return m, received
}

const receivedName = "000000000000001e.snap.db"

func TestNewerReceivedDatabaseIsUsed(t *testing.T) {
	for name, c := range map[string]struct {
		file           string
		isOwnDestroyed bool
	}{
		"renamed":                {file: receivedName},
		"not renamed yet":        {file: "tmp123"},
		"own database destroyed": {file: receivedName, isOwnDestroyed: true},
	} {
		t.Run(name, func(t *testing.T) {
			m, received := killedWhileReceiving(t)
			m.write(c.file, received)
			if c.isOwnDestroyed {
				m.write("db", nil)
			}
			p := m.plan(m.examine(true))
			if p.Base.Path != m.path(c.file) || p.Last != 30 || len(p.Losses) > 0 {
				t.Errorf("got %s up to entry %d with the losses %q, want %s up to entry 30 without a loss", p.Base.Name(), p.Last, p.Losses, c.file)
			}
		})
	}
}

func TestDamagedReceivedDatabaseIsALoss(t *testing.T) {
	m, received := killedWhileReceiving(t)
	clear(received[:2*pageSize])
	m.write(receivedName, received)
	wantText(t, m.plan(m.examine(true)).Losses, "entries 11 to 30 are lost. The database "+m.path(receivedName))
}

func TestInterruptedTransferIsIgnored(t *testing.T) {
	m, received := killedWhileReceiving(t)
	m.write("tmp123", received[:len(received)/2])
	d := m.examine(true)
	if p := m.plan(d); !d.Intact() || p.Last != 10 || len(p.Losses) > 0 {
		t.Errorf("got the damage %q, entry %d and the losses %q, want intact data up to entry 10", d.Damage(), p.Last, p.Losses)
	}
}

// After --force-new-cluster, the received file has more entries than the WAL, but lacks the writes of the new cluster.
func TestReceivedDatabaseOfAbandonedHistoryIsNotUsed(t *testing.T) {
	_, received := killedWhileReceiving(t)
	m := newFakeMember(t)
	m.putKeys(0, 10)
	m.term++
	m.grant(1)
	m.stop()
	m.write(receivedName, received)
	p := m.plan(m.examine(true))
	if p.Last != 11 || len(p.Losses) > 0 {
		t.Errorf("got entry %d and the losses %q, want entry 11 without a loss", p.Last, p.Losses)
	}
	wantText(t, p.Doubts, m.path(receivedName)+" is not used")
}

func TestReceivedDatabaseThatContradictsTheOwnIsALoss(t *testing.T) {
	other := newFakeMember(t)
	other.putKeys(100, 200)
	m := newFakeMember(t)
	m.isLagging = true
	m.putKeys(0, 10)
	m.catchUp()
	m.stop()
	m.write("0000000000000064.snap.db", other.copyDatabase())
	other.stop()
	wantText(t, m.plan(m.examine(true)).Losses, "Nothing shows which is right")
}
