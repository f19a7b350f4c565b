package memberhealth

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/diagnosis"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/facts"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/finding"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/phrase"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// A pod can stay Pending because of the scheduler, a volume or a node. Replacing the member would then usually discard intact data and fix
// nothing. This file finds the object that blocks the pod, so that the advice repairs that object.

// blocker is something in Kubernetes that keeps a member's pod from starting. Nothing is then wrong with etcd or the data.
type blocker struct {
	cause, details string
	next           advice.Steps
}

// ExplainPendingPods adds the blocker of a pod, or the trouble of its node, to each member's failure finding. It changes the findings in
// place. It runs after the comparison with the member list, which can show that a member has failed to join.
func (ev *Evaluator) ExplainPendingPods(findings []finding.Finding) {
	for i := range ev.state.Members {
		m := &ev.state.Members[i]
		at := slices.IndexFunc(findings, func(f finding.Finding) bool { return f.Subject == m.Name && f.IsMemberFailure() })
		pod, known := m.PodState.Get()
		if at < 0 || !known {
			continue
		}
		f := &findings[at]
		if o := ev.findBlocker(*m.Member); o.cause != "" {
			f.Message = "the pod has been Pending" + ev.DescribeDuration(pod.Created) + ": " + o.cause + phrase.InBrackets("", o.details)
			f.Brief, f.Steps, m.Message, m.IsExplained = o.cause, ev.advisor.Filter.KeepPossible(o.next), f.Message, true
			f.IsUnplaced = pod.Node == ""
		} else if state, next := ev.advisor.Nodes.ExplainNodeTrouble(m.Node.Value); m.Node.Value.Trouble.Type != "" {
			f.Message += "; " + state
			// A fatal error or an ended pod has more specific advice than the node's condition.
			if ev.diagnoser.Diagnose(*m.Member).Weight() < diagnosis.WeightFatal && !facts.HasPodEnded(pod) {
				f.Brief, f.Steps, m.IsExplained = state, next, true
			}
		}
	}
}

// findBlocker returns what keeps a pod pending, or zero if that is unknown. It prefers objects to the scheduler's messages, which name
// neither nodes nor finalizers.
func (ev *Evaluator) findBlocker(m model.Member) blocker {
	pod, claim := m.PodState.Value, m.Claim.Value
	if pod.Phase != "Pending" || !pod.Deleting.IsZero() || pod.Etcd.State == "Running" {
		return blocker{}
	}
	if pod.Node != "" {
		return ev.findBlockerOnNode(m)
	}
	said := pod.Message
	if pod.Trouble.Reason == "FailedScheduling" {
		said = cmp.Or(said, pod.Trouble.Message)
	}
	// The rest of the message says why preemption does not help, and its reasons must not be matched below.
	said, _, _ = strings.Cut(said, " preemption:")
	if !claim.Deleting.IsZero() && claim.Finalizer != "" {
		return blocker{"finalizer " + claim.Finalizer + " blocks the deletion of the old PVC", claim.Name + " has been Terminating" + ev.DescribeDuration(claim.Deleting), ev.advisor.Volumes.ReleaseClaim(claim)}
	}
	for _, c := range append([]model.Claim{claim}, m.OtherClaims...) {
		if c.Phase == "Lost" {
			return blocker{"the volume of PVC " + c.Name + " no longer exists", "", advice.Do("follow the finding about that PVC").That(advice.Refers)}
		}
		// With WaitForFirstConsumer, a PVC is Pending because its pod is. Blame the PVC only if an event or the scheduler does.
		if c.Phase == "Pending" && (c.Trouble.Reason != "" || strings.Contains(said, "unbound") || strings.Contains(said, "volumes to bind")) {
			why, next := ev.advisor.Volumes.ExplainUnboundClaim(c)
			return blocker{"PVC " + c.Name + " is not bound", why, next}
		}
	}
	if pod.Reason == "SchedulingGated" && pod.Gate == v1alpha1.RestoreGate {
		next := advice.Do("do not remove the gate. See what the task is waiting for", ev.advisor.Commands.PluginOnCluster("rollout status", ""))
		if len(ev.Cluster.MemberTasks) == 0 { // A restore leaves its gated template as the previous revision.
			next = next.Do("If you have undone a rollout since that task ended, return to a revision without the gate, and delete the pods that wait")
		}
		return blocker{"a restore holds the pod", "scheduling gate " + pod.Gate, next}
	}
	if pod.Reason == "SchedulingGated" && pod.Gate != "" {
		return blocker{"scheduling gate " + pod.Gate + " blocks the pod", "", advice.Do("find out why the gate's controller does not remove the gate. " +
			"Do not restart any other member")}
	}
	if isMisplaced(m, said) {
		return blocker{"the volume was created where the pod cannot run",
			"StorageClass " + claim.StorageClass + " binds immediately, and chose " + cmp.Or(claim.Node, claim.Zone) + " without regard to the pod",
			advice.Do("use a StorageClass with volumeBindingMode WaitForFirstConsumer. Then delete the pod and PVC " + claim.Name +
				". That PVC has never held data, unless you bound an existing volume to it")}
	}
	if claim.NoNode {
		return blocker{} // The finding says so already.
	}
	// VolumeNodes can use the member's volume. These nodes are the cause only if none of them accepts the pod.
	if len(m.VolumeNodes) > 0 && !slices.ContainsFunc(m.VolumeNodes, func(n model.Node) bool { state, _ := ev.explainClosedNode(n, said); return state == "" }) {
		state, next := ev.explainClosedNode(m.VolumeNodes[0], said)
		if claim.Node != "" && m.VolumeNodes[0].OutOfService {
			next = advice.Lead("unless node "+claim.Node+" comes back, the member's data is lost. ", ev.advisor.LostMembers.ReplaceLostMember(m))
		}
		if len(m.VolumeNodes) == 1 {
			return blocker{state, "the volume cannot be used on any other node", next}
		}
		return blocker{state, "the other nodes that can use the volume do not accept the pod either", next}
	}
	for _, r := range schedulerReasons {
		if found := r.pattern.FindStringSubmatch(said); found != nil {
			where := ""
			if place := cmp.Or(claim.Node, claim.Zone); place != "" {
				where = "; the volume can only be used in " + place
				if claim.Node != "" {
					where = "; the volume can only be used on node " + place
				}
			}
			fill := strings.NewReplacer("$1", found[len(found)-1]).Replace
			next := advice.Do(fill(r.next[0].Text), r.next[0].Commands...)
			if r.mayChangeTemplate {
				next = next.That(advice.ChangesTemplate)
			}
			if r.mayMoveMember {
				next = next.Then(ev.advisor.Placement.MoveToOtherNodes(m))
			}
			return blocker{fill(r.cause), phrase.OneLine(strings.TrimSuffix(said, ".")) + where, next}
		}
	}
	return blocker{}
}

