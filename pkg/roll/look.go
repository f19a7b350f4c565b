package roll

import (
	"strconv"
	"strings"
	"time"

	"k8s.io/utils/ptr"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// TypeOf is the type of a task. Empty: one that is not built, or none.
func TypeOf(c v1alpha1.TaskConfig) Type {
	switch {
	case c.RollPods != nil:
		return RollPods
	case c.RollVolumes != nil:
		return RollVolumes
	case c.Defragment != nil:
		return Defragment
	case c.MoveLeader != nil:
		return MoveLeader
	case c.Upgrade != nil:
		return Upgrade
	case c.Replace != nil:
		return Replace
	case c.Archive != nil:
		return Archive
	default:
		return ""
	}
}

// Look makes a View of what was observed of a cluster: of its objects and of what its members said just now, of its workload,
// and of what the task has recorded. What no source has reported is unknown in the View.
func Look(c *model.Cluster, w *model.Workload, t *v1alpha1.EtcdMemberTask, now time.Time) View {
	v := View{Now: now, Wanted: c.Wanted.Or(0), Task: lookTask(t), External: External(c)}
	l := looker{View: &v, cluster: c, objects: w, task: t}
	l.members()
	l.membership()
	l.set()
	l.storage()
	l.operation()
	return v
}

// External says why no task can change a cluster whose members druid does not run. Empty: it runs them.
func External(c *model.Cluster) string {
	if len(c.External) == 0 {
		return ""
	}
	return "its members are externally managed, at " + strings.Join(c.External, ", ") + ": they have no pods, claims or StatefulSet; use what runs them"
}

// looker makes a View.
type looker struct {
	*View
	cluster *model.Cluster
	objects *model.Workload
	task    *v1alpha1.EtcdMemberTask
}

func lookTask(t *v1alpha1.EtcdMemberTask) Task {
	task := Task{
		Type: TypeOf(t.Spec.Config), Desired: t.Spec.Desired, Begun: t.Status.StartedAt != nil,
		AllowDowntime: t.Spec.AllowDowntime != nil && *t.Spec.AllowDowntime,
		Soak:          v1alpha1.DefaultSoak,
		Image:         lookImage(t), Finish: ptr.Deref(t.Spec.Finish, false),
	}
	switch c := t.Spec.Config; {
	case c.RollPods != nil && c.RollPods.Soak != nil:
		task.Soak = c.RollPods.Soak.Duration
	case c.RollVolumes != nil && c.RollVolumes.Soak != nil:
		task.Soak = c.RollVolumes.Soak.Duration
	case c.Upgrade != nil && c.Upgrade.Soak != nil:
		task.Soak = c.Upgrade.Soak.Duration
	case c.Archive != nil:
		task.Archive = c.Archive.Mode
	case c.Replace != nil:
		task.Fenced = ptr.Deref(c.Replace.Fenced, false)
		if c.Replace.Soak != nil {
			task.Soak = c.Replace.Soak.Duration
		}
	case c.Defragment != nil:
		task.MinimumFree = v1alpha1.DefaultMinimumFreePercent / 100.0
		if c.Defragment.CompactAfter != nil {
			task.Compact = &c.Defragment.CompactAfter.Duration
		}
		task.Disarm = ptr.Deref(c.Defragment.Disarm, false)
		if p := c.Defragment.MinimumFreePercent; p != nil {
			task.MinimumFree = float64(*p) / 100
		}
	case c.MoveLeader != nil:
		task.MoveTo = c.MoveLeader.To
	}
	for _, s := range t.Status.Steps {
		switch done := s.DoneAt != nil; Name(s.Name) {
		case TransferLeader:
			if task.Type == MoveLeader && task.MoveTo == "" {
				task.MoveTo = s.Object
			}
		case NoteRevision:
			task.Revision, _ = strconv.ParseInt(s.Object, 10, 64) // 0, if that was edited: it is noted again
			task.RevisionAt = s.RecordedAt.Time
		case CompactRevision:
			task.Compacted = done
		case DisarmAlarms:
			task.Disarmed = done
		case ProbeWrites:
			task.Probed = done
		}
	}
	if e := t.Status.Evidence; e != nil {
		task.Compared, task.Unequal = e.Hash != "" || e.Difference != "", e.Difference
	}
	return task
}
