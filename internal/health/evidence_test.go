package health

import (
	"strings"
	"testing"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/health/finding"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/verdict"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// These tests check that advice stops or rebuilds a serving cluster only against a proven fault.

func equalHashes(c *model.Cluster) {
	for i := range c.Members {
		hash(i, 7, 100, 0)(c)
	}
}

func comparedAgo(ago time.Duration) func(*model.Cluster) {
	return all(func(m *model.Member) {
		m.TaskComparison = &model.Comparison{Result: model.ComparisonEqual, At: now.Add(-ago), MemberID: m.ID.Value}
	})
}

func TestEmptyMajorityIsComparedFirst(t *testing.T) {
	const age = 900 * time.Hour
	emptied := recreated(2*time.Minute, 1, 2)
	for name, c := range map[string]model.Cluster{
		"by pods":                       foundedAgo(3*time.Minute, emptied),
		"by responses":                  foundedAgo(age, emptied, respondingAsFounders),
		"the older volume is read-only": foundedAgo(3*time.Minute, emptied, at(0, readOnly)),
		"compared before the loss":      foundedAgo(age, emptied, respondingAsFounders, comparedAgo(time.Hour)),
		"only one member has a hash":    foundedAgo(age, emptied, respondingAsFounders, hash(0, 7, 100, 0)),
	} {
		t.Run(name, func(t *testing.T) {
			r := Judge(c, Options{Now: now})
			wantAdvice(t, r, "replicas", "--hash")
			wantAdvice(t, r, "etcdmember replace", "--hash")
			if got := firstStep(r); r.Verdict == verdict.Healthy || !strings.Contains(got, "doctor sts/main --hash") || !NeedsComparison(c, Options{Now: now}) {
				t.Errorf("the verdict is %s, and the first step is %q. Want a comparison", r.Verdict, got)
			}
		})
	}
	for name, c := range map[string]model.Cluster{
		"equal hashes":          foundedAgo(age, emptied, respondingAsFounders, equalHashes),
		"a recorded comparison": foundedAgo(age, emptied, respondingAsFounders, comparedAgo(time.Minute)),
	} {
		if r := Judge(c, Options{Now: now}); r.Verdict != verdict.Healthy || NeedsComparison(c, Options{Now: now}) {
			t.Errorf("with %s, the verdict is %s: %s", name, r.Verdict, findingsOf(c, finding.ClaimYoung))
		}
	}
}

func TestStopForComparisonNeedsNodes(t *testing.T) {
	for noNode, isAdvised := range map[string]bool{"": true, "no node fits main-0": false} {
		c := foundedAgo(900*time.Hour, recreated(2*time.Minute, 1, 2), respondingAsFounders, hash(0, 7, 100, 0), hash(1, 8, 100, 0), hash(2, 8, 100, 0))
		c.NextPod = &model.NextPod{NoNode: noNode}
		if got := describeAll(c); strings.Contains(got, "set replicas to 0") != isAdvised {
			t.Errorf("with %q, got:\n%s", noNode, got)
		}
	}
}

func TestReboundVolumesDidNotStartEmpty(t *testing.T) {
	for volumeOf, isReported := range map[string]bool{"new": true, "earlier": false} {
		c := foundedAgo(900*time.Hour, recreated(2*time.Minute, 1, 2), respondingAsFounders, equalHashes)
		for _, i := range []int{1, 2} {
			c.Members[i].Claim.Value.UID, c.Members[i].Claim.Value.Volume = "new", "pvc-"+volumeOf
		}
		if got := findingsOf(c, finding.ClaimYoung); strings.Contains(got, "started without data") != isReported {
			t.Errorf("with the volumes of the %s PVCs, got %q", volumeOf, got)
		}
	}
}

func TestAgreementHidesNoLoss(t *testing.T) {
	const ago = 2 * time.Minute
	retainTwo := func(c *model.Cluster) {
		retain(ago, ago, ago)(c)
		c.Archives = c.Archives[1:]
	}
	for name, c := range map[string]model.Cluster{
		"the volumes of a quorum are retained": foundedAgo(900*time.Hour, recreated(ago, 1, 2), respondingAsFounders, equalHashes, retainTwo),
		"all members started empty":            foundedAgo(900*time.Hour, recreated(ago, 0, 1, 2), respondingAsFounders, equalHashes),
	} {
		if r := Judge(c, Options{Now: now}); r.Verdict == verdict.Healthy {
			t.Errorf("%s, but the verdict is Healthy: %s", name, findingsOf(c, finding.ClaimYoung))
		}
	}
}

func TestPublishedPeersOutrankFlags(t *testing.T) {
	alone := all(func(m *model.Member) { m.PodState.Value.Alone = true })
	for name, publish := range map[string]func(*model.Member){
		"a role": func(m *model.Member) { m.SubState = by(model.SourceObserver, "Follower") },
		"the voters": func(m *model.Member) {
			m.Voters = by(model.SourceObserver, []model.Listed{{ID: "a0"}, {ID: "a1"}, {ID: "a2"}})
		},
	} {
		if got := findingsOf(byPods(3, alone, at(1, publish)), finding.ClusterSplit); got != "" {
			t.Errorf("a member has published %s, but the finding is %q", name, got)
		}
	}
	if findingsOf(byPods(3, alone), finding.ClusterSplit) == "" {
		t.Error("members whose flags name no peers are not reported")
	}
}

// main-1 is down, and had a later revision than the cluster serves since main-2 has started empty.
func TestLostWritesAreSoughtOnMemberThatIsDown(t *testing.T) {
	c := foundedAgo(48*time.Hour, hangs(1, ""), recreated(5*time.Minute, 2), func(c *model.Cluster) {
		c.Members[1].PodState.Value.ReadySince = now.Add(-time.Minute)
		c.Members[1].HighestRevision, c.Members[0].Revision = by(model.SourceObserver, int64(21)), by(model.SourceObserver, int64(11))
		c.Members[0].Restoration = &model.Restoration{Status: "Succeeded", Start: now.Add(-time.Minute), WritesMayBeLost: true}
	})
	if got := firstStep(Judge(c, Options{Now: now})); !strings.Contains(got, "plan restore sts/main --from member=main-1") {
		t.Errorf("the first step is %q, want a look at the data of main-1", got)
	}
}
