package executor

import (
	"fmt"
	"hash/crc32"
	"iter"
	"slices"
	"strings"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety/history"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// The model of a restore knows the truth of a small disaster, and uses none of the product's reasoning. This file has the states.

// The revisions of the cluster's history. A database lacks the last two that its WAL has.
const (
	removedAt, snapshotAt, laggingAt, backupAt, sampledAt, acknowledged = 40, 50, 60, 70, 80, 100
	// notWrites is how many entries of the WAL are no revision.
	notWrites = 10
	// firstRequest is the index of a log's first request.
	firstRequest = 5
)

type fileState string

const fileSound, fileDamaged, fileGone, fileUnreadable fileState = "sound", "damaged", "gone", "unreadable"

// remains is what is left of a member, whose database and WAL have a claim each. had is the last revision in its WAL.
type remains struct {
	had     int64
	db, wal fileState
}

func (r remains) sound() bool { return r.db == fileSound && r.wal == fileSound }

// whole says that all can be recovered: the WAL continues the last good state of a damaged database.
func (r remains) whole() bool { return r.wal == fileSound && r.db != fileGone }

// inWAL is the last revision that the WAL still has.
func (r remains) inWAL() int64 {
	return map[fileState]int64{fileSound: r.had, fileDamaged: r.had - 1}[r.wal]
}

// gives is the revision that restoring it gives. 0: it can't be restored.
func (r remains) gives() int64 {
	if r.db == fileSound || r.whole() {
		return max(r.had-2, r.inWAL())
	}
	return 0
}

// What the ordinal after the voters has.
const (
	aLearner, aRemoved = "a learner", "a removed member"
	aLeftOver          = "a claim from before a restore"
)

type disaster struct {
	voters   []remains
	extra    string
	replicas int
	// adopted: the voters have EtcdMembers. running: members that have sound data and a replica answer.
	adopted, running bool
	// hasStore is true if etcd-druid has a backup.
	hasStore bool
	// archives has the retained volumes of voters that have lost their PVCs, by ordinal.
	archives map[int]retainedData
}

// all are the voters, and then the extra member.
func (d *disaster) all() []remains {
	had, exists := map[string]int64{aLearner: acknowledged, aRemoved: removedAt, aLeftOver: removedAt}[d.extra]
	if !exists {
		return d.voters
	}
	return append(slices.Clip(d.voters), remains{had, fileSound, fileSound})
}

// base is added to all revisions.
func (d *disaster) base() int64 {
	if d.extra == aLeftOver {
		return restore.Bump + removedAt
	}
	return 0
}

func (d *disaster) count(is func(remains) bool) (n int) {
	for _, r := range d.voters {
		if is(r) {
			n++
		}
	}
	return n
}

func (d *disaster) majority(is func(remains) bool) bool { return 2*d.count(is) > len(d.voters) }

// voterSets are all sets of up to three voters, in two orders, and all of four and five that have at most two kinds.
func voterSets() (all [][]remains) {
	var kinds []remains
	for _, had := range []int64{acknowledged, laggingAt} {
		kinds = append(kinds, remains{had, fileUnreadable, fileUnreadable}) // one pod mounts both
		for _, db := range []fileState{fileSound, fileDamaged, fileGone} {
			for _, wal := range []fileState{fileSound, fileDamaged, fileGone} {
				kinds = append(kinds, remains{had, db, wal})
			}
		}
	}
	for i, a := range kinds {
		all = append(all, []remains{a}, []remains{a, a, a, a}, []remains{a, a, a, a, a})
		for j, b := range kinds {
			if all = append(all, []remains{a, b}); i != j {
				all = append(all, []remains{a, b, b, b}, []remains{a, a, b, b}, []remains{b, b, b, b, a}, []remains{a, a, b, b, b})
			}
			for k, c := range kinds {
				if (i <= j && j <= k) || (i >= j && j >= k) {
					all = append(all, []remains{a, b, c})
				}
			}
		}
	}
	return slices.DeleteFunc(all, func(voters []remains) bool {
		return !(&disaster{voters: voters}).majority(func(r remains) bool { return r.had == acknowledged })
	})
}

func disasters() iter.Seq[disaster] {
	return func(yield func(disaster) bool) {
		for _, voters := range voterSets() {
			for _, extra := range []string{"", aLearner, aRemoved, aLeftOver} {
				for replicas := range len(voters) + 2 {
					started := disaster{voters: voters[:min(replicas, len(voters))]}
					answering := started.count(remains.sound)
					for _, seen := range [][2]bool{{false, false}, {true, false}, {false, true}, {true, true}} {
						noDisaster := seen[1] && (answering == 0 || 2*answering > len(voters))
						if !noDisaster && !yield(disaster{voters, extra, replicas, seen[0], seen[1], false, nil}) {
							return
						}
					}
				}
			}
		}
	}
}

func memberNamed(ordinal int) string { return fmt.Sprint("main-", ordinal) }

func ordinalOf(member string) int { return int(member[len(member)-1] - '0') }

// listed are the first voters of a cluster whose member IDs begin with that letter.
func listed(letter string, n int) (voters []restore.Voter, ids []string) {
	for i := range n {
		ids = append(ids, fmt.Sprint(letter, i))
		voters = append(voters, restore.Voter{ID: ids[i], Name: memberNamed(i), PeerURLs: []string{"http://" + memberNamed(i) + ".main:2380"}})
	}
	return voters, ids
}

// report is what the pod says that reads a member's volumes.
func (d *disaster) report(ordinal int, asked restore.Job) restore.Found {
	all := d.all()
	if ordinal >= len(all) {
		return restore.Found{Empty: true}
	}
	r, letter, n, base := all[ordinal], "a", len(d.voters), d.base()
	extra := ordinal == n
	if extra && d.extra == aLeftOver {
		letter, n, base = "b", n+1, 0
	}
	f := restore.Found{Corrupt: "it is damaged", Term: 2}
	if r.db != fileGone {
		f.Layout.Data = "data/etcd"
	}
	if r.wal != fileGone {
		f.Layout.WAL, f.Written, f.ClusterID, f.MemberID = "wal/etcd", time.Unix(r.had, 0), "c"+letter, fmt.Sprint(letter, ordinal)
	}
	switch {
	case r.db == fileReinstalled:
		return d.reportReinstalled(ordinal)
	case r.db == fileUnreadable:
		return restore.Found{Err: "input/output error"}
	case r.db == fileGone && r.wal == fileGone:
		return restore.Found{Empty: true}
	case r.gives() == 0 && r.inWAL() == 0:
		return restore.Found{Corrupt: f.Corrupt, Layout: f.Layout}
	case r.gives() == 0:
		f.Recovery, f.Index = v1alpha1.RecoveryWithSnapshot, uint64(r.inWAL()+notWrites)
		addLog(&f, letter, f.Index)
		return f
	case r.sound():
		f.Sound, f.Corrupt = true, ""
	case r.whole():
		f.Recovery = v1alpha1.RecoveryWhole
	default:
		f.Recovery = v1alpha1.RecoveryPartial
	}
	f.Index, f.Revision, f.Unapplied = uint64(r.gives()+notWrites), base+r.had-2, r.gives()-r.had+2
	f.Learner, f.Removed = extra && d.extra == aLearner, extra && d.extra == aRemoved
	f.Voters, f.IDs = listed(letter, n)
	if r.wal != fileGone {
		addLog(&f, letter, f.Index-uint64(f.Unapplied))
	}
	f.WithoutLog = r.wal == fileGone
	addKeys(&f, base, f.Revision, asked.Ends, func(revision int64) any { return fmt.Sprint(letter, revision) })
	return f
}

// addLog describes a whole log of one term. Each history has other requests.
func addLog(f *restore.Found, name string, committed uint64) {
	var entries []history.Entry
	for _, index := range []uint64{firstRequest, committed, f.Index} {
		entries = append(entries, history.Entry{Index: int64(index), Term: 2, Sum: crc32.ChecksumIEEE(fmt.Append(nil, name, index))})
	}
	f.Entries, f.Terms = history.FormatEntries(entries), []v1alpha1.RestoreTerm{{Term: 2, First: firstRequest, Last: int64(committed)}}
	f.Origin, f.Began, f.LogStart, f.LastCommitted = name, time.Unix(1, 0), 1, committed
}

// addKeys describes a database. keysAt stands for the keys at a revision. Only intact data has hashes.
func addKeys(f *restore.Found, compacted, last int64, ends []int64, keysAt func(revision int64) any) {
	sum := func(revision int64) uint32 { return crc32.ChecksumIEEE(fmt.Append(nil, keysAt(revision))) }
	ends = slices.DeleteFunc(slices.Clone(ends), func(end int64) bool { return end < max(compacted, 2) || end > last })
	f.Checkpoints, f.EndCheckpoints = history.FormatCheckpoints(history.CheckpointRevisions(compacted, last), sum), history.FormatCheckpoints(ends, sum)
	f.Compacted, f.Auth = compacted, "users"
	for _, revision := range slices.Compact([]int64{max(last>>4<<4, compacted, 1), last}) {
		if f.Sound {
			f.Hashes = append(f.Hashes, v1alpha1.RestoreHash{Revision: revision, Hash: fmt.Sprintf("%x", sum(revision))})
		}
	}
}

// whileRunning returns what a pod finds of data that etcd has locked.
func whileRunning(f restore.Found) restore.Found {
	f.Sound, f.InUse, f.Hashes, f.Checksums = false, true, nil, restore.Checksums{Auth: f.Auth}
	return f
}

// What a user restores, beside the members' data.
const (
	fromAuto, fromBackup          = "auto", "backup"
	fromFile, fromClaim, fromKept = "file", "claim", "archive"
	fromStaging                   = "another cluster's file"
	fromSchedule                  = "pvc/backups"
)

// made is what the pod reports that restores a snapshot, a kept volume or a backup, and the revision that it has got.
func (d *disaster) made(from string, job restore.Job) (restore.Made, int64) {
	made, letter, voters, revision := restore.Made{Source: true}, "a", len(d.voters), int64(snapshotAt)
	switch {
	case from == fromBackup:
		letter, voters, revision = "d", 1, backupAt
	case from == fromStaging:
		letter = "e"
	case strings.HasPrefix(from, "archive="):
		revision = d.archives[ordinalOf(from)].gives()
	case job.AddLog:
		revision = d.all()[ordinalOf(job.FromMember)].inWAL()
		made.LogEnd = uint64(revision + notWrites)
	}
	_, ids := listed(letter, voters)
	made.From = restore.Original{Revision: d.base() + revision, Voters: voters, IDs: strings.Join(ids, " ")}
	if job.Checkpoints {
		made.From.Checksums = d.hashSaved(letter, revision, job.Ends)
	}
	return made, revision
}

// hashSaved returns the checksums of a snapshot or a backup.
func (d *disaster) hashSaved(letter string, revision int64, ends []int64) restore.Checksums {
	var f restore.Found
	addKeys(&f, d.base(), d.base()+revision, ends, func(revision int64) any { return fmt.Sprint(letter, revision) })
	return f.Checksums
}

func (d *disaster) backup() *v1alpha1.RestoreBackup {
	if !d.hasStore {
		return nil
	}
	return &v1alpha1.RestoreBackup{
		State: v1alpha1.RestoreDataSound, Revision: d.base() + backupAt, TakenAt: restore.OptionalTime(time.Unix(backupAt, 0)),
		Checkpoints: d.hashSaved("a", backupAt, nil).Checkpoints,
	}
}
