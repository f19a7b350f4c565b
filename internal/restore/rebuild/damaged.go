package rebuild

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"path/filepath"
	"slices"
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/internal/data/datadir"
	"github.com/etcdmember/kubectl-etcdmember/internal/data/rescue"
	"github.com/etcdmember/kubectl-etcdmember/internal/etcd"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
	"github.com/etcdmember/kubectl-etcdmember/internal/util/failure"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// examine calls rescue.Examine with retries, because an etcd in a crash loop locks the data from time to time.
func examine(ctx context.Context, s rescue.Source) (d *rescue.Data, err error) {
	for range 10 {
		if d, err = rescue.Examine(ctx, s); !failure.IsRefused(err) {
			break
		}
	}
	return d, err
}

var errLacksWrites = errors.New("the data is damaged, although etcd may still start")

// checkExamined combines datadir.Full with the evidence that 'doctor --data-dir' requires, because well-formed pages can still lack writes. The
// arguments d and err are the results of Examine.
func checkExamined(ctx context.Context, paths datadir.Paths, d *rescue.Data, err error) (*datadir.Survey, error) {
	if failure.IsRefused(err) {
		return nil, datadir.ErrLocked
	}
	if err == nil {
		if !d.Intact() {
			err = fmt.Errorf("%w: %s", errLacksWrites, d.Damage())
		} else if newer := d.IgnoredByEtcd(); newer != nil {
			err = fmt.Errorf("%w: etcd would start without the newer database %s, which the member has received from the leader", errLacksWrites, filepath.Base(newer.Path))
		} else if d.Survey != nil {
			return d.Survey, nil
		}
	}
	s, full := datadir.Full(ctx, paths) // Full distinguishes damage from read errors.
	return s, cmp.Or(full, err)
}

// surveyDamaged adds to found what can be recovered from corrupt data. d is nil if the data has not been examined yet.
func surveyDamaged(ctx context.Context, paths datadir.Paths, d *rescue.Data, job restore.Job, found *restore.Found) {
	say := func(format string, args ...any) {
		found.Corrupt = fmt.Sprintf("%.400s; %.600s", found.Corrupt, fmt.Sprintf(format, args...))
	}
	// Data that could not be examined must not count as destroyed. Data that etcd has locked is read again after the stop.
	giveUp := func(err error) {
		say("what can be recovered is unknown: %v", err)
		if !failure.IsRefused(err) {
			found.Corrupt, found.Err = "", found.Corrupt
		}
	}
	if d == nil {
		var err error
		if d, err = examine(ctx, rescue.Source{Paths: paths}); err != nil {
			giveUp(err)
			return
		}
		defer d.Close()
	}
	if d.Log.MemberID != 0 {
		found.ClusterID, found.MemberID = etcd.ID(d.Log.ClusterID).String(), etcd.ID(d.Log.MemberID).String()
	}
	addEntries(ctx, d.Log, job.Indexes, found)
	addDamagedLog(ctx, d.Log, found)
	p, err := d.Plan(0)
	if err != nil {
		if runs := d.Log.Runs(); len(runs) > 0 {
			found.Recovery, found.Term, found.Index = v1alpha1.RecoveryWithSnapshot, d.Log.Term(d.Log.Last()), d.Log.Last()
			say("its WAL has %s, and can be applied to a snapshot from that time", d.Entries())
		}
		return
	}
	members, err := p.Members(ctx)
	if err != nil {
		giveUp(err)
		return
	}
	found.Term, found.Index, found.Revision, found.Unapplied = p.Term, p.Last, p.Base.Revision, int64(p.Writes)
	found.Size, found.Version = p.Base.DBSize, p.Version
	addMembers(found, members, etcd.ID(d.Log.MemberID))
	found.IDs = knownIDs(members, p.Base.Removed)
	what := "its database"
	switch {
	case p.Base.Kind == rescue.Nothing:
		what = "its WAL, which begins with the first write"
	case p.Replays():
		what = "its database and its WAL"
	}
	if lost := losses(d, p); lost != "" {
		mayLackOldKeys := p.Base.Method == rescue.ReadablePages || p.Base.Method == rescue.Rewound
		found.Recovery, found.Inconsistent = v1alpha1.RecoveryPartial, mayLackOldKeys || p.Base.Differs() != ""
		say("only part of the data can be recovered from %s: %s", what, lost)
	} else {
		found.Recovery = v1alpha1.RecoveryWhole
		if len(p.Unchecked) > 0 {
			what += ", as far as its files can show"
		}
		say("all data can be recovered from %s", what)
	}
	if !found.Inconsistent && p.Base.Kind != rescue.Nothing {
		_, found.Checksums = hashes(p.Base.Contents, job.Ends)
	}
}

