package precondition

import (
	"cmp"
	"slices"
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/internal/roll/decision"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/member"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/repair"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/state"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/view"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// A member is only stopped if it can come back (rules 15 and 23). This file collects the facts, and safety.Stop evaluates them.

// checkAllMembersCanReturn checks in advance each member that the task has yet to stop. An upgrade checks all unfinished members, because no pod is
// outdated until the template has changed.
func checkAllMembersCanReturn(s *state.State, _ *view.Member) *decision.Decision {
	willStop := func(m, _ *view.Member) bool {
		unfinished := member.IsPending(m) || m.Record.Phase == v1alpha1.TaskMemberInProgress
		due := unfinished && (s.NeedsChange(m) || s.WillChangeImage())
		// A member that has come back without a PVC shows what would happen to the others.
		return due || (m.Task && member.IsRunningWithoutClaim(m))
	}
	return checkEach(checkMemberCanReturn, willStop)(s, nil)
}

// checkMemberCanReturn checks one member. If a helper pod can find out where the data is, that question is left to ensureDataIsOnClaim.
func checkMemberCanReturn(s *state.State, m *view.Member) *decision.Decision {
	stop := collectStopFacts(s, m)
	if mustFindData(s, m) {
		// An unknown location would fail this check before the helper pod could run. Only the local copy of the facts is changed.
		stop.Data.Unknown = ""
	}
	return toRefusal(cmp.Or(stop.Check(), checkStartKeepsData(s, m, stop.Next.Pod)))
}

// checkStartKeepsData requires a healthy majority for a replacement pod whose start script would otherwise erase the data. That script uses
// 'etcdctl endpoint health', which fails on every member during any alarm. Other checks wait for a majority, except for a member whose volume is full.
func checkStartKeepsData(s *state.State, m *view.Member, next *model.NextPod) *safety.Objection {
	if next == nil || s.Hibernated {
		return nil
	}
	const again = "Then run the command again"
	script := s.Workload.Script
	// A pod below the partition is created again with its old template.
	script.InTemplate = next.ErasesData || (s.Workload.Partitioned && script.InPods)
	switch {
	case s.Alarm != "":
		return script.Check("no member counts as healthy for the script of "+m.Name+" during alarm "+s.Alarm, again)
	case m.OutOfRoom && s.CountHealthyWithout(m) < model.Quorum(s.Wanted):
		return script.Check("too few members are healthy for a restart of "+m.Name, again)
	}
	return nil
}

// collectStopFacts returns the facts that matter when this procedure stops the member.
func collectStopFacts(s *state.State, m *view.Member) safety.Stop {
	stop, keepsData := safety.Stop{Member: m.Name}, !s.HasEffect(state.ReplacesData)
	down := s.IsHibernatedCopy() || m.Copy.Pod.Deleting || member.IsHeldAndStopped(m)
	// The replacement pod is not checked once the task has the member down, because a failure would delay the member's release.
	if heldDown := m.Copy.Pod.Deleting || member.IsHeldAndStopped(m) || (m.Copy.Guarded && !m.Pod.Exists); !heldDown {
		stop.Next = collectStartFacts(s, m)
	}
	if down || (!keepsData && member.HasTerminatingClaim(m)) {
		return stop // The stop can no longer be avoided, and waiting would only keep the member down.
	}
	stop.Hooks = m.Pod.Hooks
	if keepsData && m.Pod.Exists {
		stop.NoClaim = member.IsRunningWithoutClaim(m)
		// If the member is down while the cluster serves, the other members have all its data.
		// A rollback is exempt, because its pods are not created from the current template.
		if (m.Answers || !s.Membership.Known) && !isAboutToRollBack(s) {
			stop.Data = m.Restart.Data
		}
	}
	// A keeper adds the member again with the URLs of its new pod.
	// A peer URL with the pod's IP address becomes invalid with the pod, which matters only if the member has peers.
	if s.Wanted > 1 && (keepsData || s.HasEffect(state.JoinsMember)) && !hasStableAddresses(s) {
		stop.PodURL, _ = safety.AddressURL(m.Join.PeerURLs)
	}
	// Only a running member needs a node that fits. A member that is down loses nothing if its replacement pod stays pending.
	if m.Answers {
		stop.NoNode = m.Restart.NoNodeForNew
		if keepsData { // This includes a copy, which may have to return to the old volumes.
			stop.NoNode = cmp.Or(m.Restart.NoNodeForOld, stop.NoNode)
		}
		if stop.NoNode != "" && m.Restart.NoNodeForNew == "" {
			stop.NoNode += repair.AdviseMove(s)
		}
	}
	return stop
}

// hasStableAddresses reports whether the IP addresses in peer URLs belong to Services or nodes, and not to pods. It looks at all members, because one
// member's URL may have the address of an earlier pod.
func hasStableAddresses(s *state.State) bool {
	namesOwnPod := func(m *view.Member) bool {
		_, address := safety.AddressURL(m.Join.PeerURLs)
		return slices.Contains(strings.Fields(m.Restart.Addresses), address)
	}
	return s.Find(func(m *view.Member) bool { return m.Restart.AddressKnown }) != nil && s.Find(namesOwnPod) == nil
}

// collectStartFacts returns the facts about the member's replacement pod (rule 23).
func collectStartFacts(s *state.State, m *view.Member) safety.Start {
	if m.Restart.Next == nil || isAboutToRollBack(s) {
		return safety.Start{}
	}
	start := safety.Start{Pod: m.Restart.Next, Alone: s.Wanted == 1 && s.Membership.Voters <= 1, Serves: m.Serves, DBSize: m.DB, Quota: m.Quota, Cluster: s.Key}
	// Without a keeper, nothing tells the other members about a new peer URL, so they would keep connecting to the old port.
	start.FixedPeerURL = !start.Alone && s.Workload.Keeper == ""
	// Only an upgrade checks the requirements of a new minor version, so other tasks must not change that version.
	if !s.HasEffect(state.ChangesImage) {
		start.Version = findVersionChange(s, m)
		start.Downgrade = safety.MinorNumber(start.Version.To) < safety.MinorNumber(start.Version.From) && start.Pod.Image.From != ""
	}
	return start
}

// isAboutToRollBack reports whether an aborted upgrade will restore the old template before any pod is created from the current template.
func isAboutToRollBack(s *state.State) bool {
	return s.HasEffect(state.RevertsImage) && s.Workload.Template.State != model.TemplateOld
}

// findVersionChange returns the change of etcd's minor version that the image tag of the replacement pod shows. Returning to the version of the other
// members does not count as a change.
func findVersionChange(s *state.State, m *view.Member) model.Difference {
	image, others := m.Restart.Next.Image, findLowestVersion(s, m)
	was, to := safety.VersionOfImage(image.From), safety.VersionOfImage(image.To)
	from := cmp.Or(m.Version, others, was)
	// The tags of some images, such as etcd-druid's, are not versions of etcd.
	tagsMislead := safety.MinorNumber(to) < 0 || (m.Answers && was != "" && !safety.IsSameMinor(was, from))
	// An older minor version is accepted if it is the target of an enabled downgrade, or if another member still runs that version. The second case lets
	// the user undo an accidental upgrade, as checkClusterMatchesBaseline advises.
	goesBack := safety.IsSameMinor(to, m.Downgrade) || (safety.IsSameMinor(to, others) && safety.MinorNumber(to) < safety.MinorNumber(from))
	if from == "" || tagsMislead || safety.IsSameMinor(to, from) || goesBack {
		return model.Difference{}
	}
	return model.Difference{From: from, To: to}
}

// findLowestVersion returns the oldest version that a member other than m reports. It returns an empty string if no other member reports a version.
func findLowestVersion(s *state.State, m *view.Member) (lowest string) {
	for i := range s.Members {
		if o := &s.Members[i]; o != m && member.HasReportedVersion(o) && (lowest == "" || safety.MinorNumber(o.Version) < safety.MinorNumber(lowest)) {
			lowest = o.Version
		}
	}
	return lowest
}
