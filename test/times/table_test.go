package main

import (
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
)

func TestTable(t *testing.T) {
	events := `{"Time":"2026-12-01T00:00:00Z","Action":"start","Package":"a/b"}
{"Time":"2026-12-01T00:00:00Z","Action":"run","Package":"a/b","Test":"TestSerial"}
{"Time":"2026-12-01T00:00:00Z","Action":"run","Package":"a/b","Test":"TestSerial/scene"}
{"Time":"2026-12-01T00:00:02Z","Action":"pass","Package":"a/b","Test":"TestSerial/scene"}
{"Time":"2026-12-01T00:00:03Z","Action":"pass","Package":"a/b","Test":"TestSerial"}
not an event
{"Time":"2026-12-01T00:00:03Z","Action":"run","Package":"a/b","Test":"TestParallel"}
{"Time":"2026-12-01T00:00:03Z","Action":"pause","Package":"a/b","Test":"TestParallel"}
{"Time":"2026-12-01T00:00:05Z","Action":"cont","Package":"a/b","Test":"TestParallel"}
{"Time":"2026-12-01T00:00:09Z","Action":"fail","Package":"a/b","Test":"TestParallel"}
{"Time":"2026-12-01T00:00:10Z","Action":"run","Package":"a/b","Test":"TestUnfinished"}
{"Time":"2026-12-01T00:00:12Z","Action":"output","Package":"a/b","Test":"TestUnfinished","Output":"x"}`
	tab := newTable(time.Second)
	if err := tab.readEvents(strings.NewReader(events)); err != nil {
		t.Fatal(err)
	}
	// Two cores: idle for five seconds, and then half busy.
	if err := tab.readSamples(strings.NewReader("1796083200 0 0\n1796083205 0 1000\n1796083215 1000 2000\n")); err != nil {
		t.Fatal(err)
	}
	want := `| package | test | wall s | machine busy % | parallel | result |
|---|---|---:|---:|---|---|
| b | **all** | 12.0 | 29 |  |  |
| b | TestParallel | 4.0 | 50 | yes | fail |
| b | TestSerial | 3.0 | 0 |  | pass |
| b | — scene | 2.0 | 0 |  | pass |
| b | TestUnfinished | 2.0 | 50 |  |  |
`
	if d := cmp.Diff(want, tab.String()); d != "" {
		t.Errorf("(-want +got):\n%s", d)
	}
}

// TestWaitingSubtests: the time in which a test's subtests wait behind other tests is not its own.
func TestWaitingSubtests(t *testing.T) {
	tab := newTable(0)
	for _, e := range []struct {
		second       int64
		action, test string
	}{
		{0, "run", "T"}, {2, "run", "T/a"}, {2, "pause", "T/a"}, {2, "run", "T/b"}, {2, "pause", "T/b"},
		{100, "cont", "T/a"}, {103, "pass", "T/a"}, {200, "cont", "T/b"}, {204, "pass", "T/b"}, {205, "pass", "T"},
	} {
		tab.see(event{Time: time.Unix(e.second, 0), Action: e.action, Package: "p", Test: e.test})
	}
	if got := tab.row("p", "T").wall(); got != 10*time.Second {
		t.Errorf("the test took %s, want 10s: 2 before its subtests, 3 and 4 in them, 1 after them", got)
	}
}
