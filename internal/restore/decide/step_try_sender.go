package decide

import (
	"cmp"
	"strconv"
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore/datasource"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore/restorecheck"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/decision"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// trySender proves before the stop that the sender can build the new data (safety.RuleTryFirst). An external source does not depend on the members,
// so the data is built right away. For a member's data, a worker only tries what the build will need.
func trySender(v *restore.View) *decision.Decision {
	if datasource.IsExternal(v) {
		return buildFromExternalSource(v)
	}
	return cmp.Or(restorecheck.BeforeTryingSender.Check(v), trySenderVolume(v))
}

// trySenderVolume runs the sender's Maker, which mounts a new volume on the node of the old volume, checks the free space, and tries etcd's programs.
func trySenderVolume(v *restore.View) *decision.Decision {
	sender, w := datasource.Sender(v).Name, datasource.Sender(v).Maker
	if d := handleWorkerFailure(sender, w); d != nil {
		return d
	}
	switch {
	case !w.Exists:
		return restore.Act(restore.CheckRebuild, sender, "", "try a new volume for %s, and check that the etcd binaries run", sender)
	case w.OldVolumesOf != "" && !w.Draft && MayMountOldVolumes(v):
		d := restore.Act(restore.CheckRebuild, sender, "", "begin to copy %s to the new volumes", datasource.Name(v))
		d.Step.Argument = w.OldVolumesOf
		return d
	case !w.Ready:
		return restore.Wait(safety.RuleNone, v1alpha1.TaskReasonProvingStorage, "%s", strings.TrimSuffix("trying a new volume for "+sender+": "+w.Message, ": "))
	}
	return nil
}

// buildFromExternalSource runs the worker that receives or reads an external source, and builds the sender's new data. The worker keeps running, and
// later sends the data to the other workers.
func buildFromExternalSource(v *restore.View) *decision.Decision {
	sender := datasource.Sender(v)
	if d := cmp.Or(refuseChoice(v), handleWorkerFailure(sender.Name, sender.Maker)); d != nil {
		return d
	}
	file := v.Request.Source == v1alpha1.RestoreFromFile
	switch {
	case sender.Maker.Ending:
		// The next worker has the same pod name, and cannot be created yet.
		return restore.Wait(safety.RuleNone, v1alpha1.TaskReasonRebuilding, "the previous pod that read %s is terminating", datasource.Name(v))
	case !sender.Maker.Exists && file:
		return restore.Act(restore.RebuildSource, sender.Name, "", "create a pod that receives the snapshot file")
	case !sender.Maker.Exists:
		return restore.Act(restore.RebuildSource, sender.Name, "", "prepare a new volume from %s. The members' volumes do not change", datasource.Name(v))
	case !hasBuiltData(sender.Maker) && file:
		return awaitSender(v1alpha1.TaskReasonAwaitingFile, "waiting for the snapshot file", sender.Maker)
	case !hasBuiltData(sender.Maker):
		return awaitSender(v1alpha1.TaskReasonRebuilding, "reading "+datasource.Name(v), sender.Maker)
	}
	return nil
}

// hasBuiltData reports whether the sender's worker has described the new data, and serves that data (safety.RuleVerifyFromOutside).
func hasBuiltData(sender restore.Worker) bool { return sender.Running && sender.Made.Source }

// awaitSender waits for the sender's worker, whose work is described by doing.
func awaitSender(reason, doing string, sender restore.Worker) *decision.Decision {
	return restore.Wait(safety.RuleNone, reason, "%s%s", doing, advice.Prefixed(": ", sender.Message))
}

// handleWorkerFailure decides for a worker that has failed too often. It returns nil while the worker may try again.
func handleWorkerFailure(member string, w restore.Worker) *decision.Decision {
	switch {
	case w.Failures < restore.MaxFailures:
		return nil
	case w.Made.Owner > 0:
		// etcd's user may not read the snapshot, and the worker has reported who owns the file.
		return restore.ActWithArgument(restore.ReadAsOwner, strconv.FormatInt(w.Made.Owner, 10), "read the snapshot as its owner, user %d", w.Made.Owner)
	case w.NoRoom:
		return restore.Refuse(safety.RuleRetainData, v1alpha1.TaskReasonNoRoom,
			"cannot build the restored data for %s: %s. Then run the command again. The members keep their old data", member, w.Message)
	}
	return restore.Refuse(safety.RuleRecordSteps, v1alpha1.TaskReasonStepFailed,
		"cannot build the restored data for %s: %s. The members keep their old data. "+
			"Fix the cause and run the command again, or specify another source with --from", member, w.Message)
}
