package history

import (
	"errors"
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/etcd"
)

// simulate is the history of a store that is right, with clients whose requests overlap and are not all answered.
func simulate(seed uint64) *History {
	dice := rand.New(rand.NewPCG(seed, seed))
	h := &History{Revision: 1, Final: map[string]Version{}}
	watch := Watch{Name: "watcher-0", From: 1}
	keys := map[string]Version{}
	at := func(after time.Duration) time.Duration {
		return after + time.Duration(dice.IntN(3000))*time.Microsecond
	}
	store := func(o *Operation) {
		switch {
		case o.Kind == Get:
			o.Found = keys[o.Key]
		case o.Kind == CompareAndSwap && keys[o.Key] != o.Expected:
			o.Found = keys[o.Key]
		default:
			h.Revision++
			keys[o.Key] = Version{Value: o.Value, Revision: h.Revision}
			watch.Events = append(watch.Events, Event{Key: o.Key, Value: o.Value, Revision: h.Revision})
			o.Swapped = o.Kind == CompareAndSwap
		}
		o.Revision = h.Revision
	}
	var late []Operation
	for n := range 300 {
		// Carried out at n ms; begun and ended at some time around that.
		now := time.Duration(n)*time.Millisecond + 3*time.Millisecond
		o := Operation{Client: fmt.Sprintf("client-%d", n), Key: fmt.Sprintf("key-%d", dice.IntN(4)), Kind: Put, Call: now - at(0), Return: at(now), Outcome: Acknowledged, Value: fmt.Sprint("value-", n)}
		switch dice.IntN(3) {
		case 0:
			o.Kind, o.Value = Get, ""
		case 1:
			o.Kind, o.Expected = CompareAndSwap, keys[o.Key]
			if dice.IntN(3) == 0 {
				o.Expected = Version{}
			}
		}
		switch dice.IntN(12) {
		case 0: // refused
			o.Outcome = Failed
		case 1: // never carried out
			o.Outcome = Unknown
		case 2: // carried out later
			late = append(late, o)
			continue
		case 3: // carried out now
			store(&o)
			o.Revision, o.Swapped, o.Found, o.Outcome = 0, false, Version{}, Unknown
		default:
			store(&o)
		}
		h.Operations = append(h.Operations, o)
		if len(late) > 3 {
			done := late[0]
			late = late[1:]
			store(&done)
			done.Revision, done.Swapped, done.Found, done.Outcome = 0, false, Version{}, Unknown
			h.Operations = append(h.Operations, done)
		}
	}
	end := Operation{Client: "the recorder", Kind: Put, Key: "end", Value: "end", Call: time.Second, Return: time.Second + time.Millisecond, Outcome: Acknowledged}
	store(&end)
	h.Operations = append(h.Operations, end)
	maps.Copy(h.Final, keys)
	other := watch
	other.Name, other.Events = "watcher-1", slices.Clone(watch.Events)
	h.Watches = []Watch{watch, other}
	return h
}

func TestWhatIsRightPasses(t *testing.T) {
	for seed := range uint64(50) {
		if err := simulate(seed).Check(); err != nil {
			t.Fatalf("seed %d: %v", seed, err)
		}
	}
}

// pick returns one of the operations that are like this, from the middle on.
func (h *History) pick(t *testing.T, like func(*Operation) bool) *Operation {
	t.Helper()
	for i := len(h.Operations) / 2; i < len(h.Operations)-1; i++ {
		if like(&h.Operations[i]) {
			return &h.Operations[i]
		}
	}
	t.Fatal("no operation is like that")
	return nil
}

// drop removes an event from a watch.
func (w *Watch) drop(revision int64) {
	w.Events = slices.DeleteFunc(w.Events, func(e Event) bool { return e.Revision == revision })
}

func (w *Watch) index(revision int64) int {
	return slices.IndexFunc(w.Events, func(e Event) bool { return e.Revision == revision })
}

