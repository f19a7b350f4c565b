package taskview

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/api/task"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/plan"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/internal/screen/printer"
	"github.com/etcdmember/kubectl-etcdmember/internal/util/plural"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// leftForUser adds the numbered list, the most urgent item first. fromMessage has the instructions in the task's message.
func (p *page) leftForUser(t *v1alpha1.EtcdMemberTask, fromMessage []string) {
	var items []string
	for _, l := range t.Status.Left {
		items = append(items, l.Message+advice.Prefixed(". The last attempt failed: ", advice.Foreign(l.Error)))
	}
	if names := t.Status.RestartedMembers; len(names) > 0 {
		items = append(items, "Something other than the task has restarted "+plural.Enumerate(names)+". To check the cluster, run "+
			advice.Plugin("doctor").For(task.Key(t)).With("--live").Quoted())
	}
	items = append(items, fromMessage...)
	// Restores have the advice in an annotation, and so do stored rolls of schema 7.
	afterwards := cmp.Or(t.Status.Afterwards, plan.AfterwardsAtEnd(t, t.Annotations[v1alpha1.AnnotationAfterwards]))
	if afterwards != "" && !plan.AsksForNothing(afterwards) {
		items = append(items, afterwards)
	}
	if text := adviseOnArchives(t); text != "" {
		items = append(items, text)
	}
	if len(items) > 0 {
		p.WriteString("Left for you:\n")
	}
	for i, item := range items {
		number := fmt.Sprintf("  %d. ", i+1)
		indent := spaces(len(number))
		if values := t.Status.AfterwardsValues; values != "" && item == afterwards && strings.HasSuffix(item, values) {
			p.line(number, indent, capitalize(strings.TrimSuffix(item, " "+values))+":")
			p.line(indent, indent, values) // A full stop could be copied with the value.
		} else {
			p.paragraph(number, indent, capitalize(item))
		}
	}
}

// adviseOnArchives says what to do with the old volumes. It returns an empty string if there are none.
func adviseOnArchives(t *v1alpha1.EtcdMemberTask) string {
	archives := t.Status.Archives
	if len(archives) == 0 || t.Spec.Config.Archive != nil {
		return ""
	}
	noun, total, isSizeKnown := "old volume", int64(0), true
	for _, a := range archives {
		if a.Mode != v1alpha1.ArchiveRetainVolume {
			noun = "archive"
		}
		if isSizeKnown = isSizeKnown && a.Size != nil; isSizeKnown {
			total += a.Size.Value()
		}
	}
	what := plural.Of(len(archives), noun)
	if size := safety.Bytes(total); isSizeKnown && strings.HasSuffix(size, "i") {
		what += " (" + printer.Bytes(total) + ")"
	} else if isSizeKnown {
		what += " (" + size + ")"
	}
	// After a restore, an unverified change or a difference, the old volumes may have the only copy of some writes.
	hasDiffered := slices.ContainsFunc(t.Status.Members, func(m v1alpha1.TaskMemberStatus) bool {
		return m.Comparison != nil && slices.Contains(m.Comparison.Differing, m.Name)
	})
	if t.Status.Phase != v1alpha1.TaskSucceeded || t.Spec.Config.Restore != nil || len(listUnverified(t)) > 0 || hasDiffered {
		return "Keep " + what + " until you have checked the data. To see what can be deleted, run " +
			advice.Plugin("archive list").For(task.Key(t)).With("-o wide").Quoted()
	}
	return "Delete " + what + " when you no longer need a way back: " +
		advice.Plugin("archive prune").For(task.Key(t)).With("--older-than 0").String()
}
