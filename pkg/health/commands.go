package health

import (
	"fmt"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// The commands that several findings advise. Those with an effect are made only here, so that none lacks it.

func (fs *facts) kubectl(words string, values ...string) advice.Command {
	return advice.Kubectl(words, values...).In(fs.report.Key.Namespace)
}

func (fs *facts) plugin(words string, values ...string) advice.Command {
	return advice.Plugin(words, values...).In(fs.report.Key.Namespace)
}

// onCluster is one of our commands for the cluster. The flags are quoted already.
func (fs *facts) onCluster(verb, flags string) advice.Command {
	effect := map[string]advice.Effect{"replace": advice.DiscardsData, "restore": advice.StartsCluster}[verb]
	return advice.Plugin(verb, fs.report.Key.Argument()).With(flags).In(fs.report.Key.Namespace).That(effect)
}

func (fs *facts) logs(pod, container string, flags ...string) advice.Command {
	return advice.Kubectl("logs", pod).Flag("-c", container).With("", flags...).In(fs.report.Key.Namespace).That(advice.ReadsLog)
}

func (fs *facts) changePod(words, pod string, flags ...string) advice.Command {
	return fs.kubectl(words, append([]string{pod}, flags...)...).That(advice.ChangesPods, pod)
}

// mayBeReplaced is for a deletion after a change of the template: the StatefulSet's controller can be faster.
const mayBeReplaced = "--ignore-not-found"

func (fs *facts) deletePods(members ...model.Member) advice.Command {
	var pods []string
	for _, m := range members {
		pods = append(pods, m.Pod)
	}
	return fs.kubectl("delete pod", pods...).That(advice.ChangesPods, pods...)
}

func (fs *facts) patchSet(patch string) advice.Command {
	return fs.kubectl("patch statefulset", fs.report.Key.Name).With("-p", patch)
}

func (fs *facts) setPartition(ordinal int) advice.Command {
	return fs.patchSet(fmt.Sprintf(`{"spec":{"updateStrategy":{"rollingUpdate":{"partition":%d}}}}`, ordinal))
}

func (fs *facts) scale(replicas int) advice.Command {
	return fs.kubectl("scale statefulset", fs.report.Key.Name, fmt.Sprint("--replicas=", replicas))
}

func retain(volume string) advice.Command {
	return advice.Kubectl("patch pv", volume).With("-p", `{"spec":{"persistentVolumeReclaimPolicy":"Retain"}}`)
}

func outOfService(node string) advice.Command {
	return advice.Kubectl("taint node", node).With("node.kubernetes.io/out-of-service=nodeshutdown:NoExecute")
}

// releasedVolumes lists the volumes whose claim was deleted.
func releasedVolumes() advice.Command {
	return advice.Kubectl("get pv").Pipe(advice.Program("grep Released"))
}

// askLive is advice to add --live.
func askLive(text string) advice.Steps { return advice.Do(text).That(advice.AsksMembers) }

func (fs *facts) undoSet() advice.Command {
	return fs.kubectl("rollout undo statefulset", fs.report.Key.Name)
}
