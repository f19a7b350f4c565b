package model

// OwnerKind is the type of a pod's controlling owner, as KIND.GROUP. Several projects define a kind of the same name,
// so the kind alone identifies nothing.
type OwnerKind string

const (
	// OwnedByEtcdOperator is the owner of each member's pod and PVC under etcd-io/etcd-operator 0.3 and later.
	OwnedByEtcdOperator OwnerKind = "EtcdMember.operator.etcd.io"
	// OwnedByCozystack is the owner of each member's pod and PVC under cozystack/etcd-operator.
	OwnedByCozystack OwnerKind = "EtcdMember.etcd-operator.cozystack.io"
	// OwnedByReplicaSet is the owner of a Deployment's pods.
	OwnedByReplicaSet OwnerKind = "ReplicaSet.apps"
	// OwnedByStatefulSet is the owner of a StatefulSet's pods.
	OwnedByStatefulSet OwnerKind = "StatefulSet.apps"
)

// Operator describes a known operator that runs the members without a StatefulSet.
type Operator struct {
	// OwnerKind is OwnedByEtcdOperator or OwnedByCozystack. It is empty if no known operator runs the members.
	OwnerKind OwnerKind
	// Paused is spec.paused of the EtcdCluster.
	Paused bool
	// Voters names the voters in the EtcdCluster's status. The status can be out of date.
	Voters []string
}

// HasOperator reports whether a known operator runs the members without a StatefulSet.
func (c *Cluster) HasOperator() bool { return c.Operator.OwnerKind != "" }

// HasEtcdOperator reports whether etcd-io/etcd-operator runs the members without a StatefulSet.
func (c *Cluster) HasEtcdOperator() bool { return c.Operator.OwnerKind == OwnedByEtcdOperator }
