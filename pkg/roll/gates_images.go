package roll

import (
	"cmp"
	"slices"

	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// Rule 23: a healthy member is stopped only after a pod has tried the images of its replacement pod. The trial changes nothing of the cluster, so
// it is not a step, and a task that fails it before its first step is rejected.

// ImageTrialNodes returns, by member, the nodes on which images are to be tried when Decide has returned that step. The executor puts the results
// into the members' Restart.Images, and calls Decide again.
func (v *View) ImageTrialNodes(step Step) map[string]string {
	s := state{View: v, proc: choose(v)}
	if s.proc == nil {
		return nil
	}
	members := s.needImageTrial(step)
	// The trial for the next member runs during the soak, so that the task does not have to wait for the result.
	if queue := s.queue(); step.Name == BeginSoak && s.proc.evicts && len(queue) > 0 && queue[0].healthy() {
		members = queue[:1]
	}
	nodes := map[string]string{}
	for _, m := range members {
		if node := m.nextNode(); node != "" {
			nodes[m.Name] = node
		}
	}
	return nodes
}

// nextNode is a node on which the member's replacement pod can run.
func (m *Member) nextNode() string {
	return cmp.Or(m.Restart.OtherNode, m.Pod.Node)
}

// needImageTrial returns the members whose images must have been tried before a step. These are all members that the task will stop before its
// first step, and the step's own member before a stop. A trial never delays the repair of a member that is down.
func (s *state) needImageTrial(step Step) (members []*Member) {
	if s.Task.Begun {
		if m := s.member(step.Member); step.Effects.Has(safety.StopsMember) && m != nil && m.healthy() {
			return []*Member{m}
		}
		return nil
	}
	for i := range s.Members {
		if m := &s.Members[i]; s.proc.evicts && m.pending() && (s.due(m) || s.willChangeImage()) {
			members = append(members, m)
		}
	}
	if slices.ContainsFunc(members, func(m *Member) bool { return !m.healthy() }) {
		return nil
	}
	return members
}

// withImageTrial replaces a step while the trial of the images that it needs is running, or has failed.
func (s *state) withImageTrial(d *Decision) *Decision {
	if d.Kind != Act {
		return d
	}
	result := d
	for _, m := range s.needImageTrial(d.Step) {
		switch trial := m.Restart.Images; {
		case trial.Failure != "" && s.Task.Begun:
			return asWait(refuse(23, v1alpha1.TaskReasonNextPodFails,
				"%s keeps running, because its replacement pod could not start: %s. %s. The task then continues automatically", m.Name, trial.Failure, s.imageRepair()))
		case trial.Failure != "":
			return refuse(23, v1alpha1.TaskReasonNextPodFails, "the replacement pod of %s could not start: %s. %s. Then run the command again",
				m.Name, trial.Failure, s.imageRepair())
		case trial.Pod != "":
			result = wait(0, v1alpha1.TaskReasonTryingImages, "pod %s is trying the images of the replacement pod of %s on node %s", trial.Pod, m.Name, m.nextNode())
		case trial.Skipped != "" && d.Step.Name.Disrupts():
			result = act(d.Step, "%s; the images of the replacement pod were not tried: %s", d.Message, trial.Skipped)
		}
	}
	return result
}

const makeImageAvailable = "make the image available to the node"

// imageRepair says how to fix an image that cannot be pulled.
func (s *state) imageRepair() string {
	switch {
	case s.proc.changesImage && s.Task.Begun: // An upgrade does not accept another change of the pod template.
		return "Correct the pull secret, or " + makeImageAvailable
	case s.proc.changesImage:
		return "Correct --image or the pull secret, or " + makeImageAvailable
	case s.Workload.Druid:
		return "Correct the image in the Etcd or in etcd-druid, or " + makeImageAvailable
	case s.Workload.RollingUpdate && !s.Task.Begun:
		return "Either " + makeImageAvailable + ", or set updateStrategy to OnDelete and correct the image or its pull secret in the pod template"
	}
	return "Correct the image or its pull secret in the pod template, or " + makeImageAvailable
}
