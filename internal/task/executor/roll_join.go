package executor

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"

	"github.com/etcdmember/kubectl-etcdmember/internal/kube/kubeclient"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/mover"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/step"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/view"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// joiner prepares empty volumes for a member that rejoins the cluster. The methods of copier hold the member and swap the volumes.
type joiner interface {
	StartLocator(ctx context.Context, t *v1alpha1.EtcdMemberTask, pod, node string) error
	ProvisionVolumes(ctx context.Context, t *v1alpha1.EtcdMemberTask, m mover.Move) error
	PrepareVolumes(ctx context.Context, t *v1alpha1.EtcdMemberTask, m mover.Move, job model.JoinJob) error
}

// beginWithJoin is like beginMember, but also records how the member rejoins.
func (e *rollEngine) beginWithJoin(to *memberStatus, from *view.Member, now *metav1.Time) {
	beginMember(to, from, now)
	e.recordTrialOfPod(to, from)
	switch e.view.Storage.Join {
	case view.JoinByTask:
		to.Join = &v1alpha1.TaskJoin{PeerURLs: from.Join.PeerURLs}
	case view.JoinByKeeper:
		to.Join = &v1alpha1.TaskJoin{}
	}
}

// locateData starts a locator. It first checks for etcd's root role, which the later steps of a join require (safety rule 13).
func (e *rollEngine) locateData(ctx context.Context, step step.Step) error {
	if err := e.membership.checkRoot(ctx, e.c, e.view.Membership.Leader); err != nil {
		return err
	}
	pod := ptr.Deref(podState(e.c, step.Argument), model.Pod{}) // Without a pod, the locator can run on any node.
	err := e.joiner.StartLocator(ctx, e.t, podOf(e.c, step.Argument), pod.Node)
	if tester := e.observedCopy().Copier; kubeclient.IsRefusal(err) && tester.NeedsLayout {
		// The pod may use the quota that the locator needs. If this fails, the next attempt tries again.
		_ = e.copier.SteerCopier(ctx, e.t, podOf(e.c, step.Member), tester.UID, "")
	}
	return err
}

// provisionVolumes only saves time. The step PrepareVolumes does what is left, and reports a lasting error.
func (e *rollEngine) provisionVolumes(ctx context.Context, chosen step.Step) error {
	if err := e.joiner.ProvisionVolumes(ctx, e.t, e.move(chosen)); err != nil {
		e.event(e.t, false, string(chosen.Name), fmt.Sprintf("the volumes of %s are created later: %v", chosen.Member, err))
	}
	return ctx.Err()
}

// recordLayout records the member's directories, and the owner of the files that were found on the volumes of the member step.Argument.
func (e *rollEngine) recordLayout(step step.Step, _ time.Time) {
	l, _ := e.view.Layout(step.Member, step.Argument) // This step is chosen only if the directories are known.
	to := memberBeingMoved(e.t).Join
	to.DataDir, to.WALDir, to.User, to.Group = l.Data, l.WAL, int64(l.UID), int64(l.GID)
	to.IDFile = l.IDFile
	if warning := safety.WarnOfOtherFiles(l.OtherFiles); warning != "" && !slices.Contains(e.t.Status.Warnings, warning) {
		e.t.Status.Warnings = append(e.t.Status.Warnings[:min(len(e.t.Status.Warnings), maxWarnings-1)], warning)
	}
}

func (e *rollEngine) prepareVolumes(ctx context.Context, chosen step.Step) error {
	j := memberBeingMoved(e.t).Join
	layout := model.DataLayout{Data: j.DataDir, WAL: j.WALDir, IDFile: j.IDFile, UID: int(j.User), GID: int(j.Group)}
	job := model.JoinJob{Layout: layout, ClusterID: string(e.t.Status.ClusterID), MemberID: chosen.UID}
	return e.joiner.PrepareVolumes(ctx, e.t, e.move(step.Step{Member: chosen.Member}), job)
}

// recordGuardedPods lists the other members' pods. The admission policy reads them from the task's status.
func (e *rollEngine) recordGuardedPods(step step.Step, _ time.Time) {
	j := memberBeingMoved(e.t).Join
	j.GuardedPods = nil
	for _, m := range e.view.Members {
		if m.Wanted && m.Name != step.Member {
			j.GuardedPods = append(j.GuardedPods, podOf(e.c, m.Name))
		}
	}
}

func (e *rollEngine) confirmEvictionsDenied(ctx context.Context, step step.Step) error {
	for _, m := range e.view.Members {
		if m.Wanted && m.Name != step.Member && m.Pod.Exists && !m.Pod.Terminating {
			return e.pods.ConfirmEvictionsDenied(ctx, e.t.Namespace, podOf(e.c, m.Name), m.Pod.UID)
		}
	}
	return errors.New("no other member has a pod")
}

// recordReplacedClaims records the PVCs that a join is about to delete. The StatefulSet may have created them after the task began with
// this member.
func (e *rollEngine) recordReplacedClaims() {
	record := memberBeingMoved(e.t)
	i := slices.IndexFunc(e.view.Members, func(m view.Member) bool { return m.Name == record.Name })
	for _, claim := range e.view.Members[i].Claims {
		for k := range record.Claims {
			if to := &record.Claims[k]; record.Join != nil && to.Name == claim.Name && claim.Volume != to.NewVolume {
				to.OldUID, to.OldVolume = v1alpha1.UID(claim.UID), claim.Volume
			}
		}
	}
}

// isLeftHeld reports whether a task may have left a member held, because there is no volume on which the member can safely start.
func isLeftHeld(t *v1alpha1.EtcdMemberTask) bool {
	return t.Status.Reason != v1alpha1.TaskReasonNamespaceDeleted &&
		(len(t.Status.Left) > 0 || slices.ContainsFunc(t.Status.Steps, func(s v1alpha1.TaskStep) bool { return s.Name == string(step.LeaveHeld) }))
}

// listedCluster returns the cluster without the other members that a replacement leaves broken, because they are unlisted or down. Each of these
// members needs a separate task.
func (e *rollEngine) listedCluster() *model.Cluster {
	if !e.view.Membership.Known || e.view.Task.Type != view.Replace {
		return e.c
	}
	c := *e.c
	c.Members = slices.DeleteFunc(slices.Clone(c.Members), func(m model.Member) bool {
		return slices.ContainsFunc(e.view.Members, func(v view.Member) bool {
			isDown := v.Listed == view.NotListed || (!v.Answers && !v.Pod.Ready)
			return v.Name == m.Name && !v.Task && isDown
		})
	})
	return &c
}
