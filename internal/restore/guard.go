package restore

import (
	"cmp"
	"fmt"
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
func (v *View) guard() *roll.Decision {
	if v.Archive != "" && !(v.OtherCluster && v.Fresh()) {
		return refuse(8, v1alpha1.TaskReasonNoSource, "%s", v.Archive)
	}
	return cmp.Or(v.mayStop(), v.removingHook(), v.passedOver(), v.damageLoses(), v.unread(), v.unreadBackup(), v.v2Keys(), v.writtenSince(), v.unnamed(), v.unlocated(), v.mayMakeVolumes())
}

// unnamed refuses to restore a part of a hibernated cluster. A member that has lost its claim has left no trace but in the data of the others.
func (v *View) unnamed() *roll.Decision {
	if source := v.Source(); v.Hibernated && source != nil && len(source.Voters) > len(v.Members) {
		return refuse(7, v1alpha1.TaskReasonMemberMissing, "the data of %s lists %d voters, and the hibernated cluster has claims of only %d: wake it up, "+
			"and run the command again", source.Member, len(source.Voters), len(v.Members))
	}
	return nil
}

// writtenSince refuses if the cluster had a quorum again while the task waited. Data that is not the source is not read a second time.
func (v *View) writtenSince() *roll.Decision {
	if v.NewestAtRebuild == 0 || v.Published <= v.NewestAtRebuild || isTrue(v.Request.AllowDataLoss) {
		return nil
	}
	if v.RestoresBackup() && v.Published <= v.Stored.Revision {
		return nil // it was only published late
	}
	return refuse(8, v1alpha1.TaskReasonNewerData, "the cluster has reached revision %d since its data was read, and had %d: run the command again", v.Published, v.NewestAtRebuild)
}

// unread refuses to restore anything in the place of data that could not be read, unless the loss is accepted.
func (v *View) unread() *roll.Decision {
	than := v.origin()
	if !v.Elsewhere() {
		if v.Source() == nil {
			return nil
		}
		than = "the data of " + v.Source().Member
	}
	for _, d := range v.Data {
		if d.State == v1alpha1.RestoreDataUnknown && !isTrue(v.Request.AllowDataLoss) {
			return refuse(7, v1alpha1.TaskReasonNewerData, "the data of %s is unknown (%s), and may have later writes than %s: make it readable, or accept the loss with --allow-data-loss", d.Member, d.Message, than)
		}
	}
	return nil
}

// v2Keys refuses to drop the keys of the v2 API, which are not in the database, unless the loss is accepted.
func (v *View) v2Keys() *roll.Decision {
	for _, d := range v.Data {
		if isTrue(d.V2Keys) && !isTrue(v.Request.AllowDataLoss) && (v.Elsewhere() || v.Source() != nil) {
			return refuse(8, v1alpha1.TaskReasonNewerData, "%s has keys of etcd's v2 API, which a restore does not keep: accept their loss with --allow-data-loss; "+
				"they remain on the old volumes", d.Member)
		}
	}
	return nil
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
	return cmp.Or(v.otherHistory(), v.passedOver(), v.damageLoses(), v.unread(), v.v2Keys())
}

// passedOver refuses if a member has newer data than the source, unless the loss is accepted.
func (v *View) passedOver() *roll.Decision {
	best := v.newest()
	if best == nil || isTrue(v.Request.AllowDataLoss) {
		return nil
	}
	than := ""
	switch source := v.Source(); {
	case v.RestoresBackup():
		if best.Revision > 0 && last(best) <= v.Stored.Revision {
			return nil
		}
		than = fmt.Sprintf("the backup, which has revision %d", v.Stored.Revision)
	case v.Elsewhere():
		than = v.origin()
	case source == nil || compareLogs(best, source) <= 0:
		return nil
	default:
		than = fmt.Sprintf("the data of %s, which has revision %d", source.Member, source.Revision)
	}
	has := fmt.Sprintf("%s has data of revision %d", best.Member, best.Revision)
	if best.Revision == 0 {
		has = "a running etcd uses the data of " + best.Member
	}
	if isTrue(best.Alarmed) {
		has += " with alarm CORRUPT"
	}
	return refuse(8, v1alpha1.TaskReasonNewerData, "%s, and it may have later writes than %s: restore it with --from member=%s, or accept the loss with --allow-data-loss", has, than, best.Member)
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
func (v *View) check(source string) *roll.Decision {
	w := v.Members[slices.IndexFunc(v.Members, func(m Member) bool { return m.Name == source })].Checker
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
