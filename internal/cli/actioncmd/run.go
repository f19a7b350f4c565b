package actioncmd

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"slices"

	"k8s.io/apimachinery/pkg/util/rand"

	"github.com/etcdmember/kubectl-etcdmember/internal/cli/following"
	"github.com/etcdmember/kubectl-etcdmember/internal/cli/invocation"
	"github.com/etcdmember/kubectl-etcdmember/internal/cli/taskcmd"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/kubeapi"
	"github.com/etcdmember/kubectl-etcdmember/internal/member/action/request"
	"github.com/etcdmember/kubectl-etcdmember/internal/screen"
	"github.com/etcdmember/kubectl-etcdmember/internal/screen/taskview"
	"github.com/etcdmember/kubectl-etcdmember/internal/task/repeat"
	"github.com/etcdmember/kubectl-etcdmember/internal/util/failure"
	"github.com/etcdmember/kubectl-etcdmember/internal/util/plural"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// newAction returns the action that the flags ask for. All members get the same ID, which makes them share a roll.
func (o *actOptions) newAction() (*v1alpha1.MemberAction, error) {
	asked := &v1alpha1.MemberAction{ID: o.kind.name + "-" + o.Now().UTC().Format("20060102-150405") + "-" + rand.String(5), Type: o.kind.typ}
	if o.kind.configure == nil {
		return asked, nil
	}
	return asked, o.kind.configure(o.flags, asked)
}

func (o *actOptions) run(ctx context.Context, asked *v1alpha1.MemberAction) error {
	first, err := o.selectTargets(ctx)
	if err != nil {
		return err
	}
	asked.ID += repeat.IDSuffix(first)
	var same []*v1alpha1.EtcdMember
	if o.dryRun == kubeapi.DryRunNone {
		same = findSameAction(first, first, asked)
	}
	err = o.requestAndFollow(ctx, first, same, asked)
	if failure.CauseOf(err).Reason != reasonChanged || o.hasRequested || o.dryRun != kubeapi.DryRunNone {
		return err
	}
	// Two runs of the same command may have started together.
	targets, _ := o.selectTargets(ctx) // Without a new list, the refusal is still true.
	if same = findSameAction(targets, first, asked); same == nil {
		return err
	}
	return o.requestAndFollow(ctx, targets, same, asked)
}

// requestAndFollow sets the action of the selected members, and prints the results. same lists the members that already have the action.
func (o *actOptions) requestAndFollow(ctx context.Context, targets []request.Target, same []*v1alpha1.EtcdMember, asked *v1alpha1.MemberAction) error {
	w := &actionFollower{actOptions: o, targets: targets, Loop: following.NewLoop(o.Factory), tasks: map[string]*followedTask{}}
	if len(same) > 0 {
		asked = same[0].Spec.Action // The remaining members join that request.
	}
	targets = w.followExisting(targets, func(m *v1alpha1.EtcdMember) bool {
		return slices.Contains(same, m) || (asked.Type == v1alpha1.MemberActionHold && request.HasHold(m))
	})
	for _, t := range targets {
		if err := request.CheckReplaceable(t, o.overwrite); err != nil {
			return err
		}
	}
	if _, err := o.checkHolds(ctx, targets); err != nil {
		return err
	}
	if err := taskcmd.CheckControllerCanMove(ctx, o.Factory, v1alpha1.TaskConfig{RollVolumes: asked.RollVolume}); err != nil {
		return err
	}
	o.announce(targets, asked)
	for _, t := range targets {
		if asked.RollVolume != nil {
			w.showPlan(ctx, t, asked.RollVolume)
		}
	}
	if err := o.tryAndConfirm(ctx, targets, asked); err != nil || o.dryRun != kubeapi.DryRunNone {
		return err
	}
	// The user may have taken minutes to answer.
	reports, err := o.checkHolds(ctx, targets)
	if err != nil {
		return err
	}
	limited, cancel := ctx, context.CancelFunc(func() {})
	if o.timeout > 0 {
		limited, cancel = context.WithTimeout(ctx, o.timeout)
	}
	defer cancel()
	for _, members := range inRounds(targets, asked.Type) {
		for _, m := range members {
			// The timeout must not leave a roll with only some of its members.
			requested, err := o.client.Set(ctx, m, asked, kubeapi.DryRunNone)
			if err != nil {
				return w.explainPartial(ctx, m, err)
			}
			w.add(requested)
			o.hasRequested = true
		}
		if err := w.withdrawUnsafeHolds(ctx, targets, reports); err != nil {
			return err
		}
		if err := w.follow(limited); err != nil {
			return w.explainUnfinished(ctx, limited, err)
		}
	}
	return o.printResults(ctx, w.actions)
}

