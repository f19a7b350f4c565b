package health

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// obstacleJudge finds what in Kubernetes keeps a pod from being created, scheduled or started.
type obstacleJudge struct {
	*recorder
	diagnoser *diagnoser
	advisor   *advisor
	recovery  *recovery
}

// obstacle is something in Kubernetes that keeps a member's pod from starting. Nothing is wrong with etcd or its data then.
type obstacle struct {
	cause, details string
	next           advice.Steps
}

// obstacles names what Kubernetes holds against each member that is down, in the finding about that member.
func (j *obstacleJudge) obstacles() {
	for i := range j.report.Members {
		m := &j.report.Members[i]
		at := slices.IndexFunc(j.report.Findings, func(f Finding) bool { return f.Subject == m.Name && slices.Contains(explained, f.Code) })
		pod, known := m.PodState.Get()
		if at < 0 || !known {
			continue
		}
		f := &j.report.Findings[at]
		if o := j.obstacle(m.Member); o.cause != "" {
			f.Message = "its pod has been Pending" + j.lasted(pod.Created) + ": " + o.cause + because("", o.details)
			f.brief, f.Steps, m.Message, m.explained = o.cause, new(j.possible(o.next)), f.Message, true
		} else if state, next := j.nodeTrouble(m.Node.Value); m.Node.Value.Trouble.Type != "" {
			f.Message += "; its " + state
			if j.diagnoser.diagnose(m.Member).weight() < 5 && !podEnded(pod) {
				f.brief, f.Steps, m.explained = "its "+state, &next, true
			}
		}
	}
}

// obstacle finds what holds a pending pod. Objects come before the messages about them, which name neither nodes nor finalizers.
func (j *obstacleJudge) obstacle(m model.Member) obstacle {
	pod, claim := m.PodState.Value, m.Claim.Value
	if pod.Phase != "Pending" || !pod.Deleting.IsZero() || pod.Etcd.State == "Running" {
		return obstacle{}
	}
	if pod.Node != "" {
		return j.obstacleOnNode(m)
	}
	said := pod.Message
	if pod.Trouble.Reason == "FailedScheduling" {
		said = cmp.Or(said, pod.Trouble.Message)
	}
	said, _, _ = strings.Cut(said, " preemption:")
	if !claim.Deleting.IsZero() && claim.Finalizer != "" {
		return obstacle{"finalizer " + claim.Finalizer + " keeps its old claim", claim.Name + " has been Terminating" + j.lasted(claim.Deleting), j.advisor.releaseClaim(claim)}
	}
	for _, c := range append([]model.Claim{claim}, m.OtherClaims...) {
		if c.Phase == "Pending" && (c.Trouble.Reason != "" || strings.Contains(said, "unbound") || strings.Contains(said, "volumes to bind")) {
			why, next := j.unbound(c)
			return obstacle{"its claim " + c.Name + " gets no volume", why, next}
		}
	}
	if pod.Reason == "SchedulingGated" && pod.Gate == v1alpha1.RestoreGate {
		return obstacle{"a restore holds it", "scheduling gate " + pod.Gate, advice.Do("leave the gate; the task says what it waits for", j.onCluster("rollout status", ""))}
	}
	if pod.Reason == "SchedulingGated" && pod.Gate != "" {
		return obstacle{"scheduling gate " + pod.Gate + " holds it", "", advice.Do("find out why the controller of that gate does not remove it; restart no other member")}
	}
	if isMisplaced(m, said) {
		return obstacle{"its volume was created where its pod cannot run",
			"StorageClass " + claim.StorageClass + " binds immediately, and chose " + cmp.Or(claim.Node, claim.Zone) + " without regard to the pod",
			advice.Do("use a StorageClass with volumeBindingMode WaitForFirstConsumer. Then delete the pod and PVC " + claim.Name +
				", which has never held data unless you bound an existing volume to it")}
	}
	if claim.NoNode {
		return obstacle{} // the finding says that already
	}
	if len(m.VolumeNodes) > 0 && !slices.ContainsFunc(m.VolumeNodes, func(n model.Node) bool { state, _ := j.closed(n, said); return state == "" }) {
		state, next := j.closed(m.VolumeNodes[0], said)
		if claim.Node != "" && m.VolumeNodes[0].OutOfService {
			next = advice.Lead("unless node "+claim.Node+" comes back, its data is lost. ", j.recovery.replaceMember(m))
		}
		if len(m.VolumeNodes) == 1 {
			return obstacle{state, "its volume can be used on no other node", next}
		}
		return obstacle{state, "no other node where its volume can be used takes the pod either", next}
	}
	for _, r := range schedulerReasons {
		if found := r.pattern.FindStringSubmatch(said); found != nil {
			where := ""
			if place := cmp.Or(claim.Node, claim.Zone); place != "" {
				where = "; its volume can only be used in " + place
				if claim.Node != "" {
					where = "; its volume can only be used on node " + place
				}
			}
			fill := strings.NewReplacer("$1", found[len(found)-1]).Replace
			return obstacle{fill(r.cause), oneLine(strings.TrimSuffix(said, ".")) + where, advice.Do(fill(r.next[0].Text), r.next[0].Commands...)}
		}
	}
	return obstacle{}
}

