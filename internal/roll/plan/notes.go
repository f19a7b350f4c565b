package plan

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/estimate"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/engine"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/member"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/procedure"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/repair"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/state"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/step"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/view"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// Notes returns what a plan cannot check, and what a person should do before the task. Each function below returns an empty result if its note does
// not apply.
func Notes(v view.View) []string {
	s := procedure.NewState(&v)
	var notes []string
	switch {
	case s.Task.Type == view.RollVolumes:
		notes = append(noteVolumes(s), noteDruid(v)...)
	case s.Workload.Druid:
		notes = noteDruid(v)
	case s.Task.Type == view.Upgrade:
		notes = noteUpgrade(s)
	}
	notes = append(append(notes, noteReplacementPods(s)...), noteColdCache(s))
	notes = append(notes, noteOwner(s), noteSharedNode(s), noteCrowdedNode(s), noteMove(s), noteUnreadNodes(s), engine.DescribeVersionDefect(s))
	return slices.DeleteFunc(append(notes, noteRepairOnly(s), noteOwnCluster(s), noteOriginalData(s), noteHold(s)), func(n string) bool { return n == "" })
}

// Warnings returns the notes that a plan's summary shows as warnings. The summary has a line of its own for a method other than a copy.
func Warnings(v view.View) []string {
	return slices.DeleteFunc(Notes(v), func(note string) bool { return note == v.MethodNote && !v.Storage.Copy })
}

// noteShrinking warns about a requested size that is below a member's present size, and says if a fully grown WAL and a defragmentation do not fit.
func noteShrinking(s *state.State) string {
	const mebi = 1 << 20
	size := s.Storage.Requested.Size
	m := s.Find(func(m *view.Member) bool { return m.Task && len(m.Claims) > 0 && m.Claims[0].Size > size })
	if size == 0 || m == nil {
		return ""
	}
	note := fmt.Sprintf("the new volumes are smaller: PVC %s requests %s now", m.Claims[0].Name, safety.Bytes(m.Claims[0].Size))
	if safe := safety.SizeForFullLog(s.LargestDB); size < safe {
		note += fmt.Sprintf(". The new volumes may fill up, which stops etcd. The WAL grows to %dMi, and defragmenting needs a copy of the database. "+
			"Use at least %dMi", safety.FullLog/mebi, safe/mebi+1)
	}
	return note
}

// noteUnreadAttributesClass reports that the check of the requested VolumeAttributesClass was skipped.
func noteUnreadAttributesClass(s *state.State) string {
	unchecked := "VolumeAttributesClass " + s.Storage.Requested.AttributesClass + " was not checked, because "
	switch {
	case !s.Storage.AttributesClassUnread:
		return ""
	case isPlan(s):
		return unchecked + "you lack the permission to get volumeattributesclasses. The controller checks the class"
	}
	return unchecked + "the controller lacks the permission to get volumeattributesclasses. If the class is wrong, the volumes will not change"
}

// noteVolumes says what the steps do not show about a change of volumes.
func noteVolumes(s *state.State) (notes []string) {
	notes = append(notes, noteShrinking(s), procedure.DescribeMethod(s), noteUnreadAttributesClass(s))
	if m := s.Find(func(m *view.Member) bool { return m.Task && len(m.Claims) > 1 }); m != nil {
		notes = append(notes, fmt.Sprintf("PVC %s is assumed to contain the database, so a new size applies to that PVC and not to %s", m.Claims[0].Name, m.Claims[1].Name))
	}
	if missing := repair.DescribeMissingNode(s); missing != "" && !s.Storage.Copy {
		notes = append(notes, missing+". Add such a node first, unless an autoscaler can do so. The task does not stop that member until a node fits")
	}
	if why := s.Storage.WhyTemplateFirst; why != "" {
		notes = append(notes, "the claim templates change for all members, because "+why+". The task does not change the volumes of "+s.Storage.Unchanged)
	}
	if s.Storage.Intent != (model.ClaimIntent{}) && !s.Storage.Partial {
		notes = append(notes, "only the PVCs change, and not their templates. If a PVC is lost or a member is added, the new PVC is created from the unchanged template")
	}
	return notes
}

// ShootWaits says what a suspension of etcd-druid means on a Gardener seed.
const ShootWaits = "A shoot's reconciliation waits for that, and fails after 5 minutes"

