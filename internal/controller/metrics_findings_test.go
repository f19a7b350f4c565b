package controller

import (
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// TestMetricOfLostWrites: alert EtcdWritesMayBeLost fires for a day after a restoration that no person has asked for.
func TestMetricOfLostWrites(t *testing.T) {
	for _, c := range []struct {
		ago            time.Duration
		reason, wanted string
	}{
		{time.Hour, v1alpha1.RestorationReasonDataCorrupt, `severity="Warning"} 1`},
		{25 * time.Hour, v1alpha1.RestorationReasonDataCorrupt, `severity="Notice"} 1`},
		{8 * 24 * time.Hour, v1alpha1.RestorationReasonDataCorrupt, ""},
		{time.Hour, v1alpha1.ReasonRestoredByTask, ""},
	} {
		r, members := watched(t)
		members[0].Status.LastRestoration = &v1alpha1.Restoration{
			Status: v1alpha1.OutcomeSucceeded, Reason: c.reason, StartTime: new(metav1.NewTime(time.Now().Add(-c.ago))), WritesMayBeLost: new(true),
		}
		got := strings.Join(lines(reconcileConditions(t, r), `etcdmember_finding{cluster="main",code="DataRestored"`), "")
		if !strings.HasSuffix(got, c.wanted) || (got == "") != (c.wanted == "") {
			t.Errorf("%s, %s ago: %q, want %q", c.reason, c.ago, got, c.wanted)
		}
	}
}

func TestMetricOfLossBeforeRejoin(t *testing.T) {
	r, members := watched(t)
	s := &members[0].Status
	s.LastRestoration = &v1alpha1.Restoration{Type: v1alpha1.RestorationFromLeader, Status: v1alpha1.OutcomeSucceeded, StartTime: new(metav1.Now())}
	s.Conditions = append(s.Conditions, metav1.Condition{
		Type: v1alpha1.ConditionEarlierWritesLost, Status: metav1.ConditionTrue, Reason: "FromSnapshot", LastTransitionTime: metav1.NewTime(time.Now().Add(-time.Hour)),
	})
	got := lines(reconcileConditions(t, r), `etcdmember_finding{cluster="main",code="DataRestored"`)
	if len(got) != 1 || !strings.Contains(got[0], "Warning") {
		t.Errorf("got %q, want one warning", got)
	}
}
