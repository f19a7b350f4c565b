package cli

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"strings"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/inspect/dump"

	"github.com/spf13/cobra"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/client-go/dynamic"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/api/task"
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

// taskCommand is a command that shows a plan, asks for confirmation, and then creates and follows a task.
type taskCommand struct {
	taskOptions
	results      *results
	dryRun       kubeapi.DryRun
	fieldManager string
	yes          bool
	planFile     string
	followOptions

	client dynamic.Interface
	// savedPlan is the plan that --plan names, or nil without that flag.
	savedPlan *document.TaskPlan
	// same is nil if the command cannot follow another run of itself, as in a dry run.
	same *sameTaskFinder
}

func newTaskCommand(f *Factory, kind *taskType) *cobra.Command {
	o := &taskCommand{taskOptions: newTaskOptions(f, kind), results: newCommandResults(f)}
	name := kind.typ.Command()
	cmd := &cobra.Command{
		Use:     o.use(name),
		Short:   kind.short,
		Long:    kind.long + kind.howItRuns(),
		Example: kind.example,
		RunE: func(cmd *cobra.Command, args []string) error {
			if o.hasEndpoints() && o.flags.Changed("schedule") {
				return o.printCronJob(args)
			}
			if kind.schedule != nil && (o.flags.Changed("image") || o.flags.Changed("distribution")) {
				return errors.New("--image and --distribution work only with --schedule and --endpoints")
			}
			if err := o.complete(cmd.Context(), args); err != nil {
				return err
			}
			if o.isScheduleRequested() {
				return o.scheduleDefrag(cmd.Context())
			}
			return o.run(cmd.Context())
		},
	}
	o.taskOptions.addFlags(cmd)
	fs := cmd.Flags()
	if kind.schedule != nil {
		kind.schedule.addFlags(fs)
	}
	addDryRunFlag(cmd, &o.dryRun)
	o.results.addFlags(cmd)
	fs.Lookup("output").Usage += wideUsage
	fs.StringVar(&o.planFile, "plan", "",
		fmt.Sprintf("Run exactly the plan in this file, which '%s' has written. Use '-' for standard input.", advice.Plugin("plan", name).With("-o yaml")))
	fs.StringVar(&o.fieldManager, "field-manager", v1alpha1.FieldManagerCLI, "Name of the manager used to track field ownership.")
	fs.BoolVarP(&o.yes, "yes", "y", false, "Do not ask for confirmation.")
	fs.BoolVar(&o.grant, "grant", false, grantUsage)
	o.followOptions.addFlags(fs)
	if kind.subcommands != nil {
		cmd.AddCommand(kind.subcommands(f)...)
		cmd.Args = cobra.ArbitraryArgs // clusters and members
	}
	return cmd
}

func (o *taskCommand) complete(ctx context.Context, args []string) (err error) {
	if o.fieldManager == "" {
		return errors.New("--field-manager is empty")
	}
	if err := o.followOptions.validate("wait"); err != nil {
		return err
	}
	o.takeWide(o.results)
	if err := o.results.validate(); err != nil {
		return err
	}
	if alwaysHere := o.local.wanted || o.hasEndpoints() || o.kind.typ == removal.Type; alwaysHere && !o.wait {
		return errNoWait
	}
	if o.isScheduleRequested() {
		if err := o.validateSchedule(args); err != nil {
			return err
		}
	}
	o.results.suffix = o.dryRun.Suffix()
	switch {
	case o.planFile != "":
		err = o.completePlan(ctx, args)
	case o.flags.Changed("plan"):
		err = errors.New("--plan is empty")
	default:
		err = o.taskOptions.complete(args)
	}
	if err == nil && !o.hasEndpoints() { // Connect last, so that a kubeconfig error does not hide an invalid flag.
		o.client, err = o.Dynamic()
	}
	return err
}

