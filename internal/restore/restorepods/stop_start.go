package restorepods

import (
	"context"
	"encoding/json"
	"fmt"
	"slices"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/utils/ptr"

	"github.com/etcdmember/kubectl-etcdmember/internal/kube/kubeclient"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/statefulset"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety/history"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// No member may run while a restore reads the final data and replaces the PVCs. Scaling to zero is not enough, because an operator or a GitOps tool
// can scale the StatefulSet up again. The pod template therefore also gets a scheduling gate, which keeps new pods Pending.

const gatesPath = "/spec/template/spec/schedulingGates"

// StopMembers scales a StatefulSet to zero, and adds a scheduling gate so that no member starts after a scale-up. The members' volumes are
// retained first, because the data must survive whatever happens to the PVCs. The pods in later keep running until another call.
func (c *Client) StopMembers(ctx context.Context, cluster *model.Cluster, t *v1alpha1.EtcdMemberTask, setUID string, later []string) error {
	r, err := c.readObjects(ctx, cluster, t)
	if err != nil {
		return err
	}
	if r.set == nil || r.set.SetUID != setUID {
		return fmt.Errorf("stopping the members of %s: StatefulSet %s/%s (UID %s) is gone, or has another UID", cluster.Key.Resource(), t.Namespace, cluster.Key.Name, setUID)
	}
	// Surplus members keep their PVCs, but may have writes that the source lacks. Users delete those PVCs before they scale up again.
	for _, member := range r.all() {
		for _, template := range statefulset.ClaimTemplates(&r.set.Set) {
			if claim := r.claim(model.ClaimName(template.Name, r.podName(member))); claim != nil {
				if err := c.volumes.RetainLeft(ctx, claim); err != nil {
					return err
				}
			}
		}
	}
	// An admission policy keeps the StatefulSet controller from deleting the guarded pods, but sees their list only after a short delay. A missing
	// policy must not prevent the restore, so the error is ignored. The empty members are then still deleted first.
	if guarded := ptr.Deref(t.Status.Workload, v1alpha1.TaskWorkload{}).GuardedPods; len(guarded) > 0 {
		_ = statefulset.AwaitGuard(ctx, c.api.Dynamic, t.Namespace, guarded[0], true)
	}
	// Empty members have nothing to save, and their start scripts often outlive SIGTERM.
	empty := func(member string) bool {
		return t.Status.Restore != nil && history.IsEmpty(restore.DataOf(t.Status.Restore.Data, member))
	}
	if err := c.stopPods(ctx, r, empty, new(int64(1))); err != nil {
		return err
	}
	gates := r.set.Set.Spec.Template.Spec.SchedulingGates
	if !slices.Contains(gates, gate) {
		gates = append(slices.Clone(gates), gate)
	}
	patch := kubeclient.JSONPatch(kubeclient.SameUID(setUID), kubeclient.Op("add", "/spec/replicas", 0), kubeclient.Op("add", gatesPath, gates))
	if err := c.patchSet(ctx, r.set, patch, "stopping the members"); err != nil {
		return err
	}
	stopsNow := func(member string) bool { return !empty(member) && !slices.Contains(later, r.podName(member)) }
	if err := c.stopPods(ctx, r, func(member string) bool { return stopsNow(member) && r.isIdle(member) }, new(int64(idleGraceSeconds))); err != nil {
		return err
	}
	return c.stopPods(ctx, r, func(member string) bool { return stopsNow(member) && !r.isIdle(member) }, nil)
}

// idleGraceSeconds is the grace period of a member without a leader, or whose peers stop at the same time. etcd would wait up to 7 seconds for
// requests, or for a new leader, in vain. Acknowledged writes are in the synced WAL.
const idleGraceSeconds = 2

// isIdle reports whether a member's pod has nothing to finish. The member has not served, or its last writes are given up in a return. The pod
// also has neither a sidecar nor a stop hook.
func (r *objects) isIdle(member string) bool {
	pod, surveyed := r.pod(r.podName(member)), restore.DataOf(ptr.Deref(r.t.Status.Restore, v1alpha1.TaskRestore{}).Data, member)
	m := r.cluster.Member(member)
	serves := m != nil && m.Live.Value.Serves
	if pod == nil || surveyed == nil {
		return false
	}
	if hasServed := serves || restore.IsTrue(surveyed.Served); hasServed && !r.isReturn() {
		return false
	}
	hasSidecar := len(pod.Spec.Containers) != 1 || slices.ContainsFunc(pod.Spec.InitContainers, func(c corev1.Container) bool { return c.RestartPolicy != nil })
	return !hasSidecar && ptr.Deref(pod.Spec.Containers[0].Lifecycle, corev1.Lifecycle{}).PreStop == nil
}

// stopPods deletes the chosen members' pods. Under podManagementPolicy OrderedReady, the StatefulSet controller would wait until the other
// pods are ready.
func (c *Client) stopPods(ctx context.Context, r *objects, chosen func(member string) bool, grace *int64) error {
	for _, member := range r.all() {
		pod := r.pod(r.podName(member))
		if pod == nil || pod.DeletionTimestamp != nil || !chosen(member) {
			continue
		}
		err := c.api.Core.Pods(pod.Namespace).Delete(ctx, pod.Name, metav1.DeleteOptions{GracePeriodSeconds: grace, Preconditions: &metav1.Preconditions{UID: &pod.UID}})
		// A conflict means that the pod has another UID, so the intended pod is already gone.
		if err != nil && !apierrors.IsNotFound(err) && !apierrors.IsConflict(err) {
			return fmt.Errorf("stopping pod %s/%s: %w", pod.Namespace, pod.Name, err)
		}
	}
	return nil
}

// StartMembers undoes StopMembers. At zero replicas, the template with the gate has become the StatefulSet's current revision, from which a
// rolling update creates some pods. So the gate is removed first, and the replicas are set after the controller has dropped that revision.
func (c *Client) StartMembers(ctx context.Context, cluster *model.Cluster, setUID string, replicas int) error {
	const what = "starting the members"
	var set *statefulset.Manifest
	wasGated := false
	_, err := kubeclient.Settle(ctx, func() (done bool, err error) {
		if set, err = c.sets.ReadSet(ctx, cluster.Key.Namespace, cluster.Key.Name); err != nil {
			return false, err
		}
		if set == nil || set.SetUID != setUID {
			return false, fmt.Errorf("%s of %s: StatefulSet %s/%s (UID %s) is gone, or has another UID", what, cluster.Key.Resource(), cluster.Key.Namespace, cluster.Key.Name, setUID)
		}
		operations := []kubeclient.Operation{kubeclient.SameUID(setUID), kubeclient.Op("add", "/spec/replicas", 0)}
		switch gates := set.Set.Spec.Template.Spec.SchedulingGates; {
		case slices.Contains(gates, gate):
			wasGated, operations = true, append(operations, removeGate(gates))
		case isTemplateCurrent(&set.Set):
			return true, nil
		case ptr.Deref(set.Set.Spec.Replicas, 1) == 0:
			// The gate is removed. Wait until the StatefulSet controller has dropped the revision with the gate.
			return false, nil
		case !wasGated: // Do not scale in, because the members may already be serving.
			return true, nil
		}
		// Remove the gate, or undo a scale-up that another tool has made since this call removed the gate.
		return false, c.patchSet(ctx, set, kubeclient.JSONPatch(operations...), what)
	})
	if err == nil {
		err = c.patchSet(ctx, set, kubeclient.JSONPatch(kubeclient.SameUID(setUID), kubeclient.Op("add", "/spec/replicas", replicas)), what)
	}
	if err != nil {
		return err
	}
	// Give up the field ownership, which would make the owner's next server-side apply conflict.
	return c.sets.DisownReplicas(ctx, cluster.Key.Namespace, cluster.Key.Name)
}

// AddPartition makes a deleted pod come back with the current template, whatever its ordinal is. RemoveWorkers undoes the
// change. A refused request is ignored, because the pod of the highest outdated ordinal gets that template anyway.
func (c *Client) AddPartition(ctx context.Context, cluster *model.Cluster, setUID string) error {
	set, err := c.sets.ReadSet(ctx, cluster.Key.Namespace, cluster.Key.Name)
	if err != nil || set == nil || set.SetUID != setUID {
		return err
	}
	if err := c.sets.AddPartition(ctx, &set.Set); !kubeclient.IsRefusal(err) {
		return err
	}
	return nil
}

// MarkUnfinished records on the StatefulSet which task has not finished its restore. An empty name removes the record. A refused request is ignored,
// so that the task can still end.
func (c *Client) MarkUnfinished(ctx context.Context, cluster *model.Cluster, task string) error {
	var value *string
	if task != "" {
		value = &task
	}
	patch, err := json.Marshal(map[string]any{"metadata": map[string]any{"annotations": map[string]any{v1alpha1.AnnotationUnfinishedRestore: value}}})
	if err == nil {
		_, err = c.api.Dynamic.Resource(statefulset.Resource).Namespace(cluster.Key.Namespace).
			Patch(ctx, cluster.Key.Name, types.MergePatchType, patch, kubeclient.PatchOptions())
	}
	if err != nil && !kubeclient.IsRefusal(err) && !apierrors.IsNotFound(err) {
		return fmt.Errorf("annotating StatefulSet %s/%s: %w", cluster.Key.Namespace, cluster.Key.Name, err)
	}
	return nil
}

// removeGate returns the operation that removes the task's gate, and keeps any gates of the user.
func removeGate(gates []corev1.PodSchedulingGate) kubeclient.Operation {
	if len(gates) == 1 {
		return kubeclient.Operation{Op: "remove", Path: gatesPath}
	}
	return kubeclient.Op("replace", gatesPath, slices.DeleteFunc(slices.Clone(gates), func(g corev1.PodSchedulingGate) bool { return g == gate }))
}

// isTemplateCurrent reports whether the StatefulSet controller creates all pods from the current template, and none from an earlier
// revision.
func isTemplateCurrent(set *appsv1.StatefulSet) bool {
	updated := set.Status.ObservedGeneration >= set.Generation && set.Status.CurrentRevision == set.Status.UpdateRevision
	// A new StatefulSet has no earlier revision. Under OnDelete, the controller always creates pods from the latest template.
	return updated || set.Status.CurrentRevision == "" || set.Spec.UpdateStrategy.Type == appsv1.OnDeleteStatefulSetStrategyType
}

func (c *Client) patchSet(ctx context.Context, set *statefulset.Manifest, patch []byte, what string) error {
	namespace, name := set.Object.GetNamespace(), set.Object.GetName()
	if _, err := c.api.Dynamic.Resource(statefulset.Resource).Namespace(namespace).Patch(ctx, name, types.JSONPatchType, patch, kubeclient.PatchOptions()); err != nil {
		return fmt.Errorf("%s of StatefulSet %s/%s (UID %s): %w", what, namespace, name, set.SetUID, err)
	}
	return nil
}
