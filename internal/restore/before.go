package restore

import (
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/roll"
)

// before decides while the members are as they were found.
func (v *View) before() *roll.Decision {
	if v.Started {
		return v.restarted()
	}
	for _, m := range v.Members {
		if l := v.Live[m.Name]; l.NotAsked && m.Pod.Exists && !m.Pod.Lost {
			return wait(7, v1alpha1.TaskReasonNotObserved, "%s could not be asked whether it serves: %s", m.Name, l.Why)
		}
	}
	if d := v.quorumHolds(); d != nil {
		return d
	}
	if d := v.unfenced(); d != nil {
		return refuse(8, d.Reason, "%s", d.Message)
	}
	if d := v.brokenFence(); d != nil {
		return d
	}
	if d := v.survey(false); d != nil {
		return d
	}
	if d := v.choose(); d != nil {
		return d
	}
	if v.Desired == v1alpha1.DesiredPaused {
		return wait(0, v1alpha1.TaskReasonPaused, "paused")
	}
	if !v.Confirmed {
		return wait(8, v1alpha1.TaskReasonFinishNotConfirmed, "%s. To stop all members and restore this data, run: kubectl etcdmember rollout finish %s", v.choice(v.Source()), v.Cluster)
	}
	if v.Druid && !v.Suspended {
		return act(roll.SuspendDruid, "", "", "suspend etcd-druid's reconciliation of the cluster")
	}
	return act(StopMembers, "", v.Set.UID, "stop all members, and retain their volumes")
}

// restarted decides after the members were started with the data that they had.
func (v *View) restarted() *roll.Decision {
	if v.Set.Replicas == 0 { // the step was recorded, and not taken
		return act(StartMembers, "", v.Set.UID, "start the members with the data that they have")
	}
	if d := v.allServe(); d != nil {
		return d
	}
	return &roll.Decision{Kind: roll.Done, Reason: v1alpha1.TaskReasonSucceeded, Message: "the members serve again with the data that they had: nothing was restored, and nothing is lost"}
}
