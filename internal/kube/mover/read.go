package mover

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"

	"github.com/etcdmember/kubectl-etcdmember/internal/kube/kubeclient"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/volumes"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/worker"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/step"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// logTimeout is the timeout for reading the progress from a copier's log.
const logTimeout = 2 * time.Second

// attacherFinalizer is the prefix of the finalizer that a CSI driver's external-attacher puts on each attached volume. Reading the
// finalizer needs no permission for CSIDrivers or VolumeAttachments.
const attacherFinalizer = "external-attacher/"

// findCopyPods reads the member's pod and the copier.
func (c *Client) findCopyPods(ctx context.Context, t *v1alpha1.EtcdMemberTask, m Move) (member model.HeldPod, copier *corev1.Pod, err error) {
	pod, err := c.api.FindPod(ctx, t.Namespace, m.Pod)
	if err == nil {
		copier, err = c.api.FindPod(ctx, t.Namespace, copierName(t, m.Pod))
	}
	return heldPod(t, pod), copier, err
}

// ReadCopy reads the state of a move. Only the names of the pod and the PVCs must be set in m.
func (c *Client) ReadCopy(ctx context.Context, t *v1alpha1.EtcdMemberTask, m Move) (*model.Copy, error) {
	member, copier, err := c.findCopyPods(ctx, t, m)
	if err != nil {
		return nil, err
	}
	state := &model.Copy{Pod: member, Copier: c.readCopier(ctx, copier, member)}
	var shared string
	for _, move := range m.Claims {
		own, _, err := c.readBoundClaim(ctx, t.Namespace, move.Name)
		stand, object, standErr := c.readBoundClaim(ctx, t.Namespace, volumes.CopyStandIn(t, move.Name))
		if err := errors.Join(err, standErr); err != nil {
			return nil, err
		}
		mountFailed := object != nil && object.Annotations[worker.AnnotationSingleMount] != ""
		own.Exclusive = own.Exclusive || mountFailed || needsWritableClaims(copier)
		if shared == "" && !member.Held {
			if shared, err = c.volumes.SharedByStandIn(ctx, object); err != nil {
				return nil, err
			}
		}
		state.Claims = append(state.Claims, model.CopiedClaim{Claim: own, StandIn: stand})
	}
	records, err := c.volumes.ReadClaimRecords(ctx, t)
	if err != nil {
		return nil, err
	}
	state.Guarded = slices.ContainsFunc(m.Claims, func(move ClaimMove) bool { _, held := records[move.Name]; return held })
	if state.Guarded {
		if state.GuardConfirmed, err = c.isGuardInEffect(ctx, t, m, records); err != nil {
			return nil, err
		}
	}
	switch s := &state.Copier; {
	case copier == nil:
		s.Completed = m.copiedAfter(records)
	default:
		isRefused, err := c.addPending(ctx, s, copier)
		if err != nil {
			return nil, err
		}
		if isRefused {
			for i := range state.Claims {
				state.Claims[i].Claim.Exclusive = true
			}
		}
	}
	if o := (safety.Volume{Member: m.Pod, Shared: shared}).Check(); o != nil {
		state.Copier = model.Copier{UID: state.Copier.UID, Failures: 1, Failure: o.Message, Final: true}
	}
	return state, nil
}

// addPending adds why a copier has not started. isRefused is true if the storage driver refuses a second mount, which makes the copier stale.
func (c *Client) addPending(ctx context.Context, s *model.Copier, copier *corev1.Pod) (isRefused bool, err error) {
	switch {
	case s.Pending != "":
		s.Start = c.workers.ReadPending(ctx, copier, nil).PodStart
	case !s.Stale && !worker.Mounted(copier):
		warnings, err := c.api.Warnings(ctx, copier.Namespace)
		if err != nil {
			return false, err
		}
		pending := c.workers.ReadPending(ctx, copier, warnings)
		s.Pending, s.Start, s.IsMountRefused = pending.Message, pending.PodStart, pending.IsMountRefused
		s.Stale = canReceiveRequest(copier) && pending.IsMountRefused
		return s.Stale, nil
	}
	return false, nil
}

func (c *Client) readBoundClaim(ctx context.Context, namespace, name string) (model.BoundClaim, *corev1.PersistentVolumeClaim, error) {
	b := model.BoundClaim{Name: name}
	claim, err := c.api.FindClaim(ctx, namespace, name)
	if claim == nil {
		return b, nil, err
	}
	b.UID, b.Volume, b.Deleting = string(claim.UID), claim.Spec.VolumeName, claim.DeletionTimestamp != nil
	pv, err := c.api.FindVolume(ctx, b.Volume)
	b.Exclusive = worker.Exclusive(claim, pv) != ""
	if pv != nil {
		b.Bound = claim.Status.Phase == corev1.ClaimBound && pv.Spec.ClaimRef != nil && pv.Spec.ClaimRef.UID == claim.UID
		b.ReclaimPolicy = string(pv.Spec.PersistentVolumeReclaimPolicy)
		b.Attached = slices.ContainsFunc(pv.Finalizers, func(f string) bool { return strings.HasPrefix(f, attacherFinalizer) })
	}
	return b, claim, err
}

