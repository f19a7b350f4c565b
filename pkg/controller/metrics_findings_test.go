package controller

import (
	"os"
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/health"
)

// TestMetricsOfCriticalFindings: the critical findings that docs/inspect/metrics.md promises can be made of what members publish.
func TestMetricsOfCriticalFindings(t *testing.T) {
	page, err := os.ReadFile("../../docs/inspect/metrics.md")
	if err != nil {
		t.Fatal(err)
	}
	_, promised, _ := strings.Cut(strings.Join(strings.Fields(string(page)), " "), "the only critical findings that it reports are")
	promised, _, _ = strings.Cut(promised, ".")
	unready := func(m *v1alpha1.EtcdMember, reason string) {
		m.Status.Conditions[0].Status, m.Status.Conditions[0].Reason = metav1.ConditionFalse, reason
	}
	cases := map[health.Code]func(i int, m *v1alpha1.EtcdMember){
		health.QuorumLost:        func(_ int, m *v1alpha1.EtcdMember) { unready(m, v1alpha1.ReadyReasonNotAnswering) },
		health.QuorumUnknown:     func(_ int, m *v1alpha1.EtcdMember) { m.Status = v1alpha1.EtcdMemberStatus{} },
		health.NoLeaderKnown:     func(_ int, m *v1alpha1.EtcdMember) { unready(m, v1alpha1.ReadyReasonNoLeader) },
		health.ClusterSplit:      func(i int, m *v1alpha1.EtcdMember) { m.Status.ClusterID = []v1alpha1.EtcdID{"c1", "c1", "c2"}[i] },
		health.DuplicateMemberID: func(_ int, m *v1alpha1.EtcdMember) { m.Status.ID = "a" },
		health.DataCorrupt:       func(_ int, m *v1alpha1.EtcdMember) { m.Status.Alarms = []string{"CORRUPT"} },
		health.HashesDiffer: func(i int, m *v1alpha1.EtcdMember) {
			result := []v1alpha1.ComparisonResult{v1alpha1.ComparisonEqual, v1alpha1.ComparisonEqual, v1alpha1.ComparisonDiffers}[i]
			m.Status.LastComparison = &v1alpha1.Comparison{Result: result, ComparedAt: new(metav1.Now()), MemberID: m.Status.ID}
		},
		health.RevisionsDiffer: func(i int, m *v1alpha1.EtcdMember) {
			m.Status.Revision, m.Status.Raft = []int64{1_000_000_100, 1_000_000_090, 80}[i], &v1alpha1.RaftStatus{AppliedIndex: 120}
		},
	}
	for code, change := range cases {
		r, members := watched(t)
		for i := range members {
			change(i, &members[i])
		}
		found := false
		for _, line := range lines(reconcileConditions(t, r), `etcdmember_finding{cluster="main",code="`+string(code)+`"`) {
			found = found || strings.HasSuffix(line, `severity="Critical"} 1`)
		}
		if !found {
			t.Errorf("the controller does not find %s", code)
		}
		if !strings.Contains(promised, string(code)) {
			t.Errorf("docs/inspect/metrics.md does not say that the controller finds %s", code)
		}
	}
	if n := len(strings.Fields(promised)) - 1; n != len(cases) { // "and"
		t.Errorf("docs/inspect/metrics.md promises %d findings, and %d are tested: %s", n, len(cases), promised)
	}
}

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
