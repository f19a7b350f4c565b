package executor

import (
	"context"
	"errors"
	"testing"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/etcdmember/kubectl-etcdmember/internal/api/task"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

func TestQueuedTaskDoesNotExpire(t *testing.T) {
	created := time.Now().Add(-5 * time.Hour)
	k := &v1alpha1.EtcdMemberTask{}
	k.CreationTimestamp.Time, k.Spec.NotAfter = created, &metav1.Time{Time: created.Add(10 * time.Minute)}
	p := &pass{Executor: &Executor{now: time.Now}, t: k}
	k.Status.Phase, k.Status.Reason = v1alpha1.TaskPending, v1alpha1.TaskReasonQueued
	if p.setConditions(); !task.NotAfter(k).IsZero() || task.Stalled(k) != "" {
		t.Errorf("in the queue it must start by %s: %v", task.NotAfter(k), k.Status.Conditions)
	}
	k.Status.Reason = v1alpha1.TaskReasonMemberUnhealthy
	if p.setConditions(); time.Until(task.NotAfter(k)).Round(time.Minute) != 10*time.Minute || task.Stalled(k) != "" {
		t.Errorf("after the queue it must start by %s: %v", task.NotAfter(k), k.Status.Conditions)
	}
}

func TestWaits(t *testing.T) {
	key, began := types.NamespacedName{Name: "task"}, time.Now()
	for _, c := range []struct {
		phase   v1alpha1.TaskPhase
		reason  string
		started bool
		// keeps is how long it keeps its pace at least, and slowest is the pace after three minutes.
		keeps, slowest time.Duration
	}{
		{v1alpha1.TaskPending, v1alpha1.TaskReasonMemberUnhealthy, false, 2 * time.Second, longestInterval},
		{v1alpha1.TaskPaused, v1alpha1.TaskReasonPaused, true, 0, longestInterval},
		{v1alpha1.TaskWaiting, v1alpha1.TaskReasonRejoining, true, time.Minute, longestInterval},
		{v1alpha1.TaskWaiting, v1alpha1.TaskReasonSoaking, true, time.Hour, time.Second},
		{v1alpha1.TaskRunning, "EvictPod", true, time.Hour, time.Second},
	} {
		var w Waits
		k := &v1alpha1.EtcdMemberTask{Status: v1alpha1.EtcdMemberTaskStatus{Phase: c.phase, Reason: c.reason}}
		if c.started {
			k.Status.StartedAt = &metav1.Time{Time: began}
		}
		after := func(d time.Duration) time.Duration { return w.Stretch(key, k, time.Second, began.Add(d)) }
		if first, kept, slowest := after(0), after(c.keeps), after(3*time.Minute); first != time.Second || kept != time.Second || slowest != c.slowest {
			t.Errorf("%s: %s at first, %s after %s, and then %s", c.reason, first, kept, c.keeps, slowest)
		}
		if woken := w.Wake(key); woken != (c.slowest > time.Second) || after(4*time.Minute) != time.Second {
			t.Errorf("%s: a change of its cluster wakes it: %t", c.reason, woken)
		}
	}
}

// versionedStore has one task, and refuses a status that is based on another version of it.
type versionedStore struct {
	Store
	stored *v1alpha1.EtcdMemberTask
}

func (s *versionedStore) Task(context.Context, string, string) (*v1alpha1.EtcdMemberTask, error) {
	return s.stored.DeepCopy(), nil
}

func (s *versionedStore) SaveStatus(_ context.Context, t *v1alpha1.EtcdMemberTask) (*v1alpha1.EtcdMemberTask, error) {
	if t.ResourceVersion != s.stored.ResourceVersion {
		return nil, apierrors.NewConflict(v1alpha1.EtcdMemberTaskResource.GroupResource(), t.Name, errors.New("it was changed"))
	}
	return t, nil
}

// TestSavedBesideCampaign checks that other programs' labels and annotations do not void a pass, and that any other change of the task does.
func TestSavedBesideCampaign(t *testing.T) {
	for name, c := range map[string]struct {
		change    func(*v1alpha1.EtcdMemberTask)
		conflicts bool
	}{
		"a campaign's lock is renewed": {func(*v1alpha1.EtcdMemberTask) {}, false},
		"a campaign has come and gone": {func(k *v1alpha1.EtcdMemberTask) { k.Annotations = nil }, false},
		"a label":                      {func(k *v1alpha1.EtcdMemberTask) { k.Annotations, k.Labels = nil, map[string]string{"ticket": "7"} }, false},
		"the held PVCs":                {func(k *v1alpha1.EtcdMemberTask) { k.Annotations[v1alpha1.AnnotationHeldClaims] = "data-main-0" }, true},
		"spec":                         {func(k *v1alpha1.EtcdMemberTask) { k.Generation++ }, true},
		"status":                       {func(k *v1alpha1.EtcdMemberTask) { k.Status.Step = "of another executor" }, true},
		"delete":                       {func(k *v1alpha1.EtcdMemberTask) { k.DeletionTimestamp = new(metav1.Now()) }, true},
	} {
		read := &v1alpha1.EtcdMemberTask{}
		store := &versionedStore{stored: read.DeepCopy()}
		store.stored.ResourceVersion, store.stored.Annotations = "2", map[string]string{v1alpha1.AnnotationCampaignRunner: "renewed"}
		c.change(store.stored)
		p := &pass{Executor: &Executor{store: store, now: time.Now}, t: read, stored: read.DeepCopy()}
		if err := p.save(t.Context(), v1alpha1.TaskRunning, "", "", ""); apierrors.IsConflict(err) != c.conflicts {
			t.Errorf("changed %q: %v", name, err)
		}
	}
}
