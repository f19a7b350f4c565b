package compare

import (
	"context"
	"fmt"
	"io"
	"slices"

	"github.com/etcdmember/kubectl-etcdmember/internal/data/boltfile"
	"github.com/etcdmember/kubectl-etcdmember/internal/data/keyhash"
)

// An open snapshot keeps its member from reusing the pages of that commit. A pod beside the member can therefore hash the member's own file,
// which is much faster than the stream. Only equal hashes count. Anything else is confirmed with the streams, so that there is no false alarm.

// FileHasher hashes the files of all members up to a revision, in the order of the clients. heads has the start of each member's open snapshot.
// progress gets the number of bytes that have been read from a member.
type FileHasher func(ctx context.Context, revision int64, heads [][]byte, progress func(member int, read int64)) ([]keyhash.Result, error)

// mostBuffered is more than the buffers between a member and this program hold. gRPC's window grows to at most 16 MiB.
const mostBuffered = 24 << 20

// hashFiles reports whether the members have a result. If not, their streams are unread.
func hashFiles(ctx context.Context, members []*member, revision int64, hash FileHasher) bool {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	var heads [][]byte
	for _, m := range members {
		if m.err != nil {
			return false
		}
		head, err := m.stream.data.Peek(boltfile.HeadSize)
		if err != nil {
			return false
		}
		heads = append(heads, slices.Clone(head))
		defer context.AfterFunc(m.stream.ctx, cancel)()
	}
	sums, err := hash(ctx, revision, heads, func(i int, read int64) { members[i].received.Store(read) })
	if err != nil || len(sums) != len(members) || !areEqual(sums) {
		for _, m := range members {
			m.received.Store(0)
		}
		return false
	}
	for i, m := range members {
		m.sum = sums[i]
	}
	together(members, func(m *member) {
		// A member that sends more data has kept its snapshot open until now.
		if _, err := io.CopyN(io.Discard, m.stream.data, mostBuffered); err != nil {
			m.err = fmt.Errorf("the snapshot has ended during the comparison: %w", err)
		}
	})
	return true
}

// areEqual compares the hashes that resultsOf will choose.
func areEqual(sums []keyhash.Result) bool {
	first := sums[0]
	compactionsDiffer := slices.ContainsFunc(sums, func(s keyhash.Result) bool { return s.CompactRevision != first.CompactRevision })
	return !slices.ContainsFunc(sums, func(s keyhash.Result) bool {
		return s.Revision != first.Revision || s.CurrentKeys != first.CurrentKeys || (!compactionsDiffer && s.Hash != first.Hash)
	})
}
