// Package planner builds a task for a cluster, and simulates the task's steps. It changes nothing. The caller observes the cluster, shows
// the plan, and creates the task.
package planner

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/api/task"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/kubeapi"
	"github.com/etcdmember/kubectl-etcdmember/internal/member/adopt"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/builder"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/decision"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/plan"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/view"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/internal/task/document"
	"github.com/etcdmember/kubectl-etcdmember/internal/util/failure"
	"github.com/etcdmember/kubectl-etcdmember/internal/util/plural"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// WorkloadReader reads the StatefulSet, the PVCs and the PodDisruptionBudgets of a cluster.
type WorkloadReader interface {
	Read(context.Context, *model.Cluster, *v1alpha1.EtcdMemberTask) (*model.Workload, error)
}

// Planner simulates tasks.
type Planner struct {
	Workloads WorkloadReader
	// ReadLimits reads the limits of a namespace. If ReadLimits is nil, no limits are checked.
	ReadLimits func(ctx context.Context, namespace string) safety.Limits
	// Local is true if the plugin runs the task, which then needs neither the controller nor EtcdMembers.
	Local bool
	// Now is the API server's clock.
	Now func() time.Time
	// Predict refuses a plan if the EtcdMembers show that the controller would reject the task. Without Predict, the plan only gets a note,
	// because the EtcdMembers are a few seconds old and the controller checks again.
	Predict bool
}

// Plan builds the requested task, and simulates the task on the observed state of the cluster. A refusal by a safety rule is reported in
// the plan's End, not as an error.
func (p Planner) Plan(ctx context.Context, c *model.Cluster, r Request) (document.TaskPlan, error) {
	if typ, _ := task.TypeOf(r.Config); c.HasForeignMembers && !p.Local {
		return document.TaskPlan{}, adopt.RefuseForeign(typ.Does() + " " + c.Key.Argument() + " in namespace " + c.Key.Namespace)
	}
	t, err := Build(c, r)
	if err != nil {
		return document.TaskPlan{}, err
	}
	members, err := p.filter(ctx, c, t, r.Filter)
	if err != nil {
		return document.TaskPlan{}, err
	}
	if failed := findUnverifiedRoll(c, t); len(members) == 0 && failed != "" {
		return p.planVerification(ctx, c, t, failed)
	}
	if len(members) == 0 {
		return document.NewTaskPlan(t, nil, decision.Decision{Kind: decision.KindDone, Reason: reasonNoneSelected, Message: noneSelected(r.Filter)}, p.Now()), nil
	}
	t.Spec.Members = members
	plan, _, err := p.simulate(ctx, c, t)
	return plan, err
}

// simulate plans the steps of a task for the observed state of the cluster. It also returns the view that the plan is based on, or nil if
// another unfinished task refuses this one.
func (p Planner) simulate(ctx context.Context, c *model.Cluster, t *v1alpha1.EtcdMemberTask) (document.TaskPlan, *view.View, error) {
	now := p.Now()
	typ, _ := task.TypeOf(t.Spec.Config)
	c, ending := withoutEndingTasks(c, t)
	if refused, isRefused := RefuseForOtherTask(c, t, typ, now); isRefused {
		return refused, nil, nil
	}
	w, err := p.workload(ctx, c, t)
	if err != nil {
		return document.TaskPlan{}, nil, err
	}
	assumed := assumeClasses(c, w, t)
	v := builder.NewView(c, w, t, now)
	limits := p.applyLimits(ctx, &v, c, w, t)
	v.Local = p.Local
	whyCopy := explainCopy(&v, c, w, t, now)
	if r, onlyCopies := t.Spec.Config.RollVolumes, v.Storage.Copy && !v.Storage.MayRejoin; onlyCopies && (!assumed || r.StorageClassName != "") {
		r.Method = v1alpha1.RollByCopy // Pin the reviewed method, even if rejoining becomes possible.
	}
	steps, end := plan.Simulate(v)
	if r := t.Spec.Config.RollVolumes; r != nil && r.Size == nil && v.Workload.SizeDiffers && end.Kind != decision.KindRefuse {
		r.Size = safety.Quantity(v.Storage.Size) // Pin the size, even if the Etcd resource is reverted.
	}
	// A task that gives way may free some of the quota, and with assumed classes the controller may only expand the volumes.
	isNeedKnown := len(ending) == 0 && !(assumed && v.Storage.Copy && t.Spec.Config.RollVolumes.Method == "")
	if limits != "" && isNeedKnown {
		steps, end = nil, withRefusal(end, limits)
	} else if limits != "" {
		ending = append(ending, "the task may fail, because "+limits)
	}
	controllerAsks := v.Task.Type != view.Archive && !p.Local
	var lacks view.Obstacle
	if controllerAsks && (end.Kind == decision.KindWait || (end.Kind == decision.KindDone && len(steps) > 0)) {
		lacks = checkControllerAccess(c, now)
	}
	if lacks.Reason != "" && p.Predict {
		steps, end = nil, decision.Decision{Kind: decision.KindRefuse, Rule: safety.RuleTryFirst, Reason: lacks.Reason, Message: lacks.Message}
	}
	planned := document.NewTaskPlan(t, steps, end, now)
	described, describedView := planned, v
	if end.Kind == decision.KindWait { // The user must also know what the task does after the wait.
		describedView = plan.AfterWait(v)
		laterSteps, laterEnd := plan.Simulate(describedView)
		described = document.NewTaskPlan(t, laterSteps, laterEnd, now)
		describedView.Membership.Leader = v.Membership.Leader // The simulation needs a leader, and may have assumed one.
	}
	var covered []string
	if end.Kind != decision.KindRefuse {
		planned.Notes = append(plan.Notes(describedView), ending...)
		if assumed {
			planned.Notes = append(planned.Notes, "you lack permission to read StorageClasses, so only the controller checks them. "+
				"The controller expands volumes in place if that is enough")
		}
		if lacks.Reason != "" {
			planned.Notes = append(planned.Notes, "the controller will reject the task, unless this has just been corrected: "+lacks.Message)
		}
		if pending := Pending(t); len(pending) > 0 && !p.Local {
			note := "no EtcdMember exists yet for " + plural.Enumerate(pending) +
				". The command creates the missing EtcdMembers before the task, which does not affect etcd. A plan or a dry run does not create them."
			planned.Notes, covered = append(planned.Notes, note), []string{note} // The command prints the objects that it creates.
		}
	}
	planned.Summary = summarize(&described, &describedView, c, w, whyCopy, covered...)
	planned.IfNothingToDo = adviseOnChangedConfiguration(&v)
	if end.Kind == decision.KindWait {
		markAsAfterWait(planned.Summary)
	}
	return planned, &v, nil
}

