package controller

import (
	"context"
	"fmt"
	"slices"
	"time"

	"sigs.k8s.io/controller-runtime/pkg/builder"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller"
	"sigs.k8s.io/controller-runtime/pkg/manager"
	"sigs.k8s.io/controller-runtime/pkg/predicate"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/controller/core"
	"github.com/etcdmember/kubectl-etcdmember/internal/etcd"
	"github.com/etcdmember/kubectl-etcdmember/internal/member/action"
	"github.com/etcdmember/kubectl-etcdmember/internal/member/action/answer"
	"github.com/etcdmember/kubectl-etcdmember/internal/member/compare"
	"github.com/etcdmember/kubectl-etcdmember/internal/task/actiontask"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// ActionReconciler handles spec.action for members that have no agent. Verify and StepDown are carried out through etcd's API. Hold fails
// with a message that names the command to use instead. For Archive, Defragment and RollVolume on any member, the reconciler creates
// EtcdMemberTasks, which a TaskReconciler carries out. If an agent does not start an action, the reconciler reports that the action waits.
type ActionReconciler struct {
	Heartbeats *core.Heartbeats
	// Dialer opens connections to members. If Dialer is nil, TCP is used from within the cluster.
	Dialer etcd.Dialer

	cache, live client.Reader
	answers     answer.Writer
	querier     core.MemberQuerier
}

// SetupWithManager registers the reconciler.
func (r *ActionReconciler) SetupWithManager(mgr manager.Manager) (err error) {
	if err := core.AddIndexes(mgr); err != nil {
		return err
	}
	if err := core.ShareHeartbeats(mgr, &r.Heartbeats); err != nil {
		return err
	}
	r.cache, r.live, r.answers = mgr.GetCache(), mgr.GetAPIReader(), answer.NewWriter(mgr)
	if r.querier, err = core.NewMemberQuerier(mgr.GetConfig(), r.Dialer); err != nil {
		return err
	}
	err = builder.ControllerManagedBy(mgr).Named("etcdmember-actions").
		For(&v1alpha1.EtcdMember{}, builder.WithPredicates(predicate.NewPredicateFuncs(func(o client.Object) bool { return hasPendingAction(o.(*v1alpha1.EtcdMember)) }))).
		WithOptions(controller.Options{MaxConcurrentReconciles: 8}).
		Complete(r)
	if err != nil {
		return fmt.Errorf("setting up the reconciler of actions: %w", err)
	}
	if err := (&core.ActionAnswerer{Heartbeats: r.Heartbeats, RunsActions: true}).SetupWithManager(mgr); err != nil {
		return err
	}
	return actiontask.Setup(mgr, core.MembersOf)
}

func hasPendingAction(m *v1alpha1.EtcdMember) bool {
	return m.Spec.Action != nil && !action.NeedsTask(m.Spec.Action.Type) && !action.Finished(m.Spec.Action, m.Status.Action)
}

// Reconcile handles the action of one member. All of these actions are safe to repeat, so an action that a restart interrupts is started
// again.
func (r *ActionReconciler) Reconcile(ctx context.Context, request reconcile.Request) (reconcile.Result, error) {
	m := &v1alpha1.EtcdMember{}
	if err := r.cache.Get(ctx, request.NamespacedName, m); err != nil || !hasPendingAction(m) {
		return reconcile.Result{}, client.IgnoreNotFound(err)
	}
	key := core.KeyOf(m.Namespace, m.Spec.ClusterRef)
	if core.MayHaveAgent(ctx, r.cache, r.Heartbeats, m) {
		return reconcile.Result{RequeueAfter: DefaultSamplingInterval}, nil // The agent might be removed later.
	}
	// Read from the API server. The cache may not have the last result yet, and an action must run only once.
	m = &v1alpha1.EtcdMember{}
	if err := r.live.Get(ctx, request.NamespacedName, m); err != nil || !hasPendingAction(m) {
		return reconcile.Result{}, client.IgnoreNotFound(err)
	}
	asked := m.Spec.Action
	begun := action.HasBegun(asked, m.Status.Action)
	if result, expired := action.Expired(asked, time.Now()); expired && !begun {
		return reconcile.Result{}, r.publishResult(ctx, m, result)
	}
	if why := unsupportedActionMessage(key, m); why != "" {
		return reconcile.Result{}, r.publishResult(ctx, m, action.Failed(action.ReasonNotSupported, why))
	}
	if !begun {
		if err := r.publishResult(ctx, m, action.Result{State: v1alpha1.OutcomeInProgress, Reason: action.ReasonBegun}); err != nil {
			return reconcile.Result{}, err
		}
	}
	result, err := r.carryOut(ctx, key, m)
	if err != nil || ctx.Err() != nil {
		return reconcile.Result{}, err
	}
	return reconcile.Result{}, r.publishResult(ctx, m, result)
}

// unsupportedActionMessage explains why the controller cannot carry out a member's action, and what to use instead. The result is empty if the
// controller supports the action.
func unsupportedActionMessage(key model.Key, m *v1alpha1.EtcdMember) string {
	switch m.Spec.Action.Type {
	case v1alpha1.MemberActionVerify, v1alpha1.MemberActionStepDown:
		return ""
	case v1alpha1.MemberActionHold:
		return "the member has no agent, so the kubelet would restart etcd if the controller stopped the process. To stop all members: " + stopCommand(key) +
			". Run doctor first, because some start scripts erase the data when all members start. To give this member new data: " + advice.Plugin("replace", m.Name).In(key.Namespace).String()
	default:
		return fmt.Sprintf("this version of the controller does not support %s", m.Spec.Action.Type)
	}
}

func stopCommand(key model.Key) string {
	if key.Kind == model.KindEtcd {
		return advice.Kubectl("patch", key.Resource()).In(key.Namespace).
			With("--type=merge -p", `{"metadata":{"annotations":{"gardener.cloud/operation":"reconcile"}},"spec":{"replicas":0}}`).String()
	}
	return advice.Kubectl("scale", key.Resource()).In(key.Namespace).With("--replicas=0").String()
}

// carryOut carries out Verify or StepDown. If an error is returned, the action is retried.
func (r *ActionReconciler) carryOut(ctx context.Context, key model.Key, m *v1alpha1.EtcdMember) (action.Result, error) {
	c, err := r.queryMembers(ctx, key)
	if err != nil {
		return action.Result{}, err
	}
	own := c.Member(m.Name)
	switch {
	case own == nil || !own.Live.Known():
		return action.Failed(action.ReasonNotRunning, key.Resource()+" requests no pod for the member, and only an agent can read the data of a stopped member"), nil
	case own.Live.Value.Err != "":
		return action.Failed(action.ReasonNotAnswering, "the member has no agent, and the controller cannot query the member: "+own.Live.Value.Err+
			". To find the cause, run: "+advice.Plugin("doctor").For(key).String()), nil
	}
	member, err := r.querier.Client(ctx, c, own)
	if err != nil {
		return action.Result{}, err
	}
	defer member.Close()
	if m.Spec.Action.Type == v1alpha1.MemberActionVerify {
		return compare.VerifyRunning(ctx, member.Client, compare.SpaceOf(c, time.Now())), nil
	}
	return action.StepDown(ctx, member.Client, m.Spec.Action, func(ctx context.Context, listed etcd.Member) (*etcd.Status, error) {
		i := slices.IndexFunc(c.Members, func(f model.Member) bool { return f.ID.Value == listed.ID.String() && f.Live.Value.Serves })
		if i < 0 {
			return nil, fmt.Errorf("%s does not serve", listed.Name)
		}
		other, err := r.querier.Client(ctx, c, &c.Members[i])
		if err != nil {
			return nil, err
		}
		defer other.Close()
		return other.Status(ctx)
	}), nil
}

// queryMembers queries all members of a cluster, if it has pods.
func (r *ActionReconciler) queryMembers(ctx context.Context, key model.Key) (*model.Cluster, error) {
	spec, err := core.ReadSpec(ctx, r.cache, key)
	if err != nil || !spec.HasMembers() {
		return &model.Cluster{Key: key}, core.IgnoreNotUnderstood(err)
	}
	members, err := core.MembersOf(ctx, r.cache, key)
	if err != nil {
		return nil, err
	}
	c, err := modelOf(time.Now(), key, members, spec.Object)
	if err != nil {
		return nil, err
	}
	return c, r.querier.Ask(ctx, []*model.Cluster{c})
}

// publishResult publishes the status of the action. The status includes the action's ID, and so remains correct even if spec.action has changed in
// the meantime.
func (r *ActionReconciler) publishResult(ctx context.Context, m *v1alpha1.EtcdMember, result action.Result) error {
	return client.IgnoreNotFound(r.answers.Write(ctx, m, m.Spec.Action, result))
}
