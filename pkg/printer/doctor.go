package printer

import (
	"fmt"
	"io"
	"regexp"
	"slices"
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/screen"
	"github.com/etcdmember/kubectl-etcdmember/pkg/health"
)

// WriteFindings prints a line for each cluster, followed by the cluster's findings with their next actions, most severe first. Unless the
// output is Wide, a finding that several members share is printed once, and long advice is shortened.
func WriteFindings(w io.Writer, reports []health.Report, o StatusOptions) error {
	var b strings.Builder
	for i, r := range reports {
		if i > 0 {
			b.WriteByte('\n')
		}
		glance := Glance(r, o)
		b.WriteString(wrap("", "    ", glance, o.Width))
		// The first line includes the addresses only if they fit.
		if addresses := Sanitize(strings.Join(r.External, ", ")); addresses != "" && !strings.Contains(glance, addresses) {
			fmt.Fprintf(&b, "  externally managed at %s\n", addresses)
		}
		if line := comparisonLine(r); line != "" {
			b.WriteString(wrap("  ", "    ", line, o.Width))
		}
		said := map[string]bool{}
		for _, g := range groupFindings(r, o.Wide) {
			severity := strings.ToUpper(string(g.Severity))
			if o.Color {
				severity = paintSeverity(g.Severity, severity)
			}
			parts := g.Parts()
			b.WriteString(wrap("  ", "    ", fmt.Sprintf("%s %s: %s", severity, g.Code, Sanitize(g.subjects()+parts[0])), o.Width))
			for _, part := range parts[1:] {
				b.WriteString(wrap("    ", "    ", Sanitize(part), o.Width))
			}
			if g.Advice == "" || (said[g.Advice] && !o.Wide) {
				continue
			}
			said[g.Advice] = true
			switch {
			case g.Steps == nil || g.Steps.String() != g.Advice: // Another program has written the advice.
				writeAdvice(&b, g.Advice, nil, o.Width)
			case o.Wide:
				writeAdvice(&b, g.Advice, *g.Steps, o.Width)
			default:
				short := shortAdvice(*g.Steps, g.Code)
				writeAdvice(&b, short.String(), short, o.Width)
			}
		}
	}
	return trimLines(w, strings.NewReader(b.String()))
}

// group is a finding, together with the other members that have the same finding.
type group struct {
	health.Finding
	others []string
	// differ is true if the members' messages differ in details, such as times.
	differ bool
}

// subjects returns the names of the members as a prefix for the message.
func (g group) subjects() string {
	switch {
	case g.Subject == "":
		return ""
	case g.differ:
		return g.Subject + " (likewise " + strings.Join(g.others, ", ") + "): "
	default:
		return strings.Join(append([]string{g.Subject}, g.others...), ", ") + ": "
	}
}

// varyingDetails matches the text that varies between members that fail for the same cause. This covers durations, restart counts, times,
// addresses, IDs, and the two states between which a failing image pull alternates.
var varyingDetails = regexp.MustCompile(`\b(\d+(\.\d+)?(d|h|ms|m|s))+\b|\d+ times?\b|\d[\dT:.-]*:\d\d[\d.]*Z?|\d+(\.\d+){3}(:\d+)?|\b[0-9a-f-]{12,}\b|\((ErrImagePull|ImagePullBackOff).*`)

// groupFindings combines equivalent findings about different members. If apart is true, each finding is a separate group.
func groupFindings(r health.Report, apart bool) []group {
	var own []string
	for _, m := range slices.Backward(r.Members) { // Replace main-10 before main-1.
		own = append(own, m.Name, "MEMBER")
		if m.Pod != "" {
			own = append(own, m.Pod, "MEMBER")
		}
	}
	anyMember := strings.NewReplacer(own...)
	var groups []group
	at := map[string]int{}
	for _, f := range r.Findings {
		// A group shows only its first advice. Advice to discard data must not appear to cover a member whose data must be kept.
		discards := f.Steps != nil && f.Steps.Has(advice.DiscardsData)
		key := fmt.Sprint(f.Severity, f.Code, discards, varyingDetails.ReplaceAllString(anyMember.Replace(f.Message), "N"))
		i, again := at[key]
		ofAnotherSubject := again && f.Subject != "" && groups[i].Subject != "" && groups[i].Subject != f.Subject
		if apart || !ofAnotherSubject {
			at[key], groups = len(groups), append(groups, group{Finding: f})
			continue
		}
		g := &groups[i]
		g.others, g.differ = append(g.others, f.Subject), g.differ || g.Message != f.Message
	}
	return groups
}

func paintSeverity(s health.Severity, word string) string {
	switch s {
	case health.Critical:
		return screen.Red.Paint(word)
	case health.Warning:
		return screen.Yellow.Paint(word)
	default:
		return word
	}
}
