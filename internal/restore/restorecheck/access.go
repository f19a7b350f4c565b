package restorecheck

import (
	"slices"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore/statement"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/decision"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// A restore needs to query the members, to run workers, and to delete PVCs. These checks find out before the stop whether something prevents that.

// checkAccess requires that the controller can query every running member. Otherwise, the member might be serving unnoticed, and the result could not
// be verified.
func checkAccess(v *restore.View) *decision.Decision {
	for _, m := range v.All() {
		l := v.Live[m.Name]
		// etcd cannot check a password without a quorum, so that kind of denial is expected here. checkFenced handles members on unreachable nodes.
		shutOut := l.NotAsked || (l.Denied && !l.LoginNeedsQuorum)
		if !shutOut || !m.Pod.Exists || m.Pod.Lost {
			continue
		}
		if isCutOff(v, l) && v.Now.Sub(v.LastProgress) >= cutOffTimeout {
			return restore.Refuse(safety.RuleTryFirst, v1alpha1.TaskReasonNoAccess,
				"%s is cut off from the network, and is not ready: %s. The controller reaches other members. "+
					"If you cannot repair the network of that pod, %s, and then restore again. The task then reads the member's volume",
				m.Name, l.Why, statement.AdviseManualStop(v))
		}
		if v.Now.Sub(v.LastProgress) < restore.TransientErrorTimeout {
			return restore.Wait(safety.RuleStopIfUnknown, v1alpha1.TaskReasonNotObserved,
				"cannot query %s to find out whether the member is serving: %s. The task keeps trying for up to a minute", m.Name, l.Why)
		}
		return restore.Refuse(safety.RuleTryFirst, v1alpha1.TaskReasonNoAccess,
			"the controller cannot query %s: %s. Give the controller access, and check that no NetworkPolicy blocks the connection. "+
				"If the cluster has no quorum, you can also restore without verifying the result. To do so, %s, and then restore again", m.Name, l.Why, statement.AdviseManualStop(v))
	}
	return nil
}

// cutOffTimeout is how long the task retries a member that is cut off. Such a fault does not end when a pod starts or DNS catches up.
const cutOffTimeout = 10 * time.Second

// isCutOff reports whether the fault is in the member's network, and not in the controller's access. It returns false if an unreachable
// member is ready, because that member may belong to a quorum.
func isCutOff(v *restore.View, l restore.Live) bool {
	responds := func(m restore.Member) bool { return v.Live[m.Name].Answers }
	mayServe := func(m restore.Member) bool { return v.Live[m.Name].Ready && !responds(m) }
	return l.IsSilent && slices.ContainsFunc(v.All(), responds) && !slices.ContainsFunc(v.All(), mayServe)
}

// checkWorkersCanStart refuses the task if a worker can never run. A survey worker that cannot run only leaves a member's data unknown, which
// --allow-data-loss accepts.
func checkWorkersCanStart(v *restore.View) *decision.Decision {
	for _, m := range v.All() {
		if m.Maker.CannotStart {
			return restore.Refuse(safety.RuleTryFirst, v1alpha1.TaskReasonDenied, "%s", m.Maker.Message)
		}
		if m.Reader.CannotStart && !restore.IsTrue(v.Request.AllowDataLoss) {
			return restore.Refuse(safety.RuleTryFirst, v1alpha1.TaskReasonDenied, "the data of %s can't be read: %s", m.Name, m.Reader.Message)
		}
	}
	return nil
}

// checkClaimsReplaceable requires that no other pod or finalizer keeps a member's PVC from being deleted. A task that has already stopped the members
// waits.
func checkClaimsReplaceable(v *restore.View) *decision.Decision {
	for _, m := range v.Members {
		if holder := m.DescribeClaimHolder(); holder != "" && v.HasStoppedMembers() {
			return restore.Wait(safety.RuleDeleteOnlyIntended, v1alpha1.TaskReasonClaimInUse, "%s. Do not delete the PVC. The task continues after the removal", holder)
		} else if holder != "" {
			return restore.Refuse(safety.RuleTryFirst, v1alpha1.TaskReasonClaimInUse, "%s. Do not delete the PVC. Run the command again after the removal", holder)
		}
	}
	return nil
}
