package health

import (
	"strings"
	"testing"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/health/finding"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// These tests cover the advice after an operator's mistake or a sudden failure.

func updatedOnDelete(c *model.Cluster) {
	c.Set.Value.UpdateStrategy, c.Set.Value.UpdateRevision = "OnDelete", "r2"
}

func TestAllClaimsTerminating(t *testing.T) {
	c := druid(3, plain(""), updatedOnDelete, all(func(m *model.Member) {
		m.Claim.Value.Deleting, m.Claim.Value.Volume = now.Add(-time.Second), "pv"+strings.TrimPrefix(m.Name, "etcd-main")
	}))
	wantAdvice(t, Judge(c, Options{Now: now}), "roll-pods", "do not delete or restart any pod", "explain ClaimTerminating", "patch pv pv-0 pv-1 pv-2 ")
}

func TestClaimOfLastMemberTerminating(t *testing.T) {
	c := druid(3, pod(1, wasReady("Pending")), pod(2, wasReady("Pending")), claim(0, func(c *model.Claim) { c.Deleting = now }))
	wantAdvice(t, Judge(c, Options{Now: now}), "etcdmember restore", "do not delete or restart any pod", "patch pv pv-etcd-main-0 ")
}

func TestUpdatedPodBetweenCrashes(t *testing.T) {
	c := druid(3, plain(""), updatedOnDelete, pod(1, func(p *model.Pod) {
		p.RevisionHash, p.Ready, p.ContainersReady, p.ReadySince = "r2", "False", "False", now.Add(-time.Minute)
		p.Etcd.Ready, p.Etcd.Restarts, p.Etcd.Since = false, 9, now.Add(-3*time.Second)
		p.Etcd.Last = model.Termination{ExitCode: 137, Reason: "OOMKilled", Time: now.Add(-5 * time.Second)}
	}))
	c.Key.Name = "etcd-main" // A rollout concerns only the pods that are named after the StatefulSet.
	if got := findingOf(c, finding.RolloutPending).Advice; !strings.HasPrefix(got, "do not replace any other pod") || !strings.Contains(got, "undo") {
		t.Errorf("the advice is %q, want to undo the rollout", got)
	}
}

func TestScaledDownWithKnownMembers(t *testing.T) {
	stopped := func(m *model.Member) {
		*m = model.Member{Name: m.Name, Pod: m.Pod, Claim: m.Claim, HasEtcdMember: true, NoPod: true}
		m.Live = by(model.SourceLive, model.Live{NotAsked: true, Err: "the member has no pod"})
	}
	c := asked(3, plain(""), at(0, cutOff), pod(0, wasReady("Running")), at(1, stopped), at(2, stopped), func(c *model.Cluster) {
		c.Key.Name, c.Wanted.Value, c.Set.Value.Replicas = "etcd-main", 1, 1
		c.LooseClaims = []model.Claim{{Name: "data-etcd-main-3"}}
	})
	wantAdvice(t, Judge(c, Options{Now: now}), "--prune", "scale statefulset etcd-main --replicas=3")
	if got := findingOf(c, finding.MemberNotAsked).Advice; got != "" {
		t.Errorf("the advice for querying a member without a pod is %q, want none", got)
	}
}

func TestOrphanedPods(t *testing.T) {
	c := asked(3, plain(""), func(c *model.Cluster) {
		c.Set, c.Wanted, c.NoSet = model.Fact[model.StatefulSet]{}, model.Fact[int]{}, true
	})
	wantAdvice(t, Judge(c, Options{Now: now}), "grant permission", "Apply the StatefulSet's manifest again")
}

func TestFrozenMemberIsNotCutOff(t *testing.T) {
	for age, isCutOff := range map[time.Duration]bool{3 * time.Second: true, 40 * time.Second: false} {
		c := asked(3, plain(""), pod(2, wasReady("Running")), at(2, silent(true)), at(2, func(m *model.Member) {
			m.Logs = []model.Log{{Container: m.PodState.Value.Etcd.Name, Entries: []model.LogEntry{
				{Level: model.LogWarning, Time: now.Add(-age), Text: "failed to dial a0 on stream MsgApp v2 (dial tcp 10.0.0.1:2380: i/o timeout)"},
			}}}
		}))
		if got := findingOf(c, finding.MemberNotServing).Message; strings.Contains(got, "cannot reach the peers") != isCutOff {
			t.Errorf("with a log entry that is %s old, the message is %q", age, got)
		}
	}
}

func TestAdvisedStopKeepsVolumes(t *testing.T) {
	c := byPods(1, func(c *model.Cluster) {
		c.Members[0].Restoration = &model.Restoration{Status: "Succeeded", Start: now.Add(-time.Hour), WritesMayBeLost: true}
	}, hasSnapshots)
	wantAdvice(t, Judge(c, Options{Now: now}), "ClaimTerminating", "whenScaled policy is not Delete, and set replicas to 0")
	c.Members[0].Claim.Value.Deleting, c.Members[0].Claim.Value.Volume = now, "pv-0"
	wantAdvice(t, Judge(c, Options{Now: now}), "set replicas", "Keep the volumes", "see finding ClaimTerminating")
}

func TestClaimTemplateAddedToRunningPods(t *testing.T) {
	c := druid(3, plain(""), updatedOnDelete)
	c.Key.Name, c.Set.Value.UpdateStrategy = "etcd-main", "RollingUpdate"
	c.Set.Value.UpdateTrouble.Message = "spec: Forbidden: pod updates may not change fields other than the images"
	if got := findingOf(c, finding.RolloutPending).Advice; !strings.HasPrefix(got, "do not delete any pod") || !strings.Contains(got, "DataWithoutClaim") {
		t.Errorf("the advice is %q, want the procedure that moves the data", got)
	}
}
