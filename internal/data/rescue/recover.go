package rescue

import (
	"context"
	"errors"
	"maps"
	"slices"

	"github.com/etcdmember/kubectl-etcdmember/internal/data/backend"
	"github.com/etcdmember/kubectl-etcdmember/internal/data/boltfile"
)

// maxRoots is the maximum number of scanned root pages that are tried.
const maxRoots = 4

// recoverOwn adds the bases that can be recovered from the member's database, unless all evidence shows that the database is intact. bbolt
// writes a commit to free pages, so the previous commit stays complete until etcd writes again.
func (d *Data) recoverOwn(ctx context.Context, scan bool) error {
	own := d.Bases[0]
	if own.size == 0 {
		return nil
	}
	var commits []*Base
	if own.pages != nil {
		commits = []*Base{own}
		if own.Damage == nil && own.Freelist != nil {
			commits[0] = own.derive(WithoutFreelist, own.Contents)
		}
		if previous := own.pages.Previous(); previous != nil {
			commits = append(commits, own.derive(PreviousCommit, own.reader.Read(previous)))
		}
	}
	found, err := d.recoverWhole(ctx, commits)
	if err != nil {
		return err
	}
	isBetterThanPieces := func(b *Base) bool {
		isWhole := found || (b.isFlawless() && d.lastReachable(b) >= d.Log.Last())
		return isWhole && !b.replaced && d.whyUnusable(b, 0) == "" && !d.isOwnFarAhead(b)
	}
	if slices.ContainsFunc(d.Bases, isBetterThanPieces) {
		return nil
	}
	maySalvage := scan || own.pages == nil
	if !maySalvage {
		if commits = d.partlyReadable(commits); len(commits) == 0 {
			return nil
		}
	}
	var runs scannedRuns
	roots, err := own.reader.Scan(boltfile.Headless(ctx, own.file, own.size, own.corrupt), func(run []*backend.Record) {
		if !maySalvage { // This saves memory. Only salvaging needs to know which records are neighbours.
			run = slices.DeleteFunc(slices.Clone(run), func(r *backend.Record) bool { return r.Equal(commits[0].Find(r.Revision)) })
		}
		runs = append(runs, run)
	})
	if err != nil {
		return err
	}
	if !maySalvage {
		return d.addReadable(ctx, commits, runs)
	}
	var scanned []*Base
	for _, root := range roots[:min(len(roots), maxRoots)] {
		scanned = append(scanned, own.derive(NewestRoot, own.reader.Read(root)))
	}
	if own.pages == nil {
		commits = scanned[:min(len(scanned), 2)] // The pages of earlier commits have been reused.
		if found, err := d.recoverWhole(ctx, commits); found || err != nil {
			return err
		}
	}
	return errors.Join(d.addReadable(ctx, d.partlyReadable(commits), runs), d.addSalvaged(ctx, slices.Concat(commits, scanned), runs))
}

// isOwnFarAhead reports whether the readable records of the member's database give more than a base and the WAL. A consistent result is worth a few
// writes, so more than a tenth of the records must be newer than that result, and they must outnumber the damaged revisions.
func (d *Data) isOwnFarAhead(b *Base) bool {
	own := d.Bases[0]
	reached := b.Revision + int64(len(between(d.requests.writes, b.ConsistentIndex+1, d.lastReachable(b))))
	newer := len(own.Records) - len(own.UpTo(reached))
	var damaged int64
	for _, hole := range own.Holes {
		damaged += max(0, min(hole.Last, own.Revision)-hole.First+1)
	}
	return int64(newer) > damaged && newer*10 > len(own.Records)
}

// unloggedAfter returns a revision of the member's database that is not in the base, and that no later entry can create. It returns 0 if
// there is none. If etcd starts with a WAL that has lost its end, etcd reuses the lost indexes for other entries.
func (d *Data) unloggedAfter(b *Base) int64 {
	own, q, written := d.Bases[0], d.requests, map[string]int{}
	for _, r := range own.Records[len(own.UpTo(b.Revision)):] {
		if r.Tombstone && q.lastSweep > b.ConsistentIndex {
			continue
		}
		if written[r.Key]++; written[r.Key] > len(between(q.touches[q.keyHash(r.Key)], b.ConsistentIndex+1, d.Log.Last())) {
			return r.Main
		}
	}
	return 0
}

// lastReachable returns the last entry to which the WAL continues a base.
func (d *Data) lastReachable(b *Base) uint64 { return d.Log.Around(b.ConsistentIndex).Last }

// recoverWhole looks for a base without a flaw in a file's last two commits.
func (d *Data) recoverWhole(ctx context.Context, commits []*Base) (found bool, err error) {
	if len(commits) == 0 {
		return false, nil
	}
	own, last := d.Bases[0], commits[0]
	if err := d.checkHistory(ctx, last); err != nil {
		return false, err
	}
	if last.isFlawless() && last.ConsistentIndex > 0 {
		if last != own {
			d.Bases = append(d.Bases, last)
		}
		// A commit that is older than the WAL may have a stale root page.
		if d.lastReachable(last) >= d.Log.Last() {
			return true, d.crossCheck(ctx, last, commits[len(commits)-1])
		}
	}
	take := func(b *Base) bool {
		// If no WAL continues the last commit, the previous commit is nearly as recent.
		continued := d.Log.Term(last.ConsistentIndex) != 0
		if !b.isFlawless() || (continued && d.lastReachable(b) < d.lastReachable(last)) {
			return false
		}
		if continued && own.State == Sound && d.unloggedAfter(b) > 0 {
			return false // The WAL lacks the writes, not the database.
		}
		d.Bases, own.replaced = append(d.Bases, b), !own.isFlawless()
		return continued || b.ConsistentIndex >= last.ConsistentIndex || !last.isFlawless()
	}
	for _, previous := range commits[1:] {
		if err := d.checkHistory(ctx, previous); err != nil || take(previous) {
			return true, err
		}
	}
	for _, b := range commits {
		rewound, err := d.rewind(ctx, b)
		if err != nil {
			return false, err
		}
		if rewound == nil {
			continue
		}
		taken := take(rewound)
		rewound.losses = []string{noWholeCommit}
		if taken {
			return true, nil
		}
	}
	return false, nil
}

