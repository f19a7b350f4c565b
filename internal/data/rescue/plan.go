package rescue

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/internal/failure"
	"github.com/etcdmember/kubectl-etcdmember/internal/plural"
)

// Plan is a way to get the data back: a base, and the entries after it up to Last.
type Plan struct {
	Base *Base
	// Last and Term are those of the last entry in the result.
	Last, Term uint64
	// Writes is how many of the entries may make a revision. Only etcd can tell how many do.
	Writes int
	// Version is the minor version of etcd that must apply them. Empty: unknown.
	Version string
	// Losses say what the result lacks or has wrong, so that a person must accept it. Doubts say what can't be known from one member's files.
	Losses, Doubts []string

	data *Data
}

// Replays says that there are entries to apply, which takes etcd.
func (p *Plan) Replays() bool { return p.Last > p.Base.ConsistentIndex }

// Plan chooses the base that gives the most data. With before, the result has only the entries before that one. Errors are refusals.
func (d *Data) Plan(before uint64) (*Plan, error) {
	end := max(d.Log.Last(), d.Log.Commit)
	if before > end {
		return nil, failure.Refusef("the log in %s has no entry %d: it ends with %d; --list shows its deletions", d.WAL, before, end)
	}
	var plans []*Plan
	var reasons []string
	for _, b := range d.Bases {
		why := d.unusable(b, before)
		switch {
		case why == "":
			plans = append(plans, d.planFrom(b, before))
		case b.Kind == Snapshot && (b.State != Sound || b.fit.differs != ""):
			return nil, failure.Refusef("%s: name another snapshot, or see what the directory gives without one", why)
		default:
			reasons = append(reasons, why)
		}
	}
	if len(plans) == 0 {
		return nil, failure.Refusef("there is no database to apply the log to: %s. %s", strings.Join(reasons, "; "), d.wayOut(before))
	}
	best := slices.MaxFunc(plans, better)
	if i := slices.IndexFunc(d.Bases, func(b *Base) bool { return b.Kind == Snapshot }); i >= 0 {
		if why := d.unusable(d.Bases[i], before); why != "" {
			best.Doubts = append(best.Doubts, why+", so it is not the base")
		}
	}
	return best, nil
}

// PlanFromSnapshot is Plan with no other base than the source's snapshot.
func (d *Data) PlanFromSnapshot() (*Plan, error) {
	b := d.Bases[slices.IndexFunc(d.Bases, func(b *Base) bool { return b.Kind == Snapshot })]
	if why := d.unusable(b, 0); why != "" {
		return nil, failure.Refusef("%s", strings.ReplaceAll(why, b.Name(), "the snapshot"))
	}
	return d.planFrom(b, 0), nil
}

// better orders plans, the best last. Of two that reach as far, a snapshot's has a checksum, and a database's is faster than all of the log.
func better(a, b *Plan) int {
	prefer := func(has func(*Base) bool) int {
		switch {
		case has(a.Base) == has(b.Base):
			return 0
		case has(a.Base):
			return 1
		}
		return -1
	}
	return cmp.Or(
		prefer(func(b *Base) bool { return !b.fit.other }),
		cmp.Compare(a.Last, b.Last),
		prefer(func(b *Base) bool { return b.fit.differs == "" }),
		prefer(func(b *Base) bool { return b.fit.proven }),
		prefer(func(b *Base) bool { return b.fit.matched == b.fit.values }),
		prefer(func(b *Base) bool { return b.Kind == Snapshot }),
		cmp.Compare(a.Base.ConsistentIndex, b.Base.ConsistentIndex),
	)
}

// Name is how a sentence calls the base.
func (b *Base) Name() string {
	if b.Kind == Nothing {
		return "an empty database"
	}
	return "the " + strings.ToLower(string(b.Kind)) + " " + b.Path
}

// unusable says why nothing is made from a base. The member's own database is worth having without the log; a snapshot can be restored as it is.
func (d *Data) unusable(b *Base, before uint64) string {
	index := b.ConsistentIndex
	switch run := d.Log.Around(index); {
	case b.State == Missing:
		return b.Name() + " is missing"
	case b.State != Sound:
		return fmt.Sprintf("%s is %s (%s)", b.Name(), strings.ToLower(string(b.State)), b.Why)
	case b.Kind == Snapshot && b.fit.differs != "":
		return b.Name() + " and the log are not one history: " + b.fit.differs
	case before > 0 && index >= before:
		return fmt.Sprintf("%s has applied entry %d already", b.Name(), before)
	case b.Kind == Database && index == 0: // etcd makes an empty one if the file is missing
		return b.Name() + " has not applied any entry"
	case b.Kind != Snapshot:
		return ""
	case index > d.Log.Last():
		return fmt.Sprintf("%s has entry %d, and is newer than all that can be read of the log, or from before a restore", b.Name(), index)
	case run.Last < run.First:
		return fmt.Sprintf("there is a gap between %s, which ends with entry %d, and the log, which has %s", b.Name(), index, d.Entries())
	case !b.fit.proven && !d.trusted:
		return b.Name() + " has no write in common with the log, so nothing proves that they are one history (if you know that, as of one that was saved " +
			"right after a restore, give it to 'rescue' with --trust-base)"
	}
	return ""
}

