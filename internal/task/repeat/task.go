// Package repeat decides whether a command repeats a request that is still being carried out, as a CI job does after it was cancelled. Such a
// command follows the earlier request. The package does no I/O.
package repeat

import (
	"cmp"
	"slices"

	"k8s.io/apimachinery/pkg/api/equality"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"

	"github.com/etcdmember/kubectl-etcdmember/internal/api/task"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// MayFollow reports whether a stored task works towards its result without the command that has created the task.
func MayFollow(t *v1alpha1.EtcdMemberTask) bool {
	isEnding := t.Spec.Desired == v1alpha1.DesiredAborted || t.DeletionTimestamp != nil || t.Status.GaveUpAt != nil
	isUnconfirmed := t.Spec.Config.Restore != nil && !task.OnlyVerifies(t.Spec.Config) && !isTrue(t.Spec.Finish)
	return !isEnding && !isUnconfirmed && t.Status.Phase != v1alpha1.TaskRejected
}

// IsSameTask reports whether two tasks of one cluster have the same members and settings. The time by which a task must start does not count.
func IsSameTask(requested, stored *v1alpha1.EtcdMemberTask) bool {
	a, b := &requested.Spec, &stored.Spec
	typ, _ := task.TypeOf(a.Config)
	deadline := metav1.Duration{Duration: v1alpha1.DefaultProgressDeadline}
	// 'rollout finish' changes the spec, and so raises the generation. A restore is always confirmed in that way.
	isConfirmedLater := isTrue(b.Finish) && (stored.Generation > 1 || typ == task.Restore)
	switch {
	case !typ.Has(task.WholeCluster) && !slices.Equal(sortedNames(a.Members), sortedNames(b.Members)):
	case isTrue(a.AllowDowntime) != isTrue(b.AllowDowntime), isTrue(a.CompareFirst) != isTrue(b.CompareFirst):
	case !isSameSoak(a.Config, b.Config):
	case isTrue(a.Finish) != isTrue(b.Finish) && !isConfirmedLater:
	case ptr.Deref(a.ProgressDeadline, deadline) != ptr.Deref(b.ProgressDeadline, deadline):
	default:
		x, y := withDefaults(a.Config), withDefaults(b.Config)
		// The default of compactAfter depends on an alarm, which the task disarms after the last member.
		if done := task.ProgressOf(stored); compacts(x) && compacts(y) && done.Done+done.Skipped == done.Members {
			x.Defragment.CompactAfter = y.Defragment.CompactAfter
		}
		if x.Restore != nil && y.Restore != nil && HasSameAge(requested, stored) {
			x.Restore.Before = y.Restore.Before
		}
		return equality.Semantic.DeepEqual(x, y)
	}
	return false
}

// HasSameAge reports whether two restores were requested with the same --from and --before. An age gives another time in each run.
func HasSameAge(requested, stored *v1alpha1.EtcdMemberTask) bool {
	typed := requested.Annotations[v1alpha1.AnnotationSnapshotBefore]
	return typed != "" && typed == stored.Annotations[v1alpha1.AnnotationSnapshotBefore]
}

// isSameSoak also accepts a request without a soak for the default that earlier releases have stored.
func isSameSoak(requested, stored v1alpha1.TaskConfig) bool {
	a, b := task.Soak(requested), task.Soak(stored)
	return ptr.Equal(a, b) || (a == nil && *b == v1alpha1.DefaultSoak)
}

func compacts(c v1alpha1.TaskConfig) bool {
	return c.Defragment != nil && c.Defragment.CompactAfter != nil
}

func isTrue(flag *bool) bool { return ptr.Deref(flag, false) }

func sortedNames(members []v1alpha1.TaskMember) (names []string) {
	for _, m := range members {
		names = append(names, m.Name)
	}
	slices.Sort(names)
	return names
}

// withDefaults returns a copy of a configuration in which equal requests have one spelling. It drops the soak, and the fields that only
// depend on the permissions of the task's author.
func withDefaults(config v1alpha1.TaskConfig) v1alpha1.TaskConfig {
	c := *config.DeepCopy()
	dropFalse := func(flags ...**bool) {
		for _, flag := range flags {
			if !isTrue(*flag) {
				*flag = nil
			}
		}
	}
	switch {
	case c.RollPods != nil:
		c.RollPods.Soak = nil
	case c.RollVolumes != nil:
		r := c.RollVolumes
		r.Soak, r.Archive = nil, cmp.Or(r.Archive, &v1alpha1.Archive{Mode: v1alpha1.ArchiveRetainVolume})
		dropFalse(&r.Renew)
	case c.Upgrade != nil:
		c.Upgrade.Soak, c.Upgrade.SameRepository = nil, nil
		slices.Sort(c.Upgrade.RemoveFlags)
	case c.Replace != nil:
		c.Replace.Soak = nil
		dropFalse(&c.Replace.Fenced, &c.Replace.AllowDataLoss)
	case c.Defragment != nil:
		c.Defragment.MinimumFreePercent = new(ptr.Deref(c.Defragment.MinimumFreePercent, v1alpha1.DefaultMinimumFreePercent))
		dropFalse(&c.Defragment.Disarm)
	case c.Restore != nil:
		r := c.Restore
		r.ReadOlderArchives, r.ScheduledClaim = nil, nil
		slices.Sort(r.Fenced)
		dropFalse(&r.CompareBackup, &r.VerifyOnly, &r.Rehearse, &r.AllowDataLoss, &r.NewCluster)
	}
	return c
}
