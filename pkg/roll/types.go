package roll

import (
	"cmp"

	"k8s.io/utils/ptr"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/task"
)

// Type is the type of a task: the name of its field in spec.config. Package task has the table of all types.
type Type string

const (
	RollPods    = Type(task.RollPods)
	RollVolumes = Type(task.RollVolumes)
	Defragment  = Type(task.Defragment)
	MoveLeader  = Type(task.MoveLeader)
	Upgrade     = Type(task.Upgrade)
	Replace     = Type(task.Replace)
	Archive     = Type(task.Archive)
)

// taskType is how this package decides on a type of task.
type taskType struct {
	// choose returns the procedure.
	choose func(*View) *procedure
	// configure reads the type's settings into the Task. Nil: it has none that decisions depend on, or they are part of Storage.
	configure func(*Task, v1alpha1.TaskConfig)
}

// taskTypes has the types that this package decides on.
var taskTypes = map[Type]taskType{
	RollPods: {choose: always(&replacePods)},
	RollVolumes: {choose: chooseVolumeMethod, configure: func(t *Task, c v1alpha1.TaskConfig) {
		if limit := c.RollVolumes.MaxDowntime; limit != nil {
			t.MaxDowntime = limit.Duration
		}
	}},
	Defragment: {choose: always(&defragment), configure: func(t *Task, c v1alpha1.TaskConfig) {
		t.MinimumFree = float64(ptr.Deref(c.Defragment.MinimumFreePercent, v1alpha1.DefaultMinimumFreePercent)) / 100
		t.Disarm = ptr.Deref(c.Defragment.Disarm, false)
		if c.Defragment.CompactAfter != nil {
			t.Compact = &c.Defragment.CompactAfter.Duration
		}
	}},
	MoveLeader: {choose: always(&moveLeader), configure: func(t *Task, c v1alpha1.TaskConfig) { t.MoveTo = c.MoveLeader.To }},
	Archive:    {choose: always(&archiveData), configure: func(t *Task, c v1alpha1.TaskConfig) { t.Archive = c.Archive.Mode }},
	Replace: {choose: chooseReplacement, configure: func(t *Task, c v1alpha1.TaskConfig) {
		t.Fenced, t.AllowDataLoss = ptr.Deref(c.Replace.Fenced, false), ptr.Deref(c.Replace.AllowDataLoss, false)
	}},
	Upgrade: {choose: chooseUpgrade, configure: func(t *Task, c v1alpha1.TaskConfig) {
		t.Image.Version = cmp.Or(c.Upgrade.Version, VersionOfImage(c.Upgrade.Image))
	}},
}

func always(p *procedure) func(*View) *procedure { return func(*View) *procedure { return p } }

func chooseVolumeMethod(v *View) *procedure {
	switch {
	case v.Storage.Copy && v.Hibernated:
		return &copyHibernated
	case v.Storage.Copy:
		return &copyVolumes
	case v.Storage.Expand:
		return &growVolumes
	default:
		return &replaceVolumes
	}
}

// TypeOf is the type of a task. Empty: this package does not decide on it.
func TypeOf(c v1alpha1.TaskConfig) Type {
	if typ, _ := task.TypeOf(c); taskTypes[Type(typ)].choose != nil {
		return Type(typ)
	}
	return ""
}

// choose returns the procedure of a task. Nil: there is none for its type.
func choose(v *View) *procedure {
	if t, ok := taskTypes[v.Task.Type]; ok {
		return t.choose(v)
	}
	return nil
}