// wayOut says what can be done without a base.
func (d *Data) wayOut(before uint64) string {
	runs := d.Log.Runs()
	if len(runs) == 0 {
		return "The log has no entries either: restore a snapshot as it is, or use another member's data"
	}
	restored := ""
	if d.Log.Around(0).Last > 0 && !d.fromBeginning() {
		restored = "The cluster was restored, so its log lacks the keys that it began with, and no snapshot from before fits it. "
	}
	if before > 0 {
		return restored + fmt.Sprintf("Name with --base a snapshot that was saved between entries %d and %d. "+
			"Until the cluster compacts, 'etcdctl get --rev' still reads deleted keys", d.Log.Around(before-1).First, before)
	}
	return restored + fmt.Sprintf("Name with --base a snapshot that was saved after entry %d. Else restore a snapshot as it is, or use another member's data",
		runs[len(runs)-1].First)
}

// Entries lists those that can be read.
func (d *Data) Entries() string {
	var runs []string
	for _, r := range d.Log.Runs() {
		runs = append(runs, fmt.Sprintf("%d to %d", r.First, r.Last))
	}
	if n := len(runs); n > 4 {
		runs = append(runs[:2], plural.Of(n-3, "more part"), runs[n-1])
	}
	if len(runs) == 0 {
		return "no entries"
	}
	return "entries " + plural.Enumerate(runs)
}

func (d *Data) planFrom(b *Base, before uint64) *Plan {
	p := &Plan{Base: b, Last: b.ConsistentIndex, Term: b.ConsistentTerm, Version: b.version, data: d}
	wanted := max(d.Log.Last(), d.Log.Commit)
	if before > 0 {
		wanted = before - 1
	}
	if !b.fit.other {
		p.Last = max(p.Last, min(d.Log.Around(p.Last).Last, wanted))
	}
	if p.Replays() {
		p.Term = d.Log.Term(p.Last)
	}
	p.Writes = len(between(d.requests.writes, b.ConsistentIndex+1, p.Last))
	for _, v := range d.requests.versions {
		if v.index > b.ConsistentIndex && v.index <= p.Last {
			p.Version = v.version
		}
	}
	p.findLosses(wanted, before == 0)
	p.findDoubts(before == 0)
	return p
}

func (p *Plan) findLosses(wanted uint64, toEnd bool) {
	lose := func(format string, args ...any) { p.Losses = append(p.Losses, fmt.Sprintf(format, args...)) }
	d, b := p.data, p.Base
	switch {
	case b.fit.other:
		lose("the log is not applied, because it is not of the database's history: %s", b.fit.differs)
	case b.fit.differs != "":
		lose("the database is altered: %s", b.fit.differs)
	}
	switch {
	case b.fit.other:
	case p.Last < wanted:
		lose("entries %d to %d are left out, because the log lacks entry %[1]d", p.Last+1, wanted)
	case !toEnd:
	case len(d.Log.Files) == 0:
		lose("there is no log in %s, so all writes after entry %d are lost, if there were any (a log elsewhere is named with --wal-dir)", d.WAL, p.Last)
	case d.Log.EndLost, p.Last > wanted && !d.unlogged:
		lose("the end of the log is lost, and with it all writes after entry %d, if there were any", p.Last)
	}
	if d.requests.v2Keys {
		lose("keys of etcd's v2 API are left out")
	}
}

func (p *Plan) findDoubts(toEnd bool) {
	doubt := func(format string, args ...any) { p.Doubts = append(p.Doubts, fmt.Sprintf(format, args...)) }
	d, b := p.data, p.Base
	if n := len(between(d.requests.writes, max(d.Log.Commit, b.ConsistentIndex)+1, p.Last)); n > 0 && len(b.Members) != 1 {
		doubt("it includes %s that this member had not seen committed; clients may have got no answer", plural.Of(n, "write"))
	}
	if toEnd && len(b.Members) != 1 {
		doubt("other members, if there were any, may have later writes")
	}
	if b.Kind == Snapshot && !b.fit.proven {
		doubt("only --trust-base says that the snapshot and the log are one history")
	}
	// Where the disk has lost writes to the database, it may have lost some to the log.
	if own := d.Bases[0]; toEnd && len(p.Losses) == 0 && (own.State == Corrupt || d.NoStart != "") {
		doubt("if the disk has zeroed the log's last records, that looks like its end: check the last writes that clients know of")
	}
	if n := b.fit.values - b.fit.matched - b.fit.confirmed; n > 0 && b.Kind == Database && b.fit.differs == "" {
		doubt("a database has no checksums, and %d of its %s could not be compared with the log or a snapshot: changed bytes in those would go unnoticed", n, plural.Of(b.fit.values, "value"))
	}
}