// assumeClasses assumes ordinary StorageClasses if the user lacks permission to read them, which is usual for a namespace administrator.
// The plan then shows all steps, and the controller checks the classes before the first step. The result reports whether the classes were
// assumed.
func assumeClasses(c *model.Cluster, w *model.Workload, t *v1alpha1.EtcdMemberTask) bool {
	r := t.Spec.Config.RollVolumes
	if w == nil || w.Classes.Known() || (r == nil && t.Spec.Config.Replace == nil) {
		return false
	}
	classes, requested := map[string]model.StorageClass{}, ""
	if r != nil {
		requested = r.StorageClassName
	}
	names := []string{requested, c.ClaimIntent.StorageClass}
	for _, template := range w.ClaimTemplates {
		names = append(names, template.StorageClass)
	}
	for _, m := range c.Members {
		for _, claim := range append(slices.Clone(m.OtherClaims), m.Claim.Value) {
			names = append(names, claim.StorageClass)
		}
	}
	for _, name := range names {
		classes[name] = model.StorageClass{Name: name, Default: true} // Any class may be the one that a template without a class gets.
	}
	w.Classes = model.Known(classes, model.SourceWorkload, time.Time{})
	return true
}

// withoutEndingTasks returns the cluster without the unfinished tasks that give way to a new task (rule 26), and a note about each of them.
func withoutEndingTasks(c *model.Cluster, t *v1alpha1.EtcdMemberTask) (_ *model.Cluster, notes []string) {
	without := *c
	without.MemberTasks = slices.DeleteFunc(slices.Clone(c.MemberTasks), func(other model.MemberTask) bool {
		ends := other.Reason != v1alpha1.TaskReasonQueued && task.RepairOf(t).Ends(other, c)
		if ends {
			notes = append(notes, fmt.Sprintf("EtcdMemberTask %s (%s) is waiting. That task cleans up and ends before this task starts, and does not resume", other.Name, other.Type))
		}
		return ends
	})
	return &without, notes
}

// MayEndForRestore reports whether a task that has begun would give way to a restore if no member served. An abandoned restore does not
// count, because ending that task loses nothing.
func MayEndForRestore(other model.MemberTask) bool {
	return safety.HasBegun(other) && safety.MayGiveWay(other) && !other.Abandoned
}

// RefuseForOtherTask returns a refused plan for t if another task on the cluster has not finished.
func RefuseForOtherTask(c *model.Cluster, t *v1alpha1.EtcdMemberTask, typ task.Type, now time.Time) (p document.TaskPlan, isRefused bool) {
	// A repair does not wait for a task in the controller's queue, because a queued task does not hold the lock.
	blocks := func(other model.MemberTask) bool {
		return !typ.Has(task.Repairs) || other.Reason != v1alpha1.TaskReasonQueued
	}
	if i := slices.IndexFunc(c.MemberTasks, blocks); i >= 0 {
		other := c.MemberTasks[i]
		state, next := "has not finished. Follow that task", "status"
		switch {
		case other.Abandoned:
			state = "waits for a 'restore' command that has stopped. Inspect that task"
		case other.Desired == string(v1alpha1.DesiredPaused):
			state, next = "is paused. Resume that task", "resume"
		case other.Reason == v1alpha1.TaskReasonQueued:
			state = "waits in the controller's queue. Follow that task"
		}
		p = document.NewTaskPlan(t, nil, decision.Decision{
			Kind: decision.KindRefuse, Rule: safety.RuleOneMemberAtATime, Reason: v1alpha1.TaskReasonOtherTask,
			Message: fmt.Sprintf("EtcdMemberTask %s (%s) on %s %s with '%s', or end it with rollout abort",
				other.Name, other.Type, c.Key.Argument(), state, advice.Plugin("rollout", next).ForTask(c.Key.Namespace, other.Name)),
		}, now)
		p.End.OtherTask = other.Name
	}
	return p, p.End.OtherTask != ""
}

func (p Planner) workload(ctx context.Context, c *model.Cluster, t *v1alpha1.EtcdMemberTask) (*model.Workload, error) {
	w, err := p.Workloads.Read(ctx, c, t)
	if err != nil {
		return nil, fmt.Errorf("can't read the workload of %s in namespace %s: %w%s", c.Key.Resource(), c.Key.Namespace, err, kubeapi.Hint(err))
	}
	return w, nil
}

// Refusal returns the error for a refused plan, or nil.
func Refusal(p document.TaskPlan) error {
	if p.End.Kind != string(decision.KindRefuse) {
		return nil
	}
	return failure.Refusef("%s", strings.ToLower(p.End.String()[:1])+p.End.String()[1:])
}
