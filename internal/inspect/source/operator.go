package source

import (
	"slices"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// etcd-io/etcd-operator and cozystack's operator use no StatefulSet. Each has a kind EtcdMember of its own, which owns
// the pod and the PVC of one member. This file assembles their clusters.

const (
	groupOperator   = "operator.etcd.io"
	kindEtcdCluster = "EtcdCluster"
	// labelOperatorCluster is the only label that etcd-operator gives its pods.
	labelOperatorCluster = groupOperator + "/cluster"
	// finalizerOperator is on each EtcdCluster that etcd-operator 0.3 or later has reconciled.
	finalizerOperator = groupOperator + "/cluster-cleanup"
)

// clusterLabels has the label in which each operator names the cluster of a pod or a PVC.
var clusterLabels = map[model.OwnerKind]string{
	model.OwnedByEtcdOperator: labelOperatorCluster,
	model.OwnedByCozystack:    "etcd-operator.cozystack.io/cluster",
}

// etcdClusterObject is etcd-operator's EtcdCluster.
type etcdClusterObject struct {
	Metadata objectMeta `json:"metadata"`
	Spec     lax[struct {
		Size   lax[number] `json:"size"`
		Paused lax[bool]   `json:"paused"`
	}] `json:"spec"`
	Status lax[struct {
		Members lax[[]lax[struct {
			Name      lax[string] `json:"name"`
			IsLearner lax[bool]   `json:"isLearner"`
		}]] `json:"members"`
	}] `json:"status"`
}

func (o *etcdClusterObject) key() model.Key {
	return model.Key{Namespace: o.Metadata.Namespace.Value, Name: o.Metadata.Name.Value}
}

// kind returns the owner's kind with its API group. It is empty if there is no owner.
func (r ownerReference) kind() model.OwnerKind {
	if group := (typeMeta{APIVersion: r.APIVersion}).group(); group != "" {
		return model.OwnerKind(r.Kind + "." + group)
	}
	return model.OwnerKind(r.Kind)
}

// operatorCluster returns the cluster of a pod or a PVC, and whether a known operator owns the object and names a cluster.
func (m objectMeta) operatorCluster() (_ model.Key, found bool) {
	label, isKnown := clusterLabels[m.controller().kind()]
	key := model.Key{Namespace: m.Namespace.Value, Name: m.Labels.Value[label]}
	return key, isKnown && key.Name != ""
}

// listOperatorClusters returns the clusters of known operators that the pods and the EtcdClusters show.
func (s *Set) listOperatorClusters() map[model.Key]model.OwnerKind {
	all := map[model.Key]model.OwnerKind{}
	for i := range s.etcdClusters {
		if o := &s.etcdClusters[i]; o.Metadata.Name.OK && s.runsOwnPods(o) {
			all[o.key()] = model.OwnedByEtcdOperator
		}
	}
	for i := range s.pods {
		if key, found := s.pods[i].Metadata.operatorCluster(); found {
			all[key] = s.pods[i].Metadata.controller().kind()
		}
	}
	return all
}

// runsOwnPods reports whether an EtcdCluster is known to have no StatefulSet. Up to version 0.2, the operator creates a
// StatefulSet, which is discovered like any other.
func (s *Set) runsOwnPods(o *etcdClusterObject) bool {
	hasSet := slices.ContainsFunc(s.statefulSets, func(set statefulSetObject) bool {
		owner := set.Metadata.controller()
		return owner.kind() == kindEtcdCluster+"."+groupOperator &&
			o.key() == model.Key{Namespace: set.Metadata.Namespace.Value, Name: owner.Name}
	})
	return !hasSet && (s.setsRead || slices.Contains(o.Metadata.Finalizers.Value, finalizerOperator))
}

// addOperatorClusters adds the clusters of known operators, and their members that have no pod.
func (b *builder) addOperatorClusters() {
	for key, kind := range b.listOperatorClusters() {
		c := b.cluster(key)
		c.Unmanaged, c.Owner, c.Operator.OwnerKind = model.OwnPods, kindEtcdCluster+"/"+key.Name, kind
		c.ownedClaims = map[string]string{}
		for _, o := range b.claimsOf[key.Namespace] {
			// The operator deletes the PVC of a member that it has removed.
			if of, found := o.Metadata.operatorCluster(); found && of == key && !o.Metadata.DeletionTimestamp.OK {
				pod := o.Metadata.controller().Name
				c.ownedClaims[pod] = o.Metadata.Name.Value
				c.member(pod)
			}
		}
	}
	for i := range b.etcdClusters {
		if c := b.clusters[b.etcdClusters[i].key()]; c != nil && c.HasEtcdOperator() {
			c.addEtcdCluster(&b.etcdClusters[i])
		}
	}
}

// addEtcdCluster adds the facts from the cluster's EtcdCluster.
func (c *cluster) addEtcdCluster(o *etcdClusterObject) {
	if size := o.Spec.Value.Size; size.OK && size.Value > 0 {
		c.Wanted = model.Known(int(size.Value), model.SourceWorkload, time.Time{})
	}
	c.Labels, c.Operator.Paused = o.Metadata.Labels.Value, o.Spec.Value.Paused.Value
	for _, listed := range o.Status.Value.Members.Value {
		if name := listed.Value.Name.Value; c.IsDesired(name) && !listed.Value.IsLearner.Value {
			c.Operator.Voters = append(c.Operator.Voters, name)
			c.member(name)
		}
	}
	slices.Sort(c.Operator.Voters)
}

// hasAllOperatorPods reports whether files have all pods of an operator's cluster. No status counts these pods. Files
// with pods and the members' PVCs are taken to be a dump of both kinds.
func (b *builder) hasAllOperatorPods(c *cluster) bool {
	return len(c.ownedClaims) > 0 && len(b.pods) > 0
}
