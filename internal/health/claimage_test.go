package health

import (
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/health/finding"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// TestClaimYoung: members whose claims are younger than the cluster had to copy the data. They could if the claims were replaced one after the
// other, as roll-volumes does, or if a member with older data serves.
func TestClaimYoung(t *testing.T) {
	const old = 190 * 24 * time.Hour
	for name, tc := range map[string]struct {
		ages []time.Duration
		down int // this member does not serve; -1: all do
		want finding.Severity
	}{
		"none":                                  {[]time.Duration{old, old, old}, -1, ""},
		"one":                                   {[]time.Duration{old, time.Hour, old}, -1, finding.Notice},
		"all, one after the other":              {[]time.Duration{time.Hour, 62 * time.Minute, 64 * time.Minute}, -1, finding.Notice},
		"all at once":                           {[]time.Duration{time.Hour, time.Hour, time.Hour}, -1, finding.Critical},
		"two at once, and the old one is down":  {[]time.Duration{old, time.Hour, time.Hour}, 0, finding.Warning},
		"two at once, and the old one is there": {[]time.Duration{old, time.Hour, time.Hour}, -1, finding.Warning},
		"the only one":                          {[]time.Duration{time.Hour}, -1, finding.Critical},
	} {
		t.Run(name, func(t *testing.T) {
			c := druid(len(tc.ages), func(c *model.Cluster) {
				c.Backups = model.Fact[model.Backups]{}
				c.Etcd.Value.Created = now.Add(-old)
				for i, age := range tc.ages {
					c.Members[i].Claim.Value.Created = now.Add(-age)
				}
			})
			if tc.down >= 0 {
				pod(tc.down, unready(time.Hour))(&c)
			}
			var got finding.Severity
			for _, f := range Judge(c, Options{Now: now}).Findings {
				if f.Code == finding.ClaimYoung {
					got = f.Severity
				}
			}
			if got != tc.want {
				t.Errorf("severity %q, want %q", got, tc.want)
			}
		})
	}
}

// TestClaimsRestored: claims that a restore has replaced are no loss of data.
func TestClaimsRestored(t *testing.T) {
	c := druid(3, func(c *model.Cluster) {
		c.Backups = model.Fact[model.Backups]{}
		c.Etcd.Value.Created = now.Add(-190 * 24 * time.Hour)
		for i := range c.Members {
			c.Members[i].Claim.Value.Created, c.Members[i].Claim.Value.RestoredBy = now.Add(-time.Hour), "restore-x"
		}
	})
	r := Judge(c, Options{Now: now})
	i := slices.IndexFunc(r.Findings, func(f Finding) bool { return f.Code == finding.ClaimYoung })
	if i < 0 || r.Findings[i].Severity != finding.Notice || !strings.HasPrefix(r.Findings[i].Message, "the restore in EtcdMemberTask restore-x has replaced the volumes of etcd-main-0") {
		t.Errorf("findings %v", r.Findings)
	}
}

// TestCaughtUp: that a member with a new claim has caught up is verified only by a read from it.
func TestCaughtUp(t *testing.T) {
	renewed := func(c *model.Cluster) {
		c.Members[0].Claim = by(model.SourceClaim, model.Claim{Phase: "Bound", Created: now.Add(-190 * 24 * time.Hour)})
		c.Members[1].Claim = by(model.SourceClaim, model.Claim{Phase: "Bound", Created: now.Add(-time.Hour)})
	}
	const verified, unverified, ask = "and has caught up with the others", "is not verified", "check with --live that the member has caught up"
	const askEtcdctl = "run 'etcdctl endpoint health' against each member with a new PVC. If the check passes, no action is needed. " +
		"Do not restart any other member until then"
	for name, tc := range map[string]struct {
		cluster         model.Cluster
		offline         bool
		message, advice string
	}{
		"pod and Lease":             {druid(3, renewed), false, unverified, ask},
		"pod and Lease in files":    {druid(3, renewed), true, unverified, askEtcdctl},
		"it answers a read":         {asked(3, renewed), false, verified, "no action is needed"},
		"its agent's read works":    {cluster(3, renewed), false, verified, "no action is needed"},
		"its agent's read fails":    {cluster(3, renewed, at(1, notServing("ReadFailed"))), false, unverified, ask},
		"a read of the old volume":  {cluster(3, renewed, claim(1, func(c *model.Claim) { c.Created = now })), false, unverified, ask},
		"a read of another cluster": {asked(3, renewed, at(1, func(m *model.Member) { m.ClusterID.Value = "c2" })), false, "etcd started without data", ""},
		"its agent is gone":         {cluster(3, renewed, at(1, publisherGone)), false, unverified, ask},
	} {
		t.Run(name, func(t *testing.T) {
			r := Judge(tc.cluster, Options{Now: now, Offline: tc.offline})
			i := slices.IndexFunc(r.Findings, func(f Finding) bool { return f.Code == finding.ClaimYoung })
			if i < 0 || !strings.HasSuffix(r.Findings[i].Message, tc.message) || r.Findings[i].Advice != tc.advice {
				t.Errorf("findings %v", r.Findings)
			}
		})
	}
}

// TestClaimsFilled: a claim that a task has filled is as old as its data.
func TestClaimsFilled(t *testing.T) {
	began := now.Add(-190 * 24 * time.Hour)
	const survivor = "Warning: the PVCs of etcd-main-1, etcd-main-2 were created"
	for name, tc := range map[string]struct {
		members int
		since   time.Time
		sidecar bool
		want    string
	}{
		"the others have lost their volumes":  {3, began, false, survivor},
		"and only the task says it":           {3, time.Time{}, false, survivor},
		"a single member":                     {1, began, false, ""},
		"it had started empty":                {1, now.Add(-time.Hour), false, "Critical: the PVC of etcd-main-0 was created"},
		"the sidecar had restored it earlier": {1, began, true, "Notice: was restored from a backup by the sidecar, as the member ID shows, between 190d ago"},
	} {
		c := druid(tc.members, func(c *model.Cluster) {
			c.Backups, c.Etcd.Value.Created = model.Fact[model.Backups]{}, began
			for i := range c.Members {
				c.Members[i].Claim.Value.Created = now.Add(-time.Minute)
			}
			m := &c.Members[0]
			m.Claim.Value.FilledBy, m.Claim.Value.DataSince = "roll", tc.since
			if tc.sidecar {
				m.ID.Value, m.ClusterID.Value, m.PodState.Value.Etcd.Since = "8e9e05c52164694d", "cdf818194e3a8c32", now.Add(-54*time.Second)
			}
		})
		got := ""
		for _, f := range Judge(c, Options{Now: now}).Findings {
			if f.Code == finding.ClaimYoung || f.Code == finding.DataRestored {
				got += string(f.Severity) + ": " + f.Message
			}
		}
		if !strings.HasPrefix(got, tc.want) || (got == "") != (tc.want == "") {
			t.Errorf("%s: %q, want %q", name, got, tc.want)
		}
	}
}