// noteDruid says whether etcd-druid is suspended or its protection is turned off, and for how long.
func noteDruid(v view.View) (notes []string) {
	steps, _ := Simulate(v)
	index := func(name step.Name) int {
		return slices.IndexFunc(steps, func(s step.Step) bool { return s.Name == name })
	}
	suspends := index(step.SuspendDruid)
	if suspends >= 0 || index(step.UnprotectDruid) >= 0 {
		notes = append(notes, "etcd-druid's protection of the cluster's objects is off during the task, for all users")
	}
	if suspends < 0 {
		return notes
	}
	suspended := steps[suspends:]
	if releases := index(step.ReleaseDruid); releases > suspends {
		suspended = steps[suspends : releases+1]
	}
	return append(notes, fmt.Sprintf("etcd-druid is suspended for about %s. %s", estimate.Format(sumTimes(suspended)), ShootWaits))
}

func noteUpgrade(s *state.State) []string {
	notes := []string{"the task does not take a snapshot. Save a snapshot first with " + advice.Plugin("snapshot").For(s.Key).With("--to FILE").Quoted()}
	to := safety.Minor(s.Task.Image.Version)
	if ask := safety.ManualCheckBefore(to); ask != "" && slices.ContainsFunc(s.Members, func(m view.Member) bool { return m.Version != "" && safety.Minor(m.Version) != to }) {
		notes = append(notes, ask)
	}
	if from := s.Workload.Template.Elsewhere; from != "" {
		notes = append(notes, fmt.Sprintf("etcd may have more settings in %s, which can't be checked for %s", from, cmp.Or(to, "the new version")))
	}
	return notes
}

// noteReplacementPods says how the replacement pods differ from the running pods, and what could not be checked.
func noteReplacementPods(s *state.State) []string {
	var changes, unchecked []string
	var scanned int64
	for i := range s.Members {
		if m := &s.Members[i]; m.Restart.Next != nil && (s.NeedsChange(m) || s.WillChangeImage()) {
			changes, unchecked = append(changes, m.Restart.Next.Changes...), append(unchecked, m.Restart.Next.Unchecked...)
			// ChecksHashes means that etcd asks its peers for their hashes when it starts. A single member has no peers.
			if m.Restart.Next.ChecksHashes && s.Wanted > 1 {
				scanned = max(scanned, m.DB)
			}
		}
	}
	distinct := func(all []string) string {
		return strings.Join(slices.Compact(slices.Sorted(slices.Values(all))), "; ")
	}
	if !isPlan(s) {
		unchecked = nil // The step that stops a member says what the controller has not checked.
	}
	return []string{
		advice.Prefixed("a member that restarts gets these changes: ", distinct(changes)),
		advice.Prefixed("not checked for the replacement pods, unless the controller can run the check: ", distinct(unchecked)),
		noteStartupCheck(scanned),
	}
}

// isPlan reports whether the task does not exist yet. The facts were then read with the user's permissions, and the controller may have more.
func isPlan(s *state.State) bool { return s.Task.Created.IsZero() }

// harmlessScan is the size of a database that a member scans within an election timeout. With a cold page cache, the slowest measured scan has read
// 20 MiB a second.
const harmlessScan = 16 << 20

// noteStartupCheck announces a disruption that etcd causes itself whenever a member starts (rule 25).
func noteStartupCheck(database int64) string {
	if database <= harmlessScan {
		return ""
	}
	return fmt.Sprintf("etcd's InitialCorruptCheck is on, so each member that starts makes the other members scan %s. "+
		"They do not serve clients during the scan, for up to a minute per GiB. "+
		"To avoid that outage, first set updateStrategy to OnDelete and turn the check off in the pod template", safety.Bytes(database))
}

// noticeableDefragmentation is the time from which a plan mentions a slower defragmentation.
const noticeableDefragmentation = 10 * time.Second

// noteColdCache says how long a defragmentation takes on a node that is short of memory. A plan cannot see the page cache, so the task is not refused.
func noteColdCache(s *state.State) string {
	var usual, cold time.Duration
	for i := range s.Members {
		if m := &s.Members[i]; m.Task {
			usual, cold = max(usual, member.EstimateDefragmentation(m)), max(cold, estimate.ColdDefragmentation(m.DBInUse).Truncate(time.Second))
		}
	}
	if s.Task.Type != view.Defragment || cold < noticeableDefragmentation || cold == usual {
		return ""
	}
	note := "if a node has too little memory to keep the database in its page cache, its member can be blocked for up to " + estimate.Format(cold)
	if patience := s.Workload.LivenessPatience; patience != 0 && cold > patience {
		note += fmt.Sprintf(". The liveness probe restarts a member after %s, so raise its failureThreshold first on such nodes", patience)
	}
	return note
}

