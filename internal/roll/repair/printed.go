package repair

import (
	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/member"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/state"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
)

// adviseTemplateChange returns a text that suggests a change of the pod template, and the steps that follow, after the gate for printed commands.
func adviseTemplateChange(s *state.State, text string, then advice.Steps) string {
	return describeWorkload(s).Guard(advice.Do(text).That(advice.ChangesTemplate).Then(then)).String()
}

func describeWorkload(s *state.State) safety.Workload {
	w := safety.Workload{
		Set: s.Key, Strategy: advice.OnDelete, IsOrdered: !s.Workload.Parallel, KeepsOnDelete: s.Workload.Druid,
		Voters: max(s.Membership.Voters, s.Wanted),
	}
	if s.Workload.RollingUpdate {
		w.Strategy = advice.RollingUpdate
	}
	switch owner := s.Workload.Owner; {
	case s.Workload.Druid:
		w.Owner = "the Etcd resource"
	case owner.Operator && !owner.Paused:
		w.Owner = owner.Name
	}
	for i := range s.Members {
		m := &s.Members[i]
		isHealthy := member.IsHealthyVoter(m)
		w.Members = append(w.Members, safety.WorkloadMember{
			Pod: m.Name, Node: m.Pod.Node, IsHealthy: isHealthy, IsDown: !isHealthy && !m.Serves, IsOutdated: !m.Pod.Current,
			HoldsRollout: !m.Pod.Ready && (s.Workload.ReadinessProbe || m.Pod.Pending),
		})
	}
	return w
}
