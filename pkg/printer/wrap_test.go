package printer

import (
	"strings"
	"testing"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/screen"
	"github.com/etcdmember/kubectl-etcdmember/pkg/health"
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
			if screen.Columns(line) > width+1 && !strings.HasPrefix(line, "  "+c) {
				t.Fatalf("wider than %d:\n%s", width, got)
			}
		}
	}
}

// TestShortAdvice: a long procedure ends after whole steps, and never before its first command.
func TestShortAdvice(t *testing.T) {
	long := strings.Repeat("word ", 70)
	a, b := advice.Kubectl("a"), advice.Kubectl("b")
	for want, steps := range map[string]advice.Steps{
		"do this: kubectl " + long + "x": advice.Do("do this", advice.Kubectl(long+"x")),
		"do this: kubectl a && kubectl b; more steps follow: kubectl etcdmember explain QuorumLost": advice.Do("do this", a, b).Do(long, b),
		"do this: kubectl a; " + long[:250] + "x: kubectl b":                                        advice.Do("do this", a).Do(long[:250]+"x", b),
		"wait; look; " + long + "x; and much more":                                                  advice.Do("wait; look").Do(long + "x").Do("and much more"),
		"do this: kubectl a\n1. " + long:                                                            advice.Do("do this", a).Then(advice.Do(long).Numbered()),
	} {
		if got := shortAdvice(steps, "QuorumLost").String(); got != want {
			t.Errorf("got  %s\nwant %s", got, want)
		}
	}
}

// TestAlternativeIsPrinted checks that long advice never shows only one of two choices.
func TestAlternativeIsPrinted(t *testing.T) {
	steps := advice.Do("undo", advice.Kubectl("a")).Do(strings.Repeat("or finish ", 40), advice.Kubectl("b")).That(advice.IsAlternative)
	if got := shortAdvice(steps, "VolumeNotAsWanted").String(); got != steps.String() {
		t.Errorf("got %s", got)
	}
}

// TestClosingProhibitionIsPrinted checks that long advice does not lose a prohibition at its end.
func TestClosingProhibitionIsPrinted(t *testing.T) {
	const prohibition = "Do not delete any other pod"
	long := strings.Repeat("Wait for the member. ", 30)
	for name, steps := range map[string]advice.Steps{
		"without commands": advice.Do(long + prohibition),
		"after a command":  advice.Do("read the log", advice.Kubectl("logs a")).Do(long + prohibition),
	} {
		report := health.Report{Findings: []health.Finding{{Code: health.PodNotRunning, Message: "etcd is not running", Advice: steps.String(), Steps: &steps}}}
		var out strings.Builder
		if err := WriteFindings(&out, []health.Report{report}, StatusOptions{}); err != nil {
			t.Fatal(err)
		}
		if !strings.HasSuffix(out.String(), prohibition+"\n") {
			t.Errorf("%s: the prohibition is missing:\n%s", name, out.String())
		}
	}
}
