package rescue

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"strconv"
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/internal/data/boltfile"
)

// A follower that lags too far receives the leader's database. etcd writes that database to snap/tmpNNN, renames the file to snap/INDEX.snap.db,
// records the snapshot in the WAL, and renames the file to snap/db. A crash before the third step leaves a database that is newer than the WAL.

// findReceived returns the databases that the member has received and has not put in place.
func (d *Data) findReceived(ctx context.Context) (received []*Base) {
	dir := filepath.Join(d.Member, "snap")
	files, _ := os.ReadDir(dir) // The check of the member's own database reports why the directory is unreadable.
	for _, file := range files {
		b := &Base{Kind: Database, Path: filepath.Join(dir, file.Name()), isReceived: true}
		if index, isRenamed := strings.CutSuffix(file.Name(), ".snap.db"); isRenamed {
			if n, err := strconv.ParseUint(index, 16, 64); err == nil {
				b.indexInName = n
			}
			received = append(received, b)
		} else if strings.HasPrefix(file.Name(), "tmp") && b.hasFullLength(ctx) {
			received = append(received, b)
		}
	}
	return received
}

// hasFullLength reports whether the file is as long as its meta page says. An interrupted transfer leaves a shorter file, which is not damage.
func (b *Base) hasFullLength(ctx context.Context) bool {
	file, err := os.Open(b.Path)
	if err != nil {
		return false
	}
	defer file.Close()
	info, err := file.Stat()
	if err != nil {
		return false
	}
	pages, err := boltfile.Open(ctx, file, info.Size(), b.corrupt)
	return err == nil && !pages.Shorter()
}

// checkReceived checks that each received database which is newer than the WAL continues the member's history. The WAL alone cannot show that.
// A member that was started with --force-new-cluster keeps such a file, and then writes a different history.
func (d *Data) checkReceived() {
	own, committed := d.Bases[0], min(d.Log.Commit, d.Log.Last())
	for _, b := range d.Bases {
		if !b.isReceived || b.State != Sound || b.ConsistentIndex <= d.Log.Last() {
			continue
		}
		if term := d.Log.Term(committed); b.ConsistentTerm != 0 && b.ConsistentTerm < term {
			b.fit.other = true
			b.fit.differs = fmt.Sprintf("its entry %d is of term %d, but the WAL has reached term %d at entry %d", b.ConsistentIndex, b.ConsistentTerm, term, committed)
		}
		if !b.isFlawless() || !own.isFlawless() {
			continue
		}
		if what := d.disagreement(own.Contents, b); what != "" {
			b.losses = []string{fmt.Sprintf("The databases %s and %s differ in %s, and perhaps in more. Nothing shows which is right.", b.Path, own.Path, what)}
		}
	}
}

// lastApplied returns the last entry that the file has applied. The name of a received file shows that entry even if the file is unreadable.
func (b *Base) lastApplied() uint64 {
	if b.State == Sound {
		return b.ConsistentIndex
	}
	return max(b.ConsistentIndex, b.indexInName)
}

// databaseAfter returns the newest database of the member's history, even a damaged one, if that database has applied entries after index.
// Otherwise it returns nil.
func (d *Data) databaseAfter(index uint64) (newest *Base) {
	for _, b := range d.Bases {
		// Free pages can have a commit from before a restore, so a recovered commit counts only if it shares writes with the WAL.
		isEvidence := b.Method == "" || (b.isFlawless() && b.fit.proven)
		if b.Kind == Database && !b.fit.other && isEvidence && b.lastApplied() > index {
			newest, index = b, b.lastApplied()
		}
	}
	return newest
}

// IgnoredByEtcd returns a received database that is newer than the data that etcd would start with. It returns nil if there is none.
func (d *Data) IgnoredByEtcd() *Base {
	started := max(d.Log.Last(), d.Log.Commit, d.Bases[0].ConsistentIndex)
	if d.Survey != nil {
		started = max(started, d.Survey.ConsistentIndex)
	}
	if b := d.databaseAfter(started); b != nil && b.isReceived {
		return b
	}
	return nil
}
