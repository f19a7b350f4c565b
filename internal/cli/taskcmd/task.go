// Package taskcmd implements the commands that create, plan and control tasks, such as roll-volumes, replace and rollout. Each Type has
// its help and flags in a file of its own.
package taskcmd

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"strings"
	"time"

	"github.com/spf13/cobra"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/client-go/dynamic"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/api/task"
	"github.com/etcdmember/kubectl-etcdmember/internal/cli/following"
	"github.com/etcdmember/kubectl-etcdmember/internal/cli/invocation"
	"github.com/etcdmember/kubectl-etcdmember/internal/cli/printing"
	"github.com/etcdmember/kubectl-etcdmember/internal/cli/reading"
	"github.com/etcdmember/kubectl-etcdmember/internal/cli/sharedflags"
	"github.com/etcdmember/kubectl-etcdmember/internal/inspect/dump"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/kubeapi"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/kubeclient"
	"github.com/etcdmember/kubectl-etcdmember/internal/screen"
	"github.com/etcdmember/kubectl-etcdmember/internal/screen/printer"
	"github.com/etcdmember/kubectl-etcdmember/internal/task/document"
	"github.com/etcdmember/kubectl-etcdmember/internal/task/planner"
	"github.com/etcdmember/kubectl-etcdmember/internal/task/removal"
	"github.com/etcdmember/kubectl-etcdmember/internal/task/taskclient"
	"github.com/etcdmember/kubectl-etcdmember/internal/util/failure"
	"github.com/etcdmember/kubectl-etcdmember/internal/util/textfile"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// Command is a command that shows a plan, asks for confirmation, and then creates and follows a task.
type Command struct {
	Options
	Results      *printing.Results
	dryRun       kubeapi.DryRun
	FieldManager string
	Yes          bool
	planFile     string
	following.Follower

	Client dynamic.Interface
	// savedPlan is the plan that --plan names, or nil without that flag.
	savedPlan *document.TaskPlan
	// Same is nil if the command cannot follow another run of itself, as in a dry run.
	Same *SameTaskFinder
}

func NewCommand(f *invocation.Factory, kind *Type) *cobra.Command {
	o := &Command{Options: NewOptions(f, kind), Results: printing.NewCommandResults(f)}
	name := kind.Task.Command()
	cmd := &cobra.Command{
		Use:     o.Use(name),
		Short:   kind.Short,
		Long:    kind.Long + kind.howItRuns(),
		Example: kind.Example,
		RunE: func(cmd *cobra.Command, args []string) error {
			if o.hasEndpoints() && o.Flags.Changed("schedule") {
				return o.printCronJob(args)
			}
			if kind.schedule != nil && (o.Flags.Changed("image") || o.Flags.Changed("distribution")) {
				return errors.New("--image and --distribution work only with --schedule and --endpoints")
			}
			if o.Flags.Changed(flagAutomaticAfter) {
				return o.giveOrder(cmd.Context(), args)
			}
			if err := o.Complete(cmd.Context(), args); err != nil {
				return err
			}
			if o.isScheduleRequested() {
				return o.scheduleDefrag(cmd.Context())
			}
			return o.run(cmd.Context())
		},
	}
	o.Options.AddFlags(cmd)
	fs := cmd.Flags()
	if kind.schedule != nil {
		kind.schedule.addFlags(fs)
	}
	if kind.Task == task.Replace {
		fs.String(flagAutomaticAfter, "", automaticAfterUsage)
	}
	sharedflags.AddDryRunFlag(cmd, &o.dryRun)
	o.Results.AddFlags(cmd)
	fs.Lookup("output").Usage += following.WideUsage
	fs.StringVar(&o.planFile, "plan", "",
		fmt.Sprintf("Run exactly the plan in this file, which '%s' has written. Use '-' for standard input.", advice.Plugin("plan", name).With("-o yaml")))
	fs.StringVar(&o.FieldManager, "field-manager", v1alpha1.FieldManagerCLI, "Name of the manager used to track field ownership.")
	fs.BoolVarP(&o.Yes, "yes", "y", false, "Do not ask for confirmation.")
	fs.BoolVar(&o.Grant, "grant", false, GrantUsage)
	o.Follower.AddFlags(fs)
	if kind.Subcommands != nil {
		cmd.AddCommand(kind.Subcommands(f)...)
		cmd.Args = cobra.ArbitraryArgs // clusters and members
	}
	return cmd
}

