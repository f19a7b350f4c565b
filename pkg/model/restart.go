package model

import "time"

// Restart has the facts that decide whether a member comes back from a stop. The zero value knows no obstacle.
type Restart struct {
	Data DataPlace
	// NoNodeForOld says why no node fits its next pod with its present volumes, and NoNodeForNew with the new ones of a task. Empty: one does.
	NoNodeForOld, NoNodeForNew string
	// Neighbours is how many other members at least will run on its node, if its next pod has to leave the present one.
	Neighbours int
	// OtherNode is a node that fits its replacement pod, if that has to leave the present node.
	OtherNode string
	// RequestsUnchecked says why it is unknown whether the requests of its replacement pod fit a node.
	RequestsUnchecked string
	// NodesUnread says that the right to find that out is missing.
	NodesUnread bool
	// NodeLost says that the node of its pod can't be reached, or is out of service.
	NodeLost bool
	// Addresses are those of its pod that the next one may not have, separated by spaces. AddressKnown says that its pod has any.
	Addresses    string
	AddressKnown bool
	// ReadyTakes is how long its next pod will need from its start until it is ready.
	ReadyTakes time.Duration
	// Next is what a trial of that pod has shown. Nil: it was not tried.
	Next *NextPod
	// Images is what a trial of the images of that pod has shown.
	Images ImageTrial
}

// ImageTrial is the state of pulling the images of a replacement pod on a node. The zero value means that they were pulled, or need no trial.
// At most one field is set.
type ImageTrial struct {
	// Pod names the pod that is still pulling them.
	Pod string
	// Failure says which image definitely cannot be pulled, and why.
	Failure string
	// Skipped says why the trial has no result.
	Skipped string
}

// NextPod is what is known of a member's next pod before that exists. The zero value knows no obstacle.
type NextPod struct {
	// Denied is the API server's refusal to create it, or a claim of it. Missing are the objects that it needs, and that do not exist.
	Denied  string
	Missing []string
	// Unchecked is what could not be tried, mostly for lack of a right.
	Unchecked []string
	// Image and Name are etcd's image and --name, if they differ from those of the running pod. Changes describe all such differences.
	Image, Name Difference
	Changes     []string
	// PeerPorts are those of --listen-peer-urls, if the two pods have none in common.
	PeerPorts Difference
	// ClosedPeerPort is one that etcd would newly advertise, and not listen on.
	ClosedPeerPort string
	// LowerQuota is etcd's quota in bytes, if it may be below that of the running pod.
	LowerQuota int64
	// ForcesNewCluster says that etcd would start with --force-new-cluster.
	ForcesNewCluster bool
	// ChecksHashes says that etcd would have the other members scan their databases when it starts, which blocks them.
	ChecksHashes bool
}

// Difference is a setting in the running pod and in the next one. The zero value is none.
type Difference struct{ From, To string }

// Owner is an operator other than etcd-druid, or a GitOps tool, that reconciles a StatefulSet. The zero value is none.
type Owner struct {
	Name string
	// Operator says that it computes the StatefulSet, and does not apply a person's manifest.
	Operator bool
	// Pause says how to pause it, and Declare how to say that it is paused. Paused: a person has said that.
	Pause, Declare string
	Paused         bool
}
