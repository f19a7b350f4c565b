package main

import (
	"bufio"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"slices"
	"strings"
	"time"
)

// event is a line of `go test -json`.
type event struct {
	Time                          time.Time
	Action, Package, Test, Output string
}

// span is an interval in which a test was running and not paused.
type span struct{ begin, end time.Time }

// row is a test, or a package if it has no name.
type row struct {
	pkg, name, result string
	parallel          bool
	spans             []span
	running           bool
	// paused is true while a parallel test waits for a slot.
	paused   bool
	parent   *row
	subtests []*row
}

// update starts or stops the clock of a test and its parents. A test whose unfinished subtests all wait for their turn waits, too.
func (r *row) update(at time.Time) {
	for ; r != nil; r = r.parent {
		unfinished := slices.ContainsFunc(r.subtests, func(sub *row) bool { return sub.result == "" })
		if r.result != "" || r.paused || unfinished && !slices.ContainsFunc(r.subtests, func(sub *row) bool { return sub.running }) {
			r.stop(at)
		} else {
			r.start(at)
		}
	}
}

func (r *row) start(at time.Time) {
	if !r.running {
		r.spans, r.running = append(r.spans, span{begin: at}), true
	}
}

func (r *row) stop(at time.Time) {
	if r.running {
		r.spans[len(r.spans)-1].end, r.running = at, false
	}
}

func (r *row) wall() (sum time.Duration) {
	for _, s := range r.spans {
		sum += s.end.Sub(s.begin)
	}
	return sum
}

// sample holds the jiffies of all cores since boot.
type sample struct {
	at         time.Time
	busy, idle float64
}

// table holds the results of all tests.
type table struct {
	least   time.Duration
	rows    map[string]*row
	samples []sample
	// print receives the test output, and may be nil.
	print io.Writer
}

func newTable(least time.Duration) *table { return &table{least: least, rows: map[string]*row{}} }

func (t *table) row(pkg, name string) *row {
	key := pkg + " " + name
	if t.rows[key] == nil {
		r := &row{pkg: pkg[strings.LastIndexByte(pkg, '/')+1:], name: name}
		if i := strings.LastIndexByte(name, '/'); i > 0 {
			if r.parent = t.rows[pkg+" "+name[:i]]; r.parent != nil {
				r.parent.subtests = append(r.parent.subtests, r)
			}
		}
		t.rows[key] = r
	}
	return t.rows[key]
}

func (t *table) readEvents(from io.Reader) error {
	var last time.Time
	lines := bufio.NewReader(from)
	for {
		line, readErr := lines.ReadBytes('\n')
		var e event
		if err := json.Unmarshal(line, &e); err == nil && e.Package != "" {
			t.see(e)
			last = e.Time
		} else if t.print != nil {
			_, _ = t.print.Write(line) // for example, compiler errors
		}
		if errors.Is(readErr, io.EOF) {
			break
		} else if readErr != nil {
			return readErr
		}
	}
	for _, r := range t.rows {
		r.stop(last) // for tests that have not finished
	}
	return nil
}

func (t *table) see(e event) {
	if t.print != nil && e.Action == "output" {
		_, _ = io.WriteString(t.print, e.Output)
	}
	r := t.row(e.Package, e.Test)
	switch e.Action {
	case "start", "run", "cont":
		r.paused = false
	case "pause":
		r.paused, r.parallel = true, true
	case "pass", "fail", "skip":
		r.result = e.Action
	default:
		return
	}
	r.update(e.Time)
}

func (t *table) readSamples(from io.Reader) error {
	lines := bufio.NewScanner(from)
	for lines.Scan() {
		var at float64
		var s sample
		if _, err := fmt.Sscan(lines.Text(), &at, &s.busy, &s.idle); err != nil {
			return fmt.Errorf("%q is no sample: %w", lines.Text(), err)
		}
		s.at = time.UnixMicro(int64(at * 1e6))
		t.samples = append(t.samples, s)
	}
	return lines.Err()
}

// sampleNow reads what the kernel has counted so far.
func sampleNow() (sample, error) {
	text, err := os.ReadFile("/proc/stat")
	if err != nil {
		return sample{}, err
	}
	var cpu string
	var user, nice, system, idle, wait, irq, softirq, steal float64
	if _, err := fmt.Sscan(string(text), &cpu, &user, &nice, &system, &idle, &wait, &irq, &softirq, &steal); err != nil {
		return sample{}, err
	}
	return sample{at: time.Now(), busy: user + nice + system + irq + softirq + steal, idle: idle + wait}, nil
}

// busy returns the CPU utilization of the whole machine during the spans.
func (t *table) busy(spans []span) (share float64, known bool) {
	busy, all := 0.0, 0.0
	for _, s := range spans {
		for i := 1; i < len(t.samples); i++ {
			a, b := t.samples[i-1], t.samples[i]
			if overlap := min(b.at.Sub(s.begin), s.end.Sub(a.at), b.at.Sub(a.at), s.end.Sub(s.begin)); overlap > 0 {
				part := float64(overlap) / float64(b.at.Sub(a.at))
				busy += part * (b.busy - a.busy)
				all += part * (b.busy - a.busy + b.idle - a.idle)
			}
		}
	}
	return busy / max(all, 1), all > 0
}

// String is the table in Markdown, the longest first: packages, their tests, and subtests below their own test.
func (t *table) String() string {
	var rows []*row
	for _, r := range t.rows {
		if r.wall() >= t.least && strings.Count(r.name, "/") < 2 {
			rows = append(rows, r)
		}
	}
	slices.SortFunc(rows, func(a, b *row) int {
		if byWall := b.wall() - a.wall(); byWall != 0 {
			return int(byWall)
		}
		return strings.Compare(a.name, b.name)
	})
	var out strings.Builder
	out.WriteString("| package | test | wall s | machine busy % | parallel | result |\n|---|---|---:|---:|---|---|\n")
	write := func(r *row, indent string) {
		share, parallel := "", ""
		if busy, known := t.busy(r.spans); known {
			share = fmt.Sprintf("%.0f", 100*busy)
		}
		if r.parallel {
			parallel = "yes"
		}
		fmt.Fprintf(&out, "| %s | %s%s | %.1f | %s | %s | %s |\n", r.pkg, indent, r.name[strings.IndexByte(r.name, '/')+1:], r.wall().Seconds(), share, parallel, r.result)
	}
	for _, r := range rows {
		if r.name == "" {
			write(r, "**all**")
		}
	}
	for _, r := range rows {
		if r.name == "" || strings.Contains(r.name, "/") {
			continue
		}
		write(r, "")
		for _, sub := range rows {
			if sub.pkg == r.pkg && strings.HasPrefix(sub.name, r.name+"/") {
				write(sub, "— ")
			}
		}
	}
	return out.String()
}