func noteOwner(s *state.State) string {
	switch o := s.Workload.Owner; {
	case o.Name == "":
	case s.Storage.KeepTemplate:
		return o.Name + " reconciles the StatefulSet, so the task does not delete the StatefulSet. " +
			"Do not change the class or the size in the tool that manages the StatefulSet"
	case s.Task.Type == view.Upgrade, s.Task.Type == view.RollVolumes:
		return o.Name + " reconciles the StatefulSet: " + o.Pause + ", and resume reconciliation when the source has the new values"
	}
	return ""
}

// noteSharedNode warns if the copies may tie the quorum to one node. Each copy is made on the node of its member.
func noteSharedNode(s *state.State) string {
	// A cluster with fewer than 3 members does not survive the loss of any member, so spreading the members would not help.
	if !s.Storage.Copy || s.Wanted < 3 {
		return ""
	}
	on := map[string][]string{}
	for _, m := range s.Members {
		if node := m.Pod.Node; m.Wanted && node != "" {
			if on[node] = append(on[node], m.Name); len(on[node]) > s.FaultTolerance() {
				return fmt.Sprintf("%s run on node %s, so the cluster loses quorum if that node fails. If the new volumes are local or zonal, spread the members first",
					strings.Join(on[node], " and "), node)
			}
		}
	}
	return ""
}

// noteCrowdedNode warns if a member has to move, and can only go where others run.
func noteCrowdedNode(s *state.State) string {
	m := s.Find(func(m *view.Member) bool { return m.Restart.Neighbours >= s.FaultTolerance() })
	if s.Wanted < 3 || m == nil {
		return ""
	}
	return m.Name + " has to leave its node, and fits only beside other members. Quorum would then depend on one node. Add or free a node first"
}

// noteMove warns if quorum depends on the node or the zone to which the member moves.
func noteMove(s *state.State) string {
	const shared = "%d of %d members will run %s, so the cluster loses quorum if that %s fails"
	switch move, spare := s.Storage.Move, s.FaultTolerance(); {
	case !s.Storage.MustMove() || s.Wanted < 3:
	case move.OnNode > spare:
		return fmt.Sprintf(shared, move.OnNode, s.Wanted, "on node "+move.Node, "node")
	case move.InZone > spare:
		return fmt.Sprintf(shared, move.InZone, s.Wanted, "in zone "+move.Zone, "zone")
	}
	return ""
}

func noteUnreadNodes(s *state.State) string {
	if s.Storage.Move.Unread {
		return "nodes or volumes could not be read, so only the controller checks " + s.Storage.To.String()
	}
	if s.Find(func(m *view.Member) bool { return m.Restart.NodesUnread }) == nil {
		return ""
	}
	if !isPlan(s) {
		return "the controller cannot read nodes or volumes, and has not checked that a node fits each member's replacement pod"
	}
	return "nodes or volumes could not be read, so only the controller checks that a node fits each member's replacement pod"
}

// noteRepairOnly announces checkReplacementIsNeeded, which a plan cannot evaluate.
func noteRepairOnly(s *state.State) string {
	m := s.Find(func(m *view.Member) bool { return member.IsPending(m) && member.IsHealthyVoter(m) && !m.Corrupt })
	if m == nil || engine.DescribeVersionDefect(s) == "" {
		return ""
	}
	return "on this version, " + m.Name + " is replaced only if its data differs from the majority's data. The task compares the data first"
}

func noteOwnCluster(s *state.State) string {
	if m := s.Member(s.Membership.Alone); m == nil || !m.Task || s.Task.Type != view.Replace {
		return ""
	}
	return s.Membership.Alone + " has started a cluster of its own. What clients write to that cluster stays only on the old volume, which is kept"
}

// noteOriginalData announces a part of checkDataMayBeDiscarded, which a plan cannot evaluate.
func noteOriginalData(s *state.State) string {
	m := s.Find(func(m *view.Member) bool { return member.IsPending(m) && m.MayHaveOriginalData })
	if m == nil || s.Task.Type != view.Replace || s.Task.AllowDataLoss {
		return ""
	}
	return m.Name + " may have the only original data, because a majority started empty. The task is rejected unless a comparison finds the same data on that majority"
}

func noteHold(s *state.State) string {
	m := s.Find(func(m *view.Member) bool { return m.Task && m.Held })
	if m == nil || s.Task.Type != view.Replace {
		return ""
	}
	return m.Name + " is held, and stays stopped on its new volumes. When the task says so, run " + repair.ClearCommand(s, m).Quoted()
}
