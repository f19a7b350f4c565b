package mover

import (
	"context"
	"errors"
	"fmt"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/etcdmember/kubectl-etcdmember/internal/kube/volumes"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// An early copy belongs to a member that is not in progress. The task's status does not list such a copy, so its objects are found by their label.

// earlyCopy has the objects of one member's early copy that are not being deleted.
type earlyCopy struct {
	// copier may be nil.
	copier   *corev1.Pod
	standIns []*corev1.PersistentVolumeClaim
}

// listEarlyCopies returns the task's copies by the name of the member's pod, except the copy for one pod.
func (c *Client) listEarlyCopies(ctx context.Context, t *v1alpha1.EtcdMemberTask, except string) (map[string]earlyCopy, error) {
	ofTask := metav1.ListOptions{LabelSelector: v1alpha1.LabelCopyOf + "=" + string(t.UID)}
	pods, err := c.api.Core.Pods(t.Namespace).List(ctx, ofTask)
	claims, claimsErr := c.api.Core.PersistentVolumeClaims(t.Namespace).List(ctx, ofTask)
	if err := errors.Join(err, claimsErr); err != nil {
		return nil, fmt.Errorf("listing the pods and PVCs of task %s/%s: %w", t.Namespace, t.Name, err)
	}
	all := map[string]earlyCopy{}
	for _, o := range pods.Items {
		if member := o.Annotations[annotationCopyFor]; member != "" && o.DeletionTimestamp == nil {
			all[member] = earlyCopy{copier: &o}
		}
	}
	for _, o := range claims.Items {
		if member := o.Annotations[annotationCopyFor]; member != "" && o.DeletionTimestamp == nil {
			all[member] = earlyCopy{all[member].copier, append(all[member].standIns, &o)}
		}
	}
	delete(all, except)
	return all, nil
}

// ReadEarlyCopies returns the state of the task's copiers by the name of the member's pod, except the copier for one pod.
func (c *Client) ReadEarlyCopies(ctx context.Context, t *v1alpha1.EtcdMemberTask, except string) (map[string]model.Copier, error) {
	copies, err := c.listEarlyCopies(ctx, t, except)
	if err != nil {
		return nil, err
	}
	all := map[string]model.Copier{}
	for member, early := range copies {
		// The caller compares the nodes, so the member counts as present.
		state := copierState(early.copier, model.HeldPod{UID: member})
		if early.copier != nil {
			if _, err := c.addPending(ctx, &state, early.copier); err != nil {
				return nil, err
			}
		}
		all[member] = state
	}
	return all, nil
}

// DiscardEarlyCopies is DiscardCopy for all of the task's copies, except the copy for one pod. It does not wait for the copiers to end.
func (c *Client) DiscardEarlyCopies(ctx context.Context, t *v1alpha1.EtcdMemberTask, except string) error {
	copies, err := c.listEarlyCopies(ctx, t, except)
	for _, early := range copies {
		if pod := early.copier; pod != nil {
			err = errors.Join(err, c.deleteCopier(ctx, pod))
		}
		for _, stand := range early.standIns {
			move := ClaimMove{Name: stand.Annotations[annotationStandsFor], OldVolume: volumes.SucceededVolume(stand)}
			err = errors.Join(err, c.discardVolume(ctx, t, move))
		}
	}
	return err
}

// SteerCopier gives the copier with that UID a turn. Without a turn, or if the request is refused, the copier is deleted.
func (c *Client) SteerCopier(ctx context.Context, t *v1alpha1.EtcdMemberTask, member, uid string, turn model.ReadTurn) error {
	pod := &corev1.Pod{Namespace: t.Namespace, Name: copierName(t, member), UID: types.UID(uid)}
	if turn != "" {
		if isSent, err := c.workers.SendRequest(ctx, pod, string(turn)); isSent || err != nil {
			return err
		}
	}
	return c.deleteCopier(ctx, pod)
}

func (c *Client) deleteCopier(ctx context.Context, pod *corev1.Pod) error {
	err := c.api.Core.Pods(pod.Namespace).Delete(ctx, pod.Name, metav1.DeleteOptions{Preconditions: &metav1.Preconditions{UID: &pod.UID}})
	if err != nil && !apierrors.IsNotFound(err) && !apierrors.IsConflict(err) {
		return fmt.Errorf("deleting pod %s/%s: %w", pod.Namespace, pod.Name, err)
	}
	return nil
}
