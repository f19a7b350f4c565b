package cli

import (
	"context"
	"io"
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/internal/task/document"

	"github.com/etcdmember/kubectl-etcdmember/internal/etcd"
	"github.com/etcdmember/kubectl-etcdmember/internal/member/action/request"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/decision"
	"github.com/etcdmember/kubectl-etcdmember/internal/screen/printer"
	"github.com/etcdmember/kubectl-etcdmember/internal/screen/taskview"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// showPlan prints the plan of a RollVolume, as far as the user's role can read the cluster. The plan never stops the command, because the controller
// decides with its own permissions.
func (w *actionFollower) showPlan(ctx context.Context, t request.Target, settings *v1alpha1.RollVolumes) {
	defer w.missing.forget() // The action needs none of the plan's permissions.
	o := newTaskOptions(w.Factory, newRollVolumesType())
	o.flags, o.live.MemberTimeout = w.flags, etcd.DefaultTimeout
	o.memberNames, o.config = request.Names(t.Members), v1alpha1.TaskConfig{RollVolumes: settings.DeepCopy()}
	p, err := o.planQuietly(ctx, t.Cluster)
	defer w.suggestForRefusal(p)
	for _, g := range o.missingGrants {
		if len(g.Commands) > 0 {
			w.printMessage(w.ErrOut, "warning: "+g.Lack+". To grant this permission, have an administrator run: "+strings.Join(g.Commands, " && "))
		}
	}
	switch {
	case err != nil:
		w.results.Printf("There is no plan, because the cluster could not be read: %v", err)
	case p.Summary != nil && w.view.wide:
		_ = w.printWithRoute(w.ErrOut, func(out io.Writer) error { return printer.WritePlan(out, p) })
		w.shown.add(p.Notes)
	case p.Summary != nil:
		p.End.Kind = string(decision.KindDone) // A narrow role sees waits that the controller does not have.
		_ = writeView(w.ErrOut, taskview.Plan(p, w.viewOptions(w.ErrOut)))
		w.shown.add(p.Notes)
	case !p.Nothing():
		w.results.Printf("There is no plan, and the controller decides when the action is due. As far as your role can see now: %s", p.End)
		for _, text := range w.shown.add(p.Notes) {
			w.printLine("warning: " + text)
		}
	}
}

// planQuietly plans without the warnings of a narrow role, which do not concern an action.
func (o *taskOptions) planQuietly(ctx context.Context, cluster model.Key) (document.TaskPlan, error) {
	defer func(w io.Writer) { o.ErrOut = w }(o.ErrOut)
	o.ErrOut = io.Discard
	if err := o.completeCluster(cluster.Argument()); err != nil {
		return document.TaskPlan{}, err
	}
	c, err := o.cluster(ctx)
	if err != nil {
		return document.TaskPlan{}, err
	}
	o.missingGrants = o.findMissingGrants(ctx, c)
	return o.planner.Plan(ctx, c, o.request())
}
