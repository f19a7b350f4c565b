package lifecycle

import (
	"fmt"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// LastVerification returns the newest result of an action of type Verify. The result comes from status.action until the
// controller has recorded it in status.lastVerification. LastVerification returns nil if there is no result.
func LastVerification(s *v1alpha1.EtcdMemberStatus) *v1alpha1.Verification {
	a, recorded := s.Action, s.LastVerification
	if a == nil || a.Type != v1alpha1.MemberActionVerify || a.FinishedAt == nil || s.ID == "" {
		return recorded
	}
	found := &v1alpha1.Verification{Result: v1alpha1.VerificationIntact, VerifiedAt: *a.FinishedAt, MemberID: s.ID}
	switch {
	case a.Reason == v1alpha1.ReasonDBCorruptionDetected:
		found.Result, found.Message = v1alpha1.VerificationDamaged, a.Message
	case a.State != v1alpha1.OutcomeSucceeded:
		return recorded // The action has not read the data.
	}
	// status.action outlives a replacement of the member. A recorded result must keep the ID that the member had.
	switch {
	case recorded == nil, recorded.VerifiedAt.Before(a.FinishedAt):
		return found
	case recorded.VerifiedAt.Equal(a.FinishedAt) && recorded.Result != found.Result:
		return found // Two actions have ended within one second.
	}
	return recorded
}

// RecordedCondition returns condition DataCorrupt for a member in whose present data a verification or a comparison has
// found a fault. The agent and the observer publish that condition, unless they have found the data corrupt themselves.
// id is the member's current ID. RecordedCondition returns nil if no fault is recorded.
func RecordedCondition(s *v1alpha1.EtcdMemberStatus, id v1alpha1.EtcdID) *metav1.Condition {
	v := LastVerification(s)
	if v == nil || v.Result != v1alpha1.VerificationDamaged || v.MemberID != id || isSuperseded(v, s) {
		return differenceCondition(s, id)
	}
	return &metav1.Condition{
		Type: v1alpha1.ConditionDataCorrupt, Status: metav1.ConditionTrue, LastTransitionTime: v.VerifiedAt,
		Reason:  v1alpha1.DataCorruptReasonVerifyFoundDamage,
		Message: Clip(fmt.Sprintf("action Verify found damage at %s: %s", v.VerifiedAt.UTC().Format(time.RFC3339), v.Message)),
	}
}

// IsRecordedReason reports whether RecordedCondition returns that reason. Such a condition can lag behind its record, so
// read the record instead.
func IsRecordedReason(reason string) bool {
	return reason == v1alpha1.DataCorruptReasonHashesDiffer || reason == v1alpha1.DataCorruptReasonVerifyFoundDamage
}

// isSuperseded reports whether the data was restored after a verification, or has passed a later comparison.
func isSuperseded(v *v1alpha1.Verification, s *v1alpha1.EtcdMemberStatus) bool {
	c := s.LastComparison
	return isRestoredSince(&v.VerifiedAt, s) || (c != nil && c.Result == v1alpha1.ComparisonEqual && v.VerifiedAt.Before(c.ComparedAt))
}

// isRestoredSince reports whether the data was restored after a time. A restored member can have the ID that it had before.
func isRestoredSince(at *metav1.Time, s *v1alpha1.EtcdMemberStatus) bool {
	r := s.LastRestoration
	return r != nil && r.Status != v1alpha1.OutcomeFailed && at.Before(r.StartTime)
}
