package cli

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcdmember/kubectl-etcdmember/internal/api/task"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/facts"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/kubeclient"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/volumes"
	"github.com/etcdmember/kubectl-etcdmember/internal/suggest"
	"github.com/etcdmember/kubectl-etcdmember/internal/task/document"
	"github.com/etcdmember/kubectl-etcdmember/internal/task/local"
	"github.com/etcdmember/kubectl-etcdmember/internal/task/planner"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// defaultNotAfter is how long a task may wait for its start. A controller that returns hours later must not start a task that was
// planned for the earlier state of the cluster.
const defaultNotAfter = 10 * time.Minute

// taskOptions are the options for planning a task, shared by plan and by the commands that create tasks.
type taskOptions struct {
	readOptions
	kind             *taskType
	notAfter         string
	progressDeadline time.Duration
	allowDowntime    bool
	compareFirst     bool
	// taskFlags are the names of the flags that configure the task. They can't be used with --plan.
	taskFlags []string

	// memberNames lists the members that were passed as arguments. If the list is empty, the selector applies.
	memberNames []string
	config      v1alpha1.TaskConfig
	filter      document.MemberFilter
	planner     planner.Planner
	// missingGrants lists the controller's missing grants, which are found during planning.
	missingGrants []missingGrant
	// grant is the value of --grant.
	grant bool

	local       localFlags
	commandPath func() string
	// runner is nil until a task is planned that runs in the plugin.
	runner *local.Runner
}

func newTaskOptions(f *Factory, kind *taskType) taskOptions {
	return taskOptions{readOptions: newReadOptions(f), kind: kind}
}

// use returns the synopsis of a command for this type of task.
func (o *taskOptions) use(name string) string {
	switch {
	case o.kind.typ.Has(task.WholeCluster):
		return name + " CLUSTER"
	case o.kind.typ.Has(task.OneMember):
		return name + " [CLUSTER] MEMBER"
	}
	return name + " CLUSTER [MEMBER...]"
}

func (o *taskOptions) addFlags(cmd *cobra.Command) {
	fs := cmd.Flags()
	o.flags = fs
	o.kind.add(cmd, o.Factory)
	if !o.kind.typ.Has(task.WholeCluster) && !o.kind.typ.Has(task.OneMember) {
		fs.StringVarP(&o.Selector, "selector", "l", "", "Select only members whose EtcdMembers have these labels.")
	}
	fs.BoolVar(&o.allowDowntime, "allow-downtime", false, "Allow steps that make the cluster temporarily unavailable, such as restarting the only member.")
	if o.kind.typ.Has(task.Maintains) || o.kind.typ == task.Replace {
		fs.BoolVar(&o.compareFirst, "compare-first", false,
			"Compare the members' data before changing a member, even if the database is larger than 128 MiB. This can take minutes.")
	}
	fs.DurationVar(&o.progressDeadline, "progress-deadline",
		v1alpha1.DefaultProgressDeadline, "How long the task may make no progress before the Stalled condition is set. The condition does not end the task.")
	fs.VisitAll(func(f *pflag.Flag) { o.taskFlags = append(o.taskFlags, f.Name) })
	fs.StringVar(&o.notAfter, "not-after", "", fmt.Sprintf("Latest time at which the task may start, as a duration from now or a time in RFC 3339. "+
		"Zero means no limit. Defaults to %s from now. A saved plan has no limit by default.", defaultNotAfter))
	o.live.addConnectionFlags(fs, "", "")
	if o.kind.local {
		o.commandPath = cmd.CommandPath
		o.addLocalFlags(fs)
	}
	cmd.ValidArgsFunction = validTaskArgs(o.Factory, o.kind.typ.Has(task.WholeCluster))
}

// complete reads the flags and the arguments, which are a cluster and optionally its members.
func (o *taskOptions) complete(args []string) error {
	if len(args) == 0 && o.kind.typ.Has(task.OneMember) {
		return errNoMember
	}
	if o.hasEndpoints() {
		return o.completeAtEndpoints(args)
	}
	if len(args) == 0 {
		return errNoCluster
	}
	if o.kind.typ.Has(task.WholeCluster) && len(args) > 1 {
		return suggest.Usage(fmt.Errorf("%s takes one cluster, not %d arguments%s", o.kind.typ.Command(), len(args), o.kind.extraArgs))
	}
	// "--fenced MEMBER" without "=" makes the member appear as an extra argument, before or after the cluster.
	if len(args) == 3 && args[0] == args[2] && o.flags.Changed("fenced") {
		args = args[1:]
	}
	if o.memberNames = slices.Compact(slices.Clone(args[1:])); len(o.memberNames) > 1 && o.flags.Changed("fenced") {
		return fmt.Errorf("--fenced must name the member to replace, and %s are named", strings.Join(o.memberNames, " and "))
	}
	if len(o.memberNames) > 0 && o.Selector != "" {
		return errors.New("members can't be both named and selected with -l")
	}
	if err := o.completeTask(); err != nil {
		return err
	}
	return o.completeCluster(args[0])
}

// completeTask reads the flags that configure the task.
func (o *taskOptions) completeTask() (err error) {
	for _, name := range []string{"progress-deadline", "soak"} {
		if d, err := o.flags.GetDuration(name); err == nil && d < 0 { // Not every task has both flags.
			return fmt.Errorf("--%s must not be negative: %s", name, d)
		}
	}
	// An unset variable in a script must not change the task, for example by selecting more members.
	for _, flag := range o.taskFlags {
		if f := o.flags.Lookup(flag); f.Changed && f.Value.String() == "" {
			return fmt.Errorf("--%s is empty", flag)
		}
	}
	if o.config, err = o.kind.config(o.flags); err == nil && o.kind.filter != nil {
		o.filter, err = o.kind.filter(o.Now())
	}
	return err
}