// isMisplaced reports whether the only pod that a PVC has ever had cannot be scheduled, because the volume was created before the pod had a node.
func isMisplaced(m model.Member, schedulerMessage string) bool {
	c := m.Claim.Value
	isUnused := m.PodState.Value.Created.Sub(c.Created).Abs() < createdTogether && c.FilledBy+c.RestoredBy == ""
	// Other reasons may rule out a node that is in the right place, and can pass.
	hasOtherReason := compiled(`Insufficient|Too many pods|max volume count|free ports|unschedulable|node\.kubernetes\.io/`).MatchString(schedulerMessage)
	isElsewhere := c.Node+c.Zone != "" && compiled(volumeElsewhere).MatchString(schedulerMessage)
	return c.ProvisionedEarly && isUnused && isElsewhere && !hasOtherReason
}

const volumeElsewhere = `volume node affinity conflict|PersistentVolume's node affinity|no available volume zone`

// schedulerReasons are the reasons for which the scheduler rejects nodes. Its message has one for each node; those that rule out the
// nodes which were never meant for the pod come last.
var schedulerReasons = []struct {
	pattern *regexp.Regexp
	cause   string
	next    advice.Steps
}{
	{
		regexp.MustCompile(`Insufficient ([\w./-]*\w)`), "no node for it has enough $1",
		advice.Do("free $1 on a node where its volume can be used, or add a node there; a priority class lets etcd displace other pods. Keep its claim"),
	},
	{regexp.MustCompile(`Too many pods`), "the nodes for it run as many pods as they may", advice.Do("move other pods away, or add a node where its volume can be used. Keep its claim")},
	{
		regexp.MustCompile(`exceed max volume count`), "the nodes for it can attach no more volumes",
		advice.Do("move other pods with volumes away, or add a node where its volume can be used. Keep its claim"),
	},
	{regexp.MustCompile(`free ports`), "its host port is in use", advice.Do("stop the pod that has this port, or add a node")},
	{regexp.MustCompile(`enough free storage`), "no node has room for its volume", advice.Do("free or add capacity in the storage class of its claim")},
	{
		regexp.MustCompile(`taint \{node.kubernetes.io/([a-z]+-pressure|not-ready|unreachable|network-unavailable)`), "a node that it needs has taint $1",
		advice.Do("repair that node, and keep the claim; the pod then starts by itself", advice.Kubectl("get nodes")),
	},
	{regexp.MustCompile(`were unschedulable`), "a node that it needs is cordoned", advice.Do("uncordon that node, and drain no other until this member is back", advice.Kubectl("get nodes"))},
	{
		regexp.MustCompile(volumeElsewhere), "its volume is in a zone or on a node where it can't run",
		advice.Do("add a node where its volume is, or let the pod run there (node selector, tolerations, anti-affinity). Keep its claim"),
	},
	{
		regexp.MustCompile(`anti-affinity`), "its anti-affinity needs a node without another member or matching pod",
		advice.Do("add a node, or move other pods that the rule matches (such as a Job's); or make the rule preferred instead of required"),
	},
	{regexp.MustCompile(`topology spread`), "its topology spread constraints leave no node", advice.Do("add a node in the zone that lacks a member, with the label of the topology key; or relax the constraint")},
	{regexp.MustCompile(`node affinity|node selector`), "no node matches its node selector or affinity", advice.Do("label a node, or correct the selector", advice.Kubectl("get nodes --show-labels"))},
	{regexp.MustCompile(`taint \{([^:}]+)`), "it does not tolerate taint $1", advice.Do("add a node without that taint, remove the taint, or give the pod a toleration")},
	{regexp.MustCompile(`no nodes available`), "there is no node", advice.Do("add a node")},
}

