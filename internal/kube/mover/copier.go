package mover

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/utils/ptr"

	"github.com/etcdmember/kubectl-etcdmember/internal/etcd"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/kubeclient"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/volumes"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/worker"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

const (
	copyContainer = "copy"
	// annotationCopyNode is the node on which a copier must run.
	annotationCopyNode = "etcdmember.github.io/copy-node"
	// annotationCopyFor names the member's pod on the copier and the temporary PVCs of an early copy. annotationStandsFor names the member's PVC.
	annotationCopyFor, annotationStandsFor = "etcdmember.github.io/copy-for", "etcdmember.github.io/stands-for"
	// flagRunning makes a copier wait until etcd has locked the database.
	flagRunning = "--running"
	// flagEarly makes a copier begin with model.TurnCache.
	flagEarly = "--early"
)

// StartCopy creates the PVCs of the new volumes, and the copier, which is the pod that copies the data on the member's node. A stale copier
// is replaced.
//
// If one of the member's PVCs cannot be mounted by a second pod, this copier only tests the new volumes. FinishCopy then replaces the
// copier with one that copies all data.
func (c *Client) StartCopy(ctx context.Context, t *v1alpha1.EtcdMemberTask, m Move) error {
	state, err := c.ReadCopy(ctx, t, m)
	if err != nil || (state.Copier.UID != "" && !state.Copier.Stale) {
		return err
	}
	if err := c.volumes.MayRebind(ctx, t.Namespace); err != nil {
		return err
	}
	sources, err := c.copySources(ctx, t, m)
	if err != nil {
		return err
	}
	set, origins, err := c.moveOrigins(ctx, t, m)
	if err != nil {
		return err
	}
	for i, move := range m.Claims {
		stand := volumes.NewStandIn(set, origins[i], copyMeta(t, volumes.CopyStandIn(t, move.Name)))
		if m.IsEarly {
			stand.Annotations[annotationCopyFor], stand.Annotations[annotationStandsFor] = m.Pod, move.Name
		}
		if err := c.volumes.CreateStandIn(ctx, stand, state.Pod.Node); err != nil {
			return err
		}
	}
	if _, err := c.recordDeniedRead(ctx, t, m); err != nil {
		return err
	}
	onlyTry, err := c.detectSingleMount(ctx, t.Namespace, state)
	if err != nil {
		return err
	}
	member, err := c.api.FindPod(ctx, t.Namespace, m.Pod)
	if err != nil {
		return err
	}
	// Pods cannot see each other's file locks in sandboxes and on some network file systems. On such a file system, the user declares the
	// data directory.
	declared := strings.Contains(set.Annotations[v1alpha1.AnnotationEtcdFlags], "data-dir")
	unlocked := member != nil && (!isEtcdReady(member) || member.Spec.RuntimeClassName != nil || declared)
	return c.replaceCopier(ctx, t, m, copyJob{sources: sources, node: state.Pod.Node, testOnly: onlyTry, crashed: unlocked, isEarly: m.IsEarly})
}

func isEtcdReady(pod *corev1.Pod) bool {
	runs := etcd.ContainerIn(&pod.Spec)
	return runs != nil && slices.ContainsFunc(pod.Status.ContainerStatuses, func(s corev1.ContainerStatus) bool { return s.Name == runs.Name && s.Ready })
}

// FinishCopy requests the last pass of the copy, with the UID of the member's pod as the token. That pod must be held and must have
// terminated. If the copier is missing, is stale or cannot receive the request, a new copier runs only the last pass.
func (c *Client) FinishCopy(ctx context.Context, t *v1alpha1.EtcdMemberTask, m Move) error {
	member, copier, err := c.findCopyPods(ctx, t, m)
	if err == nil {
		err = checkStopped(t, m, member)
	}
	if err != nil {
		return fmt.Errorf("requesting the last pass of the copy: %w", err)
	}
	if state := copierState(copier, member); copier != nil && !state.Stale {
		if state.Requested == member.UID {
			return nil
		}
		if canReceiveRequest(copier) {
			if isSent, err := c.workers.SendRequest(ctx, copier, member.UID); isSent || err != nil {
				return err
			}
		}
	}
	if copier == nil {
		if records, err := c.volumes.ReadClaimRecords(ctx, t); err != nil || m.copiedAfter(records) == member.UID {
			return err // BindVolumes has removed the copier that completed the last pass.
		}
	}
	sources, err := c.copySources(ctx, t, m)
	if err != nil {
		return err
	}
	denied, err := c.recordDeniedRead(ctx, t, m)
	if err != nil {
		return err
	}
	return c.replaceCopier(ctx, t, m, copyJob{sources: sources, node: member.Node, token: member.UID, writableClaims: denied})
}

