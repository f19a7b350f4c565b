package taskview

import (
	"cmp"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/util/duration"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/api/task"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
	"github.com/etcdmember/kubectl-etcdmember/internal/screen"
	"github.com/etcdmember/kubectl-etcdmember/internal/util/plural"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// Result returns the verdict of a task, the evidence, and what is left for the user. No sentence of the task's message is dropped, unless
// another line has the same fact. details is the command that shows the detailed result, and may be zero.
func Result(t *v1alpha1.EtcdMemberTask, details advice.Command, o Options) string {
	p := &page{Options: o}
	outline := advice.OutlineOf(&t.Status)
	p.summary(t, outline.Summary)
	if why := task.Stalled(t); why != "" {
		p.paragraph("Stalled: ", "  ", why)
	}
	if loss := restoredStatement(t); loss != nil && isCopy(t) {
		p.line("Source: ", "  ", loss.Source+".")
	} else if loss != nil {
		p.line(p.paint(styleOfLoss(loss), "Data loss:")+" ", "  ", describeLoss(loss)+". Source: "+loss.Source+".")
	}
	if p.IsDetailed {
		p.details(t)
	} else if t.Status.StartedAt != nil {
		p.changedMembers(t)
		p.evidence(t)
	}
	if !t.Status.Phase.Finished() {
		return p.String()
	}
	p.unverified(t)
	p.paragraph("", "", outline.Notes)
	if !details.IsZero() && t.Status.StartedAt != nil && !p.IsDetailed {
		p.line("Details: ", "  ", details.String())
	}
	p.leftForUser(t, outline.Instructions)
	return p.String()
}

// verdict returns the label of the first line.
func (p *page) verdict(t *v1alpha1.EtcdMemberTask) string {
	st := &t.Status
	style, word, name, text := screen.Red, cmp.Or(string(st.Phase), "not picked up"), "", ""
	if p.IsDetailed {
		name = "task/" + t.Name + " on " + task.Key(t).Argument() + ": "
	}
	switch {
	case !st.Phase.Finished():
		style = ""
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
	if st.FinishedAt != nil && p.Now.Sub(st.FinishedAt.Time) >= time.Minute && !p.IsDetailed {
		text += ", " + duration.ShortHumanDuration(p.Now.Sub(st.FinishedAt.Time)) + " ago"
	}
	return screen.Sanitize(name) + p.paint(style, word) + screen.Sanitize(text) + ":"
}

// restoredStatement returns the source and the loss of a task that has replaced the members' data. It returns nil for other tasks.
func restoredStatement(t *v1alpha1.EtcdMemberTask) *v1alpha1.RestoreStatement {
	if t.Status.Restore == nil || !hasStep(t, restore.RecordVolumes) {
		return nil
	}
	return t.Status.Restore.Statement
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
