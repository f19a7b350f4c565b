package healthview

import (
	"cmp"
	"slices"
	"strings"

	"k8s.io/utils/ptr"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/health"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/finding"
	"github.com/etcdmember/kubectl-etcdmember/internal/screen"
)

// AdviceLayout says how advice is printed.
type AdviceLayout struct {
	// First begins the first line, and Rest begins the following lines.
	First, Rest string
	// Width is 0 if lines are not wrapped.
	Width int
	// Short cuts long advice after its first command.
	Short bool
	// numbers is the indentation of numbered steps. Rest is used if numbers is empty.
	numbers string
}

// PipeLayout returns the layout of advice in the complete list of findings.
func PipeLayout(width int, short bool) AdviceLayout {
	return AdviceLayout{First: "      next: ", Rest: "            ", numbers: "        ", Width: width, Short: short}
}

// Advice returns the lines of a finding's advice.
func Advice(f health.Finding, l AdviceLayout) string {
	if steps := stepsOf(f); steps != nil && l.Short {
		steps = shortAdvice(steps, f.Code)
		return l.Lines(steps.String(), steps)
	}
	return l.Lines(f.Advice, stepsOf(f))
}

// stepsOf returns a finding's advice as steps.
func stepsOf(f health.Finding) advice.Steps { return ptr.Deref(f.Steps, nil) }

// writeNumbered prints the numbered steps of advice. No step is omitted, because an incomplete procedure can do harm. Commands are never
// wrapped.
func (l AdviceLayout) writeNumbered(b *strings.Builder, steps string) {
	indent := cmp.Or(l.numbers, l.Rest)
	for line := range strings.Lines(steps) {
		if text := screen.Sanitize(strings.TrimSpace(line)); strings.HasPrefix(line, " ") {
			b.WriteString(indent + "     " + text + "\n")
		} else {
			b.WriteString(screen.Wrap(indent, indent+"   ", text, l.Width))
		}
	}
}

// findCommandSpans returns the positions of the steps' commands in the text. If the steps provide no such command, the text is searched for
// commands, because stored messages have no steps.
func findCommandSpans(text string, steps advice.Steps) (all []advice.Span) {
	from := 0
	add := func(start, end int) {
		if len(all) > 0 && text[from:start] == " && " {
			start, all = all[len(all)-1].Start, all[:len(all)-1]
		}
		all, from = append(all, advice.Span{Start: start, End: end}), end
	}
	for _, step := range steps {
		script := screen.Sanitize(step.Script())
		if at := strings.Index(text[from:], script); at >= 0 && script != "" && !step.Numbered {
			add(from+at, from+at+len(script))
		}
	}
	if len(all) > 0 {
		return all
	}
	for _, at := range advice.Find(text) {
		if at.Start == 0 || text[at.Start-1] == ' ' { // A command in quotes or brackets stays in the sentence.
			add(at.Start, at.End)
		}
	}
	return all
}

// Lines returns advice with each command on a separate line, without trailing punctuation. steps can be nil.
func (l AdviceLayout) Lines(text string, steps advice.Steps) string {
	var b strings.Builder
	text, numbered, _ := strings.Cut(text, "\n")
	text = screen.Sanitize(text)
	prefix, from := l.First, 0
	line := func(text string, width int) {
		if text = strings.TrimSpace(strings.TrimLeft(text, ";.,")); text != "" {
			b.WriteString(screen.Wrap(prefix, l.Rest, text, width))
			prefix = l.Rest
		}
	}
	for _, at := range findCommandSpans(text, steps) {
		line(text[from:at.Start], l.Width)
		line(advice.BreakChain(text[at.Start:at.End], l.Rest), 0)
		from = at.End
	}
	line(text[from:], l.Width)
	l.writeNumbered(&b, numbered)
	return b.String()
}

// uncutLines is the number of lines of usualWidth up to which advice is always printed in full.
const uncutLines, usualWidth = 3, 120

// shortAdvice cuts long advice after the first step with commands, and refers to the finding's page for the rest. Advice without commands
// and numbered procedures are never cut. Advice is also printed in full if the cut would hide a prohibition, an alternative or only the way back.
func shortAdvice(steps advice.Steps, code finding.Code) advice.Steps {
	first := slices.IndexFunc(steps, func(s advice.Step) bool { return len(s.Commands) > 0 })
	if first < 0 || first == len(steps)-1 || steps[first+1].Effect&advice.IsWayBack != 0 {
		return steps
	}
	l := PipeLayout(usualWidth, false)
	fits := strings.Count(screen.Wrap(l.First, l.Rest, steps.String(), l.Width), "\n") <= uncutLines
	isNumbered := slices.ContainsFunc(steps, func(s advice.Step) bool { return s.Numbered })
	if fits || isNumbered || steps.Has(advice.IsAlternative) || steps[first+1:].Has(advice.Prohibits) {
		return steps
	}
	return steps[:first+1].Do("more steps follow", advice.Plugin("explain", string(code)))
}