// TestPlantedFaults: a fault in a history which is right is found, and told. Each is made in several histories.
func TestPlantedFaults(t *testing.T) {
	answered := func(kind Kind) func(*Operation) bool {
		return func(o *Operation) bool { return o.Kind == kind && (o.wrote() || kind == Get && o.read()) }
	}
	tests := map[string]struct {
		plant func(*testing.T, *History)
		want  error
		says  string
	}{
		"an acknowledged write that no watcher saw": {func(t *testing.T, h *History) {
			o := h.pick(t, answered(Put))
			for i := range h.Watches {
				h.Watches[i].drop(o.Revision)
			}
		}, ErrLost, "nobody saw anything at the revision of client-"},
		"an acknowledged write with another's value at its revision": {func(t *testing.T, h *History) {
			o := h.pick(t, answered(Put))
			for i := range h.Watches {
				h.Watches[i].Events[h.Watches[i].index(o.Revision)].Value = h.pick(t, func(o *Operation) bool { return o.Outcome == Unknown && o.Kind == Put }).Value
			}
		}, ErrLost, "instead of client-"},
		"an acknowledged write at another revision than was said": {func(t *testing.T, h *History) {
			h.pick(t, answered(CompareAndSwap)).Revision--
		}, ErrLost, "instead of client-"},
		"an acknowledged write after the end": {func(t *testing.T, h *History) {
			h.pick(t, answered(Put)).Revision = h.Revision + 1
		}, ErrLost, "the cluster was at revision"},
		"a key that is gone in the end": {func(_ *testing.T, h *History) {
			delete(h.Final, "key-0")
		}, ErrLost, "key-0 is not there"},
		"a key with an older value in the end": {func(t *testing.T, h *History) {
			first := h.Watches[0].Events[slices.IndexFunc(h.Watches[0].Events, func(e Event) bool { return e.Key == "key-1" })]
			h.Final["key-1"] = Version{Value: first.Value, Revision: first.Revision}
		}, ErrLost, "in the end there is key-1"},
		"a key with an older value in the end, whose writer got no answer": {func(t *testing.T, h *History) {
			values := map[string]bool{}
			for _, o := range h.Operations {
				values[o.Value] = o.Outcome == Unknown
			}
			older := h.Watches[0].Events[slices.IndexFunc(h.Watches[0].Events, func(e Event) bool { return values[e.Value] })]
			h.Final[older.Key] = Version{Value: older.Value, Revision: older.Revision}
		}, ErrLost, "in the end there is key-"},
		"a value of nobody's in the end": {func(_ *testing.T, h *History) {
			h.Final["key-1"] = Version{Value: "x", Revision: h.Revision + 1}
		}, ErrLost, "in the end there is key-1"},
		"a key of nobody's": {func(_ *testing.T, h *History) {
			h.Final["key-9"] = Version{Value: "x", Revision: 7}
		}, ErrNotWritten, "key-9"},
		"a revision that goes back for a watcher": {func(_ *testing.T, h *History) {
			w := &h.Watches[1]
			w.Events = slices.Insert(w.Events, 40, w.Events[10:20]...)
		}, ErrWentBack, "watcher-1 saw "},
		"two events that change places": {func(_ *testing.T, h *History) {
			e := h.Watches[0].Events
			e[30], e[31] = e[31], e[30]
		}, ErrWentBack, "watcher-0 saw "},
		"an event that a watcher saw twice": {func(_ *testing.T, h *History) {
			w := &h.Watches[1]
			w.Events = slices.Insert(w.Events, 30, w.Events[29])
		}, ErrTwice, "watcher-1 saw "},
		"an event that a watcher missed": {func(_ *testing.T, h *History) {
			w := &h.Watches[1]
			w.Events = slices.Delete(w.Events, 30, 31)
		}, ErrMissed, "watcher-1 did not see "},
		"an event without an answer that a watcher missed": {func(t *testing.T, h *History) {
			values := map[string]bool{}
			for _, o := range h.Operations {
				values[o.Value] = o.Outcome == Unknown
			}
			h.Watches[0].drop(h.Watches[0].Events[slices.IndexFunc(h.Watches[0].Events, func(e Event) bool { return values[e.Value] })].Revision)
		}, ErrMissed, "watcher-0 did not see "},
		"an event that watchers saw differently": {func(_ *testing.T, h *History) {
			h.Watches[1].Events[30].Value = "another"
		}, ErrMissed, "watcher-1 saw "},
		"a watcher that stopped": {func(_ *testing.T, h *History) {
			h.Watches[1].Events = h.Watches[1].Events[:50]
		}, ErrIncomplete, "watcher-1 saw nothing after revision"},
		"a watcher that could not resume": {func(_ *testing.T, h *History) {
			h.Watches[1].Compacted = []int64{70}
		}, ErrIncomplete, "watcher-1 could not go on from revision 70"},
		"an event of nobody's": {func(_ *testing.T, h *History) {
			for i := range h.Watches {
				h.Watches[i].Events[30].Value = "another"
			}
		}, ErrNotWritten, "another"},
		"an event of another key": {func(_ *testing.T, h *History) {
			for i := range h.Watches {
				e := &h.Watches[i].Events[30]
				e.Key = "not-" + e.Key
			}
		}, ErrNotWritten, "not-key-"},
		"a deletion": {func(_ *testing.T, h *History) {
			for i := range h.Watches {
				h.Watches[i].Events = append(h.Watches[i].Events, Event{Key: "key-0", Deleted: true, Revision: h.Revision + 1})
			}
		}, ErrNotWritten, "the deletion of key-0"},
		"a refused write that was carried out": {func(t *testing.T, h *History) {
			h.pick(t, func(o *Operation) bool {
				return o.Outcome == Unknown && slices.ContainsFunc(h.Watches[0].Events, func(e Event) bool { return e.Value == o.Value })
			}).Outcome = Failed
		}, ErrNotWritten, "refused"},
		"a swap that is said not to have been made": {func(t *testing.T, h *History) {
			o := h.pick(t, answered(CompareAndSwap))
			o.Swapped, o.Found = false, o.Expected
		}, ErrNotWritten, "which found"},
		"a write that was carried out twice": {func(t *testing.T, h *History) {
			o := h.pick(t, answered(Put))
			for i := range h.Watches {
				w := &h.Watches[i]
				w.Events[len(w.Events)-2].Key, w.Events[len(w.Events)-2].Value = o.Key, o.Value
			}
		}, ErrTwice, "which had been written at revision"},
		"a read of what nobody wrote": {func(t *testing.T, h *History) {
			h.pick(t, func(o *Operation) bool { return o.read() && o.Found.Revision > 0 }).Found.Value = "another"
		}, ErrNotWritten, "no watcher saw that"},
		"a stale read": {func(t *testing.T, h *History) {
			o := h.pick(t, answered(Get))
			first := h.Watches[0].Events[slices.IndexFunc(h.Watches[0].Events, func(e Event) bool { return e.Key == o.Key })]
			o.Found = Version{Value: first.Value, Revision: first.Revision}
		}, ErrNotLinearizable, "operations of key-"},
		"a swap of what was not there": {func(t *testing.T, h *History) {
			o := h.pick(t, answered(CompareAndSwap))
			o.Expected = Version{Value: "another", Revision: 3}
		}, ErrNotLinearizable, "compare-and-swap"},
		"a swap that found what it expected and was not made": {func(t *testing.T, h *History) {
			o := h.pick(t, func(o *Operation) bool { return o.Kind == CompareAndSwap && o.read() })
			o.Expected = o.Found
		}, ErrNotLinearizable, "compare-and-swap"},
		"a write that was carried out before it was asked for": {func(t *testing.T, h *History) {
			o := h.pick(t, answered(Put))
			o.Call += 100 * time.Millisecond
			o.Return += 100 * time.Millisecond
		}, ErrWentBack, "client-"},
		"a read at an older revision of the store": {func(t *testing.T, h *History) {
			h.pick(t, answered(Get)).Revision -= 20
		}, ErrWentBack, "client-"},
		"a write at the revision at which the store was before": {func(t *testing.T, h *History) {
			read := h.pick(t, answered(Get))
			written := h.pick(t, func(o *Operation) bool { return o.wrote() && o.Call > read.Return })
			read.Revision = written.Revision
		}, ErrWentBack, "client-"},
		"a read of what is newer than the store": {func(t *testing.T, h *History) {
			o := h.pick(t, func(o *Operation) bool { return o.Kind == Get && o.read() && o.Found.Revision > 0 })
			o.Revision = o.Found.Revision - 1
		}, ErrNotLinearizable, "operations of key-"},
		"nobody watched": {func(_ *testing.T, h *History) { h.Watches = nil }, ErrIncomplete, ""},
		"no end":         {func(_ *testing.T, h *History) { h.Revision = 0 }, ErrIncomplete, ""},
	}
	for name, test := range tests {
		t.Run(name, func(t *testing.T) {
			for seed := range uint64(5) {
				h := simulate(seed)
				test.plant(t, h)
				err := h.Check()
				if !errors.Is(err, test.want) || !strings.Contains(fmt.Sprint(err), test.says) {
					t.Fatalf("seed %d: the error is %v: want %v, which says %q", seed, err, test.want, test.says)
				}
			}
		})
	}
}

