package diagnosis

import (
	"slices"
	"strings"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/health/facts"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// A member without usable data cannot vote. If too few other members remain for a quorum, only a restore helps.

// HasNoData reports whether the member's data is known to be lost or unusable. Unlike IsDataGone, it excludes volumes whose node may come
// back.
func (dg *Diagnoser) HasNoData(m model.Member) bool {
	switch {
	case facts.IsProbablyReady(m), m.Live.Value.Serves, dg.IsScaledOut(m):
		// A pod that was never added as a member is not a voter, so its empty volume does not count against the quorum.
		return false
	case m.Claim.Value.Phase == "Lost":
		return true
	case m.NoClaim:
		// A running pod still has its volume mounted. A member that has never served may just be waiting for its first PVC.
		return m.PodState.Value.Phase != "Running" && (m.LeaseRole.Known() || dg.HasServedWith(m.Name))
	}
	d := dg.Diagnose(m)
	// A removed member cannot serve, but its files are intact.
	if d.Has(Unusable) && d.Name != MemberRemoved {
		return true
	}
	// A single member starts on an empty PVC without a quorum, after its sidecar may have restored a backup.
	return dg.Size() > 1 && !dg.MayTaskHaveEmptied(m) && dg.HasEmptyClaim(m) && dg.WasMember(m)
}

// CannotReturn reports whether a member will never vote with its current data.
func (dg *Diagnoser) CannotReturn(m model.Member) bool {
	return dg.HasNoData(m) || (!facts.IsProbablyReady(m) && !m.Live.Value.Serves && dg.Diagnose(m).Name == MemberRemoved)
}

// HasServedWith reports whether a pod that has been ready names the member in its --initial-cluster.
func (dg *Diagnoser) HasServedWith(name string) bool {
	return dg.HasMember(func(o model.Member) bool {
		return o.Name != name && facts.HasBeenReady(o.PodState.Value) && slices.Contains(o.PodState.Value.PeerNames(), name)
	})
}

// IsQuorumDataLost reports whether too few members have usable data for a quorum.
func (dg *Diagnoser) IsQuorumDataLost() bool {
	if dg.IsQuorumProven() {
		return false
	}
	lost := len(dg.SelectMembers(dg.HasNoData))
	// A removal usually lowers the quorum. If all other members run and still lack peers, the member list has another entry instead.
	if !dg.HasMember(func(m model.Member) bool {
		return !dg.CannotReturn(m) && (dg.IsStopped(m) || !dg.Diagnose(m).IsAboutPeers())
	}) {
		lost = len(dg.SelectMembers(dg.CannotReturn))
	}
	if dg.Cluster.PodsRead && dg.HasMember(func(m model.Member) bool { return m.Claim.Known() }) {
		// Under OrderedReady, neither the pod nor the PVC of a member is created again while an earlier pod is not ready.
		for pod := range dg.Cluster.DesiredPods() {
			if !dg.HasMember(func(m model.Member) bool { return m.Pod == pod }) && dg.HasServedWith(pod) {
				lost++
			}
		}
	}
	return (lost > 0 && dg.Size()-lost < model.Quorum(dg.Size())) || dg.isScaleOutStranded()
}

// SelectUnexplainedCrashes returns the members that crash for an unknown cause, if the other members with data are too few for a quorum. It
// returns nil if all members crash that way, because their common settings are then the likely cause.
func (dg *Diagnoser) SelectUnexplainedCrashes() []model.Member {
	crashing := dg.SelectMembers(func(m model.Member) bool {
		d := dg.Diagnose(m)
		return d.Name == "" && d.Weight() >= WeightFatal && d.Container.Restarts > 0 && !dg.HasNoData(m)
	})
	others := dg.Size() - len(crashing) - len(dg.SelectMembers(dg.HasNoData))
	if len(crashing) >= dg.Size() || others >= model.Quorum(dg.Size()) {
		return nil
	}
	return crashing
}

// isScaleOutStranded reports whether etcd-druid's scale-out has lost the data of a quorum of the members that have joined so far. A pod that never
// joined cannot bring the quorum back, because joining needs a quorum.
func (dg *Diagnoser) isScaleOutStranded() bool {
	joined := dg.SelectMembers(func(m model.Member) bool { return !dg.HasEmptyClaim(m) || dg.WasMember(m) })
	if dg.Cluster.Key.Kind != model.KindEtcd || len(joined) >= dg.Size() || len(joined) != dg.Cluster.Etcd.Value.StatusMembers {
		return false
	}
	left := 0
	for _, m := range joined {
		switch p := m.PodState.Value; {
		case dg.HasNoData(m), m.LeaseRole.Known() && !p.Etcd.Ready && facts.HasLogged(m, isFailedRejoin):
		case p.Etcd.State != "Running" || p.Etcd.Ready:
			return false // The sidecar may have removed the lost member. This member then needs no restore.
		default:
			left++
		}
	}
	return left < model.Quorum(len(joined))
}

// isFailedRejoin reports whether etcd-druid's sidecar has given up adding its member as a learner. The sidecar tries that only without data.
func isFailedRejoin(e model.LogEntry) bool {
	return e.Level == model.LogFatal && strings.Contains(e.Text, "unable to add a learner")
}

// AreAllVolumesNew reports whether every member has an empty PVC, so that only a backup or an old volume has data.
func (dg *Diagnoser) AreAllVolumesNew() bool {
	isEmpty := func(m model.Member) bool { return dg.HasEmptyClaim(m) || dg.Diagnose(m).Name == RecreatedEmpty }
	return len(dg.SelectMembers(isEmpty)) >= dg.Size()
}

// IsDataGone reports whether a member's data is lost, or is on a node that no longer exists.
func (dg *Diagnoser) IsDataGone(m model.Member) bool {
	pod, hasPod := m.PodState.Get()
	if pod.Etcd.Ready && dg.DescribeLostNode(m) == "" {
		return false
	}
	// The files of a removed member are intact. On an emptyDir, however, the files do not survive the replacement of the pod.
	if d := dg.Diagnose(m); !pod.Etcd.Ready && d.Has(Unusable) && (d.Name != MemberRemoved || pod.EmptyDir) {
		return true
	}
	if c, claimed := m.Claim.Get(); claimed {
		return c.NoNode || c.Phase == "Lost"
	}
	// Without a PVC, the data can end with the pod. A pod that is missing or new long after the cluster's creation has had a predecessor,
	// whose data is gone. If the new pod has been ready, the member has got data again.
	began := dg.CreationTime()
	young := func(t time.Time) bool { return !began.IsZero() && t.Sub(began) > facts.ReplacedClaimGap }
	switch {
	case !hasPod:
		return m.NoPod && dg.HasEphemeralData() && young(dg.Now)
	case !facts.IsEphemeral(pod):
		return false
	case m.NoNode, pod.Phase == "Succeeded", pod.Phase == "Failed":
		return true
	}
	return !pod.Etcd.Ready && !facts.MayHaveBeenReady(pod) && young(pod.Created)
}
