package diagnosis

import (
	"path"
	"slices"
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/internal/health/facts"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/phrase"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// What Kubernetes objects show counts for more than what a member logs. This file has the causes that follow from PVCs and pod specs. For
// example, a member that has lost its volume may log only that it finds no leader, while the age of the PVC shows the real cause.

// correctByObjects corrects a diagnosis from logs by the member's PVC and flags.
func (dg *Diagnoser) correctByObjects(d Diagnosis) Diagnosis {
	switch {
	// These causes explain only a pod of a StatefulSet that fails. Any other member keeps the diagnosis from its log.
	case !dg.HasWorkload() || facts.IsProbablyReady(d.Member):
	case findPathOffVolume(d) != "":
		// The error is about another file system, so advice to grow or repair the data volume would not help.
		d.Detail = findPathOffVolume(d)
		d.Cause = Cause{Name: PathNotOnVolume, Meaning: "etcd cannot write to " + d.Detail + ", which is not on the data volume"}
	case dg.isRecreatedEmpty(d):
		// The sidecar has logged the error, but the finding is about etcd's data.
		d.Container = d.Member.PodState.Value.Etcd
		d.Cause = Cause{Name: RecreatedEmpty, Meaning: "member data is missing, and the sidecar waits to rejoin the backed-up cluster, which no longer exists", Traits: Unusable}
	case dg.isUnknownToSidecar(d):
		d.Cause = Cause{Name: EntryUnnamed, Meaning: "the sidecar cannot add the member, whose old entry in the member list has no name", Traits: Unusable}
	case dg.isWaitingToJoin(d):
		d.Cause = Cause{Name: WaitsToJoin, Meaning: "waiting to join, because etcd admits one new member at a time"}
	case dg.wasNeverAdded(d):
		d.Cause = Cause{Name: ScaledOut, Meaning: "never added to the cluster (the StatefulSet was only scaled up)", Traits: InObjects}
	case (d.Name == DataLost || d.Name == MemberRemoved) && dg.HasEmptyClaim(d.Member) && !dg.MayTaskHaveEmptied(d.Member):
		// An empty member derives the ID that its name had at the cluster's creation. An earlier replacement may have removed that ID.
		d.Name, d.Meaning = DataLost, "member data is lost (the PVC is new)"
	case d.Name == IDFileMissing && dg.hasLostAnyClaim(d.Member):
		d.Cause = Cause{Name: VolumeLost, Meaning: "the volume with the member's ID file was lost (the PVC is new)", Traits: Unusable | InObjects}
	case dg.hasLostVolume(d):
		// A refused join shows that the member has started without data. Other messages, such as a missing leader, are only consequences, and
		// are not quoted as evidence.
		if d.Name != JoinRefused {
			d.Quote = Clue{}
		}
		d.Container = d.Member.PodState.Value.Etcd
		d.Cause = Cause{Name: VolumeLost, Meaning: "the volume was lost (the PVC is new)", Traits: Unusable | InObjects}
	}
	return d
}

// isUnknownToSidecar reports whether etcd-druid's sidecar runs for a voter that has no name in the member list. The sidecar then deletes the
// member's data, and tries to add the member a second time. Another root cause must be fixed first, because a new volume would not help.
func (dg *Diagnoser) isUnknownToSidecar(d Diagnosis) bool {
	hasOtherCause := d.Weight() == WeightRootCause && d.Name != JoinRefused
	if dg.Cluster.Key.Kind != model.KindEtcd || hasOtherCause || d.Member.PodState.Value.Phase != "Running" {
		return false
	}
	isUnnamedVoter := func(e model.Listed) bool {
		return e.Name == "" && !e.Learner && model.MatchEntry(e, []*model.Member{&d.Member}).Found()
	}
	return dg.HasMember(func(o model.Member) bool {
		return o.Live.Value.Serves && slices.ContainsFunc(o.Live.Value.List, isUnnamedVoter)
	})
}

// findPathOffVolume returns the path in an error about a volume, if the pod mounts no PVC there. Otherwise it returns an empty string.
func findPathOffVolume(d Diagnosis) string {
	mounts := strings.Fields(d.Member.PodState.Value.ClaimMounts)
	if len(mounts) == 0 || !slices.Contains([]string{VolumeFull, VolumeReadOnly, PermissionDenied}, d.Name) {
		return ""
	}
	found := phrase.Regexp(`(?:^|[\s'"‘])(/[^\s:'"’]+)['"’]?: (?i:permission denied|operation not permitted|read-only file system|no space left on device)`).FindStringSubmatch(d.Quote.Text)
	if found == nil || slices.ContainsFunc(mounts, func(mount string) bool { return strings.HasPrefix(path.Clean(found[1])+"/", path.Clean(mount)+"/") }) {
		return ""
	}
	return found[1]
}

// isRecreatedEmpty reports whether an Etcd was created again on the backups of an earlier one. A sidecar that finds backups tries to rejoin, and
// never starts a cluster.
func (dg *Diagnoser) isRecreatedEmpty(d Diagnosis) bool {
	// A Lease, a ready pod or a used PVC shows that this cluster has run before. A task can also explain empty members.
	hasJoined := func(m model.Member) bool {
		return m.LeaseRole.Known() || !m.Lease.Value.IsZero() || m.PodState.Value.Etcd.Ready || facts.WasClaimUsedBefore(m)
	}
	return dg.Cluster.Backups.Known() && strings.Contains(d.Quote.Text, "unable to remove the member") && !dg.HasMember(hasJoined) && !dg.MayTaskHaveEmptied(d.Member)
}

// isWaitingToJoin reports whether a refused join will probably succeed later. etcd refuses a join while another member is a learner, and
// for a few seconds after that member has connected.
func (dg *Diagnoser) isWaitingToJoin(d Diagnosis) bool {
	m := d.Member
	if d.Name != JoinRefused || strings.Contains(d.Quote.Text, "Peer URLs already exists") || !dg.CanRejoinAutomatically(m) {
		return false
	}
	learners := dg.SelectOthers(m, func(o model.Member) bool {
		return o.SubState.Value == string(v1alpha1.SubStateLearner) && o.PodState.Value.Etcd.State == "Running"
	})
	isNew := dg.Now.Sub(m.PodState.Value.Created) < facts.SettlingTime
	return dg.HasMember(facts.IsProbablyReady) && (isNew || len(learners) > 0)
}

// wasNeverAdded reports whether a pod without data has a higher ordinal than the members in its own --initial-cluster.
func (dg *Diagnoser) wasNeverAdded(d Diagnosis) bool {
	m, peers := d.Member, d.Member.PodState.Value.PeerNames()
	ordinal, _ := model.Ordinal(dg.Cluster.Key.Name, m.Pod)
	beyond := ordinal-dg.Cluster.FirstOrdinal >= max(len(peers), 1) && !slices.Contains(peers, m.Name)
	switch {
	// The agent and the sidecar add a new member themselves, and a member in the member list has been added already.
	case !beyond || dg.CanRejoinAutomatically(m) || dg.isStillListed(m):
		return false
	case d.Name == InitialCluster: // etcd checks that flag only if there is no data.
		// If the pod spec does not show the flag's value, etcd must report that its name is missing while the other members serve.
		return len(peers) > 0 || (dg.IsQuorumProvenWithout(m) && strings.Contains(d.Quote.Text, "couldn't find local name"))
	}
	// No fatal error explains the failure. An exit on an empty PVC, of a pod that the flag omits, is then enough evidence.
	return len(peers) > 0 && d.Weight() < WeightFatal && facts.HasExited(d.Container) && dg.HasEmptyClaim(m)
}

// hasLostVolume reports whether a member cannot start because its PVC is new. The fix is a replacement or a restore, so a new PVC alone is
// not enough evidence.
func (dg *Diagnoser) hasLostVolume(d Diagnosis) bool {
	m := d.Member
	keepsData := func(o model.Member) bool { return o.Claim.Known() && dg.HasNewerData(m, o) }
	switch {
	case dg.MayTaskHaveEmptied(m), m.PodState.Value.Phase != "Running", len(dg.SelectOthers(m, keepsData)) == 0 && !m.HasServedBeforeClaim():
		// A task creates PVCs on purpose, and a pod that does not run fails for another reason. If no member has older data and this member has
		// not served before, the PVC may be the member's first.
		return false
	case d.Name == JoinRefused: // A start script adds only a member that has no data.
		return dg.WasMember(m) || strings.Contains(d.Quote.Text, "Peer URLs already exists")
	case d.Weight() >= WeightFatal, !dg.HasEmptyClaim(m), !dg.WasMember(m):
		// A fatal error or a known root cause is the better explanation. A pod that was never a member had no data to lose.
		return false
	case dg.CanServeWithout(m):
		// While a quorum serves, the agent or etcd-druid's sidecar adds an empty member again. Without them, report the volume only if the
		// container has exited and no known cause explains the exit.
		return d.Name == "" && facts.HasExited(d.Container) && !dg.CanRejoinAutomatically(m)
	}
	// Without a quorum, every member fails. The lost volumes are the cause only if too few members still have data.
	left := len(dg.SelectOthers(m, func(o model.Member) bool { return !dg.HasEmptyClaim(o) }))
	// A single member has no other source of data than its backup, which its sidecar restores.
	return dg.Size() > 1 && left < model.Quorum(dg.Size())
}

// hasLostAnyClaim reports whether a member has lost its data PVC, or another PVC such as the one for the WAL. The StatefulSet creates all
// PVCs of a pod together.
func (dg *Diagnoser) hasLostAnyClaim(m model.Member) bool {
	isNew := func(c model.Claim) bool {
		return c.FilledBy+c.RestoredBy == "" && c.Created.Sub(m.Claim.Value.Created) > safety.CreatedTogether
	}
	hasLostOther := m.Claim.Known() && slices.ContainsFunc(m.OtherClaims, isNew)
	return !dg.MayTaskHaveEmptied(m) && (hasLostOther || (dg.HasEmptyClaim(m) && dg.WasMember(m)))
}

// WasMember reports whether the member belonged to the cluster before its PVC was created.
func (dg *Diagnoser) WasMember(m model.Member) bool {
	return m.HasServedBeforeClaim() || m.LeaseRole.Known() || len(dg.SelectOthers(m, func(o model.Member) bool {
		p := o.PodState.Value
		listed := slices.ContainsFunc(o.Live.Value.List, func(l model.Listed) bool { return l.Name == m.Name })
		// A pod that is older than the PVC shows who the members were before the PVC was created.
		return listed || (p.Created.Before(m.Claim.Value.Created) && slices.Contains(p.PeerNames(), m.Name))
	})) > 0
}

// IsScaledOut reports whether the pod exists only because the StatefulSet was scaled up, and was never added as a member.
func (dg *Diagnoser) IsScaledOut(m model.Member) bool {
	return !m.PodState.Value.Etcd.Ready && dg.Diagnose(m).Name == ScaledOut
}
