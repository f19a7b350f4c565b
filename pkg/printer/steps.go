package printer

import (
	"slices"
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/pkg/health"
)

// writeSteps prints the numbered steps of advice. No step is omitted, because an incomplete procedure can do harm. Commands are never
// wrapped.
func writeSteps(b *strings.Builder, steps string, width int) {
	const indent, hanging = "        ", "           "
	for line := range strings.Lines(steps) {
		if text := Sanitize(strings.TrimSpace(line)); strings.HasPrefix(line, " ") {
			b.WriteString(hanging + "  " + text + "\n")
		} else {
			b.WriteString(wrap(indent, hanging, text, width))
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
		script := Sanitize(step.Script())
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

// writeAdvice prints advice with each command on a separate line, without trailing punctuation.
func writeAdvice(b *strings.Builder, text string, steps advice.Steps, width int) {
	text, numbered, _ := strings.Cut(text, "\n")
	text = Sanitize(text)
	prefix, from := nextPrefix, 0
	line := func(text string, width int) {
		if text = strings.TrimSpace(strings.TrimLeft(text, ";.,")); text != "" {
			b.WriteString(wrap(prefix, nextIndent, text, width))
			prefix = nextIndent
		}
	}
	for _, at := range findCommandSpans(text, steps) {
		line(text[from:at.Start], width)
		line(text[at.Start:at.End], 0)
		from = at.End
	}
	line(text[from:], width)
	writeSteps(b, numbered, width)
}

// uncutLines is the number of lines up to which advice is always printed in full.
const uncutLines = 3

// shortAdvice cuts long advice after the first step with commands, and refers to the finding's page for the rest. Advice without commands
// and numbered procedures are never cut. Advice is also printed in full if the cut would hide a prohibition or an alternative.
func shortAdvice(steps advice.Steps, code health.Code) advice.Steps {
	first := slices.IndexFunc(steps, func(s advice.Step) bool { return len(s.Commands) > 0 })
	if first < 0 || first == len(steps)-1 {
		return steps
	}
	fits := strings.Count(wrap(nextPrefix, nextIndent, steps.String(), lineWidth), "\n") <= uncutLines
	isNumbered := slices.ContainsFunc(steps, func(s advice.Step) bool { return s.Numbered })
	if fits || isNumbered || steps.Has(advice.IsAlternative) || slices.ContainsFunc(steps[first+1:], hasProhibition) {
		return steps
	}
	return steps[:first+1].Do("more steps follow", advice.Plugin("explain", string(code)))
}

func hasProhibition(s advice.Step) bool {
	return strings.Contains(strings.ToLower(s.Text), "do not ")
}

// nextPrefix begins the first line of advice, and nextIndent begins the following lines.
const (
	nextPrefix = "      next: "
	nextIndent = "            "
)
