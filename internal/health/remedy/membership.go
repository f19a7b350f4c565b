package remedy

import (
	"cmp"
	"slices"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/diagnosis"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/facts"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/manual"
	"github.com/etcdmember/kubectl-etcdmember/internal/podspec/distribution"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// This file has the advice to change the member list by hand. Every such change needs a quorum.

// Membership advises manual changes of the member list.
type Membership struct {
	*facts.Facts
	diagnoser *diagnosis.Diagnoser
	hosts     *Hosts
}

const inOrder = "Follow these steps in order, and stop if a command fails"

// rejoinHost returns the procedure that gives a member the data of the serving members.
func (ms *Membership) rejoinHost(m model.Member) advice.Steps {
	c, h := ms.hosts.DescribeHosts(), ms.hosts.DescribeHost(m)
	for i, o := range ms.Cluster.Members {
		// Without a member list, only the log shows that a member was removed already, and must not be removed again.
		if ms.MemberList() == nil && ms.diagnoser.Diagnose(o).Name == diagnosis.MemberRemoved {
			c.Members[i].Removed = true
		}
		if o.Name == m.Name {
			h = c.Members[i]
		}
	}
	return advice.Lead("let this member rejoin with the data of the other members. Do not restart any other member. "+inOrder, c.Rejoin(h))
}

// RemoveHost continues a sentence with how to remove a member whose machine does not come back. It returns nil without a quorum, which the
// removal needs.
func (ms *Membership) RemoveHost(m model.Member) advice.Steps {
	serving := ms.SelectOthers(m, func(o model.Member) bool { return ms.hosts.DescribeHost(o).Serves })
	// Responses are better evidence than readiness. If one member proves the quorum, members that could not be queried are assumed to serve.
	if ms.MemberList() != nil {
		serving = ms.SelectOthers(m, func(o model.Member) bool { return ms.IsAnyServing && (o.Live.Value.Serves || o.Live.Value.NotAsked) })
	}
	if len(serving) < model.Quorum(ms.CountVoters()) {
		return nil
	}
	return advice.Lead(". Only if the machine is permanently lost, remove its member before you add another member", ms.hosts.DescribeHosts().Remove(ms.hosts.DescribeHost(m))).Later()
}

// GuardRemoval surrounds advice that removes a member with a warning and a way out, if a member's version has a defect with removals. The
// failing member's version counts too, because the files may not show the versions of the others.
func (ms *Membership) GuardRemoval(next advice.Steps) advice.Steps {
	defect := ""
	for _, m := range ms.Cluster.Members {
		defect = cmp.Or(defect, safety.BadRemoval(facts.VersionOf(m)))
	}
	if defect == "" {
		return next
	}
	if !slices.ContainsFunc(next, func(s advice.Step) bool { return s.Numbered }) {
		defect, next = defect+". "+inOrder, numberSteps(next)
	}
	upgrade := manual.Do("After a removal, upgrade the other members to the newest 3.5 release soon, one at a time, while all members are healthy.")
	return advice.Do(defect).Then(next).Then(advice.Steps{upgrade})
}

// PromoteLearner returns the advice for a member that does not vote yet. etcd never promotes a learner automatically.
func (ms *Membership) PromoteLearner(m model.Member) advice.Steps {
	d := ms.Distribution()
	// Operators, tasks, the agent and distributions promote their own learners. kubeadm does so only while 'kubeadm join' runs.
	managed := (d != nil && d != distribution.Kubeadm) || ms.Cluster.Set.Value.Owner != "" || len(ms.Cluster.MemberTasks) > 0
	if managed || ms.CanRejoinAutomatically(m) || m.Published.Source == model.SourceAgent || ms.Cluster.Unmanaged == model.NotInPods {
		if !ms.IsOnHosts() {
			return advice.Do("wait until the learner has caught up and is promoted. Do not restart any other member until then")
		}
		return advice.Lead("no other member can join until the learner is promoted. Do not restart any other member. Wait a few minutes, and read the learner's log. "+
			"If the learner has caught up, you can promote it with 'etcdctl member promote "+m.ID.Or("ID")+"' through a voter. ",
			advice.Lead("Only if the learner is still not promoted, let it join again. "+inOrder, ms.hosts.DescribeHosts().Rejoin(ms.hosts.DescribeHost(m))).Later())
	}
	const text = "do not restart any other member. Unless a join is still running, the learner will not be promoted automatically"
	if ms.IsOnHosts() {
		return advice.Lead(text, ms.hosts.DescribeHosts().Promote(ms.hosts.DescribeHost(m)))
	}
	return advice.Do(text+". Promote the learner through a voter, which refuses until the learner has caught up", advice.Etcdctl("member promote", m.ID.Or("ID")))
}
