package restore

import (
	"cmp"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/roll"
)

// before decides while the members are as they were found.
func (v *View) before() *roll.Decision {
	if v.Started {
		return v.restarted()
	}
	if d := cmp.Or(v.quorumHolds(), v.access(), v.requireFence(), v.brokenFence(), v.podsStart()); d != nil {
		return d
	}
	if d := v.survey(false); d != nil {
		return d
	}
	if d := v.choose(); d != nil {
		return v.tryMeanwhile(d)
	}
	if d := cmp.Or(v.claimsFree(), v.trial()); d != nil {
		return d
	}
	if v.Desired == v1alpha1.DesiredPaused {
		return wait(0, v1alpha1.TaskReasonPaused, "paused")
	}
	if !v.Confirmed {
		return wait(8, v1alpha1.TaskReasonFinishNotConfirmed, "%s%s%s. To stop all members and restore this data, run: %s",
			v.confirmation(), v.untried(), v.suspends(), advice.Plugin("rollout finish").For(v.Cluster))
	}
	if v.Druid && !v.Suspended {
		return act(roll.SuspendDruid, "", "", "suspend etcd-druid's reconciliation of the cluster")
	}
	return act(StopMembers, "", v.Set.UID, "stop all members, and retain their volumes")
}

// suspends says what the restore takes from the StatefulSet's owner, as the end of a sentence.
func (v *View) suspends() string {
	if o := v.Set.Owner; o.Name != "" && !o.Paused {
		return "; " + o.Name + " is denied starting the members meanwhile, and may report errors: to avoid them, " + o.Pause
	}
	if !v.Druid {
		return ""
	}
	return "; etcd-druid will be suspended, and its protection of the cluster's objects off, for about 3 minutes with little data. " + roll.ShootWaits
}
