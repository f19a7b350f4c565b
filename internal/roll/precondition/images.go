package precondition

import (
	"cmp"
	"slices"

	"github.com/etcdmember/kubectl-etcdmember/internal/roll/decision"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/member"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/repair"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/state"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/step"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/view"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// A healthy member is only stopped after a helper pod has tried the images of its replacement pod (rule 23). The trial does not change the cluster, so
// the trial is not a step. A task that fails the trial before its first step is rejected.

// checkImagesAreAvailable blocks the chosen step while a trial is running or has failed. If the trial was skipped, it returns a disruptive step with a
// remark in the message.
func checkImagesAreAvailable(s *state.State, d *decision.Decision) *decision.Decision {
	var result *decision.Decision
	for _, m := range listMembersForTrial(s, d.Step) {
		switch trial := m.Restart.Images; {
		case trial.Failure != "" && s.Task.Begun:
			// The task waits instead of failing, because the member still runs and the image can be fixed.
			return decision.AsWait(decision.Refuse(safety.RuleTryReplacementPod, v1alpha1.TaskReasonNextPodFails,
				"%s keeps running, because its replacement pod could not start: %s. %s. The task then continues automatically", m.Name, trial.Failure, adviseOnImage(s)))
		case trial.Failure != "":
			return decision.Refuse(safety.RuleTryReplacementPod, v1alpha1.TaskReasonNextPodFails,
				"the replacement pod of %s could not start: %s. %s. Then run the command again",
				m.Name, trial.Failure, adviseOnImage(s))
		case trial.Pod != "":
			result = decision.Wait(safety.RuleNone, v1alpha1.TaskReasonTryingImages,
				"pod %s is trying the images of the replacement pod of %s on node %s", trial.Pod, m.Name, chooseTrialNode(m))
		case trial.Skipped != "" && d.Step.Name.Disrupts():
			result = decision.WithRemark(d, ". The images of the replacement pod were not tried: "+trial.Skipped)
		}
	}
	return result
}

// listMembersForTrial returns the members whose images must have been tried before a step. Before the first step, these are all members that the task
// will stop. Later, it is the member that the step stops. A trial never delays the repair of a member that is down.
func listMembersForTrial(s *state.State, st step.Step) (members []*view.Member) {
	if s.Task.Begun {
		if m := s.Member(st.Member); st.Effects.Has(safety.StopsMember) && m != nil && member.IsHealthyVoter(m) {
			return []*view.Member{m}
		}
		return nil
	}
	for i := range s.Members {
		if m := &s.Members[i]; s.HasEffect(state.RestartsPods) && member.IsPending(m) && (s.NeedsChange(m) || s.WillChangeImage()) {
			members = append(members, m)
		}
	}
	if slices.ContainsFunc(members, func(m *view.Member) bool { return !member.IsHealthyVoter(m) }) {
		// The task may be the repair of that member, so no trial precedes the first step. Each healthy member still gets a trial before its own stop.
		return nil
	}
	return members
}

// ImageTrialNodes returns, by member, the nodes on which images are to be tried when Decide has returned that step. The executor puts the results
// into the members' Restart.Images, and calls Decide again.
func ImageTrialNodes(s *state.State, st step.Step) map[string]string {
	if s.Procedure == nil {
		return nil
	}
	members := listMembersForTrial(s, st)
	// The trial for the next member runs during the soak, so that the task does not have to wait for the result.
	if queue := s.Queue(); st.Name == step.BeginSoak && s.HasEffect(state.RestartsPods) && len(queue) > 0 && member.IsHealthyVoter(queue[0]) {
		members = queue[:1]
	}
	nodes := map[string]string{}
	for _, m := range members {
		if node := chooseTrialNode(m); node != "" {
			nodes[m.Name] = node
		}
	}
	return nodes
}

// chooseTrialNode returns a node on which the member's replacement pod can run.
func chooseTrialNode(m *view.Member) string {
	return cmp.Or(m.Restart.OtherNode, m.Pod.Node)
}

// adviseOnImage says how to fix an image that cannot be pulled.
func adviseOnImage(s *state.State) string {
	switch {
	case s.HasEffect(state.ChangesImage) && s.Task.Begun: // An upgrade does not accept another change of the pod template.
		return "Correct the pull secret, or " + repair.MakeImageAvailable
	case s.HasEffect(state.ChangesImage):
		return "Correct --image or the pull secret, or " + repair.MakeImageAvailable
	case s.Workload.Druid:
		return "Correct the image in the Etcd or in etcd-druid, or " + repair.MakeImageAvailable
	case s.Workload.RollingUpdate && !s.Task.Begun:
		// Under RollingUpdate, correcting the template would make the StatefulSet's controller replace pods without checking etcd.
		return "Either " + repair.MakeImageAvailable + ", or set updateStrategy to OnDelete and correct the image or its pull secret in the pod template"
	}
	return "Correct the image or its pull secret in the pod template, or " + repair.MakeImageAvailable
}