// TestUnknownOutcomes: a write without an answer may have been carried out, at any time, or not.
func TestUnknownOutcomes(t *testing.T) {
	const ms = time.Millisecond
	first := Operation{Client: "a", Kind: Put, Key: "k", Value: "1", Call: 0, Return: 1 * ms, Outcome: Acknowledged, Revision: 2}
	unknown := Operation{Client: "b", Kind: Put, Key: "k", Value: "2", Call: 2 * ms, Return: 3 * ms, Outcome: Unknown}
	read := func(v Version, at time.Duration) Operation {
		return Operation{Client: "c", Kind: Get, Key: "k", Call: at, Return: at + ms, Outcome: Acknowledged, Revision: max(1, v.Revision), Found: v}
	}
	older, newer := Version{Value: "1", Revision: 2}, Version{Value: "2", Revision: 3}
	written := map[int64]Event{2: {Key: "k", Value: "1", Revision: 2}, 3: {Key: "k", Value: "2", Revision: 3}}
	never := map[int64]Event{2: written[2]}
	staleAnswer := read(older, 4*ms)
	staleAnswer.Revision = 9
	tests := map[string]struct {
		operations []Operation
		seen       map[int64]Event
		legal      bool
	}{
		"carried out at once":                   {[]Operation{first, unknown, read(newer, 4*ms)}, written, true},
		"carried out long after":                {[]Operation{first, unknown, read(older, 4*ms), read(older, 50*ms), read(newer, 100*ms)}, written, true},
		"carried out before it was asked for":   {[]Operation{first, read(newer, -9*ms), unknown}, written, false},
		"carried out, and undone":               {[]Operation{first, unknown, read(newer, 4*ms), read(older, 10*ms)}, written, false},
		"never carried out":                     {[]Operation{first, unknown, read(older, 4*ms)}, never, true},
		"never carried out, and read":           {[]Operation{first, unknown, read(newer, 4*ms)}, never, false},
		"carried out after all reads":           {[]Operation{first, unknown, read(older, 4*ms)}, written, true},
		"not read when the store was newer":     {[]Operation{first, unknown, staleAnswer}, written, false},
		"the acknowledged one was not read":     {[]Operation{first, read(Version{}, 4*ms)}, never, false},
		"the acknowledged one overlaps a read":  {[]Operation{first, read(Version{}, 0)}, never, true},
		"read before, and then no more of that": {[]Operation{first, read(older, 0), read(Version{}, 2*ms)}, never, false},
	}
	for name, test := range tests {
		t.Run(name, func(t *testing.T) {
			if err := linearizable(resolved(test.operations, test.seen)); (err == nil) != test.legal {
				t.Errorf("the error is %v", err)
			}
		})
	}
}

