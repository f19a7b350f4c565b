package healthview

import (
	"strings"
	"testing"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/health"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/finding"
)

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

func TestCommandsStandAlone(t *testing.T) {
	got := AdviceLayout{First: "next: ", Rest: "  "}.Lines("read the log: kubectl logs a -n b; or ask etcd", nil)
	if want := "next: read the log:\n  kubectl logs a -n b\n  or ask etcd\n"; got != want {
		t.Errorf("got\n%swant\n%s", got, want)
	}
}

func TestAdviceToKeepDataIsNotFolded(t *testing.T) {
	discard, keep := advice.Do("replace a").That(advice.DiscardsData), advice.Do("do not replace b")
	r := health.Report{Findings: []health.Finding{{Subject: "a", Steps: &discard}, {Subject: "b", Steps: &keep}}}
	if got := Groups(r, false); len(got) != 2 {
		t.Errorf("got %+v, want two groups", got)
	}
}

// TestEnding checks that a screen ends with a command only if that command is the first thing to do.
func TestEnding(t *testing.T) {
	replace := advice.Plugin("replace a-0")
	for want, steps := range map[string]advice.Steps{
		"replace the member:\n  kubectl etcdmember replace a-0\n": advice.Do("replace the member", replace),
		"wait a minute\n": advice.Do("wait a minute"),
		"keep the volume; replace it:\n  kubectl etcdmember replace a-0\n":              advice.Do("keep the volume").Do("replace it", replace),
		"save:\n  kubectl etcdmember snapshot\n":                                        advice.Do("save", advice.Plugin("snapshot")).Do("replace", replace),
		"replace it, but first end the task. The later steps are under PodNotRunning\n": advice.Lead("replace it, but first end the task", advice.Do("", replace).Later()),
		"take the steps of PodNotRunning above, in order and from the beginning\n": advice.Do("Save:", advice.Plugin("snapshot")).
			Do("Replace:", replace).Numbered(),
	} {
		f := health.Finding{Code: finding.PodNotRunning, Advice: steps.String(), Steps: &steps}
		if got := nextStep(f, f.Code, AdviceLayout{Rest: "  "}); got != want {
			t.Errorf("got\n%swant\n%s", got, want)
		}
	}
}

func TestShortenedEvidenceKeepsItsEnd(t *testing.T) {
	got := quote(health.Summary{Label: "log", Evidence: strings.Repeat("failed to start: ", 9) + "message larger than max"}, 60)
	if !strings.HasSuffix(got, ": message larger than max\n") || !strings.HasPrefix(got, "  log: ... ") || len(got) > 61 {
		t.Errorf("got %q, want one row with the end of the error", got)
	}
}

func TestChainHasOneCommandOnEachLine(t *testing.T) {
	steps := advice.Do("fix it", advice.Kubectl("exec a -- sh -c", "it's && b"), advice.Kubectl("delete pod a"))
	want := "fix it:\n  kubectl exec a -- sh -c 'it'\\''s && b' &&\n  kubectl delete pod a\n"
	if got := (AdviceLayout{Rest: "  "}).Lines(steps.String(), steps); got != want {
		t.Errorf("got\n%swant\n%s", got, want)
	}
}

func TestStepIsPrintedOnce(t *testing.T) {
	a, b := advice.Kubectl("get a"), advice.Kubectl("get b")
	for _, steps := range []advice.Steps{
		advice.Do("save", a).Do("repair", b),
		advice.Do("save", a).Do("repair", b).Numbered(),
		advice.Lead("save", advice.Do(". Then repair", a, b).Later()),
	} {
		f := health.Finding{Code: finding.PodNotRunning, Message: "down", Advice: steps.String(), Steps: &steps}
		got := Findings(health.Report{Findings: []health.Finding{f}}, 80, false)
		for _, part := range []string{"Next: ", "save", "repair", a.String(), b.String()} {
			if strings.Count(got, part) != 1+strings.Count(got, "after "+part) {
				t.Errorf("want %q once:\n%s", part, got)
			}
		}
	}
}
