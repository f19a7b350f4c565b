package replacement

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/decision"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/member"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/state"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/step"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/storage"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/view"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// The task finds out where a member expects its files, so that it can write to the same directories on the new volumes (rule 13). A locator is a
// helper pod that reads the directories on a member's volumes. There are three strategies:
//
//  1. Own volumes: a locator mounts the member's volumes beside the member's pod.
//  2. Peers: if the member's volumes cannot be read, locators mount the volumes of two healthy members, or of the only voter.
//  3. Alone: if only one pod at a time can mount a volume, neither of these works. The task uses etcd's settings, or stops the member so that
//     the locator is the only pod on the member's volumes.

// ownVolumeTimeout is how long a locator may take on the member's own volumes. Those volumes may be the broken part.
const ownVolumeTimeout = time.Minute

// locateData returns the next step until the member's directories are known. It prefers volumes to settings, because volumes also show who owns the
// files. It reads the member's own volumes, or else the volumes of two peers. It returns nil if the next phase may run.
func locateData(s *state.State, m *view.Member) *decision.Decision {
	// A keeper starts the member on empty volumes, so the task writes no files and needs no directories.
	if !s.HasEffect(state.JoinsMember) || m.Join.Located {
		return nil
	}
	// A path can contain the member's name. Comparing two peers shows which parts of a path differ between members. If the member list has only one
	// voter, no second peer can come back, and recordLayout gives up unless that voter and the settings suffice.
	peers, needed := chooseLocatorPeers(s, m), 2
	if s.Membership.Known && s.Membership.Voters == 1 {
		needed = 1
	}
	switch own := m.Locator; {
	case own.Found:
		return cmp.Or(locateIDFile(s, m, peers), recordLayout(s, m, m))
	case mustLocateAlone(s, m):
		return locateAlone(s, m)
	case slices.ContainsFunc(peers, func(o *view.Member) bool { return o.Locator.Exists }):
		// The task has already turned to the peers, so the member's own volumes are not tried again.
	case !own.Exists && m.LostData && len(peers) >= needed:
		// The member's own volumes are empty.
	case !own.Exists && canMountVolumes(m):
		return startLocator(m, m)
	case own.Exists && !own.Ended && s.Now.Sub(m.Record.LastStepAt) < ownVolumeTimeout:
		return awaitLocator(m)
	}
	if len(peers) < needed {
		return decision.Wait(safety.RuleStopIfUnknown, v1alpha1.TaskReasonPreparingJoin,
			"the directories of %s can't be read from its volumes, and fewer than two other members are healthy. "+
				"Bring the other members back, and the task continues automatically", m.Name)
	}
	for _, o := range peers {
		if !o.Locator.Exists {
			return startLocator(m, o)
		}
	}
	for _, o := range peers {
		switch l := o.Locator; {
		case !l.Ended && s.Now.Sub(m.Record.LastStepAt) < storage.HelperTimeout:
			return awaitLocator(o)
		case !l.Found:
			return decision.AbandonReplacement(m, fmt.Sprintf("the member's directories could not be read from its own volumes or from the volumes of %s: %s", o.Name, l.Message))
		}
	}
	return recordLayout(s, m, peers[0])
}

// locateIDFile reads a peer's volumes if a script starts the member, and the member's own volumes have no file with its ID. That file may be what
// the member lacks. It returns nil if there is nothing to read, or if the peer's locator has ended or takes too long.
func locateIDFile(s *state.State, m *view.Member, peers []*view.Member) *decision.Decision {
	if own := m.Locator; !own.Declared.MayNeedFiles || own.Layout.IDFile != "" || len(peers) == 0 || mustLocateAlone(s, m) {
		return nil
	}
	switch peer := peers[0]; {
	case !peer.Locator.Exists:
		return startLocator(m, peer)
	case !peer.Locator.Ended && s.Now.Sub(m.Record.LastStepAt) < ownVolumeTimeout:
		return awaitLocator(peer)
	}
	return nil
}

// mustLocateAlone reports whether only one pod at a time can mount a volume. Locator.Exclusive says so, based on the PVC, its volume or a
// locator's failure. A failure is forgotten when the locator's pod is gone, so a temporary PVC (StandIn) from the step PrepareVolumes also
// counts. The other two strategies record the directories before that step, so such a PVC shows that an earlier pass has chosen this strategy.
func mustLocateAlone(s *state.State, m *view.Member) bool {
	return s.Find(func(o *view.Member) bool { return o.Locator.Exclusive }) != nil || (hasTemporaryClaim(m) && !m.Join.ProvisionsEarly)
}

