package restorepods

import (
	"cmp"
	"context"
	"fmt"
	"net"
	"slices"
	"strconv"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/intstr"

	"github.com/etcdmember/kubectl-etcdmember/internal/kube/volumes"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/worker"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// The new data is transferred after all members have stopped. A blocked connection, a volume that cannot be provisioned, or a PVC that cannot be
// deleted would then prolong the outage. This file finds those problems before the stop. In the trial, workers mount the new volumes and connect to
// each other without sending data.

// TryTransfer creates the workers of the trial. If source is set, it creates the listening worker on the node where that member's new
// volume was tried. If the address of that worker is set instead, it creates the other workers on their new volumes.
func (c *Client) TryTransfer(ctx context.Context, cluster *model.Cluster, t *v1alpha1.EtcdMemberTask, source, address string) error {
	r, err := c.prepareRebuild(ctx, cluster, t, restore.Job{})
	if err != nil {
		return err
	}
	for _, name := range r.members {
		m := r.member(name)
		if notSource := source != "" && m.Name != source; m.Trial.Exists || notSource {
			continue
		}
		pod, err := r.newPod(m.Name, roleTrial, nil)
		if err != nil {
			return err
		}
		work := &pod.Spec.Containers[0]
		work.Args = append(work.Args, fmt.Sprintf("--address=:%d", transferPort))
		work.ReadinessProbe = &corev1.Probe{ProbeHandler: corev1.ProbeHandler{TCPSocket: &corev1.TCPSocketAction{Port: intstr.FromInt32(transferPort)}}, PeriodSeconds: 1}
		if source == "" {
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

// EndTrial deletes the pods of TryTransfer. The volumes that were provisioned for them stay.
func (c *Client) EndTrial(ctx context.Context, cluster *model.Cluster, t *v1alpha1.EtcdMemberTask) error {
	r, err := c.readObjects(ctx, cluster, t)
	if err != nil {
		return err
	}
	for i := range r.workers {
		if p := &r.workers[i]; p.Labels[v1alpha1.LabelRestoreRole] == roleTrial && p.DeletionTimestamp == nil {
			err := c.api.Core.Pods(p.Namespace).Delete(ctx, p.Name, metav1.DeleteOptions{Preconditions: &metav1.Preconditions{UID: &p.UID}})
			if err != nil && !apierrors.IsNotFound(err) {
				return fmt.Errorf("deleting pod %s/%s: %w", p.Namespace, p.Name, err)
			}
		}
	}
	return nil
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
