package healthview

import (
	"fmt"
	"slices"
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/health"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/finding"
	"github.com/etcdmember/kubectl-etcdmember/internal/logs"
	"github.com/etcdmember/kubectl-etcdmember/internal/screen"
)

// Group is a finding, together with the other members that have the same finding.
type Group struct {
	health.Finding
	others []string
	// differ is true if the members' messages differ in details, such as times.
	differ bool
}

// Title returns what precedes the message: the severity, the code and the names of the members.
func (g Group) Title(color bool) string {
	style := map[finding.Severity]screen.Style{finding.Critical: screen.Red, finding.Warning: screen.Yellow}[g.Severity]
	title := style.If(color).Paint(strings.ToUpper(string(g.Severity))) + " " + string(g.Code) + ": "
	switch {
	case g.Subject == "":
		return title
	case g.differ:
		return title + screen.Sanitize(g.Subject+" (likewise "+strings.Join(g.others, ", ")+"): ")
	default:
		return title + screen.Sanitize(strings.Join(append([]string{g.Subject}, g.others...), ", ")+": ")
	}
}

// Groups combines equivalent findings about different members. If apart is true, each finding is a separate group.
func Groups(r health.Report, apart bool) (groups []Group) {
	if !apart {
		return groupBy(r, r.Findings, func(f health.Finding) string { return f.Message })
	}
	for _, f := range r.Findings {
		groups = append(groups, Group{Finding: f})
	}
	return groups
}

// groupBy combines the findings whose texts are equivalent.
func groupBy(r health.Report, findings []health.Finding, text func(health.Finding) string) []Group {
	var own []string
	for _, m := range slices.Backward(r.Members) { // Replace main-10 before main-1.
		own = append(own, m.Name, "MEMBER")
		if m.Pod != "" {
			own = append(own, m.Pod, "MEMBER")
		}
	}
	anyMember := strings.NewReplacer(own...)
	var groups []Group
	at := map[string]int{}
	for _, f := range findings {
		// A group shows only its first advice. Advice to discard data must not appear to cover a member whose data must be kept.
		discards := f.Steps != nil && f.Steps.Has(advice.DiscardsData)
		key := fmt.Sprint(f.Severity, f.Code, discards, logs.WithoutVaryingDetails(anyMember.Replace(text(f))))
		i, again := at[key]
		ofAnotherSubject := again && f.Subject != "" && groups[i].Subject != "" && groups[i].Subject != f.Subject
		if !ofAnotherSubject {
			at[key], groups = len(groups), append(groups, Group{Finding: f})
			continue
		}
		g := &groups[i]
		g.others, g.differ = append(g.others, f.Subject), g.differ || text(g.Finding) != text(f)
	}
	return groups
}
