package printer

import (
	"strings"
	"testing"

	"github.com/etcdmember/kubectl-etcdmember/test/seeds"
)

// TestWrap: at any width no word is lost, and a command stays on one line, whatever it has in quotes.
func TestWrap(t *testing.T) {
	commands := []string{`kubectl patch x -p '{"a":"b; c. d, e"}' -n ns && kubectl delete pod a b`, "kubectl etcdmember snapshot a --to a.db", "kubectl get pv | grep Released"}
	r := seeds.Rand(t)
	for range 1000 {
		c, width := commands[r.IntN(len(commands))], 30+r.IntN(100)
		text := strings.Repeat("wörd ", r.IntN(40)) + "do: " + c + []string{"", "; then wait", ". Then wait"}[r.IntN(3)]
		got := wrap("next: ", "  ", text, width)
		if strings.Join(strings.Fields(got), " ") != "next: "+text || !strings.Contains(got, c) {
			t.Fatalf("width %d:\n%s", width, got)
		}
		for line := range strings.Lines(got) {
			if columns(line) > width+1 && !strings.HasPrefix(line, "  "+c) {
				t.Fatalf("wider than %d:\n%s", width, got)
			}
		}
	}
}

// TestShortAdvice: a long procedure ends after whole steps, and never before its first command.
func TestShortAdvice(t *testing.T) {
	long := strings.Repeat("word ", 45)
	for advice, want := range map[string]string{
		"do this: kubectl " + long + "x":              "do this: kubectl " + long + "x",
		"do this: kubectl a; kubectl b; kubectl c":    "do this: kubectl a && kubectl b && kubectl c",
		"do this: kubectl a; " + long + ": kubectl b": "do this: kubectl a && kubectl etcdmember explain QuorumLost",
		"wait; look; " + long + "; and much more":     "wait; look; then: kubectl etcdmember explain QuorumLost",
	} {
		if got := shortAdvice(advice, "QuorumLost"); got != want {
			t.Errorf("got  %s\nwant %s", got, want)
		}
	}
}
