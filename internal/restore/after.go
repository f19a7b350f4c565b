package restore

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/roll"
)

// Bump is by how much revisions rise above the published ones: more than any client can have seen since. Kubernetes compares revisions as numbers, and
// etcd-druid's sidecar takes the snapshot with the highest one for the latest.
const Bump int64 = 1_000_000_000

// after decides when the restored members run. Rule 12: only what they answer proves the restore.
func (v *View) after() *roll.Decision {
	if v.Asleep() {
		return cmp.Or(v.release(), &roll.Decision{Kind: roll.Done, Reason: v1alpha1.TaskReasonSucceeded, Message: "the members have the restored data, and " + describeLoss(v.Stated) + "; " +
			"the cluster is scaled to zero, so none was asked. When it runs again, check it with " + advice.Plugin("doctor").For(v.Cluster).With("--live --hash").Quoted() +
			". The old volumes are kept" + v.adviseInitialState()})
	}
	if d := cmp.Or(v.otherData(), v.awaitMembers()); d != nil {
		return d
	}
	for _, m := range v.Members {
		if l := v.Live[m.Name]; !l.Answers {
			return wait(12, v1alpha1.TaskReasonNotObserved, "%s serves, but does not report its cluster and revision: %s", m.Name, l.Why)
		}
	}
	switch alarms := v.alarms(); {
	case !v.Compared:
		return act(roll.CompareHashes, "", "", "count the members' keys, and compare their data hashes at one revision")
	case v.Unequal != "":
		return refuse(12, v1alpha1.TaskReasonDataDiffers, "%s", v.Unequal)
	case alarms != "":
		return refuse(12, v1alpha1.TaskReasonAlarm, "the data is restored%s", keptAlarms(&v1alpha1.RestoreMade{Alarms: []string{alarms}}))
	case !v.Written:
		return act(roll.ProbeWrites, "", "", "write and delete a test key through each member")
	}
	return cmp.Or(v.release(), v.restored())
}

// Asleep says that the owner wants no members, so that none will answer.
func (v *View) Asleep() bool { return v.Hibernated || (v.Set.Replicas == 0 && !v.Set.Gated) }

// otherData fails the task if a member does not run with the data that was made for it. Without a record of that, only the raised revision is known.
func (v *View) otherData() *roll.Decision {
	advice := "it does not use the restored data. So that no client writes to the cluster, " + v.stopByHand() + ". Then check etcd's data directory and its mount"
	made := cmp.Or(v.Made, &v1alpha1.RestoreMade{Revision: Bump})
	for _, m := range v.Members {
		switch l := v.Live[m.Name]; {
		case !l.Answers:
		case made.ClusterID != "" && l.ClusterID != string(made.ClusterID):
			return refuse(12, v1alpha1.TaskReasonNotRestored, "%s is a member of cluster %s, and not of %s: %s", m.Name, l.ClusterID, made.ClusterID, advice)
		case l.Revision < made.Revision:
			return refuse(12, v1alpha1.TaskReasonNotRestored, "%s has revision %d, and not %d or more: %s", m.Name, l.Revision, made.Revision, advice)
		}
	}
	return nil
}

// alarms are those that a member reports.
func (v *View) alarms() string {
	for _, m := range v.Members {
		if alarms := v.Live[m.Name].Alarms; alarms != "" {
			return alarms
		}
	}
	return ""
}

// sidecarsSearch is how long it is normal that restored members of etcd-druid do not answer.
const sidecarsSearch = 2 * time.Minute

// awaitMembers returns nil if all members serve. Until then it creates blocked pods, replaces outdated pods that cannot start, or waits.
func (v *View) awaitMembers() *roll.Decision {
	d := v.allServe()
	if d == nil {
		return nil
	}
	if slices.ContainsFunc(v.Members, v.isStuck) {
		d.Message += ". Fix the cause, for example in the pod template. The task then continues automatically"
	}
	return cmp.Or(v.createBlockedPod(), v.deleteOutdatedPod(), d)
}

// isStuck reports whether the task waits for a member whose etcd cannot start.
func (v *View) isStuck(m Member) bool {
	live := v.Live[m.Name]
	return v.mustServe(m.Name) && !live.Serves && live.Stuck != ""
}

// deleteOutdatedPod returns the step that gives a stuck member the corrected template, or nil. The StatefulSet controller does not do that
// under OnDelete, or while another pod is not ready.
func (v *View) deleteOutdatedPod() *roll.Decision {
	for _, m := range slices.Backward(v.Members) {
		live := v.Live[m.Name]
		canBeDeleted := m.Pod.Exists && !m.Pod.Deleting && !m.Pod.Lost
		if v.isStuck(m) && live.Outdated && !live.Ready && canBeDeleted {
			return act(roll.DeletePod, m.Name, m.Pod.UID, "delete the pod of %s, which cannot start and has an outdated template", m.Name)
		}
	}
	return nil
}

// allServe waits until all members serve. A pod that can't start comes first, because the others may only wait for it.
func (v *View) allServe() *roll.Decision {
	var first *roll.Decision
	for _, m := range v.Members {
		switch l := v.Live[m.Name]; {
		case l.Serves, !v.mustServe(m.Name):
		case l.Stuck != "":
			return wait(0, v1alpha1.TaskReasonStarting, "%s does not start: %s", m.Name, l.Stuck)
		case first == nil:
			if v.Druid && !l.Answers && v.Now.Sub(v.LastStep) < sidecarsSearch {
				l.Why = "etcd-druid's sidecar first looks for a running cluster, for more than a minute"
			}
			first = wait(0, v1alpha1.TaskReasonStarting, "%s", strings.TrimSuffix(m.Name+" does not serve yet: "+l.Why, ": "))
		}
	}
	return first
}

// Unverifiable says why the members that the task has started can't be asked for the result. An aborted task also gives up on those that don't serve.
// Empty: nothing is in the way, or they may still be starting.
func (v *View) Unverifiable() string {
	if !v.Started || v.Set.Gated || v.Asleep() {
		return ""
	}
	for _, m := range v.Members {
		l := v.Live[m.Name]
		outOfReach := (l.NotAsked && l.Ready) || (l.Serves && !l.Answers)
		if l.Denied || outOfReach {
			return m.Name + " runs, but the controller can't ask it: " + l.Why
		}
	}
	if d := v.allServe(); d != nil && v.Desired == v1alpha1.DesiredAborted {
		return "the task was aborted, and " + d.Message
	}
	return ""
}
