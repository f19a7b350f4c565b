package restore

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/roll"
)

// stopped decides while the StatefulSet has no members.
func (v *View) stopped() *roll.Decision {
	if d := v.brokenFence(); d != nil {
		return d
	}
	if v.Recorded {
		return v.place()
	}
	if d := v.unfenced(); d != nil {
		return d
	}
	if d := v.stopping(); d != nil {
		return d
	}
	if v.Elsewhere() {
		return v.withEmptyCheck(v.rebuild(v.first().Name))
	}
	if d := v.survey(true); d != nil {
		return d
	}
	if d := v.unusable(); d != nil {
		return d
	}
	if d := v.asConfirmed(); d != nil {
		return d
	}
	return v.rebuild(v.sender().Name)
}

// MaxFailures is how often a pod may fail until the task does: what it reads and writes does not change.
const MaxFailures = 5

// failed says that a pod fails again and again.
func failed(member string, w Worker) *roll.Decision {
	switch {
	case w.Failures < MaxFailures:
		return nil
	case w.Made.Owner > 0:
		return actWith(ReadAsOwner, strconv.FormatInt(w.Made.Owner, 10), "read the snapshot as its owner, user %d", w.Made.Owner)
	case w.NoRoom:
		return refuse(4, v1alpha1.TaskReasonNoRoom, "the new data of %s can't be made: %s", member, w.Message)
	}
	return refuse(6, v1alpha1.TaskReasonStepFailed, "the new data of %s can't be made: %s", member, w.Message)
}

// unusable says why none of the data can be restored, or nil.
func (v *View) unusable() *roll.Decision {
	source := v.Source()
	if v.Request.Source == v1alpha1.RestoreFromFile {
		return v.fileGone()
	}
	if v.Elsewhere() {
		return nil
	}
	if source == nil {
		next := "restore a snapshot with --from file=PATH or --from pvc/NAME"
		if slices.ContainsFunc(v.Data, func(d v1alpha1.RestoreData) bool { return d.State == v1alpha1.RestoreDataUnknown }) {
			next = "first make the unknown data readable, since it may be sound; otherwise " + next
		}
		return refuse(8, v1alpha1.TaskReasonNoSource, "no member has data that can be restored%s%s: %s", v.found(), v.besides(), next)
	}
	return v.known(source)
}

// known says what must be known of the source and is not.
func (v *View) known(source *v1alpha1.RestoreData) *roll.Decision {
	if _, ok := v.Peers(source); !ok {
		return refuse(7, v1alpha1.TaskReasonNotSupported, "the peer URLs of the members do not follow from the membership in the data of %s", source.Member)
	}
	return nil
}

// rebuild decides the steps that create the new data of all members.
func (v *View) rebuild(source string) *roll.Decision {
	i := slices.IndexFunc(v.Members, func(m Member) bool { return m.Name == source })
	maker := v.Members[i].Maker
	for j := range v.Members {
		if d := failed(v.Members[j].Name, v.Members[j].Maker); d != nil {
			return d
		}
	}
	if d := cmp.Or(v.unlocated(), v.madeDiffers()); d != nil {
		return d
	}
	switch {
	case !maker.Exists && v.Request.Source == v1alpha1.RestoreFromFile:
		return v.fileGone()
	case !maker.Exists && slices.ContainsFunc(v.Members, func(m Member) bool { return m.Maker.Exists }):
		return act(RemoveWorkers, "", "", "delete the pods that copy the new data: the pod that sent it is gone")
	case !maker.Exists && v.Elsewhere():
		return v.receive()
	case !maker.Exists:
		return act(RebuildSource, source, "", "make a new cluster from %s, with every write of its WAL", v.origin())
	}
	var missing, waiting []string
	for _, m := range v.Members {
		switch {
		case m.Name == source || m.Maker.Done:
		case !m.Maker.Exists:
			missing = append(missing, m.Name)
		default:
			waiting = append(waiting, strings.TrimSuffix(m.Name+": "+m.Maker.Message, ": "))
		}
	}
	switch {
	case len(missing) > 0 && maker.Address != "": // their volumes are provisioned while the source works
		return actWith(RebuildTargets, maker.Address, "make the new data of %s", strings.Join(missing, ", "))
	case !maker.Ready || len(missing) > 0:
		return wait(0, v1alpha1.TaskReasonRebuilding, "%s", strings.TrimSuffix("making the new data of "+source+": "+maker.Message, ": "))
	case len(waiting) > 0:
		return wait(0, v1alpha1.TaskReasonRebuilding, "copying the new data to the members' new volumes: %s", strings.Join(waiting, "; "))
	}
	return act(RecordVolumes, "", "", "record the volumes with the new data; from now on the members don't return to their old data")
}

// place gives each member its new volumes, and starts them.
func (v *View) place() *roll.Decision {
	for _, m := range v.Members {
		if m.Maker.Exists {
			return act(RemoveWorkers, "", "", "delete the pods that have made the new data")
		}
	}
	for _, m := range v.Members {
		if !m.placed() {
			return act(PlaceVolumes, m.Name, "", "give %s its new volume, and keep the old one", m.Name)
		}
	}
	if v.Hibernated {
		return act(StartMembers, "", v.Set.UID, "remove the scheduling gate; the restored members start when the cluster wakes up")
	}
	return act(StartMembers, "", v.Set.UID, "start the restored members")
}

func (m *Member) placed() bool {
	return !slices.ContainsFunc(m.Claims, func(c Claim) bool { return !c.Placed() })
}

func (v *View) placed() bool {
	return !slices.ContainsFunc(v.Members, func(m Member) bool { return !m.placed() })
}
