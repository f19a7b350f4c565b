package printer

import (
	"fmt"
	"io"
	"slices"

	"github.com/etcdmember/kubectl-etcdmember/internal/roll/step"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// WriteLeft lists the manual work that remains after a task has ended.
func WriteLeft(w io.Writer, t *v1alpha1.EtcdMemberTask) {
	if !t.Status.Phase.Finished() {
		return
	}
	if len(t.Status.Left) > 0 {
		fmt.Fprintln(w, "Left to do:")
	}
	for _, l := range t.Status.Left {
		fmt.Fprintln(w, "  - "+Sanitize(l.Message))
		if l.Error != "" {
			fmt.Fprintln(w, "    The last attempt failed: "+Sanitize(l.Error))
		}
	}
	if text := describeAfterwards(t); text != "" {
		fmt.Fprintln(w, Sanitize("Afterwards: "+text))
	}
}

// describeAfterwards says what the user has to change in the manifest after a task has ended. The plan's advice assumes success. For any other end,
// the advice depends on whether the task has recreated the StatefulSet. describeAfterwards returns an empty string if the task has no such advice,
// or if the task's record does not show which advice is right.
func describeAfterwards(t *v1alpha1.EtcdMemberTask) string {
	planned := t.Annotations[v1alpha1.AnnotationAfterwards]
	isRecorded := func(names ...step.Name) bool {
		return slices.ContainsFunc(t.Status.Steps, func(s v1alpha1.TaskStep) bool { return slices.Contains(names, step.Name(s.Name)) })
	}
	isSetMissing := slices.ContainsFunc(t.Status.Left, func(l v1alpha1.TaskLeftover) bool { return l.Name == string(step.CreateSet) })
	const onDelete = "the StatefulSet's updateStrategy is OnDelete. If you apply your manifest or chart before all members are done, set OnDelete there first"
	isStrategyLeft := t.Spec.Config.RollVolumes != nil && isRecorded(step.HoldStrategy) && !isRecorded(step.RestoreStrategy)
	switch {
	case planned != "" && t.Status.Phase == v1alpha1.TaskSucceeded && isStrategyLeft:
		return planned + ". However, " + onDelete
	case planned == "", t.Status.Phase == v1alpha1.TaskSucceeded:
		return planned
	case t.Status.StartedAt == nil, isSetMissing, isRecorded(step.YieldTemplate):
		return "" // The task's message or its leftovers say what has happened in these cases.
	case isRecorded(step.CreateSet):
		return "the task has already recreated the StatefulSet, so " + planned
	case isStrategyLeft:
		return onDelete
	case t.Spec.Config.RollVolumes != nil && !isRecorded(step.OrphanSet, step.SetCapacity):
		return "this task requires no change to the manifest, because the task has not changed the volume claim templates"
	}
	return ""
}
