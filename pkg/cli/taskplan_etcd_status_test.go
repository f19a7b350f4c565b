package cli

import (
	"testing"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

func TestMayListMembersSoon(t *testing.T) {
	now := time.Now()
	for name, c := range map[string]struct {
		listed   int
		readyFor time.Duration
		want     bool
	}{
		"just bootstrapped":        {0, 5 * time.Second, true},
		"all members are listed":   {3, 5 * time.Second, false},
		"a Lease has been missing": {2, time.Hour, false},
	} {
		cluster := &model.Cluster{Members: make([]model.Member, 1)}
		cluster.Wanted.Value, cluster.Etcd.Value.StatusMembers = 3, c.listed
		cluster.Members[0].PodState.Value = model.Pod{Ready: "True", ReadySince: now.Add(-c.readyFor)}
		if got := mayListMembersSoon(cluster, now); got != c.want {
			t.Errorf("%s: got %t, want %t", name, got, c.want)
		}
	}
}
