package health

import (
	"strings"
	"testing"

	"github.com/etcdmember/kubectl-etcdmember/internal/health/finding"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/verdict"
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

func TestFullVolumeWithoutAgents(t *testing.T) {
	const mebi = 1 << 20
	ownWAL := func(m *model.Member) { m.OtherClaims = []model.Claim{{Name: "wal", Phase: "Bound"}} }
	measured := func(m *model.Member) {
		m.Volume = known(model.Volume{Capacity: 1024 * mebi, Available: 500 * mebi, AvailableKnown: true})
	}
	for name, tc := range map[string]struct {
		database, claim int64
		change          func(*model.Member)
		isFull          bool
	}{
		"nearly full":                     {database: 880, claim: 1024, isFull: true},
		"the WAL is as large as the data": {database: 240, claim: 512, isFull: true},
		"the smallest WAL":                {database: 110, claim: 256, isFull: true},
		"the largest WAL fits":            {database: 530, claim: 1024},
		"a small database on a small PVC": {database: 40, claim: 160},
		"the WAL has its own PVC":         {database: 880, claim: 1024, change: ownWAL},
		"full without the WAL":            {database: 930, claim: 1024, change: ownWAL, isFull: true},
		"the size is not enforced":        {database: 1100, claim: 1024},
		"an agent measures":               {database: 880, claim: 1024, change: measured},
	} {
		c := cluster(3, everyMember(func(m *model.Member) {
			m.DBSize, m.DBSizeInUse, m.DBSizeQuota = known(tc.database*mebi), known(tc.database*mebi), known(int64(model.DefaultQuota))
			m.Volume = model.Fact[model.Volume]{}
			m.Claim = known(model.Claim{Name: "data-" + m.Name, Phase: "Bound", Requested: tc.claim * mebi, Capacity: tc.claim * mebi})
			if tc.change != nil {
				tc.change(m)
			}
		}))
		r, warning := Judge(c, Options{Now: now}), findingsOf(c, finding.DataVolumeFull)
		if (r.Verdict == verdict.Degraded) != tc.isFull || strings.Contains(warning, "roll-volumes") != tc.isFull {
			t.Errorf("%s: got %s and %+v", name, r.Verdict, r.Findings)
		}
		if notice := findingsOf(c, finding.VolumeNotAsWanted); tc.database > tc.claim && notice == "" {
			t.Errorf("%s: the notice is missing", name)
		}
	}
}
