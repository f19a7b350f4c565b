package statement

import (
	"fmt"
	"strings"
	"testing"

	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

func TestSmallerClusterWithTerminatingClaim(t *testing.T) {
	v := &restore.View{}
	v.Set.Replicas = 1
	v.Members = []restore.Member{{Name: "main-0", Claims: []restore.Claim{{Volume: "pv-0", Terminating: true}}}}
	got := DescribeSize(v, &v1alpha1.RestoreStatement{Voters: 1, FormerVoters: 3})
	if !strings.Contains(got, "kubectl patch pv pv-0 ") || !strings.Contains(got, "and only then scale the StatefulSet to zero") {
		t.Errorf("the advice does not retain the volume before the stop: %s", got)
	}
}

func TestQuestionForNewCluster(t *testing.T) {
	v := &restore.View{Request: v1alpha1.Restore{Source: v1alpha1.RestoreFromClaim, ClaimName: "backups", NewCluster: new(true)}}
	v.Members, v.Data = []restore.Member{{Name: "drill-0"}}, []v1alpha1.RestoreData{{Member: "drill-0", State: v1alpha1.RestoreDataLost}}
	v.Members[0].Maker.Made.Snapshot = "nightly.db, saved yesterday"
	for _, got := range []string{fmt.Sprint(Summarize(v)), fmt.Sprint(Notes(v))} {
		if !strings.Contains(got, "nightly.db, saved yesterday") || strings.Contains(strings.ToLower(got), "all members") {
			t.Error(got)
		}
	}
}

// TestLossOfNewCluster states a loss only if the new cluster may take the old cluster's place, and never blames the empty target.
func TestLossOfNewCluster(t *testing.T) {
	for _, old := range []*v1alpha1.RestoreOldCluster{nil, {Reason: "does not serve"}} {
		v := &restore.View{Request: v1alpha1.Restore{Source: v1alpha1.RestoreFromClaim, NewCluster: new(true)}, OldCluster: old}
		v.Members, v.Data = []restore.Member{{Name: "drill-0"}}, []v1alpha1.RestoreData{{Member: "drill-0", State: v1alpha1.RestoreDataLost}}
		for _, got := range []string{fmt.Sprint(Summarize(v)), DescribeRestore(v)} {
			if strings.Contains(got, "lost") != (old != nil) || strings.Contains(got, "damaged") || strings.Contains(got, "no member IDs") {
				t.Errorf("old cluster %v: %s", old, got)
			}
		}
	}
}

func TestManualStopAnnouncesOutage(t *testing.T) {
	for _, serves := range []bool{true, false} {
		v := &restore.View{Live: map[string]restore.Live{"main-0": {Serves: serves}}}
		v.Members = []restore.Member{{Name: "main-0"}}
		if got := AdviseManualStop(v); strings.Contains(got, "outage") != serves {
			t.Errorf("serves %t: %s", serves, got)
		}
	}
}
