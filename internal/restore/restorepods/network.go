package restorepods

import (
	"context"
	"fmt"
	"slices"

	corev1 "k8s.io/api/core/v1"
	networkingv1 "k8s.io/api/networking/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/util/intstr"

	"github.com/etcdmember/kubectl-etcdmember/internal/kube/kubeclient"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// The sender's worker sends the restored database to the other workers over the pod network. In a namespace that denies traffic by default, a
// policy that selects only the members does not cover the workers. This file adds a temporary NetworkPolicy for that one connection.

func transferPolicyName(t *v1alpha1.EtcdMemberTask) string {
	return kubeclient.RestoreName(t, t.Name, "network")
}

// allowTransfer lets the workers connect to each other if NetworkPolicies isolate them. A missing permission is ignored, because the user
// may already have a suitable policy. The trial of the transfer shows whether the connection works.
func (c *Client) allowTransfer(ctx context.Context, r *objects) error {
	// A single member builds its own data, so nothing is transferred.
	if len(r.members) < 2 {
		return nil
	}
	// This pod is not created. Only its labels are needed, to find the policies that select the workers.
	pod, err := r.newPod(r.members[0], roleSource)
	if err != nil {
		return err
	}
	policies := c.api.Network.NetworkPolicies(r.t.Namespace)
	list, err := policies.List(ctx, metav1.ListOptions{})
	if err == nil {
		if policy := transferPolicy(r.t, pod.Labels, list.Items); policy != nil {
			_, err = policies.Create(ctx, policy, kubeclient.CreateOptions())
		}
	}
	if err != nil && !apierrors.IsAlreadyExists(err) && !kubeclient.IsRefusal(err) {
		return fmt.Errorf("creating NetworkPolicy %s/%s for the transfer of the data: %w", r.t.Namespace, transferPolicyName(r.t), err)
	}
	return nil
}

// transferPolicy returns a policy for the directions in which other policies isolate a pod with the given labels. It returns nil if the pod
// is not isolated. A policy for any other direction would itself isolate the workers, for example from their service mesh.
func transferPolicy(t *v1alpha1.EtcdMemberTask, pod labels.Set, others []networkingv1.NetworkPolicy) *networkingv1.NetworkPolicy {
	pods := metav1.LabelSelector{
		MatchLabels: map[string]string{v1alpha1.LabelRestoreOf: string(t.UID)},
		MatchExpressions: []metav1.LabelSelectorRequirement{
			{Key: v1alpha1.LabelRestoreRole, Operator: metav1.LabelSelectorOpIn, Values: []string{roleSource, roleTarget}},
		},
	}
	isolated := func(direction networkingv1.PolicyType) bool {
		return slices.ContainsFunc(others, func(p networkingv1.NetworkPolicy) bool {
			selects, err := metav1.LabelSelectorAsSelector(&p.Spec.PodSelector)
			return err == nil && selects.Matches(pod) && slices.Contains(p.Spec.PolicyTypes, direction)
		})
	}
	peers := []networkingv1.NetworkPolicyPeer{{PodSelector: &pods}}
	ports := []networkingv1.NetworkPolicyPort{{Protocol: new(corev1.ProtocolTCP), Port: new(intstr.FromInt32(transferPort))}}
	spec := networkingv1.NetworkPolicySpec{PodSelector: pods}
	if isolated(networkingv1.PolicyTypeIngress) {
		spec.PolicyTypes = append(spec.PolicyTypes, networkingv1.PolicyTypeIngress)
		spec.Ingress = []networkingv1.NetworkPolicyIngressRule{{From: peers, Ports: ports}}
	}
	if isolated(networkingv1.PolicyTypeEgress) {
		spec.PolicyTypes = append(spec.PolicyTypes, networkingv1.PolicyTypeEgress)
		spec.Egress = []networkingv1.NetworkPolicyEgressRule{{To: peers, Ports: ports}}
	}
	if len(spec.PolicyTypes) == 0 {
		return nil
	}
	return &networkingv1.NetworkPolicy{ObjectMeta: restoreMeta(t, transferPolicyName(t), "network", ""), Spec: spec}
}

// endTransfer undoes allowTransfer.
// A refused request is ignored, because the permission is optional, and the policy is garbage collected with the task.
func (c *Client) endTransfer(ctx context.Context, t *v1alpha1.EtcdMemberTask) error {
	err := c.api.Network.NetworkPolicies(t.Namespace).Delete(ctx, transferPolicyName(t), metav1.DeleteOptions{})
	if err != nil && !apierrors.IsNotFound(err) && !kubeclient.IsRefusal(err) {
		return fmt.Errorf("deleting NetworkPolicy %s/%s: %w", t.Namespace, transferPolicyName(t), err)
	}
	return nil
}
