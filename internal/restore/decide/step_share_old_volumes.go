package decide

import (
	"strings"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore/datasource"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/decision"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// Before the stop, the sender and the Standby workers mount old volumes, so that no pod has to start and to attach a volume afterwards. These
// mounts only save time. They must never keep a member from starting, because that member could restore the quorum.

// oldMountTimeout is how long a worker may keep old volumes mounted while the members are not stopped.
const oldMountTimeout = 2 * time.Minute

// WantsDrafts reports whether the Makers copy the source before the stop. The copies must not slow down a member that serves
// (safety.RuleHarmlessChecks).
func WantsDrafts(v *restore.View) bool {
	return !v.IsPlan && !v.HasAnyServed()
}

// MayMountOldVolumes reports whether the sender may mount the source's volumes before the stop, in order to copy a draft.
func MayMountOldVolumes(v *restore.View) bool {
	source := datasource.MemberData(v)
	return mayShare(v, source) && WantsDrafts(v) && !source.Recovery.Suffices()
}

func mayShare(v *restore.View, d *v1alpha1.RestoreData) bool {
	owner := v.FindMember(d.Member)
	return owner != nil && owner.CanShareVolumesOn(d.Node) && !v.IsPlan && !v.HasReleasedOldVolumes
}

// prepareSurvey creates the Standby workers once. The Makers come first, because they need the quota more. The question does not
// wait for this step.
func prepareSurvey(v *restore.View) *decision.Decision {
	if v.IsReturn() {
		return keepNewVolumesAttached(v)
	}
	isPastQuestion := v.Asked || v.Confirmed
	if v.HasPreparedSurvey || lacksMaker(v) || !isPastQuestion || datasource.IsExternal(v) {
		return nil
	}
	var names []string
	for i := range v.Data {
		if d := &v.Data[i]; d.Node != "" && d.State != v1alpha1.RestoreDataUnknown && mayShare(v, d) && !v.CanReuseSurvey(d.Member) {
			names = append(names, d.Member)
		}
	}
	if len(names) == 0 {
		return nil
	}
	return restore.ActWithArgument(restore.PrepareSurvey, strings.Join(names, ","), "start the pods that read the data of %s after the stop",
		strings.Join(names, ", "))
}

// keepNewVolumesAttached creates the Standby workers of a return, which also mount the new volumes. Otherwise, a cloud would detach these
// volumes while the user reads the question, and would attach them again during the outage. The sender's own pod keeps running.
func keepNewVolumesAttached(v *restore.View) *decision.Decision {
	var names []string
	for _, m := range v.Members {
		d, fetches := restore.DataOf(v.Data, m.Name), m.Maker.Work == restore.Build && !m.Maker.IsSender
		if fetches && d != nil && d.Node == m.Maker.Node && mayShare(v, d) {
			names = append(names, m.Name)
		}
	}
	if v.HasPreparedSurvey || len(names) == 0 {
		return nil
	}
	return restore.ActWithArgument(restore.PrepareSurvey, strings.Join(names, ","), "keep the new volumes of %s attached", strings.Join(names, ", "))
}

// releaseOldVolumes ends all of these mounts before the stop, as soon as one of them fails or is in the way.
func releaseOldVolumes(v *restore.View) *decision.Decision {
	mustGo := func(w restore.Worker, owner *restore.Member) bool {
		if !w.Exists || w.Ending || owner == nil {
			return false
		}
		isNeededElsewhere := owner.Pod.Exists && w.Node != "" && owner.Pod.Node != w.Node
		hasFailed := w.IsMountRefused || owner.Reader.IsMountRefused || w.CannotStart
		isOverdue := v.Now.Sub(w.Created) > oldMountTimeout && !v.StopsQuorum() // The confirmation of such a task expires.
		return isNeededElsewhere || hasFailed || isOverdue
	}
	for _, m := range v.All() {
		if mustGo(m.Standby, &m) || mustGo(m.Maker, v.FindMember(m.Maker.OldVolumesOf)) {
			return restore.Act(restore.ReleaseOldVolumes, "", "", "delete the pods that keep the old volumes mounted")
		}
	}
	return nil
}

// yieldToReader deletes the sender if its mount keeps the second survey from reading the source.
func yieldToReader(v *restore.View) *decision.Decision {
	return removeMakers(v, "a volume cannot be mounted twice", func(m restore.Member) bool {
		owner := v.FindMember(m.Maker.OldVolumesOf)
		return owner != nil && owner.Reader.IsMountRefused
	})
}