// TestLate: what got no answer may be carried out after the end.
func TestLate(t *testing.T) {
	h := simulate(1)
	late := h.pick(t, func(o *Operation) bool {
		return o.Outcome == Unknown && o.Kind == Put && !slices.ContainsFunc(h.Watches[0].Events, func(e Event) bool { return e.Value == o.Value })
	})
	h.Final[late.Key] = Version{Value: late.Value, Revision: h.Revision + 1}
	if err := h.Check(); err != nil {
		t.Error(err)
	}
	late.Key = "key-9"
	h.Final[late.Key] = Version{Value: late.Value, Revision: h.Revision + 2}
	delete(h.Final, "key-0")
	if err := h.Check(); !errors.Is(err, ErrLost) || errors.Is(err, ErrNotWritten) {
		t.Error(err)
	}
}

// TestManyAtOnce: that there is no order is found, however many operations are under way at once.
func TestManyAtOnce(t *testing.T) {
	const n = 60
	seen := map[int64]Event{}
	var operations []Operation
	for i := range n {
		o := Operation{Kind: Put, Key: "k", Value: fmt.Sprint(i), Call: time.Duration(i), Return: time.Second, Outcome: Outcome(i % 2), Revision: int64(n - i + 1)}
		seen[o.Revision] = Event{Key: o.Key, Value: o.Value, Revision: o.Revision}
		operations = append(operations, o)
	}
	read := Operation{Kind: Get, Key: "k", Call: 2 * time.Second, Return: 3 * time.Second, Outcome: Acknowledged, Revision: n + 1, Found: Version{Value: "0", Revision: n + 1}}
	if err := linearizable(resolved(append(operations, read), seen)); err != nil {
		t.Error(err)
	}
	read.Found = Version{Value: "9", Revision: n - 8}
	if err := linearizable(resolved(append(operations, read), seen)); !errors.Is(err, ErrNotLinearizable) || errors.Is(err, ErrIncomplete) {
		t.Error(err)
	}
}

