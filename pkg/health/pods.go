package health

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// podJudge judges a member by its pod, its node and its Lease.
type podJudge struct {
	*recorder
	diagnoser *diagnoser
	advisor   *advisor
	recovery  *recovery
	obstacle  *obstacleJudge
}

// Limits for pods and for the Leases of druid's backup sidecar.
const (
	// LeaseStaleAfter is how old a member Lease may be. The sidecar renews it every 10 s, and stops if it finds no
	// leader.
	LeaseStaleAfter = 30 * time.Second
	// StartGrace is how long a container that has just started can be unready although etcd serves: druid's readiness
	// probe starts after 15 s, and runs every 5 s.
	StartGrace = 60 * time.Second
)

// seenMember judges a member without a published status by its pod and its Lease. They prove neither roles nor
// replication.
func (j *podJudge) seenMember(m *MemberReport) vote {
	pod, podKnown := m.PodState.Get()
	etcd := pod.Etcd
	agentless := pod.NoAgent && m.Published.Source != model.SourceAgent
	switch {
	case m.Address != "":
		m.Basis = model.SourceMemberLease
		return j.leaseMember(m)
	case m.NoPod:
		return j.noPod(m)
	case !podKnown:
		return j.unsure(PodUnread, m, string(PodUnread), "the state of its pod is unknown", advice.Do("allow reading pods, or add them to the files").Then(askLive("or ask etcd with --live")))
	case pod.Phase == "Succeeded" || pod.Phase == "Failed":
		v := j.down(PodNotRunning, m, "Pod"+pod.Phase, fmt.Sprintf("its pod ended%s: %s%s", j.ago(pod.ReadySince), pod.Phase, because(pod.Reason, oneLine(pod.Message))), j.recovery.deleteEnded(m.Member))
		j.brief("its pod ended: " + pod.Phase + because(pod.Reason, ""))
		return v
	case !pod.Deleting.IsZero():
		return j.terminatingPod(m)
	case pod.Phase == "Pending" && etcd.State != "Running":
		return j.pendingPod(m)
	case etcd.Name == "":
		return j.unsure(PodUnread, m, "NoEtcdContainer", "it is unknown which container of pod "+m.Pod+" runs etcd: name it etcd, or start etcd in one container only", nil)
	case j.lostNode(m.Member) != "":
		return j.onLostNode(m)
	case etcd.State != "Running" && !etcd.Ready:
		return j.crashedMember(m)
	case !etcd.Ready:
		return j.unreadyMember(m)
	case j.report.Key.Kind == model.KindEtcd:
		return j.leaseMember(m)
	case pod.ReadsWhenReady && (!m.HasEtcdMember || observerBlind(m.Member) || agentless):
		m.set(MemberHealthy, "", "")
		return voteUp
	case j.report.Unmanaged == model.StaticPods && m.Node.Value.Voter.Status == "True" && m.Node.Value.Ready == "True":
		m.set(MemberHealthy, "", "") // RKE2's server checks its member, and says so in a condition of its node
		return voteUp
	case j.report.APIServerReady && j.size() == 1 && !m.Live.Known() && !seeksLeader(m.Member):
		m.set(MemberHealthy, "", "") // kube-apiserver is ready only while its etcd responds.
		return voteUp
	case j.leaseWritten() && !seeksLeader(m.Member):
		m.set(MemberHealthy, "", "")
		j.find(NotProven, Notice, m.Name, "etcd runs, and the nodes renew their Leases: that proves a quorum, but not that each member serves", askLive("ask etcd with --live"))
		return voteUp
	}
	return j.unsure(NotProven, m, string(NotProven), "its container is ready, which proves only what its readiness probe checks", askLive("ask etcd with --live"))
}