// completePlan reads the plan of --plan, and rejects flags and arguments that contradict it.
func (o *taskCommand) completePlan(ctx context.Context, args []string) error {
	for _, flag := range o.taskFlags {
		if o.flags.Changed(flag) {
			return fmt.Errorf("--%s can't be used with --plan, which contains the settings", flag)
		}
	}
	p, err := o.readPlan(ctx)
	if err != nil {
		return err
	}
	typ, _ := task.TypeOf(p.Task.Spec.Config)
	if typ = cmp.Or(typ, task.Type(p.Type)); typ != o.kind.typ {
		return fmt.Errorf("%s is a plan to %s a cluster; use '%s'", o.planFile, typ.Does(), advice.Plugin(typ.Command()).With("--plan", o.planFile))
	}
	key := task.Key(p.Task)
	switch {
	case len(args) > 1:
		return errors.New("members can't be named with --plan, which contains them")
	case len(args) == 1:
		kind, name, err := parseClusterArg(args[0])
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
		return o.completeClusters(nil)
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
	o.namespace = key.Namespace
	return err
}

// readPlan reads the file of --plan, or standard input if it is "-".
func (o *taskCommand) readPlan(ctx context.Context) (document.TaskPlan, error) {
	raw, err := readInput(ctx, o.Factory, o.planFile)
	if err != nil {
		return document.TaskPlan{}, fmt.Errorf("can't read --plan: %w", err)
	}
	return planner.Parse(raw, o.planFile)
}

// readInput reads a document from a file, or from standard input if its name is "-".
func readInput(ctx context.Context, f *Factory, name string) (text []byte, err error) {
	if name == "-" {
		text, err = textfile.ReadAll(interruptible(ctx, f.In), "standard input")
	} else {
		text, err = textfile.Read(name)
	}
	if err != nil {
		return nil, err
	}
	return io.ReadAll(dump.Plain(bytes.NewReader(text)))
}

func (o *taskCommand) run(ctx context.Context) error {
	c, err := o.cluster(ctx)
	if err != nil {
		return err
	}
	if !o.isLocalTask(c) && o.dryRun == kubeapi.DryRunNone {
		o.same = o.newSameTaskFinder(c)
	}
	if same := o.same.find(ctx); same != nil {
		return o.followSameTask(ctx, same)
	}
	p, err := o.currentPlan(ctx, c)
	if err != nil {
		return err
	}
	if o.runner == nil && !p.Nothing() {
		if err := o.checkController(ctx, p.Task.Namespace, p.Task.Spec.Config); err != nil {
			return err
		}
	}
	if err := o.checkPermissions(ctx, p); err != nil {
		return err
	}
	// The log shows the steps as they are taken, unless this is a dry run.
	if err := o.writePlan(o.ErrOut, p, o.wide || (o.dryRun != kubeapi.DryRunNone && !screen.IsTerminal(o.ErrOut))); err != nil {
		return err
	}
	if refused := planner.Refusal(p); refused != nil {
		o.results.outcome = document.NewOutcome(document.Refused, p.End)
		return &CodeError{Code: ExitRefused} // WritePlan has printed the reason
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
func (o *taskCommand) reportNothingToDo(ctx context.Context, p document.TaskPlan) {
	fmt.Fprintln(o.ErrOut, "nothing to do; no task was created")
	o.results.outcome = document.NewOutcome(document.NothingToDo, p.End)
	if t := o.same.findSucceeded(ctx); t != nil {
		o.results.outcome.DoneBy = t.Name
		result := advice.Plugin("rollout status").ForTask(t.Namespace, t.Name)
		o.printMessage(o.ErrOut, "task/"+t.Name+" has carried out this request. For its result and what is left to do, run "+result.Quoted())
	}
	if p.IfNothingToDo != "" {
		fmt.Fprintln(o.ErrOut, screen.SanitizeMultiline(o.route().Message(p.IfNothingToDo)))
	}
}

// runByController asks for confirmation, creates the planned task, and follows the task.
func (o *taskCommand) runByController(ctx context.Context, p document.TaskPlan) error {
	key := task.Key(p.Task)
	grants, err := o.granter().confirmGrants(ctx, o.missingGrants)
	if err != nil {
		return err
	}
	if o.dryRun == kubeapi.DryRunNone {
		if err := confirm(ctx, o.Factory, o.yes, printer.PlanDoes(p)+" "+key.Argument()+" in namespace "+key.Namespace, key.Name); err != nil {
			return err
		}
	}
	if same := o.same.find(ctx); same != nil { // Another run may have created its task since the plan.
		return o.followSameTask(ctx, same)
	}
	if err := o.setNotAfter(p.Task); err != nil {
		return err
	}
	if err := o.granter().applyGrants(ctx, grants); err != nil {
		return err
	}
	if err := o.createMembers(ctx, p.Task, o.dryRun, o.ErrOut); err != nil {
		return err
	}
	if o.dryRun != kubeapi.DryRunNone {
		planner.KeepWhileStartable(p.Task, o.serverNow())
	}
	created, err := o.create(ctx, p.Task)
	if err != nil {
		return err
	}
	if o.dryRun != kubeapi.DryRunNone { // Run is the default, and a manifest with that value would undo a pause.
		unstructured.RemoveNestedField(created.Object, "spec", "desired")
	}
	if o.dryRun != kubeapi.DryRunNone || !o.wait {
		return errors.Join(o.results.Changed(created, "created"), o.results.flush())
	}
	fmt.Fprintf(o.ErrOut, "%s created\n", screen.Sanitize(kubeapi.ObjectName(created)))
	t, err := taskclient.Typed(created)
	if err != nil {
		return err
	}
	o.followOptions.warnings = &shownWarnings{}
	o.followOptions.warnings.add(p.Notes)
	return o.followToResult(ctx, t)
}

// currentPlan returns the plan for the current state of the cluster.
func (o *taskCommand) currentPlan(ctx context.Context, c *model.Cluster) (p document.TaskPlan, err error) {
	if o.savedPlan == nil {
		return o.planFor(ctx, c)
	}
	if o.isLocalTask(c) {
		p, err = o.planLocally(ctx, c, o.savedPlan, o.planFile)
	} else if p, err = o.planner.Replan(ctx, c, *o.savedPlan, o.planFile); err == nil {
		o.missingGrants = o.findMissingGrants(ctx, c)
	}
	if err != nil {
		return p, err
	}
	if !planner.SameSteps(*o.savedPlan, p) {
		o.warn("the steps differ from those in %s; the current steps are shown below", o.planFile)
	}
	return p, nil
}

// tasks returns the client for tasks.
func (o *taskCommand) tasks() taskclient.Client {
	return taskclient.Client{Dynamic: o.client, FieldManager: o.fieldManager, DryRun: o.dryRun}
}

// create creates the task, or returns what a dry run would create.
func (o *taskCommand) create(ctx context.Context, t *v1alpha1.EtcdMemberTask) (*unstructured.Unstructured, error) {
	obj, err := o.tasks().Create(ctx, t)
	if u := t.Spec.Config.Upgrade; u != nil && kubeclient.IsDenied(err) && strings.Contains(err.Error(), "anyImage") {
		// A user without the verb anyImage may still choose another tag of the same repository.
		u.SameRepository = new(true)
		obj, err = o.tasks().Create(ctx, t)
	}
	if ctx.Err() != nil && errors.Is(err, taskclient.ErrMayExist) { // Main does not print the error of an interrupted command.
		o.printMessage(o.ErrOut, taskclient.ErrMayExist.Error()+"; "+taskclient.SeeHistory(t))
	}
	if err == nil && o.dryRun == kubeapi.DryRunClient && o.results.isLineOutput() {
		obj.SetName(obj.GetGenerateName() + "*") // The API server would generate the rest of the name.
	}
	return obj, o.withRoles(ctx, err, t)
}

// setNotAfter sets the time by which the task must start. A duration counts from now, which is after the confirmation. The API server's
// clock is used, because that clock is more likely than the local clock to match the controller's.
func (o *taskCommand) setNotAfter(t *v1alpha1.EtcdMemberTask) error {
	now := o.serverNow()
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
