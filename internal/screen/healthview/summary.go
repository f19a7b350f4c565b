package healthview

import (
	"cmp"
	"slices"
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/internal/screen"
	"github.com/etcdmember/kubectl-etcdmember/pkg/health"
)

// summary is what a terminal shows of a finding's message.
type summary struct {
	statement string
	// evidence is the line of a log that shows the cause. unexplained is an error that no known cause explains. Both can be empty.
	evidence, unexplained string
	// isShortened is true if -o wide shows more of the message.
	isShortened bool
}

// summarize selects the statement and at most one quotation of a finding. An error that the cause does not explain is quoted instead of the
// evidence, because the statement already says what the evidence means.
func summarize(f health.Finding) summary {
	var parts []string
	for _, part := range f.Parts() {
		parts = append(parts, strings.TrimSuffix(part, ";"))
	}
	s, quotations := summary{statement: parts[0]}, parts[1:]
	hasCause := f.Cause() != "" && f.Cause() == parts[0] && len(parts) > 1
	switch {
	case hasCause:
		quotations = parts[2:] // The state of the container follows from the cause.
		s.isShortened = f.Severity != health.Notice
	case f.Code == health.QuorumLost && strings.HasSuffix(s.statement, " needed"):
		s.statement, _, _ = strings.Cut(s.statement, ": ") // The cluster's first line has the count.
	case f.Code == health.ClaimYoung && f.Severity == health.Warning:
		s.statement = cmp.Or(f.Brief(), s.statement)
		s.isShortened = f.Brief() != ""
	}
	further := slices.IndexFunc(quotations, func(q string) bool { return strings.Contains(q, " also says: ") })
	switch {
	case len(quotations) == 0:
		return s
	case hasCause && further < 0, !hasCause && further < 0 && !strings.Contains(quotations[0], " says: ") && f.IsConsequence():
		s.evidence = strings.Replace(quotations[0], "the log says: ", "log: ", 1)
	case hasCause:
		s.unexplained, quotations = quotations[further], quotations[further:]
	default:
		s.unexplained = quotations[0]
	}
	if len(quotations) > 1 {
		s.isShortened = true
		if s.unexplained != "" {
			s.unexplained += " (more errors follow)"
		}
	}
	return s
}

// quotation returns the quoted line. Evidence gets one row, and an unexplained error is shown whole.
func (s summary) quotation(width int) string {
	switch {
	case s.unexplained != "":
		return screen.Wrap("  ", "    ", screen.Sanitize(s.unexplained), width)
	case s.evidence == "":
		return ""
	}
	whole := screen.Wrap("  ", "    ", screen.Sanitize(s.evidence), width)
	if strings.Count(whole, "\n") == 1 {
		return whole
	}
	const omission = " ..."
	first, _, _ := strings.Cut(screen.Wrap("  ", "", screen.Sanitize(s.evidence), width-len(omission)), "\n")
	return first + omission + "\n"
}
