package decide

import (
	"cmp"
	"slices"
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore/datasource"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore/precondition"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/decision"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// decideRebuilding waits until all members have stopped, and then builds the new data. The old volumes are only read.
func decideRebuilding(v *restore.View) *decision.Decision {
	if v.Desired == v1alpha1.DesiredPaused {
		return awaitResume(v, "paused; the members are stopped")
	}
	// The gate is missing after a crash, or if a tool has replaced the StatefulSet. Members may have run meanwhile.
	if !v.Set.Gated {
		return cmp.Or(precondition.BeforeStoppingAgain.Check(v), stopAgain(v.Set.UID))
	}
	if d := precondition.WhileRebuilding.Check(v); d != nil {
		return d
	}
	if d := stopPods(v); d != nil {
		return d
	}
	// An external source does not change when the members stop, so a second survey would only prolong the outage.
	if datasource.IsExternal(v) {
		return checkEmptyVolumesMeanwhile(v, buildData(v))
	}
	// Running members may have changed their data since the first survey.
	if d := surveyData(v, afterStop); d != nil {
		return d
	}
	if d := precondition.AfterSecondSurvey.Check(v); d != nil {
		return d
	}
	return buildData(v)
}

// buildData builds the sender's new data, copies the data to the other members' new volumes, and records the volumes.
func buildData(v *restore.View) *decision.Decision {
	for _, m := range v.Members {
		if needsNewMaker(m.Maker) {
			return restore.Act(restore.EndTrial, "", "", "delete the pods that have tried the new volumes, so that new pods can make the data")
		}
		if d := handleWorkerFailure(m.Name, m.Maker); d != nil {
			return d
		}
	}
	if d := precondition.WhileBuildingData.Check(v); d != nil {
		return d
	}
	sender := datasource.Sender(v)
	if !sender.Maker.Exists {
		return startSender(v, sender.Name)
	}
	var missing, waiting []string
	for _, m := range v.Members {
		switch {
		case m.Name == sender.Name || m.Maker.Done:
		case !m.Maker.Exists:
			missing = append(missing, m.Name)
		default:
			waiting = append(waiting, strings.TrimSuffix(m.Name+": "+m.Maker.Message, ": "))
		}
	}
	switch {
	case len(missing) > 0 && sender.Maker.Address != "": // The other volumes are provisioned while the sender works.
		return restore.ActWithArgument(restore.RebuildTargets, sender.Maker.Address, "make the new data of %s", strings.Join(missing, ", "))
	case !hasBuiltData(sender.Maker) || len(missing) > 0:
		return awaitSender(v1alpha1.TaskReasonRebuilding, "making the new data of "+sender.Name, sender.Maker)
	case len(waiting) > 0:
		return restore.Wait(safety.RuleNone, v1alpha1.TaskReasonRebuilding, "copying the new data to the members' new volumes: %s", strings.Join(waiting, "; "))
	}
	return restore.Act(restore.RecordVolumes, "", "", "record the volumes with the new data. After this step, the members do not return to their old data")
}

// needsNewMaker reports whether a Trial worker has failed to become a Maker. A Trial worker may have fewer resources than a member.
func needsNewMaker(w restore.Worker) bool { return !w.Requested.IsZero() && !w.Done && w.Failures > 0 }

// startSender creates the sender's worker. Workers that were copying from a previous sender are deleted first.
// Those workers have the previous pod's IP address in their arguments, and could not reach the new sender.
func startSender(v *restore.View, sender string) *decision.Decision {
	switch {
	case slices.ContainsFunc(v.Members, func(m restore.Member) bool { return m.Maker.Exists }):
		return restore.Act(restore.RemoveWorkers, "", "", "delete the pods that copy the new data, because the sending pod is gone")
	case datasource.IsExternal(v):
		return buildFromExternalSource(v)
	default:
		return restore.Act(restore.RebuildSource, sender, "", "make a new cluster from %s, with every write of its WAL", datasource.Name(v))
	}
}
