package roll

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"k8s.io/utils/ptr"

	"github.com/etcdmember/kubectl-etcdmember/internal/estimate"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
	"github.com/etcdmember/kubectl-etcdmember/pkg/task"
)

// NewView combines what was observed of a cluster (its objects, its members' answers, its workload) with what the task has recorded.
// What no source has reported is unknown in the View.
func NewView(c *model.Cluster, w *model.Workload, t *v1alpha1.EtcdMemberTask, now time.Time) View {
	v := buildView(c, w, t, now, false)
	if needsOtherMethod(&v, t) {
		return buildView(c, w, t, now, true)
	}
	return v
}

func buildView(c *model.Cluster, w *model.Workload, t *v1alpha1.EtcdMemberTask, now time.Time, copies bool) View {
	hibernates, c := c.Wanted.Or(-1) == 0, asItRuns(c, t)
	v := View{Now: now, Key: c.Key, Wanted: c.Wanted.Or(0), Hibernated: c.Wanted.Or(-1) == 0, Task: taskOf(t), External: External(c)}
	v.Hibernating, v.LargestDB = hibernates && !v.Hibernated, estimate.LargestDatabase(c, t)
	l := viewBuilder{View: &v, cluster: c, objects: w, task: t}
	l.method(copies)
	l.joinMethod()
	alone := aloneMember(c)
	if alone != nil && v.Task.Type == Replace && slices.Contains(t.MemberNames(), alone.Name) {
		l.cluster = withoutAnswerOf(c, alone.Name)
	}
	l.members()
	l.membership()
	l.noteAloneMember(alone)
	l.findLostData()
	l.findOriginalData()
	if c.Unmanaged != "" {
		v.Wanted = cmp.Or(v.Membership.Voters, len(v.Members))
	}
	l.joinState()
	l.set()
	l.storage()
	l.operation()
	v.MethodNote = v.methodNote()
	return v
}

// External says why no task can change a cluster whose members druid does not run. Empty: it runs them.
func External(c *model.Cluster) string {
	if len(c.External) == 0 {
		return ""
	}
	return "its members are externally managed, at " + strings.Join(c.External, ", ") + ": they have no pods, claims or StatefulSet; use what runs them"
}

// viewBuilder makes a View.
type viewBuilder struct {
	*View
	cluster *model.Cluster
	objects *model.Workload
	task    *v1alpha1.EtcdMemberTask
}

// taskOf returns what a task requests, and what it has recorded.
func taskOf(t *v1alpha1.EtcdMemberTask) Task {
	to := Task{
		Type: TypeOf(t.Spec.Config), Desired: t.Spec.Desired, Begun: t.Status.StartedAt != nil, Soak: task.Soak(t.Spec.Config),
		AllowDowntime: ptr.Deref(t.Spec.AllowDowntime, false), Finish: ptr.Deref(t.Spec.Finish, false),
		Created: t.CreationTimestamp.Time, Reason: t.Status.Reason, Baseline: t.Status.Baseline, ForAction: t.Annotations[v1alpha1.AnnotationAction] != "",
	}
	if configure := taskTypes[to.Type].configure; configure != nil {
		configure(&to, t.Spec.Config)
	}
	for _, s := range t.Status.Steps {
		if recall := typeOfRecord(Name(s.Name)).recall; recall != nil {
			recall(&to, s)
		}
	}
	if e := t.Status.Evidence; e != nil {
		to.Compared, to.Unequal = e.Hash != "" || e.Difference != "" || e.ComparedAtEnd != nil, e.Difference
	}
	return to
}
