package executor

import (
	"encoding/json"
	"path"
	"slices"

	"github.com/etcdmember/kubectl-etcdmember/internal/api/task"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety/backups"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// A snapshot is chosen where the files are. For a PVC, that is the sender's Maker. For a file or a bucket, that is the user's command.

// recordSnapshot adds the chosen snapshot to the status and to the view. A task that verifies a backup also gets the verdict about that snapshot.
func (e *restoreEngine) recordSnapshot(t *v1alpha1.EtcdMemberTask) {
	v, s := &e.view, statedSnapshot(t)
	if r := t.Status.Restore; r != nil {
		if v.Snapshot = r.Snapshot; r.Rehearsal != nil || r.Refusal != nil {
			return // The result must not change during the cleanup.
		}
	}
	if i := slices.IndexFunc(v.Members, func(m restore.Member) bool { return m.Maker.Made.Choice != nil }); i >= 0 {
		maker := v.Members[i].Maker
		s = maker.Made.Choice.DeepCopy()
		s.Location = path.Join("pvc", v.Request.ClaimName, s.Location)
		if task.OnlyVerifies(t.Spec.Config) { // A long restore must not make its own snapshot late.
			backups.Judge(s, backups.Circumstances{Cluster: e.c.Key, Schedule: v.Schedule, IsStopped: e.c.Wanted.Or(-1) == 0}, maker.Created)
		}
	}
	if s == nil {
		return
	}
	if t.Status.Restore == nil {
		t.Status.Restore = &v1alpha1.TaskRestore{}
	}
	v.Snapshot = fitSnapshot(s)
	t.Status.Restore.Snapshot = v.Snapshot
}

// statedSnapshot returns what the client has stated about the file that it uploads. It returns nil if there is no valid statement.
func statedSnapshot(t *v1alpha1.EtcdMemberTask) (s *v1alpha1.RestoreSnapshot) {
	if t.Spec.Config.Restore.Source != v1alpha1.RestoreFromFile || json.Unmarshal([]byte(t.Annotations[v1alpha1.AnnotationSnapshotChoice]), &s) != nil {
		return nil
	}
	return s
}

// fitSnapshot changes a snapshot in place to the limits of the CRD, so that the API server accepts the status.
func fitSnapshot(s *v1alpha1.RestoreSnapshot) *v1alpha1.RestoreSnapshot {
	s.Location, s.Message, s.SHA256, s.Origin = truncate(s.Location, 2048), truncate(s.Message, 1024), truncate(s.SHA256, 64), truncate(s.Origin, 256)
	s.Fault, s.Warning, s.IntervalSeconds = truncate(s.Fault, 2048), truncate(s.Warning, 2048), max(0, s.IntervalSeconds)
	s.Candidates = slices.DeleteFunc(s.Candidates, func(name string) bool { return len(name) > 320 })
	s.Candidates = s.Candidates[:min(len(s.Candidates), v1alpha1.MaxSnapshotCandidates)]
	if s.State != v1alpha1.RestoreDataSound && s.State != v1alpha1.RestoreDataCorrupt && s.State != v1alpha1.RestoreDataLost {
		s.State = ""
	}
	switch s.Doubt {
	case v1alpha1.DoubtLowerRevision, v1alpha1.DoubtFewerKeys, v1alpha1.DoubtDisputed, v1alpha1.DoubtSeveralOrigins:
	default:
		s.Doubt = ""
	}
	return s
}