func hasTemporaryClaim(m *view.Member) bool {
	return slices.ContainsFunc(m.Copy.Claims, func(c model.CopiedClaim) bool { return c.StandIn.UID != "" })
}

// locateAndProvision is locateData, but uses the wait for a locator to provision the new volumes.
func locateAndProvision(s *state.State, m *view.Member) *decision.Decision {
	d := locateData(s, m)
	isLocating := s.Find(func(o *view.Member) bool { return o.Locator.Exists && !o.Locator.Ended }) != nil
	isWaiting := d != nil && d.Kind == decision.KindWait
	if !isWaiting || !isLocating || m.Join.ProvisionsEarly || mustLocateAlone(s, m) {
		return d
	}
	return decision.Act(step.Step{Name: step.ProvisionVolumes, Member: m.Name}, "create new volumes for %s where its pod can run", m.Name)
}

// locateAlone uses settings that nothing can override, or else reads the member's volumes after the member has stopped. The member is still listed
// then, and is released if the reading fails.
//
// It returns nil while the member still has to be stopped, although the directories are unknown. Advance then runs the next phases, which create
// the new volumes and stop the member. Every pass begins with locateData, so the locator starts before the member list is changed.
func locateAlone(s *state.State, m *view.Member) *decision.Decision {
	own := m.Locator
	// Without a start script, nothing can change the directories or run etcd as another user.
	startsEtcdDirectly := own.Declared.Certain && !own.Declared.Annotated
	hasVolumes := len(m.Missing) == 0 && !member.HasUnboundClaim(m) && !member.HasTerminatingClaim(m)
	switch {
	case startsEtcdDirectly, own.Ended, !hasVolumes, m.Pod.Lost:
		// The settings suffice, or the volumes cannot be read, so no locator is started.
	case !member.IsHeldAndStopped(m):
		return nil
	case !own.Exists:
		return startLocator(m, m)
	case s.Now.Sub(m.Record.LastStepAt) < ownVolumeTimeout:
		return awaitLocator(m)
	}
	if _, err := s.Layout(m.Name, m.Name); err != nil || !own.Declared.Certain {
		return decision.AbandonReplacement(m, "neither the member's settings nor its volumes show etcd's directories, and a second pod cannot mount the "+
			"other members' volumes: "+safety.DeclareLayout)
	}
	return recordLayout(s, m, m)
}

// chooseLocatorPeers returns up to two other members whose volumes are read.
func chooseLocatorPeers(s *state.State, m *view.Member) (peers []*view.Member) {
	for i := range s.Members {
		if o := &s.Members[i]; o != m && len(peers) < 2 && (o.Locator.Exists || member.IsHealthyVoter(o)) {
			peers = append(peers, o)
		}
	}
	return peers
}

// canMountVolumes reports whether the member's pod has mounted all its volumes, so that a locator on the same node can mount them too.
func canMountVolumes(m *view.Member) bool {
	started := m.Pod.Exists && !m.Pod.Pending && !m.Pod.Lost
	return started && len(m.Missing) == 0 && !member.HasUnboundClaim(m) && !member.HasTerminatingClaim(m)
}

func startLocator(m, on *view.Member) *decision.Decision {
	start := decision.Act(step.Step{Name: step.LocateData, Member: m.Name, Argument: on.Name},
		"look up etcd's directories on the volumes of %s, and test the permission to change the member list", on.Name)
	return storage.StartHelper(m, start, storage.LossOfLocator(on), decision.AbandonReplacement)
}

func recordLayout(s *state.State, m, from *view.Member) *decision.Decision {
	l, err := s.Layout(m.Name, from.Name)
	if err != nil && from.Locator.Layout.Data != "" { // The simulated locators of a plan find no paths.
		return decision.AbandonReplacement(m, fmt.Sprintf("the member's directories are unknown (%v): %s", err, safety.DeclareLayout))
	}
	return decision.Act(step.Step{Name: step.RecordLayout, Member: m.Name, Argument: from.Name}, "record where %s stores its files on the volumes%s", m.Name,
		advice.Prefixed(": ", l.String()))
}

func awaitLocator(on *view.Member) *decision.Decision {
	return decision.Wait(safety.RuleNone, v1alpha1.TaskReasonPreparingJoin,
		"looking up etcd's directories on the volumes of %s%s", on.Name, advice.Prefixed(": ", on.Locator.Message))
}
