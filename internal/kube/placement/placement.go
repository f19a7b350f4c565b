// Package placement reads the facts that decide where a member's replacement pod can run. The gate for stopping a member uses these facts.
package placement

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	corev1client "k8s.io/client-go/kubernetes/typed/core/v1"

	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// Reader reads the facts for one decision. A Kubernetes cluster may have thousands of nodes, so a Reader lists nodes at most once. Nodes
// are listed only if a member's current node does not fit, or if the pod has required topology spread constraints or anti-affinity.
type Reader struct {
	Core corev1client.CoreV1Interface
	Set  *appsv1.StatefulSet
	// Pods lists all pods in the namespace.
	Pods []corev1.Pod
	// AllStop means that the other members are stopped too, so their pods do not restrict the placement.
	AllStop bool
	// NewTopologies says where the StorageClass can create the new volumes. It is empty if there is no limit.
	NewTopologies []corev1.TopologySelectorTerm

	nodes      []corev1.Node
	podsByNode map[string][]corev1.Pod
}

// Read returns the facts about the node and the address of a member's pod. old names the member's current volumes, and fresh names the new
// volumes.
func (r *Reader) Read(ctx context.Context, name string, old, fresh []string) (model.Restart, error) {
	facts, pod := r.Addresses(name), r.pod(name)
	own, err := r.node(ctx, pod.Spec.NodeName)
	var withOld, withFresh choice
	if err == nil {
		lost, _ := safety.NodeLost(own)
		facts.NodeLost = pod.Spec.NodeName != "" && lost
		withOld, err = r.choose(ctx, pod, own, old)
	}
	if err == nil {
		withFresh, err = r.choose(ctx, pod, own, fresh)
	}
	if err == nil && len(r.NewTopologies) > 0 {
		next := r.replacementPod(pod)
		next.Volumes = []*corev1.PersistentVolume{VolumeIn(r.NewTopologies)}
		_, why, unread := r.fittingNodes(ctx, next, nil)
		facts.NoNodeInClass = why != "" && unread == nil
	}
	facts.NoNodeForOld, facts.NoNodeForNew, facts.Neighbours = withOld.failure, withFresh.failure, r.neighbours(pod, withFresh.nodes)
	if pod.Spec.NodeName == "" && withOld.failure == "" {
		facts.Neighbours = 0 // The pod is about to get a node, and does not have to leave its volume.
	}
	facts.RequestsUnchecked = cmp.Or(withOld.skipped, withFresh.skipped)
	if fit := slices.Concat(withOld.nodes, withFresh.nodes); len(fit) > 0 && !slices.Contains(fit, pod.Spec.NodeName) {
		facts.OtherNode = fit[0]
	}
	if apierrors.IsForbidden(err) {
		facts.NodesUnread, err = true, nil
		if len(safety.RaisedRequests(r.replacementPod(pod).Pod, pod)) > 0 {
			facts.RequestsUnchecked = "the permission to read nodes or volumes is missing"
		}
	}
	if err != nil {
		return facts, fmt.Errorf("finding a node for the replacement pod %s/%s: %w", r.Set.Namespace, name, err)
	}
	return facts, nil
}

// VolumeIn returns a volume that every node in the topologies can mount.
func VolumeIn(topologies []corev1.TopologySelectorTerm) *corev1.PersistentVolume {
	required := &corev1.NodeSelector{}
	for _, topology := range topologies {
		var term corev1.NodeSelectorTerm
		for _, label := range topology.MatchLabelExpressions {
			term.MatchExpressions = append(term.MatchExpressions,
				corev1.NodeSelectorRequirement{Key: label.Key, Operator: corev1.NodeSelectorOpIn, Values: label.Values})
		}
		required.NodeSelectorTerms = append(required.NodeSelectorTerms, term)
	}
	return &corev1.PersistentVolume{Spec: corev1.PersistentVolumeSpec{NodeAffinity: &corev1.VolumeNodeAffinity{Required: required}}}
}

// Addresses returns only the facts that need no request. A pod with hostNetwork is assumed to be pinned to its node, and so to keep its
// address.
func (r *Reader) Addresses(name string) model.Restart {
	pod := r.pod(name)
	facts := model.Restart{AddressKnown: len(pod.Status.PodIPs) > 0}
	if !pod.Spec.HostNetwork {
		for _, ip := range pod.Status.PodIPs {
			facts.Addresses = strings.TrimSpace(facts.Addresses + " " + ip.IP)
		}
	}
	return facts
}

// pod returns the pod with the given name. If there is no such pod, only the name is set in the result.
func (r *Reader) pod(name string) *corev1.Pod {
	if i := slices.IndexFunc(r.Pods, func(p corev1.Pod) bool { return p.Name == name }); i >= 0 {
		return &r.Pods[i]
	}
	return &corev1.Pod{Name: name}
}

