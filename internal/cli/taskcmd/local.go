package taskcmd

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/spf13/pflag"
	"k8s.io/apimachinery/pkg/api/resource"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/api/task"
	"github.com/etcdmember/kubectl-etcdmember/internal/cli/following"
	"github.com/etcdmember/kubectl-etcdmember/internal/cli/invocation"
	"github.com/etcdmember/kubectl-etcdmember/internal/inspect/live"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/kubeapi"
	"github.com/etcdmember/kubectl-etcdmember/internal/podspec/distribution"
	"github.com/etcdmember/kubectl-etcdmember/internal/screen/printer"
	"github.com/etcdmember/kubectl-etcdmember/internal/task/document"
	"github.com/etcdmember/kubectl-etcdmember/internal/task/local"
	"github.com/etcdmember/kubectl-etcdmember/internal/task/planner"
	"github.com/etcdmember/kubectl-etcdmember/internal/task/removal"
	"github.com/etcdmember/kubectl-etcdmember/internal/util/failure"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// localFlags are the flags for tasks that run in the plugin instead of the controller.
type localFlags struct {
	wanted           bool
	freeSpace, quota sizeFlag
	snapshot         string
}

// sizeFlag is a positive number of bytes.
type sizeFlag int64

func (*sizeFlag) Type() string { return "SIZE" }

func (s *sizeFlag) String() string {
	if *s == 0 {
		return ""
	}
	return resource.NewQuantity(int64(*s), resource.BinarySI).String()
}

func (s *sizeFlag) Set(text string) error {
	q, err := resource.ParseQuantity(text)
	if err != nil || q.CmpInt64(1<<10) < 0 || q.CmpInt64(1<<60) > 0 {
		return errors.New("use a size like 8Gi")
	}
	*s = sizeFlag(q.Value())
	return nil
}

func (o *Options) addLocalFlags(fs *pflag.FlagSet) {
	fs.StringSliceVar(&o.Live.Endpoints, "endpoints", nil, "Operate on the members at these client URLs instead of CLUSTER. "+
		"No API server or controller is needed.")
	fs.BoolVar(&o.local.wanted, "local", false, "Run the task in this process, without the controller.")
	if o.Kind.Task == task.Defragment {
		fs.Var(&o.local.freeSpace, "free-space", "Minimum free disk space of the members whose disks cannot be measured. "+
			"Applies only if the task runs without the controller.")
		fs.Var(&o.local.quota, "quota", "Value of --quota-backend-bytes for members that do not report their quota. "+
			"Applies only if the task runs without the controller.")
	}
	if o.Kind.Task == removal.Type {
		fs.StringVar(&o.local.snapshot, "snapshot", "", "`FILE` for the snapshot. The file must not exist. "+
			"Defaults to CLUSTER-TIME.db in the working directory.")
		fs.Lookup("local").Hidden, fs.Lookup("allow-downtime").Hidden = true, true // These flags have no effect on a removal.
	}
}

// hasEndpoints reports whether --endpoints names the cluster.
func (o *Options) hasEndpoints() bool { return o.Flags.Changed("endpoints") }

// completeAtEndpoints parses the flags and arguments for --endpoints. All arguments are members.
func (o *Options) completeAtEndpoints(args []string) error {
	if o.Kind.Task.Has(task.WholeCluster) && len(args) > 0 {
		return fmt.Errorf("%s takes no arguments with --endpoints%s", o.Kind.Task.Command(), o.Kind.extraArgs)
	}
	o.MemberNames = args
	if err := o.CompleteTask(); err != nil {
		return err
	}
	return o.CompleteClusters(nil)
}

// isLocalTask reports whether the task for this cluster runs in the plugin instead of the controller.
func (o *Options) isLocalTask(c *model.Cluster) bool {
	noController := c.Unmanaged == model.StaticPods || c.Unmanaged == model.ByEndpoints || o.Kind.Task == removal.Type
	return o.Kind.Local && (o.local.wanted || noController)
}

