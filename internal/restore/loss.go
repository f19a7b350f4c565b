package restore

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/etcdmember/kubectl-etcdmember/internal/plural"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
	"github.com/etcdmember/kubectl-etcdmember/pkg/roll"
)

// Rule 21: a loss is none, at least so many writes, or unknown, and none needs a proof.

// omission is data that the restored cluster will or may lack, and that was seen or could be read. Each needs the user's consent.
type omission struct {
	// writes is how many are certain to be missing. 0: unknown.
	writes int64
	// what is left out, and instead how to keep it. Empty: there is no way.
	what, instead string
	// avoidable: that way needs no consent itself.
	avoidable bool
	// newer: it is a member's later data, which the table of the survey shows as well.
	newer bool
}

// help ranks what the user can do about it.
func (o omission) help() int {
	switch {
	case o.avoidable:
		return 2
	case o.instead != "":
		return 1
	}
	return 0
}

// omissions compares the source with all else that is known of the cluster's data.
func (v *View) omissions() []omission { return append(v.storedOmissions(), v.publishedOmissions()...) }

// storedOmissions are those of the members' volumes, and of the backup.
func (v *View) storedOmissions() (all []omission) {
	leftOut := v.leftOut()
	for _, h := range leftOut {
		if v.hasWrites(h) {
			all = append(all, omission{
				what:    "all writes to the separate cluster of " + v.describe(h) + " would be left out, and remain only on the old volumes",
				instead: "restore them with --from member=" + h[0].Member,
			})
		}
	}
	for i := range v.Data {
		d := &v.Data[i]
		if isTrue(d.Superseded) || slices.Contains(slices.Concat(leftOut...), d) {
			continue
		}
		if o := v.omissionOf(d); o.what != "" {
			all = append(all, o)
		}
		if isTrue(d.V2Keys) {
			all = append(all, omission{what: d.Member + " has keys of etcd's v2 API, which remain only on the old volumes"})
		}
	}
	return slices.Concat(all, v.differences(), v.backupOmissions())
}

// omissionOf is what the restored cluster lacks of one member's data. Zero: nothing that could be kept.
func (v *View) omissionOf(d *v1alpha1.RestoreData) omission {
	isSource := !v.Elsewhere() && d == v.Source()
	switch {
	case d.State == v1alpha1.RestoreDataUnknown:
		return omission{
			what: fmt.Sprintf("the data of %s is unknown (%s), and may have later writes than %s", d.Member, d.Message, v.origin()), instead: "make it readable",
		}
	case isSource && isTrue(d.Inconsistent):
		return omission{what: "any key in the data of " + d.Member + " may be missing or old", instead: "restore a snapshot with --from"}
	case isSource && d.Recovery == v1alpha1.RecoveryPartial:
		return omission{
			what: fmt.Sprintf("the data of %s may have had later writes than can be recovered", d.Member), instead: "restore a snapshot with --from",
		}
	case !v.Elsewhere() && v.apartFromSource(d) && last(d) != 1 && last(d) <= last(v.Source()):
		return omission{what: d.Member + " has the data of a separate cluster, whose writes remain only on the old volumes"}
	case isSource || !v.mayBeNewer(d):
		return omission{}
	}
	has, instead := fmt.Sprintf("%s has data of revision %d", d.Member, d.Revision), "restore it with --from member="+d.Member
	switch {
	case d.Recovery == v1alpha1.RecoveryWithSnapshot:
		has, instead = fmt.Sprintf("%s has a WAL up to entry %d without a database", d.Member, d.Index), ""
	case isTrue(d.Inconsistent):
		has, instead = d.Member+" has damaged data in which any key may be missing or old", ""
	case damaged(d):
		has = d.Member + " has damaged data that can be recovered"
	case d.Revision == 0:
		has = "a running etcd uses the data of " + d.Member
	case isTrue(d.Alarmed):
		has += " with alarm CORRUPT"
	}
	than, whole := v.origin(), usable(d) || d.Recovery == v1alpha1.RecoveryWhole
	if revision, _ := v.revisions(); revision > 0 {
		than += fmt.Sprintf(", which has revision %d", revision)
	}
	return omission{writes: v.missing(d.Revision), what: has + ", and it may have later writes than " + than, instead: instead, newer: true, avoidable: whole && !v.surpassed(d)}
}