func TestLongestGap(t *testing.T) {
	const ms = time.Millisecond
	begun := time.Now().Add(-10 * time.Second)
	report := func(w *Witness, ended time.Duration, operations ...Operation) *Report {
		return (&Recorder{started: begun, ended: ended, witness: w}).report(&History{Operations: operations})
	}
	at := func(returned time.Duration, outcome Outcome) Operation {
		return Operation{Kind: Put, Return: returned, Outcome: outcome}
	}
	tests := map[string]struct {
		operations []Operation
		want       Gap
	}{
		"in between":          {[]Operation{at(90*ms, Acknowledged), at(10*ms, Acknowledged), at(30*ms, Acknowledged), at(60*ms, Unknown), at(61*ms, Failed)}, Gap{30 * ms, 90 * ms}},
		"reads don't count":   {[]Operation{at(10*ms, Acknowledged), {Kind: Get, Return: 50 * ms, Outcome: Acknowledged}}, Gap{10 * ms, 100 * ms}},
		"at the beginning":    {[]Operation{at(70*ms, Acknowledged)}, Gap{0, 70 * ms}},
		"never":               {nil, Gap{0, 100 * ms}},
		"not after the end":   {[]Operation{at(200*ms, Acknowledged)}, Gap{0, 100 * ms}},
		"swapped, and not so": {[]Operation{{Kind: CompareAndSwap, Return: 50 * ms, Outcome: Acknowledged}, {Kind: CompareAndSwap, Swapped: true, Return: 40 * ms, Outcome: Acknowledged}}, Gap{40 * ms, 100 * ms}},
	}
	for name, test := range tests {
		t.Run(name, func(t *testing.T) {
			got := report(&Witness{awake: time.Now()}, 100*ms, test.operations...)
			if got.LongestGap != test.want || got.JudgedGap != test.want.Length() || strings.Contains(got.String(), "stood still") {
				t.Errorf("it is %s: want %s", got, test.want)
			}
		})
	}

	// The longest gap is the machine's own, and another one is judged.
	got := report(stoodStill(begun), 10*time.Second, at(1900*ms, Acknowledged), at(5100*ms, Acknowledged), at(7*time.Second, Acknowledged))
	if want := (Gap{1900 * ms, 5100 * ms}); got.LongestGap != want || got.JudgedGap != 2*time.Second+blink ||
		!strings.Contains(got.String(), "longest gap "+want.String()+" (2.05s without the time in which the machine stood still);") {
		t.Errorf("it is %s: want %s", got, want)
	}
}

func TestCompareHashes(t *testing.T) {
	hash := func(value uint32, compacted int64) *etcd.Hash {
		return &etcd.Hash{Hash: value, CompactRevision: compacted}
	}
	tests := map[string]struct {
		hashes  map[string]*etcd.Hash
		unequal bool
		says    string
	}{
		"equal":                          {map[string]*etcd.Hash{"a": hash(1, 5), "b": hash(1, 5), "c": hash(1, 5)}, false, ""},
		"unequal":                        {map[string]*etcd.Hash{"a": hash(1, 5), "b": hash(2, 5), "c": hash(1, 5)}, true, "b has 00000002, compacted at 5"},
		"not compacted alike":            {map[string]*etcd.Hash{"a": hash(1, 5), "b": hash(2, 9)}, false, "at different revisions"},
		"equal, but not compacted alike": {map[string]*etcd.Hash{"a": hash(1, 5), "b": hash(1, 9)}, false, "at different revisions"},
		"nobody":                         {nil, false, "no member was asked"},
	}
	for name, test := range tests {
		t.Run(name, func(t *testing.T) {
			err := compareHashes(30, test.hashes)
			if errors.Is(err, ErrUnequal) != test.unequal || (err == nil) != (test.says == "") || err != nil && !strings.Contains(err.Error(), test.says) {
				t.Errorf("the error is %v", err)
			}
		})
	}
}

