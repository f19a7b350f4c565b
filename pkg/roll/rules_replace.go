package roll

import "github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"

// Rules 1 and 9: the others have the data, and are a quorum without the member. If they are not, nothing is waited for: a person must act.
func othersHoldQuorum(s *state, _ *Member) *Decision {
	m := s.first()
	switch {
	case m == nil:
		return nil
	case s.Wanted == 1:
		return refuse(9, v1alpha1.TaskReasonSingleMember, "no other member has a copy of the data of %s: if it does not start, restore the cluster (kubectl etcdmember restore)", m.Name)
	case s.Wanted == 2 && m.healthy():
		return notTwoMembers(s, nil)
	case !s.Membership.Known:
		return refuse(1, v1alpha1.TaskReasonQuorumAtRisk, "it is not proven that the others are a quorum without %s, because the member list is unknown: %s%s", m.Name, s.Membership.Why, othersFirst)
	}
	if d := quorumWithout(s, m); d != nil && d.Rule == 1 {
		return refuse(d.Rule, d.Reason, "%s%s", d.Message, othersFirst)
	}
	return nil
}

const othersFirst = "; bring the others back first (kubectl etcdmember doctor CLUSTER --live), or restore the cluster if their data is lost"

// Rule 5: no second etcd starts beside one that may still run on an unreachable node.
func nodeFenced(s *state, _ *Member) *Decision {
	for i := range s.Members {
		if m := &s.Members[i]; m.Task {
			return s.unfenced(m)
		}
	}
	return nil
}

// unfenced says why a member may still run on a node that can't be reached. Nil: it does not, or its node can be reached.
func (s *state) unfenced(m *Member) *Decision {
	switch p := &m.Pod; {
	case !p.Lost:
		return nil
	case m.Answers:
		return refuse(5, v1alpha1.TaskReasonNotFenced, "the kubelet of node %s can't be reached, but %s still answers: switch the node off first", p.Node, m.Name)
	case !p.Fenced && !s.Task.Fenced:
		return refuse(5, v1alpha1.TaskReasonNotFenced, "node %s can't be reached, so %s may still run there: switch the node off, then taint it with node.kubernetes.io/out-of-service=nodeshutdown:NoExecute or give --fenced", p.Node, m.Name)
	}
	return nil
}
