package rebuild

import (
	"context"
	"errors"
	"hash/crc32"
	"time"

	"go.etcd.io/etcd/api/v3/etcdserverpb"
	"go.etcd.io/raft/v3/raftpb"
	"google.golang.org/protobuf/encoding/protowire"
	"google.golang.org/protobuf/proto"

	"github.com/etcdmember/kubectl-etcdmember/internal/data/raftlog"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety/history"
)

// addEntries adds the facts by which a log is compared with other logs. It adds nothing if the WAL cannot be read again, so that the data counts
// as not compared.
func addEntries(ctx context.Context, log *raftlog.Log, found *restore.Found) {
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
			terms++
		}
		end = begin - 1
	}
	if s.err != nil {
		return
	}
	found.Entries = history.FormatEntries(s.entries)
	if run.First == 1 {
		found.Began = timeOfRequest(s.firstRequest(ctx, log.Each, 1, run.Last).GetData(), found.Written)
	}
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
// leader's first entry are no requests, because those entries are equal in every history.
func (s *sampler) firstRequest(ctx context.Context, over walk, first, last uint64) (request *raftpb.Entry) {
	err := over(ctx, first, last, func(e *raftpb.Entry) error {
		if e.GetTerm() <= 1 || len(e.GetData()) == 0 {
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
