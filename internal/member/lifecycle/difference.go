package lifecycle

import (
	"fmt"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// differenceCondition returns condition DataCorrupt for a member whose last comparison has found a difference. It returns
// nil if there is no difference, or if the member has got other data since.
func differenceCondition(s *v1alpha1.EtcdMemberStatus, id v1alpha1.EtcdID) *metav1.Condition {
	c := s.LastComparison
	if c == nil || c.ComparedAt == nil {
		return nil
	}
	if c.MemberID != id || isRestoredSince(c.ComparedAt, s) {
		return nil
	}
	condition := &metav1.Condition{Type: v1alpha1.ConditionDataCorrupt, Reason: v1alpha1.DataCorruptReasonHashesDiffer, LastTransitionTime: *c.ComparedAt}
	found := fmt.Sprintf("EtcdMemberTask %s found at %s that", c.Task, c.ComparedAt.UTC().Format(time.RFC3339))
	switch c.Result {
	case v1alpha1.ComparisonDiffers:
		condition.Status = metav1.ConditionTrue
		condition.Message = fmt.Sprintf("%s the member's data differs from the majority's at revision %d", found, c.Revision)
	case v1alpha1.ComparisonDisputed:
		condition.Status = metav1.ConditionUnknown
		condition.Message = fmt.Sprintf("%s the members have different data at revision %d. The comparison does not show which data is right", found, c.Revision)
	default:
		return nil
	}
	return condition
}
