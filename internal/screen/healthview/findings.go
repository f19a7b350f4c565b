package healthview

import (
	"slices"
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/health"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/finding"
	"github.com/etcdmember/kubectl-etcdmember/internal/screen"
	"github.com/etcdmember/kubectl-etcdmember/internal/util/plural"
)

// Findings returns the short form of a cluster's findings for a terminal: the causes first, and the next step last. Findings that only
// follow from a cause are counted instead of shown.
func Findings(r health.Report, width int, color bool) string {
	shown := slices.DeleteFunc(slices.Clone(r.Findings), func(f health.Finding) bool { return mayFold(f, r.Findings) })
	groups := groupBy(r, shown, func(f health.Finding) string { return f.Summary().Statement + f.Summary().Unexplained })
	next := findNext(shown, groups)
	said, isShortened := map[string]bool{"": true}, false
	// laterUnder is the finding beside which the rest of the next step's advice is printed.
	var laterUnder finding.Code

	var b strings.Builder
	for _, g := range groups {
		s := g.Summary()
		isShortened = isShortened || s.IsShortened
		b.WriteString(screen.Wrap("", "  ", g.Title(color)+screen.Sanitize(s.Statement), width) + quote(s, width))
		switch {
		case said[g.Advice]:
		case g.Advice == next.Advice:
			b.WriteString(laterSteps(next, width))
			laterUnder = g.Code
		default:
			b.WriteString(Advice(g.Finding, besideFinding("next", width)))
		}
		said[g.Advice] = true
	}
	switch folded := len(r.Findings) - len(shown); {
	case folded > 0:
		b.WriteString("Details and " + plural.Of(folded, "related finding") + ": -o wide\n")
	case isShortened:
		b.WriteString("Details: -o wide\n")
	}
	label := screen.Bold.If(color).Paint(nextLabel(groups, next))
	return b.String() + nextStep(next, laterUnder, AdviceLayout{First: label + " ", Rest: "  ", Width: width})
}

// besideFinding returns the layout of advice that follows its finding.
func besideFinding(label string, width int) AdviceLayout {
	return AdviceLayout{First: "  " + label + ": ", Rest: "    ", Width: width, Short: true}
}

// findNext returns the finding whose advice ends the screen. It returns the zero value if there is none.
func findNext(shown []health.Finding, groups []Group) health.Finding {
	if at := slices.IndexFunc(shown, health.Finding.IsNext); at >= 0 && shown[at].Advice != "" {
		return shown[at]
	}
	// Notices have no order. However, even their advice must not end the screen with a command that has to wait.
	var last health.Finding
	for i, g := range groups {
		if g.Advice != "" && !slices.ContainsFunc(groups[:i], func(o Group) bool { return o.Advice == g.Advice }) {
			last = g.Finding
		}
	}
	if _, isWhole := stepsOf(last).Beginning(); isWhole {
		return health.Finding{}
	}
	return last
}

// laterSteps returns the part of a finding's advice that nextStep does not print. Advice whose commands all belong to a numbered
// procedure stays in one piece, so that the procedure is never read without its conditions.
func laterSteps(f health.Finding, width int) string {
	first, isWhole := stepsOf(f).Beginning()
	isNumbered := func(s advice.Step) bool { return s.Numbered }
	beginsWithCommand := slices.ContainsFunc(first, func(s advice.Step) bool { return len(s.Commands) > 0 })
	switch {
	case isWhole:
		return ""
	case slices.ContainsFunc(first, isNumbered), !beginsWithCommand && slices.ContainsFunc(stepsOf(f), isNumbered):
		return Advice(f, besideFinding("next", width))
	}
	rest := slices.Clone(shortAdvice(stepsOf(f), f.Code))
	for _, printed := range first {
		if len(rest) == 0 {
			break
		}
		// The beginning can end within the text of a step.
		rest[0].Text = strings.TrimLeft(strings.TrimPrefix(rest[0].Text, printed.Text), " ,.;:")
		if rest[0].Text == "" && len(rest[0].Commands) == len(printed.Commands) {
			rest = rest[1:]
		}
	}
	return besideFinding("after Next", width).Lines(rest.String(), rest)
}

// nextStep returns the first step of a finding's advice, with its condition. laterUnder is the finding beside which laterSteps was
// printed. If laterUnder is empty, the result is the whole advice.
func nextStep(f health.Finding, laterUnder finding.Code, l AdviceLayout) string {
	steps, isWhole := stepsOf(f).Beginning()
	switch last := len(steps) - 1; {
	case laterUnder == "":
		steps = stepsOf(f)
	case isWhole || last < 0:
	case steps[last].Numbered:
		steps = advice.Do("take the steps of " + string(laterUnder) + " above, in order and from the beginning")
	case len(steps[last].Commands) == 0:
		steps = steps.Do("The later steps are under " + string(laterUnder))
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