// obstacleOnNode finds what holds a pod that has a node.
func (j *obstacleJudge) obstacleOnNode(m model.Member) obstacle {
	pod := m.PodState.Value
	if lost := j.lostNode(m); lost != "" {
		return obstacle{lost, "", j.recovery.freeFromNode(m)}
	}
	initRan := pod.Init.Name != "" && ran(pod.Init)
	if j.diagnoser.diagnose(m).weight() >= 5 || pod.Init.State == "Running" || initRan {
		return obstacle{} // a container is the cause
	}
	last := func(part string) string {
		for _, e := range slices.Backward(append([]model.Event{pod.Trouble}, m.Events...)) {
			if strings.Contains(e.Reason+" "+e.Message, part) {
				return oneLine(e.Message)
			}
		}
		return ""
	}
	switch other, attach := m.AttachedTo, cmp.Or(last("Multi-Attach"), last("FailedAttachVolume")); {
	case other.Ready == "Unknown":
		return obstacle{"its volume is still attached to node " + other.Name, "that node has not reported" + j.lasted(other.Since),
			advice.Do("keep the claim. If machine "+other.Name+" is certainly off, let Kubernetes detach the volume", outOfService(other.Name))}
	case strings.Contains(attach, "Multi-Attach") && j.inDeployment():
		return obstacle{"the old pod still has its volume", attach, j.advisor.recreateStrategy()}
	case strings.Contains(attach, "Multi-Attach"), other.Name != "" && attach != "":
		return obstacle{"its volume is still attached to " + cmp.Or(advice.Prefixed("node ", other.Name), "another node"), attach,
			advice.Do("keep the claim, and stop what uses it there; if that machine is certainly off, taint it out-of-service", advice.Kubectl("get volumeattachments").Pipe(advice.Program("grep", cmp.Or(m.Claim.Value.Volume, "true"))))}
	case attach != "":
		return obstacle{"its volume can't be attached to node " + pod.Node, attach, advice.Do("keep the claim; check the disk at the storage provider, and the log of the storage driver's controller")}
	}
	if state, next := j.nodeTrouble(m.Node.Value); m.Node.Value.Trouble.Type != "" {
		return obstacle{"its " + state, oneLine(pod.Trouble.Message), next}
	}
	if mount := cmp.Or(last("MountVolume"), last("FailedMount")); mount != "" {
		return obstacle{"a volume can't be mounted on node " + pod.Node, mount,
			advice.Do("keep the claim, and repair what the message names; check the storage and its driver's pod on that node", advice.Kubectl("get pods -A --field-selector", "spec.nodeName="+pod.Node))}
	}
	if sandbox := last("FailedCreatePodSandBox"); sandbox != "" {
		return obstacle{"node " + pod.Node + " can't create its network or sandbox", sandbox,
			advice.Do("check the network plugin and its free addresses, and the container runtime, on that node", advice.Kubectl("get pods -A --field-selector", "spec.nodeName="+pod.Node))}
	}
	return obstacle{}
}

// closed says why a node takes no pod, and what to do. said is the scheduler's message, which shows the taints that the pod does not tolerate.
func (j *obstacleJudge) closed(n model.Node, said string) (state string, next advice.Steps) {
	switch {
	case n.Ready == "Unknown":
		return "node " + n.Name + " has not reported" + j.lasted(n.Since), advice.Do("bring node " + n.Name + " back, or add a node where the volume can be used; restart no other member")
	case n.Trouble.Type != "":
		return j.nodeTrouble(n)
	case n.Leaving:
		return "node " + n.Name + " has been cordoned" + j.lasted(n.LeavingSince), advice.Do("drain no other node, and when its maintenance is over", advice.Kubectl("uncordon", n.Name))
	}
	for taint := range strings.FieldsSeq(n.Taints) {
		if strings.Contains(said, "{"+taint+":") {
			return "node " + n.Name + " has taint " + taint, advice.Do("give the pod a toleration, or remove the taint", advice.Kubectl("taint node", n.Name, taint+"-"))
		}
	}
	return "", nil
}

// unbound says why a claim gets no volume, and what to do.
func (j *obstacleJudge) unbound(c model.Claim) (why string, next advice.Steps) {
	said := oneLine(c.Trouble.Message)
	switch {
	case c.StorageClass == "":
		return cmp.Or(said, "it has no storage class, and no volume fits"), advice.Do("mark a storage class as the default, or create a volume for the claim", advice.Kubectl("get storageclass"))
	case strings.Contains(said, "storageclass") && strings.Contains(said, "not found"):
		return said, advice.Do("create storage class "+c.StorageClass+"; or name one that exists in the claim template, and delete this claim, which has no data", advice.Kubectl("get storageclass"))
	case c.Trouble.Reason == "ExternalProvisioning" && j.Now.Sub(c.Created) < forming:
		return said, advice.Do("wait a few minutes for its volume")
	case c.Trouble.Reason == "ExternalProvisioning":
		return said, advice.Do("install the driver of storage class "+c.StorageClass+", or read the log of its controller", advice.Kubectl("get csidrivers"))
	case said != "":
		return said, advice.Do("resolve what the provisioner of storage class "+c.StorageClass+" reports", j.kubectl("describe pvc", c.Name))
	}
	return "storage class " + c.StorageClass, advice.Do("check that storage class "+c.StorageClass+" exists, and that its provisioner runs or a free volume fits", j.kubectl("describe pvc", c.Name))
}