// unreadyMember judges a member whose etcd runs and is not ready.
func (j *podJudge) unreadyMember(m *MemberReport) vote {
	pod, druid := m.PodState.Value, j.report.Key.Kind == model.KindEtcd
	etcd := pod.Etcd
	switch {
	case druid && pod.Other.Name != "" && pod.Other.State != "Running":
		return j.waitsForSidecar(m)
	case druid && j.neverJoined(m.Member):
		return j.down(MemberNotJoined, m, string(MemberNotJoined), "has never joined the cluster: its Lease never had a holder, and etcd is not ready", advice.Do("find out why", j.logs(m.Pod, "backup-restore")))
	case druid && !etcd.Since.IsZero() && j.Now.Sub(etcd.Since) <= StartGrace:
		return j.unsure(MemberNotServing, m, "JustStarted", fmt.Sprintf("etcd started %s ago and is not ready yet: its readiness probe may not have run", age(j.Now, etcd.Since)), advice.Do("check again in a minute").Then(askLive(", or ask etcd now with --live")))
	}
	message := "etcd runs, but has not been ready" + j.lasted(later(pod.ReadySince, etcd.Since))
	if t := pod.Trouble; t.Reason == "Unhealthy" && t.Last.After(pod.ReadySince.Add(-time.Minute)) {
		message += ": " + oneLine(pod.Trouble.Message)
	}
	m.set(MemberUnhealthy, reasonNotReady, message)
	j.find(MemberNotServing, Warning, m.Name, message, advice.Do("read etcd's log", j.logs(m.Pod, etcd.Name)).Then(askLive("or ask etcd with --live")))
	j.brief("not ready" + j.roughly(later(pod.ReadySince, etcd.Since)))
	if !druid || etcd.Since.IsZero() {
		return voteUnknown // other probes than druid's also fail because of an alarm, or check anything
	}
	return voteDown
}

// waitsForSidecar judges a member of druid whose other container does not run. etcd's container then runs without etcd, because the sidecar
// prepares its data and its configuration.
func (j *podJudge) waitsForSidecar(m *MemberReport) vote {
	c := m.PodState.Value.Other
	next := advice.Do("read its last log", j.logs(m.Pod, c.Name, "-p"))
	if !ran(c) {
		next = advice.Do("find out why", j.kubectl("describe pod", m.Pod))
	}
	code, message := MemberNotServing, "etcd is not ready: "
	if j.neverJoined(m.Member) {
		code, message = MemberNotJoined, "has never joined the cluster: "
	}
	v := j.down(code, m, cmp.Or(c.Reason, "ContainerNotRunning"), message+"container "+c.Name+", which prepares etcd's start, "+j.containerState(c), next)
	j.brief("container " + c.Name + " is not running")
	return v
}

// neverJoined reports whether druid's sidecar has never reported the member. It renews the Lease when etcd answers.
func (j *podJudge) neverJoined(m model.Member) bool {
	lease, known := m.Lease.Get()
	return known && lease.IsZero() && !m.LeaseRole.Known() && !m.EtcdStatus.Known()
}

// createRetried is how old the last warning can be if the StatefulSet still can't create a pod: its controller tries again within 17 minutes.
const createRetried = 30 * time.Minute

// noPod judges a member without a pod.
func (j *podJudge) noPod(m *MemberReport) vote {
	message := "there is no pod " + m.Pod
	brief := message
	why, next := j.obstacle.notCreated()
	message += why
	if quota := exceededQuota(why); quota != "" {
		brief = "quota " + quota + " forbids its pod"
	} else if why != "" {
		brief = "the API server refuses its pod"
	}
	if first := j.createdBefore(m.Member); why == "" && first != "" {
		message += ": its StatefulSet creates it when " + first + " is ready (podManagementPolicy OrderedReady)"
		next = nil
	}
	v := j.down(PodMissing, m, string(PodMissing), message, next)
	j.brief(brief)
	return v
}

// notCreated says why the StatefulSet can't create a pod, if a warning does, and what to do.
func (j *obstacleJudge) notCreated() (why string, next advice.Steps) {
	t := j.report.Set.Value.Trouble
	if t.Reason == "" || j.Now.Sub(t.Last) > createRetried {
		return "", advice.Do("find out why", j.kubectl("describe statefulset", j.report.Key.Name))
	}
	next = advice.Do("resolve that; the StatefulSet then creates it")
	if i := slices.IndexFunc(refusals, func(r [2]string) bool { return strings.Contains(t.Message, r[0]) }); i >= 0 {
		next = advice.Do(refusals[i][1])
	}
	if quota := exceededQuota(t.Message); quota != "" {
		next = advice.Do("raise the quota or delete what is not needed", j.kubectl("describe resourcequota", quota))
	}
	return fmt.Sprintf(": its StatefulSet can't create it%s: %s", j.lasted(t.First), refusal(t.Message)), next
}

// nodeLost reports whether the pod's node no longer reports: its pods become unready, and their containers keep their
// state.
func nodeLost(p model.Pod) bool {
	markedUnready := p.Ready == "False" && p.ContainersReady == "True" && p.ReadyReason != "ReadinessGatesNotReady"
	return p.Reason == "NodeLost" || markedUnready
}

// reasonNotReady is the reason of a member whose etcd runs, but fails its readiness probe.
const reasonNotReady = "NotReady"

// unscheduled reports whether the member has a pod without a node.
func (r *MemberReport) unscheduled() bool { return r.PodState.Known() && r.PodState.Value.Node == "" }