// isMisplaced reports whether the only pod that a PVC has ever had cannot be scheduled, because the volume was created before the pod had a node.
func isMisplaced(m model.Member, schedulerMessage string) bool {
	c := m.Claim.Value
	isUnused := m.PodState.Value.Created.Sub(c.Created).Abs() < safety.CreatedTogether && c.FilledBy+c.RestoredBy == ""
	// Other reasons may rule out a node that is in the right place, and may be temporary.
	hasOtherReason := phrase.Regexp(`Insufficient|Too many pods|max volume count|free ports|unschedulable|node\.kubernetes\.io/`).MatchString(schedulerMessage)
	isElsewhere := c.Node+c.Zone != "" && phrase.Regexp(volumeElsewhere).MatchString(schedulerMessage)
	return c.ProvisionedEarly && isUnused && isElsewhere && !hasOtherReason
}

const volumeElsewhere = `volume node affinity conflict|PersistentVolume's node affinity|no available volume zone`

// schedulerReasons are the reasons for which the scheduler rejects nodes. The scheduler's message has a reason for each node, and the first
// match wins. Reasons that rule out nodes which were never meant for the pod therefore come last.
var schedulerReasons = []struct {
	pattern *regexp.Regexp
	cause   string
	next    advice.Steps
	// mayChangeTemplate is true if next suggests a change of the pod template.
	mayChangeTemplate bool
	// mayMoveMember is true if moving the member to another node is also a fix.
	mayMoveMember bool
}{
	{
		pattern: regexp.MustCompile(`Insufficient ([\w./-]*\w)`), cause: "no eligible node has enough $1",
		next:              advice.Do("free $1 on a node that can use the volume, or add such a node. A priority class lets etcd preempt other pods. Keep the PVC"),
		mayChangeTemplate: true,
	},
	{
		pattern: regexp.MustCompile(`Too many pods`), cause: "the eligible nodes are at their pod limit",
		next: advice.Do("move other pods away, or add a node that can use the " +
			"volume. Keep the PVC"),
	},
	{
		pattern: regexp.MustCompile(`exceed max volume count`), cause: "the eligible nodes cannot attach more volumes",
		next: advice.Do("move other pods with volumes away, or add a node that can use the volume. Keep the PVC"),
	},
	{
		pattern: regexp.MustCompile(`free ports`), cause: "the pod's host port is in use",
		next: advice.Do("stop the other pod that uses this port, or add a node"),
	},
	{
		pattern: regexp.MustCompile(`enough free storage`), cause: "no node has free space for the volume",
		next: advice.Do("free or add capacity in the PVC's StorageClass"),
	},
	{
		pattern: regexp.MustCompile(`taint \{node.kubernetes.io/([a-z]+-pressure|not-ready|unreachable|network-unavailable)`), cause: "a node that the pod needs has taint $1",
		next: advice.Do("repair that node, and keep the PVC. The pod then starts automatically", advice.Kubectl("get nodes")),
	},
	{
		pattern: regexp.MustCompile(`were unschedulable`), cause: "a node that the pod needs is cordoned",
		next: advice.Do("uncordon that node. Do not drain any other node until "+
			"this member is back. Find the node", advice.Kubectl("get nodes")),
	},
	{
		pattern: regexp.MustCompile(volumeElsewhere), cause: "the volume is in a zone or on a node where the pod cannot run",
		next:              advice.Do("add a node where the volume is, or let the pod run there (node selector, tolerations, anti-affinity). Keep the PVC"),
		mayChangeTemplate: true, mayMoveMember: true,
	},
	{
		pattern: regexp.MustCompile(`anti-affinity`), cause: "the pod's anti-affinity needs a node without another member or matching pod",
		next:              advice.Do("add a node, or move other pods that the rule matches (such as a Job's). Alternatively, make the rule preferred instead of required"),
		mayChangeTemplate: true,
	},
	{
		pattern: regexp.MustCompile(`topology spread`), cause: "no node meets the pod's topology spread constraints",
		next: advice.Do("add a node in the zone that lacks a member, with " +
			"the label of the topology key. Alternatively, relax the constraint"),
		mayChangeTemplate: true,
	},
	{
		pattern: regexp.MustCompile(`node affinity|node selector`), cause: "no node matches the pod's node selector or affinity",
		next:              advice.Do("label a node, or correct the selector", advice.Kubectl("get nodes --show-labels")),
		mayChangeTemplate: true,
	},
	{
		pattern: regexp.MustCompile(`taint \{([^:}]+)`), cause: "the pod does not tolerate taint $1",
		next:              advice.Do("add a node without that taint, remove the taint, or give the pod a toleration"),
		mayChangeTemplate: true,
	},
	{
		pattern: regexp.MustCompile(`no nodes available`), cause: "there is no node",
		next: advice.Do("add a node"),
	},
}

