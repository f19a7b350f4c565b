// Package action has the code that the agent and the controller share to handle the actions of an EtcdMember.
package action

import (
	"context"
	"errors"
	"fmt"
	"strconv"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcdmember/kubectl-etcdmember/internal/etcd"
	"github.com/etcdmember/kubectl-etcdmember/internal/member/lifecycle"
	"github.com/etcdmember/kubectl-etcdmember/internal/util/sleep"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// Reasons of status.action.
const (
	ReasonExpired      = "Expired"
	ReasonNotSupported = "NotSupported"
	ReasonHeld         = "Held"
	ReasonHolding      = "StoppingEtcd"
	ReasonBegun        = "Begun"
	ReasonNotRunning   = "NotRunning"
	ReasonNotAnswering = "NotAnswering"
	ReasonNotLeading   = "NotLeading"
	ReasonSteppedDown  = "SteppedDown"
	ReasonNoCandidate  = "NoCandidate"
	ReasonFailed       = "Failed"
	ReasonVerified     = "Verified"

	// The controller publishes these reasons while nothing has started the action.
	ReasonQueued          = "Queued"
	ReasonWaitingForAgent = "WaitingForAgent"

	// These reasons are only for actions that run a task. Such an action also reports the reasons of its task.
	ReasonArchived          = "Archived"
	ReasonDefragmented      = "Defragmented"
	ReasonRolled            = "Rolled"
	ReasonOtherMemberFailed = "OtherMemberFailed"
	ReasonOvertaken         = "Overtaken"
	ReasonSkipped           = "Skipped"
	ReasonWithdrawn         = "Withdrawn"
	ReasonNotInstalled      = "NotInstalled"
	ReasonUnchecked         = "StoredBeforePolicy"
)

// NeedsTask reports whether an EtcdMemberTask carries out actions of this type. Only the controller handles such actions, even if the
// member has an agent.
func NeedsTask(t v1alpha1.MemberActionType) bool {
	return t == v1alpha1.MemberActionArchive || t == v1alpha1.MemberActionDefragment || t == v1alpha1.MemberActionRollVolume
}

// AwaitsTask reports whether a member has an unfinished action that needs a task.
func AwaitsTask(m *v1alpha1.EtcdMember) bool {
	return m.Spec.Action != nil && NeedsTask(m.Spec.Action.Type) && !Finished(m.Spec.Action, m.Status.Action)
}

// AwaitsArchive reports whether a member has an unfinished Archive action.
func AwaitsArchive(m *v1alpha1.EtcdMember) bool {
	return AwaitsTask(m) && m.Spec.Action.Type == v1alpha1.MemberActionArchive
}

// Result is the progress or outcome of an action.
type Result struct {
	State           v1alpha1.Outcome
	Reason, Message string
	// Hash is the result of Verify. It is nil if no hash was computed.
	Hash *etcd.Hash
	// Task is the name of the action's EtcdMemberTask, and Location is where the task has kept the data. Both may be empty.
	Task, Location string
	// Progress is the state of that task. It is nil if the action has no unfinished task.
	Progress *v1alpha1.MemberActionProgress
}

// InProgress is the result of an action that has not finished.
func InProgress(reason, message string) Result {
	return Result{State: v1alpha1.OutcomeInProgress, Reason: reason, Message: message}
}

// Succeeded is the result of an action that is done.
func Succeeded(reason, message string) Result {
	return Result{State: v1alpha1.OutcomeSucceeded, Reason: reason, Message: message}
}

// Failed is the result of an action that has failed and is not retried.
func Failed(reason, message string) Result {
	return Result{State: v1alpha1.OutcomeFailed, Reason: reason, Message: message}
}

// Status converts the result to status.action. last is the current status.action, which may belong to an earlier action.
func (r Result) Status(asked *v1alpha1.MemberAction, last *v1alpha1.MemberActionStatus, at time.Time) *v1alpha1.MemberActionStatus {
	now := metav1.NewTime(at.UTC().Truncate(time.Second))
	s := &v1alpha1.MemberActionStatus{ID: asked.ID, Type: asked.Type, State: r.State, Reason: r.Reason, Message: lifecycle.Clip(r.Message), StartedAt: &now}
	s.Task, s.Location = r.Task, lifecycle.Clip(r.Location)
	if s.Progress = r.Progress.DeepCopy(); s.Progress != nil {
		s.Progress.Message = lifecycle.Clip(s.Progress.Message)
	}
	if last != nil && last.ID == asked.ID && last.StartedAt != nil {
		s.StartedAt = last.StartedAt
	}
	if r.State != v1alpha1.OutcomeInProgress {
		s.FinishedAt = &now
	}
	if h := r.Hash; h != nil {
		s.Hash, s.Revision, s.CompactRevision = strconv.FormatUint(uint64(h.Hash), 16), h.HashRevision, &h.CompactRevision
	}
	return s
}

// Finished reports whether last is the final status of the requested action.
func Finished(asked *v1alpha1.MemberAction, last *v1alpha1.MemberActionStatus) bool {
	return last != nil && last.ID == asked.ID && last.State != v1alpha1.OutcomeInProgress
}

// IsWaiting reports whether a status only says that nothing has started the action yet. It returns false for nil.
func IsWaiting(s *v1alpha1.MemberActionStatus) bool {
	return s != nil && s.State == v1alpha1.OutcomeInProgress && (s.Reason == ReasonQueued || s.Reason == ReasonWaitingForAgent)
}

// HasBegun reports whether last shows that the requested action has started or finished.
func HasBegun(asked *v1alpha1.MemberAction, last *v1alpha1.MemberActionStatus) bool {
	return last != nil && last.ID == asked.ID && !IsWaiting(last)
}

// Expired reports whether the deadline for starting an action has passed, and if so, returns the failed result.
func Expired(asked *v1alpha1.MemberAction, now time.Time) (Result, bool) {
	if asked.NotAfter == nil || !now.After(asked.NotAfter.Time) {
		return Result{}, false
	}
	return Failed(ReasonExpired, "not started before its deadline, "+asked.NotAfter.UTC().Format(time.RFC3339)), true
}

// StatusOf queries the status of another member.
type StatusOf func(context.Context, etcd.Member) (*etcd.Status, error)

// StepDown hands leadership to a voter that has caught up, if the member leads.
func StepDown(ctx context.Context, member *etcd.Client, asked *v1alpha1.MemberAction, statusOf StatusOf) Result {
	ctx, cancel := context.WithTimeout(ctx, 30*time.Second)
	defer cancel()
	to := ""
	if asked.StepDown != nil {
		to = asked.StepDown.To
	}
	var err error
	for failures := range 5 {
		if failures > 0 && !pause(ctx) {
			break
		}
		var own *etcd.Status
		if own, err = member.Status(ctx); err != nil {
			continue
		}
		if !own.IsLeader() {
			message := "the member is not the leader"
			if own.Leader != 0 {
				message += ", " + own.Leader.String() + " is"
			}
			if failures > 0 {
				return Succeeded(ReasonSteppedDown, message)
			}
			return Succeeded(ReasonNotLeading, message)
		}
		var next etcd.Member
		if next, err = candidate(ctx, member, own, to, statusOf); err != nil {
			continue
		}
		if err = member.MoveLeader(ctx, next.ID); err == nil {
			return Succeeded(ReasonSteppedDown, fmt.Sprintf("leadership moved to %s (%s)", next.Name, next.ID))
		}
	}
	if errors.Is(err, errNoCandidate) {
		return Failed(ReasonNoCandidate, err.Error())
	}
	return Failed(ReasonFailed, err.Error())
}

// pause waits a second. It returns false if the context ends first.
func pause(ctx context.Context) bool {
	return sleep.For(ctx, time.Second)
}

var errNoCandidate = errors.New("no other voter has caught up")

// candidate chooses the new leader, which is the requested voter or otherwise the voter that has applied the most entries. The candidate
// must have applied everything that this member had committed before the query, because a lagging leader would delay all clients.
func candidate(ctx context.Context, member *etcd.Client, own *etcd.Status, to string, statusOf StatusOf) (etcd.Member, error) {
	_, members, err := member.MemberList(ctx, etcd.Linearizable)
	if err != nil {
		return etcd.Member{}, err
	}
	var (
		best    etcd.Member
		applied uint64
		why     []error
		found   bool
	)
	for _, m := range members {
		if m.ID == own.MemberID || m.Learner || (to != "" && m.Name != to) {
			continue
		}
		found = true
		s, err := statusOf(ctx, m)
		if err != nil {
			why = append(why, err)
		} else if s.MemberID == m.ID && s.RaftAppliedIndex >= own.RaftIndex && s.RaftAppliedIndex > applied {
			best, applied = m, s.RaftAppliedIndex
		}
	}
	switch {
	case applied > 0:
		return best, nil
	case to != "" && !found:
		return etcd.Member{}, fmt.Errorf("%w: %s is not another voter of the cluster", errNoCandidate, to)
	default:
		return etcd.Member{}, errors.Join(append([]error{errNoCandidate}, why...)...)
	}
}

// ClusterOf returns the cluster of an EtcdMember.
func ClusterOf(m *v1alpha1.EtcdMember) model.Key {
	return model.Key{Namespace: m.Namespace, Kind: model.Kind(m.Spec.ClusterRef.Kind), Name: m.Spec.ClusterRef.Name}
}
