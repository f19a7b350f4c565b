package history

import (
	"cmp"
	"errors"
	"fmt"
	"math"
	"slices"
	"strings"
	"time"

	"github.com/anishathalye/porcupine"
)

const (
	// searchTimeout limits the linearizability check of all keys together. One key takes milliseconds.
	searchTimeout = 30 * time.Second
	// explainTimeout bounds the search for what is wrong with one key.
	explainTimeout = 3 * time.Second
)

// register is the model of one key. The state is a Version and the store's revision.
//
// A write without a response may have been applied at any later time. The watchers show whether and at which revision (see resolved), which
// keeps the model deterministic.
var register = porcupine.Model{
	Init: func() any { return state{} },
	Step: func(s, i, _ any) (bool, any) {
		return s.(state).step(i.(*input))
	},
}

// state is the state of a key after the last operation.
type state struct {
	Version
	// at is the store's revision at that operation.
	at int64
}

// input is an operation of one key.
type input struct {
	Operation
	// after is the revision of the previous write to the key.
	after int64
}

// step reports whether an operation is valid in this state, and returns the next state. Revisions allow only one next write, so the search
// is short even if no valid order exists.
func (s state) step(i *input) (bool, state) {
	if i.read() {
		return i.Revision >= s.at && i.Found == s.Version && (i.Kind == Get || i.Expected != s.Version), state{s.Version, i.Revision}
	}
	written := state{Version{Value: i.Value, Revision: i.Revision}, i.Revision}
	return i.Revision > s.at && i.after == s.Version.Revision && (i.Kind == Put || i.Expected == s.Version), written
}

// resolved returns the operations that had an effect or a response, by key. A write without a response gets the revision that a watcher
// saw, and no return time. A write that no watcher saw had no effect, because watchers see every event of a complete history.
func resolved(operations []Operation, seen map[int64]Event) map[string][]porcupine.Operation {
	byValue := make(map[string]Event, len(seen))
	for _, e := range seen {
		if !e.Deleted {
			byValue[e.Value] = e
		}
	}
	keys := map[string][]porcupine.Operation{}
	for _, o := range operations {
		returned := o.Return.Nanoseconds()
		if o.Outcome == Unknown {
			o.Revision, returned = byValue[o.Value].Revision, math.MaxInt64
		}
		if o.read() || o.Revision > 0 && o.Outcome != Failed {
			keys[o.Key] = append(keys[o.Key], porcupine.Operation{Input: &input{Operation: o}, Call: o.Call.Nanoseconds(), Return: returned})
		}
	}
	for _, operations := range keys {
		chain(operations)
	}
	return keys
}

// chain links each write of a key to the previous write.
func chain(operations []porcupine.Operation) {
	var writes []*input
	for _, o := range operations {
		if i := o.Input.(*input); !i.read() {
			writes = append(writes, i)
		}
	}
	slices.SortFunc(writes, func(a, b *input) int { return cmp.Compare(a.Revision, b.Revision) })
	for n, i := range writes {
		if n > 0 {
			i.after = writes[n-1].Revision
		}
	}
}

// linearizable returns an error for each key whose operations have no order that matches both real time and the responses.
func linearizable(keys map[string][]porcupine.Operation) error {
	const explained = 3
	var p problems
	until := time.Now().Add(searchTimeout)
	for _, key := range sorted(keys) {
		// A timeout of 0 would disable the timeout.
		switch porcupine.CheckOperationsTimeout(register, keys[key], max(time.Millisecond, time.Until(until))) {
		case porcupine.Ok:
		case porcupine.Illegal:
			text := key
			if len(p.errs) < explained {
				text = explain(keys[key])
			}
			p.add("%w: %s", ErrNotLinearizable, text)
		case porcupine.Unknown:
			p.add("%w: no order of the %d operations of %s was found, nor that there is none, within %s for all keys", ErrIncomplete, len(keys[key]), key, searchTimeout)
		}
	}
	return p.join()
}

// explain describes the longest valid order, and the operations that cannot follow.
func explain(operations []porcupine.Operation) string {
	const most = 6
	_, info := porcupine.CheckOperationsVerbose(register, operations, explainTimeout)
	var longest []porcupine.Operation
	for _, partition := range info.PartialLinearizationsOperations() {
		for _, order := range partition {
			if len(order) > len(longest) {
				longest = order
			}
		}
	}
	last, placed := state{}, map[any]bool{}
	for _, o := range longest {
		_, last = last.step(o.Input.(*input))
		placed[o.Input] = true
	}
	rest := slices.DeleteFunc(slices.Clone(operations), func(o porcupine.Operation) bool { return placed[o.Input] })
	slices.SortFunc(rest, func(a, b porcupine.Operation) int { return cmp.Compare(a.Call, b.Call) })
	text := fmt.Sprintf("%d of %d operations of %s have an order, after which its value is %s", len(longest), len(operations), operations[0].Input.(*input).Key, last.Version)
	if n := len(longest); n > 0 {
		text += fmt.Sprintf(" (last, %s)", longest[n-1].Input.(*input))
	}
	text += "; then none of these fits:"
	for _, o := range rest[:min(most, len(rest))] {
		text += " " + o.Input.(*input).String() + ";"
	}
	return strings.TrimSuffix(text, ";")
}

// problems collects errors of one kind. Only the first few are reported in full.
type problems struct {
	errs []error
	more int
}

func (p *problems) add(format string, args ...any) {
	const most = 10
	if len(p.errs) == most {
		p.more++
		return
	}
	p.errs = append(p.errs, fmt.Errorf(format, args...))
}

func (p *problems) join() error {
	if p.more > 0 {
		return errors.Join(append(slices.Clone(p.errs), fmt.Errorf("and %d more like these", p.more))...)
	}
	return errors.Join(p.errs...)
}
