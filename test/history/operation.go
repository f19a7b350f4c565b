package history

import (
	"fmt"
	"time"
)

// Kind is the type of an operation.
type Kind string

// The kinds of operations.
const (
	Put            Kind = "put"
	Get            Kind = "get"
	CompareAndSwap Kind = "compare-and-swap"
)

// Outcome is what a client knows about the result of a request.
type Outcome int

// The outcomes.
const (
	// Unknown means that there was no response, or an inconclusive error. The request may be applied at any later time.
	Unknown Outcome = iota
	// Acknowledged means that the request was applied.
	Acknowledged
	// Failed means that the request was refused and certainly not applied.
	Failed
)

// Version is a key's value and modification revision. The zero value means that the key does not exist.
type Version struct {
	Value    string
	Revision int64
}

func (v Version) String() string {
	if v == (Version{}) {
		return "nothing"
	}
	return fmt.Sprintf("%q of revision %d", v.Value, v.Revision)
}

// Operation is one client request with the response.
type Operation struct {
	// Client names the sender, for example "writer-2".
	Client string
	Kind   Kind
	Key    string
	// Value is what Put and CompareAndSwap write. No two operations write the same one.
	Value string
	// Expected is what CompareAndSwap replaces.
	Expected Version
	// Call is when the request was sent, and Return is when the response arrived or the request timed out. Both are measured from the start
	// of the recording with a monotonic clock.
	Call, Return time.Duration
	Outcome      Outcome
	// Revision is the store's revision in the response. For a write, this is the revision that was written.
	Revision int64
	// Swapped is true if CompareAndSwap found the expected version.
	Swapped bool
	// Found is the version that Get or an unsuccessful CompareAndSwap read.
	Found Version
}

// wrote reports whether the operation is an acknowledged write.
func (o *Operation) wrote() bool {
	return o.Outcome == Acknowledged && (o.Kind == Put || o.Kind == CompareAndSwap && o.Swapped)
}

// read reports whether the operation is an acknowledged read.
func (o *Operation) read() bool {
	return o.Outcome == Acknowledged && (o.Kind == Get || o.Kind == CompareAndSwap && !o.Swapped)
}

func (o *Operation) String() string {
	text := fmt.Sprintf("%s's %s of %s", o.Client, o.Kind, o.Key)
	switch o.Kind {
	case Get:
	case Put:
		text += fmt.Sprintf(" to %q", o.Value)
	case CompareAndSwap:
		text += fmt.Sprintf(" from %s to %q", o.Expected, o.Value)
	}
	text += fmt.Sprintf(", %s to %s, ", o.Call.Round(time.Microsecond), o.Return.Round(time.Microsecond))
	switch {
	case o.Outcome == Failed:
		return text + "refused"
	case o.Outcome == Unknown:
		return text + "without an answer"
	case o.read():
		return text + fmt.Sprintf("which found %s when the store was at revision %d", o.Found, o.Revision)
	default:
		return text + fmt.Sprintf("acknowledged at revision %d", o.Revision)
	}
}

// Event is a change of a key, as a watcher saw it.
type Event struct {
	Key     string
	Value   string
	Deleted bool
	// Revision is the revision of the change.
	Revision int64
}

func (e Event) String() string {
	if e.Deleted {
		return fmt.Sprintf("the deletion of %s at revision %d", e.Key, e.Revision)
	}
	return fmt.Sprintf("%s = %q at revision %d", e.Key, e.Value, e.Revision)
}

// Watch holds the events of one watcher, in the order of arrival.
type Watch struct {
	// Name identifies the watcher.
	Name string
	// From is the start revision, which is 1 unless that revision was compacted.
	From   int64
	Events []Event
	// Resumed is how often the watcher resumed on another member.
	Resumed int
	// Compacted lists the compactions that prevented the watcher from resuming. The watcher may have missed events.
	Compacted []int64
}

// History holds everything that clients did and saw below one prefix. The prefix starts empty and has no other writers.
type History struct {
	// Operations holds the requests of all clients, in no particular order.
	Operations []Operation
	// Watches holds the events of watchers and replays. Each must be complete up to Revision.
	Watches []Watch
	// Revision is the revision of a final write, which began after all other operations had returned.
	Revision int64
	// Final holds the keys as read after the final write.
	Final map[string]Version
}

// Gap is the time between two successes.
type Gap struct {
	// Begin and End are counted from when the recording began.
	Begin, End time.Duration
}

// Length returns the duration of the gap.
func (g Gap) Length() time.Duration { return g.End - g.Begin }

func (g Gap) String() string {
	return fmt.Sprintf("%s, from %s to %s", g.Length().Round(time.Millisecond), g.Begin.Round(time.Millisecond), g.End.Round(time.Millisecond))
}

// longer is the longer one of two.
func (g Gap) longer(other Gap) Gap {
	if other.Length() > g.Length() {
		return other
	}
	return g
}
