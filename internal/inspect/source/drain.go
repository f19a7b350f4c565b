package source

import (
	"context"
	"encoding/json"
	"fmt"

	"github.com/etcdmember/kubectl-etcdmember/internal/etcd"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// ReadDrain adds the objects that affect the drain of a node: the node, the pods on the node, and the PodDisruptionBudgets. Pods and PDBs
// are read from the given namespace, or from all namespaces if namespace is empty.
func (c *Server) ReadDrain(ctx context.Context, s *Set, namespace, node string) error {
	r := &causeReading{Server: c, set: s, asked: map[string]bool{}}
	r.node(ctx, node)
	r.podsOn(ctx, namespace, node)
	_ = r.Wait() // no request returns an error
	err := collect(s, c.list(ctx, apiPolicy, namespace, "poddisruptionbudgets", ""), &s.budgets)
	if isNoResponse(err) {
		return fmt.Errorf("can't list PodDisruptionBudgets%s: %w", namespaceSuffix(namespace), err)
	}
	if err != nil {
		s.problem("PodDisruptionBudgets"+namespaceSuffix(namespace), fmt.Errorf("can't be listed, so it is unknown which pods may be evicted: %w", err))
	}
	s.budgetsRead = err == nil
	return nil
}

// podsOn reads the pods on a node. They are kept separately, because they may be only some of the pods of a cluster that is not known yet.
func (r *causeReading) podsOn(ctx context.Context, namespace, node string) {
	r.once("pods/"+node, func() {
		raw, err := r.get(ctx, namespace, "pods", "", map[string]string{"fieldSelector": "spec.nodeName=" + node})
		if err != nil {
			r.mu.Lock()
			defer r.mu.Unlock()
			r.set.podsOnNodeErr = fmt.Errorf("can't list the Pods on node %s%s: %w", node, namespaceSuffix(namespace), err)
			return
		}
		r.addItems(raw, func(item json.RawMessage) { add(&Set{}, &r.set.podsOnNode, item, "a Pod") })
	})
}

// Stranger is a pod that may run etcd, and that belongs to no known cluster.
type Stranger struct {
	Namespace, Pod string
	// StatefulSet is the name of the pod's StatefulSet, or empty if there is none.
	StatefulSet string
}

// Strangers returns the pods on a node that may run etcd and belong to none of the clusters. An error means that the list may be
// incomplete.
func (s *Set) Strangers(node string, clusters []model.Cluster) ([]Stranger, error) {
	known := map[string]bool{}
	for i := range clusters {
		for j := range clusters[i].Members {
			known[clusters[i].Key.Namespace+"/"+clusters[i].Members[j].Pod] = true
		}
	}
	var found []Stranger
	pods := s.podsOnNode
	if s.at.IsZero() {
		pods = s.pods
	}
	for i := range pods {
		p := &pods[i]
		phase := p.Status.Value.Phase
		ended := phase == "Succeeded" || phase == "Failed" || p.Metadata.controller().Kind == "Job"
		if p.Spec.Value.NodeName != node || known[p.Metadata.key()] || ended || !p.hasContainer(etcd.Container.MayBeMember) {
			continue
		}
		set, _ := podSet(p)
		found = append(found, Stranger{Namespace: p.Metadata.Namespace.Value, Pod: p.Metadata.Name.Value, StatefulSet: set})
	}
	return found, s.podsOnNodeErr
}

// NoPods reports whether the set was read from files that contain no pods. The placement of the members is then unknown.
func (s *Set) NoPods() bool { return s.at.IsZero() && len(s.pods) == 0 }

// HasNode reports whether a node exists. known is false if the set does not show whether the node exists.
func (s *Set) HasNode(name string) (exists, known bool) {
	for i := range s.nodes {
		if s.nodes[i].Metadata.Name.Value == name {
			return true, true
		}
	}
	return false, s.missingNodes[name] || s.hasAllNodes()
}
