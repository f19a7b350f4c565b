package membertruth

import (
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// TestCompareFindsLies changes the true status of a member that was restored with a loss, and whose cluster has hibernated since.
func TestCompareFindsLies(t *testing.T) {
	began := time.Date(2026, 12, 1, 6, 0, 0, 0, time.UTC)
	restoredAt, wokenAt := metav1.NewTime(began.Add(time.Minute)), began.Add(time.Hour)
	for want, lie := range map[string]func(*v1alpha1.EtcdMemberStatus, *member){
		"":                     func(*v1alpha1.EtcdMemberStatus, *member) {},
		"Started/Leader":       func(s *v1alpha1.EtcdMemberStatus, _ *member) { s.SubState = v1alpha1.SubStateLeader },
		"volume old":           func(s *v1alpha1.EtcdMemberStatus, _ *member) { s.Volume.Volume = "old" },
		"writesLost is false":  func(s *v1alpha1.EtcdMemberStatus, _ *member) { s.LastRestoration.WritesLost = new(false) },
		"was restored 0 times": func(s *v1alpha1.EtcdMemberStatus, _ *member) { s.Transitions[0].Reason = v1alpha1.ReasonRestoredByTask },
		"has not rejoined":     func(s *v1alpha1.EtcdMemberStatus, _ *member) { s.Transitions[0].Reason = v1alpha1.ReasonReplacedByTask },
		"lastComparison": func(s *v1alpha1.EtcdMemberStatus, _ *member) {
			s.LastComparison = &v1alpha1.Comparison{Result: v1alpha1.ComparisonDiffers}
		},
		"last copied the leader": func(_ *v1alpha1.EtcdMemberStatus, m *member) {
			m.record(identity{id: "e", cluster: "d", revision: 2e9}, began.Add(time.Hour/2))
		},
	} {
		seen := &member{}
		seen.record(identity{id: "a", cluster: "c", revision: 100}, began)
		seen.record(identity{id: "b", cluster: "d", revision: 1e9}, restoredAt.Time)
		task := &v1alpha1.EtcdMemberTask{}
		task.Status.StartedAt, task.Status.Restore = &restoredAt, &v1alpha1.TaskRestore{Statement: &v1alpha1.RestoreStatement{Loss: v1alpha1.LossAtLeast}}
		m := &v1alpha1.EtcdMember{CreationTimestamp: metav1.NewTime(wokenAt), Status: v1alpha1.EtcdMemberStatus{
			ID: "b", ClusterID: "d", State: v1alpha1.StateStarted, SubState: v1alpha1.SubStateFollower, Volume: &v1alpha1.Volume{Claim: "data"},
			LastRestoration: &v1alpha1.Restoration{
				Status: v1alpha1.OutcomeSucceeded, Reason: v1alpha1.ReasonRestoredByTask, StartTime: &restoredAt, WritesMayBeLost: new(true), WritesLost: new(true),
			},
			Transitions: []v1alpha1.Transition{{State: v1alpha1.StateStarted, SubState: v1alpha1.SubStateFollower, TransitionTime: v1alpha1.NewMicroTime(wokenAt.Add(time.Second))}},
		}}
		lie(&m.Status, seen)
		f := facts{identity: seen.last, changes: seen.changes, began: began, lastRestore: task, claim: &corev1.PersistentVolumeClaim{Name: "data"}}
		if err := f.compare(m); (err == nil) != (want == "") || (err != nil && !strings.Contains(err.Error(), want)) {
			t.Errorf("got %v, want an error with %q", err, want)
		}
	}
}
