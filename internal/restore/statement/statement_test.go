package statement

import (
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