// findBlockerOnNode returns what blocks a pod that has been scheduled.
func (ev *Evaluator) findBlockerOnNode(m model.Member) blocker {
	pod := m.PodState.Value
	if lost := ev.DescribeLostNode(m); lost != "" {
		return blocker{lost, "", ev.advisor.LostMembers.FreeFromNode(m)}
	}
	initRan := pod.Init.Name != "" && facts.HasRun(pod.Init)
	if ev.diagnoser.Diagnose(m).Weight() >= diagnosis.WeightFatal || pod.Init.State == "Running" || initRan {
		return blocker{} // A container is the cause.
	}
	last := func(part string) string {
		for _, e := range slices.Backward(append([]model.Event{pod.Trouble}, m.Events...)) {
			if strings.Contains(e.Reason+" "+e.Message, part) {
				return phrase.OneLine(e.Message)
			}
		}
		return ""
	}
	switch other, attach := m.AttachedTo, cmp.Or(last("Multi-Attach"), last("FailedAttachVolume")); {
	case other.Ready == "Unknown":
		return blocker{"the volume is still attached to node " + other.Name, "that node has not reported" + ev.DescribeDuration(other.Since),
			advice.Do("keep the PVC. If machine "+other.Name+" is certainly off, let Kubernetes detach the volume", advice.TaintOutOfService(other.Name))}
	case strings.Contains(attach, "Multi-Attach") && ev.IsDeployment():
		// A Deployment's rolling update keeps the old pod until the new pod is ready, so the volume is never released.
		return blocker{"the old pod still uses the volume", attach, ev.advisor.Pods.UseRecreateStrategy()}
	case ev.mayPassByRetry(m) && !volumeUsers.MatchString(attach) && m.Node.Value.Trouble.Type == "":
		return blocker{}
	case strings.Contains(attach, "Multi-Attach"), other.Name != "" && attach != "":
		return ev.explainAttachedVolume(m, attach)
	case attach != "":
		return blocker{"the volume cannot be attached to node " + pod.Node, attach, advice.Do("keep the PVC. Check the disk at the storage provider, and " +
			"the log of the storage driver's controller")}
	}
	if state, next := ev.advisor.Nodes.ExplainNodeTrouble(m.Node.Value); m.Node.Value.Trouble.Type != "" {
		return blocker{state, phrase.OneLine(pod.Trouble.Message), next}
	}
	if mount := cmp.Or(last("MountVolume"), last("FailedMount")); mount != "" {
		if !m.Claim.Known() && (m.Unclaimed || ev.IsOnHosts()) {
			return blocker{"a volume can't be mounted on node " + pod.Node, mount,
				advice.Do("keep the member's data. The kubelet mounts this pod's volumes itself, so read the kubelet's log on node " + pod.Node)}
		}
		return blocker{"a volume can't be mounted on node " + pod.Node, mount,
			advice.Do("keep the PVC, and fix the reported error. Check the storage and the storage driver's pod on that node", advice.Kubectl("get pods -A --field-selector", "spec.nodeName="+pod.Node))}
	}
	if sandbox := last("FailedCreatePodSandBox"); sandbox != "" {
		return blocker{"node " + pod.Node + " cannot create the pod's network or sandbox", sandbox,
			advice.Do("on that node, check the network plugin, the free IP addresses and the container runtime", advice.Kubectl("get pods -A --field-selector", "spec.nodeName="+pod.Node))}
	}
	return blocker{}
}

