package task

import (
	"slices"
	"time"

	"k8s.io/utils/ptr"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// A task that only verifies a backup has the type of a restore, but changes nothing, and is in no other task's way.

// VerificationKind returns "rehearsal" or "verification" for a task that only verifies a backup, and otherwise an empty string.
func VerificationKind(c v1alpha1.TaskConfig) string {
	switch {
	case !OnlyVerifies(c):
		return ""
	case c.Restore.Source == v1alpha1.RestoreFromBackup && !ptr.Deref(c.Restore.Rehearse, false):
		return "verification"
	}
	return "rehearsal"
}

// WithoutVerifications returns a copy of the list without the tasks that only verify a backup.
func WithoutVerifications(tasks []v1alpha1.EtcdMemberTask) []v1alpha1.EtcdMemberTask {
	return slices.DeleteFunc(slices.Clone(tasks), func(t v1alpha1.EtcdMemberTask) bool { return OnlyVerifies(t.Spec.Config) })
}

// YieldsTo reports whether a task only verifies a backup, and ends for a new task. Two verifications must not keep ending each other, so a
// verification takes only the place of one whose file may never arrive.
func YieldsTo(holder *v1alpha1.EtcdMemberTask, next v1alpha1.TaskConfig, now time.Time) bool {
	if !OnlyVerifies(holder.Spec.Config) {
		return false
	}
	command := AttendanceOf(holder)
	isUnattended := command.At == "" || command.IsAbandoned(now)
	return !OnlyVerifies(next) || (holder.Spec.Config.Restore.Source == v1alpha1.RestoreFromFile && isUnattended)
}
