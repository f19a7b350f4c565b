package restore

import (
	"slices"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// Corrupt data is a source where no member has better: a database without its log, a log from the first write on, or a log that continues a snapshot.

// damaged says that data is corrupt, and can be restored by itself, as a whole or in part.
func damaged(d *v1alpha1.RestoreData) bool { return d != nil && d.Recovery.Suffices() }

// bestDamaged is the newest corrupt data that passes a test. Nil: there is none, or a member's data is readable.
func (v *View) bestDamaged(passes func(*v1alpha1.RestoreData) bool) (best *v1alpha1.RestoreData) {
	for i := range v.Data {
		d := &v.Data[i]
		if readable(d) {
			return nil
		}
		switch {
		case !passes(d):
		case best == nil, compareLogs(d, best) > 0, compareLogs(d, best) == 0 && d.Recovery == v1alpha1.RecoveryWhole && best.Recovery != d.Recovery:
			best = d
		}
	}
	return best
}

// LogSource is the corrupt data whose log is applied to the requested snapshot, if it continues that. Nil: the snapshot is restored as it is.
func (v *View) LogSource() *v1alpha1.RestoreData {
	snapshot := v.Request.Source == v1alpha1.RestoreFromFile || v.Request.Source == v1alpha1.RestoreFromClaim
	if !snapshot || isTrue(v.Request.AllowDataLoss) {
		return nil
	}
	return v.bestDamaged(func(d *v1alpha1.RestoreData) bool { return d.Recovery != "" && d.WrittenAt != nil })
}

// first is the member whose pod reads a source that is no member's data.
func (v *View) first() Member {
	log := v.LogSource()
	return v.Members[max(0, slices.IndexFunc(v.Members, func(m Member) bool { return log != nil && m.Name == log.Member }))]
}

// backupIsBetter compares the backup with damaged data, of which only the lowest revision is certain.
func (v *View) backupIsBetter(d *v1alpha1.RestoreData) bool {
	if isTrue(d.Inconsistent) {
		return true
	}
	younger := v.Stored.TakenAt != nil && d.WrittenAt != nil && d.WrittenAt.Before(v.Stored.TakenAt)
	return v.Stored.Revision >= d.Revision && (d.Recovery == v1alpha1.RecoveryPartial || younger)
}

// besideSnapshot says what the snapshot lacks, or has gained from a log, as the end of a sentence.
func (v *View) besideSnapshot() (text string) {
	made := v.first().Maker.Made
	if made.Bare {
		text = "; it has no checksum, so only its pages were checked, and as a copy of member/snap/db it lacks the writes that were only in the WAL"
	}
	if log := v.LogSource(); log != nil && made.Log != "" {
		text += "; the WAL of " + log.Member + " " + made.Log
	} else if slices.ContainsFunc(v.Data, func(d v1alpha1.RestoreData) bool { return d.Recovery != "" }) {
		text += "; no member's WAL is applied to it"
	}
	return text
}