// mayPassByRetry reports whether a pod is too new for an error of its volumes or its sandbox to count. The kubelet retries, and such errors
// are usual while a disk moves to another node. A task that is making progress gets more time, and reports what it waits for.
func (ev *Evaluator) mayPassByRetry(m model.Member) bool {
	return ev.HasNewPod(m) && (ev.Now.Sub(m.PodState.Value.Created) < facts.StartGrace || ev.HasAdvancingTask())
}

var (
	attachedVolume = regexp.MustCompile(`for volume "([^"]+)"`)
	volumeUsers    = regexp.MustCompile(`used by pod\(s\) ([\w.-]+(?:, [\w.-]+)*)`)
)

// explainAttachedVolume returns the blocker of a pod that needs a volume which is attached to another node. The volume need not be the data
// volume, and its user can be a member that the quorum needs. said is the event's message.
func (ev *Evaluator) explainAttachedVolume(m model.Member, said string) blocker {
	volume, users := m.Claim.Value.Volume, []string(nil)
	if found := attachedVolume.FindStringSubmatch(said); found != nil {
		volume = found[1]
	}
	if found := volumeUsers.FindStringSubmatch(said); found != nil {
		users = strings.Split(found[1], ", ")
	}
	if sharing := ev.SelectOthers(m, func(o model.Member) bool { return slices.Contains(users, o.Pod) }); len(sharing) > 0 {
		user := sharing[0].Name
		return blocker{"a shared volume is attached to the node of " + user, said,
			advice.Do("do not stop " + user + ", and do not detach the volume. Give the pods a ReadWriteMany PVC instead of that volume, " +
				"or remove the volume from the pod template. Then delete pod " + m.Pod).That(advice.ChangesTemplate)}
	}
	find := advice.Kubectl("get volumeattachments").Pipe(advice.Program("grep", cmp.Or(volume, "true")))
	isOwn := func(c model.Claim) bool { return c.Volume == volume }
	if m.Claim.Value.Volume != "" && !isOwn(m.Claim.Value) && !slices.ContainsFunc(m.OtherClaims, isOwn) {
		return blocker{"a volume other than the data volume is attached to another node", said,
			advice.Do("do not stop any member, and do not detach the volume. If several pods mount the volume, use a ReadWriteMany PVC. Find the attachment", find).
				That(advice.ChangesTemplate)}
	}
	return blocker{"the volume is still attached to " + cmp.Or(advice.Prefixed("node ", m.AttachedTo.Name), "another node"), said,
		advice.Do("keep the PVC, and stop whatever uses the volume on that node, unless that is another member. "+
			"If that machine is certainly off, taint the node out-of-service. Find the attachment", find)}
}

// explainClosedNode says why a node takes no pod, and what to do. said is the scheduler's message, which shows the taints that the pod does not tolerate.
func (ev *Evaluator) explainClosedNode(n model.Node, said string) (state string, next advice.Steps) {
	switch {
	case n.Ready == "Unknown":
		return "node " + n.Name + " has not reported" + ev.DescribeDuration(n.Since), advice.Do("bring node " + n.Name + " back, or add a node that can use the volume. " +
			"Do not restart any other member")
	case n.Trouble.Type != "":
		return ev.advisor.Nodes.ExplainNodeTrouble(n)
	case n.Leaving:
		return "node " + n.Name + " has been cordoned" + ev.DescribeDuration(n.LeavingSince), advice.Do("do not drain any other node. "+
			"When the maintenance is over, uncordon this node", advice.Kubectl("uncordon", n.Name))
	}
	for taint := range strings.FieldsSeq(n.Taints) {
		if strings.Contains(said, "{"+taint+":") {
			return "node " + n.Name + " has taint " + taint, advice.Do("give the pod a toleration, or remove the taint", advice.Kubectl("taint node", n.Name, taint+"-")).
				That(advice.ChangesTemplate)
		}
	}
	return "", nil
}
