package placement

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// Move says which pod moves, and which facts a decision needs.
type Move struct {
	Pod string
	To  model.Place
	// IsPlanned is true before the task begins. Supplies then lists the StorageClasses that have volumes only for some nodes.
	IsPlanned bool
	Supplies  []safety.Supply
	// NewVolumes names the new volumes until the member starts on them. It is empty while they do not exist.
	NewVolumes []string
}

// ReadMove returns the facts about the place to which a pod moves.
func (r *Reader) ReadMove(ctx context.Context, move Move) (model.Move, error) {
	pod := r.pod(move.Pod)
	facts, isChecked := model.Move{Node: move.To.Node}, move.IsPlanned || len(move.NewVolumes) > 0
	// A user who may not read nodes still learns what the pods show.
	facts.Arrived = move.To.Node != "" && pod.Spec.NodeName == move.To.Node
	own, err := r.node(ctx, pod.Spec.NodeName)
	if err == nil && own != nil {
		facts.Arrived = safety.IsInPlace(own, move.To)
	}
	if err == nil && isChecked {
		err = r.checkPlace(ctx, &facts, move, own)
	}
	if isChecked && facts.Node != "" {
		facts.OnNode = 1 + r.countMembers(pod.Name, func(node string) bool { return node == facts.Node })
		for i := range r.Pods {
			facts.MostOnNode = max(facts.MostOnNode, r.countMembers("", func(node string) bool { return node == r.Pods[i].Spec.NodeName }))
		}
	}
	if facts.Unread = apierrors.IsForbidden(err); err != nil && !facts.Unread {
		return facts, fmt.Errorf("checking whether pod %s/%s can move to %s: %w", r.Set.Namespace, move.Pod, move.To, err)
	}
	return facts, nil
}

// checkPlace adds the node that the pod would get, or why the pod cannot run or would not stay in the place. own may be nil.
func (r *Reader) checkPlace(ctx context.Context, facts *model.Move, move Move, own *corev1.Node) (err error) {
	pod := r.pod(move.Pod)
	next := r.replacementPod(pod)
	if next.Volumes, err = r.readVolumes(ctx, move.NewVolumes); err != nil {
		return err
	}
	all, err := r.listNodes(ctx)
	if err != nil {
		return err
	}
	fit, why := next.NodesIn(move.To, all, move.Supplies)
	on := func(n *corev1.Node) int {
		return r.countMembers(pod.Name, func(node string) bool { return node == n.Name })
	}
	slices.SortStableFunc(fit, func(a, b *corev1.Node) int { return cmp.Compare(on(a), on(b)) })
	if move.IsPlanned && len(fit) > 0 { // Later, the gate for stopping a member checks the requests.
		if fit, why, err = r.skipFullNodes(ctx, next, pod, fit); err != nil {
			return err
		}
	}
	if facts.Unfit = why; len(fit) == 0 {
		return nil
	}
	facts.Node = fit[0].Name
	if zone := (model.Place{Zone: fit[0].Labels[corev1.LabelTopologyZone]}); zone.Zone != "" && (own == nil || !safety.IsInPlace(own, zone)) {
		facts.Zone = zone.Zone
		facts.InZone = 1 + r.countMembers(pod.Name, func(node string) bool {
			return slices.ContainsFunc(all, func(n corev1.Node) bool { return n.Name == node && safety.IsInPlace(&n, zone) })
		})
	}
	switch {
	case move.IsPlanned, next.IsKeptIn(move.To, fit[0], all):
	case facts.Zone != "" && next.IsKeptIn(model.Place{Zone: facts.Zone}, fit[0], all):
		facts.Unfit = "the new volumes would keep the pod only in zone " + facts.Zone + ". Use --to-zone " + facts.Zone + " instead"
	default:
		facts.Unfit = "the node affinity of the new volumes would not keep the pod there. " +
			"Use a StorageClass whose volumes are bound to that place, or select the nodes in the pod template"
	}
	return nil
}

// skipFullNodes returns the nodes from the first one on that the pod's requests fit. If there is no such node, the second result says why.
func (r *Reader) skipFullNodes(ctx context.Context, next safety.NextPod, pod *corev1.Pod, nodes []*corev1.Node) ([]*corev1.Node, string, error) {
	shortage := ""
	for i, node := range nodes {
		found, err := r.checkNode(ctx, next, pod, node, safety.Requests(next.Pod))
		if err != nil || found.failure == "" {
			return nodes[i:], "", err
		}
		shortage = cmp.Or(shortage, found.failure)
	}
	return nil, shortage + ". Move other pods away, or choose another place", nil
}

// countMembers returns the number of members, except the named pod, that run on the selected nodes.
func (r *Reader) countMembers(except string, isSelected func(node string) bool) (count int) {
	for i := range r.Pods {
		p := &r.Pods[i]
		if p.Name != except && p.Spec.NodeName != "" && metav1.IsControlledBy(p, r.Set) && isSelected(p.Spec.NodeName) {
			count++
		}
	}
	return count
}
