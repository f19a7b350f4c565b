package agent

import (
	"context"
	"fmt"
	"slices"
	"sync"
	"time"

	"github.com/go-logr/logr"

	"github.com/etcdmember/kubectl-etcdmember/internal/data/datadir"
	"github.com/etcdmember/kubectl-etcdmember/internal/etcd"
	"github.com/etcdmember/kubectl-etcdmember/internal/member/action"
	"github.com/etcdmember/kubectl-etcdmember/internal/member/compare"
	"github.com/etcdmember/kubectl-etcdmember/internal/util/sleep"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// actor carries out spec.action once for each ID, and reports the result in status.action. Every action can be repeated safely, so an
// action that a restart interrupts starts again.
type actor struct {
	core   *core
	etcd   *etcd.Client
	finder *finder
	log    logr.Logger
	// publish is signalled when there is something to publish.
	publish chan<- struct{}
	// remember writes the action's status to the volume. It is nil in sidecar mode, where the agent does not write to the volume.
	remember func(*v1alpha1.MemberActionStatus) error
	// paths locates the data. It is nil if another program runs etcd.
	paths *datadir.Paths

	mu sync.Mutex
}

// next returns the requested action if that action is unfinished and may run now, and nil otherwise. Actions that need a task are left to
// the controller.
func (a *actor) next() *v1alpha1.MemberAction {
	object, _ := a.core.seen()
	if object == nil || object.Spec.Action == nil || action.NeedsTask(object.Spec.Action.Type) {
		return nil
	}
	asked := object.Spec.Action
	if action.Finished(asked, a.core.facts().Action) || !a.tryBegin(asked) {
		return nil
	}
	return asked
}

// isHoldInForce reports whether a hold is in force. That is the case if the hold has started and not failed, or if it is new and its deadline
// has not passed.
func (a *actor) isHoldInForce(asked *v1alpha1.MemberAction) bool {
	last := a.core.facts().Action
	if last != nil && last.ID == asked.ID {
		return last.State != v1alpha1.OutcomeFailed
	}
	_, expired := action.Expired(asked, time.Now())
	return !expired
}

// publishResult publishes the progress or result of the action.
func (a *actor) publishResult(asked *v1alpha1.MemberAction, result action.Result) {
	status := result.Status(asked, a.core.facts().Action, time.Now())
	if a.remember != nil {
		if err := a.remember(status); err != nil {
			a.log.Error(err, "Recording the status of an action on the volume")
		}
	}
	a.core.amend(time.Now(), func(s *v1alpha1.EtcdMemberStatus) { s.Action = status })
	signal(a.publish)
	a.log.Info("Action", "id", asked.ID, "type", asked.Type, "state", result.State, "reason", result.Reason, "message", result.Message)
}

// supported are the actions that this agent carries out.
var supported = []v1alpha1.MemberActionType{v1alpha1.MemberActionHold, v1alpha1.MemberActionVerify, v1alpha1.MemberActionStepDown}

// tryBegin reports whether the action may run now. An action that can never run is reported as failed.
func (a *actor) tryBegin(asked *v1alpha1.MemberAction) bool {
	last := a.core.facts().Action
	begun := last != nil && last.ID == asked.ID
	late, expired := action.Expired(asked, time.Now())
	switch {
	case !begun && expired:
		a.publishResult(asked, late)
		return false
	case asked.Type == v1alpha1.MemberActionHold && a.paths == nil:
		a.publishResult(asked, action.Failed(action.ReasonNotSupported, "this agent runs in sidecar mode and does not start etcd, so the agent cannot hold the member"))
		return false
	case !slices.Contains(supported, asked.Type): // The type may also come from a newer API.
		a.publishResult(asked, action.Failed(action.ReasonNotSupported, fmt.Sprintf("this version of the agent does not support %s", asked.Type)))
		return false
	}
	if !begun {
		a.publishResult(asked, action.Result{State: v1alpha1.OutcomeInProgress, Reason: action.ReasonBegun})
	}
	return true
}

// whileStopped carries out an action for which etcd need not run.
func (a *actor) whileStopped(ctx context.Context) {
	a.mu.Lock()
	defer a.mu.Unlock()
	asked := a.next()
	if asked == nil {
		return
	}
	switch asked.Type {
	case v1alpha1.MemberActionHold:
		a.publishResult(asked, action.Succeeded(action.ReasonHeld, "etcd is stopped, and does not start until spec.action is removed"))
	case v1alpha1.MemberActionStepDown:
		a.publishResult(asked, action.Succeeded(action.ReasonNotRunning, "etcd is stopped, so this member is not the leader"))
	case v1alpha1.MemberActionVerify:
		a.verifyStopped(ctx, asked)
	default: // next returns supported actions only.
	}
}

// whileRunning carries out an action for which etcd must run. The supervisor carries out a hold.
func (a *actor) whileRunning(ctx context.Context) {
	a.mu.Lock()
	defer a.mu.Unlock()
	asked := a.next()
	if asked == nil {
		return
	}
	var result action.Result
	switch asked.Type {
	case v1alpha1.MemberActionStepDown:
		result = action.StepDown(ctx, a.etcd, asked, a.statusOf)
	case v1alpha1.MemberActionVerify:
		result = compare.VerifyRunning(ctx, a.etcd, a.ownSpace())
	default:
		return // The other actions do not apply to a running etcd.
	}
	if result.State == v1alpha1.OutcomeFailed && a.isEnding(ctx) {
		return // The action will start again.
	}
	a.publishResult(asked, result)
}

// isEnding reports whether etcd or the agent is shutting down, in which case a failed call says nothing about the member. It waits a
// second, because a connection breaks before the process exits.
func (a *actor) isEnding(ctx context.Context) bool {
	return a.core.isDown() || !sleep.For(ctx, time.Second) || a.core.isDown()
}

// ownSpace returns the free space on this member's volume, which hashing must not use up.
func (a *actor) ownSpace() compare.Space {
	if _, available := a.core.space(); available >= 0 {
		return compare.Space{Free: map[string]int64{string(a.core.facts().ID): available}}
	}
	return compare.Space{}
}
