package restore

import (
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/roll"
)

// choose decides the steps that find the data to restore. Nil: it is found and checked, and no better data is passed over.
func (v *View) choose() *roll.Decision {
	if d := v.otherHistory(); d != nil {
		return d
	}
	source := v.Source()
	// Starting the members in place of the requested snapshot would report success with other data, which may be that of an empty cluster.
	wantsSnapshot := v.Request.Source != v1alpha1.RestoreFromSurvivor && (v.Set.Replicas == 0 || isTrue(v.Request.AllowDataLoss))
	if names, quorum := v.startable(); len(names) >= quorum && source != nil && !wantsSnapshot {
		if v.Hibernated {
			return refuse(8, v1alpha1.TaskReasonQuorumPossible, "%s have sound data, which is a quorum: wake the cluster up instead, so that nothing is lost", strings.Join(names, ", "))
		}
		if v.Set.Replicas == 0 && v.Confirmed {
			return act(StartMembers, "", v.Set.UID, "start the members: %s have sound data, which is a quorum, so that nothing is lost", strings.Join(names, ", "))
		}
		if v.Set.Replicas == 0 {
			return wait(8, v1alpha1.TaskReasonFinishNotConfirmed, "the StatefulSet is scaled to zero, and %s have sound data, which is a quorum. To start the members as they are, without losing anything, run: kubectl etcdmember rollout finish %s", strings.Join(names, ", "), v.Cluster)
		}
		return refuse(8, v1alpha1.TaskReasonQuorumPossible, "%s have sound data, which is a quorum: have their pods start instead, so that nothing is lost (kubectl etcdmember doctor %s)", strings.Join(names, ", "), v.Cluster)
	}
	if v.needsBackup(source) {
		if d := v.readBackup(); d != nil {
			return d
		}
		if v.Request.Source == v1alpha1.RestoreFromBackup && v.Stored.State != v1alpha1.RestoreDataSound {
			return v.badBackup()
		}
	}
	if d := v.guard(); d != nil {
		return d
	}
	if v.Elsewhere() {
		if d := v.receive(); d != nil {
			return d
		}
	} else if d := v.unusable(); d != nil && (source == nil || len(source.Voters) > 0) { // the membership of a running etcd is known when it is stopped
		return d
	} else if d := v.check(source.Member); d != nil {
		return d
	}
	return nil
}
