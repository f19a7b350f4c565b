package remedy

import (
	"cmp"
	"slices"
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/facts"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// This file advises tasks. If a task would fail a precondition (see task_check.go), the advice names the prerequisites that the user must meet
// first. replace.go, restore.go and defragment.go give manual steps where a task would be refused.

// Tasks advises a task together with its prerequisites.
type Tasks struct {
	*facts.Facts
	commands    *Commands
	taskChecker *taskChecker
}

// after continues a sentence with the prerequisites, and with the steps that must wait for them.
func (ts *Tasks) after(first []string, next advice.Steps) advice.Steps {
	if len(first) == 0 {
		return next
	}
	return next.After(", but first " + strings.Join(first, ", and "))
}

// startTask continues a sentence with the prerequisites, and with the command that starts a task.
func (ts *Tasks) startTask(first []string, verb, flags string) advice.Steps {
	if verb == safety.RepairByRestore {
		first = slices.Concat(first, ts.listHookPrerequisites())
	}
	return ts.after(first, advice.Do("", ts.commands.PluginOnCluster(verb, flags)))
}

// listHookPrerequisites returns what must be done before a task stops a pod whose preStop hook has an unknown effect.
func (ts *Tasks) listHookPrerequisites() []string {
	if !ts.HasMember(facts.HasUnknownHook) {
		return nil
	}
	return []string{"remove the preStop hook, or annotate the StatefulSet with " + v1alpha1.AnnotationHarmlessPreStop +
		"=true if the hook neither removes the member nor deletes data"}
}

// describeScaleToZero says how to stop all members, for a step that needs advice.Restart. Stopping a member deletes its volume if the PVC is terminating, or if the
// StatefulSet's persistentVolumeClaimRetentionPolicy says so.
func (ts *Tasks) describeScaleToZero() string {
	scale := "set replicas to 0 in " + cmp.Or(ts.Cluster.Set.Value.Owner, ts.Cluster.Key.Argument())
	if ts.Cluster.Key.Kind == model.KindStatefulSet { // etcd-druid does not set that policy.
		scale = "check that the StatefulSet's whenScaled policy is not Delete, and " + scale
	}
	if ts.Cluster.Set.Value.Template.ErasesData {
		scale = "turn off the start script as finding StartErasesData says, " + scale
	}
	if volumes, _ := ts.ListEndangeredVolumes(); len(volumes) > 0 {
		return "keep the volumes as finding ClaimTerminating says, and only then " + scale
	}
	return scale
}

// listEvictionPrerequisites returns what must be done before a task can evict a member.
func listEvictionPrerequisites(failed failedPreconditions) (first []string) {
	if failed.has(v1alpha1.TaskReasonNoStatefulSet) {
		first = append(first, "bring the StatefulSet back")
	}
	if failed.has(v1alpha1.TaskReasonTwoDisruptionBudgets, v1alpha1.TaskReasonDisruptionBudgetTooTight) {
		first = append(first, "let one PDB select the pods and allow an eviction")
	}
	return first
}

// Roll continues a sentence with a task that restarts each member.
func (ts *Tasks) Roll(verb, flags string) advice.Steps {
	if !ts.HasWorkload() {
		return advice.Do(", using the tool that manages the members")
	}
	failed := ts.taskChecker.checkRestart()
	first := listEvictionPrerequisites(failed)
	switch {
	case failed.has(v1alpha1.TaskReasonSingleMember):
		flags = strings.TrimSpace(flags + " --allow-downtime")
	case failed.has(v1alpha1.TaskReasonTwoMembers):
		first = append(first, "add a third member")
	}
	if failed.has(v1alpha1.TaskReasonNoClaims) {
		return advice.Do(". A task cannot do that, because etcd's database or WAL is not on a PVC, and a replacement pod may not find the data. Save a snapshot first")
	}
	if failed.has(v1alpha1.TaskReasonPreStopHook) {
		first = append(first, "remove the preStop hook that removes members, as 'plan "+verb+"' describes")
	} else if ts.HasMember(facts.HasUnknownHook) {
		first = append(first, "remove the preStop hook or declare it harmless, as 'plan "+verb+"' describes")
	}
	return ts.startTask(first, verb, flags)
}
