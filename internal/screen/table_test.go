package screen

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/etcdmember/kubectl-etcdmember/test/seeds"
)

func TestTableLayouts(t *testing.T) {
	table := Table{
		Header: []string{"MEMBER", "ID", "HEALTH", "MESSAGE"},
		Rows: [][]string{
			{"main-0", "e5266ada5ad459e6", "Healthy", None},
			{"main-1", "7af4e3f874edda06", "Unhealthy", "the member does not respond to requests"},
		},
		Optional: []string{"ID"},
	}
	for width, want := range map[int]string{
		80: `
MEMBER   ID                 HEALTH      MESSAGE
main-0   e5266ada5ad459e6   Healthy     <none>
main-1   7af4e3f874edda06   Unhealthy   the member does not respond to requests
`,
		50: `
MEMBER  HEALTH     MESSAGE
main-0  Healthy    <none>
main-1  Unhealthy  the member does not respond to
                   requests
More columns: -o wide
`,
		42: `
MEMBER  ID                HEALTH
main-0  e5266ada5ad459e6  Healthy
main-1  7af4e3f874edda06  Unhealthy
  the member does not respond to requests
`,
	} {
		b := NewBuffer(width)
		if err := b.WriteTable(table); err != nil || b.String() != want[1:] {
			t.Errorf("at %d columns, got %v and\n%swant%s", width, err, b, want)
		}
	}
}

func randomWord(r *rand.Rand) string {
	letter := []string{"a", "ö", "漢", "😀"}[r.IntN(4)]
	return strings.Repeat(letter, 1+r.IntN([]int{6, 6, 20, 70}[r.IntN(4)])) + fmt.Sprint(r.IntN(1000))
}

// TestAnyTableFits checks that only a single name or command is wider than the terminal, and that no required value is cut or lost.
func TestAnyTableFits(t *testing.T) {
	const command = "kubectl etcdmember rollout resume task/main-roll-volumes-nf5vt -n shoot--a--b --context prod"
	r := seeds.Rand(t)
	for range 1000 {
		table, width := Table{Rows: make([][]string, 1+r.IntN(3))}, 80+r.IntN(80)
		var required []string
		for c := range 1 + r.IntN(14) {
			name := fmt.Sprint("COLUMN", c)
			isOptional, words := c > 0 && r.IntN(2) == 0, []int{1, 1, 1, 12}[r.IntN(4)]
			if table.Header = append(table.Header, name); isOptional {
				table.Optional = append(table.Optional, name)
			}
			for row := range table.Rows {
				var cell []string
				for range 1 + r.IntN(words) {
					cell = append(cell, Green.Paint(randomWord(r)))
				}
				if words > 1 && r.IntN(4) == 0 {
					cell = append(cell, command)
				}
				if table.Rows[row] = append(table.Rows[row], strings.Join(cell, " ")); !isOptional {
					required = slices.Concat(required, cell)
				}
			}
		}
		b := NewBuffer(width)
		if err := b.WriteTable(table); err != nil {
			t.Fatal(err)
		}
		for line := range strings.Lines(b.String()) {
			if line = strings.TrimSuffix(line, "\n"); Columns(line) > width && len(Words(line)) > 1 {
				t.Fatalf("wider than %d columns: %s\n\n%s", width, line, b)
			}
		}
		for _, word := range required {
			if !strings.Contains(b.String(), word) {
				t.Fatalf("at %d columns, %s is missing:\n%s", width, word, b)
			}
		}
	}
}
