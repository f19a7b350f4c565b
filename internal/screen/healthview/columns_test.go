package healthview

import (
	"slices"
	"testing"

	"github.com/etcdmember/kubectl-etcdmember/internal/health"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/finding"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/tally"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

func TestExplainingColumnsStay(t *testing.T) {
	r := health.Report{
		Members:  []health.MemberReport{{Basis: model.SourceObserver}},
		Findings: []health.Finding{{Code: finding.DatabaseNearQuota}},
	}
	got := OptionalColumns(r)
	for name, isOptional := range map[string]bool{"DB": false, "IN-USE": false, "QUOTA%": false, "SEEN": false, "ID": true, "VOLUME": true} {
		if slices.Contains(got, name) != isOptional {
			t.Errorf("the optional columns are %v, which is wrong about %s", got, name)
		}
	}
}

// TestFormerLeader has a frozen leader whose status is still fresh.
func TestFormerLeader(t *testing.T) {
	m := health.MemberReport{Name: "main-1", Health: tally.Healthy, Role: "Leader"}
	if IsFormerLeader(health.Report{Leader: "main-1"}, m) || !IsFormerLeader(health.Report{Leader: "main-0"}, m) {
		t.Error("a member is a former leader only if another member leads")
	}
}
