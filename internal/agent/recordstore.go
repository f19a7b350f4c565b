package agent

import (
	"context"
	"errors"
	"fmt"
	"os"
	"sync"
	"time"

	"github.com/go-logr/logr"

	"github.com/etcdmember/kubectl-etcdmember/internal/agent/volumerecord"
	"github.com/etcdmember/kubectl-etcdmember/internal/util/sleep"
)

// errForeign refuses a write to another member's volume.
var errForeign = errors.New("the volume belongs to another member")

// recordStore is the record on the member's volume and its copy in memory. It is safe for concurrent use.
type recordStore struct {
	file *volumerecord.File
	core *core
	log  logr.Logger
	// dataDir is created if it does not exist.
	dataDir string
	// owner is the member's name and namespace.
	owner volumerecord.Marker

	mu      sync.Mutex
	current volumerecord.Record
	// broken is the error from reading the record, or nil.
	broken error
	// foreign is true if the record says that the volume belongs to another member. The rest of the record then does not apply to this
	// member, and is not modified.
	foreign bool
}

// load reads the record and passes the content to core. While the record is unreadable, the volume's owner is unknown and a user must
// decide.
func (s *recordStore) load() {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.broken = nil
	if err := os.MkdirAll(s.dataDir, 0o700); err != nil {
		s.broken = fmt.Errorf("creating the data directory: %w", err)
		return
	}
	r, err := s.file.Read()
	if err != nil {
		s.broken = err
		return
	}
	if r.Marker.Differs(s.owner) != "" {
		s.foreign, s.current = true, volumerecord.Record{Marker: r.Marker}
		return
	}
	s.current = *r
	s.core.resumeRecord(r)
}

// problem returns the error from reading the record, or nil.
func (s *recordStore) problem() error {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.broken
}

// get is the record as it was last read or written.
func (s *recordStore) get() volumerecord.Record {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.current
}

// change modifies the record, first on the volume and then in memory.
func (s *recordStore) change(change func(*volumerecord.Record)) error {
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
	if err := s.file.Write(&next); err != nil {
		return err
	}
	s.current = next
	return nil
}

// takeOwnership takes ownership of another member's volume.
func (s *recordStore) takeOwnership() {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.foreign = false
}

// saveTransitions writes the transitions to the volume whenever they change, until the context ends.
func (s *recordStore) saveTransitions(ctx context.Context, changed <-chan struct{}) {
	for sleep.Until(ctx, changed, time.Time{}) {
		if err := s.change(func(*volumerecord.Record) {}); err != nil && !errors.Is(err, errForeign) {
			s.log.Error(err, "Cannot write the transitions to the volume. A restart would lose the unpublished transitions")
		}
	}
}
