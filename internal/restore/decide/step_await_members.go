package decide

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/estimate"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore/restart"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/decision"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/internal/util/plural"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// Starting the members does not always bring them back. The StatefulSet controller may wait for a pod that needs a quorum, or the pod template may
// be broken. This file waits for the members, and takes the steps that the StatefulSet controller does not take.

// sidecarStartDelay is how long restored members of etcd-druid may normally take to respond.
const sidecarStartDelay = 2 * time.Minute

// awaitMembers returns nil if the started members serve. Until then, it creates blocked pods, replaces outdated pods that cannot start, or waits.
func awaitMembers(v *restore.View) *decision.Decision {
	d := cmp.Or(awaitRelease(v), awaitServing(v))
	if d == nil {
		return nil
	}
	if slices.ContainsFunc(v.Members, func(m restore.Member) bool { return isStuck(v, m) }) {
		d.NeedsPerson = true
		d.Message += ". Fix the cause, for example in the pod template. The task then continues automatically"
	}
	d.Message += adviseOnOutdatedPod(v)
	return cmp.Or(createBlockedPod(v), deleteOutdatedPod(v), d)
}

// awaitRelease names the command that releases the members that the action Hold has fenced. It returns nil if there are none.
func awaitRelease(v *restore.View) *decision.Decision {
	var held []string
	for _, m := range v.Members {
		if l := v.Live[m.Name]; l.Held && !l.Serves && mustServe(v, m.Name) {
			held = append(held, m.Name)
		}
	}
	if len(held) == 0 {
		return nil
	}
	return restore.Wait(safety.RuleNone, v1alpha1.TaskReasonStarting, "the action Hold keeps %s stopped. The members have the data that they are "+
		"meant to start with, so run %s", plural.Enumerate(held), advice.Plugin("act clear", held...).In(v.Cluster.Namespace).Quoted())
}

// awaitServing waits until the started members serve. A member that cannot start is reported first, because the other members may only be waiting for
// that member.
func awaitServing(v *restore.View) *decision.Decision {
	var first *decision.Decision
	for _, m := range v.Members {
		switch l := v.Live[m.Name]; {
		case l.Serves, !mustServe(v, m.Name):
		case l.Stuck != "":
			return restore.Wait(safety.RuleNone, v1alpha1.TaskReasonStarting, "%s does not start: %s", m.Name, l.Stuck)
		case first == nil:
			// Explain the expected delay, because a connection error would look like a failed restore.
			if v.Druid && !l.Answers && v.Now.Sub(v.LastStep) < sidecarStartDelay {
				l.Why = "etcd-druid's sidecar first looks for a running cluster, which takes more than a minute"
			} else if v.Now.Sub(v.LastStep) < estimate.UsualStart(v.LargestDB) && !l.Denied {
				l.Why = "the member is starting"
			}
			first = restore.Wait(safety.RuleNone, v1alpha1.TaskReasonStarting, "%s", strings.TrimSuffix(m.Name+" does not serve yet: "+l.Why, ": "))
		}
	}
	return first
}

// mustServe reports whether the task waits for a started member. A member with unusable data would never serve.
func mustServe(v *restore.View, member string) bool {
	// After a restore, every member has data. The agent and etcd-druid's sidecar also bring back a member without data.
	if v.VolumesRecorded || v.CanMembersRejoin() {
		return true
	}
	names, _ := restart.FindQuorum(v)
	// If no quorum is known, wait for all members. Waiting for none would report success without any evidence.
	return len(names) == 0 || slices.Contains(names, member)
}

// isStuck reports whether the task waits for a member whose etcd cannot start.
func isStuck(v *restore.View, m restore.Member) bool {
	live := v.Live[m.Name]
	return mustServe(v, m.Name) && !live.Serves && live.Stuck != ""
}