// checkChangeable returns an error if this type of task cannot change the cluster.
func (o *Options) checkChangeable(c *model.Cluster) error {
	// An operator that manages pods also manages the member list, so only that operator may remove a member.
	worksOnOwnPods := o.Kind.Local && c.Unmanaged == model.OwnPods && o.Kind.Task != removal.Type
	if (o.Kind.Local && c.Unmanaged == model.StaticPods) || (worksOnOwnPods && o.local.wanted) {
		return nil
	}
	err := planner.Changeable(c, o.Kind.Task, o.Kind.StaticPods)
	if worksOnOwnPods {
		return fmt.Errorf("%w, or add --local to run the task in this process", err)
	}
	return err
}

// planLocally plans a task that runs in the plugin. saved is the plan that was read from file, or nil without --plan.
func (o *Options) planLocally(ctx context.Context, c *model.Cluster, saved *document.TaskPlan, file string) (p document.TaskPlan, err error) {
	if err := o.prepareRunner(c); err != nil {
		return p, err
	}
	here := planner.Planner{Workloads: o.runner, Now: o.ServerNow, Local: true}
	switch removes := o.Kind.Task == removal.Type; {
	case removes && saved != nil:
		if p, err = o.planRemoval(ctx, c, string(saved.Task.Spec.Members[0].UID)); err == nil {
			p.Task.Spec.NotAfter = saved.Task.Spec.NotAfter
		}
	case removes && len(o.MemberNames) == 0:
		err = planner.MissingMember(c, removal.Type)
	case removes && len(o.MemberNames) > 1:
		err = fmt.Errorf("remove-member takes exactly one member of %s, not %d", c.Key.Argument(), len(o.MemberNames))
	case removes:
		p, err = o.planRemoval(ctx, c, o.MemberNames[0])
	case saved != nil:
		o.runner.FreeSpace, o.runner.Quota = cmp.Or(o.runner.FreeSpace, saved.FreeSpace), cmp.Or(o.runner.Quota, saved.Quota)
		p, err = here.Replan(ctx, c, *saved, file)
	default:
		p, err = here.Plan(ctx, c, o.Request())
	}
	if err == nil {
		o.runner.Complete(ctx, c, &p)
	}
	return p, err
}

func (o *Options) prepareRunner(c *model.Cluster) (err error) {
	answers := func(m model.Member) bool { return m.Live.Value.Err == "" }
	if len(c.Members) > 0 && !slices.ContainsFunc(c.Members, answers) {
		return o.noResponseError(c)
	}
	if i := slices.IndexFunc(c.Members, func(m model.Member) bool { return m.Live.Value.Proxy }); i >= 0 {
		return failure.Refusef("%s is etcd's gRPC proxy, not a member. Use the members' own URLs, which are in the proxy's --endpoints", c.Members[i].Live.Value.Endpoint)
	}
	o.DeferWarnings = true              // The first read has printed the warnings.
	ahead := o.ServerNow().Sub(o.Now()) // Read the offset once, because each response changes the estimate.
	now := func() time.Time { return o.Now().Add(ahead) }
	o.runner = &local.Runner{
		Cluster: o.OnlyCluster, Connect: o.MemberClient, Now: now, Workloads: o.Planner.Workloads,
		FreeSpace: int64(o.local.freeSpace), Quota: int64(o.local.quota),
	}
	if !o.hasEndpoints() {
		o.runner.Kubernetes, err = o.Dynamic()
		return err
	}
	// Add the endpoints of all members. A member cannot list the other members during defragmentation, so one endpoint is not enough.
	for _, m := range c.Members {
		if at := m.Live.Value.Endpoint; answers(m) && !slices.Contains(o.Live.URLs, at) {
			o.Live.URLs = append(o.Live.URLs, at)
		}
	}
	return nil
}

