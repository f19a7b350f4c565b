package healthview

import (
	"regexp"
	"slices"
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/screen"
	"github.com/etcdmember/kubectl-etcdmember/internal/util/plural"
	"github.com/etcdmember/kubectl-etcdmember/pkg/health"
)

// Findings returns the short form of a cluster's findings for a terminal: the causes first, and the next step last. Findings that only
// follow from a cause are counted instead of shown.
func Findings(r health.Report, width int, color bool) string {
	shown := slices.DeleteFunc(slices.Clone(r.Findings), func(f health.Finding) bool { return mayFold(f, r.Findings) })
	folded := len(r.Findings) - len(shown)
	groups := groupBy(r, shown, func(f health.Finding) string {
		s := summarize(f)
		return s.statement + s.unexplained
	})
	lead := slices.IndexFunc(groups, func(g Group) bool { return g.Advice != "" })
	// Notices have no order, so each notice keeps its advice.
	endsWithLead := lead >= 0 && groups[lead].Severity != health.Notice && isImmediate(groups[lead].Finding)

	var b strings.Builder
	said, isShortened := map[string]bool{"": true}, false
	var lastAdvised health.Finding
	for i, g := range groups {
		s := summarize(g.Finding)
		isShortened = isShortened || s.isShortened
		b.WriteString(screen.Wrap("", "  ", g.Title(color)+screen.Sanitize(s.statement), width))
		b.WriteString(s.quotation(width))
		if !said[g.Advice] && (i != lead || !endsWithLead) {
			b.WriteString(Advice(g.Finding, AdviceLayout{First: "  next: ", Rest: "    ", Width: width, Short: true}))
			lastAdvised = g.Finding
		}
		said[g.Advice] = true
	}
	switch {
	case folded > 0:
		b.WriteString("Details and " + plural.Of(folded, "related finding") + ": -o wide\n")
	case isShortened:
		b.WriteString("Details: -o wide\n")
	}
	switch next := screen.Bold.If(color).Paint(nextLabel(groups, lead)) + " "; {
	case endsWithLead:
		b.WriteString(Advice(groups[lead].Finding, AdviceLayout{First: next, Rest: "  ", Width: width, Short: true}))
	case lead >= 0 && (groups[lead].Severity != health.Notice || (endsWithCommand(b.String()) && !isImmediate(lastAdvised))):
		b.WriteString(screen.Wrap(next, "  ", "follow the advice of "+string(groups[lead].Code)+" from its beginning.", width))
	}
	return b.String()
}

// nextLabel begins the last step. The label names the member if the step could be taken for another member's.
func nextLabel(groups []Group, lead int) string {
	isAboutOther := func(g Group) bool { return g.Subject != "" && g.Subject != groups[lead].Subject }
	if lead >= 0 && groups[lead].Subject != "" && len(groups[lead].others) == 0 && slices.ContainsFunc(groups, isAboutOther) {
		return "Next, for " + screen.Sanitize(groups[lead].Subject) + ":"
	}
	return "Next:"
}

// keepsData matches advice that protects data.
var keepsData = regexp.MustCompile(`(?i)\bkeep\b|\bdo not\b`)

// mayFold reports whether a finding adds nothing to its cause. Advice to keep a member's data stays, unless another finding gives
// such advice for that member.
func mayFold(f health.Finding, all []health.Finding) bool {
	if !f.IsConsequence() || summarize(f).unexplained != "" {
		return false
	}
	if !keepsData.MatchString(f.Advice) {
		return true
	}
	keepsMember := regexp.MustCompile(`^keep [^.]* ` + regexp.QuoteMeta(f.Subject) + `[ ,.]`)
	return slices.ContainsFunc(all, func(o health.Finding) bool { return !o.IsConsequence() && keepsMember.MatchString(o.Advice) })
}

// precondition matches the words with which advice postpones its command. A false match only leaves the advice beside its finding.
var precondition = regexp.MustCompile(`(?i)\b(first|after|when|until|while|once|then)\b`)

// isImmediate reports whether a screen may end with a finding's advice. The advice has no command, or its command is the first thing to do.
func isImmediate(f health.Finding) bool {
	steps := stepsOf(f)
	if steps == nil {
		return len(advice.Find(f.Advice)) == 0
	}
	at := slices.IndexFunc(steps, func(s advice.Step) bool { return len(s.Commands) > 0 })
	if at < 0 {
		return true
	}
	return len(steps) == 1 && !steps[0].Numbered && !precondition.MatchString(steps[0].Text)
}

// endsWithCommand reports whether the last line of a page is a command.
func endsWithCommand(page string) bool {
	lines := strings.Split(strings.TrimSpace(page), "\n")
	last := strings.TrimSpace(lines[len(lines)-1])
	return strings.Contains(last, " ") && len(screen.Words(last)) == 1
}