func (o *Command) Complete(ctx context.Context, args []string) (err error) {
	if o.FieldManager == "" {
		return errors.New("--field-manager is empty")
	}
	if err := o.Follower.Validate("wait"); err != nil {
		return err
	}
	o.TakeWide(o.Results)
	if err := o.Results.Validate(); err != nil {
		return err
	}
	if alwaysHere := o.local.wanted || o.hasEndpoints() || o.Kind.Task == removal.Type; alwaysHere && !o.Wait {
		return errNoWait
	}
	if o.isScheduleRequested() {
		if err := o.validateSchedule(args); err != nil {
			return err
		}
	}
	o.Results.Suffix = o.dryRun.Suffix()
	switch {
	case o.planFile != "":
		err = o.completePlan(ctx, args)
	case o.Flags.Changed("plan"):
		err = errors.New("--plan is empty")
	default:
		err = o.Options.Complete(args)
	}
	if err == nil && !o.hasEndpoints() { // Connect last, so that a kubeconfig error does not hide an invalid flag.
		o.Client, err = o.Dynamic()
	}
	return err
}

// completePlan reads the plan of --plan, and rejects flags and arguments that contradict it.
func (o *Command) completePlan(ctx context.Context, args []string) error {
	for _, flag := range o.taskFlags {
		if o.Flags.Changed(flag) {
			return fmt.Errorf("--%s can't be used with --plan, which contains the settings", flag)
		}
	}
	p, err := o.readPlan(ctx)
	if err != nil {
		return err
	}
	typ, _ := task.TypeOf(p.Task.Spec.Config)
	if typ = cmp.Or(typ, task.Type(p.Type)); typ != o.Kind.Task {
		return fmt.Errorf("%s is a plan to %s a cluster; use '%s'", o.planFile, typ.Does(), advice.Plugin(typ.Command()).With("--plan", o.planFile))
	}
	key := task.Key(p.Task)
	switch {
	case len(args) > 1:
		return errors.New("members can't be named with --plan, which contains them")
	case len(args) == 1:
		kind, name, err := sharedflags.ParseClusterArg(args[0])
		if err != nil {
			return err
		}
		if name != key.Name || (kind != "" && kind != key.Kind) {
			return fmt.Errorf("%s is a plan for %s, not for %s", o.planFile, key.Argument(), args[0])
		}
	}
	switch atEndpoints := key.Namespace == "" && key.Kind == ""; {
	case atEndpoints && o.hasEndpoints():
		o.savedPlan = &p
		return o.CompleteClusters(nil)
	case atEndpoints:
		return fmt.Errorf("%s was planned with --endpoints. Pass the same --endpoints again", o.planFile)
	case key.Namespace == "":
		return fmt.Errorf("the task in %s has no namespace", o.planFile)
	}
	if ns := *o.Config.Namespace; ns != "" && ns != key.Namespace {
		return fmt.Errorf("%s is a plan for namespace %s, not for %s", o.planFile, key.Namespace, ns)
	}
	o.savedPlan = &p
	err = o.completeCluster(key.Argument())
	o.InNamespace = key.Namespace
	return err
}

// readPlan reads the file of --plan, or standard input if it is "-".
func (o *Command) readPlan(ctx context.Context) (document.TaskPlan, error) {
	raw, err := ReadInput(ctx, o.Factory, o.planFile)
	if err != nil {
		return document.TaskPlan{}, fmt.Errorf("can't read --plan: %w", err)
	}
	return planner.Parse(raw, o.planFile)
}

