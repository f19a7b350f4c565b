package agent

import (
	"strconv"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcdmember/kubectl-etcdmember/internal/member/action"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// TestActionOfTheController checks that the agent neither answers an action that needs a task, nor replaces the controller's answer.
func TestActionOfTheController(t *testing.T) {
	for _, kind := range []v1alpha1.MemberActionType{v1alpha1.MemberActionArchive, v1alpha1.MemberActionDefragment, v1alpha1.MemberActionRollVolume} {
		k, _ := newTestSupervisor(t, &clusterAPI{}, nil)
		own := &v1alpha1.MemberActionStatus{ID: "own", Type: v1alpha1.MemberActionVerify, State: v1alpha1.OutcomeSucceeded}
		k.core.amend(time.Now(), func(s *v1alpha1.EtcdMemberStatus) { s.Action = own })
		asked := &v1alpha1.MemberAction{ID: "a", Type: kind}
		running := &v1alpha1.MemberActionStatus{ID: "a", Type: kind, State: v1alpha1.OutcomeInProgress}
		finished := &v1alpha1.MemberActionStatus{ID: "a", Type: kind, State: v1alpha1.OutcomeFailed}
		for i, step := range []struct {
			name            string
			asked           *v1alpha1.MemberAction
			published, want *v1alpha1.MemberActionStatus
		}{
			{"requested", asked, own, nil},
			{"running", asked, running, nil},
			{"finished", asked, finished, finished},
			{"removed", nil, finished, nil},
		} {
			k.core.setObject(edm(func(m *v1alpha1.EtcdMember) {
				m.ResourceVersion, m.Spec.Action, m.Status.Action = strconv.Itoa(i+2), step.asked, step.published
			}), time.Now())
			k.actor.whileRunning(t.Context())
			status := k.core.status(time.Now())
			if d := cmp.Diff(step.want, status.Action); d != "" {
				t.Errorf("%s %s: status.action (-want +got):\n%s", kind, step.name, d)
			}
			seen := status.DeepCopy()
			seen.Action = step.published
			if why := significantChange(status, seen); why != "" && step.published != own {
				t.Errorf("%s %s: the agent publishes again because of %s", kind, step.name, why)
			}
		}
	}
}

// TestActionThatWaitedForTheAgent checks that the controller's answer neither starts a Hold nor ends it. Only the deadline decides.
func TestActionThatWaitedForTheAgent(t *testing.T) {
	for deadline, wantHeld := range map[time.Duration]bool{time.Hour: true, -time.Hour: false} {
		k, _ := newTestSupervisor(t, &clusterAPI{}, nil)
		asked := &v1alpha1.MemberAction{ID: "a", Type: v1alpha1.MemberActionHold, NotAfter: &metav1.Time{Time: time.Now().Add(deadline)}}
		k.core.setObject(edm(func(m *v1alpha1.EtcdMember) {
			m.UID, m.Spec.Action = "first-seen", asked
			m.Status.Action = action.InProgress(action.ReasonWaitingForAgent, "").Status(asked, nil, time.Now())
		}), time.Now())
		if got := k.actor.isHoldInForce(asked); got != wantHeld {
			t.Errorf("with a deadline in %s, the Hold is in force: %t", deadline, got)
		}
	}
}
