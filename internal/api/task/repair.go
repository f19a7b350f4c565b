package task

import (
	"time"

	"k8s.io/utils/ptr"

	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// This file describes stored tasks for safety rule 26, by which a task that waits gives way to a repair.

// RepairOf returns the repair that a task makes. It returns the zero value if the task repairs nothing.
func RepairOf(t *v1alpha1.EtcdMemberTask) safety.Repair {
	switch c := t.Spec.Config; {
	case c.Replace != nil && len(t.Spec.Members) == 1:
		return safety.Repair{Type: safety.RepairByReplace, Member: t.Spec.Members[0].Name}
	case c.Restore != nil && !OnlyVerifies(c):
		return safety.Repair{Type: safety.RepairByRestore}
	}
	return safety.Repair{}
}

// OnlyVerifies reports whether a task only verifies a backup. Such a task changes nothing, and gives way to any other task.
func OnlyVerifies(c v1alpha1.TaskConfig) bool {
	return c.Restore != nil && ptr.Deref(c.Restore.VerifyOnly, false)
}

// Summarize returns the facts of an unfinished task that decide whether the task gives way.
func Summarize(t *v1alpha1.EtcdMemberTask, now time.Time) model.MemberTask {
	typ, _ := TypeOf(t.Spec.Config)
	return model.MemberTask{
		Name: t.Name, Type: string(typ), Phase: string(t.Status.Phase), Reason: t.Status.Reason, OnlyMember: RepairOf(t).Member,
		Abandoned: AttendanceOf(t).IsAbandoned(now),
	}
}

// AttendanceOf returns what a task shows about the command that has created it.
func AttendanceOf(t *v1alpha1.EtcdMemberTask) safety.Attendance {
	return safety.Attendance{At: t.Annotations[v1alpha1.AnnotationAttendedAt], Confirmed: ptr.Deref(t.Spec.Finish, false), Generation: t.Generation}
}

// IsArchiveAction reports whether a task carries out Archive actions.
func IsArchiveAction(t *v1alpha1.EtcdMemberTask) bool {
	return t.Spec.Config.Archive != nil && t.Annotations[v1alpha1.AnnotationAction] != ""
}

// AwaitsArchives reports whether a task is a restore that lets Archive actions go first. Such a task does not hold the cluster's lock.
func AwaitsArchives(t *v1alpha1.EtcdMemberTask) bool {
	return t.Spec.Config.Restore != nil && t.Status.Phase == v1alpha1.TaskPending && t.Status.Reason == v1alpha1.TaskReasonArchiving
}

// AutomaticKind stands for the type of an automatic replacement, in the task's name and in lists of tasks.
const AutomaticKind = "auto-replace"

// AutomaticOf returns why the controller has created a task on a standing order. It returns nil for any other task.
func AutomaticOf(t *v1alpha1.EtcdMemberTask) *v1alpha1.AutomaticReplacement {
	return ptr.Deref(t.Spec.Config.Replace, v1alpha1.Replace{}).Automatic
}
