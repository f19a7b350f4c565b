package agent

import (
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcdmember/kubectl-etcdmember/internal/member/lifecycle"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// TestResultsOfTasks checks that the agent does not contradict what the controller has published.
func TestResultsOfTasks(t *testing.T) {
	c, o := publishing(t, lifecycle.Follower)
	c.checked, c.known.LastRestoration = true, &v1alpha1.Restoration{Type: v1alpha1.RestorationFromLeader, StartTime: new(metav1.NewTime(t0.Add(-time.Hour)))}
	o = o.DeepCopy()
	o.Status.LastComparison = &v1alpha1.Comparison{Result: v1alpha1.ComparisonDiffers, ComparedAt: new(metav1.NewTime(t0)), MemberID: o.Status.ID}
	o.Status.LastRestoration = &v1alpha1.Restoration{Reason: v1alpha1.ReasonRestoredByTask, StartTime: new(metav1.NewTime(t0))}
	c.setObject(o, t0)
	s := c.status(t0)
	if !meta.IsStatusConditionTrue(s.Conditions, v1alpha1.ConditionDataCorrupt) || s.LastRestoration.Reason != v1alpha1.ReasonRestoredByTask || s.LastComparison != nil {
		t.Errorf("the agent publishes %+v", s)
	}
	o.Status.LastComparison.Result = v1alpha1.ComparisonEqual
	if s := c.status(t0); !meta.IsStatusConditionFalse(s.Conditions, v1alpha1.ConditionDataCorrupt) {
		t.Errorf("the data is equal again, and the agent publishes %+v", s.Conditions)
	}
}
