package printer

import (
	"encoding/json"
	"fmt"
	"io"
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/internal/api/task"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/decision"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/step"
	"github.com/etcdmember/kubectl-etcdmember/internal/screen"
	"github.com/etcdmember/kubectl-etcdmember/internal/task/document"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// WritePlan prints a plan: the task, the steps as a table, the summary, and the result.
func WritePlan(w io.Writer, p document.TaskPlan) error {
	if err := writeLines(w, PlanGlance(p)); err != nil {
		return err
	}
	if len(p.Steps) > 0 {
		table := Table{Header: []string{"STEP", "MEMBER", "ACTION", "DISRUPTS", "DESCRIPTION"}}
		for _, s := range p.Steps {
			disrupts := "no"
			if s.Disrupts {
				disrupts = "yes"
			}
			table.Rows = append(table.Rows, []string{fmt.Sprint(s.Number), s.Member, s.Name, disrupts, s.Message})
		}
		if err := table.Write(w); err != nil {
			return err
		}
	}
	var lines []string
	summary := p.Summary
	// The summary has the lines that a terminal shows instead of the steps. It is left out if the task would be refused.
	hasSummary := summary != nil && p.End.Kind != string(decision.KindRefuse)
	if hasSummary {
		for _, line := range summary.Lines {
			lines = append(lines, line.Label+": "+line.Text)
		}
	}
	for _, note := range p.Notes {
		lines = append(lines, "Note: "+note)
	}
	if hasSummary && summary.Afterwards != "" {
		lines = append(lines, "Afterwards: "+summary.Afterwards)
	}
	return writeLines(w, append(lines, p.End.String())...)
}

// writeLines sanitizes and writes each line.
func writeLines(w io.Writer, lines ...string) error {
	for _, line := range lines {
		if _, err := fmt.Fprintln(w, screen.Sanitize(line)); err != nil {
			return err
		}
	}
	return nil
}

// PlanDoes returns the action of a plan as a phrase that precedes the cluster's name, such as "enlarge the volumes of".
func PlanDoes(p document.TaskPlan) string {
	for _, s := range p.Steps {
		if s.Name == string(step.GrowClaim) {
			return "enlarge the volumes of"
		}
	}
	return task.Type(p.Type).Does()
}

// PlanGlance summarizes the task of a plan in one line.
func PlanGlance(p document.TaskPlan) string {
	text := document.DescribeWork(p, PlanDoes(p))
	if settings := taskSettings(p.Task.Spec.Config); len(settings) > 0 {
		text += " (" + strings.Join(settings, ", ") + ")"
	}
	return text
}

// taskSettings returns the type-specific settings of a task, with the field names of the manifest.
func taskSettings(c v1alpha1.TaskConfig) []string {
	typ, _ := task.TypeOf(c)
	return settings(fields(c)[string(typ)])
}

// fields returns the JSON fields of a value, or nil if the value does not encode as a JSON object.
func fields(value any) (all map[string]any) {
	if raw, err := json.Marshal(value); err != nil || json.Unmarshal(raw, &all) != nil {
		return nil
	}
	return all
}

func settings(value any) []string {
	var parts []string
	all := fields(value)
	for _, name := range sortedKeys(all) {
		v := all[name]
		if m, ok := v.(map[string]any); ok {
			var inner []string
			for _, k := range sortedKeys(m) {
				inner = append(inner, fmt.Sprint(m[k]))
			}
			v = strings.Join(inner, " ")
		}
		parts = append(parts, fmt.Sprintf("%s %v", name, v))
	}
	return parts
}
