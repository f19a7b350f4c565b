package e2e

import (
	"context"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/member/lifecycle"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/dynamic"

	etcdclient "github.com/etcdmember/kubectl-etcdmember/internal/etcd"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/test/history"
)

// ReadyCondition returns the Ready condition as "STATUS/REASON", or "none" if the condition is missing.
func ReadyCondition(m *v1alpha1.EtcdMember) string {
	c := meta.FindStatusCondition(m.Status.Conditions, v1alpha1.ConditionReady)
	if c == nil {
		return "none"
	}
	return string(c.Status) + "/" + c.Reason
}

// Members are the EtcdMembers of one cluster whose etcds are run by agents, wherever these run.
type Members struct {
	Client    dynamic.Interface
	Namespace string
}

// Get reads an EtcdMember. Transitions that are not legal are an error.
func (k Members) Get(ctx context.Context, name string) (*v1alpha1.EtcdMember, error) {
	u, err := k.Client.Resource(v1alpha1.EtcdMemberResource).Namespace(k.Namespace).Get(ctx, name, metav1.GetOptions{})
	if err != nil {
		return nil, err
	}
	m := &v1alpha1.EtcdMember{}
	if err := runtime.DefaultUnstructuredConverter.FromUnstructured(u.Object, m); err != nil {
		return nil, err
	}
	return m, lifecycle.Check(m.Status.Transitions)
}

// StageOf is a transition's stage with its reason.
func StageOf(t v1alpha1.Transition) string {
	s := string(t.State)
	if t.SubState != "" {
		s += "/" + string(t.SubState)
	}
	return s + ":" + t.Reason
}

// StagesOf are the stages of a member's transitions, in order.
func StagesOf(m *v1alpha1.EtcdMember) []string {
	var all []string
	for _, t := range m.Status.Transitions {
		all = append(all, StageOf(t))
	}
	return all
}

func ReadyMessage(m *v1alpha1.EtcdMember) string {
	if c := meta.FindStatusCondition(m.Status.Conditions, v1alpha1.ConditionReady); c != nil {
		return c.Message
	}
	return "never published"
}

// WantServing waits until all of these members serve, with one leader and one cluster ID, and returns their objects.
func (k Members) WantServing(t *testing.T, within time.Duration, what string, names ...string) []*v1alpha1.EtcdMember {
	t.Helper()
	var objects []*v1alpha1.EtcdMember
	WaitFor(t, within, what, func(ctx context.Context) error {
		objects = nil
		ids := map[v1alpha1.EtcdID]bool{}
		leaders := 0
		for _, name := range names {
			m, err := k.Get(ctx, name)
			if err != nil {
				return err
			}
			if ready := ReadyCondition(m); ready != "True/Serving" {
				return fmt.Errorf("%s is %s %s: %s %v", m.Name, m.Status.State, m.Status.SubState, ReadyMessage(m), StagesOf(m))
			}
			if m.Status.SubState == v1alpha1.SubStateLeader {
				leaders++
			}
			ids[m.Status.ClusterID] = true
			objects = append(objects, m)
		}
		if leaders != 1 || len(ids) != 1 {
			return fmt.Errorf("%d leaders, cluster IDs %v", leaders, ids)
		}
		return nil
	})
	return objects
}

// WantWaiting waits until the member reports waiting with the given reason and message.
func (k Members) WantWaiting(t *testing.T, name, reason, message string) *v1alpha1.EtcdMember {
	t.Helper()
	var object *v1alpha1.EtcdMember
	WaitFor(t, Settled, name+" waits: "+reason, func(ctx context.Context) error {
		m, err := k.Get(ctx, name)
		if err != nil {
			return err
		}
		object = m
		n := len(m.Status.Transitions)
		if n == 0 || m.Status.Transitions[n-1].Reason != reason || ReadyCondition(m) != "False/NotStarted" || !strings.Contains(ReadyMessage(m), message) {
			return fmt.Errorf("it is %s: %s %v", ReadyCondition(m), ReadyMessage(m), StagesOf(m))
		}
		return nil
	})
	return object
}

// WantRestored waits until a member's status reports a successful restoration from the leader.
func (k Members) WantRestored(t *testing.T, name string) {
	t.Helper()
	WaitFor(t, Settled, "the restoration of "+name+" has ended", func(ctx context.Context) error {
		m, err := k.Get(ctx, name)
		if err != nil {
			return err
		}
		if r := m.Status.LastRestoration; r == nil || r.Type != v1alpha1.RestorationFromLeader || r.Status != v1alpha1.OutcomeSucceeded {
			return fmt.Errorf("lastRestoration is %+v", r)
		}
		return nil
	})
}

// Act sets a member's spec.action.
func (k Members) Act(t *testing.T, name, action string) {
	t.Helper()
	k.Patch(t, name, `{"spec":{"action":`+action+`}}`)
}

func (k Members) Patch(t *testing.T, name, patch string) {
	t.Helper()
	if _, err := k.Client.Resource(v1alpha1.EtcdMemberResource).Namespace(k.Namespace).Patch(t.Context(), name, types.MergePatchType, []byte(patch), metav1.PatchOptions{}); err != nil {
		t.Fatal(err)
	}
}

// WantAction waits for the result of an action.
func (k Members) WantAction(t *testing.T, name, id string, state v1alpha1.Outcome, reason string) *v1alpha1.MemberActionStatus {
	t.Helper()
	var answer *v1alpha1.MemberActionStatus
	WaitFor(t, Settled, fmt.Sprintf("action %s of %s is %s/%s", id, name, state, reason), func(ctx context.Context) error {
		m, err := k.Get(ctx, name)
		if err != nil {
			return err
		}
		answer = m.Status.Action
		if answer == nil || answer.ID != id || answer.State != state || answer.Reason != reason {
			return fmt.Errorf("it is %+v", answer)
		}
		return nil
	})
	return answer
}

// WantEqualHashes waits until all members have the same keys at one revision.
func WantEqualHashes(t *testing.T, members map[string]*etcdclient.Client) {
	t.Helper()
	ctx, cancel := context.WithTimeout(t.Context(), 30*time.Second)
	defer cancel()
	if err := history.EqualHashes(ctx, members); err != nil {
		t.Fatal(err)
	}
}
