package health

import (
	"strings"
	"testing"

	"github.com/etcdmember/kubectl-etcdmember/internal/health/finding"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

func TestVolumesAgainstWorkload(t *testing.T) {
	const gibi = 1 << 30
	claims := all(func(m *model.Member) { m.Claim.Value.Requested, m.Claim.Value.StorageClass = 2*gibi, "slow" })
	set := func(size int64, class string, quota int64) func(*model.Cluster) {
		return func(c *model.Cluster) {
			c.Set.Value.ClaimSize, c.Set.Value.ClaimClass, c.Set.Value.Quota = size, class, quota
		}
	}
	rolled := func(c *model.Cluster) { c.ClaimIntent.StorageClass = "slow" }
	large := all(func(m *model.Member) { m.DBSize = known(int64(gibi)) })
	for name, tc := range map[string]struct {
		cluster model.Cluster
		want    string
	}{
		"as the template":              {byPods(3, claims, set(2*gibi, "slow", gibi)), ""},
		"expanded":                     {byPods(3, claims, set(gibi, "", 0)), ""},
		"smaller than the template":    {byPods(3, claims, set(4*gibi, "slow", 0)), "roll-volumes sts/main --size 4Gi -n ns"},
		"of another class":             {byPods(3, claims, set(gibi, "fast", 0)), "roll-volumes sts/main --storage-class fast -n ns"},
		"rolled to that class":         {byPods(3, claims, set(2*gibi, "fast", 0), rolled), ""},
		"too small for the quota":      {byPods(3, claims, set(2*gibi, "", 2*gibi)), "roll-volumes sts/main --size 6Gi -n ns"},
		"the template fits the quota":  {byPods(3, claims, set(9*gibi, "", 2*gibi)), "roll-volumes sts/main --size 9Gi -n ns"},
		"the default quota comes near": {byPods(3, claims, large), "roll-volumes sts/main --size 6Gi -n ns"},
	} {
		if got := findingsOf(tc.cluster, finding.VolumeNotAsWanted); !strings.HasSuffix(got, tc.want) || (got == "") != (tc.want == "") || strings.Contains(got, "\n") {
			t.Errorf("%s: got %q, want %q", name, got, tc.want)
		}
	}
}

// TestVolumesAfterPartialRoll checks that the advice both undoes and finishes a roll of one member.
func TestVolumesAfterPartialRoll(t *testing.T) {
	const gibi = 1 << 30
	for finish, rolled := range map[string]model.Claim{
		"--size 1Gi":           {Requested: gibi, StorageClass: "slow"},
		"--size 4Gi":           {Requested: 4 * gibi, StorageClass: "slow"},
		"--storage-class fast": {Requested: 2 * gibi, StorageClass: "fast"},
	} {
		c := byPods(3, all(func(m *model.Member) { m.Claim.Value.Requested, m.Claim.Value.StorageClass = 2*gibi, "slow" }))
		c.Set.Value.ClaimSize, c.Set.Value.ClaimClass = 2*gibi, "slow"
		c.Members[1].Claim.Value.Requested, c.Members[1].Claim.Value.StorageClass = rolled.Requested, rolled.StorageClass
		undo := "--size 2Gi"
		if rolled.StorageClass != "slow" {
			undo = "--storage-class slow"
		}
		if got := findingsOf(c, finding.VolumeNotAsWanted); !strings.Contains(got, "sts/main "+undo+" -n") || !strings.Contains(got, "sts/main "+finish+" -n") {
			t.Errorf("got %q, want both %s and %s", got, undo, finish)
		}
	}
}
