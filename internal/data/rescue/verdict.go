package rescue

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/etcdmember/kubectl-etcdmember/internal/plural"
)

func (p *Plan) findLosses(wanted uint64, toEnd bool) {
	lose := func(format string, args ...any) { p.Losses = append(p.Losses, fmt.Sprintf(format, args...)) }
	d, b := p.data, p.Base
	unlogged := d.Survey != nil && d.Survey.Unlogged > 0 // a crash explains why the database is ahead of the log
	p.Losses = slices.Clone(b.losses)
	if b.flawless() && toEnd && d.servedDamaged() {
		lose("etcd may have served clients from the damaged database: their transactions since then may have another result on the repaired one")
	}
	switch {
	case b.fit.other:
		lose("the WAL is not applied, because it is not of the database's history: %s", b.fit.differs)
	case b.fit.differs != "":
		lose("the database is altered: %s", b.fit.differs)
	}
	switch {
	case b.fit.other:
	case p.Last < wanted:
		lose("entries %d to %d are left out, because the WAL lacks entry %[1]d", p.Last+1, wanted)
	case !toEnd:
	case len(d.Log.Files) == 0:
		lose("there is no WAL in %s, so all writes after entry %d are lost, if there were any (a WAL elsewhere is named with --wal-dir)", d.WAL, p.Last)
	case d.Bases[0].ConsistentIndex > p.Last && !d.Bases[0].fit.other:
		lose("the database had applied entry %d, and the WAL ends before: the writes after entry %d are lost", d.Bases[0].ConsistentIndex, p.Last)
	case d.Log.EndLost, d.Log.Torn && d.droppedWrites(), p.Last > wanted && !unlogged:
		lose("the end of the WAL is lost, and with it all writes after entry %d, if there were any", p.Last)
	case d.unloggedAfter(b) > 0:
		lose("the database has a write at revision %d that the WAL lacks, and perhaps more; they are left out", d.unloggedAfter(b))
	}
	if s := d.snapshot; toEnd && s != nil && s.ConsistentIndex > p.Last && s.Revision > b.Revision {
		lose("%s goes on to entry %d: unless it is from before a restore, restore it as it is to keep the writes after entry %d", s.Name(), s.ConsistentIndex, p.Last)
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
		doubt("only --trust-base says that the snapshot and the WAL are one history")
	}
}

func (p *Plan) findUnchecked(toEnd bool) {
	switch p.Unchecked = p.Base.Unchecked(); {
	case !toEnd:
	case p.data.Log.Torn:
		p.TornEnd, p.Unchecked = true, append(p.Unchecked, tornEnd)
	case p.data.droppedWrites():
		p.Unchecked = append(p.Unchecked, "if the disk has dropped the WAL's last records too, that looks like its end")
	}
}

const tornEnd = "the WAL ends in an incomplete write, which a client saw confirmed only if the disk ignores flushes"

// Unchecked says which damage an intact directory could still have.
func (d *Data) Unchecked() []string {
	if d.Log.Torn {
		return append(d.Bases[0].Unchecked(), tornEnd)
	}
	return d.Bases[0].Unchecked()
}

// Unchecked says which damage a flawless base could still have.
func (b *Base) Unchecked() (all []string) {
	if b.hasChecksum() || !b.flawless() {
		return nil
	}
	if n := b.fit.values - b.fit.matched - b.fit.confirmed; n > 0 {
		all = append(all, fmt.Sprintf("a database has no checksums, and %d of its %s could not be compared with the WAL or a snapshot: changed bytes in those "+
			"would go unnoticed", n, plural.Of(b.fit.values, "value")))
	}
	if b.CompactRevision > 0 {
		all = append(all, fmt.Sprintf("a lost write from before the compaction at revision %d need not leave a trace", b.CompactRevision))
	}
	if n := b.audit.excused; n > 0 {
		all = append(all, fmt.Sprintf("the database lacks %s of the WAL that authentication or an alarm may have denied", plural.Of(n, "write")))
	}
	if b.audit.gaveUp > 0 {
		all = append(all, fmt.Sprintf("the entries up to %d could not be matched with revisions", b.audit.gaveUp))
	}
	return all
}

// droppedWrites says that the disk has not kept what was written to the database. It may have done the same to the WAL.
func (d *Data) droppedWrites() bool {
	own := d.Bases[0]
	return own.State == Corrupt || own.fit.differs != "" || d.NoStart != ""
}

// servedDamaged says that etcd may have started with a database that lacks writes, and has then taken new ones. Each start begins a term.
func (d *Data) servedDamaged() bool {
	own := d.Bases[0]
	if own.audit == nil || own.fit.wrong > 0 || own.fit.other {
		return false
	}
	lost := cmp.Or(own.audit.misfit, own.audit.unapplied)
	return lost > 0 && d.Log.Term(d.requests.lastPut) > d.Log.Term(lost)
}
