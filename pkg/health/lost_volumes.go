package health

import (
	"slices"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// A member without usable data cannot vote. If such members leave no quorum, the state of the other members does not matter, and only a restore helps.

// seemsReady reports whether the member's etcd container is ready. Without a readiness probe, a container is also ready while a start script waits.
// Readiness then does not count if the member was reached and did not respond.
func seemsReady(m model.Member) bool {
	etcd, l := m.PodState.Value.Etcd, m.Live.Value
	hasRejected := l.Refused || l.Denied
	isSilent := l.Reached && l.Err != "" && !l.Serves && !hasRejected
	return etcd.Ready && (etcd.Probed || !isSilent)
}

// hasNoData reports whether the member's data is known to be lost or unusable. Unlike dataGone, it excludes volumes whose node may come back.
func (dg *diagnoser) hasNoData(m model.Member) bool {
	switch {
	case seemsReady(m), m.Live.Value.Serves, dg.scaledOut(m):
		return false
	case m.Claim.Value.Phase == "Lost":
		return true
	case m.NoClaim:
		return m.PodState.Value.Phase != "Running" && (m.LeaseRole.Known() || dg.hasServedWith(m.Name))
	}
	d := dg.diagnose(m)
	if d.is(unusable) && d.name != causeRemoved {
		return true
	}
	// A single member starts on an empty PVC without a quorum, after its sidecar may have restored a backup.
	return dg.size() > 1 && !dg.hasTaskBegun() && dg.ages().isEmpty(m) && dg.wasMember(m)
}

// hasTaskBegun reports whether a task may be giving members new PVCs on purpose.
func (fs *facts) hasTaskBegun() bool { return slices.ContainsFunc(fs.report.MemberTasks, begun) }

// hasServedWith reports whether a pod that has been ready names the member in its --initial-cluster.
func (dg *diagnoser) hasServedWith(name string) bool {
	return dg.anyMember(func(o model.Member) bool {
		return o.Name != name && beenReady(o.PodState.Value) && slices.Contains(o.PodState.Value.PeerNames(), name)
	})
}

// isQuorumDataLost reports whether too few members have usable data for a quorum.
func (dg *diagnoser) isQuorumDataLost() bool {
	if dg.provenWithout(model.Member{}) {
		return false
	}
	lost := len(dg.others(model.Member{}, dg.hasNoData))
	if dg.report.PodsRead && dg.anyMember(func(m model.Member) bool { return m.Claim.Known() }) {
		// Under OrderedReady, neither the pod nor the PVC of a member is created again while an earlier pod is not ready.
		for pod := range dg.report.DesiredPods() {
			if !dg.anyMember(func(m model.Member) bool { return m.Pod == pod }) && dg.hasServedWith(pod) {
				lost++
			}
		}
	}
	return lost > 0 && dg.size()-lost < model.Quorum(dg.size())
}

// areAllVolumesNew reports whether every member has an empty PVC, so that only a backup or an old volume has data.
func (dg *diagnoser) areAllVolumesNew() bool {
	isEmpty := func(m model.Member) bool { return dg.ages().isEmpty(m) || dg.diagnose(m).name == causeRecreated }
	return len(dg.others(model.Member{}, isEmpty)) >= dg.size()
}

// restoreBackup returns the advice for a cluster whose members have all lost their volumes. The verb is restore, or its plan.
func (rv *recovery) restoreBackup(verb string) advice.Steps {
	const lost = "all members have lost their volumes. "
	if rv.report.Backups.Known() {
		return advice.Lead(lost+"Keep the backups, and restore the latest one", rv.restore(verb, "--from backup"))
	}
	from := savedAt(rv.report.Schedule.Value)
	if from == "" {
		from = "file=" + rv.report.Key.Name + ".db"
	}
	return advice.Lead(lost+"Restore a snapshot", rv.restore(verb, "--from "+from)).Do("if there is none, look for the old volumes", releasedVolumes())
}

// countLostMembers counts the members without data as down, if they leave no quorum. Such a member may run, but it cannot bring the cluster back.
func (j *quorumJudge) countLostMembers() {
	if !j.hasWorkload() || !j.diagnoser.isQuorumDataLost() {
		return
	}
	for i := range j.report.Members {
		if m := &j.report.Members[i]; m.vote == voteUnknown && j.diagnoser.hasNoData(m.Member) {
			m.vote = voteDown
		}
	}
}

// isLostVoter reports whether a member without data is certainly still in the member list. A preStop hook may have removed it.
func (j *quorumJudge) isLostVoter(m model.Member) bool {
	if j.anyMember(func(o model.Member) bool { return o.PodState.Value.Etcd.LeavesOnStop }) {
		return false
	}
	if !m.PodState.Known() && !m.Claim.Known() {
		return j.diagnoser.hasServedWith(m.Name) && j.diagnoser.isQuorumDataLost()
	}
	return j.diagnoser.hasNoData(m) && j.diagnoser.wasMember(m)
}
