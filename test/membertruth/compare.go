package membertruth

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// facts holds the real state of one member, for comparison with the EtcdMember.
type facts struct {
	identity
	changes []change
	// began is when the witness started. What the EtcdMember says about earlier times is not checked.
	began time.Time
	claim *corev1.PersistentVolumeClaim
	// lastRestore is the last restore task that has written data, or nil if there is none.
	lastRestore *v1alpha1.EtcdMemberTask
	lostWrites  int
	events      []corev1.Event
}

// Compare returns an error that lists the wrong values in the EtcdMembers. Retry until the result is nil, because a status is published
// with a delay. All members must serve intact data. lostWrites is how many acknowledged writes the cluster is known to lack. A cluster
// without EtcdMembers passes.
func (w *Witness) Compare(ctx context.Context, lostWrites int) error {
	var published v1alpha1.EtcdMemberList
	var tasks v1alpha1.EtcdMemberTaskList
	events, err := w.client.CoreV1().Events(w.namespace).List(ctx, metav1.ListOptions{FieldSelector: "involvedObject.kind=EtcdMember"})
	if err := errors.Join(err, w.list(ctx, "etcdmembers", &published), w.list(ctx, "etcdmembertasks", &tasks)); err != nil {
		return err
	}
	var errs []error
	for _, m := range w.members {
		i := slices.IndexFunc(published.Items, func(e v1alpha1.EtcdMember) bool { return e.Name == m.Name })
		if i < 0 {
			if len(published.Items) > 0 {
				errs = append(errs, fmt.Errorf("%s has no EtcdMember", m.Name))
			}
			continue
		}
		f := facts{began: w.began, lastRestore: lastRestore(tasks.Items), lostWrites: lostWrites}
		f.events = slices.DeleteFunc(slices.Clone(events.Items), func(e corev1.Event) bool { return e.InvolvedObject.Name != m.Name })
		if f.identity, f.changes, err = m.query(ctx); err != nil {
			return err
		}
		if f.claim, err = w.client.CoreV1().PersistentVolumeClaims(w.namespace).Get(ctx, m.Claim, metav1.GetOptions{}); err != nil {
			return err
		}
		if err := f.compare(&published.Items[i]); err != nil {
			errs = append(errs, fmt.Errorf("EtcdMember %s: %w", m.Name, err))
		}
	}
	return errors.Join(errs...)
}

func (w *Witness) list(ctx context.Context, resource string, into any) error {
	path := "/apis/" + v1alpha1.GroupVersion.String() + "/namespaces/" + w.namespace + "/" + resource
	text, err := w.client.CoreV1().RESTClient().Get().AbsPath(path).SetHeader("Accept", "application/json").DoRaw(ctx)
	if err != nil {
		return fmt.Errorf("listing %s: %w", resource, err)
	}
	return json.Unmarshal(text, into)
}

func lastRestore(tasks []v1alpha1.EtcdMemberTask) (last *v1alpha1.EtcdMemberTask) {
	for i := range tasks {
		t := &tasks[i]
		if r := t.Status.Restore; r != nil && r.Made != nil && (last == nil || last.CreationTimestamp.Before(&t.CreationTimestamp)) {
			last = t
		}
	}
	return last
}

func (f *facts) compare(m *v1alpha1.EtcdMember) error {
	s := &m.Status
	return errors.Join(f.compareIdentity(s), compareCorruption(s), f.compareVolume(s), f.compareRestoration(m), f.compareTransitions(m), f.compareEvents())
}

// count returns how often the member's data has changed in one of these ways, at or after a time.
func (f *facts) count(since time.Time, kinds ...changeKind) (n int) {
	for _, c := range f.changes {
		if slices.Contains(kinds, c.kind) && !c.at.Before(since) {
			n++
		}
	}
	return n
}

func (f *facts) compareIdentity(s *v1alpha1.EtcdMemberStatus) error {
	role := v1alpha1.SubStateFollower
	if f.isLeader {
		role = v1alpha1.SubStateLeader
	}
	const format = "%s/%s with ID %s in cluster %s"
	got, want := fmt.Sprintf(format, s.State, s.SubState, s.ID, s.ClusterID), fmt.Sprintf(format, v1alpha1.StateStarted, role, f.id, f.cluster)
	if got != want {
		return fmt.Errorf("the status says %s, and the member is %s", got, want)
	}
	return nil
}

func compareCorruption(s *v1alpha1.EtcdMemberStatus) error {
	if c := meta.FindStatusCondition(s.Conditions, v1alpha1.ConditionDataCorrupt); c != nil && c.Status == metav1.ConditionTrue {
		return fmt.Errorf("the data is intact, and DataCorrupt says: %s", c.Message)
	}
	if c := s.LastComparison; c != nil && c.Result != v1alpha1.ComparisonEqual {
		return fmt.Errorf("the data is intact, and lastComparison is %+v", c)
	}
	return nil
}

