package taskview

import (
	"cmp"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/util/duration"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/cleanup"
	"github.com/etcdmember/kubectl-etcdmember/internal/screen"
	"github.com/etcdmember/kubectl-etcdmember/internal/util/plural"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/printer"
	"github.com/etcdmember/kubectl-etcdmember/pkg/task"
)

// Result returns the ending of a finished task: the verdict, the evidence, and what is left for the user. No sentence of the task's
// message is dropped, unless another line has the same fact. details is the command that shows the whole result, and may be zero.
func Result(t *v1alpha1.EtcdMemberTask, details advice.Command, o Options) string {
	p := &page{Options: o}
	outline, loss := advice.OutlineOf(&t.Status), restoredStatement(t)
	if t.Status.Phase == v1alpha1.TaskSucceeded {
		outline.Summary = shortenResult(t, outline.Summary)
	}
	p.summary(t, cmp.Or(outline.Summary, "the task has ended"))
	if t.Status.StartedAt != nil {
		if loss != nil {
			p.line(p.paint(styleOfLoss(loss), "Data loss:")+" ", "  ", describeLoss(loss)+". Source: "+loss.Source+".")
		}
		p.changedMembers(t)
		p.evidence(t)
	}
	p.paragraph("", "", outline.Notes)
	if !details.IsZero() && t.Status.StartedAt != nil {
		p.line("Details: ", "  ", details.String())
	}
	p.leftForUser(t, outline.Instructions)
	return p.String()
}

// verdict returns the label of the first line.
func (p *page) verdict(t *v1alpha1.EtcdMemberTask) string {
	st := &t.Status
	style, word, text := screen.Red, string(st.Phase), ""
	switch {
	case st.Phase == v1alpha1.TaskSucceeded && len(listUnverified(t)) > 0, st.Phase == v1alpha1.TaskAborted:
		style = screen.Yellow
	case st.Phase == v1alpha1.TaskSucceeded:
		style = screen.Green
	}
	if st.Reason != "" && st.Reason != word {
		text = " (" + st.Reason + ")"
	}
	if took, hasBegun := task.Took(t, p.Now); hasBegun {
		text += " after " + duration.HumanDuration(took)
	}
	if st.FinishedAt != nil && p.Now.Sub(st.FinishedAt.Time) >= time.Minute {
		text += ", " + duration.ShortHumanDuration(p.Now.Sub(st.FinishedAt.Time)) + " ago"
	}
	return p.paint(style, word) + printer.Sanitize(text) + ":"
}

// restoredStatement returns the source and the loss of a task that has replaced the members' data. It returns nil for other tasks.
func restoredStatement(t *v1alpha1.EtcdMemberTask) *v1alpha1.RestoreStatement {
	if t.Status.Restore == nil || !hasStep(t, restore.RecordVolumes) {
		return nil
	}
	return t.Status.Restore.Statement
}

// shortenResult counts the members in the first sentence of a success, and names the settings that the sentence refers to.
func shortenResult(t *v1alpha1.EtcdMemberTask, result string) string {
	if r := t.Spec.Config.RollVolumes; r != nil && describeVolumes(r) != "" {
		result = strings.NewReplacer(cleanup.HaveVolumes, "use "+describeVolumes(r), cleanup.HasVolumes, "uses "+describeVolumes(r)).Replace(result)
	}
	if names := t.MemberNames(); len(names) > 2 {
		result = strings.Replace(result, plural.Enumerate(names), plural.Of(len(names), "member")+" of "+task.Key(t).Argument(), 1)
	}
	return result
}

// changedMembers says how far a task has come that has not succeeded.
func (p *page) changedMembers(t *v1alpha1.EtcdMemberTask) {
	if t.Status.Phase == v1alpha1.TaskSucceeded || !hasMemberRows(t) || t.Spec.Config.Restore != nil {
		return
	}
	byPhase := map[v1alpha1.TaskMemberPhase][]string{}
	for _, name := range t.MemberNames() {
		phase := cmp.Or(t.Status.RecordOf(name).Phase, v1alpha1.TaskMemberPending)
		byPhase[phase] = append(byPhase[phase], name)
	}
	var parts []string
	add := func(label string, phase v1alpha1.TaskMemberPhase) {
		if names := byPhase[phase]; len(names) > 0 {
			parts = append(parts, label+": "+plural.Enumerate(names)+".")
		}
	}
	add("Done", v1alpha1.TaskMemberDone)
	add("Needed no change", v1alpha1.TaskMemberSkipped)
	add("Unfinished", v1alpha1.TaskMemberInProgress)
	add("Not begun", v1alpha1.TaskMemberPending)
	p.line("", "  ", strings.Join(parts, " "))
}