func TestSampled(t *testing.T) {
	const ms = time.Millisecond
	says := func(at time.Duration, member, term, leader uint64) sample {
		return sample{at: at, endpoint: fmt.Sprint("http://m", member), status: &etcd.Status{ClusterID: 9, MemberID: etcd.ID(member), RaftTerm: term, Leader: etcd.ID(leader)}}
	}
	list := func(s sample, voters, learners int) sample {
		for i := range voters + learners {
			s.members = append(s.members, etcd.Member{ID: etcd.ID(i + 1), Learner: i >= voters})
		}
		return s
	}
	tests := map[string]struct {
		samples []sample
		changes int
		says    string
	}{
		"one leader": {[]sample{says(1*ms, 1, 5, 1), says(2*ms, 2, 5, 1), says(3*ms, 3, 5, 1)}, 0, ""},
		"another one, whose term's first entry is not applied yet": {[]sample{says(1*ms, 1, 5, 1), says(2*ms, 2, 5, 0), says(3*ms, 2, 5, 2), says(4*ms, 2, 6, 2), says(5*ms, 1, 5, 2), says(6*ms, 1, 6, 2)}, 1, ""},
		"the same one, elected anew":                               {[]sample{says(1*ms, 1, 5, 1), says(2*ms, 1, 7, 1)}, 1, ""},
		"there and back":                                           {[]sample{says(1*ms, 1, 5, 1), says(2*ms, 2, 6, 2), says(3*ms, 1, 7, 1)}, 2, ""},
		"a new member that applies old terms":                      {[]sample{says(1*ms, 1, 5, 1), says(2*ms, 4, 2, 1), says(3*ms, 4, 3, 1), says(4*ms, 4, 5, 1)}, 0, ""},
		"a candidate's term":                                       {[]sample{says(1*ms, 1, 5, 1), says(2*ms, 2, 6, 0), says(3*ms, 1, 5, 1)}, 0, ""},
		"nobody leads":                                             {[]sample{says(1*ms, 1, 5, 0)}, 0, "no leader was seen in 1 answers"},
		"a learner at a time":                                      {[]sample{list(says(1*ms, 1, 5, 1), 3, 0), list(says(2*ms, 1, 5, 1), 2, 1), list(says(3*ms, 1, 5, 1), 3, 0)}, 0, ""},
		"two learners":                                             {[]sample{list(says(1*ms, 1, 5, 1), 2, 2)}, 0, "there were 2 learners at once"},
		"two clusters":                                             {[]sample{says(1*ms, 1, 5, 1), {at: 2 * ms, endpoint: "http://m2", status: &etcd.Status{ClusterID: 8, MemberID: 2, RaftTerm: 5, Leader: 1}}}, 0, "http://m2"},
	}
	for name, test := range tests {
		t.Run(name, func(t *testing.T) {
			var s Sampled
			for _, a := range test.samples {
				s.see(a)
			}
			if got := s.LeaderChanges(); got != test.changes {
				t.Errorf("%d leader changes: want %d: %+v", got, test.changes, s.Leaders)
			}
			if err := s.Check(); (err == nil) != (test.says == "") || err != nil && !strings.Contains(err.Error(), test.says) {
				t.Errorf("the error is %v: want one that says %q", err, test.says)
			}
		})
	}
	var s Sampled
	for _, a := range []sample{list(says(10*ms, 1, 5, 1), 3, 0), list(says(50*ms, 1, 5, 1), 2, 0), list(says(60*ms, 1, 8, 1), 2, 1)} {
		s.see(a)
	}
	if s.FewestVoters != 2 || s.MostVoters != 3 || s.MostLearners != 1 || s.FirstTerm != 5 || s.LastTerm != 8 || s.Gap != (Gap{10 * ms, 50 * ms}) || s.Answers != 3 {
		t.Errorf("it is %+v", s)
	}
}