// crossCheck compares a flawless commit with the previous commit. Only this comparison can reveal the loss of keys that are older than the
// WAL.
func (d *Data) crossCheck(ctx context.Context, last, previous *Base) error {
	if previous == last || previous.State != Sound {
		return nil
	}
	what := d.disagreement(previous.Contents, last)
	if what == "" && last.audit.excused == 0 && last.audit.gaveUp == 0 {
		return nil
	}
	// A flaw in the previous commit is not damage, because an interrupted commit may have begun to reuse its pages.
	if err := d.checkHistory(ctx, previous); err != nil || !previous.isFlawless() {
		return err
	}
	if what != "" {
		last.fit.differs = "its " + what + " differs from the previous commit"
		previous.losses = []string{"The last two commits of the database differ in " + what + ", and perhaps in more. Nothing shows which is right."}
	}
	// Starting from the previous commit lets etcd itself decide about the last writes.
	if d.lastReachable(previous) >= d.lastReachable(last) {
		d.Bases, last.replaced = append(d.Bases, previous), what != "" || previous.audit.excused < last.audit.excused || previous.audit.gaveUp < last.audit.gaveUp
	}
	return nil
}

// rewind drops the revisions of a commit from the first damaged one on, so that the WAL recreates them. It returns nil if that is
// impossible, or if the result might be wrong.
func (d *Data) rewind(ctx context.Context, b *Base) (*Base, error) {
	if len(b.Incomplete) > 0 || b.ConsistentIndex == 0 || b.isFlawless() {
		return nil, nil
	}
	a, err := d.audit(ctx, newKeyspace(b.Contents))
	if err != nil || a.leaseFlaw() != "" {
		return nil, err
	}
	missing := slices.Concat(b.Holes, gaps(b.Contents))
	if altered := d.compare(b, nil).altered; altered > 0 {
		missing = append(missing, backend.Span{First: altered, Last: altered})
	}
	// If no revision is missing or altered, etcd has continued numbering after the last revision that it found. The replay gives the later
	// writes different numbers.
	renumbers := len(missing) == 0
	if renumbers && (a.misfit == 0 || slices.ContainsFunc(b.Records[len(b.UpTo(a.below)):], d.requests.isNamed)) {
		return nil, nil
	}
	const attempts = 4 // each reads the WAL
	revision, index := b.Revision, b.ConsistentIndex
	if renumbers {
		index = a.misfit - 1
	}
	for _, s := range missing {
		revision = min(revision, s.First-1)
	}
	for range attempts {
		c := d.cut(b.Contents, revision, index)
		if c == nil || len(between(d.requests.settings, c.ConsistentIndex+1, b.ConsistentIndex)) > 0 {
			return nil, nil
		}
		if keys := newKeyspace(c); d.setLeases(keys) > 0 || lacksKeyOf(keys, b.Records) {
			return nil, nil
		}
		rewound := b.derive(Rewound, c)
		if err := d.checkHistory(ctx, rewound); err != nil || rewound.audit.misfit == 0 {
			return rewound, err
		}
		index = rewound.audit.misfit - 1
	}
	return nil, nil
}

// cut returns the contents up to the last revision that only one entry can have created, and makes that entry their consistent index. The
// arguments revision and index are upper limits. cut returns nil if there is no such revision since the compaction.
func (d *Data) cut(c *backend.Contents, revision int64, index uint64) *backend.Contents {
	for _, r := range slices.Backward(c.UpTo(revision)) {
		if r.Main < c.CompactRevision {
			break
		}
		if writer := d.requests.writerOf(r); writer > 0 && writer <= index {
			earlier := withRecords(c, c.UpTo(r.Main))
			earlier.ConsistentIndex, earlier.ConsistentTerm = writer, d.Log.Term(writer)
			return earlier
		}
	}
	return nil
}

// withRecords returns a copy that has other records, and no damage.
func withRecords(c *backend.Contents, records []*backend.Record) *backend.Contents {
	other := &backend.Contents{Facts: c.Facts, Buckets: map[string]map[string][]byte{}}
	maps.Copy(other.Buckets, c.Buckets)
	other.SetRecords(records)
	return other
}

// lacksKeyOf reports whether a later record changes a key that should exist but is missing. The WAL would not recreate that record.
func lacksKeyOf(keys *keyspace, records []*backend.Record) bool {
	return slices.ContainsFunc(records, func(r *backend.Record) bool {
		if r.Main <= keys.Revision || r.Tombstone {
			return false
		}
		return r.Created <= keys.Revision && keys.at(r.Key, keys.Revision) == nil
	})
}
