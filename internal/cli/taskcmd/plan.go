package taskcmd

import (
	"context"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/cli-runtime/pkg/printers"

	"github.com/etcdmember/kubectl-etcdmember/internal/api/task"
	"github.com/etcdmember/kubectl-etcdmember/internal/cli/invocation"
	"github.com/etcdmember/kubectl-etcdmember/internal/cli/printing"
	"github.com/etcdmember/kubectl-etcdmember/internal/cli/reading"
	"github.com/etcdmember/kubectl-etcdmember/internal/cli/sharedflags"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/gather"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/kubeclient"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/volumes"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/decision"
	"github.com/etcdmember/kubectl-etcdmember/internal/screen"
	"github.com/etcdmember/kubectl-etcdmember/internal/screen/printer"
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

// Options are the options for planning a task, shared by plan and by the commands that create tasks.
type Options struct {
	reading.Reader
	Kind             *Type
	notAfter         string
	ProgressDeadline time.Duration
	AllowDowntime    bool
	compareFirst     bool
	// taskFlags are the names of the flags that configure the task. They can't be used with --plan.
	taskFlags []string

	// MemberNames lists the members that were passed as arguments. If the list is empty, the selector applies.
	MemberNames []string
	TaskConfig  v1alpha1.TaskConfig
	filter      document.MemberFilter
	Planner     planner.Planner
	// MissingGrants lists the controller's missing grants, which are found during planning.
	MissingGrants []MissingGrant
	// Grant is the value of --grant.
	Grant bool

	local       localFlags
	commandPath func() string
	// runner is nil until a task is planned that runs in the plugin.
	runner *local.Runner
}

func NewOptions(f *invocation.Factory, kind *Type) Options {
	return Options{Reader: reading.NewReader(f), Kind: kind}
}

// Use returns the synopsis of a command for this type of task.
func (o *Options) Use(name string) string {
	switch {
	case o.Kind.Task.Has(task.WholeCluster):
		return name + " CLUSTER"
	case o.Kind.Task.Has(task.OneMember):
		return name + " [CLUSTER] MEMBER"
	}
	return name + " CLUSTER [MEMBER...]"
}

func (o *Options) AddFlags(cmd *cobra.Command) {
	fs := cmd.Flags()
	o.Flags = fs
	o.Kind.Add(cmd, o.Factory)
	if !o.Kind.Task.Has(task.WholeCluster) && !o.Kind.Task.Has(task.OneMember) {
		fs.StringVarP(&o.Selector, "selector", "l", "", "Select only members whose EtcdMembers have these labels.")
	}
	fs.BoolVar(&o.AllowDowntime, "allow-downtime", false, "Allow steps that make the cluster temporarily unavailable, such as restarting the only member.")
	if o.Kind.Task.Has(task.Maintains) || o.Kind.Task == task.Replace {
		fs.BoolVar(&o.compareFirst, "compare-first", false,
			"Compare the members' data before changing a member, even if the database is larger than 128 MiB. This can take minutes.")
	}
	fs.DurationVar(&o.ProgressDeadline, "progress-deadline",
		v1alpha1.DefaultProgressDeadline, "How long the task may make no progress before the Stalled condition is set. The condition does not end the task.")
	fs.VisitAll(func(f *pflag.Flag) { o.taskFlags = append(o.taskFlags, f.Name) })
	fs.StringVar(&o.notAfter, "not-after", "", fmt.Sprintf("Latest time at which the task may start, as a duration from now or a time in RFC 3339. "+
		"Zero means no limit. Defaults to %s from now. A saved plan has no limit by default.", defaultNotAfter))
	o.Live.AddConnectionFlags(fs, "", "")
	if o.Kind.Local {
		o.commandPath = cmd.CommandPath
		o.addLocalFlags(fs)
	}
	cmd.ValidArgsFunction = reading.ValidTaskArgs(o.Factory, o.Kind.Task.Has(task.WholeCluster))
}

// Complete reads the flags and the arguments, which are a cluster and optionally its members.
func (o *Options) Complete(args []string) error {
	if len(args) == 0 && o.Kind.Task.Has(task.OneMember) {
		return sharedflags.ErrNoMember
	}
	if o.hasEndpoints() {
		return o.completeAtEndpoints(args)
	}
	if len(args) == 0 {
		return sharedflags.ErrNoCluster
	}
	if o.Kind.Task.Has(task.WholeCluster) && len(args) > 1 {
		return suggest.Usage(fmt.Errorf("%s takes one cluster, not %d arguments%s", o.Kind.Task.Command(), len(args), o.Kind.extraArgs))
	}
	// "--fenced MEMBER" without "=" makes the member appear as an extra argument, before or after the cluster.
	if len(args) == 3 && args[0] == args[2] && o.Flags.Changed("fenced") {
		args = args[1:]
	}
	if o.MemberNames = slices.Compact(slices.Clone(args[1:])); len(o.MemberNames) > 1 && o.Flags.Changed("fenced") {
		return fmt.Errorf("--fenced must name the member to replace, and %s are named", strings.Join(o.MemberNames, " and "))
	}
	if len(o.MemberNames) > 0 && o.Selector != "" {
		return errors.New("members can't be both named and selected with -l")
	}
	if err := o.CompleteTask(); err != nil {
		return err
	}
	return o.completeCluster(args[0])
}

// CompleteTask reads the flags that configure the task.
func (o *Options) CompleteTask() (err error) {
	for _, name := range []string{"progress-deadline", "soak"} {
		if d, err := o.Flags.GetDuration(name); err == nil && d < 0 { // Not every task has both flags.
			return fmt.Errorf("--%s must not be negative: %s", name, d)
		}
	}
	// An unset variable in a script must not change the task, for example by selecting more members.
	for _, flag := range o.taskFlags {
		if f := o.Flags.Lookup(flag); f.Changed && f.Value.String() == "" {
			return fmt.Errorf("--%s is empty", flag)
		}
	}
	if o.TaskConfig, err = o.Kind.Config(o.Flags); err == nil && o.Kind.filter != nil {
		o.filter, err = o.Kind.filter(o.Now())
	}
	return err
}

// completeCluster prepares reading one cluster with its members.
func (o *Options) completeCluster(arg string) error { return o.CompleteClusters([]string{arg}) }

func (o *Options) CompleteClusters(args []string) error {
	if _, err := parseNotAfter(o.notAfter, o.Now()); err != nil {
		return err
	}
	if o.Flags.Changed("snapshot") && (o.local.snapshot == "" || o.local.snapshot == "-") {
		return errors.New("--snapshot must name a file")
	}
	o.AllPods, o.Live.Live, o.Hibernated = true, true, o.Kind.Task.Has(task.WhileStopped)
	o.Check, o.TakesMember = o.checkChangeable, o.Kind.Task.Has(task.OneMember)
	if err := o.Reader.Complete(args); err != nil || o.hasEndpoints() {
		return err
	}
	cfg, err := o.RESTConfig()
	if err != nil {
		return err
	}
	o.Planner.Now = o.ServerNow
	api, err := kubeclient.New(cfg)
	if err != nil {
		return err
	}
	o.Planner.Workloads, o.Planner.ReadLimits = gather.New(api), volumes.New(api).ReadLimits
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

// Cluster reads the named cluster.
func (o *Options) Cluster(ctx context.Context) (*model.Cluster, error) {
	clusters, _, err := o.Observe(ctx)
	if err != nil {
		return nil, err
	}
	if len(clusters) == 0 {
		if of, is := o.Members[o.Clusters[0].Name]; is && o.Kind.Task.Has(task.OneMember) {
			o.MemberNames, o.Clusters = slices.Compact(append(o.MemberNames, o.Clusters[0].Name)), []sharedflags.ClusterArg{{Kind: of.Kind, Name: of.Name}}
			return o.Cluster(ctx)
		}
	}
	if err := o.CheckClustersFound(); err != nil {
		return nil, err
	}
	if len(clusters) > 1 {
		var names []string
		for i := range clusters {
			names = append(names, clusters[i].Key.Argument())
		}
		return nil, fmt.Errorf("%s names several clusters in namespace %s: use %s", o.Clusters[0].Name, o.InNamespace, strings.Join(names, " or "))
	}
	for _, p := range clusters[0].Problems {
		o.Warn("%s: %v", p.Subject, p.Err)
	}
	return &clusters[0], nil
}

// plan reads the cluster, and plans the requested task.
func (o *Options) plan(ctx context.Context) (document.TaskPlan, error) {
	c, err := o.Cluster(ctx)
	if err != nil {
		return document.TaskPlan{}, err
	}
	return o.planFor(ctx, c)
}

// planFor plans the requested task for a cluster that was just read.
func (o *Options) planFor(ctx context.Context, c *model.Cluster) (document.TaskPlan, error) {
	if o.isLocalTask(c) {
		p, err := o.planLocally(ctx, c, nil, "")
		return p, o.SuggestMember(c, err)
	}
	if err := o.RejectLocalFlags("needs --local, because the controller measures this value automatically"); err != nil {
		return document.TaskPlan{}, err
	}
	if err := o.checkCredentials(ctx, c); err != nil {
		return document.TaskPlan{}, err
	}
	p, err := o.Planner.Plan(ctx, c, o.Request())
	if err == nil {
		o.MissingGrants = o.FindMissingGrants(ctx, c)
		o.NoteDenial(FindBudgetDenial(ctx, o.Factory, p))
	}
	return p, o.SuggestMember(c, err)
}

// FindBudgetDenial returns the API server's denial if a plan is incomplete because the user may not list PodDisruptionBudgets. Otherwise it
// returns nil. The planner treats the PDBs as unknown, and does not keep the error.
func FindBudgetDenial(ctx context.Context, f *invocation.Factory, p document.TaskPlan) error {
	if p.End.Reason != v1alpha1.TaskReasonNotObserved {
		return nil
	}
	api, _, err := f.Clients()
	if err == nil {
		_, err = api.Policy.PodDisruptionBudgets(p.Task.Namespace).List(ctx, metav1.ListOptions{Limit: 1})
	}
	if !apierrors.IsForbidden(err) {
		return nil
	}
	return err
}

// Request returns the task that the flags and arguments ask for.
func (o *Options) Request() planner.Request {
	r := planner.Request{
		Config: o.TaskConfig, Members: o.MemberNames, Selector: o.ParsedSelector, AllowDowntime: o.AllowDowntime,
		Adjust: o.Kind.Adjust, Filter: o.filter, CompareFirst: o.compareFirst,
	}
	if o.Flags.Changed("progress-deadline") {
		r.ProgressDeadline = &metav1.Duration{Duration: o.ProgressDeadline} // Also pass 0, so that the planner rejects the value.
	}
	return r
}

// PlanQuietly plans without the warnings of a narrow role, which do not concern an action.
func (o *Options) PlanQuietly(ctx context.Context, cluster model.Key) (document.TaskPlan, error) {
	defer func(w io.Writer) { o.ErrOut = w }(o.ErrOut)
	o.ErrOut = io.Discard
	if err := o.completeCluster(cluster.Argument()); err != nil {
		return document.TaskPlan{}, err
	}
	c, err := o.Cluster(ctx)
	if err != nil {
		return document.TaskPlan{}, err
	}
	o.MissingGrants = o.FindMissingGrants(ctx, c)
	return o.Planner.Plan(ctx, c, o.Request())
}

// Show prints the plan of a new task.
func (o *Options) Show(ctx context.Context, output *printing.Flags, document printers.ResourcePrinter) error {
	o.Planner.Predict = true
	p, err := o.plan(ctx)
	if err != nil {
		return printing.WithOutcome(o.Out, output.Format, printing.OutcomeOf(err), err)
	}
	warnOfMissingGrants(o.Factory, o.MissingGrants)
	notAfter, err := parseNotAfter(o.notAfter, o.ServerNow())
	if err != nil {
		return err
	}
	planner.SetNotAfter(p.Task, notAfter)
	switch {
	case document != nil:
		object, err := printer.Object(p)
		if err != nil {
			return err
		}
		err = printing.PrintDocument(document, object, o.Out)
		if err != nil {
			return err
		}
	case output.Is("name"):
		fmt.Fprintln(o.Out, screen.Sanitize(o.Found[0].Key.Resource()))
	default:
		if err := o.WritePlan(o.Out, p, output.Is("wide") || !screen.IsTerminal(o.Out)); err != nil {
			return err
		}
	}
	switch decision.Kind(p.End.Kind) {
	case decision.KindRefuse:
		if document == nil && !output.Is("name") {
			return &invocation.CodeError{Code: invocation.ExitRefused} // WritePlan has printed the reason
		}
		return planner.Refusal(p)
	case decision.KindWait:
		return &invocation.CodeError{Code: invocation.ExitFindings}
	default:
		return nil
	}
}