// ReadInput reads a document from a file, or from standard input if its name is "-".
func ReadInput(ctx context.Context, f *invocation.Factory, name string) (text []byte, err error) {
	if name == "-" {
		text, err = textfile.ReadAll(reading.Interruptible(ctx, f.In), "standard input")
	} else {
		text, err = textfile.Read(name)
	}
	if err != nil {
		return nil, err
	}
	return io.ReadAll(dump.Plain(bytes.NewReader(text)))
}

func (o *Command) run(ctx context.Context) error {
	c, err := o.Cluster(ctx)
	if err != nil {
		return err
	}
	if !o.isLocalTask(c) && o.dryRun == kubeapi.DryRunNone {
		o.Same = o.newSameTaskFinder(c)
	}
	if same := o.Same.Find(ctx); same != nil {
		return o.FollowSameTask(ctx, same)
	}
	p, err := o.currentPlan(ctx, c)
	if err != nil {
		return err
	}
	if o.runner == nil && !p.Nothing() {
		if err := o.CheckController(ctx, p.Task.Namespace, p.Task.Spec.Config); err != nil {
			return err
		}
	}
	if err := o.checkPermissions(ctx, p); err != nil {
		return err
	}
	// The log shows the steps as they are taken, unless this is a dry run.
	if err := o.WritePlan(o.ErrOut, p, o.Wide || (o.dryRun != kubeapi.DryRunNone && !screen.IsTerminal(o.ErrOut))); err != nil {
		return err
	}
	if refused := planner.Refusal(p); refused != nil {
		o.Results.Outcome = document.NewOutcome(document.Refused, p.End)
		return &invocation.CodeError{Code: invocation.ExitRefused} // WritePlan has printed the reason
	}
	if p.Nothing() {
		o.reportNothingToDo(ctx, p)
		return nil
	}
	if o.runner != nil {
		return o.runLocally(ctx, p)
	}
	return o.runByController(ctx, p)
}

// reportNothingToDo also names the task that has done the work, because a repeated job still needs the result of that task.
func (o *Command) reportNothingToDo(ctx context.Context, p document.TaskPlan) {
	fmt.Fprintln(o.ErrOut, "nothing to do; no task was created")
	o.Results.Outcome = document.NewOutcome(document.NothingToDo, p.End)
	if t := o.Same.findSucceeded(ctx); t != nil {
		o.Results.Outcome.DoneBy = t.Name
		result := advice.Plugin("rollout status").ForTask(t.Namespace, t.Name)
		o.PrintMessage(o.ErrOut, "task/"+t.Name+" has carried out this request. For its result and what is left to do, run "+result.Quoted())
	}
	if p.IfNothingToDo != "" {
		fmt.Fprintln(o.ErrOut, screen.SanitizeMultiline(o.Route().Message(p.IfNothingToDo)))
	}
}

// runByController asks for confirmation, creates the planned task, and follows the task.
func (o *Command) runByController(ctx context.Context, p document.TaskPlan) error {
	key := task.Key(p.Task)
	grants, err := o.Granter().confirmGrants(ctx, o.MissingGrants)
	if err != nil {
		return err
	}
	if o.dryRun == kubeapi.DryRunNone {
		if err := invocation.Confirm(ctx, o.Factory, o.Yes, printer.PlanDoes(p)+" "+key.Argument()+" in namespace "+key.Namespace, key.Name); err != nil {
			return err
		}
	}
	if same := o.Same.Find(ctx); same != nil { // Another run may have created its task since the plan.
		return o.FollowSameTask(ctx, same)
	}
	if err := o.SetNotAfter(p.Task); err != nil {
		return err
	}
	if err := o.Granter().ApplyGrants(ctx, grants); err != nil {
		return err
	}
	if err := o.CreateMembers(ctx, p.Task, o.dryRun, o.ErrOut); err != nil {
		return err
	}
	if o.dryRun != kubeapi.DryRunNone {
		planner.KeepWhileStartable(p.Task, o.ServerNow())
	}
	created, err := o.Create(ctx, p.Task)
	if err != nil {
		return err
	}
	if o.dryRun != kubeapi.DryRunNone { // Run is the default, and a manifest with that value would undo a pause.
		unstructured.RemoveNestedField(created.Object, "spec", "desired")
	}
	if o.dryRun != kubeapi.DryRunNone || !o.Wait {
		return errors.Join(o.Results.Changed(created, "created"), o.Results.Flush())
	}
	fmt.Fprintf(o.ErrOut, "%s created\n", screen.Sanitize(kubeapi.ObjectName(created)))
	t, err := taskclient.Typed(created)
	if err != nil {
		return err
	}
	o.Follower.Warnings = &following.ShownWarnings{}
	o.Follower.Warnings.Add(p.Notes)
	return o.followToResult(ctx, t)
}