// node reads a node. It returns nil if the node does not exist.
func (r *Reader) node(ctx context.Context, name string) (*corev1.Node, error) {
	if name == "" {
		return nil, nil
	}
	node, err := r.Core.Nodes().Get(ctx, name, metav1.GetOptions{})
	if apierrors.IsNotFound(err) {
		return nil, nil
	}
	return node, err
}

// choice has the nodes that the placement rules allow for a replacement pod. The failure field says why no node fits, because of either
// these rules or the pod's requests.
type choice struct {
	nodes []string
	requestCheck
}

// choose finds the nodes for the replacement of a pod with these volumes.
func (r *Reader) choose(ctx context.Context, pod *corev1.Pod, own *corev1.Node, volumes []string) (choice, error) {
	next := r.replacementPod(pod)
	var err error
	if next.Volumes, err = r.readVolumes(ctx, volumes); err != nil {
		return choice{}, err
	}
	fit, why, err := r.fittingNodes(ctx, next, own)
	if err != nil || len(fit) == 0 {
		return choice{failure: why}, err
	}
	requests, err := r.checkRequests(ctx, next, pod, own, fit)
	return choice{fit, requests}, err
}

// readVolumes reads the named volumes, and omits a volume that does not exist.
func (r *Reader) readVolumes(ctx context.Context, names []string) (volumes []*corev1.PersistentVolume, err error) {
	for _, name := range names {
		switch v, err := r.Core.PersistentVolumes().Get(ctx, name, metav1.GetOptions{}); {
		case err == nil:
			volumes = append(volumes, v)
		case !apierrors.IsNotFound(err):
			return nil, err
		}
	}
	return volumes, nil
}

// fittingNodes returns nodes that fit a replacement pod, or why none does. If the old pod's own node fits, others may be left out.
func (r *Reader) fittingNodes(ctx context.Context, next safety.NextPod, own *corev1.Node) ([]string, string, error) {
	var ownUnfit string
	if own != nil {
		fit, why := next.Nodes([]corev1.Node{*own})
		if len(fit) > 0 && !next.DependsOnOthers() {
			return fit, "", nil
		}
		if len(fit) == 0 && next.PinnedTo(own) {
			return nil, why, nil
		}
		ownUnfit = why
	}
	nodes, err := r.listNodes(ctx)
	zonal := slices.ContainsFunc(next.Volumes, func(v *corev1.PersistentVolume) bool { return v.Spec.NodeAffinity != nil })
	if apierrors.IsForbidden(err) && ownUnfit != "" && zonal {
		return nil, ownUnfit + ", and the permission to list other nodes is missing", nil
	}
	if err != nil {
		return nil, "", err
	}
	fit, why := next.Nodes(nodes)
	return fit, why, nil
}

func (r *Reader) listNodes(ctx context.Context) ([]corev1.Node, error) {
	if r.nodes == nil {
		list, err := r.Core.Nodes().List(ctx, metav1.ListOptions{ResourceVersion: "0"})
		if err != nil {
			return nil, err
		}
		r.nodes = list.Items
	}
	return r.nodes, nil
}

// neighbours returns the smallest number of other members on any node that fits. It returns 0 if the pod's current node fits.
func (r *Reader) neighbours(pod *corev1.Pod, fit []string) int {
	if len(fit) == 0 || slices.Contains(fit, pod.Spec.NodeName) {
		return 0
	}
	members := make([]int, len(fit))
	for _, other := range r.replacementPod(pod).Others {
		if i := slices.Index(fit, other.Spec.NodeName); i >= 0 && metav1.IsControlledBy(&other, r.Set) {
			members[i]++
		}
	}
	return slices.Min(members)
}

// replacementPod returns the pod that the StatefulSet would create to replace the given pod.
func (r *Reader) replacementPod(pod *corev1.Pod) safety.NextPod {
	template := r.Set.Spec.Template.DeepCopy()
	next := &corev1.Pod{ObjectMeta: template.ObjectMeta, Spec: template.Spec}
	next.Namespace = r.Set.Namespace
	metav1.SetMetaDataLabel(&next.ObjectMeta, appsv1.StatefulSetRevisionLabel, r.Set.Status.UpdateRevision)
	// Admission may have added settings to the current pod, and will add them to the replacement pod too.
	if pod.Spec.NodeName != "" && pod.Labels[appsv1.StatefulSetRevisionLabel] == r.Set.Status.UpdateRevision {
		next = pod
	} else {
		next.Spec.Tolerations = append(next.Spec.Tolerations, pod.Spec.Tolerations...)
	}
	return safety.NextPod{Pod: next, Others: slices.DeleteFunc(slices.Clone(r.Pods), func(o corev1.Pod) bool {
		ended := o.DeletionTimestamp != nil || o.Status.Phase == corev1.PodSucceeded || o.Status.Phase == corev1.PodFailed
		return ended || o.Name == pod.Name || (r.AllStop && metav1.IsControlledBy(&o, r.Set))
	})}
}
