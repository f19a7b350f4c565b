package model

import "time"

// Restart holds the facts that determine whether a stopped member can come back. The zero value means that no problem is known.
type Restart struct {
	Data DataPlace
	// NoNodeForOld explains why no node fits the replacement pod with the current volumes. NoNodeForNew explains the same for a task's new
	// volumes. Each is empty if a node fits.
	NoNodeForOld, NoNodeForNew string
	// NoNodeInClass is true if the replacement pod fits no present node on which the requested StorageClass can create a volume. An autoscaler
	// may still add such a node.
	NoNodeInClass bool
	// Neighbours is the minimum number of other members that will share a node with the replacement pod, if the pod must leave the current
	// node.
	Neighbours int
	// OtherNode is a node that fits the replacement pod, if the pod must leave the current node.
	OtherNode string
	// RequestsUnchecked explains why the replacement pod's resource requests could not be checked against the nodes.
	RequestsUnchecked string
	// NodesUnread is true if the permission to check the nodes is missing.
	NodesUnread bool
	// NodeLost is true if the pod's node is unreachable or out of service.
	NodeLost bool
	// Addresses lists the pod's addresses that the replacement pod might not get, separated by spaces. AddressKnown is true if the pod has
	// any address.
	Addresses    string
	AddressKnown bool
	// ReadyTakes is how long the replacement pod will need to become ready after starting.
	ReadyTakes time.Duration
	// Next is the result of checking the replacement pod, or nil if the pod was not checked.
	Next *NextPod
	// Images is the result of a trial pull of the replacement pod's images.
	Images ImageTrial
}

// ImageTrial is the state of pulling the images of a replacement pod on a node. The zero value means that they were pulled, or need no trial.
// At most one field is set.
type ImageTrial struct {
	// Pod names the pod that is still pulling the images.
	Pod string
	// Failure says which image definitely cannot be pulled, and why.
	Failure string
	// Skipped says why the trial has no result.
	Skipped string
}

// NextPod describes a member's replacement pod before the pod exists. The zero value means that no problem is known.
type NextPod struct {
	// Denied is the API server's refusal to create the pod or one of the pod's PVCs. Missing lists objects that the pod needs but that do
	// not exist.
	Denied  string
	Missing []string
	// MovedData says where the running pod has its data on a PVC, if the replacement pod would look elsewhere.
	MovedData string
	// NoNode says why no node fits the replacement pod of a member that the user would stop. Only doctor sets this field.
	NoNode string
	// Unchecked lists what could not be checked, usually because of a missing permission.
	Unchecked []string
	// Image and Name are etcd's image and --name, if they differ from the running pod. Changes describes all such differences.
	Image, Name Difference
	Changes     []string
	// PeerPorts holds the ports of --listen-peer-urls, if the running pod and the replacement pod have no port in common.
	PeerPorts Difference
	// ClosedPeerPort is a new peer port that etcd would advertise but not listen on.
	ClosedPeerPort string
	// InvalidNumber is a changed flag with its value, if etcd needs an integer and cannot parse the value.
	InvalidNumber string
	// LowerQuota is the replacement pod's database quota in bytes, if that quota may be lower than the quota of the running pod.
	LowerQuota int64
	// ForcesNewCluster is true if etcd would start with --force-new-cluster.
	ForcesNewCluster bool
	// ChecksHashes is true if etcd would make the other members scan their databases at startup. The scan blocks those members.
	ChecksHashes bool
	// ErasesData is true if the start script would erase the member's data unless a majority of the members is healthy.
	ErasesData bool
}

// Difference holds the value of a setting in the running pod and in the replacement pod. The zero value means that there is no difference.
type Difference struct{ From, To string }

// Owner is a GitOps tool, or an operator other than etcd-druid, that reconciles a StatefulSet. The zero value means that there is no such
// owner.
type Owner struct {
	Name string
	// Operator is true if the owner generates the StatefulSet instead of applying a user's manifest.
	Operator bool
	// Pause explains how to pause the owner. Declare explains how to declare that the owner is paused. Paused is true if a user has made
	// that declaration.
	Pause, Declare string
	Paused         bool
}