// copySources reads the member's PVCs, which must still be the PVCs from before the move.
func (c *Client) copySources(ctx context.Context, t *v1alpha1.EtcdMemberTask, m Move) ([]*corev1.PersistentVolumeClaim, error) {
	if len(m.Claims) == 0 {
		return nil, fmt.Errorf("copying the volumes of pod %s/%s: no PVC is specified", t.Namespace, m.Pod)
	}
	var sources []*corev1.PersistentVolumeClaim
	for _, move := range m.Claims {
		claim, err := c.volumes.ClaimWithUID(ctx, t.Namespace, move.Name, move.UID)
		switch {
		case err != nil:
			return nil, err
		case claim == nil || claim.DeletionTimestamp != nil:
			err = fmt.Errorf("the PVC with UID %s is gone or is being deleted", move.UID)
		case claim.Status.Phase != corev1.ClaimBound:
			err = errors.New("the PVC is not bound to a volume")
		case ptr.Deref(claim.Spec.VolumeMode, "") == corev1.PersistentVolumeBlock:
			err = errors.New("the volume is a block device, and only files can be copied")
		}
		if err != nil {
			return nil, fmt.Errorf("copying PVC %s/%s: %w", t.Namespace, move.Name, err)
		}
		sources = append(sources, claim)
	}
	return sources, nil
}

// detectSingleMount reports whether a second pod cannot mount the member's PVCs. If the copier failed to mount them, detectSingleMount records the
// failure on a temporary PVC, because the copier is about to be replaced.
func (c *Client) detectSingleMount(ctx context.Context, namespace string, state *model.Copy) (bool, error) {
	i := slices.IndexFunc(state.Claims, func(c model.CopiedClaim) bool { return c.Claim.Exclusive })
	if i < 0 || !state.Copier.IsMountRefused {
		return i >= 0, nil
	}
	name, patch := state.Claims[i].StandIn.Name, fmt.Appendf(nil, `{"metadata":{"annotations":{%q:"true"}}}`, worker.AnnotationSingleMount)
	if _, err := c.api.Core.PersistentVolumeClaims(namespace).Patch(ctx, name, types.MergePatchType, patch, kubeclient.PatchOptions()); err != nil {
		return false, fmt.Errorf("recording a failed mount on PVC %s/%s: %w", namespace, name, err)
	}
	return true, nil
}

func hasFlag(pod *corev1.Pod, flag string) bool {
	return slices.ContainsFunc(pod.Spec.Containers, func(c corev1.Container) bool { return slices.Contains(c.Args, flag) })
}

// copyJob describes the work of a copier. If token is set, the copier runs only the last pass. If onlyTry is set, the copier mounts only
// the new volumes.
type copyJob struct {
	sources           []*corev1.PersistentVolumeClaim
	node, token       string
	testOnly, isEarly bool
	// crashed means that the database does not have to be locked, because the member's etcd is not ready or the lock is not visible to the
	// copier.
	crashed bool
	// writableClaims makes the old volumes read-only in the container only, so that the kubelet relabels them. The member must have stopped.
	writableClaims bool
}

