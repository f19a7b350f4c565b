package printer

import (
	"fmt"
	"strings"
	"testing"

	"github.com/etcdmember/kubectl-etcdmember/internal/screen"
)

// TestTableSizes: what a table looks like does not depend on which of the two libraries prints it.
func TestTableSizes(t *testing.T) {
	lines := func(rows int) []string {
		table := Table{Header: []string{"NAME", "VALUE"}}
		for i := range rows {
			table.Rows = append(table.Rows, []string{fmt.Sprintf("name-%06d", i), "x\x1b[1m"})
		}
		var b strings.Builder
		if err := table.Write(&b); err != nil {
			t.Fatal(err)
		}
		return strings.Split(b.String(), "\n")
	}
	small, large := lines(manyRows), lines(manyRows+1)
	for i := range manyRows + 1 {
		if small[i] != large[i] {
			t.Errorf("line %d: %q in a small table, %q in a large one", i, small[i], large[i])
		}
		if strings.TrimRight(small[i], " ") != small[i] {
			t.Errorf("line %d ends in a space: %q", i, small[i])
		}
	}
}

func TestColouredTable(t *testing.T) {
	table := Table{Header: []string{"A", "B"}, Rows: [][]string{{"Healthy", "x"}, {"Unhealthy", "Healthy"}}}
	var plain, coloured strings.Builder
	if err := table.Write(&plain); err != nil {
		t.Fatal(err)
	}
	table.Style = func(_, _ int, cell string) string { return paint(cell) }
	if err := table.Write(&coloured); err != nil {
		t.Fatal(err)
	}
	if !strings.Contains(coloured.String(), screen.Green.Paint("Healthy")) {
		t.Errorf("not coloured: %q", coloured.String())
	}
	if got := screen.Plain(coloured.String()); got != plain.String() {
		t.Errorf("colour changes more than the colour: %q, want %q", got, plain.String())
	}
}

func TestBytes(t *testing.T) {
	for in, want := range map[int64]string{0: "0", 1023: "1023", 1024: "1Ki", 1536: "1.5Ki", 20 << 20: "20Mi", 1<<30 + 1<<29: "1.5Gi", 1 << 40: "1Ti"} {
		if got := Bytes(in); got != want {
			t.Errorf("%d: got %s, want %s", in, got, want)
		}
	}
}

// TestBreak: a line is broken between words, and none of it is lost.
func TestBreak(t *testing.T) {
	for _, c := range []struct {
		line  string
		width int
		want  string
	}{
		{"main-1 is a learner", 0, "main-1 is a learner"},
		{"main-1 is a learner", 19, "main-1 is a learner"},
		{"main-1 is a learner", 18, "main-1 is a\nlearner"},
		{"main-1 is a learner", 3, "main-1\nis\na\nlearner"},
		{"größer als das", 10, "größer als\ndas"},
		{"", 5, ""},
	} {
		if got := Break(c.line, c.width); got != c.want {
			t.Errorf("%q at %d: %q, want %q", c.line, c.width, got, c.want)
		}
	}
}
