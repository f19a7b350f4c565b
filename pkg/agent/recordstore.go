package agent

import (
	"context"
	"errors"
	"fmt"
	"os"
	"sync"
	"time"

	"github.com/go-logr/logr"

	"github.com/etcdmember/kubectl-etcdmember/internal/sleep"
)

// errForeign refuses a write to another member's volume.
var errForeign = errors.New("the volume is another member's")

// recordStore is the record on the member's volume and its copy in memory. It is safe for concurrent use.
type recordStore struct {
	file *recordFile
	core *core
	log  logr.Logger
	// dataDir is made if it is not there.
	dataDir string
	// owner is the member's name and namespace.
	owner marker

	mu      sync.Mutex
	current record
	// broken is why the record can't be read. Nil: it can.
	broken error
	// foreign says that the volume belongs to another member by its record. Nothing else in the record is then true of this
	// member, and the record is left as it is.
	foreign bool
}

// load reads the record, and has core continue from it. While the record can't be read, the volume's owner is unknown, and a person must
// decide.
func (s *recordStore) load() {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.broken = nil
	if err := os.MkdirAll(s.dataDir, 0o700); err != nil {
		s.broken = fmt.Errorf("creating the data directory: %w", err)
		return
	}
	r, err := s.file.read()
	if err != nil {
		s.broken = err
		return
	}
	if r.Marker.differs(s.owner) != "" {
		s.foreign, s.current = true, record{Marker: r.Marker}
		return
	}
	s.current = *r
	s.core.resumeRecord(r)
}

// problem is why the record can't be read, or nil.
func (s *recordStore) problem() error {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.broken
}

// get is the record as it was last read or written.
func (s *recordStore) get() record {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.current
}

// change changes the record, on the volume first.
func (s *recordStore) change(change func(*record)) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	switch {
	case s.broken != nil:
		return s.broken
	case s.foreign:
		return errForeign
	}
	next := s.current
	change(&next)
	next.Transitions = s.core.transitions()
	if err := s.file.write(&next); err != nil {
		return err
	}
	s.current = next
	return nil
}

// claim makes another member's volume this member's.
func (s *recordStore) claim() {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.foreign = false
}

// saveTransitions writes the transitions to the volume whenever they change, until the context ends.
func (s *recordStore) saveTransitions(ctx context.Context, changed <-chan struct{}) {
	for sleep.Until(ctx, changed, time.Time{}) {
		if err := s.change(func(*record) {}); err != nil && !errors.Is(err, errForeign) {
			s.log.Error(err, "The transitions can't be written to the volume: a restart loses those that are not published yet")
		}
	}
}