// replaceCopier deletes the current copier, and creates a new copier once the old one is gone.
func (c *Client) replaceCopier(ctx context.Context, t *v1alpha1.EtcdMemberTask, m Move, job copyJob) error {
	w, err := c.workers.BuilderFor(ctx, t)
	if err != nil {
		return err
	}
	// Prefer the image that the controller is configured with, because the members' agent may be too old to support copying.
	agent := cmp.Or(c.agentImage, w.AgentImage())
	if agent == "" {
		return fmt.Errorf("copying the volumes of pod %s/%s: %w", t.Namespace, m.Pod, kubeclient.ErrNoAgentImage)
	}
	if gone, err := c.removeCopier(ctx, t, m, ""); !gone {
		return err
	}
	return c.workers.Create(ctx, w, copierPod(w, agent, t, m.Pod, job))
}

func copierPod(w worker.Builder, agent string, t *v1alpha1.EtcdMemberTask, member string, job copyJob) *corev1.Pod {
	pod := w.AgentPod(copyMeta(t, copierName(t, member)), copyContainer, agent, "copy", "--id="+string(t.UID))
	pod.Spec.RestartPolicy = corev1.RestartPolicyOnFailure
	own, node, token, onlyTry := &pod.Spec.Containers[0], job.node, job.token, job.testOnly
	for i, claim := range job.sources {
		source := worker.ClaimSource(claim.Name)
		// Make the PVC source read-only, so that the kubelet changes neither the owners nor the SELinux labels of the member's files.
		source.PersistentVolumeClaim.ReadOnly = !job.writableClaims
		if onlyTry {
			source = corev1.VolumeSource{EmptyDir: &corev1.EmptyDirVolumeSource{}}
		}
		from, to := worker.OldDir+"/"+claim.Name, worker.NewDir+"/"+claim.Name
		worker.AddVolume(pod, fmt.Sprint(oldVolumePrefix, i), from, true, source)
		worker.AddVolume(pod, fmt.Sprintf("new-%d", i), to, false, worker.ClaimSource(volumes.CopyStandIn(t, claim.Name)))
		own.Args = append(own.Args, from+"="+to)
	}
	if job.isEarly {
		pod.Annotations[annotationCopyFor] = member
	}
	worker.EnsureFSGroup(pod)
	if node != "" {
		worker.RunOn(pod, node)
		pod.Annotations[annotationCopyNode] = node
		switch {
		case onlyTry:
		case token != "", job.crashed:
			own.Args = append(own.Args, "--crashed")
		default:
			own.Args = append(own.Args, flagRunning)
		}
	} else {
		own.Args = append(own.Args, "--rate=0") // No rate limit, because no member uses the volume.
	}
	if token != "" {
		own.Args, pod.Annotations[v1alpha1.AnnotationLastPass] = append(own.Args, "--last-pass="+token), token
		return pod
	}
	worker.PreemptNone(pod)
	worker.AddReadinessProbe(pod)
	if !onlyTry {
		own.Args = append(own.Args, "--request="+worker.AddRequestVolume(pod))
	}
	if job.isEarly && !onlyTry {
		own.Args = append(own.Args, flagEarly)
	}
	return pod
}

// removeCopier deletes the copier, and reports whether the pod is gone. Until then, the copier may write to the new volumes. completed is
// the UID of a copier that will never write again. Such a copier is deleted without a grace period, so that the member does not have to
// wait for the kubelet.
func (c *Client) removeCopier(ctx context.Context, t *v1alpha1.EtcdMemberTask, m Move, completed string) (bool, error) {
	return kubeclient.Settle(ctx, func() (bool, error) {
		pod, err := c.api.FindPod(ctx, t.Namespace, copierName(t, m.Pod))
		if err != nil || pod == nil {
			return err == nil, err
		}
		options := metav1.DeleteOptions{Preconditions: &metav1.Preconditions{UID: &pod.UID}}
		if string(pod.UID) == completed {
			options.GracePeriodSeconds = new(int64)
		} else if pod.DeletionTimestamp != nil {
			return false, nil
		}
		if err := c.api.Core.Pods(t.Namespace).Delete(ctx, pod.Name, options); err != nil && !apierrors.IsNotFound(err) {
			return false, fmt.Errorf("deleting pod %s/%s: %w", t.Namespace, pod.Name, err)
		}
		return string(pod.UID) == completed, nil
	})
}