// heldPod returns the state of a member's pod. The phase decides whether the pod has terminated, because a force-deleted pod looks gone
// while its containers are still running.
func heldPod(t *v1alpha1.EtcdMemberTask, pod *corev1.Pod) model.HeldPod {
	if pod == nil {
		return model.HeldPod{}
	}
	placeholder := pod.Labels[v1alpha1.LabelCopyOf] == string(t.UID) && slices.Contains(pod.Spec.SchedulingGates, holdGate)
	neverRuns := pod.DeletionTimestamp != nil && pod.Spec.NodeName == "" // The scheduler ignores a terminating pod.
	return model.HeldPod{
		UID: string(pod.UID), Node: pod.Spec.NodeName, Held: slices.Contains(pod.Finalizers, v1alpha1.FinalizerHold), Placeholder: placeholder,
		Deleting: pod.DeletionTimestamp != nil, Ended: placeholder || kubeclient.PodFinished(pod) || neverRuns,
	}
}

// copierState derives the state of a copier from the pod's status.
func copierState(pod *corev1.Pod, member model.HeldPod) model.Copier {
	if pod == nil {
		return model.Copier{}
	}
	own := worker.StateOf(pod)
	s := model.Copier{
		HelperPod: own.HelperPod, UID: string(pod.UID), InSync: own.Ready,
		Requested: requestedToken(pod), Turn: turnOf(pod), NeedsLayout: needsLayout(pod), Started: own.Running || own.Ended,
		Pending: own.Waiting,
	}
	s.Node = cmp.Or(s.Node, pod.Annotations[annotationCopyNode])
	if ended := own.LastExit; ended != nil {
		var result model.CopyResult
		_ = json.Unmarshal([]byte(ended.Message), &result) // After a crash, the message is the end of the log.
		if own.Done && result.Token != "" {
			s.Completed, s.Result = result.Token, result
		} else {
			s.Failures, s.Final = max(s.Failures, 1), result.Final
			s.Failure = cmp.Or(result.Err, fmt.Sprintf("%s, exit code %d: %s", ended.Reason, ended.ExitCode, worker.LastWords(ended.Message)))
			s.Result.NoRoom = result.NoRoom
		}
	}
	if own.CannotStart != "" {
		s.Failures, s.Failure, s.Final = max(s.Failures, 1), own.CannotStart, true
	}
	evicted := kubeclient.PodFinished(pod) && s.Completed == ""
	if evicted {
		s.Failures, s.Failure = max(s.Failures, 1), cmp.Or(pod.Status.Message, s.Failure, pod.Status.Reason)
	}
	if isAwaitingLearnerID(pod) {
		s.Completed = model.JoinTestToken
	}
	if isJoinPod(pod) {
		member = model.HeldPod{UID: s.Requested} // A join depends on neither the member's pod nor its node.
	}
	forOtherPod := s.Requested != "" && s.Requested != member.UID
	onOtherNode := member.Node != "" && s.Node != "" && s.Node != member.Node
	// If the cluster was hibernated, no etcd will start and lock the database.
	waitsInVain := member.UID == "" && !s.InSync && hasFlag(pod, flagRunning)
	outdated := forOtherPod || onOtherNode || waitsInVain
	s.Stale = evicted || pod.DeletionTimestamp != nil || outdated
	if s.Stale {
		s.Lost = lossOf(pod)
	}
	if needsWritableClaims(pod) {
		s.Stale, s.Failures, s.Failure, s.Final = true, 0, "", false
	}
	s.InSync = s.InSync && !s.Stale
	return s
}

// lossOf is like worker.LossOf, but also names a deletion as the cause.
func lossOf(pod *corev1.Pod) string {
	if pod.DeletionTimestamp != nil {
		return cmp.Or(worker.LossOf(pod), step.Deleted)
	}
	return worker.LossOf(pod)
}

// readCopier is like copierState, but also reads the log of a running copier. The log has the progress, and shows the result before the
// kubelet reports it. If the API server cannot reach the kubelet, the progress is Unknown, and the result arrives a little later.
func (c *Client) readCopier(ctx context.Context, pod *corev1.Pod, member model.HeldPod) model.Copier {
	s := copierState(pod, member)
	if pod == nil || !worker.StateOf(pod).Running {
		return s
	}
	reports, _ := c.workers.ReadReports(ctx, pod, 2, logTimeout)
	if p := worker.Last(reports, func(p model.CopyProgress) bool { return p.Pass > 0 || p.Refused != "" }); p != nil {
		s.Progress, s.InSync = model.Known(*p, model.SourcePod, time.Now()), p.InSync && !s.Stale
	}
	if r := worker.Last(reports, func(r model.CopyResult) bool { return r.Token != "" }); r != nil {
		s.Completed, s.Result = r.Token, *r
	}
	return s
}
