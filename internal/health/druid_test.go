package health

import (
	"slices"
	"testing"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/health/finding"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/tally"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/verdict"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// TestDruid has the situations of members that publish nothing, which are judged by pods and Leases.
func TestDruid(t *testing.T) {
	for name, s := range map[string]situation{
		"all is well": {
			cluster: druid(3), verdict: verdict.Healthy, quorum: "Held 3/3 2", health: "HHH", leader: "etcd-main-0",
		},
		"a single member": {
			cluster: druid(1), verdict: verdict.Healthy, quorum: "Held 1/1 1", health: "H", leader: "etcd-main-0",
		},
		"etcd is not ready for long": {
			cluster: druid(3, pod(2, unready(time.Hour)), at(2, lease(90*time.Second))),
			verdict: verdict.Degraded, reason: finding.MemberNotServing, quorum: "Held 2/3 2", health: "HHU", leader: "etcd-main-0", codes: "MemberNotServing DruidDisagrees",
		},
		"etcd has just been started: its probe may not have come round": {
			cluster: druid(1, pod(0, unready(20*time.Second)), at(0, lease(25*time.Second))),
			verdict: verdict.Unknown, reason: finding.QuorumUnknown, quorum: "Unknown 0/1 1", health: "?", codes: "QuorumUnknown MemberNotServing NoLeaderKnown",
		},
		"two of three are not ready: quorum is lost, whatever druid says": {
			cluster: druid(3, pod(0, unready(time.Hour)), pod(1, unready(time.Hour)), pod(2, unready(time.Hour)), at(0, lease(40*time.Second)), at(1, lease(40*time.Second)), at(2, lease(40*time.Second))),
			verdict: verdict.Unhealthy, reason: finding.QuorumLost, quorum: "Lost 0/3 2", health: "UUU",
			codes: "QuorumLost MemberNotServing MemberNotServing MemberNotServing NoLeaderKnown DruidDisagrees DruidDisagrees",
		},
		"a stale Lease proves nothing": {
			cluster: druid(3, at(1, lease(31*time.Second))),
			verdict: verdict.Degraded, reason: finding.LeaseExpired, quorum: "Held 2/3 2", health: "H?H", leader: "etcd-main-0", codes: "LeaseExpired",
		},
		"a Lease of 30 s is fresh": {
			cluster: druid(3, at(1, lease(30*time.Second))), verdict: verdict.Healthy, quorum: "Held 3/3 2", health: "HHH", leader: "etcd-main-0",
		},
		"a Lease a little in the future": {
			cluster: druid(3, at(1, lease(-20*time.Second))),
			verdict: verdict.Healthy, quorum: "Held 3/3 2", health: "HHH", leader: "etcd-main-0", codes: "HeartbeatInFuture",
		},
		"a Lease far in the future proves nothing": {
			cluster: druid(3, at(1, lease(-time.Hour))),
			verdict: verdict.Degraded, reason: finding.LeaseExpired, quorum: "Held 2/3 2", health: "H?H", leader: "etcd-main-0", codes: "LeaseExpired",
		},
		"etcd-druid#320: a Lease is missing, which does not make its member down": {
			cluster: druid(3, at(1, func(m *model.Member) {
				m.Lease, m.LeaseRole, m.NoLease = model.Fact[time.Time]{}, model.Fact[string]{}, true
			})),
			verdict: verdict.Degraded, reason: finding.LeaseMissing, quorum: "Held 3/3 2", health: "HHH", leader: "etcd-main-0", codes: "LeaseMissing",
		},
		"Leases can't be read": {
			cluster: druid(1, at(0, func(m *model.Member) {
				m.Lease, m.LeaseRole = model.Fact[time.Time]{}, model.Fact[string]{}
			})),
			verdict: verdict.Degraded, reason: finding.LeaseMissing, quorum: "Held 1/1 1", health: "H", codes: "LeaseMissing NoLeaderKnown",
		},
		"the holder of a Lease was cleared": {
			cluster: druid(3, at(1, func(m *model.Member) { m.Lease.Value, m.LeaseRole = time.Time{}, model.Fact[string]{} })),
			verdict: verdict.Degraded, reason: finding.LeaseExpired, quorum: "Held 3/3 2", health: "HHH", leader: "etcd-main-0", codes: "LeaseExpired",
		},
		"etcd-druid#557: a member has not joined, and druid says that all are ready": {
			cluster: druid(3, pod(1, unready(time.Hour)), at(1, func(m *model.Member) {
				m.Lease.Value, m.LeaseRole, m.EtcdStatus, m.NotInEtcdStatus = time.Time{}, model.Fact[string]{}, model.Fact[model.EtcdStatusMember]{}, true
				m.ID, m.ClusterID = model.Fact[string]{}, model.Fact[string]{}
				noLongerStarted(m)
			}), etcd(func(e *model.Etcd) { e.StatusMembers = 2 })),
			verdict: verdict.Degraded, reason: finding.MemberNotJoined, quorum: "Held 2/3 2", health: "HUH", leader: "etcd-main-0", codes: "MemberNotJoined StatusMembersShort DruidDisagrees",
		},
		"the image of the sidecar can't be pulled, so etcd does not start": {
			cluster: druid(3, pod(1, unready(time.Hour)), pod(1, sidecarWithoutImage), at(1, noLongerStarted)),
			verdict: verdict.Degraded, reason: finding.MemberNotServing, quorum: "Held 2/3 2", health: "HUH", leader: "etcd-main-0", codes: "MemberNotServing DruidDisagrees",
		},
		"a pod is missing": {
			cluster: druid(3, at(2, func(m *model.Member) {
				m.PodState, m.NoPod = model.Fact[model.Pod]{}, true
				noLongerStarted(m)
			})),
			verdict: verdict.Degraded, reason: finding.PodMissing, quorum: "Held 2/3 2", health: "HHU", leader: "etcd-main-0", codes: "PodMissing DruidDisagrees",
		},
		"nothing is there of a wanted member": {
			cluster: druid(3, func(c *model.Cluster) { c.Members = c.Members[:2] }),
			verdict: verdict.Degraded, reason: finding.MembersMissing, quorum: "Held 2/3 2", health: "HHM", leader: "etcd-main-0", codes: "MembersMissing DruidDisagrees",
		},
		"pods can't be read": {
			cluster: druid(3, func(c *model.Cluster) {
				c.PodsRead = false
				for i := range c.Members {
					c.Members[i].PodState = model.Fact[model.Pod]{}
					noLongerStarted(&c.Members[i])
				}
			}),
			verdict: verdict.Unknown, reason: finding.QuorumUnknown, quorum: "Unknown 0/3 2", health: "???", codes: "QuorumUnknown PodUnread PodUnread PodUnread",
		},
		"etcd-operator#358: a pod is being deleted, and is not healthy any more": {
			cluster: druid(3, pod(2, func(p *model.Pod) { p.Deleting = now.Add(20 * time.Second) })),
			verdict: verdict.Degraded, reason: finding.PodTerminating, quorum: "Held 2/3 2", health: "HHU", leader: "etcd-main-0", codes: "PodTerminating DruidDisagrees",
		},
		"cozystack/etcd-operator#368: a pod has Failed with its node's shutdown": {
			cluster: druid(3, pod(2, func(p *model.Pod) { p.Phase, p.Reason, p.Ready, p.Etcd.Ready = "Failed", "Terminated", "False", false }), at(2, noLongerStarted)),
			verdict: verdict.Degraded, reason: finding.PodNotRunning, quorum: "Held 2/3 2", health: "HHU", leader: "etcd-main-0", codes: "PodNotRunning DruidDisagrees",
		},
		"a pod waits for a claim that is not bound": {
			cluster: druid(3, pod(2, func(p *model.Pod) {
				p.Phase, p.Ready, p.ContainersReady, p.Etcd, p.Reason = "Pending", "False", "False", model.Container{Name: "etcd"}, "Unschedulable"
			}), claim(2, func(c *model.Claim) { c.Phase, c.Created = "Pending", now.Add(-time.Minute) }), at(2, noLongerStarted)),
			verdict: verdict.Degraded, reason: finding.PodNotRunning, quorum: "Held 2/3 2", health: "HHU", leader: "etcd-main-0", codes: "PodNotRunning ClaimPending DruidDisagrees",
		},
		"cozystack/etcd-operator#336: etcd crashes again and again": {
			cluster: druid(3, pod(2, func(p *model.Pod) {
				unready(time.Minute)(p)
				p.Etcd.State, p.Etcd.Reason, p.Etcd.Restarts = "Waiting", "CrashLoopBackOff", 7
			}), at(2, noLongerStarted)),
			verdict: verdict.Degraded, reason: finding.PodNotRunning, quorum: "Held 2/3 2", health: "HHU", leader: "etcd-main-0", codes: "PodNotRunning DruidDisagrees",
		},
		"a node is not heard of": {
			cluster: druid(3, pod(2, func(p *model.Pod) { p.Ready = "False" })),
			verdict: verdict.Degraded, reason: finding.NodeLost, quorum: "Held 2/3 2", health: "HH?", leader: "etcd-main-0", codes: "NodeLost",
		},
		"two nodes are not heard of: whether quorum holds is not known": {
			cluster: druid(3, pod(2, func(p *model.Pod) { p.Ready = "False" }), pod(1, func(p *model.Pod) { p.Ready = "False" })),
			verdict: verdict.Unknown, reason: finding.QuorumUnknown, quorum: "Unknown 1/3 2", health: "H??", leader: "etcd-main-0", codes: "QuorumUnknown NodeLost NodeLost",
		},
		"two Leases say Leader: the one renewed later is right": {
			cluster: druid(3, at(0, lease(22*time.Second)), at(2, func(m *model.Member) { m.LeaseRole.Value = "Leader" })),
			verdict: verdict.Healthy, quorum: "Held 3/3 2", health: "HHH", leader: "etcd-main-2", codes: "SeveralLeaders",
		},
		"the Lease of before a restart says nothing of who leads": {
			cluster: druid(3, pod(0, func(p *model.Pod) { p.Etcd.Since = now.Add(-2 * time.Second) })),
			verdict: verdict.Healthy, quorum: "Held 3/3 2", health: "HHH", codes: "NoLeaderKnown",
		},
		"etcd-druid#1022: a split cluster, and druid's conditions look fine": {
			cluster: druid(3, at(2, func(m *model.Member) { m.ClusterID.Value, m.LeaseRole.Value = "c2", "Leader" })),
			verdict: verdict.Unhealthy, reason: finding.ClusterSplit, quorum: "Unknown 3/3 2", health: "HHU", codes: "ClusterSplit SeveralLeaders DruidDisagrees",
		},
		"the Lease of before a restore proves no split": {
			cluster: druid(3, pod(2, unready(90*time.Second)), at(2, lease(94*time.Second)), at(2, func(m *model.Member) { m.ClusterID.Value = "c2" }), at(2, noLongerStarted)),
			verdict: verdict.Degraded, reason: finding.MemberNotServing, quorum: "Held 2/3 2", health: "HHU", leader: "etcd-main-0", codes: "MemberNotServing DruidDisagrees",
		},
		"an unready member of another cluster, by its fresh Lease": {
			cluster: druid(3, pod(2, unready(90*time.Second)), at(2, func(m *model.Member) { m.ClusterID.Value = "c2" }), at(2, noLongerStarted)),
			verdict: verdict.Unhealthy, reason: finding.ClusterSplit, quorum: "Unknown 2/3 2", health: "HHU", codes: "ClusterSplit MemberNotServing DruidDisagrees",
		},
		"a readiness gate is not a lost node": {
			cluster: druid(1, pod(0, func(p *model.Pod) { p.Ready, p.ReadyReason = "False", "ReadinessGatesNotReady" })),
			verdict: verdict.Healthy, quorum: "Held 1/1 1", health: "H", leader: "etcd-main-0",
		},
		"hibernated: Leases of before are no members": {
			cluster: druid(3, func(c *model.Cluster) {
				c.Wanted.Value, c.Set.Value.Replicas = 0, 0
				for i := range c.Members {
					c.Members[i].PodState, c.Members[i].NoPod = model.Fact[model.Pod]{}, true
				}
			}),
			verdict: verdict.Hibernated, quorum: "Unknown 0/3 2", health: "---",
		},
		"asked to hibernate, and still running: what is wrong is told": {
			cluster: druid(3, func(c *model.Cluster) { c.Wanted.Value = 0 }, claim(2, func(c *model.Claim) { c.Deleting = now })),
			verdict: verdict.Hibernated, quorum: "Held 3/3 2", health: "HHH", leader: "etcd-main-0", codes: "ClaimTerminating ReplicasDiffer",
		},
		"it publishes that it serves, and its kubelet says that it crashes": {
			cluster: cluster(3, at(2, func(m *model.Member) {
				m.PodState = by(model.SourcePod, model.Pod{Phase: "Running", Ready: "False", Etcd: model.Container{Name: "etcd", State: "Waiting", Reason: "CrashLoopBackOff", Restarts: 9}})
			})),
			verdict: verdict.Degraded, reason: finding.PodNotRunning, quorum: "Held 2/3 2", health: "HHU", leader: "main-0", codes: "PodNotRunning",
		},
		"all publish that they serve, and their kubelets say that they crash": {
			cluster: cluster(3, func(c *model.Cluster) {
				for i := range c.Members {
					c.Members[i].PodState = by(model.SourcePod, model.Pod{Phase: "Running", Ready: "False", Etcd: model.Container{Name: "etcd", State: "Waiting", Reason: "CrashLoopBackOff", Restarts: 9}})
				}
			}),
			verdict: verdict.Unknown, reason: finding.QuorumUnknown, quorum: "Unknown 0/3 2", health: "UUU", codes: "QuorumUnknown PodNotRunning PodNotRunning PodNotRunning NoLeaderKnown",
		},
		"it publishes that it serves, and its pod is being deleted": {
			cluster: cluster(3, at(2, func(m *model.Member) {
				m.PodState = by(model.SourcePod, model.Pod{Phase: "Running", Deleting: now, Etcd: model.Container{Name: "etcd", State: "Running", Ready: true}})
			})),
			verdict: verdict.Degraded, reason: finding.PodTerminating, quorum: "Held 2/3 2", health: "HHU", leader: "main-0", codes: "PodTerminating",
		},
		"a learner that is said to be Started is a learner all the same": {
			cluster: cluster(3, at(2, func(m *model.Member) { m.SubState = known("Learner") })),
			verdict: verdict.Degraded, reason: finding.MemberNotVoting, quorum: "Held 2/2 2", health: "HHS", leader: "main-0", codes: "MemberNotVoting",
		},
		"etcd-io/etcd-operator#193: the StatefulSet has shrunk to what druid counts": {
			cluster: druid(3, func(c *model.Cluster) { c.Set.Value.Replicas = 2 }, pod(2, func(p *model.Pod) { p.Deleting = now.Add(20 * time.Second) }), etcd(func(e *model.Etcd) { e.StatusMembers = 2 })),
			verdict: verdict.Degraded, reason: finding.PodTerminating, quorum: "Held 2/3 2", health: "HHU", leader: "etcd-main-0", codes: "PodTerminating ReplicasDiffer StatusMembersShort DruidDisagrees",
		},
		"druid counts too few members, and the StatefulSet is gone: now it matters": {
			cluster: druid(3, func(c *model.Cluster) { c.Set, c.NoSet = model.Fact[model.StatefulSet]{}, true }, etcd(func(e *model.Etcd) { e.StatusMembers = 2 })),
			verdict: verdict.Degraded, reason: finding.StatefulSetMissing, quorum: "Held 3/3 2", health: "HHH", leader: "etcd-main-0", codes: "StatefulSetMissing StatusMembersShort",
		},
		"etcd-io/etcd#14805: members and claims of before scaling in": {
			cluster: druid(3, func(c *model.Cluster) {
				c.Wanted.Value, c.Set.Value.Replicas, c.Etcd.Value.StatusMembers = 1, 1, 1
				c.Members = c.Members[:1]
				c.LooseClaims = []model.Claim{{Name: "etcd-main-etcd-main-1"}}
			}),
			verdict: verdict.Healthy, quorum: "Held 1/1 1", health: "H", leader: "etcd-main-0", codes: "ClaimWithoutMember",
		},
		"a claim is being deleted under a healthy member": {
			cluster: druid(3, claim(2, func(c *model.Claim) { c.Deleting = now })),
			verdict: verdict.Degraded, reason: finding.ClaimTerminating, quorum: "Held 3/3 2", health: "HHH", leader: "etcd-main-0", codes: "ClaimTerminating",
		},
		"kubernetes#89910: a pod runs on a claim that does not exist": {
			cluster: druid(3, at(2, func(m *model.Member) { m.Claim, m.NoClaim = model.Fact[model.Claim]{}, true })),
			verdict: verdict.Degraded, reason: finding.ClaimMissing, quorum: "Held 3/3 2", health: "HHH", leader: "etcd-main-0", codes: "ClaimMissing",
		},
		"a claim has lost its volume": {
			cluster: druid(3, claim(2, func(c *model.Claim) { c.Phase = "Lost" })),
			verdict: verdict.Degraded, reason: finding.ClaimPending, quorum: "Held 3/3 2", health: "HHH", leader: "etcd-main-0", codes: "ClaimPending",
		},
		"kubernetes#74374: a member runs on a claim that was replaced": {
			cluster: druid(3, at(2, func(m *model.Member) {
				m.Volume = by(model.SourceAgent, model.Volume{Claim: m.Claim.Value.Name, ClaimUID: "old"})
			})),
			verdict: verdict.Degraded, reason: finding.ClaimReplaced, quorum: "Held 3/3 2", health: "HHH", leader: "etcd-main-0", codes: "ClaimReplaced",
		},
		"volumes are not of the wanted size and class": {
			cluster: druid(1, etcd(func(e *model.Etcd) { e.StorageCapacity, e.StorageClass = 2<<30, "faster" })),
			verdict: verdict.Healthy, quorum: "Held 1/1 1", health: "H", leader: "etcd-main-0", codes: "VolumeNotAsWanted VolumeNotAsWanted",
		},
		"the claim template can't be changed": {
			cluster: druid(1, etcd(func(e *model.Etcd) {
				e.Generation, e.LastOperation.State = 4, "Error"
				e.LastErrors = []model.Error{{Code: "ERR_SYNC_STATEFULSET", Description: "Forbidden: updates to statefulset spec for fields other than 'replicas'"}}
			})),
			verdict: verdict.Degraded, reason: finding.ReconcileFailed, quorum: "Held 1/1 1", health: "H", leader: "etcd-main-0", codes: "ReconcileFailed",
		},
		"etcd-druid#898: a change is never carried out": {
			cluster: druid(1, etcd(func(e *model.Etcd) { e.Generation = 4 })),
			verdict: verdict.Healthy, quorum: "Held 1/1 1", health: "H", leader: "etcd-main-0", codes: "SpecNotReconciled",
		},
		"a change has just been made": {
			cluster: druid(1, etcd(func(e *model.Etcd) { e.Generation, e.LastOperation.Time = 4, now.Add(-time.Minute) })),
			verdict: verdict.Healthy, quorum: "Held 1/1 1", health: "H", leader: "etcd-main-0", codes: "SpecNotReconciled",
		},
		"an Etcd that druid has never looked at": {
			cluster: druid(1, func(c *model.Cluster) {
				c.Etcd.Value = model.Etcd{Generation: 1}
				c.Members = nil
			}),
			verdict: verdict.Unhealthy, reason: finding.QuorumLost, quorum: "Lost 0/1 1", health: "M", codes: "QuorumLost MembersMissing NoLeaderKnown SpecNotReconciled",
		},
		"druid is suspended, and a change waits": {
			cluster: druid(1, etcd(func(e *model.Etcd) { e.Generation, e.Suspended, e.ProtectionDisabled = 4, true, true })),
			verdict: verdict.Healthy, quorum: "Held 1/1 1", health: "H", leader: "etcd-main-0", codes: "ReconcileSuspended ProtectionDisabled",
		},
		"druid and an EtcdOpsTask are at work": {
			cluster: druid(1, etcd(func(e *model.Etcd) { e.LastOperation.State = "Processing" }), func(c *model.Cluster) {
				c.Tasks = []model.Task{{Name: "snap", Type: "onDemandSnapshot", State: "InProgress"}}
			}),
			verdict: verdict.Healthy, quorum: "Held 1/1 1", health: "H", leader: "etcd-main-0", codes: "OperationInProgress OperationInProgress",
		},
		"etcd-druid#877: a rollout is under way": {
			cluster: druid(3, pod(0, func(p *model.Pod) { p.RevisionHash = "r0" })),
			verdict: verdict.Healthy, quorum: "Held 3/3 2", health: "HHH", leader: "etcd-main-0", codes: "RolloutPending",
		},
		"etcd-backup-restore#678: a full snapshot is overdue": {
			cluster: druid(1, func(c *model.Cluster) { c.Backups.Value.Full.Time = now.Add(-27 * time.Hour) }),
			verdict: verdict.Degraded, reason: finding.BackupStale, quorum: "Held 1/1 1", health: "H", leader: "etcd-main-0", codes: "BackupStale",
		},
		"etcd-druid#905: delta snapshots are overdue": {
			cluster: druid(1, func(c *model.Cluster) { c.Backups.Value.Delta.Time = now.Add(-11 * time.Minute) }),
			verdict: verdict.Degraded, reason: finding.BackupStale, quorum: "Held 1/1 1", health: "H", leader: "etcd-main-0", codes: "BackupStale",
		},
		"no full snapshot was ever taken": {
			cluster: druid(1, func(c *model.Cluster) { c.Backups.Value.Full = model.Snapshot{} }),
			verdict: verdict.Degraded, reason: finding.BackupMissing, quorum: "Held 1/1 1", health: "H", leader: "etcd-main-0", codes: "BackupMissing",
		},
		"a snapshot Lease with rubbish": {
			cluster: druid(1, func(c *model.Cluster) { c.Backups.Value.Full = model.Snapshot{Unreadable: "rubbish"} }),
			verdict: verdict.Degraded, reason: finding.BackupUnknown, quorum: "Held 1/1 1", health: "H", leader: "etcd-main-0", codes: "BackupUnknown",
		},
		"no backups are wanted": {
			cluster: druid(1, func(c *model.Cluster) { c.Backups = model.Fact[model.Backups]{} }),
			verdict: verdict.Healthy, quorum: "Held 1/1 1", health: "H", leader: "etcd-main-0",
		},
		"some members have EtcdMembers, and druid's objects tell of the others": {
			cluster: druid(3, at(0, func(m *model.Member) {
				v := voter(0)
				v.Name, v.Pod, v.PodState, v.Lease, v.LeaseRole, v.Claim, v.HasEtcdMember = m.Name, m.Pod, m.PodState, m.Lease, m.LeaseRole, m.Claim, true
				v.ClusterID, v.Volume = known("c1"), model.Fact[model.Volume]{}
				*m = v
			})),
			verdict: verdict.Healthy, quorum: "Held 3/3 2", health: "HHH", leader: "etcd-main-0", codes: "EtcdMembersMissing",
		},
		"an EtcdMember whose agent has gone, and the sidecar says that its member is well": {
			cluster: druid(1, at(0, func(m *model.Member) {
				m.HasEtcdMember = true
				m.Published = known(now.Add(-time.Hour))
				m.Heartbeat = model.Known(now.Add(-time.Hour), model.SourceHeartbeat, now.Add(-time.Hour))
			})),
			verdict: verdict.Healthy, quorum: "Held 1/1 1", health: "H", leader: "etcd-main-0", codes: "PublisherGone",
		},
		"a fresh publication of a pod that has gone meanwhile": {
			cluster: cluster(3, at(2, func(m *model.Member) { m.HasEtcdMember, m.NoPod = true, true }), func(c *model.Cluster) { c.PodsRead = true }),
			verdict: verdict.Degraded, reason: finding.PodMissing, quorum: "Held 2/3 2", health: "HHU", leader: "main-0", codes: "PodMissing",
		},
	} {
		t.Run(name, func(t *testing.T) { s.check(t) })
	}
}

// TestPlainStatefulSet: readiness proves what the probe asks. Most probes of others ask nothing that counts.
func TestPlainStatefulSet(t *testing.T) {
	plain := func(spoil ...func(*model.Cluster)) model.Cluster {
		c := druid(3, spoil...)
		c.Key.Kind = model.KindStatefulSet
		c.Etcd, c.Backups, c.PeerTLSWanted = model.Fact[model.Etcd]{}, model.Fact[model.Backups]{}, model.Fact[bool]{}
		for i := range c.Members {
			m := &c.Members[i]
			*m = model.Member{Name: m.Name, Pod: m.Pod, PodState: m.PodState, NoPod: m.NoPod, Claim: m.Claim, Unclaimed: m.Unclaimed}
		}
		return c
	}
	for name, s := range map[string]situation{
		"ready pods prove nothing": {
			cluster: plain(), verdict: verdict.Unknown, reason: finding.NotProven, quorum: "Unknown 0/3 2", health: "???", codes: "NotProven NotProven NotProven",
		},
		"a probe that asks etcd proves that it serves": {
			cluster: plain(probed, pod(2, unready(time.Hour))), verdict: verdict.Degraded, reason: finding.MemberNotServing, quorum: "Held 2/3 2", health: "HHU", codes: "MemberNotServing",
		},
		"unready pods prove nothing either": {
			cluster: plain(pod(0, unready(time.Hour)), pod(1, unready(time.Hour)), pod(2, unready(time.Hour))),
			verdict: verdict.Unknown, reason: finding.QuorumUnknown, quorum: "Unknown 0/3 2", health: "UUU", codes: "QuorumUnknown MemberNotServing MemberNotServing MemberNotServing",
		},
		"ready pods, and their probe is a read that takes a quorum": {
			cluster: plain(probed), verdict: verdict.Healthy, quorum: "Held 3/3 2", health: "HHH",
		},
		"two have ended that were ready, and the third is not ready": {
			cluster: plain(probed, pod(0, wasReady("Running")), pod(1, wasReady("Succeeded")), pod(2, wasReady("Failed"))),
			verdict: verdict.Unhealthy, reason: finding.QuorumLost, quorum: "Lost 0/3 2", health: "UUU", codes: "QuorumLost PodNotRunning PodNotRunning MemberNotServing",
		},
		"two have ended that were never ready, so there may be one voter, with an alarm": {
			cluster: plain(probed, pod(0, wasReady("Running")), pod(1, neverReady("Succeeded")), pod(2, neverReady("Failed"))),
			verdict: verdict.Unknown, reason: finding.QuorumUnknown, quorum: "Unknown 0/3 2", health: "UUU", codes: "QuorumUnknown PodNotRunning PodNotRunning MemberNotServing",
		},
		"none is ready, which an alarm can cause, too": {
			cluster: plain(probed, pod(0, wasReady("Running")), pod(1, wasReady("Running")), pod(2, wasReady("Running"))),
			verdict: verdict.Unknown, reason: finding.QuorumUnknown, quorum: "Unknown 0/3 2", health: "UUU", codes: "QuorumUnknown MemberNotServing MemberNotServing MemberNotServing",
		},
		"data on no claim": {
			cluster: plain(at(1, func(m *model.Member) { m.Claim, m.Unclaimed = model.Fact[model.Claim]{}, true })), verdict: verdict.Unknown, reason: finding.NotProven, quorum: "Unknown 0/3 2", health: "???",
			codes: "NotProven NotProven NotProven DataWithoutClaim",
		},
		"no container is known to run etcd": {
			cluster: plain(pod(0, func(p *model.Pod) { p.Etcd = model.Container{} })),
			verdict: verdict.Unknown, reason: finding.PodUnread, quorum: "Unknown 0/3 2", health: "???", codes: "PodUnread NotProven NotProven",
		},
	} {
		t.Run(name, func(t *testing.T) { s.check(t) })
	}
}

// probed gives all pods a readiness probe that reads from etcd.
func probed(c *model.Cluster) {
	for i := range c.Members {
		p := &c.Members[i].PodState.Value
		p.Etcd.Probed, p.ReadsWhenReady = true, true
	}
}

// wasReady is a pod that has been ready until ten minutes ago.
func wasReady(phase string) func(*model.Pod) {
	return func(p *model.Pod) {
		unready(time.Hour)(p)
		p.Phase, p.ReadySince = phase, now.Add(-10*time.Minute)
		if phase != "Running" {
			p.Etcd.State = "Terminated"
		}
	}
}

// neverReady is a pod that has never been ready.
func neverReady(phase string) func(*model.Pod) {
	return func(p *model.Pod) { wasReady(phase)(p); p.ReadySince = p.Created }
}

// TestLeaseMeansNothingWithoutAClock: Leases in files whose time nobody else tells are never fresh.
func TestLeaseMeansNothingWithoutAClock(t *testing.T) {
	r := Judge(druid(3), Options{Now: now, FreshnessUnknown: true})
	check(t, "verdict", r.Verdict, verdict.Unknown)
	if slices.ContainsFunc(r.Members, func(m MemberReport) bool { return m.Health == tally.Healthy || m.Role != "" }) {
		t.Errorf("a member is healthy, or has a role: %+v", r.Members)
	}
}
