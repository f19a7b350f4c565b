package rebuild

import (
	"context"
	"errors"
	"fmt"
	"hash/crc32"
	"slices"
	"time"

	"go.etcd.io/etcd/api/v3/etcdserverpb"
	"go.etcd.io/raft/v3/raftpb"
	"google.golang.org/protobuf/encoding/protowire"
	"google.golang.org/protobuf/proto"

	"github.com/etcdmember/kubectl-etcdmember/internal/data/datadir"
	"github.com/etcdmember/kubectl-etcdmember/internal/data/raftlog"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety/history"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// addEntries adds the facts by which a log is compared with other logs. It adds nothing if the WAL cannot be read again, so that the data counts
// as not compared. ends lists the indexes that the task has asked about.
func addEntries(ctx context.Context, log *raftlog.Log, ends []int64, found *restore.Found) {
	runs := log.Runs()
	if len(runs) == 0 {
		return
	}
	run, s := runs[len(runs)-1], sampler{}
	last := s.firstRequest(ctx, log.Backward, run.First, run.Last)
	if last == nil {
		return
	}
	for _, index := range history.CheckpointRevisions(int64(run.First), int64(last.GetIndex())) {
		s.firstRequest(ctx, log.Each, uint64(index), uint64(index))
	}
	// Failed elections leave terms without a request, which do not count.
	for end, terms := last.GetIndex(), 0; end >= run.First && terms < restore.MaxTerms; {
		begin := max(log.TermBegin(end), run.First)
		if s.firstRequest(ctx, log.Each, begin, end) != nil {
			s.firstRequest(ctx, log.Backward, begin, end)
			terms++
		}
		end = begin - 1
	}
	// A crash can lose the record of a commit, but the database applies only committed entries.
	commit := min(max(log.Commit, found.Index-uint64(found.Unapplied)), run.Last)
	committed, asked := s.firstRequest(ctx, log.Backward, run.First, commit), sampler{}
	for _, index := range ends {
		asked.firstRequest(ctx, log.Each, uint64(index), uint64(index))
	}
	if s.err != nil {
		return
	}
	found.Entries, found.EndEntries = history.FormatEntries(s.entries), history.FormatEntries(asked.entries)
	found.LogStart, found.LastCommitted = run.First, committed.GetIndex()
	if run.First == 1 {
		found.Began = timeOfRequest(s.firstRequest(ctx, log.Each, 1, run.Last).GetData(), found.Written)
	}
}

// addDamagedLog adds the terms and the origin, which the check of intact data reports. The earlier parts of a WAL with a gap are left out.
func addDamagedLog(ctx context.Context, log *raftlog.Log, found *restore.Found) {
	commit := min(log.Commit, log.Last())
	run := log.Around(commit)
	found.WithoutLog = log.Last() == 0
	for end := commit; end >= run.First && end <= run.Last && len(found.Terms) < restore.MaxTerms; {
		begin := max(log.TermBegin(end), run.First)
		found.Terms = slices.Insert(found.Terms, 0, v1alpha1.RestoreTerm{Term: int64(log.Term(end)), First: int64(begin), Last: int64(end)})
		end = begin - 1
	}
	// An error only leaves the origin unknown.
	_ = log.Each(ctx, 1, min(commit, log.Around(0).Last), func(e *raftpb.Entry) error {
		if found.Origin = formatOrigin(datadir.OriginOf(e)); found.Origin != "" {
			return errFound
		}
		return nil
	})
}

// formatOrigin returns an empty string if the origin is unknown.
func formatOrigin(sum uint64) string {
	if sum == 0 {
		return ""
	}
	return fmt.Sprintf("%016x", sum)
}

// sampler collects requests of a log, and keeps the first error.
type sampler struct {
	entries []history.Entry
	err     error
}

// walk visits a range of a log's entries in some order.
type walk func(ctx context.Context, first, last uint64, visit func(*raftpb.Entry) error) error

var errFound = errors.New("the request was found")

// firstRequest collects and returns the first request that a walk meets. It returns nil if the range has no request. The initial members and a
// leader's first entry are no requests, because those entries are equal in every history. Neither is a change of the members, because
// --force-new-cluster appends such changes in the term of another leader.
func (s *sampler) firstRequest(ctx context.Context, over walk, first, last uint64) (request *raftpb.Entry) {
	err := over(ctx, first, last, func(e *raftpb.Entry) error {
		if e.GetTerm() <= 1 || e.GetType() != raftpb.EntryNormal || len(e.GetData()) == 0 {
			return nil
		}
		request = e
		s.entries = append(s.entries, history.Entry{Index: int64(e.GetIndex()), Term: int64(e.GetTerm()), Sum: crc32.ChecksumIEEE(e.GetData())})
		return errFound
	})
	if !errors.Is(err, errFound) {
		s.err = errors.Join(s.err, err)
	}
	return request
}

// timeOfRequest returns when the member that has proposed a request was started, or the zero time. A request's ID has the low 40 bits of that
// time in milliseconds. The other bits come from near, which may be years later.
func timeOfRequest(data []byte, near time.Time) time.Time {
	var id uint64
	var request etcdserverpb.InternalRaftRequest
	if field, kind, n := protowire.ConsumeTag(data); field == 1 && kind == protowire.VarintType { // etcd 3.5 begins with a request of the v2 API.
		id, _ = protowire.ConsumeVarint(data[n:])
	}
	if id == 0 && proto.Unmarshal(data, &request) == nil {
		id = request.GetHeader().GetID()
	}
	if id == 0 || near.IsZero() {
		return time.Time{}
	}
	const unusedBits = 64 - 40
	difference := (int64(id>>8) - near.UnixMilli()) << unusedBits >> unusedBits
	return near.Add(time.Duration(difference) * time.Millisecond).Truncate(time.Second)
}