// losses describes the losses of a plan, and a CORRUPT alarm of the member. It returns an empty string if there is neither.
func losses(d *rescue.Data, p *rescue.Plan) string {
	all := slices.Clone(p.Losses)
	if slices.Contains(etcd.OwnAlarms(p.Base.Alarms, etcd.ID(d.Log.MemberID)), etcd.AlarmCorrupt) {
		all = append(all, "Alarm CORRUPT is raised, so keys may be wrong or missing.")
	}
	return joinSentences(all)
}

// joinSentences omits the last period, because the caller's message goes on.
func joinSentences(sentences []string) string {
	return strings.TrimSuffix(strings.Join(sentences, " "), ".")
}

// recoverDamaged builds a database in the work directory from the recoverable part of corrupt data.
func (p *Pod) recoverDamaged(ctx context.Context, from datadir.Paths, work string) (Database, error) {
	d, err := examine(ctx, rescue.Source{Paths: from})
	if err != nil {
		return Database{}, err
	}
	defer d.Close()
	plan, err := d.Plan(0)
	if err != nil {
		return Database{}, fmt.Errorf("%w: %w", ErrFinal, err)
	}
	if lost := losses(d, plan); lost != "" && !p.Job.AllowLoss {
		return Database{}, fmt.Errorf("%w: %s. Accept the loss with --allow-data-loss", ErrFinal, lost)
	}
	if err := p.checkFreeSpace(restore.Room(plan.Base.DBSize)); err != nil {
		return Database{}, err
	}
	file, err := plan.Replay(p.Programs.Etcd, work).Run(ctx)
	return Database{File: file, Of: etcd.ID(d.Log.MemberID)}, err
}

// addLog applies the WAL of a member with corrupt data to a snapshot's database, and describes the outcome. A WAL that does not match the
// snapshot is skipped. end is the last entry that was applied, or 0.
func (p *Pod) addLog(ctx context.Context, to *Database, work string) (said string, end uint64, err error) {
	const without = "use --allow-data-loss to restore the snapshot without the WAL"
	d, err := examine(ctx, rescue.Source{Paths: pathsOf(p.Old, p.Job.From), Snapshot: to.File})
	if err != nil {
		return "", 0, fmt.Errorf("%w: %s", err, without)
	}
	defer d.Close()
	plan, err := d.PlanFromSnapshot()
	if err != nil {
		return fmt.Sprintf("is not applied, so later writes are lost: %.600v", err), 0, nil
	}
	replay := plan.Replay(p.Programs.Etcd, filepath.Join(work, "replay"))
	replay.Move = true
	if to.File, err = replay.Run(ctx); err != nil {
		return "", 0, fmt.Errorf("applying the member's WAL to the snapshot: %w: %s", err, without)
	}
	revision, err := revisionOf(to.File)
	said = fmt.Sprintf("is applied to the snapshot, which gives revision %d instead of %d", max(revision, plan.Base.Revision), plan.Base.Revision)
	if len(plan.Losses) > 0 {
		said += fmt.Sprintf(". %.600s", joinSentences(plan.Losses))
	}
	return said, plan.Last, err
}