func (f *facts) compareVolume(s *v1alpha1.EtcdMemberStatus) error {
	v := s.Volume
	switch {
	case v == nil:
		return errors.New("the status has no volume")
	case (v.ReadOnly != nil && *v.ReadOnly) || meta.IsStatusConditionTrue(s.Conditions, v1alpha1.ConditionDataVolumeReadOnly):
		return errors.New("the status says that the volume is read-only")
	case v.Claim == "" && s.Observation == nil:
		return nil // An agent may lack the permission to read its PVC.
	case v.Claim != f.claim.Name || string(v.ClaimUID) != string(f.claim.UID) || v.Volume != f.claim.Spec.VolumeName:
		return fmt.Errorf("the status has volume %s of PVC %s, and the member uses volume %s of PVC %s", v.Volume, v.ClaimUID, f.claim.Spec.VolumeName, f.claim.UID)
	}
	return nil
}

func (f *facts) compareRestoration(m *v1alpha1.EtcdMember) error {
	r := m.Status.LastRestoration
	if len(f.changes) == 0 {
		if r != nil && r.StartTime != nil && r.StartTime.After(f.began) {
			return fmt.Errorf("the member has kept its data, and lastRestoration is %+v", r)
		}
		return nil
	}
	switch last := f.changes[len(f.changes)-1]; {
	case last.kind == unexplained:
	case last.kind == rejoined && r == nil && m.CreationTimestamp.After(last.at):
		// The EtcdMember that knew of the rejoin was deleted by a hibernation.
	case r == nil || r.Status != v1alpha1.OutcomeSucceeded:
		return fmt.Errorf("the member got other data at %s, and lastRestoration is %+v", last.at.Format(time.TimeOnly), r)
	case last.kind == rejoined && (r.Type != v1alpha1.RestorationFromLeader || isTrue(r.WritesMayBeLost)):
		return fmt.Errorf("the member has last copied the leader's data, and lastRestoration is %+v", r)
	case last.kind == restored:
		return f.compareLoss(r)
	}
	return nil
}

func (f *facts) compareLoss(r *v1alpha1.Restoration) error {
	t := f.lastRestore
	if t == nil || t.Status.Restore.Statement == nil {
		return errors.New("the cluster was restored, and no task has a statement")
	}
	if r.Reason != v1alpha1.ReasonRestoredByTask || !r.StartTime.Equal(t.Status.StartedAt) {
		return fmt.Errorf("task %s has restored the member, and lastRestoration is %+v", t.Name, r)
	}
	loss, mayBeLost, lost := t.Status.Restore.Statement.Loss, isTrue(r.WritesMayBeLost), isTrue(r.WritesLost)
	// After several restores, the witness does not know which one has lost the writes.
	hidesLoss := f.lostWrites > 0 && f.count(f.began, restored) == 1 && !mayBeLost
	if hidesLoss || mayBeLost != (loss != v1alpha1.LossNone) || lost != (loss == v1alpha1.LossAtLeast) {
		return fmt.Errorf("the task states the loss %s and %d writes are missing, but writesMayBeLost is %t and writesLost is %t", loss, f.lostWrites, mayBeLost, lost)
	}
	return nil
}

func (f *facts) compareTransitions(m *v1alpha1.EtcdMember) error {
	s := &m.Status
	if n := len(s.Transitions); n == 0 || s.Transitions[n-1].State != s.State || s.Transitions[n-1].SubState != s.SubState {
		return fmt.Errorf("the transitions do not end in the member's state: %+v", s.Transitions)
	}
	created, restores := m.CreationTimestamp.Time, 0
	for i, t := range s.Transitions {
		at := t.TransitionTime.Time
		if i > 0 && at.Before(s.Transitions[i-1].TransitionTime.Time) {
			return fmt.Errorf("the transitions are out of order: %+v", s.Transitions)
		}
		if t.Reason == v1alpha1.ReasonRestoredByTask {
			restores++
		}
		// An agent keeps older transitions on its volume. A transition in the life of this EtcdMember needs a cause in that life.
		joins := t.SubState == v1alpha1.SubStateLearner || t.Reason == v1alpha1.ReasonReplacedByTask
		if joins && at.After(created) && at.After(f.began) && f.count(created, rejoined, unexplained) == 0 {
			return fmt.Errorf("the member has not rejoined, and has the transition %+v", t)
		}
	}
	if want := f.count(created, restored); restores > want {
		return fmt.Errorf("the member was restored %d times since its EtcdMember was created, and has the transitions %+v", want, s.Transitions)
	}
	return nil
}

func (f *facts) compareEvents() error {
	var announced []string
	for _, e := range f.events {
		at := e.EventTime.Time
		switch t := f.lastRestore; {
		case at.Before(f.began):
		case e.Reason == "WritesMayBeLost", e.Reason == "DataRestored":
			announced = append(announced, e.Message)
		case e.Reason == "RestorationFailed" && t != nil && t.Status.Phase == v1alpha1.TaskSucceeded && at.After(t.Status.StartedAt.Add(time.Minute)):
			return fmt.Errorf("task %s has succeeded, and there is the Event: %s", t.Name, e.Message)
		}
	}
	if len(announced) > len(f.changes) && f.count(f.began, unexplained) == 0 {
		return fmt.Errorf("the member's data was replaced %d times, and the Events are %q", len(f.changes), announced)
	}
	return nil
}

func isTrue(b *bool) bool { return b != nil && *b }
