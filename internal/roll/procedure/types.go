// Package procedure chooses the procedure for a task. Each procedure implements state.Procedure in a package below this one.
package procedure

import (
	"cmp"

	"k8s.io/utils/ptr"

	"github.com/etcdmember/kubectl-etcdmember/internal/api/task"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/member"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/procedure/archive"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/procedure/copying"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/procedure/defragmentation"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/procedure/rejoin"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/procedure/replacement"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/procedure/upgrade"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/state"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/view"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// taskType describes one type of task.
type taskType struct {
	// choose returns the procedure.
	choose func(*state.State) state.Procedure
	// configure copies the type's settings into the Task. It is nil if the type has no settings outside view.Storage that decisions need.
	configure func(*view.Task, v1alpha1.TaskConfig)
}

// taskTypes lists the types of task that are rolls.
var taskTypes = map[view.Type]taskType{
	view.RollPods: {choose: always(podRoll{})},
	view.RollVolumes: {choose: chooseVolumeMethod, configure: func(t *view.Task, c v1alpha1.TaskConfig) {
		if limit := c.RollVolumes.MaxDowntime; limit != nil {
			t.MaxDowntime = limit.Duration
		}
	}},
	view.Defragment: {choose: always(defragmentation.Procedure{}), configure: func(t *view.Task, c v1alpha1.TaskConfig) {
		t.MinimumFree = float64(ptr.Deref(c.Defragment.MinimumFreePercent, v1alpha1.DefaultMinimumFreePercent)) / 100
		t.Disarm = ptr.Deref(c.Defragment.Disarm, false)
		if c.Defragment.CompactAfter != nil {
			t.Compact = &c.Defragment.CompactAfter.Duration
		}
	}},
	view.MoveLeader: {choose: always(leaderMove{}), configure: func(t *view.Task, c v1alpha1.TaskConfig) { t.MoveTo = c.MoveLeader.To }},
	view.Archive:    {choose: always(archive.Procedure{}), configure: func(t *view.Task, c v1alpha1.TaskConfig) { t.Archive = c.Archive.Mode }},
	view.Replace: {choose: replacement.Choose, configure: func(t *view.Task, c v1alpha1.TaskConfig) {
		t.Fenced, t.AllowDataLoss = ptr.Deref(c.Replace.Fenced, false), ptr.Deref(c.Replace.AllowDataLoss, false)
		t.Automatic = c.Replace.Automatic
	}},
	view.Upgrade: {choose: upgrade.Choose, configure: func(t *view.Task, c v1alpha1.TaskConfig) {
		t.Image.Version = cmp.Or(c.Upgrade.Version, safety.VersionOfImage(c.Upgrade.Image))
	}},
}

func always(p state.Procedure) func(*state.State) state.Procedure {
	return func(*state.State) state.Procedure { return p }
}

func chooseVolumeMethod(s *state.State) state.Procedure {
	switch {
	case s.Storage.Copy:
		return copying.Procedure{IsHibernated: s.Hibernated}
	case s.Storage.Expand:
		return Expansion{}
	case s.Storage.Join != "":
		return replacement.OfEachMember(s)
	default:
		return rejoin.Procedure{}
	}
}

// TypeOf returns the type of a task. It returns an empty string if the task is not a roll.
func TypeOf(c v1alpha1.TaskConfig) view.Type {
	if typ, _ := task.TypeOf(c); taskTypes[view.Type(typ)].choose != nil {
		return view.Type(typ)
	}
	return ""
}

// ReadSettings copies the settings of the task's type into t.
func ReadSettings(t *view.Task, c v1alpha1.TaskConfig) {
	if configure := taskTypes[t.Type].configure; configure != nil {
		configure(t, c)
	}
}

// NewState combines a View with the procedure for its task. The procedure is nil if the type of the task is unknown.
func NewState(v *view.View) *state.State {
	s := &state.State{View: v}
	if t, ok := taskTypes[v.Task.Type]; ok {
		return state.New(v, t.choose(s))
	}
	return s
}

// DescribeMethod returns the note of a plan that says how volumes are changed. It returns an empty string if there is nothing to say.
func DescribeMethod(s *state.State) string {
	switch {
	case s.Task.Type != view.RollVolumes:
	case s.Storage.Expand:
		// Expansion is also the method if all PVCs match the request already.
		if s.Find(func(m *view.Member) bool { return m.Task && member.FindWrongClaim(m) != nil }) != nil {
			return "the volumes are enlarged in place"
		}
	case !s.Storage.Copy:
		return "the method is rejoin: each member gets an empty volume and a new ID, and receives its data from the leader"
	case s.Hibernated:
		return "the cluster stays hibernated, so the copies are compared with the old volumes, and no member is queried"
	case s.Wanted == 1 && len(s.Members) > 0:
		// The downtime of a single member is an outage of the cluster, so the plan explains how long that outage lasts.
		return copying.DescribeDowntime(s, &s.Members[0])
	}
	return ""
}