// surpassed says that another member has later entries.
func (v *View) surpassed(d *v1alpha1.RestoreData) bool {
	return slices.ContainsFunc(v.Data, func(o v1alpha1.RestoreData) bool { return !isTrue(o.Superseded) && compareLogs(&o, d) > 0 })
}

// mayBeNewer says that a member's data is not proven to be contained in the source.
func (v *View) mayBeNewer(d *v1alpha1.RestoreData) bool {
	_, highest := v.revisions()
	switch source := v.Source(); {
	case !readable(d) && d.Recovery == "":
		return false // nothing is left of it
	case highest > 0 && d.Revision > highest:
		return true
	case v.RestoresBackup():
		if readable(d) {
			return d.Revision == 0 || last(d) > highest
		}
		return damaged(d) && last(d) > highest && !v.backupIsBetter(d)
	case v.Elsewhere():
		// Nothing proves that a snapshot is of the same history as sound data. Damaged data adds its WAL to it, if that fits.
		mayHaveMore := d.Recovery == v1alpha1.RecoveryWithSnapshot || (damaged(d) && last(d) > highest)
		logLeftOut := highest > 0 && mayHaveMore && !v.first().Maker.Made.LogApplied
		return readable(d) || logLeftOut
	case readable(d) && answered(d):
		return d.Index > source.Index // its term may be that of elections in vain
	case readable(d):
		return compareLogs(d, source) > 0
	case damaged(d) && last(d) <= source.Revision:
		return false // its later entries write no key
	default:
		// A running member answers with its commit index, and its WAL may have more. It is compared when it is stopped.
		return source.State != v1alpha1.RestoreDataInUse && compareLogs(d, source) > 0
	}
}

// apartFromSource finds the splits that Histories does not, because one side is damaged.
func (v *View) apartFromSource(d *v1alpha1.RestoreData) bool {
	source := v.Source()
	return differ(d.ClusterID, source.ClusterID) || (readable(d) && damaged(source) && contradicts(slices.Concat(Histories(v.Data)...), d, source))
}

// backupOmissions has a backup that may be newer than the member's data that is restored: the new cluster's backups supersede it. The sidecar fails
// alike for a damaged backup and for a store that can't be reached.
func (v *View) backupOmissions() []omission {
	switch _, highest := v.revisions(); {
	case v.RestoresBackup():
	case v.Stored != nil && v.Stored.State == v1alpha1.RestoreDataUnknown:
		what := fmt.Sprintf("the backup could not be read (%s), and may have later writes than %s", v.Stored.Message, v.origin())
		return []omission{{writes: v.missing(v.Announced), what: what, instead: "make it readable"}}
	case v.Stored != nil && v.replayed() > 0 && v.Stored.Revision > highest:
		what := fmt.Sprintf("the backup has revision %d, and %s only %d", v.Stored.Revision, v.origin(), highest)
		return []omission{{writes: v.missing(v.Stored.Revision), what: what, instead: "restore it with --from backup"}}
	case v.Stored == nil && v.Store && highest > 0 && v.Announced > highest:
		what := fmt.Sprintf("the backup has revision %d by its Leases, and %s only %d", v.Announced, v.origin(), highest)
		return []omission{{writes: v.missing(v.Announced), what: what, instead: "restore it with --from backup"}}
	}
	return nil
}

