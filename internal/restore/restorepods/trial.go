package restorepods

import (
	"cmp"
	"context"
	"encoding/json"
	"net"
	"slices"
	"strconv"
	"time"

	corev1 "k8s.io/api/core/v1"

	"github.com/etcdmember/kubectl-etcdmember/internal/kube/volumes"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/worker"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// The new data is transferred after all members have stopped. A blocked connection, a volume that cannot be provisioned, or a PVC that cannot be
// deleted would then prolong the outage. This file finds those problems before the stop. In the trial, workers mount the new volumes and connect to
// each other without sending data. The workers then stay, and later build the data, because a cloud needs most of a minute to detach a volume and to
// attach the volume again.

// TryTransfer creates the workers of the trial. If source is set, it creates the listening worker on the node where that member's new
// volume was tried. If the address of that worker is set instead, it creates the other workers on their new volumes.
func (c *Client) TryTransfer(ctx context.Context, cluster *model.Cluster, t *v1alpha1.EtcdMemberTask, source, address string) error {
	r, err := c.prepareRebuild(ctx, cluster, t, restore.Job{})
	if err != nil {
		return err
	}
	if source != "" {
		if err := c.deleteUnconnected(ctx, r, source); err != nil {
			return err
		}
	}
	for _, name := range r.members {
		m := r.member(name)
		if notSource := source != "" && m.Name != source; m.Trial.Exists || notSource {
			continue
		}
		pod, err := r.newPod(m.Name, roleTrial, &restore.Job{Token: string(t.UID)})
		if err != nil {
			return err
		}
		work := &pod.Spec.Containers[0]
		listenForTransfer(pod)
		if source == "" {
			letStay(pod)
			work.Args = append(work.Args, "--peer="+net.JoinHostPort(address, strconv.Itoa(transferPort)))
			err = c.createMaker(ctx, r, pod, m.Name)
		} else { // Do not mount the sender's new volume, which another worker may be using.
			worker.RunOn(pod, cmp.Or(m.Maker.Node, m.Checker.Node, r.dataNode(m.Name)))
			r.mountCertificate(pod)
			err = c.createTransferPod(ctx, r, pod)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// deleteUnconnected deletes the workers that still try to reach a previous listening worker. They would blame the network for their failure.
func (c *Client) deleteUnconnected(ctx context.Context, r *objects, listener string) error {
	return c.deleteWorkers(ctx, r, func(p *corev1.Pod) bool {
		return hasRole(p, roleTrial) && !isTrialOf(p, listener) && !r.worker(p).Ready
	})
}

// letStay makes a worker wait for a request after its first part. The worker is ready while it waits.
func letStay(pod *corev1.Pod) {
	request := worker.AddRequestVolume(pod)
	work := &pod.Spec.Containers[0]
	work.Env = append(work.Env, corev1.EnvVar{Name: restore.RequestVariable, Value: request})
	worker.AddReadinessProbe(pod)
}

// listenForTransfer makes a worker accept connections from other workers. The worker is ready from then on.
func listenForTransfer(pod *corev1.Pod) {
	worker.AddReadinessProbe(pod)
	pod.Spec.Containers[0].Args = append(pod.Spec.Containers[0].Args, "--address=:"+strconv.Itoa(transferPort))
}

// requestTarget tells a member's Trial worker to build the member's data. isSent is false if no such worker waits, or if the controller may not
// patch pods.
func (c *Client) requestTarget(ctx context.Context, r *objects, request restore.TargetRequest) (isSent bool, err error) {
	i := slices.IndexFunc(r.workers, func(p corev1.Pod) bool { return isTrialOf(&p, request.Job.Member.Name) })
	if i < 0 {
		return false, nil
	}
	pod := &r.workers[i]
	if !requestedAt(pod).IsZero() {
		return true, nil
	}
	if trial := r.member(request.Job.Member.Name).Trial; !trial.Ready || trial.Failures > 0 || !worker.HasRequestVolume(pod) {
		return false, nil
	}
	text, err := json.Marshal(request)
	if err != nil {
		return false, err
	}
	return c.workers.SendRequest(ctx, pod, string(text))
}

// requestedAt returns when a worker was told to build data. It returns the zero time if the worker has no request.
func requestedAt(pod *corev1.Pod) time.Time {
	var request restore.TargetRequest
	_ = json.Unmarshal([]byte(pod.Annotations[v1alpha1.AnnotationLastPass]), &request) // Most workers have no such annotation.
	return request.SentAt
}

// EndTrial deletes the pods of CheckRebuild and TryTransfer. The volumes that were provisioned for them stay.
func (c *Client) EndTrial(ctx context.Context, cluster *model.Cluster, t *v1alpha1.EtcdMemberTask) error {
	r, err := c.readObjects(ctx, cluster, t)
	if err != nil {
		return err
	}
	return c.deleteWorkers(ctx, r, func(p *corev1.Pod) bool { return hasRole(p, roleTrial) || hasRole(p, roleCheck) })
}

// addHolders adds the pods and finalizers that would block the deletion of the members' PVCs. Pods in their grace period and workers of
// restores are ignored.
// Those pods go away without the user's help. Kubernetes also removes its own PVC protection finalizer automatically.
func (r *objects) addHolders(members []restore.Member) {
	pods := slices.DeleteFunc(slices.Clone(r.neighbours), func(p corev1.Pod) bool {
		inGracePeriod := p.DeletionTimestamp != nil && time.Now().Before(p.DeletionTimestamp.Time)
		return p.Labels[v1alpha1.LabelComponent] == v1alpha1.ComponentRestore || inGracePeriod
	})
	for _, m := range members {
		for i := range m.Claims {
			claim := &m.Claims[i]
			claim.Holder = worker.OtherUsers(map[string]string{claim.Name: r.podName(m.Name)}, pods)[claim.Name]
			if now := r.claim(claim.Name); now != nil && claim.Holder == "" {
				if k := slices.IndexFunc(now.Finalizers, func(f string) bool { return f != volumes.ClaimProtection }); k >= 0 {
					claim.Holder = "finalizer " + now.Finalizers[k]
				}
			}
		}
	}
}
