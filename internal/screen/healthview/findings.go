package healthview

import (
	"slices"
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/health"
	"github.com/etcdmember/kubectl-etcdmember/internal/screen"
	"github.com/etcdmember/kubectl-etcdmember/internal/util/plural"
)

// Findings returns the short form of a cluster's findings for a terminal: the causes first, and the next step last. Findings that only
// follow from a cause are counted instead of shown.
func Findings(r health.Report, width int, color bool) string {
	shown := slices.DeleteFunc(slices.Clone(r.Findings), func(f health.Finding) bool { return mayFold(f, r.Findings) })
	groups := groupBy(r, shown, func(f health.Finding) string { return f.Summary().Statement + f.Summary().Unexplained })
	var next, lastAdvised health.Finding
	if at := slices.IndexFunc(shown, health.Finding.IsNext); at >= 0 {
		next = shown[at]
	}
	// Advice that is printed whole at the end is not repeated beside its finding.
	_, isWhole := stepsOf(next).Beginning()
	said, isShortened := map[string]bool{"": true}, false
	said[next.Advice] = isWhole

	var b strings.Builder
	for _, g := range groups {
		s := g.Summary()
		isShortened = isShortened || s.IsShortened
		b.WriteString(screen.Wrap("", "  ", g.Title(color)+screen.Sanitize(s.Statement), width) + quote(s, width))
		if !said[g.Advice] {
			b.WriteString(Advice(g.Finding, AdviceLayout{First: "  next: ", Rest: "    ", Width: width, Short: true}))
			said[g.Advice], lastAdvised = true, g.Finding
		}
	}
	switch folded := len(r.Findings) - len(shown); {
	case folded > 0:
		b.WriteString("Details and " + plural.Of(folded, "related finding") + ": -o wide\n")
	case isShortened:
		b.WriteString("Details: -o wide\n")
	}
	// Notices have no order. However, even their advice must not end the screen with a command that has to wait.
	if _, isWhole := stepsOf(lastAdvised).Beginning(); next.Advice == "" && !isWhole {
		next = lastAdvised
	}
	return b.String() + nextStep(next, AdviceLayout{First: screen.Bold.If(color).Paint(nextLabel(groups, next)) + " ", Rest: "  ", Width: width})
}

// nextStep returns the first step of a finding's advice, with its condition.
func nextStep(f health.Finding, l AdviceLayout) string {
	steps, isWhole := stepsOf(f).Beginning()
	switch last := len(steps) - 1; {
	case isWhole || last < 0:
	case steps[last].Numbered:
		steps = steps[:last].Do("take the steps of " + string(f.Code) + " in order, beginning with:").Then(steps[last:])
	case len(steps[last].Commands) == 0:
		steps = steps.Do("The later steps are under " + string(f.Code))
	}
	return l.Lines(steps.String(), steps)
}

// nextLabel begins the last step. The label names the member if the step could be taken for another member's.
func nextLabel(groups []Group, next health.Finding) string {
	isOwn := func(g Group) bool { return g.Code == next.Code && g.Subject == next.Subject && len(g.others) == 0 }
	isAboutOther := func(g Group) bool { return g.Subject != "" && g.Subject != next.Subject }
	if next.Subject != "" && slices.ContainsFunc(groups, isOwn) && slices.ContainsFunc(groups, isAboutOther) {
		return "Next, for " + screen.Sanitize(next.Subject) + ":"
	}
	return "Next:"
}

// mayFold reports whether a finding adds nothing to its cause. A finding stays if other advice refers to the member.
// A finding with advice also stays, unless the advice is only to wait, and another finding already protects the member.
func mayFold(f health.Finding, all []health.Finding) bool {
	isNamedBy := func(e advice.Effect) bool {
		names := func(s advice.Step) bool { return s.Effect&e != 0 && slices.Contains(s.Pods, f.Subject) }
		return slices.ContainsFunc(all, func(o health.Finding) bool { return o != f && slices.ContainsFunc(stepsOf(o), names) })
	}
	isExplained := slices.ContainsFunc(all, func(o health.Finding) bool { return o.Subject == f.Subject && !o.IsConsequence() })
	isAdvised := f.IsNext() || (f.Advice != "" && !(stepsOf(f).Has(advice.Waits) && isNamedBy(advice.Prohibits)))
	addsNothing := f.IsConsequence() && !isAdvised && f.Summary().Unexplained == ""
	return addsNothing && (!isNamedBy(advice.Waits) || isExplained)
}

// quote returns the quoted line. An unexplained error is shown whole. Evidence gets one row, and keeps its end, where Go puts the cause.
func quote(s health.Summary, width int) string {
	switch {
	case s.Unexplained != "":
		return screen.Wrap("  ", "    ", screen.Sanitize(s.Unexplained), width)
	case s.Evidence == "":
		return ""
	}
	label, words := "  "+s.Label+": ", strings.Fields(screen.Sanitize(s.Evidence))
	text := strings.Join(words, " ")
	for ; width > 0 && len(words) > 1 && screen.Columns(label+text) > width; words = words[1:] {
		text = "... " + strings.Join(words[1:], " ")
	}
	return screen.Wrap(label, "    ", text, width)
}