// inRounds returns the members in the order of their requests. A round begins when the actions of the previous round have finished.
func inRounds(targets []request.Target, typ v1alpha1.MemberActionType) [][]*v1alpha1.EtcdMember {
	var all []*v1alpha1.EtcdMember
	for _, t := range targets {
		all = append(all, t.Members...)
	}
	followers, leaders := request.LeaderLast(all)
	if typ == v1alpha1.MemberActionStepDown {
		// Otherwise the new leader could step down too, and return leadership to the old one.
		return [][]*v1alpha1.EtcdMember{followers, leaders}
	}
	return [][]*v1alpha1.EtcdMember{slices.Concat(followers, leaders)}
}

// announce prints what the command is about to request.
func (o *actOptions) announce(targets []request.Target, asked *v1alpha1.MemberAction) {
	settings, _ := json.Marshal(asked) // The type has no field that can fail.
	for _, t := range targets {
		if o.view.Wide || !screen.IsTerminal(o.ErrOut) { // On a terminal, the plan and the prompt say the same in words.
			o.results.Printf("Action for %s of %s in namespace %s: %s",
				plural.Enumerate(request.Names(t.Members)), t.Cluster.Argument(), t.Cluster.Namespace, settings)
		}
		if held := slices.DeleteFunc(slices.Clone(t.Members), func(m *v1alpha1.EtcdMember) bool { return !request.IsHeld(m) }); len(held) > 0 {
			o.results.Printf("The hold of %s stays in force until you run %s", plural.Enumerate(request.Names(held)), request.Clear(held...).Quoted())
		}
	}
}

// printResults prints each member's result, and returns the error for the exit code.
func (o *actOptions) printResults(ctx context.Context, actions []*followedAction) error {
	var failed []string
	isRefused, tasks := true, map[string]*v1alpha1.EtcdMemberTask{}
	for _, a := range actions {
		if _, isRead := tasks[a.status.Task]; !isRead {
			tasks[a.status.Task] = o.readTask(ctx, a.status)
		}
		if a.status.State == v1alpha1.OutcomeFailed {
			failed = append(failed, a.member.Name)
		}
		isRefused = isRefused && a.status.State == v1alpha1.OutcomeFailed && request.IsRefusal(a.status, tasks[a.status.Task])
	}
	err := o.writeResults(actions, tasks)
	if len(failed) == 0 {
		return err
	}
	end := invocation.ExitWith(invocation.ExitFindings, fmt.Errorf("the action %s has failed for %s", o.kind.typ, plural.Enumerate(failed)))
	if isRefused {
		end = invocation.ExitWith(invocation.ExitRefused, fmt.Errorf("the action %s was refused for %s", o.kind.typ, plural.Enumerate(failed)))
	}
	if err == nil && *o.results.Flags.OutputFormat == "" {
		return following.WithoutRepeatedVerdict(o.Factory, end)
	}
	return errors.Join(err, end)
}

func (o *actOptions) writeResults(actions []*followedAction, tasks map[string]*v1alpha1.EtcdMemberTask) error {
	if *o.results.Flags.OutputFormat != "" {
		return o.printMembers(actions)
	}
	isShort := screen.IsTerminal(o.Out) && !o.view.Wide
	var results []taskview.ActionRow
	var views []*taskview.Action
	var held []*v1alpha1.EtcdMember
	var written []string
	for _, a := range actions {
		// A roll has evidence and advice, which the members' results lack.
		t := tasks[a.status.Task]
		isRoll := t != nil && t.Spec.Config.RollVolumes != nil && (t.Status.StartedAt != nil || isShort)
		if isRoll && !slices.Contains(written, t.Name) {
			written = append(written, t.Name)
			if err := o.view.WriteTask(o.Factory, o.Out, t); err != nil {
				return err
			}
			if !isShort {
				fmt.Fprintln(o.Out)
			}
		}
		if !isRoll || !t.Status.Phase.Finished() {
			views = append(views, &taskview.Action{Member: a.member.Name, Status: a.status})
		}
		if results = append(results, taskview.ActionRow{Member: a.member.Name, Status: *a.status}); request.IsHeld(a.member) {
			held = append(held, a.member)
		}
	}
	var err error
	if isShort {
		err = invocation.WriteView(o.Out, taskview.ActionResult(views, o.ViewOptions(o.Out)))
	} else {
		err = o.PrintWithRoute(o.Out, func(w io.Writer) error { return taskview.WriteActionTable(w, results) })
	}
	if err == nil && len(held) > 0 {
		o.PrintMessage(o.Out, "To let etcd start again, run "+request.Clear(held...).Quoted())
	}
	return err
}

// printMembers prints the EtcdMembers in the format of -o.
func (o *actOptions) printMembers(actions []*followedAction) error {
	for _, a := range actions {
		if err := o.printObject(a.member, ""); err != nil {
			return err
		}
	}
	return o.results.Flush()
}