// noResponseError returns the error for a cluster in which no member responds. If missing certificates may be the cause, the error includes the
// command to run on a control-plane node.
func (o *Options) noResponseError(c *model.Cluster) error {
	first := c.Members[0]
	why, _, _ := strings.Cut(first.Live.Value.Err, live.OnNode)
	err := fmt.Errorf("cannot query any member of %s. %s: %s", c.Key.Argument(), first.Name, why)
	if c.Unmanaged == "" || c.Unmanaged == model.OwnPods || o.Live.Cert != "" {
		return err
	}
	listed := func(name string) string {
		if m := c.Member(name); m != nil {
			return cmp.Or(m.ListedAs, name)
		}
		return name
	}
	command := advice.Program(o.commandPath()).OnNode()
	for _, name := range o.MemberNames {
		command = command.With("", listed(name))
	}
	for _, flag := range o.GivenFlags("free-space", "quota", "snapshot", "dry-run") {
		if to, ok := strings.CutPrefix(flag, "--to="); ok {
			flag = "--to=" + listed(to)
		}
		command = command.With("", flag)
	}
	return fmt.Errorf("%w%s%s", err, live.OnNode, command.With("--endpoints", distribution.LocalEndpoint))
}

// GivenFlags returns the flags that the user has set, out of the task's configuration flags and the flags in more.
func (o *Options) GivenFlags(more ...string) (words []string) {
	for _, name := range slices.Concat(o.taskFlags, more) {
		if !o.Flags.Changed(name) {
			continue
		}
		flag := o.Flags.Lookup(name).Value
		value := flag.String()
		if list, ok := flag.(pflag.SliceValue); ok {
			value = strings.Join(list.GetSlice(), ",")
		}
		words = append(words, strings.TrimSuffix("--"+name+"="+value, "=true"))
	}
	return words
}

// RejectLocalFlags returns an error if a flag is set that the controller would ignore.
func (o *Options) RejectLocalFlags(why string) error {
	for _, name := range []string{"endpoints", "free-space", "quota"} {
		if o.Flags.Changed(name) {
			return fmt.Errorf("--%s %s", name, why)
		}
	}
	if o.local.wanted {
		return errors.New("--local " + why)
	}
	return nil
}

var errNoWait = errors.New("--wait=false needs the controller, but this command carries out the task itself")

// runLocally asks for confirmation, runs the planned task in this process, and prints the progress and the result.
func (o *Command) runLocally(ctx context.Context, p document.TaskPlan) error {
	if !o.Wait {
		return errNoWait
	}
	if o.dryRun != kubeapi.DryRunNone {
		fmt.Fprintln(o.ErrOut, "nothing was changed (dry run)")
		if o.Results.IsLineOutput() {
			return nil
		}
		return o.PrintTask(o.Factory, o.Results, p.Task)
	}
	key := task.Key(p.Task)
	if err := invocation.Confirm(ctx, o.Factory, o.Yes, printer.PlanDoes(p)+" "+key.Argument()+document.InNamespace(key.Namespace), key.Name); err != nil {
		return err
	}
	if err := o.SetNotAfter(p.Task); err != nil {
		return err
	}
	const again = "no further step is taken: run the command again to finish"
	limited, cancel := ctx, context.CancelFunc(func() {})
	if o.Timeout > 0 {
		limited, cancel = context.WithTimeoutCause(ctx, o.Timeout, failure.Timeoutf("the task has not ended after %s; %s", o.Timeout, again))
	}
	defer cancel()
	follower := following.NewTaskProgress(o.Factory, o.Wide, following.HintLocal)
	show, stopShowing := follower.FollowLocal()
	t, err := o.runner.Run(limited, p.Task, show)
	stopShowing()
	if o.IsLocal = true; err != nil && t != nil {
		follower.Leave(t, ctx.Err() == nil)
	}
	switch {
	case err == nil:
		follower.ClearPage()
		return o.PrintEnd(o.Factory, o.Results, t)
	case ctx.Err() != nil:
		fmt.Fprintln(o.ErrOut, "interrupted; "+again)
		return ctx.Err()
	case !o.Results.IsLineOutput():
		return errors.Join(o.PrintTask(o.Factory, o.Results, t), err)
	}
	return err
}
