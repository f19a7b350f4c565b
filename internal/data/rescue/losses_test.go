package rescue

import (
	"os"
	"path/filepath"
	"testing"
)

func TestLossNamesTheKeysThatTheWALHas(t *testing.T) {
	m := newFakeMember(t)
	m.isLagging = true
	m.putKeys(0, 4)
	m.catchUp()
	m.putKeys(4, 30)
	m.compact()
	m.putKeys(30, 33)
	m.stop(4)
	p := m.plan(m.examine(true))
	lost, _ := m.compare(p)
	if len(lost) == 0 {
		t.Fatal("no key is lost")
	}
	for _, key := range lost {
		wantText(t, p.Losses, key)
	}
	wantText(t, p.Unchecked, "last records of the WAL")
	wantText(t, p.Unchecked, "no checksums")
}

func TestGapDoesNotHideALostEnd(t *testing.T) {
	m := newFakeMember(t)
	m.putKeys(0, 5)
	old := m.copyDatabase()
	m.isLagging = true
	m.putKeys(5, 10)
	m.catchUp()
	m.putKeys(10, 20)
	m.stop()
	m.write("db", old)
	files, err := filepath.Glob(filepath.Join(m.dir, "member", "wal", "*.wal"))
	must(t, err)
	must(t, os.Truncate(files[0], 10_000))
	p := m.plan(m.examine(true))
	wantText(t, p.Losses, "The WAL does not have entry 6")
	wantText(t, p.Losses, "The end of the WAL is lost")
}
