package placement

import (
	"cmp"
	"context"
	"math"
	"slices"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"

	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
)

// maxNodesRead is the maximum number of nodes whose pods one check lists.
const maxNodesRead = 10

// annotationVPA is set on the pods whose requests a VerticalPodAutoscaler decides.
const annotationVPA = "vpaObservedContainers"

// requestCheck is the result of checking that the requests of a replacement pod fit a node. The zero value means that they fit.
type requestCheck struct {
	// failure says why they definitely fit no node, and what to do. skipped says why that is unknown.
	failure, skipped string
}

// checkRequests checks that the replacement pod's requests fit an allowed node once the current pod is gone (safety rule 23). fit names the
// nodes that the placement rules allow. If fit contains the pod's current node, other nodes may be omitted.
func (r *Reader) checkRequests(ctx context.Context, next safety.NextPod, pod *corev1.Pod, own *corev1.Node, fit []string) (requestCheck, error) {
	if own == nil {
		return requestCheck{}, nil
	}
	raised, canStay := safety.RaisedRequests(next.Pod, pod), slices.Contains(fit, own.Name)
	// A restore brings a quorum back even if one member finds no free node.
	if len(raised) == 0 && (canStay || r.AllStop) {
		return requestCheck{}, nil
	}
	if _, isResized := pod.Annotations[annotationVPA]; isResized {
		return requestCheck{skipped: "a VerticalPodAutoscaler sets the requests"}, nil
	}
	var found requestCheck
	var err error
	if canStay {
		if found, err = r.checkNode(ctx, next, pod, own, raised); err != nil || found.failure == "" {
			return found, err
		}
	}
	shortage := found.failure
	if next.PinnedTo(own) {
		return requestCheck{failure: shortage + ". The member's volume is bound to that node. Lower the requests in the pod template, or move other pods off the node"}, nil
	}
	nodes, err := r.listNodes(ctx)
	if apierrors.IsForbidden(err) {
		return requestCheck{skipped: shortage + ", and the permission to list other nodes is missing"}, nil
	}
	if err != nil {
		return requestCheck{}, err
	}
	fit, _ = next.Nodes(nodes)
	for i := range nodes {
		if node := &nodes[i]; node.Name != own.Name && slices.Contains(fit, node.Name) {
			if found, err = r.checkNode(ctx, next, pod, node, safety.Requests(next.Pod)); err != nil || found.failure == "" {
				return found, err
			}
			shortage = cmp.Or(shortage, found.failure)
		}
	}
	if slices.ContainsFunc(nodes, func(n corev1.Node) bool { return safety.MayBeAutoscaled(&n) }) {
		return requestCheck{skipped: shortage + "; no other node fits, but an autoscaler may add one"}, nil
	}
	return requestCheck{failure: shortage + ". No other node fits. Lower the requests in the pod template, or add or free a node"}, nil
}

// checkNode checks requests against one node. The failure of its result names only the shortage.
func (r *Reader) checkNode(ctx context.Context, next safety.NextPod, pod *corev1.Pod, node *corev1.Node, requests corev1.ResourceList) (requestCheck, error) {
	if tooSmall := safety.Shortage(requests, node, nil); tooSmall != "" {
		return requestCheck{failure: tooSmall}, nil
	}
	others, skipped, err := r.podsOn(ctx, node.Name)
	if err != nil {
		return requestCheck{}, err
	}
	priority := ptr.Deref(pod.Spec.Priority, 0)
	if class := next.Pod.Spec.PriorityClassName; class != "" && class != pod.Spec.PriorityClassName {
		priority = math.MaxInt32 // The new class may preempt any pod.
	}
	staying := slices.DeleteFunc(slices.Clone(others), func(o corev1.Pod) bool {
		isStopped := o.UID == pod.UID || (r.AllStop && metav1.IsControlledBy(&o, r.Set))
		return isStopped || o.Spec.NodeName != node.Name || !safety.StaysOnNode(&o, priority)
	})
	if shortage := safety.Shortage(requests, node, staying); shortage != "" {
		return requestCheck{failure: shortage}, nil
	}
	return requestCheck{skipped: skipped}, nil
}

// podsOn returns a list that includes the pods on a node. If the list covers only the members' namespace, skipped says why.
func (r *Reader) podsOn(ctx context.Context, node string) (pods []corev1.Pod, skipped string, err error) {
	if pods, isRead := r.podsByNode[node]; isRead {
		return pods, "", nil
	}
	if len(r.podsByNode) >= maxNodesRead {
		return r.Pods, "the first nodes are full, and the pods of further nodes were not read", nil
	}
	list, err := r.Core.Pods(metav1.NamespaceAll).List(ctx, metav1.ListOptions{FieldSelector: "spec.nodeName=" + node, ResourceVersion: "0"})
	if apierrors.IsForbidden(err) {
		return r.Pods, "the permission to list the pods of other namespaces is missing", nil
	}
	if err != nil {
		return nil, "", err
	}
	if r.podsByNode == nil {
		r.podsByNode = map[string][]corev1.Pod{}
	}
	r.podsByNode[node] = list.Items
	return list.Items, "", nil
}
