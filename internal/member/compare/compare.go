// Package compare hashes the keys of running members at one revision, without blocking any member (safety rule 25). Tasks, the flag --hash, the
// action Verify and the agent all use this package.
//
// The package never sends etcd's HashKV request. A member serves no read, write or lease renewal while scanning the database for that request. With a
// cold page cache and a network disk, the scan outlasts an election timeout at a few megabytes, and it cannot be cancelled. Instead, each member
// streams a snapshot, which has a transaction of its own, and package keyhash computes the same hash from the stream.
package compare

import (
	"context"
	"errors"
	"fmt"
	"math"
	"slices"
	"sync"
	"time"

	"golang.org/x/sync/semaphore"

	"github.com/etcdmember/kubectl-etcdmember/internal/data/keyhash"
	"github.com/etcdmember/kubectl-etcdmember/internal/etcd"
	"github.com/etcdmember/kubectl-etcdmember/internal/util/sleep"
)

// ErrPastLimit means that hashing a member's keys would exceed a safety limit. Retrying soon does not help.
var ErrPastLimit = errors.New("the keys cannot be hashed within the limits that protect the member and this program")

// ErrOtherFailed is the result of a member that was not read to the end, because another member has no hash and Options.NeedsAll is set.
var ErrOtherFailed = errors.New("another member has no hash")

// Options configure a comparison.
type Options struct {
	// Revision is the revision to hash. If it is 0, the newest revision that all members have is hashed.
	Revision int64
	// NeedsAll ends the comparison as soon as one member fails, so that the others do not send their databases in vain. Damage does not count as
	// a failure, because damage is a result.
	NeedsAll bool
	// Space limits how far the databases may grow during the comparison.
	Space Space
	// Files is tried before the streams are read. It may be nil, and must be nil for databases up to estimate.LargestStreamedDatabase.
	Files FileHasher
	// Progress is called about twice a second with the number of bytes that have been read from all members, and their total. It may be nil.
	Progress func(read, total int64)
}

// Result is the outcome for one member. Exactly one of Hash and Err is set.
type Result struct {
	Hash *etcd.Hash
	Err  error
	// IsLeader says that the member was the leader when the comparison began.
	IsLeader bool
}

// Damage describes the damaged page that the member's database has. It returns an empty string if no damage was found.
func (r Result) Damage() string { return damageOf(r.Err) }

func damageOf(err error) string {
	if damage := (*keyhash.DamageError)(nil); errors.As(err, &damage) {
		return damage.Detail
	}
	return ""
}

const (
	// attempts is how often the streams are opened if a compaction removes the chosen revision. An attempt that fails in this way reads no data.
	attempts = 3
	// The streams are stopped after leastPatience, plus the time that their size takes at slowestRate bytes a second.
	leastPatience = 5 * time.Minute
	slowestRate   = 8 << 20
	// largeDatabase is the size from which a comparison takes half of the budget.
	largeDatabase = 512 << 20
	// progressInterval is the time between two calls of Options.Progress.
	progressInterval = 500 * time.Millisecond
)

// budget limits the memory and the network traffic of one process to two large comparisons at a time, or to many small ones.
var budget = semaphore.NewWeighted(2 * largeDatabase)

// Hashes hashes the keys of the members, and returns the results in the same order. All hashes in the results are comparable with each other.
//
// The streams are opened together, so that a later compaction cannot remove the revision. They are read one after the other, so that only one
// member's disk is busy at a time.
func Hashes(ctx context.Context, clients []*etcd.Client, o Options) []Result {
	members := make([]*member, len(clients))
	for i, client := range clients {
		members[i] = &member{client: client, space: o.Space}
	}
	hashAll(ctx, members, o)
	return resultsOf(members)
}

// Each is Hashes for a caller that does not import this package, such as a live.Querier. It calls result once for each client, in their order.
func (s Space) Each(ctx context.Context, clients []*etcd.Client, progress func(read, total int64), result func(i int, hash *etcd.Hash, isDamaged bool, err error)) {
	for i, r := range Hashes(ctx, clients, Options{Space: s, Progress: progress}) {
		result(i, r.Hash, r.Damage() != "", r.Err)
	}
}

