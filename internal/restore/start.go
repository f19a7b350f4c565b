package restore

import (
	"slices"
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
	"github.com/etcdmember/kubectl-etcdmember/pkg/roll"
)

// When members start with the data that they have: in place of a restore, or after one that has failed.

// votersWith is the data of the voters in a member list, without those that have forgotten what they had acknowledged.
func (v *View) votersWith(list *v1alpha1.RestoreData) (all History) {
	otherSide := slices.Concat(v.leftOut()...)
	for i := range v.Data {
		d := &v.Data[i]
		listed := !isTrue(d.Removed) && d.ClusterID == list.ClusterID && votes(d, list.Voters)
		if listed && !Empty(d) && !slices.Contains(otherSide, d) {
			all = append(all, d)
		}
	}
	return all
}

// Empty says that a member bootstraps a cluster when it starts, or has done so and never had a leader. d is nil if it has no claim.
func Empty(d *v1alpha1.RestoreData) bool {
	if d == nil || d.State == v1alpha1.RestoreDataLost {
		return true
	}
	withoutWAL := d.State == v1alpha1.RestoreDataCorrupt && d.WrittenAt == nil && !isTrue(d.Alarmed)
	return withoutWAL || (usable(d) && d.Term == 1 && d.Revision == 1)
}

// rejoins says that a member without data joins the others by itself, and never bootstraps.
func (v *View) rejoins() bool { return v.Druid || v.Set.Agent }

// startable are the members that can serve together with the data that they have, if these are a quorum. replicas is the size of their cluster.
func (v *View) startable() (names []string, replicas int) {
	if v.Source() == nil || v.split() { // members of different histories crash, or diverge unnoticed
		return nil, 0
	}
	list, voters, replicas := v.Source(), len(v.Members), len(v.Members)
	if newest := v.membership(); newest != nil {
		// A database without its WAL does not know its cluster.
		list = &v1alpha1.RestoreData{ClusterID: list.ClusterID, Voters: newest.Voters}
		voters, replicas = len(list.Voters), v.replicasFor(list.Voters)
	}
	for _, d := range v.votersWith(list) {
		if usable(d) {
			names = append(names, d.Member)
		}
	}
	if len(names) < model.Quorum(voters) {
		return nil, 0
	}
	return names, replicas
}

// canStart says that no restore is needed.
func (v *View) canStart() bool {
	// Starting the members in place of the requested data would report success with other data, which may be that of an empty cluster.
	wantsSnapshot := v.Request.Source != v1alpha1.RestoreFromSurvivor && (v.Set.Replicas == 0 || isTrue(v.Request.AllowDataLoss))
	names, replicas := v.startable()
	if wantsSnapshot || len(names) == 0 || !usable(v.Source()) || v.disputed() {
		return false
	}
	// Under its old ID, an empty member can elect one that lags (rule 11).
	startsEmpty := slices.ContainsFunc(v.names(replicas), func(name string) bool { return Empty(DataOf(v.Data, name)) })
	blocksOthers := v.Set.Ordered && slices.ContainsFunc(v.names(len(names)), func(name string) bool { return !slices.Contains(names, name) })
	return v.Set.Replicas >= replicas || v.rejoins() || (!startsEmpty && !blocksOthers)
}

// startLosesNothing says that raft's own guarantee holds for the members that start, and that no later revision contradicts it.
func (v *View) startLosesNothing() bool {
	if v.Replicas > 0 || v.Elsewhere() || !v.canStart() {
		return false
	}
	newest := last(Histories(v.Data)[0][0])
	return v.Published <= newest && !slices.ContainsFunc(v.Data, func(d v1alpha1.RestoreData) bool { return d.Revision > newest })
}

// startInstead decides for members that need no restore.
func (v *View) startInstead() *roll.Decision {
	names, replicas := v.startable()
	sound := strings.Join(names, ", ") + " have sound data, which is a quorum"
	switch {
	case v.Hibernated:
		return refuse(8, v1alpha1.TaskReasonQuorumPossible, "%s: wake the cluster up instead", sound)
	case v.replicas() > 0 && v.replicas() < replicas:
		return refuse(8, v1alpha1.TaskReasonQuorumPossible, "%s, but the cluster is scaled to %d: scale it back to %d instead", sound, v.replicas(), replicas)
	case v.Set.Replicas > 0:
		return refuse(8, v1alpha1.TaskReasonQuorumPossible, "%s: have their pods start instead (%s)", sound, advice.Plugin("doctor").For(v.Cluster))
	}
	s := v.Statement()
	if d := v.unaccepted(v.omissions()); d != nil && s.Loss == v1alpha1.LossAtLeast {
		return d
	}
	if v.Confirmed {
		return act(StartMembers, "", v.Set.UID, "start the members: %s", sound)
	}
	return wait(8, v1alpha1.TaskReasonFinishNotConfirmed, "the StatefulSet is scaled to zero, and %s; %s; %s. To start the members as they are, run: %s",
		sound, v.describeSize(s), describeLoss(s), advice.Plugin("rollout finish").For(v.Cluster))
}

// restarted decides after the members were started with the data that they had.
func (v *View) restarted() *roll.Decision {
	if v.Set.Replicas == 0 { // the step was recorded, and not taken
		return act(StartMembers, "", v.Set.UID, "start the members with the data that they have")
	}
	if d := v.awaitMembers(); d != nil {
		return d
	}
	message := "the members serve again with the data that they had: nothing was restored, and " + describeLoss(v.Stated)
	for _, m := range v.Members {
		if !v.Live[m.Name].Serves {
			message += ". " + m.Name + " does not serve: see " + advice.Plugin("doctor").For(v.Cluster).With("--live").Quoted()
		}
	}
	return &roll.Decision{Kind: roll.Done, Reason: v1alpha1.TaskReasonSucceeded, Message: message + v.describeReadiness()}
}

// mustServe says that the task waits for a member that it has started. One with unusable data would never serve.
func (v *View) mustServe(member string) bool {
	if v.Recorded || v.rejoins() {
		return true
	}
	names, _ := v.startable()
	return len(names) == 0 || slices.Contains(names, member)
}

// StartReplicas is the number of replicas that step StartMembers sets.
func (v *View) StartReplicas() int {
	switch {
	case v.Hibernated, v.ScaledToZero && !v.Recorded, v.leftStopped() != "":
		return 0
	case v.Replicas == 0:
		return len(v.Members)
	}
	return v.Replicas
}

// leftStopped says why a task that goes back does not start the members that it has stopped: those without the data would serve an empty database.
// Empty: it starts them.
func (v *View) leftStopped() string {
	if v.Replicas == 0 || v.Recorded || v.ScaledToZero || v.rejoins() {
		return ""
	}
	var names, lagging []string
	otherSide := slices.Concat(v.leftOut()...)
	for _, m := range v.Members {
		if d := DataOf(v.Data, m.Name); Empty(d) || (slices.Contains(otherSide, d) && !isTrue(d.Served)) {
			names = append(names, m.Name)
		} else if usable(d) && !isTrue(d.Served) && v.surpassed(d) {
			lagging = append(lagging, m.Name)
		}
	}
	if len(names) > 0 && len(names) < model.Quorum(len(v.Members)) {
		names = append(names, lagging...) // under their old IDs, empty members can elect one of these
	}
	if len(names) < model.Quorum(len(v.Members)) {
		return ""
	}
	return "the StatefulSet stays scaled to zero, because " + strings.Join(names, ", ") + " could form a cluster without the data: " +
		"let nothing scale it up, and restore again"
}
