package health

import (
	"strings"
	"testing"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/health/finding"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/verdict"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// scaled makes druid scale the cluster to n members.
func scaled(n int, reason string) func(*model.Cluster) {
	return func(c *model.Cluster) {
		c.Wanted.Value = n
		c.Etcd.Value.Conditions = append(c.Etcd.Value.Conditions, model.Condition{Type: "ScaleOperationComplete", Status: "False", Reason: reason, Message: "busy", Since: now.Add(-time.Minute)})
	}
}

// TestScaling: druid adds or removes members. That is an operation, and no fault.
func TestScaling(t *testing.T) {
	for name, s := range map[string]situation{
		"in, and all still run": {
			cluster: druid(3, scaled(1, model.ScalingIn)),
			verdict: verdict.Healthy, quorum: "Held 3/3 2", health: "HHH", leader: "etcd-main-0", codes: "OperationInProgress",
		},
		"in, and the last pod is going": {
			cluster: druid(3, scaled(1, model.ScalingIn), pod(2, unready(time.Hour)), pod(2, func(p *model.Pod) { p.Deleting = now.Add(time.Minute) })),
			verdict: verdict.Healthy, quorum: "Held 2/3 2", health: "HH-", leader: "etcd-main-0", codes: "OperationInProgress",
		},
		"in, and the claim of a removed member is left": {
			cluster: druid(1, scaled(1, model.ScalingIn), func(c *model.Cluster) { c.LooseClaims = []model.Claim{{Name: "etcd-main-etcd-main-2"}} }),
			verdict: verdict.Healthy, quorum: "Held 1/1 1", health: "H", leader: "etcd-main-0", codes: "OperationInProgress",
		},
		"in, and a member is down that is to stay": {
			cluster: druid(3, scaled(1, model.ScalingIn), pod(0, unready(time.Hour)), at(0, noLongerStarted)),
			verdict: verdict.Degraded, reason: finding.MemberNotServing, quorum: "Held 2/3 2", health: "UHH", codes: "MemberNotServing NoLeaderKnown OperationInProgress DruidDisagrees",
		},
		"in, and those that are asked no longer list the removed one": {
			cluster: asked(3, scaled(1, model.ScalingIn), lists(func(l []model.Listed) []model.Listed { return l[:2] }), at(2, silent(true))),
			verdict: verdict.Healthy, quorum: "Held 2/2 2", health: "HH-", leader: "etcd-main-0", codes: "OperationInProgress",
		},
		"in, and the data of a member that goes is corrupt": {
			cluster: druid(3, scaled(1, model.ScalingIn), pod(2, unready(time.Hour)), at(2, func(m *model.Member) {
				m.DataCorrupt = by(model.SourceAgent, model.Condition{Status: "True"})
			})),
			verdict: verdict.Unhealthy, reason: finding.DataCorrupt, quorum: "Held 2/3 2", health: "HH-", leader: "etcd-main-0", codes: "DataCorrupt OperationInProgress",
		},
		"it has scaled in, and members are left": {
			cluster: druid(3, func(c *model.Cluster) { c.Wanted.Value = 1 }),
			verdict: verdict.Degraded, reason: finding.MembersSurplus, quorum: "Held 3/3 2", health: "HHH", leader: "etcd-main-0", codes: "MembersSurplus ReplicasDiffer StatusMembersShort",
		},
		"out, and the new members are voters": {
			cluster: druid(3, scaled(3, model.ScalingOut)),
			verdict: verdict.Healthy, quorum: "Held 3/3 2", health: "HHH", leader: "etcd-main-0", codes: "OperationInProgress",
		},
		"out, and nothing of the new members is there": {
			cluster: druid(1, scaled(3, model.ScalingOut)),
			verdict: verdict.Degraded, reason: finding.MembersMissing, quorum: "Held 1/1 1", health: "HMM", leader: "etcd-main-0", codes: "MembersMissing OperationInProgress DruidDisagrees",
		},
		"the same, in files without pods": {
			cluster: druid(1, scaled(3, model.ScalingOut), func(c *model.Cluster) { c.PodsRead = false }),
			verdict: verdict.Degraded, reason: finding.MembersMissing, quorum: "Held 1/1 1", health: "HMM", leader: "etcd-main-0", codes: "MembersMissing OperationInProgress DruidDisagrees",
		},
		"for a reason that is new": {
			cluster: druid(3, scaled(3, "Shuffling")),
			verdict: verdict.Healthy, quorum: "Held 3/3 2", health: "HHH", leader: "etcd-main-0", codes: "OperationInProgress",
		},
	} {
		t.Run(name, s.check)
	}
}

// TestScalingText: the summary and the finding name the operation.
func TestScalingText(t *testing.T) {
	for reason, want := range map[string]string{
		model.ScalingIn: "druid is scaling in to 1 member", model.ScalingOut: "druid is scaling out to 5 members",
		model.BootstrapMembersRemoval: "druid is removing the members of the source cluster", "Shuffling": "druid is changing the members (Shuffling)",
	} {
		n := 1
		if reason == model.ScalingOut {
			n = 5
		}
		r := Judge(druid(n, scaled(n, reason)), Options{Now: now})
		if !strings.HasSuffix(r.Message, "; "+want) || r.Findings[0].Message != want+": busy (for 1m)" {
			t.Errorf("%s: %q, %+v", reason, r.Message, r.Findings)
		}
	}
}
