package taskview

import (
	"cmp"
	"fmt"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/api/task"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore/choice"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore/statement"
	"github.com/etcdmember/kubectl-etcdmember/internal/screen"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// RestoreConfirmation describes a restore that is waiting for confirmation, in the form of a roll's plan. The task must have a summary.
func RestoreConfirmation(t *v1alpha1.EtcdMemberTask, o Options) string {
	p, r := &page{Options: o}, t.Status.Restore
	p.line("", "  ", task.Key(t).Argument()+" in namespace "+t.Namespace+": restore the cluster")
	styles := map[string]screen.Style{statement.LabelLoss: styleOfLoss(r.Statement), statement.LabelWarning: screen.Yellow}
	for i, l := range r.Summary {
		if l.Label == statement.LabelLeftOut && i > 0 && r.Summary[i-1].Label == l.Label { // The items of the list share one label.
			p.line(spaces(labelWidth), spaces(labelWidth), l.Text)
		} else {
			p.labelled(l.Label, styles[l.Label], l.Text)
		}
	}
	if others := choice.Others(r.Choices); len(others) > 0 {
		p.line("", "  ", "Other writes may be in these copies. To restore one of them, do not confirm:")
		p.choices(others)
	}
	return p.String()
}

// RestoreRefusal says why a restore was rejected, and ends with the choices if there are any.
func RestoreRefusal(t *v1alpha1.EtcdMemberTask, o Options) string {
	p, text := &page{Options: o}, advice.OutlineOf(&t.Status).Summary
	if len(offeredChoices(t)) > 0 {
		text = t.Status.Restore.Refusal.Message
	}
	p.summary(t, text)
	return p.String()
}

// offeredChoices returns the choices with which a restore was refused.
func offeredChoices(t *v1alpha1.EtcdMemberTask) []v1alpha1.RestoreChoice {
	isRefused := t.Status.Phase == v1alpha1.TaskRejected || t.Status.Phase == v1alpha1.TaskFailed
	if r := t.Status.Restore; isRefused && r != nil && r.Refusal != nil {
		return r.Choices
	}
	return nil
}

// summary adds the verdict and the text, and then the choices of a refused restore.
func (p *page) summary(t *v1alpha1.EtcdMemberTask, text string) {
	p.paragraph(p.verdict(t)+" ", "  ", cmp.Or(text, "the task has no message"))
	if rows := offeredChoices(t); len(rows) > 0 {
		p.line("", "", choice.Introduce(rows)+":")
		p.choices(rows)
	}
}

// choices adds a numbered item for each choice. Each item ends with its command.
func (p *page) choices(rows []v1alpha1.RestoreChoice) {
	for i, row := range rows {
		number := fmt.Sprintf("  %d. ", i+1)
		indent := spaces(len(number))
		p.line(number, indent, row.Source+": "+choice.Facts(row)+advice.Prefixed(". Leaves out ", row.LeavesOut))
		p.command(indent, row.Command)
	}
}
