package remedy

import (
	"slices"
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/facts"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/manual"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// This file has the advice that brings back one member while the others have quorum, with new data if necessary. The advice prefers the
// replace task, which checks each step. Manual steps are for the clusters that the task would refuse.

// Replacement advises how a member gets the data of the other members.
type Replacement struct {
	*facts.Facts
	commands    *Commands
	hosts       *Hosts
	connection  *Connection
	taskChecker *taskChecker
	tasks       *Tasks
}

// appendReplacements adds a replace command for each member to the last step.
func (rp *Replacement) appendReplacements(steps advice.Steps, members []model.Member) advice.Steps {
	last := &steps[len(steps)-1]
	for _, m := range members {
		last.Commands = append(last.Commands, advice.Replace(rp.Cluster.Key, m.Name, ""))
	}
	return steps.That(advice.DiscardsData)
}

// rejoinPodByHand returns the manual steps that replace a member in a pod. The member is configured to join before the data is deleted,
// because it could otherwise start a cluster of its own.
func (rp *Replacement) rejoinPodByHand(m model.Member) (steps advice.Steps) {
	if save := rp.connection.SaveAnySnapshot(); !save.IsZero() {
		steps = append(steps, manual.Do("Save the data:", save))
	}
	const flags = "--initial-cluster-state=existing, and all members in --initial-cluster"
	id := m.ID.Or("ID, with the ID that 'etcdctl member list' shows for " + m.Name)
	entry := "Through a serving member, remove the broken member from the member list (etcdctl member remove " + id + ")"
	if m.PodState.Value.Etcd.Bitnami {
		entry += ". Do not add the member again, because the pod uses Bitnami's start script, which does that"
	} else {
		entry += ", and add the member again with the same peer URL (etcdctl member add)"
	}
	hasSet := rp.HasWorkload() && !rp.Cluster.NoSet
	if facts.IsEphemeral(m.PodState.Value) {
		if !hasSet || rp.Cluster.Key.Kind == model.KindEtcd {
			return append(steps, manual.Do(entry+"."), manual.Do("Start only this member, without data, with "+flags+". Do not let a changed template replace any other pod."))
		}
		return append(steps.Then(rp.preventRollout()),
			manual.Do("In the StatefulSet's pod template, give etcd "+flags+"."),
			manual.Do(entry+"."),
			manual.Do("Delete only pod "+m.Pod+". The replacement pod copies the data from the other members."),
			manual.Do("Keep the update strategy OnDelete afterwards, also in the chart or manifest. RollingUpdate would replace the other pods, and their data would be lost."))
	}
	if !hasSet {
		return append(steps, manual.Do("Stop the broken member, make sure that nothing restarts it, and move its data aside."), manual.Do(entry+"."), manual.Do("Start the member with "+flags+"."))
	}
	if rp.Cluster.Key.Kind != model.KindEtcd { // etcd-druid's sidecar takes these steps automatically.
		steps = steps.Then(rp.preventRollout())
		steps = append(steps, manual.Do("Give etcd "+flags+". Do not change etcd's directories:", rp.commands.editSet()), manual.Do(entry+"."))
	}
	var commands []advice.Command
	last := "Start the broken member without data:"
	if m.Unclaimed {
		last = "Move aside the broken member's files on any PVC or on the node. Then start the member without data:"
	}
	for _, c := range append([]model.Claim{m.Claim.Value}, m.OtherClaims...) {
		// Retain the old volume, so that the data can be recovered if the wrong member was replaced.
		if c.Volume != "" && c.Phase != "Lost" {
			commands = append(commands, advice.RetainVolumes(c.Volume))
		}
		if c.Name != "" {
			// The PVC remains until the pod is deleted by the last command, so waiting would hang.
			commands = append(commands, rp.commands.Kubectl("delete pvc", c.Name, "--wait=false"))
		}
	}
	commands = append(commands, rp.commands.DeletePodsOf(m))
	// A pod on an unreachable node stays terminating until the node is declared to be off.
	if rp.DescribeLostNode(m) != "" && !m.NoNode {
		steps = append(steps, manual.Do("Only if you are certain that the member's machine is off, mark the node as out of service:", advice.TaintOutOfService(m.PodState.Value.Node)))
	}
	return append(steps, manual.Do(last, commands...))
}

// preventRollout returns the manual step that sets the update strategy OnDelete. It returns nil if the strategy is OnDelete already.
func (rp *Replacement) preventRollout() advice.Steps {
	patch := rp.commands.setOnDelete()
	if patch.IsZero() {
		return nil
	}
	return advice.Steps{manual.Do("Prevent a changed template from restarting the other members"+advice.Prefixed(", and pause the operator of ", rp.Cluster.Set.Value.Owner)+":", patch)}
}

// ReplaceDiffering returns the steps that give a running member the data of the others. protection says how to keep the present data
// first, and may be empty.
func (rp *Replacement) ReplaceDiffering(protection, introduction string, m model.Member) advice.Steps {
	keep := advice.Do(protection).That(advice.ProtectsData)
	if rp.IsOnHosts() {
		return keep.Then(advice.Lead(introduction, rp.hosts.DescribeHosts().Rejoin(rp.hosts.DescribeHost(m))))
	}
	return keep.Then(advice.Lead(introduction, rp.Replace(m)))
}

// Replace continues a sentence with how broken members get the data of the others. The result may end with numbered steps.
func (rp *Replacement) Replace(members ...model.Member) advice.Steps {
	if rp.Cluster.HasOperator() {
		// The operator manages the member list, and would work against the manual steps.
		return advice.Do(`. Let the operator do that, as "Replace a member" describes`, advice.ExplainOperator()).That(advice.DiscardsData)
	}
	m := members[0]
	why, failed := rp.explainReplaceRefusal(m), rp.taskChecker.checkReplacement(m)
	if why == "" && failed.has(v1alpha1.TaskReasonPreStopHook) {
		why = "the pod's preStop hook removes members"
	}
	if why != "" {
		return advice.Lead(". The replace command cannot be used, because "+why+". Do not delete any other pod. Follow these steps instead", rp.rejoinPodByHand(m).That(advice.DiscardsData))
	}
	first, flags := listEvictionPrerequisites(failed), ""
	// The member may still run on its unreachable node. With --fenced, the user confirms that the member has stopped.
	if failed.has(v1alpha1.TaskReasonNotFenced) {
		first, flags = append(first, "make sure that the machine is off"), " --fenced"
	}
	first = slices.Concat(first, rp.tasks.listHookPrerequisites())
	return rp.appendReplacements(rp.tasks.after(first, advice.Do("", advice.Replace(rp.Cluster.Key, m.Name, flags))), members[1:])
}

// listReplacePrerequisites returns what must be done before a member can be replaced.
func (rp *Replacement) listReplacePrerequisites(m model.Member) []string {
	return listEvictionPrerequisites(rp.taskChecker.checkReplacement(m))
}

// explainReplaceRefusal says why a task would refuse to replace a broken member. It ignores the preStop hook, and returns an empty string
// if no reason is known.
func (rp *Replacement) explainReplaceRefusal(m model.Member) string {
	switch last, failed := rp.Cluster.LastReplace, rp.taskChecker.checkReplacement(m); {
	case !rp.HasWorkload() || failed.has(v1alpha1.TaskReasonNoStatefulSet):
		return "the member has no StatefulSet"
	// The table has no rows for the next three cases, which a task discovers while it prepares the new volumes.
	case m.Unclaimed || facts.IsEphemeral(m.PodState.Value):
		return "the member's database or WAL is not on a PVC"
	case m.PodState.Value.LogOffClaim && !rp.CanRejoinAutomatically(m):
		return "the member's WAL (--wal-dir) is not on a PVC"
	case last != nil && last.Reason == v1alpha1.TaskReasonJoinNotPrepared && advice.FailedAt(last, m.Name):
		return "task " + last.Name + " could not prepare the member's volumes, and another task would fail until the cause is resolved ('rollout status task/" + last.Name + "' says why)"
	case failed.has(v1alpha1.TaskReasonKnownBadVersion):
		return "etcd " + rp.listVersionsOfOthers(m) + " has a defect with learners. Upgrade etcd afterwards"
	case failed.has(v1alpha1.TaskReasonVersionsMixed):
		return "the other members run different minor versions"
	}
	return ""
}

// listVersionsOfOthers names the known versions of the other members that respond.
func (rp *Replacement) listVersionsOfOthers(m model.Member) string {
	var versions []string
	for _, other := range rp.SelectOthers(m, rp.CanRespond) {
		if v := facts.VersionOf(other); v != "" && !slices.Contains(versions, v) {
			versions = append(versions, v)
		}
	}
	return strings.Join(versions, " or ")
}
