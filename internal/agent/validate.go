package agent

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/agent/etcdproc"
	"github.com/etcdmember/kubectl-etcdmember/internal/agent/quarantine"
	"github.com/etcdmember/kubectl-etcdmember/internal/agent/volumerecord"
	"github.com/etcdmember/kubectl-etcdmember/internal/data/datadir"
	"github.com/etcdmember/kubectl-etcdmember/internal/etcd"
	"github.com/etcdmember/kubectl-etcdmember/internal/member/compare"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// dataChecker checks whether etcd can start with the data on the volume, and moves unusable data aside.
type dataChecker struct {
	*localMember
	version etcdproc.Version
	// maxAside is how many copies of data are kept aside at most.
	maxAside int
}

// inspect finds out what is in the data directory, and whether it has changed since etcd exited cleanly.
func (d *dataChecker) inspect(s *startupState) error {
	if err := quarantine.Resume(d.command.Dirs()); err != nil {
		return err
	}
	if copies, err := quarantine.List(d.command.Dirs()); err == nil {
		d.metrics.aside.Set(float64(len(copies)))
	}
	contents, err := datadir.Look(d.command.Paths())
	if err != nil {
		return err
	}
	s.contents, s.check, s.compared = &contents, nil, nil
	s.inspectedFiles, err = d.fingerprint()
	if contents != datadir.Present {
		d.core.forgetMember(time.Now())
	}
	switch {
	case s.record.Clean == nil:
	case err != nil:
		s.changed = err.Error()
	default:
		s.changed = s.record.Clean.Differs(s.inspectedFiles)
	}
	return nil
}

// dropIfChanged forces a new inspection if the data may have changed or could not be read.
func (d *dataChecker) dropIfChanged(s *startupState) {
	if s.contents == nil {
		return
	}
	now, err := d.fingerprint()
	readable := *s.contents == datadir.Present && (s.check == nil || s.check.err == nil)
	if readable && err == nil && s.inspectedFiles != nil && s.inspectedFiles.Differs(now) == "" {
		return
	}
	s.contents = nil
}

// validate checks the data. Corrupt or unreadable data is stored as the result, and is not returned as an error. waiting is the current
// reason for waiting, and prevents repeated log lines while unreadable data is validated again.
func (d *dataChecker) validate(ctx context.Context, s *startupState, full bool, waiting string) error {
	begun := time.Now()
	validate, mode := datadir.Sanity, "sanity"
	if full {
		validate, mode = datadir.Full, "full"
	}
	d.core.setDown("the data is being validated ("+mode+")", begun)
	survey, err := validate(ctx, d.command.Paths())
	if ctx.Err() != nil {
		return ctx.Err()
	}
	s.check = &check{survey: survey, err: err}
	result := "sound"
	if corrupt := (*datadir.CorruptError)(nil); errors.As(err, &corrupt) {
		s.check.corrupt, s.check.err = corrupt.Error(), nil
		result = "corrupt"
	} else if err != nil {
		result = "error"
	} else {
		d.core.setCorrupt("", time.Now())
	}
	d.metrics.checks.WithLabelValues(mode, result).Observe(time.Since(begun).Seconds())
	if err == nil || err.Error() != waiting {
		d.log.Info("Validated the data", "mode", mode, "took", time.Since(begun).Round(time.Millisecond).String(), "error", fmt.Sprint(err))
	}
	return nil
}

// setAside moves unusable data aside on the same volume. The order of the two record updates matters if the agent stops between them.
func (d *dataChecker) setAside(s *startupState, todo step) error {
	if *s.contents == datadir.Present {
		// The member had a log, and so may have acknowledged entries. Without those entries, the member cannot continue as an initial
		// member or as the learner that was added. etcd panics if its log is shorter than the leader expects.
		if err := d.record.change(func(r *volumerecord.Record) { r.Bootstrap, r.Joining = nil, "" }); err != nil {
			return err
		}
	}
	kept, err := quarantine.Quarantine(d.command.Dirs(), todo.kept, time.Now(), d.maxAside)
	if err != nil {
		return err
	}
	d.log.Info("Kept the data aside", "at", kept.Path, "why", todo.message)
	// Clear the clean exit only after the data has been moved. The clean exit may be the only proof of corruption, because a truncated log
	// looks like a log that was torn by a crash.
	if err := d.record.change(func(r *volumerecord.Record) { r.Clean = nil }); err != nil {
		return err
	}
	s.contents, s.check, s.changed, s.cluster, s.compared = nil, nil, "", nil, nil
	return nil
}

// compare compares this member's keys with the other voters' keys at one revision. A difference alone does not show which member is wrong.
// This member counts as wrong only if a majority of all voters agrees on different keys. In contrast, etcd's InitialCorruptCheck always
// blames the starting member.
func (d *dataChecker) compare(ctx context.Context, s *startupState) error {
	begun := time.Now()
	d.core.setDown("the keys are being compared with the other members'", begun)
	own, compacted, revision, err := datadir.Hash(ctx, d.command.Paths(), 0)
	if ctx.Err() != nil {
		return ctx.Err()
	}
	if err != nil {
		return fmt.Errorf("hashing the keys: %w", err)
	}
	all := slices.DeleteFunc(slices.Clone(s.cluster.members), func(m etcd.Member) bool { return m.Learner })
	peers := slices.DeleteFunc(slices.Clone(all), func(m etcd.Member) bool { return m.ID == s.check.survey.MemberID })
	voters, alike, others := len(all), len(all)-len(peers), map[uint32][]string{}
	for i, r := range d.finder.hashes(ctx, peers, revision) {
		switch hash, err := comparableHash(r, compacted); {
		case ctx.Err() != nil:
			return ctx.Err()
		case err != nil:
			d.log.Info("A member's keys can't be compared", "member", peers[i].Name, "why", err.Error())
		case hash == own:
			alike++
		default:
			others[hash] = append(others[hash], peers[i].Name)
		}
	}
	d.log.Info("Compared the keys", "revision", revision, "alike", alike, "different", others, "voters", voters, "took", time.Since(begun).Round(time.Millisecond).String())
	s.compared = &comparison{}
	for _, names := range others {
		if len(names) >= model.Quorum(voters) {
			s.compared.against = fmt.Sprintf("the keys up to revision %d differ from those of %s", revision, strings.Join(names, " and "))
		} else {
			d.log.Error(nil, "Other members have different keys. To find out which members are right, see docs/findings/HashesDiffer.md", "members", names, "revision", revision)
		}
	}
	return nil
}

// comparableHash returns another member's hash, if the hash can be compared with one of the given compact revision.
func comparableHash(r compare.Result, compacted int64) (uint32, error) {
	if r.Err != nil {
		return 0, r.Err
	}
	if r.Hash.CompactRevision != compacted {
		return 0, fmt.Errorf("the other member is compacted at revision %d, and this member at %d", r.Hash.CompactRevision, compacted)
	}
	return r.Hash.Hash, nil
}
