package healthview

import (
	"strings"
	"testing"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/pkg/health"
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
	warning := func(code health.Code, steps advice.Steps) health.Finding {
		return health.Finding{Code: code, Severity: health.Warning, Message: "fails", Advice: steps.String(), Steps: &steps}
	}
	roll := advice.Do("roll the volumes", advice.Plugin("roll-volumes a"))
	notice := health.Finding{Code: health.VolumeNotAsWanted, Severity: health.Notice, Message: "differs", Advice: roll.String(), Steps: &roll}
	const pointer = "Next: follow the advice of PodNotRunning from its beginning.\n"
	replace := advice.Plugin("replace a-0")
	for _, c := range []struct {
		steps advice.Steps
		want  string
	}{
		{advice.Do("replace the member", replace), "Next: replace the member:\n  kubectl etcdmember replace a-0\n"},
		{advice.Do("wait a minute"), "Next: wait a minute\n"},
		{advice.Do("replace the member, but first end the task", replace), pointer},
		{advice.Do("keep the volume").Do("replace the member", replace), pointer},
		{advice.Do("replace the member", replace).Numbered(), pointer},
	} {
		got := Findings(health.Report{Findings: []health.Finding{warning(health.PodNotRunning, c.steps), notice}}, 80, false)
		if !strings.HasSuffix(got, c.want) || strings.Count(got, "roll-volumes a") != 1 {
			t.Errorf("got\n%swant the notice's command, and the ending\n%s", got, c.want)
		}
	}
}