// currentPlan returns the plan for the current state of the cluster.
func (o *Command) currentPlan(ctx context.Context, c *model.Cluster) (p document.TaskPlan, err error) {
	if o.savedPlan == nil {
		return o.planFor(ctx, c)
	}
	if o.isLocalTask(c) {
		p, err = o.planLocally(ctx, c, o.savedPlan, o.planFile)
	} else if p, err = o.Planner.Replan(ctx, c, *o.savedPlan, o.planFile); err == nil {
		o.MissingGrants = o.FindMissingGrants(ctx, c)
	}
	if err != nil {
		return p, err
	}
	if !planner.SameSteps(*o.savedPlan, p) {
		o.Warn("the steps differ from those in %s; the current steps are shown below", o.planFile)
	}
	return p, nil
}

// Tasks returns the client for tasks.
func (o *Command) Tasks() taskclient.Client {
	return taskclient.Client{Dynamic: o.Client, FieldManager: o.FieldManager, DryRun: o.dryRun}
}

// Create creates the task, or returns what a dry run would create.
func (o *Command) Create(ctx context.Context, t *v1alpha1.EtcdMemberTask) (*unstructured.Unstructured, error) {
	obj, err := o.Tasks().Create(ctx, t)
	if u := t.Spec.Config.Upgrade; u != nil && kubeclient.IsDenied(err) && strings.Contains(err.Error(), "anyImage") {
		// A user without the verb anyImage may still choose another tag of the same repository.
		u.SameRepository = new(true)
		obj, err = o.Tasks().Create(ctx, t)
	}
	if ctx.Err() != nil && errors.Is(err, taskclient.ErrMayExist) { // Main does not print the error of an interrupted command.
		o.PrintMessage(o.ErrOut, taskclient.ErrMayExist.Error()+"; "+taskclient.SeeHistory(t))
	}
	if err == nil && o.dryRun == kubeapi.DryRunClient && o.Results.IsLineOutput() {
		obj.SetName(obj.GetGenerateName() + "*") // The API server would generate the rest of the name.
	}
	return obj, o.withRoles(ctx, err, t)
}

// SetNotAfter sets the time by which the task must start. A duration counts from now, which is after the confirmation. The API server's
// clock is used, because that clock is more likely than the local clock to match the controller's.
func (o *Command) SetNotAfter(t *v1alpha1.EtcdMemberTask) error {
	now := o.ServerNow()
	if o.notAfter == "" {
		if t.Spec.NotAfter == nil {
			planner.SetNotAfter(t, now.Add(defaultNotAfter))
		} else if !t.Spec.NotAfter.After(now) {
			return failure.Refusef("the plan in %s expired at %s; create a new plan", o.planFile, t.Spec.NotAfter.UTC().Format(time.RFC3339))
		}
		return nil
	}
	notAfter, err := parseNotAfter(o.notAfter, now)
	planner.SetNotAfter(t, notAfter)
	return err
}