// completeCluster prepares reading one cluster with its members.
func (o *taskOptions) completeCluster(arg string) error { return o.completeClusters([]string{arg}) }

func (o *taskOptions) completeClusters(args []string) error {
	if _, err := parseNotAfter(o.notAfter, o.Now()); err != nil {
		return err
	}
	if o.flags.Changed("snapshot") && (o.local.snapshot == "" || o.local.snapshot == "-") {
		return errors.New("--snapshot must name a file")
	}
	o.allPods, o.live.Live, o.hibernated = true, true, o.kind.typ.Has(task.WhileStopped)
	o.check, o.takesMember = o.checkChangeable, o.kind.typ.Has(task.OneMember)
	if err := o.readOptions.complete(args); err != nil || o.hasEndpoints() {
		return err
	}
	cfg, err := o.RESTConfig()
	if err != nil {
		return err
	}
	o.planner.Now = o.serverNow
	api, err := kubeclient.New(cfg)
	if err != nil {
		return err
	}
	o.planner.Workloads, o.planner.ReadLimits = facts.New(api), volumes.New(api).ReadLimits
	return nil
}

// parseNotAfter parses --not-after. The result is the zero time if there is no limit, or if the flag is not set.
func parseNotAfter(text string, now time.Time) (time.Time, error) {
	if text == "" {
		return time.Time{}, nil
	}
	if d, err := time.ParseDuration(text); err == nil {
		switch {
		case d == 0:
			return time.Time{}, nil
		case d < 0:
			return time.Time{}, fmt.Errorf("--not-after %s is in the past", text)
		}
		return now.Add(d), nil
	}
	t, err := time.Parse(time.RFC3339, text)
	switch {
	case err != nil:
		return time.Time{}, fmt.Errorf("invalid --not-after %q: use a duration like 10m or a time like 2026-12-01T15:04:05Z", text)
	case !t.After(now):
		return time.Time{}, fmt.Errorf("--not-after %s is in the past", text)
	}
	return t, nil
}

// cluster reads the named cluster.
func (o *taskOptions) cluster(ctx context.Context) (*model.Cluster, error) {
	clusters, _, err := o.observe(ctx)
	if err != nil {
		return nil, err
	}
	if len(clusters) == 0 {
		if of, is := o.members[o.clusters[0].name]; is && o.kind.typ.Has(task.OneMember) {
			o.memberNames, o.clusters = slices.Compact(append(o.memberNames, o.clusters[0].name)), []clusterArg{{of.Kind, of.Name}}
			return o.cluster(ctx)
		}
	}
	if err := o.checkClustersFound(); err != nil {
		return nil, err
	}
	if len(clusters) > 1 {
		var names []string
		for i := range clusters {
			names = append(names, clusters[i].Key.Argument())
		}
		return nil, fmt.Errorf("%s names several clusters in namespace %s: use %s", o.clusters[0].name, o.namespace, strings.Join(names, " or "))
	}
	for _, p := range clusters[0].Problems {
		o.warn("%s: %v", p.Subject, p.Err)
	}
	return &clusters[0], nil
}

// plan reads the cluster, and plans the requested task.
func (o *taskOptions) plan(ctx context.Context) (document.TaskPlan, error) {
	c, err := o.cluster(ctx)
	if err != nil {
		return document.TaskPlan{}, err
	}
	return o.planFor(ctx, c)
}

// planFor plans the requested task for a cluster that was just read.
func (o *taskOptions) planFor(ctx context.Context, c *model.Cluster) (document.TaskPlan, error) {
	if o.isLocalTask(c) {
		p, err := o.planLocally(ctx, c, nil, "")
		return p, o.suggestMember(c, err)
	}
	if err := o.rejectLocalFlags("needs --local, because the controller measures this value automatically"); err != nil {
		return document.TaskPlan{}, err
	}
	if err := o.checkCredentials(ctx, c); err != nil {
		return document.TaskPlan{}, err
	}
	p, err := o.planner.Plan(ctx, c, o.request())
	if err == nil {
		o.missingGrants = o.findMissingGrants(ctx, c)
		o.noteDenial(findBudgetDenial(ctx, o.Factory, p))
	}
	return p, o.suggestMember(c, err)
}

// findBudgetDenial returns the API server's denial if a plan is incomplete because the user may not list PodDisruptionBudgets. Otherwise it
// returns nil. The planner treats the PDBs as unknown, and does not keep the error.
func findBudgetDenial(ctx context.Context, f *Factory, p document.TaskPlan) error {
	if p.End.Reason != v1alpha1.TaskReasonNotObserved {
		return nil
	}
	api, _, err := f.clients()
	if err == nil {
		_, err = api.Policy.PodDisruptionBudgets(p.Task.Namespace).List(ctx, metav1.ListOptions{Limit: 1})
	}
	if !apierrors.IsForbidden(err) {
		return nil
	}
	return err
}

// request returns the task that the flags and arguments ask for.
func (o *taskOptions) request() planner.Request {
	r := planner.Request{
		Config: o.config, Members: o.memberNames, Selector: o.selector, AllowDowntime: o.allowDowntime,
		Adjust: o.kind.adjust, Filter: o.filter, CompareFirst: o.compareFirst,
	}
	if o.flags.Changed("progress-deadline") {
		r.ProgressDeadline = &metav1.Duration{Duration: o.progressDeadline} // Also pass 0, so that the planner rejects the value.
	}
	return r
}
