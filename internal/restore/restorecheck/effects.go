package restorecheck

import (
	"cmp"
	"slices"
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore/datasource"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore/newcluster"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/decision"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/step"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// A restore must not stop members that cannot come back, or create volumes that cannot hold the data. Rolls have the same risks, so this file
// passes the facts of a restore to the shared checks of package safety.

// CheckEffects checks the preconditions of a step's effects, with the same checks of package safety that rolls use. Call CheckEffects only until the
// members are stopped. From then on, only continuing brings the members back.
func CheckEffects(v *restore.View, step step.Step) *decision.Decision {
	effects := step.Effects
	if step.Name == restore.StartMembers {
		// Members that are only started need working pods, just like members that are stopped first.
		effects |= safety.StopsMember
	}
	for _, row := range byEffect {
		if !effects.Has(row.effect) {
			continue
		}
		if d := row.checks.Check(v); d != nil {
			return d
		}
	}
	return nil
}

// checkMembersComeBack requires that every member can start again in a replacement pod. A restore that fails starts the members on their old
// volumes, so those pods must also find the old data.
func checkMembersComeBack(v *restore.View) *decision.Decision { return cmp.Or(listStopRefusals(v)...) }

// listStopRefusals returns every reason why safety.Stop refuses to stop a member. The members share one template, so each reason is reported for only
// one member.
func listStopRefusals(v *restore.View) (all []*decision.Decision) {
	for i := range v.Members {
		m := &v.Members[i]
		stop := safety.Stop{Member: m.Name, NoNode: m.Restart.NoNodeForNew, PodURL: findURLWithPodAddress(v, i)}
		stop.Next = safety.Start{Pod: m.Restart.Next, Alone: len(v.Members) == 1}
		if next := m.Restart.Next; next != nil {
			stop.Data.Ephemeral = next.MovedData
		}
		// A preStop hook matters only if the task would trigger the hook. A terminating pod has already started its hook, and an unreachable node
		// does not see the deletion.
		if !m.Pod.Deleting && !m.Pod.Lost {
			// A hook that only removes its member fails without a quorum. checkNoRemovingHook covers a side of a split that has a quorum.
			if stop.Hooks = m.Pod.Hooks; !v.StopsQuorum() {
				stop.Hooks.Removing = ""
			}
		}
		for _, o := range stop.CheckAll() {
			if !slices.ContainsFunc(all, func(d *decision.Decision) bool { return d.Reason == o.Reason }) {
				all = append(all, toRefusal(o))
			}
		}
	}
	return all
}

// findURLWithPodAddress returns the peer URL with which a member would be restored, if that URL contains the address of the member's current pod.
// Otherwise, it returns an empty string.
// The replacement pod gets another address, so its peers could not reach the member. A single member has no peers.
func findURLWithPodAddress(v *restore.View, member int) string {
	source := datasource.MemberData(v)
	if source == nil || len(v.Members) == 1 {
		return ""
	}
	peers, known := newcluster.Peers(v, source)
	if !known {
		return ""
	}
	url, address := safety.AddressURL(peers[member].PeerURLs)
	if !slices.Contains(strings.Fields(v.Members[member].Restart.Addresses), address) {
		return ""
	}
	return url
}

// checkNewVolumes applies safety.Volume to every new volume. The source's data must fit on each member's largest volume.
func checkNewVolumes(v *restore.View) *decision.Decision {
	var needed int64
	if source := datasource.MemberData(v); !datasource.IsExternal(v) && source != nil && source.NeededSize != nil {
		needed = source.NeededSize.Value()
	}
	for _, m := range v.Members {
		for _, c := range m.Claims {
			if c.New.Member = m.Name; !slices.ContainsFunc(m.Claims, func(o restore.Claim) bool { return o.New.Kind.Size > c.New.Kind.Size }) {
				c.New.Used = needed
			}
			if o := c.New.Check(); o != nil {
				if o.Reason == v1alpha1.TaskReasonTooSmall {
					o.Reason = v1alpha1.TaskReasonNoRoom // Use the same reason as when a worker runs out of space.
				}
				return toRefusal(o)
			}
		}
	}
	return nil
}

// toRefusal converts a failed check of package safety into a decision. It returns nil for nil.
func toRefusal(o *safety.Objection) *decision.Decision {
	if o == nil {
		return nil
	}
	return restore.Refuse(o.Rule, o.Reason, "%s", o.Message)
}

// checkLimits requires that the namespace admits the PVCs of all new volumes beside the old PVCs.
func checkLimits(v *restore.View) *decision.Decision {
	if v.ExceededLimits == "" {
		return nil
	}
	return restore.Refuse(safety.RuleTryFirst, v1alpha1.TaskReasonDenied, "%s", v.ExceededLimits)
}