func hashAll(ctx context.Context, members []*member, o Options) {
	together(members, func(m *member) { m.readStatus(ctx) })
	together(members, func(m *member) { m.err = o.Space.Check(m.status.MemberID.String()) })
	var largest, total int64
	for _, m := range withoutFailed(members) {
		largest, total = max(largest, m.status.DBSize), total+m.status.DBSize
	}
	weight := min(largest, largeDatabase)
	if err := budget.Acquire(ctx, weight); err != nil {
		together(members, func(m *member) { m.err = err })
		return
	}
	defer budget.Release(weight)

	patience := leastPatience + time.Duration(total/slowestRate)*time.Second
	ctx, cancel := context.WithTimeoutCause(ctx, patience, fmt.Errorf("%w: the transfer took longer than %s", ErrPastLimit, patience))
	defer cancel()
	defer closeAll(members)
	revision := openAll(ctx, members, o.Revision)
	defer reportProgress(ctx, members, total, o.Progress)()
	if o.Files != nil && hashFiles(ctx, members, revision, o.Files) {
		return
	}
	for _, m := range withoutFailed(members) {
		if o.NeedsAll {
			hashUnlessOtherFails(m, members, revision)
		} else {
			m.hashStream(revision)
		}
	}
}

// hashUnlessOtherFails reads the stream of m only while every member can still have a result. A stream can wait minutes for its turn, and is stopped
// if its member restarts meanwhile.
func hashUnlessOtherFails(m *member, members []*member, revision int64) {
	// A member whose stream was stopped reports that cause, so that ErrOtherFailed is never the only error.
	if m.err = context.Cause(m.stream.ctx); m.err != nil {
		return
	}
	if slices.ContainsFunc(members, (*member).hasNoResult) {
		m.err = ErrOtherFailed
		return
	}
	cancel := m.stream.cancel
	for _, other := range members {
		if other != m && other.stream != nil {
			stop := context.AfterFunc(other.stream.ctx, func() { cancel(ErrOtherFailed) })
			defer stop()
		}
	}
	m.hashStream(revision)
}

// openAll opens a stream from each member, and returns a revision that the streams have. A member whose stream lacks the revision fails.
func openAll(ctx context.Context, members []*member, wanted int64) (revision int64) {
	for attempt := 1; ; attempt++ {
		if revision = wanted; wanted == 0 {
			together(members, func(m *member) { m.readStatus(ctx) })
			revision = math.MaxInt64
			for _, m := range withoutFailed(members) {
				revision = min(revision, m.status.Revision)
			}
		}
		together(members, func(m *member) { m.open(ctx, revision) })
		isCompacted := func(m *member) bool { return etcd.IsCompacted(m.err) }
		if wanted != 0 || attempt == attempts || !slices.ContainsFunc(members, isCompacted) {
			return revision
		}
		closeAll(members)
		for _, m := range members {
			if isCompacted(m) {
				m.err = nil
			}
		}
	}
}

// resultsOf chooses hashes that are comparable. If the members are compacted at different revisions, only the hashes of their current keys are.
func resultsOf(members []*member) []Result {
	hashed := withoutFailed(members)
	compactionsDiffer := slices.ContainsFunc(hashed, func(m *member) bool { return m.sum.CompactRevision != hashed[0].sum.CompactRevision })
	results := make([]Result, len(members))
	for i, m := range members {
		results[i] = Result{Err: m.err, IsLeader: m.status != nil && m.status.IsLeader()}
		if m.err != nil {
			continue
		}
		hash := &etcd.Hash{Header: m.status.Header, Hash: m.sum.Hash, CompactRevision: m.sum.CompactRevision, HashRevision: m.sum.Revision}
		if compactionsDiffer {
			hash.Hash, hash.CompactRevision = m.sum.CurrentKeys, m.sum.Revision
		}
		results[i].Hash = hash
	}
	return results
}

// reportProgress calls report regularly until stop is called.
func reportProgress(ctx context.Context, members []*member, total int64, report func(read, total int64)) (stop func()) {
	if report == nil {
		return func() {}
	}
	return sleep.Repeat(ctx, progressInterval, func(context.Context) {
		var read int64
		for _, m := range members {
			read += m.received.Load()
		}
		report(min(read, total), total)
	})
}

func withoutFailed(members []*member) []*member {
	return slices.DeleteFunc(slices.Clone(members), func(m *member) bool { return m.err != nil })
}

// together calls do at the same time for all members that have not failed.
func together(members []*member, do func(*member)) {
	var wg sync.WaitGroup
	for _, m := range withoutFailed(members) {
		wg.Go(func() { do(m) })
	}
	wg.Wait()
}

func closeAll(members []*member) {
	for _, m := range members {
		m.close()
	}
}
