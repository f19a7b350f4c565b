package advice

import (
	"fmt"
	"slices"

	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// Kubernetes stops pods because of the commands in this file. Each command declares its Change, from which safety.Workload.Guard derives the
// members that stop. Build such commands only here.

// These are the update strategies of a StatefulSet.
const (
	OnDelete      = "OnDelete"
	RollingUpdate = "RollingUpdate"
)

// Change is what a command does to a workload. The zero value means that the command stops no pod.
type Change struct {
	// Template is true if the pod template changes.
	Template bool
	// Strategy is the new update strategy, or empty if the strategy stays. Partition belongs to the strategy RollingUpdate.
	Strategy  string
	Partition int
	// Parallel is true if the podManagementPolicy becomes Parallel, under which a rolling update no longer waits for every pod.
	Parallel bool
	// Replicas is the new number of pods, or nil if the number stays.
	Replicas *int
	// Node is a node whose pods are all deleted.
	Node string
	// Pods are deleted.
	Pods []string
}

// Change returns what the command does to a workload.
func (c Command) Change() Change { return c.change }

func (c Command) changing(change Change) Command {
	c.change = change
	return c
}

func patchSet(set model.Key, patch string) Command {
	return Kubectl("patch statefulset", set.Name).In(set.Namespace).With("-p", patch)
}

// SetOnDelete returns the command after which a changed template of a StatefulSet restarts no pod automatically.
func SetOnDelete(set model.Key) Command {
	return patchSet(set, `{"spec":{"updateStrategy":{"type":"OnDelete","rollingUpdate":null}}}`).changing(Change{Strategy: OnDelete})
}

// SetRollingUpdate returns the command that undoes SetOnDelete. A partition of 0 is the default.
func SetRollingUpdate(set model.Key, partition int) Command {
	options := ""
	if partition > 0 {
		options = fmt.Sprintf(`,"rollingUpdate":{"partition":%d}`, partition)
	}
	patch := `{"spec":{"updateStrategy":{"type":"RollingUpdate"` + options + `}}}`
	return patchSet(set, patch).changing(Change{Strategy: RollingUpdate, Partition: partition})
}

// SetPartition returns the command that keeps a rolling update from the pods below an ordinal, and lets the update replace all other pods.
func SetPartition(set model.Key, partition int) Command {
	patch := fmt.Sprintf(`{"spec":{"updateStrategy":{"rollingUpdate":{"partition":%d}}}}`, partition)
	return patchSet(set, patch).changing(Change{Strategy: RollingUpdate, Partition: partition})
}

// EditTemplate returns a kubectl command that changes a StatefulSet's pod template. The verb is, for example, "set env" or "rollout undo".
func EditTemplate(set model.Key, verb string, values ...string) Command {
	return Kubectl(verb+" statefulset", set.Name).With("", values...).In(set.Namespace).changing(Change{Template: true})
}

// PatchPodSpec returns the command that merges fields, given as JSON, into the spec of a StatefulSet's pod template.
func PatchPodSpec(set model.Key, fields string) Command {
	return patchSet(set, `{"spec":{"template":{"spec":{`+fields+`}}}}`).changing(Change{Template: true})
}

// EditDeployment returns a kubectl command that changes the pod template of a Deployment, which then replaces the pod.
func EditDeployment(deployment model.Key, pod, verb string, values ...string) Command {
	return Kubectl(verb+" deployment", deployment.Name).With("", values...).In(deployment.Namespace).changing(Change{Pods: []string{pod}})
}

// RecreateAsParallel returns the command that changes the podManagementPolicy. That field is immutable, so the StatefulSet is recreated
// without its pods.
func RecreateAsParallel(set model.Key) Command {
	return Kubectl("get statefulset", set.Name).In(set.Namespace).With("-o yaml").Pipe(Program("sed", "s/: OrderedReady/: Parallel/")).
		Pipe(Kubectl("replace --force --cascade=orphan -f -")).changing(Change{Parallel: true})
}

// Scale returns the command that scales a StatefulSet.
func Scale(set model.Key, replicas int) Command {
	return Kubectl("scale statefulset", set.Name, fmt.Sprint("--replicas=", replicas)).In(set.Namespace).changing(Change{Replicas: &replicas})
}

// TaintOutOfService returns the command that declares a node to be off.
func TaintOutOfService(node string) Command {
	return Kubectl("taint node", node).With("node.kubernetes.io/out-of-service=nodeshutdown:NoExecute").changing(Change{Node: node})
}

// DeletePods returns the command that deletes pods.
func DeletePods(namespace string, pods []string, flags ...string) Command {
	return Kubectl("delete pod", slices.Concat(pods, flags)...).In(namespace).That(ChangesPods, pods...).changing(Change{Pods: pods})
}
