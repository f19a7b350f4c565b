package v1alpha1

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// EtcdMember represents one member of an etcd cluster. The object holds the member's published state, and the action that the member is
// requested to carry out.
//
// The object has the member's name, which is the pod's name unless the cluster has a member name prefix. Deleting an EtcdMember does not
// delete data or stop etcd.
//
// +genclient
// +kubebuilder:object:root=true
// +kubebuilder:subresource:status
// +kubebuilder:metadata:labels="app.kubernetes.io/part-of=kubectl-etcdmember"
// +kubebuilder:metadata:annotations="etcdmember.github.io/schema-version=12"
// +kubebuilder:resource:path=etcdmembers,singular=etcdmember,shortName=edm,scope=Namespaced
// +kubebuilder:printcolumn:name="Cluster",type=string,JSONPath=`.spec.clusterRef.name`
// +kubebuilder:printcolumn:name="State",type=string,JSONPath=`.status.state`
// +kubebuilder:printcolumn:name="Role",type=string,JSONPath=`.status.subState`
// +kubebuilder:printcolumn:name="Ready",type=string,JSONPath=`.status.conditions[?(@.type=="Ready")].status`
// +kubebuilder:printcolumn:name="ID",type=string,JSONPath=`.status.id`
// +kubebuilder:printcolumn:name="DB",type=string,JSONPath=`.status.dbSize`
// +kubebuilder:printcolumn:name="Revision",type=integer,JSONPath=`.status.revision`
// +kubebuilder:printcolumn:name="Peer-TLS",type=boolean,JSONPath=`.status.peerTLSEnabled`
// +kubebuilder:printcolumn:name="Version",type=string,JSONPath=`.status.version`,priority=1
// +kubebuilder:printcolumn:name="Cluster-ID",type=string,JSONPath=`.status.clusterID`,priority=1
// +kubebuilder:printcolumn:name="Volume",type=string,JSONPath=`.status.volume.volume`,priority=1
// +kubebuilder:printcolumn:name="Published",type=date,JSONPath=`.status.publishedAt`,priority=1
// +kubebuilder:printcolumn:name="Age",type=date,JSONPath=`.metadata.creationTimestamp`
// +kubebuilder:printcolumn:name="Action",type=string,JSONPath=`.status.action.type`
// +kubebuilder:printcolumn:name="Action-State",type=string,JSONPath=`.status.action.state`
// +kubebuilder:validation:XValidation:rule="size(self.metadata.name) <= 63",message="metadata.name must be no longer than 63 characters: it is a pod's name and the value of a label"
// +kubebuilder:validation:XValidation:rule="self.metadata.name == self.spec.podName || self.metadata.name.endsWith('-' + self.spec.podName)",message="metadata.name must be spec.podName, or a member name prefix, a hyphen and spec.podName"
// +kubebuilder:validation:XValidation:rule="!has(oldSelf.spec.action) || !has(self.spec.action) || self.spec.action.id == oldSelf.spec.action.id || (has(oldSelf.status) && has(oldSelf.status.action) && oldSelf.status.action.id == oldSelf.spec.action.id && oldSelf.status.action.state in ['Succeeded', 'Failed'])",message="spec.action may be replaced only after it has finished, see status.action; remove it first to withdraw it"
type EtcdMember struct {
	metav1.TypeMeta `json:",inline"`
	// metadata is the standard object metadata.
	// +optional
	metav1.ObjectMeta `json:"metadata,omitempty"`

	// spec identifies the member, and holds its bootstrap permit and its current action.
	// +required
	Spec EtcdMemberSpec `json:"spec,omitzero"`
	// status is the member's published state. It is absent until the first publication.
	// +optional
	Status EtcdMemberStatus `json:"status,omitzero"`
}

// IsForeign reports whether the object belongs to another CustomResourceDefinition of the same name, such as etcd-druid's own. This project's
// definition requires spec.clusterRef.
func (m *EtcdMember) IsForeign() bool { return m.Spec.ClusterRef.Name == "" }

// EtcdMemberList is a list of EtcdMembers.
//
// +kubebuilder:object:root=true
type EtcdMemberList struct {
	metav1.TypeMeta `json:",inline"`
	metav1.ListMeta `json:"metadata,omitempty"`
	Items           []EtcdMember `json:"items"`
}

// EtcdMemberSpec identifies the member, and holds its bootstrap permit and its current action.
//
// +kubebuilder:validation:XValidation:rule="!has(oldSelf.bootstrap) || !has(self.bootstrap) || self.bootstrap == oldSelf.bootstrap",message="bootstrap may be added or removed, not changed: a permit bootstraps one cluster, once"
type EtcdMemberSpec struct {
	// clusterRef names the Etcd or StatefulSet, in the same namespace, that runs the cluster's pods. Immutable.
	// +required
	// +kubebuilder:validation:XValidation:rule="self == oldSelf",message="clusterRef is immutable: a member does not change its cluster"
	ClusterRef ClusterReference `json:"clusterRef,omitzero"`
	// podName is the name of the member's pod. Only that pod's agent may publish the member's status. Immutable.
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=63
	// +kubebuilder:validation:Pattern=`^[a-z0-9]([-a-z0-9]*[a-z0-9])?$`
	// +kubebuilder:validation:XValidation:rule="self == oldSelf",message="podName is immutable: it is the identity that may publish the member's status"
	PodName string `json:"podName,omitempty"`
	// bootstrap permits the member to start with an empty data directory as an initial member of a new cluster. Without a permit, a member
	// with an empty data directory can only join an existing cluster, as a learner.
	// +optional
	Bootstrap *BootstrapPermit `json:"bootstrap,omitempty"`
	// action is the current action for the member's agent or the controller to carry out. The progress and the result are in status.action.
	// +optional
	Action *MemberAction `json:"action,omitempty"`
}

// ClusterKind is the kind of the object that runs a cluster's pods: Etcd or StatefulSet.
// +kubebuilder:validation:Enum=Etcd;StatefulSet
type ClusterKind string

const (
	// ClusterKindEtcd is etcd-druid's Etcd, apiVersion druid.gardener.cloud/v1alpha1.
	ClusterKindEtcd ClusterKind = "Etcd"
	// ClusterKindStatefulSet is a StatefulSet of apps/v1 that etcd-druid does not manage.
	ClusterKindStatefulSet ClusterKind = "StatefulSet"
)

// ClusterReference names a cluster in the namespace of the object that refers to it.
type ClusterReference struct {
	// kind is Etcd for a cluster that etcd-druid manages, and StatefulSet for any other.
	// +required
	Kind ClusterKind `json:"kind,omitempty"`
	// name is the name of the Etcd or StatefulSet.
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=63
	// +kubebuilder:validation:Pattern=`^[a-z0-9]([-a-z0-9]*[a-z0-9])?$`
	Name string `json:"name,omitempty"`
}

// BootstrapPermit permits one bootstrap of one cluster.
type BootstrapPermit struct {
	// permit is the UID of the bootstrap record, which is the ConfigMap etcdmember-KIND-CLUSTER. A member uses a permit at
	// most once, and records that in status.bootstrapPermitUsed before its first start.
	// +required
	Permit UID `json:"permit,omitempty"`
	// initialCluster lists the names of all initial members, 1 to 15.
	// +required
	// +listType=set
	// +kubebuilder:validation:MinItems=1
	// +kubebuilder:validation:MaxItems=15
	// +kubebuilder:validation:items:MinLength=1
	// +kubebuilder:validation:items:MaxLength=63
	InitialCluster []string `json:"initialCluster,omitempty"`
}
