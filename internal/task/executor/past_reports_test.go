package executor

import (
	"fmt"
	"hash/crc32"
	"slices"
	"strings"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety/history"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// This file has the pods of the model with a past. They report every fact that real pods report.

// describe returns what a pod finds in some data.
func (p *past) describe(s stored, asked restore.Job) restore.Found {
	switch {
	case s.lineage == nil:
		return restore.Found{Empty: true}
	case s.isDestroyed:
		return restore.Found{Corrupt: "it is destroyed", Layout: restore.Layout{Data: "data/etcd"}, Written: s.at}
	}
	f := restore.Found{
		Sound: !s.isDamaged, Layout: restore.Layout{Data: "data/etcd"}, ClusterID: s.clusterID, MemberID: s.memberID(s.ordinal),
		Revision: s.revision() - int64(s.uncommitted), Unapplied: int64(s.uncommitted), Written: s.at,
	}
	if s.isDamaged {
		f.Corrupt, f.Recovery = "it is damaged", v1alpha1.RecoveryWhole
	}
	f.Voters, f.IDs = listed(s.idPrefix, 3)
	f.Voters[replacedOrdinal].ID, f.IDs = s.memberID(replacedOrdinal), append(f.IDs, s.newIDs...)
	compacted, purged, isWhole := s.compacted, s.purged, !s.hasShortWAL
	if p.isAged && len(s.writes) > s.inherited && s.lineage != p.stray.lineage {
		isWhole, compacted, purged = false, max(compacted, f.Revision/8*8-8), max(purged, len(s.writes)/8*8-8)
	}
	if f.Term, f.Index = 1, 3; !s.isWork {
		s.describeLog(&f, s.log(purged, isWhole), asked.Indexes)
	}
	if isWhole && !s.isWork {
		f.Origin, f.Began, f.LogStart = s.origin, s.began, 1
	}
	addKeys(&f, compacted, f.Revision, asked.Ends, func(revision int64) any { return s.writes[:revision-s.jump-1] })
	f.Auth = fmt.Sprint("users", s.user)
	return f
}

// log returns the requests in a WAL that lacks the first purged writes.
func (s stored) log(purged int, isWhole bool) (log []history.Entry) {
	add := func(index, term int, request any) {
		log = append(log, history.Entry{Index: int64(index), Term: int64(term), Sum: crc32.ChecksumIEEE(fmt.Append(nil, request))})
	}
	for index := firstRequest; isWhole && index <= notWrites; index++ {
		add(index, 2, s.origin)
	}
	for i := max(purged, s.inherited); i < len(s.writes); i++ {
		term := 2
		if s.beforeElection > 0 && i >= s.beforeElection {
			term = 3
		}
		add(i-s.inherited+notWrites+1, term, s.writes[i])
	}
	if s.isUserLogged {
		last := log[len(log)-1]
		add(int(last.Index)+1, int(last.Term), s.user)
	}
	return log
}

// describeLog adds the samples that a pod takes of a log, and the requests at some indexes.
func (s stored) describeLog(f *restore.Found, log []history.Entry, asked []int64) {
	var samples []history.Entry
	first, last := log[0], log[len(log)-1]
	committed, round := last.Index-int64(s.uncommitted), history.CheckpointRevisions(first.Index, last.Index)
	for i, e := range log {
		isNewTerm := i == 0 || log[i-1].Term != e.Term
		isLastOfTerm := i == len(log)-1 || log[i+1].Term != e.Term
		if isNewTerm || isLastOfTerm || e.Index == committed || slices.Contains(round, e.Index) {
			samples = append(samples, e)
		}
		if isNewTerm && e.Index <= committed {
			f.Terms = append(f.Terms, v1alpha1.RestoreTerm{Term: e.Term, First: e.Index})
		}
		if e.Index <= committed {
			f.Terms[len(f.Terms)-1].Last = e.Index
		}
	}
	f.Term, f.Index, f.LogStart, f.LastCommitted = uint64(last.Term), uint64(last.Index), uint64(first.Index), uint64(committed)
	f.Entries = history.FormatEntries(samples)
	f.EndEntries = history.FormatEntries(slices.DeleteFunc(log, func(e history.Entry) bool { return !slices.Contains(asked, e.Index) }))
}

func (p *past) report(ordinal int, asked restore.Job) restore.Found {
	return p.describe(p.volumes[p.volumeOf(ordinal)], asked)
}

func (p *past) reportArchive(name string, asked restore.Job) restore.Found {
	return p.describe(p.volumes[name], asked)
}

func (p *past) findArchives(a *disasterAPI) []model.Archive { return a.readArchives() }
func (p *past) gives(ordinal int) int64                     { return p.volumes[p.volumeOf(ordinal)].revision() }
func (p *past) revisionOf(given int64) int64                { return given }
func (p *past) judgeStart(restore.View) []string            { return nil }

func (p *past) made(from string, job restore.Job) (restore.Made, int64) {
	f := p.describe(p.dataOf(from), job)
	made := restore.Made{Source: true, From: restore.Original{Revision: f.Revision + f.Unapplied, Voters: 3, IDs: strings.Join(f.IDs, " ")}}
	if job.Checkpoints {
		made.From.Checksums = f.Checksums
	}
	return made, made.From.Revision
}

func (p *past) backup() *v1alpha1.RestoreBackup {
	s, exists := p.saved[fromBackup]
	if !exists {
		return nil
	}
	f := p.describe(s, restore.Job{})
	return &v1alpha1.RestoreBackup{State: v1alpha1.RestoreDataSound, Revision: f.Revision, TakenAt: restore.OptionalTime(s.at), Checkpoints: f.Checkpoints}
}

// save lets etcd-druid's sidecar or the schedule save the current data.
func (p *past) save(from string) {
	s := p.current
	s.at = p.api.tick(time.Second)
	if p.saved[from] = s; from == fromSchedule {
		p.api.scheduled = &model.ScheduledSnapshot{CronJob: "main-snapshots", Location: "pvc/backups", File: "newest.db", Revision: s.revision(), Started: s.at}
		p.api.scheduled.Auth = fmt.Sprint("users", s.user)
	}
}
