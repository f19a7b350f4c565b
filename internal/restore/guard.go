package restore

import (
	"cmp"
	"slices"
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
	"github.com/etcdmember/kubectl-etcdmember/pkg/roll"
)

// Room is how much space a new volume must have for a database of that size: as much as any member that copies one.
func Room(database int64) int64 { return model.CopyRoom(database) }

// Newest is the highest revision that clients or backups can know.
func (v *View) Newest() int64 {
	newest := max(v.Published, 1) // the first of any cluster
	for i := range v.Data {
		newest = max(newest, last(&v.Data[i]))
	}
	return newest
}

// guard refuses what would lose data that is there, and what can't succeed. Nothing was stopped yet.
func (v *View) guard() *roll.Decision { return cmp.Or(v.guards()...) }

// guards evaluates each precondition of guard. The result has nil for those that hold.
func (v *View) guards() []*roll.Decision {
	var lost *roll.Decision
	if v.hasSource() {
		lost = v.unaccepted(v.omissions())
	}
	return []*roll.Decision{v.foreign(), v.mayStop(), v.removingHook(), lost, v.unlocated(), v.mayMakeVolumes()}
}

// asConfirmed refuses if, by what was read after the members were stopped, more would be lost than a person has agreed to.
func (v *View) asConfirmed() *roll.Decision {
	if source := v.Source(); last(source) < v.ConfirmedRevision {
		return refuse(8, v1alpha1.TaskReasonNewerData, "revision %d was confirmed, and the data that can be read now, that of %s, has only %d%s: run the command again", v.ConfirmedRevision, source.Member, source.Revision, v.found())
	}
	// Its log may have had more writes than its revision shows.
	if d := DataOf(v.Data, v.ConfirmedMember); d != nil && !usable(d) && d != v.Source() && !isTrue(v.Request.AllowDataLoss) {
		return refuse(7, v1alpha1.TaskReasonNewerData, "the data of %s was confirmed, and can't be used now (%s): try again, or accept the loss with --from member=%s --allow-data-loss", d.Member, d.Message, v.Source().Member)
	}
	return cmp.Or(v.unnamedSide(), v.unaccepted(v.omissions()))
}

// mayMakeVolumes asks the gate for each new volume (rule 16). A member's largest one must hold the source's data.
func (v *View) mayMakeVolumes() *roll.Decision {
	var needed int64
	if source := v.Source(); !v.Elsewhere() && source != nil && source.NeededSize != nil {
		needed = source.NeededSize.Value()
	}
	for _, m := range v.Members {
		for _, c := range m.Claims {
			if c.New.Member = m.Name; !slices.ContainsFunc(m.Claims, func(o Claim) bool { return o.New.Kind.Size > c.New.Kind.Size }) {
				c.New.Used = needed
			}
			if o := c.New.Check(); o != nil {
				if o.Reason == v1alpha1.TaskReasonTooSmall {
					o.Reason = v1alpha1.TaskReasonNoRoom // as a restore's pods report it
				}
				return refusal(o)
			}
		}
	}
	return nil
}

// check has a pod try what the source's pod will need: a new volume beside the old one, room on it, and etcd's programs.
func (v *View) check() *roll.Decision {
	source, w := v.sender().Name, v.sender().Checker
	if d := failed(source, w); d != nil {
		return d
	}
	switch {
	case !w.Exists:
		return act(CheckRebuild, source, "", "try a new volume for %s, and etcd's programs", source)
	case !w.Done:
		return wait(0, v1alpha1.TaskReasonProvingStorage, "%s", strings.TrimSuffix("trying a new volume for "+source+": "+w.Message, ": "))
	}
	return nil
}
