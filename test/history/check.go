package history

import (
	"cmp"
	"errors"
	"slices"
	"time"
)

// The kinds of violations in a history. History.Check wraps these errors with details.
var (
	// ErrLost means that an acknowledged write is missing.
	ErrLost = errors.New("an acknowledged write was lost")
	// ErrWentBack means that a revision is lower than a revision that was seen earlier.
	ErrWentBack = errors.New("a revision went back")
	// ErrTwice means that two events have the same revision, or that one write has two revisions.
	ErrTwice = errors.New("a write was seen twice")
	// ErrMissed means that a watcher missed an event that another watcher saw.
	ErrMissed = errors.New("an event was missed")
	// ErrNotWritten means that an observed value was never written, or that the write was refused.
	ErrNotWritten = errors.New("something was seen that was not written")
	// ErrNotLinearizable means that the operations on a key have no valid order.
	ErrNotLinearizable = errors.New("a key's history is not linearizable")
	// ErrUnequal means that members have different keys.
	ErrUnequal = errors.New("members have different keys")
	// ErrIncomplete means that too little was observed to check the history.
	ErrIncomplete = errors.New("the history is not complete")
)

// Check returns an error for everything that a store without data loss could not have produced. The history is not modified.
func (h *History) Check() error {
	if h.Revision == 0 || len(h.Watches) == 0 {
		return ErrIncomplete
	}
	seen := h.seen()
	errs := []error{h.checkWrites(seen), h.checkEvents(seen), h.checkReads(seen), h.checkFinal(seen), checkRevisions(h.Operations)}
	for i := range h.Watches {
		errs = append(errs, h.checkWatch(&h.Watches[i], seen))
	}
	return errors.Join(append(errs, linearizable(resolved(h.Operations, seen)))...)
}

// seen returns the events of all watchers, keyed by revision.
func (h *History) seen() map[int64]Event {
	seen := map[int64]Event{}
	for _, w := range h.Watches {
		for _, e := range w.Events {
			if _, known := seen[e.Revision]; !known {
				seen[e.Revision] = e
			}
		}
	}
	return seen
}

// checkWatch checks the order of one watcher's events, and compares the events with the other watchers.
func (h *History) checkWatch(w *Watch, seen map[int64]Event) error {
	var p problems
	own := make(map[int64]Event, len(w.Events))
	last := int64(0)
	for i, e := range w.Events {
		if i > 0 {
			switch before := w.Events[i-1]; {
			case e.Revision < before.Revision:
				p.add("%w: %s saw %s after %s", ErrWentBack, w.Name, e, before)
			case e.Revision == before.Revision:
				p.add("%w: %s saw %s after %s", ErrTwice, w.Name, e, before)
			}
		}
		own[e.Revision] = e
		last = max(last, e.Revision)
	}
	if last < h.Revision {
		p.add("%w: %s saw nothing after revision %d, and the cluster is at %d", ErrIncomplete, w.Name, last, h.Revision)
	}
	for _, r := range w.Compacted {
		p.add("%w: %s could not go on from revision %d, which was compacted", ErrIncomplete, w.Name, r)
	}
	for _, revision := range sorted(seen) {
		if revision < w.From || revision > min(last, h.Revision) {
			continue
		}
		switch e, found := own[revision]; {
		case !found:
			p.add("%w: %s did not see %s", ErrMissed, w.Name, seen[revision])
		case e != seen[revision]:
			p.add("%w: %s saw %s, and another %s", ErrMissed, w.Name, e, seen[revision])
		}
	}
	return p.join()
}

// from returns the lowest start revision of all watchers.
func (h *History) from() int64 {
	from := h.Watches[0].From
	for _, w := range h.Watches {
		from = min(from, w.From)
	}
	return from
}

// checkWrites checks that every acknowledged write was seen at the acknowledged revision.
func (h *History) checkWrites(seen map[int64]Event) error {
	var p problems
	from := h.from()
	for i := range h.Operations {
		o := &h.Operations[i]
		if !o.wrote() || o.Revision < from {
			continue
		}
		switch e, found := seen[o.Revision]; {
		case o.Revision > h.Revision:
			p.add("%w: after %s the cluster was at revision %d", ErrLost, o, h.Revision)
		case !found:
			p.add("%w: nobody saw anything at the revision of %s", ErrLost, o)
		case e != Event{Key: o.Key, Value: o.Value, Revision: o.Revision}:
			p.add("%w: there is %s instead of %s", ErrLost, e, o)
		}
	}
	return p.join()
}

