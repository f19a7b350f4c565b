package taskcmd

import (
	"context"
	"slices"
	"time"

	"github.com/spf13/cobra"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/cli/reading"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/facts"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/decision"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// advisedPlanTimeout limits how long a plan may delay a diagnosis.
const advisedPlanTimeout = 15 * time.Second

// TryAdvised plans a task for a report as 'plan' does, and prints nothing. With the zero task, it only queries the members as a plan
// would. A plan that waits, or that cannot be made with the user's permissions, is no refusal.
func TryAdvised(ctx context.Context, report *reading.Reader, cluster model.Key, t advice.Task) (tried facts.Trial) {
	ctx, cancel := context.WithTimeout(ctx, advisedPlanTimeout)
	defer cancel()
	kind, arguments := NewRollPodsType(), []string{cluster.Argument()}
	for _, advised := range []*Type{NewRollPodsType(), NewRollVolumesType(), NewReplaceType(), NewDefragType()} {
		if advised.Task.Command() == t.Verb {
			kind, arguments = advised, t.Arguments
		}
	}
	o, cmd := NewOptions(report.Quiet(), kind), &cobra.Command{}
	o.AddFlags(cmd)
	o.Live.InCluster, o.Live.MemberTimeout, o.Planner.Predict = report.Live.InCluster, report.Live.MemberTimeout, true
	if o.Flags.Parse(arguments) != nil || o.Complete(o.Flags.Args()) != nil {
		return tried
	}
	c, err := o.Cluster(ctx)
	if err != nil {
		return tried
	}
	if tried.Login = c.TestedLogin(); t.Verb == "" || tried.Login == model.LoginRejected || o.isLocalTask(c) {
		return tried
	}
	p, err := o.Planner.Plan(ctx, c, o.Request())
	// The controller may be able to read what the user cannot.
	lacksFacts := p.End.Reason == v1alpha1.TaskReasonNotObserved || slices.ContainsFunc(c.Members, func(m model.Member) bool { return m.Live.Value.Forbidden })
	if err == nil && p.End.Kind == string(decision.KindRefuse) && !lacksFacts {
		tried.Refusal = facts.Refusal{Task: t, Reason: p.End.Reason, Message: p.End.Message}
	}
	return tried
}
