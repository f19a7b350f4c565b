package memberhealth

import (
	"cmp"
	"fmt"
	"strings"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/facts"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/finding"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/phrase"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/remedy"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/tally"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// Without --live and without a current published status, the pod is the main evidence about a member. A pod can prove that etcd is down. A
// ready pod proves that etcd serves only if the probe, or another signal such as a Lease, needs a quorum.

// evaluatePod evaluates a member by its pod and Lease, if there is no better source. These objects prove neither roles nor replication.
func (ev *Evaluator) evaluatePod(m *tally.Member) tally.Vote {
	pod, podKnown := m.PodState.Get()
	etcd := pod.Etcd
	agentless := pod.NoAgent && m.Published.Source != model.SourceAgent
	switch {
	case m.Address != "":
		// The member is externally managed, and has a Lease but no pod.
		m.Basis = model.SourceMemberLease
		return ev.evaluateLease(m)
	case m.NoPod:
		return ev.reportMissingPod(m)
	case !podKnown:
		return ev.reportUnknown(finding.PodUnread, m, string(finding.PodUnread), "the state of the pod is unknown", advice.Do("grant permission to read pods, or add the pods to the files").Then(remedy.AskLive("You can also query etcd with --live")))
	case facts.HasPodEnded(pod) && !pod.Deleting.IsZero() && ev.Now.Sub(pod.Deleting) < facts.TerminationOverdue:
		return ev.evaluateTerminatingPod(m) // Every deleted pod ends shortly before it disappears.
	case facts.HasPodEnded(pod):
		v := ev.reportDown(finding.PodNotRunning, m, "Pod"+pod.Phase, fmt.Sprintf("the pod ended%s: %s%s", ev.DescribeAgo(pod.ReadySince), pod.Phase, phrase.InBrackets(pod.Reason, phrase.OneLine(pod.Message))), ev.advisor.LostMembers.DeleteEndedPod(*m.Member))
		ev.found.SetBrief("the pod ended: " + pod.Phase + phrase.InBrackets(pod.Reason, ""))
		return v
	case !pod.Deleting.IsZero():
		return ev.evaluateTerminatingPod(m)
	case pod.Phase == "Pending" && etcd.State != "Running":
		return ev.reportPendingPod(m)
	case etcd.Name == "":
		return ev.reportUnknown(finding.PodUnread, m, "NoEtcdContainer", "the etcd container of pod "+m.Pod+" cannot be identified. Name the container etcd, "+
			"or start etcd in only one container", nil)
	case ev.DescribeLostNode(*m.Member) != "":
		return ev.evaluateOnLostNode(m)
	case etcd.State != "Running" && !etcd.Ready:
		return ev.reportCrash(m)
	case !etcd.Ready:
		return ev.evaluateUnreadyPod(m)
	case facts.IsReadyWithoutLeader(*m.Member):
		v := ev.reportUnknown(finding.MemberNotServing, m, tally.ReasonNotProven, "etcd has no leader at the end of the log, and no readiness probe shows that",
			advice.Do("read etcd's log", ev.advisor.Commands.ReadLogs(m.Pod, etcd.Name)).Then(remedy.AskLive("or query etcd with --live")))
		ev.found.SetBrief("no leader in the log")
		return v
	case ev.Cluster.Key.Kind == model.KindEtcd:
		return ev.evaluateLease(m)
	case pod.ReadsWhenReady && (!m.HasEtcdMember || facts.IsObserverBlind(*m.Member) || agentless):
		// The probe needs a quorum, so a ready pod proves that the member serves. If an agent should publish and is silent, the node may be
		// cut off, and the pod's readiness may be outdated too.
		m.SetHealth(tally.Healthy, "", "")
		return tally.VoteUp
	case ev.Cluster.Unmanaged == model.StaticPods && m.Node.Value.Voter.Status == "True" && m.Node.Value.Ready == "True":
		m.SetHealth(tally.Healthy, "", "") // RKE2's server checks the member, and reports the result in a condition of the node.
		return tally.VoteUp
	case ev.Cluster.APIServerReady && ev.Size() == 1 && !m.Live.Known() && !facts.IsSeekingLeader(*m.Member):
		m.SetHealth(tally.Healthy, "", "") // kube-apiserver is ready only while its etcd responds.
		return tally.VoteUp
	case ev.HasStoredNodeLease() && !facts.IsSeekingLeader(*m.Member):
		// This etcd stores the Kubernetes cluster's own objects, so a renewed node Lease is a committed write.
		m.SetHealth(tally.Healthy, "", "")
		ev.found.Add(finding.NotProven, finding.Notice, m.Name, "etcd runs, and the nodes renew their Leases. That proves a quorum, but not that each member serves", remedy.AskLive("query etcd with --live"))
		return tally.VoteUp
	}
	next := ev.advisor.Filter.KeepPossible(remedy.AskLive("query etcd with --live")).Or(advice.Do("to find out whether the member serves, run 'etcdctl endpoint health' against the member"))
	message := "the container is ready, which proves only what the readiness probe checks"
	if !etcd.Probed {
		message = "the container runs, but has no readiness probe that would show whether etcd serves"
	}
	return ev.reportUnknown(finding.NotProven, m, tally.ReasonNotProven, message, next)
}

// evaluateUnreadyPod evaluates a member whose etcd runs and is not ready.
func (ev *Evaluator) evaluateUnreadyPod(m *tally.Member) tally.Vote {
	pod, druid := m.PodState.Value, ev.Cluster.Key.Kind == model.KindEtcd
	etcd := pod.Etcd
	switch {
	case druid && pod.Other.Name != "" && pod.Other.State != "Running":
		return ev.reportStoppedSidecar(m)
	case druid && ev.hasNeverJoined(*m.Member):
		return ev.reportDown(finding.MemberNotJoined, m, string(finding.MemberNotJoined), "has never joined the cluster: the member's Lease never had a "+
			"holder, and etcd is not ready", advice.Do("find out why in the log of the backup sidecar, which adds the member to the cluster", ev.advisor.Commands.ReadLogs(m.Pod, "backup-restore")))
	case ev.Now.Sub(facts.Later(pod.ReadySince, etcd.Since)) > facts.FormingTime && ev.diagnoser.ServesDespiteProbe(*m.Member):
		m.SetHealth(tally.Healthy, "", "") // The finding ContainerNotReady reports the probe.
		return tally.VoteUp
	case druid && !etcd.Since.IsZero() && ev.Now.Sub(etcd.Since) <= facts.StartGrace:
		return ev.reportUnknown(finding.MemberNotServing, m, "JustStarted", fmt.Sprintf("etcd started %s ago and is not ready yet: the readiness probe may not have run", phrase.Age(ev.Now, etcd.Since)), advice.Do("check again in a minute").Then(remedy.AskLive(", or query etcd now with --live")))
	}
	message := "etcd runs, but has not been ready" + ev.DescribeDuration(facts.Later(pod.ReadySince, etcd.Since))
	// A probe fails several times before the pod becomes unready. Events from much earlier belong to another failure.
	if t := pod.Trouble; t.Reason == "Unhealthy" && t.Last.After(pod.ReadySince.Add(-time.Minute)) {
		message += ": " + phrase.OneLine(pod.Trouble.Message)
	}
	m.SetHealth(tally.Unhealthy, reasonNotReady, message)
	ev.found.Add(finding.MemberNotServing, finding.Warning, m.Name, message, advice.Do("read etcd's log", ev.advisor.Commands.ReadLogs(m.Pod, etcd.Name)).Then(remedy.AskLive("or query etcd with --live")))
	ev.found.SetBrief("not ready" + ev.DescribeRoughDuration(facts.Later(pod.ReadySince, etcd.Since)))
	if !druid || etcd.Since.IsZero() {
		return tally.VoteUnknown // A probe other than etcd-druid's may fail because of an alarm, or may check something else.
	}
	return tally.VoteDown
}

// reportStoppedSidecar reports a member of etcd-druid whose sidecar does not run. etcd's container then runs without etcd, because the
// sidecar prepares the data and the configuration.
func (ev *Evaluator) reportStoppedSidecar(m *tally.Member) tally.Vote {
	c := m.PodState.Value.Other
	next := advice.Do("read the log of the container's last run", ev.advisor.Commands.ReadLogs(m.Pod, c.Name, "-p"))
	if !facts.HasRun(c) {
		next = advice.Do("find out why", ev.advisor.Commands.Kubectl("describe pod", m.Pod))
	}
	code, message := finding.MemberNotServing, "etcd is not ready: "
	if ev.hasNeverJoined(*m.Member) {
		code, message = finding.MemberNotJoined, "has never joined the cluster: "
	}
	v := ev.reportDown(code, m, cmp.Or(c.Reason, "ContainerNotRunning"), message+"container "+c.Name+", which prepares etcd's start, "+ev.DescribeContainer(c), next)
	ev.found.SetBrief("container " + c.Name + " is not running")
	return v
}

// hasNeverJoined reports whether etcd-druid's sidecar has never reported the member. The sidecar renews the Lease as soon as etcd responds.
func (ev *Evaluator) hasNeverJoined(m model.Member) bool {
	lease, known := m.Lease.Get()
	return known && lease.IsZero() && !m.LeaseRole.Known() && !m.EtcdStatus.Known()
}

// reportMissingPod reports a member without a pod, and why the pod is not created.
func (ev *Evaluator) reportMissingPod(m *tally.Member) tally.Vote {
	message := "there is no pod " + m.Pod
	brief := message
	why, next := ev.advisor.Pods.ExplainMissingPod()
	message += why
	if quota := remedy.FindExceededQuota(why); quota != "" {
		brief = "quota " + quota + " forbids the pod"
	} else if why != "" {
		brief = "the API server refuses the pod"
	}
	// The earlier pod is the one to repair.
	if first := ev.FindAwaitedPredecessor(*m.Member); why == "" && first != "" {
		message += ": the StatefulSet creates the pod when " + first + " is ready (podManagementPolicy OrderedReady)"
		next = advice.Do("follow the findings about " + first + " first. The pod is then created automatically").That(advice.Refers)
	}
	v := ev.reportDown(finding.PodMissing, m, string(finding.PodMissing), message, next)
	ev.found.SetBrief(brief)
	return v
}

// reasonNotReady is the reason of a member whose etcd runs, but fails its readiness probe.
const reasonNotReady = "NotReady"

// reportCrash reports a member whose pod runs without etcd.
func (ev *Evaluator) reportCrash(m *tally.Member) tally.Vote {
	etcd := m.PodState.Value.Etcd
	reason := cmp.Or(etcd.Reason, "ContainerNotRunning")
	next := advice.Do("read the log of the container's last run", ev.advisor.Commands.ReadLogs(m.Pod, etcd.Name, "-p"))
	// A container that has never run has no log.
	if !facts.HasRun(etcd) {
		next = advice.Do("find out why", ev.advisor.Commands.Kubectl("describe pod", m.Pod))
	}
	if etcd.Last.Reason == facts.OOMKilled {
		reason = facts.OOMKilled
	}
	v := ev.reportDown(finding.PodNotRunning, m, reason, "etcd is not running: the container "+ev.DescribeContainer(etcd), next)
	ev.found.SetBrief("etcd is not running (" + reason + ")")
	return v
}

// reportPendingPod reports a member whose pod has not started etcd.
func (ev *Evaluator) reportPendingPod(m *tally.Member) tally.Vote {
	pod := m.PodState.Value
	describe := ev.advisor.Commands.Kubectl("describe pod", m.Pod)
	i := pod.Init
	initBlocked := i.Reason != "" && i.Reason != "PodInitializing"
	if i.Name != "" && (facts.HasExited(i) || i.State == "Running" || initBlocked) {
		what, brief := ev.DescribeContainer(i), " fails"
		if i.State == "Running" {
			what, brief = "has been running"+ev.DescribeDuration(i.Since), " has not finished"
		}
		message := fmt.Sprintf("etcd has not started%s: init container %s %s", ev.DescribeDuration(pod.Created), i.Name, what)
		next := advice.Do("read the init container's log", ev.advisor.Commands.ReadLogs(m.Pod, i.Name))
		if !facts.HasRun(i) {
			next = advice.Do("find out why", describe)
		}
		v := ev.reportDown(finding.PodNotRunning, m, "InitContainer", message, next)
		ev.found.SetBrief("init container " + i.Name + brief)
		return v
	}
	if c := m.Claim.Value; c.NoNode && pod.Node == "" {
		where, next := "on node "+c.Node+", which does not exist", advice.Lead("unless node "+c.Node+" comes back, the member's data is lost. ", ev.advisor.LostMembers.ReplaceLostMember(*m.Member))
		brief := "the volume's node " + c.Node + " does not exist"
		if c.Node == "" {
			brief = "there is no node in " + c.Zone + " for the volume"
			where, next = "in "+c.Zone+", which has no node", advice.Lead("add a node in that zone. If that is not possible, the member's data is lost. ", ev.advisor.LostMembers.ReplaceLostMember(*m.Member))
		}
		v := ev.reportDown(finding.PodNotRunning, m, "VolumeNodeMissing", fmt.Sprintf("the pod has been Pending%s: volume %s can only be used %s", ev.DescribeDuration(pod.Created), c.Volume, where), next)
		ev.found.SetBrief(brief)
		return v
	}
	reason, message := cmp.Or(pod.Etcd.Reason, pod.Reason, "PodPending"), cmp.Or(pod.Etcd.Message, pod.Message)
	if t := pod.Trouble; message == "" && t.Reason != "" {
		message = t.Reason + ": " + phrase.OneLine(t.Message)
	}
	if strings.Contains(reason, "Image") && pod.Etcd.Image != "" {
		message = "image " + pod.Etcd.Image + ": " + message
	}
	if c := m.Claim.Value; c.Node != "" && pod.Node == "" {
		message = strings.TrimPrefix(message+"; the volume can only be used on node "+c.Node, "; ")
	}
	next := advice.Do("read the pod's events to find out why", describe)
	if pod.Node != "" && ev.diagnoser.IsRestarting(*m.Member) {
		next = advice.Do("the replacement pod is starting. Wait until the member is back. Do not restart any other member until then")
	}
	v := ev.reportDown(finding.PodNotRunning, m, reason, "the pod has been Pending"+ev.DescribeDuration(pod.Created)+phrase.InBrackets(reason, message)+ev.describeClaimTrouble(*m.Member), next)
	ev.found.SetBrief("the pod is Pending (" + reason + ")")
	return v
}

// describeClaimTrouble continues a message with what is wrong with the PVC of a pending pod.
func (ev *Evaluator) describeClaimTrouble(m model.Member) string {
	switch c, known := m.Claim.Get(); {
	case m.NoClaim:
		return ". The PVC does not exist"
	case known && !c.Deleting.IsZero():
		return ". PVC " + c.Name + " is being deleted"
	case known && c.Phase != "Bound":
		return fmt.Sprintf(". PVC %s is %s (storage class %s)", c.Name, c.Phase, cmp.Or(c.StorageClass, "none"))
	default:
		return ""
	}
}

// evaluateTerminatingPod evaluates a member whose pod is being deleted.
func (ev *Evaluator) evaluateTerminatingPod(m *tally.Member) tally.Vote {
	pod := m.PodState.Value
	v := tally.VoteDown
	if pod.Etcd.Ready && !facts.IsNodeCertainlyOff(*m.Member) {
		v = tally.VoteUnknown // The member serves until etcd stops.
	}
	since := "the pod has been Terminating" + ev.DescribeDuration(pod.Deleting)
	lost := ev.DescribeLostNode(*m.Member)
	switch overdue := ev.Now.Sub(pod.Deleting) > facts.TerminationOverdue; {
	case lost != "":
		m.SetHealth(tally.Unhealthy, string(finding.NodeLost), lost+", and "+since)
		ev.found.Add(finding.NodeLost, finding.Warning, m.Name, m.Message+". The deletion cannot finish without the node", ev.advisor.LostMembers.FreeFromNode(*m.Member))
		ev.found.SetBrief(summarizeLostNode(lost, *m.Member))
	case overdue && pod.Finalizer != "" && pod.Etcd.State != "Running":
		m.SetHealth(tally.Unhealthy, string(finding.PodTerminating), since+": finalizer "+pod.Finalizer+" blocks the deletion")
		ev.found.Add(finding.PodTerminating, finding.Warning, m.Name, m.Message, advice.Do("do not restart any other member. Find out why the finalizer's "+
			"controller does not remove the finalizer. If that controller is permanently gone, remove the pod's finalizers", ev.advisor.Commands.ChangePod("patch pod", m.Pod).With("--type=merge -p", `{"metadata":{"finalizers":null}}`)))
	case overdue:
		m.SetHealth(tally.Unhealthy, string(finding.PodTerminating), since+": the kubelet of node "+cmp.Or(pod.Node, "none")+" has not stopped the pod")
		next := advice.Do("do not restart any other member. Find out why the pod does not stop", ev.advisor.Commands.Kubectl("describe pod", m.Pod))
		// The node was not read, and a lost node is the usual reason why a pod does not stop.
		if !m.Node.Known() {
			next = advice.Do("check node " + pod.Node).Then(ev.advisor.LostMembers.FreeFromNode(*m.Member))
		}
		ev.found.Add(finding.PodTerminating, finding.Warning, m.Name, m.Message, next)
	default:
		m.SetHealth(tally.Unhealthy, string(finding.PodTerminating), "the pod is being deleted")
		ev.found.Add(finding.PodTerminating, finding.Warning, m.Name, m.Message,
			advice.Do("wait until the member is back. Do not restart any other member until then").Then(ev.advisor.Pods.NoteReturn(*m.Member)))
	}
	return v
}
