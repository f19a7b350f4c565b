package screen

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
		got := Wrap("next: ", "  ", text, width)
		if strings.Join(strings.Fields(got), " ") != "next: "+text || !strings.Contains(strings.ReplaceAll(got, "&&\n  ", "&& "), c) {
			t.Fatalf("width %d:\n%s", width, got)
		}
		for line := range strings.Lines(got) {
			if Columns(line) > width+1 && (strings.Contains(line, "&& ") || !strings.HasPrefix(line, "  kubectl ")) {
				t.Fatalf("wider than %d:\n%s", width, got)
			}
		}
	}
}

func TestWriterWrapsLongLines(t *testing.T) {
	for text, want := range map[string]string{
		"a short   line\n": "a short   line\n",
		"error: the name plain-roll-volumes-nf5vt is long\n":   "error: the name\n  plain-roll-volumes-nf5vt is\n  long\n",
		"  1. Free the old volumes when you are sure\n":        "  1. Free the old volumes when\n     you are sure\n",
		"Kept:    the old volumes of all three members\n":      "Kept:    the old volumes of\n         all three members\n",
		"To restore sts/plain in etcd, type plain: ":           "To restore sts/plain in etcd,\n  type plain: ",
		"see 'kubectl etcdmember status plain -n etcd' now\n":  "see\n  'kubectl etcdmember status plain -n etcd'\n  now\n",
		"run: etcdctl endpoint health --cluster; then wait\n":  "run:\n  etcdctl endpoint health --cluster;\n  then wait\n",
		"  kubectl get pv -o name | xargs -n 1 echo # all\n":   "  kubectl get pv -o name | xargs -n 1 echo # all\n",
		"\rthe writer of this line has counted its rows\x1b[K": "\rthe writer of this line has counted its rows\x1b[K",
	} {
		b := NewBuffer(30)
		if _, err := b.Write([]byte(text)); err != nil || b.String() != want {
			t.Errorf("got %q, %v, want %q", b.String(), err, want)
		}
	}
}
