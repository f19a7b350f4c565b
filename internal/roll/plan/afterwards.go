package plan

import (
	"cmp"
	"slices"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/decision"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/step"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/view"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/workload"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/internal/util/plural"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// A task can change fields that the user's manifest also sets. This file is the only source of the advice on that manifest. The plan shows the
// advice, and the executor records the advice in the task's status.

const (
	leaveManifest    = "leave the manifest as it is"
	noManifestChange = "this task requires no change to the manifest, because the task has not changed the volume claim templates"
)

// AsksForNothing reports whether advice only says that the manifest needs no change.
func AsksForNothing(text string) bool { return text == noManifestChange || text == leaveManifest }

// Afterwards says what the user has to change in the manifest if a task that has not begun succeeds. The text is empty if there is no advice.
// values lists the fields that the text asks to set, and may be empty.
func Afterwards(v view.View, config v1alpha1.TaskConfig, w *model.Workload) (text, values string) {
	steps, end := Simulate(v)
	if end.Kind == decision.KindWait {
		steps, _ = Simulate(AfterWait(v))
	}
	text, values = describeManifestChanges(&v, config, w, slices.ContainsFunc(steps, func(s step.Step) bool { return s.Name == step.CreateSet }))
	if v.Storage.MayRejoin && !v.Workload.Parallel && !v.Workload.Druid {
		text += ". If the members have rejoined, set podManagementPolicy: Parallel"
	}
	return text, values
}

func describeManifestChanges(v *view.View, config v1alpha1.TaskConfig, w *model.Workload, recreatesSet bool) (text, list string) {
	where, sizeField := "in the StatefulSet's manifest or Helm values, set ", "storage: "
	if v.Workload.Druid {
		where, sizeField = "in the Etcd's manifest, set ", "storageCapacity: "
	}
	// The policy is immutable like the claim templates. etcd-druid sets the policy itself.
	var policy []string
	if recreatesSet && workload.NeedsParallelPolicy(v) && !v.Workload.Druid {
		policy = []string{"podManagementPolicy: Parallel"}
	}
	r, intent := config.RollVolumes, v.Storage.RecordedIntent
	switch {
	case config.Upgrade != nil && len(config.Upgrade.SetFlags)+len(config.Upgrade.RemoveFlags) > 0:
		return where + "the new image and flags", ""
	case config.Upgrade != nil:
		return where + "the new image", ""
	case r == nil:
		return advice.Prefixed(where, plural.Enumerate(policy)), plural.Enumerate(policy)
	case v.Storage.Partial:
		later := v.Storage.Replacement
		return leaveManifest + " until you have also rolled " + v.Storage.Unchanged + ". Meanwhile, 'replace' would give a rolled member a volume of " +
			safety.Bytes(later.Size) + advice.Prefixed(" in class ", later.StorageClass), ""
	case v.Storage.Intent != model.ClaimIntent{} && v.Workload.Owner.Name != "":
		return leaveManifest + ". If the manifest has the new values already, revert them, or repeat the command with --keep-template=false", ""
	case v.Storage.KeepTemplate:
		return leaveManifest, ""
	}
	// A value is named even if the claim templates have it already. An aborted task may have changed the templates, while the manifest is still old.
	// The StorageClass of an Etcd is never named, because that class cannot change.
	var values []string
	if class := cmp.Or(r.StorageClassName, intent.StorageClass); class != "" && !v.Workload.Druid {
		values = append(values, "storageClassName: "+class)
	}
	if class := cmp.Or(r.VolumeAttributesClassName, intent.AttributesClass); class != "" {
		values = append(values, "volumeAttributesClassName: "+class)
	}
	if t, wanted := w.ClaimTemplates, v.Storage.Size; r.Size != nil || (len(t) > 0 && wanted > 0 && wanted != t[0].Size) {
		values = append(values, sizeField+safety.Bytes(wanted))
	}
	if values = append(values, policy...); len(values) == 0 {
		return leaveManifest, ""
	}
	if w.HelmRelease != "" && recreatesSet {
		return where + plural.Enumerate(values) + ". 'helm rollback' and --atomic cannot return to a revision with the old values. " +
			"A roll with --keep-template avoids that", ""
	}
	return where + plural.Enumerate(values), plural.Enumerate(values)
}

// AfterwardsAtEnd adapts the planned advice, which assumes success, to how a task has ended. For any other end, the advice depends on whether the
// task has recreated the StatefulSet. The result is empty if nothing was planned, or if the task's record does not show which advice is right.
func AfterwardsAtEnd(t *v1alpha1.EtcdMemberTask, planned string) string {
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
	case t.Status.StartedAt == nil, isSetMissing, isRecorded(step.YieldTemplate), t.Status.Reason == v1alpha1.TaskReasonSetRecreated:
		return "" // The task's message or its leftovers say what has happened in these cases.
	case isRecorded(step.CreateSet):
		return "the task has already recreated the StatefulSet, so " + planned
	case isStrategyLeft:
		return onDelete
	case t.Spec.Config.RollVolumes != nil && !isRecorded(step.OrphanSet, step.SetCapacity):
		return noManifestChange
	}
	return ""
}
