package printer

import (
	"io"
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/internal/health"
	"github.com/etcdmember/kubectl-etcdmember/internal/screen"
	"github.com/etcdmember/kubectl-etcdmember/internal/screen/healthview"
)

// WriteFindings prints a line for each cluster, followed by the cluster's findings with their next actions, most severe first. Unless the
// output is Wide, a finding that several members share is printed once, and long advice is shortened.
func WriteFindings(w io.Writer, reports []health.Report, o StatusOptions) error {
	var b strings.Builder
	for i, r := range reports {
		if i > 0 {
			b.WriteByte('\n')
		}
		glance := glanceOn(w, r, o)
		b.WriteString(screen.Wrap("", "    ", glance, o.Width))
		// The first line includes the addresses only if they fit.
		if addresses := screen.Sanitize(strings.Join(r.External, ", ")); addresses != "" && !strings.Contains(glance, addresses) {
			b.WriteString(screen.Wrap("  ", "    ", "externally managed at "+addresses, o.Width))
		}
		if line := comparisonLine(r); line != "" {
			b.WriteString(screen.Wrap("  ", "    ", line, o.Width))
		}
		if screen.Fitted(w) != nil && !o.Wide {
			b.WriteString(healthview.Findings(r, o.Width, o.Color))
		} else {
			writeAllFindings(&b, r, o)
		}
	}
	return trimLines(screen.Raw(w), strings.NewReader(b.String()))
}

func writeAllFindings(b *strings.Builder, r health.Report, o StatusOptions) {
	said := map[string]bool{}
	for _, g := range healthview.Groups(r, o.Wide) {
		parts := g.Parts()
		b.WriteString(screen.Wrap("  ", "    ", g.Title(o.Color)+screen.Sanitize(parts[0]), o.Width))
		for _, part := range parts[1:] {
			b.WriteString(screen.Wrap("    ", "    ", screen.Sanitize(part), o.Width))
		}
		if o.Wide || !said[g.Advice] {
			b.WriteString(healthview.Advice(g.Finding, healthview.PipeLayout(o.Width, !o.Wide)))
		}
		said[g.Advice] = true
	}
}
