package decide

import (
	"strings"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore/choice"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/decision"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

const (
	// otherArchivesTimeout is how long the workers may take to begin reading the archives that are not the source. The workers start together,
	// and the cluster is down meanwhile.
	otherArchivesTimeout = 2 * time.Minute
	// archiveNodeTimeout replaces otherArchivesTimeout for a worker that fits no node.
	archiveNodeTimeout = 30 * time.Second
	// snapshotClaimTimeout is how long the task waits for the plugin to create the PVC of a VolumeSnapshot.
	snapshotClaimTimeout = time.Minute
)

// surveyArchives reads and records the archives that the survey of the members has found.
func surveyArchives(v *restore.View) *decision.Decision {
	if d := awaitSnapshotClaim(v); d != nil || v.IsArchiveRefused() {
		return d // Do not mount an archive that a later check may refuse.
	}
	var pending, missing, waiting []string
	for _, a := range v.Archives {
		if !restore.IsTrue(a.Pending) {
			continue
		}
		pending = append(pending, a.Name)
		reader := v.ArchiveReaders[a.Name]
		age := v.Now.Sub(reader.Created)
		hasWaited := age > otherArchivesTimeout || (reader.Start.LacksNode() && age > archiveNodeTimeout)
		isLate := a.Name != v.Request.ArchiveName && !reader.Ready && hasWaited
		switch {
		case !reader.Exists:
			missing = append(missing, a.Name)
		case !reader.Done && reader.Failures < restore.MaxFailures && !isLate && !isReaderOverdue(v, reader, restore.Pod{}):
			waiting = append(waiting, strings.TrimSuffix(a.Name+": "+reader.Message, ": "))
		}
	}
	switch {
	case len(missing) > 0:
		return restore.Act(restore.SurveyArchives, "", "", "read the archived data of %s", strings.Join(missing, ", "))
	case len(waiting) > 0:
		return restore.Wait(safety.RuleNone, v1alpha1.TaskReasonSurveying, "reading the archives: %s", strings.Join(waiting, "; "))
	case len(pending) > 0:
		return restore.Act(restore.RecordArchives, "", "", "record the state of the archived data of %s", strings.Join(pending, ", "))
	}
	return nil
}

// awaitSnapshotClaim waits for a PVC with the data of the requested VolumeSnapshot. The user creates that PVC, so that the user's permissions apply.
func awaitSnapshotClaim(v *restore.View) *decision.Decision {
	switch {
	case v.MissingSnapshotClaim == "":
		return nil
	case v.Now.Sub(v.LastProgress) > snapshotClaimTimeout:
		return restore.Refuse(safety.RuleTryFirst, v1alpha1.TaskReasonNoSource, "there is no PVC %s with the data of VolumeSnapshot %s. Run %s, which creates that PVC",
			v.MissingSnapshotClaim, v.Request.ArchiveName, choice.Command(v).Quoted())
	}
	return restore.Wait(safety.RuleNone, v1alpha1.TaskReasonSurveying, "waiting for PVC %s with the data of the VolumeSnapshot", v.MissingSnapshotClaim)
}
