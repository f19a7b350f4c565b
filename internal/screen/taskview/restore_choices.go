package taskview

import (
	"fmt"
	"strings"

	"k8s.io/utils/ptr"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore/choice"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore/statement"
	"github.com/etcdmember/kubectl-etcdmember/internal/screen"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/task"
)

// RestoreConfirmation describes a restore that is waiting for confirmation, in the form of a roll's plan. The task must have a summary.
func RestoreConfirmation(t *v1alpha1.EtcdMemberTask, o Options) string {
	p, r := &page{Options: o}, t.Status.Restore
	p.line("", "  ", task.Key(t).Argument()+" in namespace "+t.Namespace+": restore the cluster")
	styles := map[string]screen.Style{statement.LabelLoss: styleOfLoss(r.Statement), statement.LabelWarning: screen.Yellow}
	for _, l := range r.Summary {
		p.labelled(l.Label, styles[l.Label], l.Text)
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
	if r := t.Status.Restore; r != nil && r.Refusal != nil && len(r.Choices) > 0 {
		text = r.Refusal.Message + choice.Offer(r.Choices)
	}
	p.summary(t, text)
	return p.String()
}

// summary adds the verdict and the text. If the text offers the choices of a restore, the choices follow as a list.
func (p *page) summary(t *v1alpha1.EtcdMemberTask, text string) {
	rows := ptr.Deref(t.Status.Restore, v1alpha1.TaskRestore{}).Choices
	rest := strings.Replace(text, choice.Offer(rows), "", 1)
	if p.paragraph(p.verdict(t)+" ", "  ", rest); rest != text {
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