// publishedOmissions has the revisions that members have published. These are samples, so the cluster may have got much further.
func (v *View) publishedOmissions() []omission {
	_, highest := v.revisions()
	missing := v.missing(v.Published)
	switch {
	case v.split(): // they may be those of either side
	case v.NewestAtRebuild > 0 && v.Published > max(v.NewestAtRebuild, highest):
		what := fmt.Sprintf("the cluster has reached revision %d since its data was read, and had %d", v.Published, v.NewestAtRebuild)
		return []omission{{writes: missing, what: what, instead: "run the command again"}}
	case highest == 0 || v.Published <= highest:
	case v.PublishedAt.IsZero():
		return []omission{{writes: missing, what: fmt.Sprintf("revision %d was published", v.Published)}}
	default:
		return []omission{{writes: missing, what: fmt.Sprintf("revision %d was published by %s", v.Published, utc(v.PublishedAt))}}
	}
	return nil
}

// revisions are the source's revision, and the highest that it can have with its WAL. 0: unknown.
func (v *View) revisions() (certain, highest int64) {
	switch {
	case v.RestoresBackup() && v.Stored != nil:
		return v.Stored.Revision, v.Stored.Revision
	case v.Elsewhere():
		return v.snapshot().Revision, v.snapshot().Revision
	case v.replayed() > 0:
		return v.replayed(), v.replayed()
	}
	source := v.Source()
	return source.Revision, last(source)
}

// replayed is the revision that a member's data has with its WAL. It can be less than was expected, since not every entry is a write. 0: unknown.
func (v *View) replayed() int64 {
	if revision := v.sender().Maker.Made.From.Revision; revision > 0 && !v.Elsewhere() {
		return max(revision, v.Source().Revision)
	}
	return 0
}

// missing is how many writes the source is certain to lack up to a revision of the cluster.
func (v *View) missing(revision int64) int64 {
	_, highest := v.revisions()
	if highest == 0 || restoredBetween(highest, revision) {
		return 0
	}
	return max(0, revision-highest)
}

// restoredBetween says that a restore may have raised the revisions, so that their difference counts no writes.
func restoredBetween(earlier, later int64) bool { return later-earlier > Bump/2 }

// provenComplete says that every quorum has a voter whose WAL was read to its end. Each acknowledged write is then in one of these, and so in the newest.
func (v *View) provenComplete() bool {
	source := v.Source()
	if v.Elsewhere() || len(source.Voters) == 0 || v.Published > last(source) || v.surpassed(source) {
		return false
	}
	if v.disputed() {
		return false
	}
	read := 0
	for _, d := range v.votersWith(source) {
		if d.State == v1alpha1.RestoreDataSound || d.Recovery == v1alpha1.RecoveryWhole {
			read++
		}
	}
	quorum := model.Quorum(len(source.Voters))
	if source.Unapplied > 0 { // one of these entries may change the voters
		return read >= quorum
	}
	return read > len(source.Voters)-quorum
}

// mostMissing is the best lower bound. The omissions overlap, so they do not add up.
func mostMissing(all []omission) (writes int64) {
	for _, o := range all {
		writes = max(writes, o.writes)
	}
	return writes
}

// unaccepted refuses omissions, unless the loss is accepted. It names the one with the best way out.
func (v *View) unaccepted(all []omission) *roll.Decision {
	if len(all) == 0 || isTrue(v.Request.AllowDataLoss) {
		return nil
	}
	o := slices.MaxFunc(all, func(a, b omission) int {
		return cmp.Or(cmp.Compare(a.help(), b.help()), cmp.Compare(a.writes, b.writes))
	})
	if writes := mostMissing(all); writes > 0 {
		o.what = fmt.Sprintf("restoring %s loses at least %s; %s", v.origin(), plural.Of(writes, "write"), o.what)
		o.instead = cmp.Or(o.instead, "restore a later snapshot with --from if there is one")
	}
	if o.instead != "" {
		o.instead += ", or "
	}
	return refuse(21, v1alpha1.TaskReasonNewerData, "%s: %saccept the loss with --allow-data-loss", o.what, o.instead)
}
