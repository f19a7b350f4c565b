package executor

import (
	"context"
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcdmember/kubectl-etcdmember/internal/etcd"
	"github.com/etcdmember/kubectl-etcdmember/internal/inspect/live"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/decision"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/engine"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/step"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/view"
	"github.com/etcdmember/kubectl-etcdmember/internal/task/removal"
	"github.com/etcdmember/kubectl-etcdmember/internal/util/sleep"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// Local configures an Executor that needs only etcd's API, for one task in the plugin.
type Local struct {
	Store   Store
	Now     func() time.Time
	Connect Connector
	// Observe reads the cluster, and queries its members.
	Observe func(context.Context, *v1alpha1.EtcdMemberTask) (*model.Cluster, view.View, error)
	// Removal replaces Observe if the task removes a member.
	Removal Removal
}

// Removal gathers the facts for package removal.
type Removal interface {
	Facts(context.Context, *v1alpha1.EtcdMemberTask) (removal.Facts, error)
	// SaveSnapshot saves a snapshot. The next call of Facts reports the result.
	SaveSnapshot(context.Context, *model.Cluster)
}

// RunLocal makes passes over the task in the store until it has finished, or the context has ended.
func RunLocal(ctx context.Context, namespace, name string, o Local) error {
	calls := &etcdActuator{connect: o.Connect}
	// Connect with the task's context, because opening a port-forward can take longer than a sample's timeout.
	lasting := func(_ context.Context, c *model.Cluster, m *model.Member) (*live.MemberClient, error) {
		return o.Connect(ctx, c, m)
	}
	e := &Executor{
		store: o.Store, now: o.Now, databases: calls, membership: calls, comparer: calls,
		event:       func(*v1alpha1.EtcdMemberTask, bool, string, string) {},
		observers:   &observers{now: o.Now, open: func(c *model.Cluster) sampler { return newSampler(c, lasting) }},
		fixedEngine: &engineType{serves: true, create: func(p *pass) taskEngine { return &localEngine{rollEngine{pass: p}, o.Observe} }},
	}
	if o.Removal != nil {
		e.fixedEngine = &engineType{create: func(p *pass) taskEngine { return &removalEngine{pass: p, source: o.Removal, calls: calls} }}
	}
	defer e.observers.stop(namespace + "/" + name)
	for ctx.Err() == nil {
		again, _ := e.Reconcile(ctx, namespace, name) // The task's status shows the error, and the next pass retries.
		if t, err := o.Store.Task(ctx, namespace, name); err != nil || t.Status.Phase.Finished() {
			return err
		}
		if again > afterStep { // Do not wait after a step, because calls to etcd are synchronous.
			sleep.For(ctx, min(again, pollInterval))
		}
	}
	return context.Cause(ctx)
}

// localSteps need only etcd's API, and leave nothing that a later step must undo.
var localSteps = []step.Name{
	step.CompareHashes, step.TransferLeader, step.DefragmentMember, step.NoteRevision, step.CompactRevision, step.DisarmAlarms, step.ProbeWrites,
}

// localEngine is the rollEngine without anything that changes Kubernetes.
type localEngine struct {
	rollEngine
	observe func(context.Context, *v1alpha1.EtcdMemberTask) (*model.Cluster, view.View, error)
}

func (e *localEngine) decide(ctx context.Context, t *v1alpha1.EtcdMemberTask) (decision.Decision, error) {
	if hasGivenUp(t) {
		return e.lastDecision(), nil
	}
	c, view, err := e.observe(ctx, t)
	if err != nil {
		return decision.Decision{}, observeError{err}
	}
	e.c, e.view, e.hurry = c, view, true
	return engine.Decide(view), nil
}

func (e *localEngine) action(name step.Name) (action, bool) {
	return e.actions()[name], name.Records() || slices.Contains(localSteps, name)
}

func (e *localEngine) conclude(_ context.Context, d decision.Decision) (v1alpha1.TaskPhase, error) {
	return finalPhase(d), nil
}

// removalEngine carries out the decisions of package removal.
type removalEngine struct {
	*pass
	source Removal
	calls  *etcdActuator
	list   view.Membership
}

func (e *removalEngine) decide(ctx context.Context, t *v1alpha1.EtcdMemberTask) (decision.Decision, error) {
	if hasGivenUp(t) {
		return e.lastDecision(), nil
	}
	facts, err := e.source.Facts(ctx, t)
	if err != nil {
		return decision.Decision{}, observeError{err}
	}
	e.c, e.list = facts.Cluster, facts.View.Membership
	return removal.Decide(t, facts), nil
}

func (e *removalEngine) unverifiable() string { return e.list.Why }

func (e *removalEngine) action(name step.Name) (action, bool) {
	do, ok := map[step.Name]action{
		removal.SaveSnapshot: {execute: func(ctx context.Context, _ step.Step) error { e.source.SaveSnapshot(ctx, e.c); return nil }},
		step.RemoveMember:    {execute: e.remove},
	}[name]
	return do, ok
}

// remove checks quorum again, and then removes the member. The observation has waited for the dead member, so the responses of the other
// members are several seconds old.
func (e *removalEngine) remove(ctx context.Context, step step.Step) error {
	err := e.calls.onMember(ctx, e.c, e.list.Leader, func(leader *etcd.Client) error {
		_, err := leader.LinearizableRead(ctx)
		return err
	})
	if err != nil {
		return err
	}
	return e.calls.removeMember(ctx, e.c, e.list.Leader, step.UID)
}

func (e *removalEngine) conclude(_ context.Context, d decision.Decision) (v1alpha1.TaskPhase, error) {
	if st := &e.t.Status; d.Kind == decision.KindDone && st.StartedAt != nil {
		m := &st.Members[0]
		m.Phase, m.OldID = v1alpha1.TaskMemberDone, v1alpha1.EtcdID(e.t.Spec.Members[0].UID)
		m.StartedAt, m.FinishedAt = st.StartedAt, &metav1.Time{Time: e.now()}
	}
	return finalPhase(d), nil
}
