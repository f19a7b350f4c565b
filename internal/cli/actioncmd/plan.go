package actioncmd

import (
	"context"
	"io"
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/internal/cli/invocation"
	"github.com/etcdmember/kubectl-etcdmember/internal/cli/taskcmd"
	"github.com/etcdmember/kubectl-etcdmember/internal/etcd"
	"github.com/etcdmember/kubectl-etcdmember/internal/member/action/request"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/decision"
	"github.com/etcdmember/kubectl-etcdmember/internal/screen/printer"
	"github.com/etcdmember/kubectl-etcdmember/internal/screen/taskview"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// showPlan prints the plan of a RollVolume, as far as the user's role can read the cluster. The plan never stops the command, because the controller
// decides with its own permissions.
func (w *actionFollower) showPlan(ctx context.Context, t request.Target, settings *v1alpha1.RollVolumes) {
	defer w.Missing.Forget() // The action needs none of the plan's permissions.
	o := taskcmd.NewOptions(w.Factory, taskcmd.NewRollVolumesType())
	o.Flags, o.Live.MemberTimeout = w.flags, etcd.DefaultTimeout
	o.MemberNames, o.TaskConfig = request.Names(t.Members), v1alpha1.TaskConfig{RollVolumes: settings.DeepCopy()}
	p, err := o.PlanQuietly(ctx, t.Cluster)
	defer w.SuggestForRefusal(p)
	for _, g := range o.MissingGrants {
		if len(g.Commands) > 0 {
			w.PrintMessage(w.ErrOut, "warning: "+g.Lack+". To grant this permission, have an administrator run: "+strings.Join(g.Commands, " && "))
		}
	}
	switch {
	case err != nil:
		w.results.Printf("There is no plan, because the cluster could not be read: %v", err)
	case p.Summary != nil && w.view.Wide:
		_ = w.PrintWithRoute(w.ErrOut, func(out io.Writer) error { return printer.WritePlan(out, p) })
		w.shown.Add(p.Notes)
	case p.Summary != nil:
		p.End.Kind = string(decision.KindDone) // A narrow role sees waits that the controller does not have.
		_ = invocation.WriteView(w.ErrOut, taskview.Plan(p, w.ViewOptions(w.ErrOut)))
		w.shown.Add(p.Notes)
	case !p.Nothing():
		w.results.Printf("There is no plan, and the controller decides when the action is due. As far as your role can see now: %s", p.End)
		for _, text := range w.shown.Add(p.Notes) {
			w.PrintLine("warning: " + text)
		}
	}
}
