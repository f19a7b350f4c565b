package automatic

import (
	"slices"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/diagnosis"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/facts"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/finding"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/tally"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/internal/util/plural"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// This file has the situations that need a person, although a member may be proven lost. Each text follows "because".

// needPerson are the findings that forbid an automatic replacement, unless they are only notices.
var needPerson = []finding.Code{
	finding.ClusterSplit, finding.DuplicateMemberID, finding.HashesDiffer, finding.RevisionsDiffer,
	finding.MemberNotJoined, finding.NotInMembership, finding.MembershipDiffers, finding.MemberWithoutPod,
	finding.ClaimYoung, finding.DataRestored, finding.RestoreUnfinished, finding.RolloutFails, finding.NextPodFails,
}

// explainUnfit says why the order cannot work on this cluster, whether or not a member is down. An order in a manifest was never checked.
func (d decider) explainUnfit() string {
	// Files can omit the EtcdMembers, and the controller creates those of an Etcd resource.
	isUnwatched := !d.HasMember(func(m model.Member) bool { return m.HasEtcdMember }) && len(d.Cluster.Members) > 0
	if isUnwatched && !d.Offline && d.Cluster.Key.Kind == model.KindStatefulSet {
		return "the cluster has no EtcdMembers, from which the controller learns that a member is down"
	}
	return safety.ExplainUnfitForOrder(&d.Cluster)
}

// explainClusterObstacle returns an empty string if the cluster lets its only unhealthy member be replaced.
func (d decider) explainClusterObstacle(down []tally.Member) string {
	c := &d.Cluster
	var names []string
	for _, m := range down {
		names = append(names, m.Name)
	}
	grave := slices.IndexFunc(d.findings, func(f finding.Finding) bool {
		return f.Severity != finding.Notice && slices.Contains(needPerson, f.Code)
	})
	switch {
	case d.ControllerDown != "":
		return d.ControllerDown
	case len(c.Problems) > 0:
		return c.Problems[0].Subject + " could not be read"
	case !c.Set.Known():
		return "the StatefulSet was not found"
	case len(down) > 1:
		return plural.Enumerate(names) + " are not known to be healthy"
	case grave >= 0:
		return "the finding " + string(d.findings[grave].Code) + " needs a person"
	case d.State.Quorum().State != tally.QuorumHeld:
		return "the cluster is not known to have quorum"
	case d.HasMember(hasAlarm):
		return "an alarm is raised"
	}
	return d.explainOtherWork()
}

func hasAlarm(m model.Member) bool {
	return len(m.Alarms.Value)+len(m.OtherAlarms)+len(m.Live.Value.Alarms) > 0
}

// explainOtherWork returns an empty string if nobody else is changing the cluster.
func (d decider) explainOtherWork() string {
	c := &d.Cluster
	outdated, _ := d.ListOutdatedPods()
	switch set := c.Set.Value; {
	case len(c.MemberTasks)+len(c.Tasks) > 0, c.Order.Record.IsTaskUnfinished():
		return "a task is not finished"
	case d.HasMember(func(m model.Member) bool { return m.Held || facts.IsHeld(m) }):
		return "a member is held"
	case c.Etcd.Value.Suspended:
		return "the reconciliation of the Etcd resource is suspended"
	case !set.Deleting.IsZero(), !c.Etcd.Value.Deleting.IsZero():
		return "the cluster is being deleted"
	case len(outdated) > 0, set.ObservedGeneration < set.Generation:
		return "the pod template has changed, and the rollout is not finished"
	}
	return ""
}

// explainMemberObstacle returns an empty string if the only unhealthy member may be replaced. cause is empty without a proof.
func (d decider) explainMemberObstacle(m tally.Member, cause v1alpha1.ReplacementCause) string {
	restores := m.Restoration != nil && m.Restoration.Status == string(v1alpha1.OutcomeInProgress)
	isRejoining := restores || m.Health == tally.Syncing || d.IsLearner(*m.Member)
	lastService := d.lastServiceAtEarliest(*m.Member)
	younger := d.SelectOthers(*m.Member, func(o model.Member) bool { return d.mayHaveDataFromAfter(o, lastService) })
	switch {
	case isRejoining && m.PodState.Value.Etcd.State == "Running":
		return m.Name + " is getting its data already"
	case d.Diagnose(*m.Member).Name == diagnosis.MemberRemoved:
		return m.Name + " was removed from the cluster"
	case d.DescribeLostNode(*m.Member) != "" && !facts.IsNodeCertainlyOff(*m.Member):
		return "the node of " + m.Name + " is not known to be off"
	case cause == "":
		return "nothing proves that the data of " + m.Name + " is lost"
	case len(younger) > 0:
		return "the data of " + younger[0].Name + " may have begun after " + m.Name + " last served"
	case !d.isNextStep(advice.Replace(d.Cluster.Key, m.Name, "")):
		return "the next step is not a plain replacement of " + m.Name
	}
	return ""
}

// failureNoticedWithin is how long a member that has stopped can still count as serving, because a heartbeat must expire first.
const failureNoticedWithin = 90 * time.Second

// lastServiceAtEarliest returns a time at which the member may have stopped already.
func (d decider) lastServiceAtEarliest(m model.Member) time.Time {
	since := d.downSince(m)
	// The condition Ready is later than the pod's if the controller was down.
	if pod := m.PodState.Value; pod.Ready == "False" && !pod.ReadySince.IsZero() && pod.ReadySince.Before(since) {
		since = pod.ReadySince
	}
	return since.Add(-failureNoticedWithin)
}

// mayHaveDataFromAfter reports whether a member may have started without the data that the cluster had at the given time.
func (d decider) mayHaveDataFromAfter(m model.Member, t time.Time) bool {
	wasRestored := m.Restoration != nil && facts.Later(m.Restoration.Start, m.Restoration.End).After(t)
	return !m.Claim.Known() || d.DataSince(m.Claim.Value).After(t) || wasRestored
}

// isNextStep reports whether the report advises exactly this command next.
func (d decider) isNextStep(command advice.Command) bool {
	return slices.ContainsFunc(d.findings, func(f finding.Finding) bool { return f.IsNext && f.Steps.FirstTask().Equal(command.Task()) })
}
