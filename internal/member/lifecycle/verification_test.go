package lifecycle

import (
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// TestDamageLasts changes a status in which Verify has found damage, after the controller has recorded the result.
func TestDamageLasts(t *testing.T) {
	type status = v1alpha1.EtcdMemberStatus
	first := metav1.NewTime(time.Date(2027, 1, 1, 0, 0, 0, 0, time.UTC))
	later := metav1.NewTime(first.Add(time.Minute))
	ended := func(typ v1alpha1.MemberActionType, state v1alpha1.Outcome, at metav1.Time) func(*status) {
		return func(s *status) { s.Action = &v1alpha1.MemberActionStatus{Type: typ, State: state, FinishedAt: &at} }
	}
	for name, tc := range map[string]struct {
		change    func(*status)
		isDamaged bool
	}{
		"no controller":                  {func(s *status) { s.LastVerification = nil }, true},
		"another action":                 {ended(v1alpha1.MemberActionStepDown, v1alpha1.OutcomeSucceeded, later), true},
		"a Verify that reads nothing":    {ended(v1alpha1.MemberActionVerify, v1alpha1.OutcomeFailed, later), true},
		"a Verify that passes":           {ended(v1alpha1.MemberActionVerify, v1alpha1.OutcomeSucceeded, later), false},
		"one that passes in that second": {ended(v1alpha1.MemberActionVerify, v1alpha1.OutcomeSucceeded, first), false},
		"a new member ID":                {func(s *status) { s.ID = "b" }, false},
		"restored data":                  {func(s *status) { s.LastRestoration = &v1alpha1.Restoration{StartTime: &later} }, false},
		"an equal comparison": {func(s *status) {
			s.LastComparison = &v1alpha1.Comparison{Result: v1alpha1.ComparisonEqual, ComparedAt: &later, MemberID: "a"}
		}, false},
	} {
		s := &status{ID: "a"}
		ended(v1alpha1.MemberActionVerify, v1alpha1.OutcomeFailed, first)(s)
		s.Action.Reason = v1alpha1.ReasonDBCorruptionDetected
		s.LastVerification = LastVerification(s)
		tc.change(s)
		if c := RecordedCondition(s, s.ID); (c != nil) != tc.isDamaged {
			t.Errorf("%s: got the condition %+v, want damage: %t", name, c, tc.isDamaged)
		}
	}
}
