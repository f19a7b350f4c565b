package compare

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"io"
	"sync"
	"sync/atomic"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/data/boltfile"
	"github.com/etcdmember/kubectl-etcdmember/internal/data/keyhash"
	"github.com/etcdmember/kubectl-etcdmember/internal/etcd"
)

// stallTimeout is how long a stream that is being read may deliver no data.
const stallTimeout = 30 * time.Second

// member is one member during a comparison.
type member struct {
	client *etcd.Client
	space  Space
	status *etcd.Status
	// stream is nil unless a snapshot is open.
	stream   *stream
	received atomic.Int64
	sum      keyhash.Result
	// err is why the member has no hash. A member that has failed gets no further requests.
	err error
}

func (m *member) hasNoResult() bool { return m.err != nil && damageOf(m.err) == "" }

func (m *member) readStatus(ctx context.Context) { m.status, m.err = m.client.Status(ctx) }

// open starts a snapshot, and makes sure that the snapshot has the revision.
func (m *member) open(ctx context.Context, revision int64) {
	m.stream = openStream(ctx, m.client, m.status, m.space, &m.received)
	if _, m.err = m.stream.data.Peek(1); m.err == nil {
		m.err = m.checkRevision(ctx, revision)
	}
	if m.err != nil {
		m.close()
	}
}

// checkRevision reads one key at the revision. The content of an open snapshot is fixed, so the snapshot has the revision if this read succeeds.
// The response also names the member behind the connection, which a snapshot does not (safety rule 24).
func (m *member) checkRevision(ctx context.Context, revision int64) error {
	page, err := m.client.KeySizes(ctx, etcd.KeyRange{From: "\x00", Revision: revision, Limit: 1}, stallTimeout)
	switch {
	case etcd.IsCompacted(err), etcd.IsFutureRevision(err):
		return fmt.Errorf("revision %d cannot be hashed: %w", revision, err)
	case err == nil && page.MemberID != m.status.MemberID:
		return fmt.Errorf("%s: %w by now, %s", m.client.Endpoint(), etcd.ErrOtherMember, page.MemberID)
	}
	return err
}

// hashStream reads the snapshot to its end.
func (m *member) hashStream(revision int64) {
	defer m.close()
	s := m.stream
	sum, err := keyhash.OfStream(s.ctx, s.data, revision)
	if err == nil || damageOf(err) != "" {
		// The checksum at the end proves that the member has sent what was read.
		if _, incomplete := io.Copy(io.Discard, s.data); incomplete != nil {
			err = incomplete
		}
	}
	switch {
	case errors.Is(err, keyhash.ErrTooManyRecords), errors.Is(err, boltfile.ErrUnsupportedStream):
		err = fmt.Errorf("%w: %w", ErrPastLimit, err)
	case err != nil && s.ctx.Err() != nil:
		err = context.Cause(s.ctx)
	}
	m.sum, m.err = sum, err
}

func (m *member) close() {
	if m.stream != nil {
		m.stream.close()
		m.stream = nil
	}
}

// stream is an open snapshot. The member sends data only as fast as the data is read.
type stream struct {
	ctx      context.Context
	cancel   context.CancelCauseFunc
	pipe     *io.PipeReader
	data     *bufio.Reader
	received *atomic.Int64
	pace     pacer
	running  sync.WaitGroup
}

func openStream(ctx context.Context, client *etcd.Client, before *etcd.Status, space Space, received *atomic.Int64) *stream {
	pipe, w := io.Pipe()
	s := &stream{pipe: pipe, received: received}
	s.ctx, s.cancel = context.WithCancelCause(ctx)
	s.data = bufio.NewReader(s)
	s.running.Go(func() {
		_, err := client.Snapshot(s.ctx, w)
		if err != nil && s.ctx.Err() != nil {
			err = context.Cause(s.ctx)
		}
		_ = w.CloseWithError(err)
	})
	s.running.Go(func() { s.cancel(watch(s.ctx, client, before, space, &s.pace)) })
	return s
}

// Read waits for the pacer, and stops the stream if no data arrives in time.
func (s *stream) Read(p []byte) (int, error) {
	s.pace.wait(s.ctx)
	stalled := time.AfterFunc(stallTimeout, func() { s.cancel(fmt.Errorf("the member has sent no data of its snapshot for %s", stallTimeout)) })
	defer stalled.Stop()
	n, err := s.pipe.Read(p)
	s.received.Add(int64(n))
	return n, err
}

func (s *stream) close() {
	s.cancel(nil)
	_ = s.pipe.Close()
	s.running.Wait()
}
