// Package builder builds the View of a task from the observed cluster, the workload and the task's status. Each file adds the facts about one subject.
package builder

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/api/task"
	"github.com/etcdmember/kubectl-etcdmember/internal/estimate"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/procedure"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/state"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/view"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// NewView combines what was observed of a cluster with what the task has recorded. A fact that no source has reported is unknown in the View.
func NewView(c *model.Cluster, w *model.Workload, t *v1alpha1.EtcdMemberTask, now time.Time) view.View {
	v := buildView(c, w, t, now, false)
	if w == nil || !isMethodOpen(&v, t) {
		return v
	}
	// Whether to copy depends on the preconditions of each method, and those need a View. The method in turn changes other facts, so the View is
	// built a second time.
	switch {
	case mustCopy(procedure.NewState(&v)):
		return buildView(c, w, t, now, true)
	case v.Storage.Expand:
		return v
	}
	copying := buildView(c, w, t, now, true)
	if v.Storage.WhyNotCopy = explainUncertainCopy(&copying, &v); v.Storage.WhyNotCopy != "" {
		return v
	}
	copying.Storage.MayRejoin = true
	return copying
}

// NewRejoinView replaces a View that has Storage.MayRejoin, if the caller has found a reason why the copy might not work.
func NewRejoinView(c *model.Cluster, w *model.Workload, t *v1alpha1.EtcdMemberTask, now time.Time, whyNotCopy string) view.View {
	v := buildView(c, w, t, now, false)
	v.Storage.WhyNotCopy = whyNotCopy
	return v
}

func buildView(c *model.Cluster, w *model.Workload, t *v1alpha1.EtcdMemberTask, now time.Time, copies bool) view.View {
	// -1 keeps an unknown number of replicas from being mistaken for hibernation.
	// hibernates follows the requested number of replicas. From here on, c has the number with which the StatefulSet still runs.
	hibernates, c := c.Wanted.Or(-1) == 0, withRunningReplicas(c, t)
	v := view.View{Now: now, Key: c.Key, Wanted: c.Wanted.Or(0), Hibernated: c.Wanted.Or(-1) == 0, Task: readTask(t), External: ExplainExternal(c)}
	v.Hibernating, v.LargestDB = hibernates && !v.Hibernated, estimate.LargestDatabase(c, t)
	b := viewBuilder{State: &state.State{View: &v}, cluster: c, objects: w, task: t}
	if v.Storage.To = task.Destination(t.Spec.Config); w != nil {
		v.Storage.Move = w.Move
	}
	b.chooseVolumeMethod(copies)
	b.chooseJoinMethod()
	// A member that has lost its volume can start a cluster of its own. Such a split blocks tasks, so the task that replaces this member ignores
	// the member's response.
	alone := findAloneMember(c)
	if alone != nil && v.Task.Type == view.Replace && slices.Contains(t.MemberNames(), alone.Name) {
		b.cluster = dropResponse(c, alone.Name)
	}
	b.addMembers()
	b.addMembership()
	b.markAloneMember(alone)
	b.markLostData()
	b.markOriginalData()
	v.SignOfDifference, v.Alarm = b.findSignOfDifference(), b.findAlarm()
	typ, _ := task.TypeOf(t.Spec.Config)
	v.FailedBefore = c.FailedTasks[string(typ)]
	if c.Unmanaged != "" {
		// No workload states the desired size, as with static pods. etcd's member list is the best substitute.
		v.Wanted = cmp.Or(v.Membership.Voters, len(v.Members))
	}
	b.addJoinState()
	b.addWorkload()
	b.addStorage()
	b.addOperation()
	v.MethodNote = procedure.DescribeMethod(b.State)
	return v
}

// ExplainExternal says why no task can change a cluster whose members are managed outside etcd-druid. It returns an empty string if the cluster has no
// such members.
func ExplainExternal(c *model.Cluster) string {
	if len(c.External) == 0 {
		return ""
	}
	return "the cluster's members are externally managed, at " + strings.Join(c.External, ", ") + ". They have no pods, PVCs or StatefulSet. " +
		"Use the tool that runs the members"
}

// viewBuilder contains the View that is being built, and its sources. The State has no procedure, because the procedure depends on the View.
type viewBuilder struct {
	*state.State
	cluster *model.Cluster
	objects *model.Workload
	task    *v1alpha1.EtcdMemberTask
}
