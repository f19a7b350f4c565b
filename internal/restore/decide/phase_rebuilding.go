package decide

import (
	"cmp"
	"slices"
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore/choice"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore/datasource"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore/restorecheck"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/decision"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// decideRebuilding waits until all members have stopped, and then builds the new data. The old volumes are only read.
func decideRebuilding(v *restore.View) *decision.Decision {
	if v.Desired == v1alpha1.DesiredPaused {
		return awaitResume(v, "paused; the members are stopped")
	}
	if d := restorecheck.CheckWhileServing(v); d != nil && v.IsOutagePending() {
		return d
	}
	// The gate is missing after a crash, or if a tool has replaced the StatefulSet. Members may have run meanwhile.
	if !v.Set.Gated {
		return cmp.Or(restorecheck.BeforeStoppingAgain.Check(v), stopAgain(v.Set.UID))
	}
	if d := restorecheck.WhileRebuilding.Check(v); d != nil {
		return d
	}
	if d := cmp.Or(stopPods(v), yieldToReader(v), requestReport(v)); d != nil {
		return d
	}
	return cmp.Or(compareAndBuild(v), restorecheck.AtPointOfNoReturn.Check(v),
		restore.Act(restore.RecordVolumes, "", "", "record the volumes with the new data. After this step, the members do not return to their old data"))
}

// compareAndBuild returns nil when the old volumes were read as far as necessary, and all members have their new data.
func compareAndBuild(v *restore.View) *decision.Decision {
	if datasource.IsExternal(v) {
		return compareMeanwhile(v, buildData(v))
	}
	// Running members may have changed their data since the first survey.
	if d := surveyData(v, afterStop); d != nil {
		return d
	}
	if d := restorecheck.AfterSecondSurvey.Check(v); d != nil {
		return d
	}
	return cmp.Or(askAboutEnds(v), restorecheck.AfterComparing.Check(v), buildData(v))
}

// compareMeanwhile reads the members' volumes while the workers copy an external source. It returns next, which is the result of buildData, if
// no such step is due.
func compareMeanwhile(v *restore.View, next *decision.Decision) *decision.Decision {
	// The workers that build the data start first, so that the readers do not use up their quota.
	if lacksMaker(v) || (next != nil && next.Kind != decision.KindWait) {
		return next
	}
	hasBeenIdle := v.IdleAtSurvey != "" && v.IdleAtSurvey == v.IdleChecksum()
	hasBegun := slices.ContainsFunc(v.Data, func(d v1alpha1.RestoreData) bool { return restore.IsTrue(d.Stopped) })
	if !restore.IsTrue(v.Request.AllowDataLoss) && (!hasBeenIdle || hasBegun || len(choice.Choose(v).Open) > 0) {
		return cmp.Or(surveyData(v, afterStop), restorecheck.AfterComparing.Check(v), next)
	}
	// The volumes are given up or cannot have changed, so a second survey would only prolong the outage.
	return cmp.Or(restorecheck.AfterComparing.Check(v), checkEmptyVolumes(v, next))
}

// buildData builds the sender's new data, and copies the data to the other members' new volumes. It returns nil when all data is complete.
func buildData(v *restore.View) *decision.Decision {
	if d := replaceUnfitMakers(v); d != nil {
		return d
	}
	for _, m := range v.Members {
		if d := handleWorkerFailure(m.Name, m.Maker); d != nil {
			return d
		}
	}
	if d := restorecheck.WhileBuildingData.Check(v); d != nil {
		return d
	}
	sender := datasource.Sender(v)
	if w := sender.Maker; !w.Ending && w.Work != restore.Build {
		return startSender(v, sender)
	}
	var missing, idle, waiting []string
	for _, m := range v.Members {
		switch w := m.Maker; {
		case m.Name == sender.Name || w.Done:
		case !w.Exists && v.IsReturn() && m.Standby.Exists && !m.Standby.Ending: // The next Maker may run on another node.
			return restore.Act(restore.ReleaseOldVolumes, "", "", "delete the pods that keep the new volumes attached")
		case !w.Exists:
			missing = append(missing, m.Name)
		case !w.Ending && (w.Work != restore.Build || w.Sender != sender.Maker.Address):
			idle = append(idle, m.Name)
		default:
			waiting = append(waiting, strings.TrimSuffix(m.Name+": "+w.Message, ": "))
		}
	}
	due := slices.Concat(missing, idle)
	switch address := sender.Maker.Address; {
	case address == "" && len(due) > 0:
		return awaitSender(v1alpha1.TaskReasonRebuilding, "making the new data of "+sender.Name, sender.Maker)
	case v.BuildsBesideClients():
		if len(due) > 0 && hasBuiltData(sender.Maker) && len(waiting) < maxPacedCopies(v) {
			return startTarget(v.FindMember(due[0]), address)
		}
	// The other Makers start while the sender works.
	case len(missing) > 0:
		return restore.Act(restore.RebuildTargets, "", "", "make the new data of %s", strings.Join(due, ", "))
	case len(idle) > 0:
		return restore.ActWithArgument(restore.RebuildTargets, address, "make the new data of %s", strings.Join(idle, ", "))
	}
	switch {
	case !hasBuiltData(sender.Maker):
		return awaitSender(v1alpha1.TaskReasonRebuilding, "making the new data of "+sender.Name, sender.Maker)
	case len(waiting) > 0:
		return restore.Wait(safety.RuleNone, v1alpha1.TaskReasonRebuilding, "copying the new data to the members' new volumes: %s", strings.Join(waiting, "; "))
	}
	return nil
}

// startSender tells the sender's Maker to build the data, or creates that Maker.
func startSender(v *restore.View, sender restore.Member) *decision.Decision {
	if datasource.IsExternal(v) {
		return restore.Act(restore.RebuildSource, sender.Name, "", "create another pod that sends the data of %s", datasource.Name(v))
	}
	d := restore.Act(restore.RebuildSource, sender.Name, "", "make a new cluster from %s, with every write of its WAL", datasource.Name(v))
	d.Step.Argument = sender.Maker.Address // A request to an existing pod does not count as the creation of a pod.
	return d
}

// maxPacedCopies returns how many new volumes may be written at a time while the members serve. As in a roll, a quorum keeps its speed.
func maxPacedCopies(v *restore.View) int { return max(1, len(v.Members)-model.Quorum(len(v.Members))) }

// startTarget tells one member's Maker to copy the sender's data, or creates that Maker.
func startTarget(m *restore.Member, senderAddress string) *decision.Decision {
	d := restore.Act(restore.RebuildTargets, m.Name, "", "make the new data of %s", m.Name)
	if m.Maker.Exists {
		d.Step.Argument = senderAddress
	}
	return d
}
