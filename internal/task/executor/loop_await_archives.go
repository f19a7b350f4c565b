package executor

import (
	"context"
	"fmt"
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcdmember/kubectl-etcdmember/internal/api/task"
	memberaction "github.com/etcdmember/kubectl-etcdmember/internal/member/action"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/internal/util/plural"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// Users archive the members' data in order to restore afterwards. A restore therefore lets the Archive actions go first, without holding the
// cluster's lock. The cluster is down meanwhile, so the wait is limited.

// archiveTimeout is how long a restore waits for Archive actions.
const archiveTimeout = 2 * time.Minute

// listUnarchived returns the members whose Archive actions are unfinished. It returns nil unless the task is a restore.
func (p *pass) listUnarchived(members []*v1alpha1.EtcdMember) (names []string) {
	for _, m := range members {
		if task.RepairOf(p.t).Type == safety.RepairByRestore && memberaction.AwaitsArchive(m) {
			names = append(names, m.Name)
		}
	}
	return names
}

// mayAwaitArchives reports whether the task is a restore that has not used up its wait for Archive actions.
func (p *pass) mayAwaitArchives() bool {
	c := meta.FindStatusCondition(p.t.Status.Conditions, v1alpha1.ConditionArchived)
	hasTime := c == nil || (c.Status == metav1.ConditionFalse && p.now().Sub(c.LastTransitionTime.Time) < archiveTimeout)
	return task.RepairOf(p.t).Type == safety.RepairByRestore && hasTime
}

// awaitArchives makes a restore wait for the Archive actions of members.
func (p *pass) awaitArchives(ctx context.Context, members []string) error {
	p.setArchived(metav1.ConditionFalse, v1alpha1.TaskReasonArchiving)
	return p.save(ctx, v1alpha1.TaskPending, "", v1alpha1.TaskReasonArchiving,
		fmt.Sprintf("the restore waits at most %.0f minutes for the action Archive of %s", archiveTimeout.Minutes(), plural.Enumerate(members)))
}

// endWaitForArchives records that a restore no longer waits. unarchived lists the members whose actions are still unfinished.
func (p *pass) endWaitForArchives(unarchived []string) {
	st := &p.t.Status
	if len(unarchived) > 0 {
		warning := "the restore continues although the action Archive of " + plural.Enumerate(unarchived) + " has not finished. " +
			"The restore itself keeps the old volumes"
		if !slices.Contains(st.Warnings, warning) {
			st.Warnings = append(st.Warnings[:min(len(st.Warnings), maxWarnings-1)], warning)
		}
	} else if len(st.Warnings) == 0 && meta.IsStatusConditionFalse(st.Conditions, v1alpha1.ConditionArchived) {
		p.setArchived(metav1.ConditionTrue, v1alpha1.TaskReasonSucceeded)
	}
}

func (p *pass) setArchived(status metav1.ConditionStatus, reason string) {
	meta.SetStatusCondition(&p.t.Status.Conditions, metav1.Condition{
		Type: v1alpha1.ConditionArchived, Status: status, Reason: reason, ObservedGeneration: p.t.Generation, LastTransitionTime: metav1.NewTime(p.now()),
	})
}
