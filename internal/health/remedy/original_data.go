package remedy

import (
	"cmp"
	"slices"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/diagnosis"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/facts"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/phrase"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/tally"
	"github.com/etcdmember/kubectl-etcdmember/internal/util/plural"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// This file has the advice for members whose histories may differ, where the usual fix could destroy the wrong data. There are three cases.
//
// Members that start together without data can form a second, empty cluster, and serve. The member that fails then has the only copy of the
// original data, and must not be replaced (KeepOnlyCopy).
//
// A disconnected member can have writes that the others lack, and can lose them when it is reconnected (keepLaterWrites, saveNewest).
//
// One member can start a cluster of its own while a quorum still has the original data. Only in this case is it clear which side to discard
// (ReplaceLoneMember).

// OriginalData protects the data of members whose histories may differ.
type OriginalData struct {
	*facts.Facts
	diagnoser   *diagnosis.Diagnoser
	commands    *Commands
	connection  *Connection
	tasks       *Tasks
	replacement *Replacement
}

// KeepOnlyCopy returns the advice that takes the place of new data for a member that may have the only copy. It returns nil for other members.
func (od *OriginalData) KeepOnlyCopy(m model.Member) advice.Steps {
	var younger []string
	for _, o := range od.FindNewcomers(m) {
		younger = append(younger, o.Name)
	}
	// FindNewcomers requires that all other ready members are new. An empty quorum is also dangerous if a second old member is ready. Data on
	// a node that no longer exists cannot be kept.
	if majority := od.RecentEmptyMajority(); slices.Contains(majority.Older, m.Name) && !m.Claim.Value.NoNode && od.CanServeWithout(m) {
		younger = majority.Empty
	}
	if len(younger) == 0 || (m.PodState.Value.Etcd.Ready && od.Cluster.HasEqualData()) {
		return nil
	}
	return od.KeepPossibleOriginal(m, younger)
}

// KeepPossibleOriginal returns the advice for a member that may have other data than younger members. If the member serves and no
// difference is known, a comparison comes before any outage (safety rule 19).
func (od *OriginalData) KeepPossibleOriginal(m model.Member, younger []string) advice.Steps {
	serves := od.State.HasMember(func(o tally.Member) bool { return o.Name == m.Name && o.IsReady() })
	if !serves || od.State.IsSplit() || od.State.IsCorrupt() {
		return od.KeepDataOf(m, younger)
	}
	keep := advice.Do("do not delete anything, because only " + m.Name + " may have the real data").That(advice.Prohibits)
	return keep.Then(advice.Lead("Compare the data while the cluster keeps serving", od.connection.RunOnMembers("doctor", "--hash")))
}

// KeepDataOf returns the steps that keep the data of a member while younger members may serve an empty cluster.
func (od *OriginalData) KeepDataOf(m model.Member, younger []string) advice.Steps {
	if !facts.MayHaveWrites(m) {
		return advice.Do("do not restore the data of " + m.Name + ", which has never accepted a write. Compare the data that is served with what clients expect")
	}
	keep := advice.Do("do not delete anything. Stop the clients, because " + plural.Enumerate(younger) + " may serve a new, empty cluster while " + m.Name + " has the real data").
		That(advice.ProtectsData)
	var save advice.Steps
	if m.PodState.Value.Etcd.Ready || facts.HasResponded(m) {
		save = advice.Do("save the data of "+m.Name+" now, before the other members overwrite it", od.connection.SaveSnapshot(m))
	}
	if !od.canRestore() || od.diagnoser.Diagnose(m).Name == diagnosis.DataDamaged {
		return keep.Then(save).Then(od.connection.CompareMembers())
	}
	// Beside a quorum, a restore reads a member that is down only if the user names that member.
	verb, flags := "plan restore", "--from "+advice.Quote("member="+m.Name)
	if m.PodState.Value.Etcd.Ready { // Only the files show that the members have different histories, and restore reads no member that serves.
		save, verb, flags = save.Do("stop all members. To do so, "+od.tasks.describeScaleToZero()).Needing(advice.Restart), "restore", ""
	}
	return keep.Then(numberSteps(save.Then(advice.Lead("compare their data, and run the command that is listed for the real data. "+
		"What the other members have written stays only on their retained volumes", od.tasks.startTask(nil, verb, flags)))))
}

// canRestore reports whether the cluster has a StatefulSet with all data on PVCs, as a restore task needs.
func (od *OriginalData) canRestore() bool {
	return od.HasWorkload() && !od.Cluster.NoSet && !od.HasMember(facts.HasDataOffClaim)
}

// CompareBeforeRepair returns the advice for a member that is down, and may have later writes than the serving members.
func (od *OriginalData) CompareBeforeRepair(m model.Member) advice.Steps {
	keep := advice.Do("do not delete anything, because "+m.Name+" may have later writes").That(advice.ProtectsData, m.Name)
	switch {
	case od.diagnoser.Diagnose(m).IsAboutPeers() && od.CanRespond(m):
		// The controller may be unable to reach a member that is cut off, but a port-forward can.
		return keep.Do("Save that member's data, so that you can look for missing writes later", od.connection.SaveSnapshot(m)).That(advice.ProtectsData)
	case !od.canRestore():
		return keep.Do("compare the data with what clients expect before you repair that member").That(advice.ProtectsData)
	}
	plan := od.tasks.startTask(nil, "plan restore", "--from "+advice.Quote("member="+m.Name))
	return keep.Then(advice.Lead("compare the data while the cluster keeps serving. Repair that member only if the command finds no later writes", plan))
}

// RepairAfterCheck returns a procedure that repairs a member after the steps of CompareBeforeRepair. No report can know that the user has
// checked the data, so the check must lead on to the repair.
func (od *OriginalData) RepairAfterCheck(check, repair advice.Steps, member string) advice.Steps {
	if slices.Contains(od.FindBypass().Down, member) { // The task cannot know about the check either.
		repair = repair.AcceptingLossOf(member)
	}
	return check[:1].Then(numberSteps(check[1:].Then(advice.Lead("then, for "+member+", ", repair)))).That(advice.FollowsCheck)
}

// keepLaterWrites returns the advice for a leaderless member that has writes which all serving members have lost. It returns nil for other
// members.
func (od *OriginalData) keepLaterWrites(m model.Member) advice.Steps {
	serving := od.SelectOthers(m, func(o model.Member) bool { return o.Live.Value.Serves && o.Revision.Source == model.SourceLive })
	cutOff := m.Revision.Source == model.SourceLive && m.Live.Value.Leader == ""
	if !cutOff || len(serving) == 0 || slices.ContainsFunc(serving, func(o model.Member) bool { return o.Revision.Value >= m.Revision.Value }) {
		return nil
	}
	return advice.Do("do not reconnect or replace this member, which has a later revision than the serving members. "+
		"Stop the clients, save this member's data, and then restore the side whose data you need. To save the data", od.connection.SaveSnapshot(m)).That(advice.ProtectsData)
}

// saveNewest returns the step to take before members are reconnected, if a member has lost its data but still votes. That member could
// elect a leader that lags (safety rule 11). Without that risk, it returns nil.
func (od *OriginalData) saveNewest() advice.Steps {
	empty := od.SelectMembers(func(m model.Member) bool { return od.HasEmptyClaim(m) && !od.CanRejoinAutomatically(m) })
	kept := od.SelectMembers(func(m model.Member) bool { return !od.HasEmptyClaim(m) })
	// With only one copy left, no member with older data can win. If a quorum serves, the election has taken place already.
	if len(empty) == 0 || len(kept) < 2 || od.IsQuorumProven() {
		return nil
	}
	risk := phrase.JoinNames(empty) + " lost all data, and could elect a member that lacks the last writes. To prevent that, "
	if slices.ContainsFunc(kept, func(m model.Member) bool { return m.Revision.Source != model.SourceLive }) {
		return advice.Do(risk + "connect the members with data to each other first")
	}
	newest := slices.MaxFunc(kept, func(a, b model.Member) int { return cmp.Compare(a.Revision.Value, b.Revision.Value) })
	return advice.Do(risk+"save the newest data, and connect "+newest.Name+" before the others", od.connection.SaveSnapshot(newest)).That(advice.ProtectsData)
}

// IsNewerThanServingQuorum reports whether a quorum of other members serves one cluster, and has older data than the member.
func (od *OriginalData) IsNewerThanServingQuorum(m model.Member) bool {
	older := od.SelectOthers(m, func(o model.Member) bool { return od.HasProvenQuorum(o) && od.HasNewerData(m, o) })
	isOneCluster := !slices.ContainsFunc(older, func(o model.Member) bool {
		return facts.IsInOtherCluster(o, older[0]) || facts.IsInOtherCluster(older[0], o)
	})
	return len(older) >= model.Quorum(od.Size()) && isOneCluster && len(od.Cluster.EmptyMajority().Empty) == 0
}

// ReplaceLoneMember returns the advice for a member that has started a cluster of its own on a new PVC, while a quorum serves the older data.
// It returns nil for any other split.
func (od *OriginalData) ReplaceLoneMember() advice.Steps {
	lone := od.SelectMembers(func(m model.Member) bool {
		if !od.IsNewerThanServingQuorum(m) {
			return false
		}
		if !m.ClusterID.Known() {
			return od.IsClaimYoung(m.Claim.Value) && !od.IsAnyEtcdUnready() // Only the logs show the split, and they do not say which member is alone.
		}
		apart := od.SelectOthers(m, func(o model.Member) bool {
			return facts.IsInOtherCluster(m, o) || (o.ClusterID.Known() && o.ClusterID.Value != m.ClusterID.Value)
		})
		return len(apart) >= model.Quorum(od.Size())
	})
	if len(lone) != 1 || !od.HasWorkload() {
		return nil
	}
	m := lone[0]
	save := advice.Do("stop the clients, and save what they have written to "+m.Name+", which cannot be merged", od.connection.SaveSnapshot(m))
	situation := m.Name + " has begun a cluster of its own on a new PVC, and the other members have a quorum with the older data"
	if od.replacement.explainReplaceRefusal(m) == "" && !facts.HasRemovalHook(m) {
		return advice.Lead(situation, numberSteps(save.Then(advice.Lead("replace only "+m.Name, od.replacement.Replace(m)))))
	}
	// The replace task would refuse this member, so the user gets the manual steps.
	byHand := od.replacement.rejoinPodByHand(m).That(advice.DiscardsData)
	// The manual steps begin with a snapshot of any ready member. Drop that step, because the lone member's snapshot is saved to the same
	// file.
	if !od.connection.SaveAnySnapshot().IsZero() {
		byHand = byHand[1:] // That step would save any member's data.
	}
	return advice.Lead(situation+". Replace only that member, and run etcdctl through "+od.SelectOthers(m, od.HasProvenQuorum)[0].Name, numberSteps(save).Then(byHand))
}
