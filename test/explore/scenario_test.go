package explore

import (
	"io"
	"maps"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"
)

func TestWrittenAreValid(t *testing.T) {
	files, err := written.ReadDir("scenarios")
	if err != nil {
		t.Fatal(err)
	}
	for _, f := range files {
		if _, err := Written(strings.TrimSuffix(f.Name(), ".yaml")); err != nil {
			t.Errorf("%s: %v", f.Name(), err)
		}
	}
}

func TestParseRefuses(t *testing.T) {
	for text, want := range map[string]string{
		`{cluster: {members: 6}, steps: [{do: prune}]}`:                                "1 to 5",
		`{cluster: {members: 1}, step: []}`:                                            "unknown field",
		`{cluster: {members: 1, with: [x]}, steps: [{do: prune}]}`:                     "no trait",
		`{cluster: {members: 1, with: [helm, operator]}, steps: [{do: prune}]}`:        "operator does not fit",
		`{cluster: {members: 1}, steps: [{do: replace}]}`:                              "replace does not fit",
		`{cluster: {members: 1}, steps: [{do: prune, expect: luck}]}`:                  "refusal or rollback",
		`{cluster: {members: 1}, steps: [{do: roll-class, event: abort, at: before}]}`: "can be at",
	} {
		if _, err := parse([]byte(text)); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: got %v, want %q", text, err, want)
		}
	}
}

// TestDraws: a seed gives the same scenarios again. Each can be read from its file and rendered, and together they beat chance.
func TestDraws(t *testing.T) {
	next, again, blind := draws(7), draws(7), rand.New(rand.NewPCG(7, 1))
	favoured, chance := pairs{}, pairs{}
	for range 100 {
		s := next()
		if read, err := parse([]byte(s.String())); err != nil || read.String() != again().String() {
			t.Fatalf("%s is read as %s, or drawn differently: %v", s, read, err)
		}
		if text, _, err := (manifest{Cluster: s.Cluster, Namespace: "ns"}).render(); err != nil {
			t.Fatalf("%v\n%s", err, text)
		}
		maps.Copy(favoured, s.pairs())
		maps.Copy(chance, random(blind).pairs())
	}
	if len(favoured) <= len(chance) {
		t.Errorf("the draws cover %d pairs, and chance covers %d", len(favoured), len(chance))
	}
}

func TestReduce(t *testing.T) {
	large := Scenario{Cluster{5, []string{"script", "enlarged-claims", "helm"}}, []Step{{Do: "roll-size"}, {Do: "replace", Event: "abort", At: stopped}, {Do: "prune"}}}
	got := reduce(large, func(s Scenario) bool {
		return s.Has("enlarged-claims") && slices.ContainsFunc(s.Steps, func(step Step) bool { return step.Do == "replace" })
	})
	if want := (Scenario{Cluster{3, []string{"enlarged-claims"}}, []Step{{Do: "replace"}}}); got.String() != want.String() {
		t.Errorf("got\n%swant\n%s", got, want)
	}
}

func TestJudgeExit(t *testing.T) {
	for name, c := range map[string]struct {
		with  string
		step  Step
		code  int
		fault bool
	}{
		"success":                  {},
		"refusal without a reason": {code: refused, fault: true},
		"refusal with a reason":    {with: "data-off-volume", code: refused},
		"an error has no excuse":   {with: "data-off-volume", code: 2, fault: true},
		"failure for a refusal":    {with: "data-off-volume", step: Step{Expect: "refusal"}, code: failed, fault: true},
		"aborted":                  {step: Step{Event: "abort"}, code: failed},
		"a harmless event":         {step: Step{Event: "controller-away"}, code: failed, fault: true},
		"success is expected":      {step: Step{Event: "zone-full", Expect: "success"}, code: failed, fault: true},
	} {
		r := &run{Cluster: Cluster{3, []string{c.with}}, step: c.step, log: io.Discard}
		if r.judgeExit(output{code: c.code}); r.found(WrongResult) != c.fault {
			t.Errorf("%s: the faults are %v", name, r.Faults)
		}
	}
}

// TestDrawsHaveOrdinaryFaults checks that the draws include the faults that block tasks in practice.
func TestDrawsHaveOrdinaryFaults(t *testing.T) {
	next, drawn := draws(7), map[string]bool{}
	for range 300 {
		for pair := range next().pairs() {
			drawn[pair[0]], drawn[pair[1]] = true, true
		}
	}
	for value, want := range map[string]bool{
		"ordered-with-probe": true, "image-withdrawn": true, "crash-pending": true, "volume-lost": true, "run-twice": true,
		"late-probe": false, "old-patch": false, "restore-outvoted": false,
	} {
		if drawn[value] != want {
			t.Errorf("%s was drawn: %t, want %t", value, drawn[value], want)
		}
	}
}

func TestAdvised(t *testing.T) {
	for said, want := range map[string]string{
		"run 'kubectl etcdmember replace e-1 -n ns' first":                                  "replace e-1 -n ns",
		"run 'kubectl etcdmember replace e-1'":                                              "replace e-1",
		"to repair it: kubectl etcdmember replace sts/e e-1 -n ns. Then try again":          "replace sts/e e-1 -n ns",
		"'kubectl etcdmember restore sts/e -n ns --from member=e-0'":                        "restore sts/e -n ns --from member=e-0",
		"kubectl etcdmember restore e -n ns --from member=e-0 --allow-data-loss, and check": "restore e -n ns --from member=e-0 --allow-data-loss",
		"replace the member": "",
	} {
		if got := strings.Join(advised("(?:replace|restore)", said), " "); got != want {
			t.Errorf("%s: got %q, want %q", said, got, want)
		}
	}
}

func TestOverlapping(t *testing.T) {
	// ran returns a task with these times in seconds. A zero means that the task has not started, or has not ended.
	ran := func(start, end int64) (t task) {
		if start > 0 {
			t.Status.StartedAt = time.Unix(start, 0)
		}
		if end > 0 {
			t.Status.FinishedAt = time.Unix(end, 0)
		}
		return t
	}
	for name, c := range map[string]struct {
		tasks []task
		want  bool
	}{
		"one after the other":      {[]task{ran(5, 9), ran(1, 5)}, false},
		"one is rejected":          {[]task{ran(1, 9), ran(0, 3)}, false},
		"the first task ends late": {[]task{ran(5, 9), ran(1, 6)}, true},
		"the first task waits":     {[]task{ran(1, 0), ran(5, 9)}, true},
	} {
		if _, _, got := overlapping(c.tasks); got != c.want {
			t.Errorf("%s: got %t, want %t", name, got, c.want)
		}
	}
}
