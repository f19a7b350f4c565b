package remedy

import (
	"slices"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/facts"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// These functions build the commands that several findings advise. They declare each command's effect, by which package revise recognizes
// harmful advice.

// Commands builds commands for the cluster and its namespace.
type Commands struct {
	*facts.Facts
}

// Kubectl returns a kubectl command in the cluster's namespace.
func (cmd *Commands) Kubectl(words string, values ...string) advice.Command {
	return advice.Kubectl(words, values...).In(cmd.Cluster.Key.Namespace)
}

// Plugin returns a command of this plugin in the cluster's namespace.
func (cmd *Commands) Plugin(words string, values ...string) advice.Command {
	return advice.Plugin(words, values...).In(cmd.Cluster.Key.Namespace)
}

// PluginOnCluster returns a command of this plugin with the cluster as its argument. The flags must be quoted already.
func (cmd *Commands) PluginOnCluster(verb, flags string) advice.Command {
	command := advice.Plugin(verb, cmd.Cluster.Key.Argument()).With(flags).In(cmd.Cluster.Key.Namespace)
	if verb == "restore" {
		return command.That(advice.StartsCluster)
	}
	return command
}

// ReadLogs returns the command that prints a container's log. The flag -p selects the previous run. If that log was read already, package
// revise replaces the whole step, so a prohibition needs a step of its own.
func (cmd *Commands) ReadLogs(pod, container string, flags ...string) advice.Command {
	return advice.ReadLog(cmd.Cluster.Key.Namespace, advice.Log{Pod: pod, Container: container, Previous: slices.Contains(flags, "-p")})
}

// ChangePod returns a kubectl command that edits a pod.
func (cmd *Commands) ChangePod(words, pod string, flags ...string) advice.Command {
	return cmd.Kubectl(words, append([]string{pod}, flags...)...).That(advice.ChangesPods, pod)
}

// IgnoreNotFound is the flag for deleting a pod after a change of the template, because the StatefulSet controller can be faster.
const IgnoreNotFound = "--ignore-not-found"

// DeletePod returns the command that deletes a pod.
func (cmd *Commands) DeletePod(pod string, flags ...string) advice.Command {
	return advice.DeletePods(cmd.Cluster.Key.Namespace, []string{pod}, flags...)
}

// DeletePodsOf returns the command that deletes the pods of some members.
func (cmd *Commands) DeletePodsOf(members ...model.Member) advice.Command {
	var pods []string
	for _, m := range members {
		pods = append(pods, m.Pod)
	}
	return advice.DeletePods(cmd.Cluster.Key.Namespace, pods)
}

// Scale returns the command that scales the StatefulSet.
func (cmd *Commands) Scale(replicas int) advice.Command {
	return advice.Scale(cmd.Cluster.Key, replicas)
}

func (cmd *Commands) editSet() advice.Command { return advice.EditTemplate(cmd.Cluster.Key, "edit") }

// ListReleasedVolumes returns the command that lists the volumes whose PVC was deleted.
func ListReleasedVolumes() advice.Command {
	return advice.Kubectl("get pv").Pipe(advice.Program("grep Released"))
}

// AskLive returns a step that suggests --live. KeepPossible drops the step if that would not help.
func AskLive(text string) advice.Steps { return advice.Do(text).That(advice.AsksMembers) }

// UndoSet returns the command that restores the StatefulSet's previous template.
func (cmd *Commands) UndoSet() advice.Command {
	return advice.EditTemplate(cmd.Cluster.Key, "rollout undo")
}

// setOnDelete returns the command after which a changed template restarts no pod automatically. It returns zero if the strategy is OnDelete
// already.
func (cmd *Commands) setOnDelete() advice.Command {
	if cmd.Cluster.Set.Value.UpdateStrategy == "OnDelete" {
		return advice.Command{}
	}
	return advice.SetOnDelete(cmd.Cluster.Key)
}
