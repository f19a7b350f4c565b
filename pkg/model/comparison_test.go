package model

import (
	"fmt"
	"testing"
	"time"
)

func TestComparisonResults(t *testing.T) {
	for name, c := range map[string]struct {
		majority, differing, older []string
		want                       string
	}{
		"one member differs":         {[]string{"a", "b"}, []string{"c"}, nil, "map[a:Equal b:Equal c:Differs]"},
		"no majority agrees":         {nil, []string{"a", "c"}, nil, "map[a:Disputed c:Disputed]"},
		"the majority started empty": {[]string{"a", "b"}, []string{"c"}, []string{"c"}, "map[a:Disputed b:Disputed c:Disputed]"},
	} {
		if got := fmt.Sprint(ComparisonResults(c.majority, c.differing, EmptyMajority{Older: c.older})); got != c.want {
			t.Errorf("%s: got %s, want %s", name, got, c.want)
		}
	}
}

func TestLastComparison(t *testing.T) {
	at := time.Date(2026, 12, 1, 6, 0, 0, 0, time.UTC)
	for name, c := range map[string]struct {
		change func(*Member)
		want   ComparisonResult
	}{
		"the task is deleted": {func(*Member) {}, ComparisonDiffers},
		"a later task finds it equal": {func(m *Member) {
			m.TaskComparison = &Comparison{Result: ComparisonEqual, At: at.Add(time.Hour), MemberID: "a"}
		}, ComparisonEqual},
		"an earlier task did": {func(m *Member) {
			m.TaskComparison = &Comparison{Result: ComparisonEqual, At: at.Add(-time.Hour), MemberID: "a"}
		}, ComparisonDiffers},
		"the member has a new ID": {func(m *Member) { m.ID.Value = "b" }, ""},
		"the member was restored": {func(m *Member) {
			m.Restoration = &Restoration{Status: "Succeeded", Start: at.Add(time.Hour)}
		}, ""},
		"only the PVC shows a restore": {func(m *Member) {
			m.Claim.Value = Claim{RestoredBy: "task", Created: at.Add(time.Hour)}
		}, ""},
		"a restoration has failed": {func(m *Member) {
			m.Restoration = &Restoration{Status: "Failed", Start: at.Add(time.Hour)}
		}, ComparisonDiffers},
		"the cluster has woken": {func(m *Member) {
			m.Created, m.TaskComparison, m.PublishedComparison = at.Add(time.Hour), m.PublishedComparison, nil
		}, ComparisonDiffers},
		"woken, and no ID is stored": {func(m *Member) { m.Created, m.PublishedComparison.MemberID = at.Add(time.Hour), "" }, ""},
	} {
		m := Member{Name: "e-0", HasEtcdMember: true, ID: Known("a", SourceObserver, at), PublishedComparison: &Comparison{Result: ComparisonDiffers, At: at, MemberID: "a"}}
		c.change(&m)
		var got ComparisonResult
		if last := (&Cluster{Members: []Member{m}}).LastComparison(&m); last != nil {
			got = last.Result
		}
		if got != c.want {
			t.Errorf("%s: got %q, want %q", name, got, c.want)
		}
	}
}
