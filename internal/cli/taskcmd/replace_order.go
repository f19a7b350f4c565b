package taskcmd

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/cli/sharedflags"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/internal/task/planner"
	"github.com/etcdmember/kubectl-etcdmember/internal/util/failure"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

const (
	flagAutomaticAfter  = "automatic-after"
	automaticAfterUsage = "Let the controller replace a lost member of CLUSTER that has not served for this `DURATION`, which is at least 5m. " +
		"'" + noSchedule + "' ends the order."
)

// validateOrder checks the flags and arguments of a standing order, and returns the value of --automatic-after.
func (o *Command) validateOrder(args []string) (string, error) {
	once := append([]string{"plan", "not-after", "timeout", "wait"}, o.taskFlags...)
	if i := slices.IndexFunc(once, o.Flags.Changed); i >= 0 {
		return "", fmt.Errorf("--%s can't be used with --%s", once[i], flagAutomaticAfter)
	}
	after := o.Flags.Lookup(flagAutomaticAfter).Value.String()
	if _, err := safety.ParseOrderTime(after); err != nil && after != noSchedule {
		return "", fmt.Errorf("invalid --%s: %w. Use a value such as 10m, or %s", flagAutomaticAfter, err, noSchedule)
	}
	switch {
	case len(args) == 0:
		return "", sharedflags.ErrNoCluster
	case len(args) > 1:
		return "", errMemberInOrder
	}
	return after, nil
}

var errMemberInOrder = errors.New("--" + flagAutomaticAfter + " applies to all members of a cluster. Name only the cluster")

// giveOrder sets or removes the annotation that lets the controller replace a lost member.
func (o *Command) giveOrder(ctx context.Context, args []string) error {
	after, err := o.validateOrder(args)
	if err == nil {
		err = o.Complete(ctx, args)
	}
	if err != nil {
		return err
	}
	if after == noSchedule {
		o.Live.Querier = nil
	}
	c, err := o.Cluster(ctx)
	switch {
	case err != nil:
		return err
	case len(o.MemberNames) > 0: // The argument has turned out to be a member.
		return errMemberInOrder
	case after == noSchedule:
		return o.endOrder(ctx, c)
	}
	if err := o.prepareOrder(ctx, c); err != nil {
		return err
	}
	if err := o.annotate(ctx, c.Key, putInForce(after)); err != nil {
		return err
	}
	o.Results.Printf("the controller replaces a member that has not served for %s, if the member's data is proven to be lost", after)
	return nil
}

// putInForce sets the order, and resumes an order that has stopped. The limit of one replacement a day stays.
func putInForce(after string) annotationChange {
	return func(present map[string]string) map[string]*string {
		values := map[string]*string{v1alpha1.AnnotationReplaceAfter: &after}
		if record := safety.ParseOrderRecord(present[v1alpha1.AnnotationReplaceRecord]); record.Stopped != "" {
			record.Stopped = ""
			values[v1alpha1.AnnotationReplaceRecord] = new(safety.FormatOrderRecord(record))
		}
		return values
	}
}

func (o *Command) endOrder(ctx context.Context, c *model.Cluster) error {
	for _, t := range c.MemberTasks {
		if t.Cause != "" {
			abort := advice.Plugin("rollout abort").ForTask(c.Key.Namespace, t.Name)
			o.Warn("the automatic task %s continues. To end that task, run %s", t.Name, abort.Quoted())
		}
	}
	return o.annotate(ctx, c.Key, setAnnotation(v1alpha1.AnnotationReplaceAfter, nil))
}

// prepareOrder refuses an order that the controller could not carry out, and gives the controller what it needs.
func (o *Command) prepareOrder(ctx context.Context, c *model.Cluster) error {
	refuse := func(why any) error {
		return failure.Refusef("no order was given for %s in namespace %s, because the controller could not replace a member: %v",
			c.Key.Argument(), c.Key.Namespace, why)
	}
	if err := o.CheckController(ctx, c.Key.Namespace, o.TaskConfig); err != nil {
		return err
	}
	if why := cmp.Or(safety.ExplainUnfitForOrder(c), o.explainUnfitController(ctx, c.Key.Namespace)); why != "" {
		return refuse(why)
	}
	if c.Wanted.Or(0) == 0 || len(c.Members) == 0 {
		o.Warn("%s has no members now, so no replacement could be planned. Repeat the command when the cluster runs", c.Key.Argument())
		return nil
	}
	down := slices.IndexFunc(c.Members, func(m model.Member) bool { return m.PodState.Value.Ready != "True" })
	o.MemberNames = []string{c.Members[max(down, 0)].Name}
	plan, err := o.planFor(ctx, c)
	if err != nil {
		return err
	}
	// While the cluster is busy or broken, a refusal may not last.
	if err := planner.Refusal(plan); err != nil && down < 0 && len(c.MemberTasks) == 0 {
		return refuse(err)
	} else if err != nil {
		o.Warn("a replacement of %s is not possible now: %v", o.MemberNames[0], err)
	}
	grants, err := o.Granter().confirmGrants(ctx, o.MissingGrants)
	if err != nil {
		return err
	}
	// The controller learns from the EtcdMembers that a member is down, so every member needs one.
	if plan.Task.Spec.Members, err = planner.RestoredMembers(c); err != nil {
		return err
	}
	if err := o.CreateMembers(ctx, plan.Task, o.dryRun, o.ErrOut); err != nil {
		return err
	}
	return o.Granter().ApplyGrants(ctx, grants)
}

// explainUnfitController says why the installed controller cannot carry out orders. It returns an empty string if no reason is known.
func (o *Command) explainUnfitController(ctx context.Context, namespace string) string {
	found := o.FindController(ctx)
	switch {
	case found == nil:
		return ""
	case found.SchemaVersion < v1alpha1.SchemaVersion:
		return "the controller is older than this plugin. " + found.HowToUpgrade()
	case found.Down != "":
		o.Warn("%s, so no member is replaced now", found.Down)
	}
	return found.ExplainDeniedOrder(ctx, o.Client, namespace)
}