// checkEvents checks that every event matches a client's write, and that no write appears twice.
func (h *History) checkEvents(seen map[int64]Event) error {
	var p problems
	writers := make(map[string]*Operation, len(h.Operations))
	for i := range h.Operations {
		if o := &h.Operations[i]; o.Value != "" {
			writers[o.Value] = o
		}
	}
	times := map[string]int64{}
	for _, revision := range sorted(seen) {
		e := seen[revision]
		if e.Deleted {
			p.add("%w: %s", ErrNotWritten, e)
			continue
		}
		o := writers[e.Value]
		switch {
		case o == nil || o.Key != e.Key:
			p.add("%w: %s", ErrNotWritten, e)
		case o.Outcome == Failed, o.read():
			p.add("%w: %s, by %s", ErrNotWritten, e, o)
		case times[e.Value] != 0:
			p.add("%w: %s, which had been written at revision %d, by %s", ErrTwice, e, times[e.Value], o)
		}
		times[e.Value] = revision
	}
	return p.join()
}

// checkReads checks that every read returned a value and a revision that a watcher saw.
func (h *History) checkReads(seen map[int64]Event) error {
	var p problems
	from := h.from()
	for i := range h.Operations {
		o := &h.Operations[i]
		if !o.read() || o.Found.Revision < from {
			continue
		}
		if seen[o.Found.Revision] != (Event{Key: o.Key, Value: o.Found.Value, Revision: o.Found.Revision}) {
			p.add("%w: %s, and no watcher saw that", ErrNotWritten, o)
		}
	}
	return p.join()
}

// checkFinal checks that each key's final value matches the last event. A request without a response may have been applied later.
func (h *History) checkFinal(seen map[int64]Event) error {
	var p problems
	late := map[string]bool{}
	for _, o := range h.Operations {
		if o.Outcome == Unknown && o.Kind != Get {
			late[o.Value] = true
		}
	}
	last := map[string]Event{}
	for _, revision := range sorted(seen) {
		if e := seen[revision]; !e.Deleted {
			last[e.Key] = e
		}
	}
	for _, key := range sorted(last) {
		e, final := last[key], h.Final[key]
		switch {
		case final == Version{Value: e.Value, Revision: e.Revision}:
		case final == Version{}:
			p.add("%w: in the end %s is not there, which was %s", ErrLost, key, e)
		case final.Revision <= h.Revision || !late[final.Value]:
			p.add("%w: in the end there is %s = %s, and what was seen last is %s", ErrLost, key, final, e)
		}
	}
	from := h.from()
	for _, key := range sorted(h.Final) {
		if final := h.Final[key]; last[key] == (Event{}) && final.Revision >= from && (final.Revision <= h.Revision || !late[final.Value]) {
			p.add("%w: in the end there is %s = %s, which no watcher saw", ErrNotWritten, key, final)
		}
	}
	return p.join()
}

// checkRevisions checks that an operation's revision is at least the revision of every operation that returned before the call. The
// revision of a write must be higher.
func checkRevisions(operations []Operation) error {
	var p problems
	var byCall, byReturn []*Operation
	for i := range operations {
		if o := &operations[i]; o.Outcome == Acknowledged {
			byCall, byReturn = append(byCall, o), append(byReturn, o)
		}
	}
	slices.SortFunc(byCall, func(a, b *Operation) int { return cmp.Compare(a.Call, b.Call) })
	slices.SortFunc(byReturn, func(a, b *Operation) int { return cmp.Compare(a.Return, b.Return) })
	var newest *Operation
	for _, o := range byCall {
		for len(byReturn) > 0 && byReturn[0].Return < o.Call {
			if newest == nil || byReturn[0].Revision > newest.Revision {
				newest = byReturn[0]
			}
			byReturn = byReturn[1:]
		}
		if newest != nil && (o.Revision < newest.Revision || o.Revision == newest.Revision && o.wrote()) {
			p.add("%w: %s, after %s", ErrWentBack, o, newest)
		}
	}
	return p.join()
}

// gaps returns the intervals between begin and end in which no write was acknowledged.
func gaps(operations []Operation, begin, end time.Duration) []Gap {
	acknowledged := []time.Duration{end}
	for i := range operations {
		if o := &operations[i]; o.wrote() && o.Return > begin && o.Return < end {
			acknowledged = append(acknowledged, o.Return)
		}
	}
	slices.Sort(acknowledged)
	all := make([]Gap, 0, len(acknowledged))
	for _, at := range acknowledged {
		all = append(all, Gap{Begin: begin, End: at})
		begin = at
	}
	return all
}

func sorted[K cmp.Ordered, V any](m map[K]V) []K {
	keys := make([]K, 0, len(m))
	for k := range m {
		keys = append(keys, k)
	}
	slices.Sort(keys)
	return keys
}
