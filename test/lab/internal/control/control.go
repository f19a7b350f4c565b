// Package control is the API for controlling the lab from the host. The manager in the sandbox serves HTTP on a Unix socket in the lab's
// directory, so the API server's forwarder on 127.0.0.1 remains the only open port.
package control

import (
	"time"

	"github.com/etcdmember/kubectl-etcdmember/test/lab/internal/proc"
)

// Status is the status of the lab.
type Status struct {
	// Ready is set once everything is up.
	Ready bool `json:"ready"`
	// Failed says why the lab will not become ready.
	Failed     string        `json:"failed,omitempty"`
	Started    time.Time     `json:"started"`
	Steps      []Step        `json:"steps"`
	Kubernetes string        `json:"kubernetes"`
	Components []proc.Status `json:"components"`
	Faults     []Fault       `json:"faults"`
	Images     []Image       `json:"images"`
}

// Step is one part of starting the lab.
type Step struct {
	Name string `json:"name"`
	// Took is the duration of the step. At is when the step finished, relative to the lab's start.
	Took time.Duration `json:"took"`
	At   time.Duration `json:"at"`
}

// Image is an image that is loaded on all nodes.
type Image struct {
	Ref    string `json:"ref"`
	Path   string `json:"path,omitempty"`
	Digest string `json:"digest"`
}

// FaultKind is the type of a fault.
type FaultKind string

// These faults last until they are healed. Package cluster implements them.
const (
	Freeze    FaultKind = "Freeze"
	Crash     FaultKind = "Crash"
	BlackHole FaultKind = "BlackHole"
	Partition FaultKind = "Partition"
	Fill      FaultKind = "Fill"
	ReadOnly  FaultKind = "ReadOnly"
	Stop      FaultKind = "Stop"
	KillNode  FaultKind = "KillNode"
	AddNode   FaultKind = "AddNode"
)

// The faults that happen once.
const (
	Kill    FaultKind = "Kill"
	Corrupt FaultKind = "Corrupt"
)

// Fault is a requested or active fault.
type Fault struct {
	// ID is given by the lab.
	ID        string    `json:"id,omitempty"`
	Kind      FaultKind `json:"kind"`
	Namespace string    `json:"namespace,omitempty"`
	Pod       string    `json:"pod,omitempty"`
	// Claim names a PVC for Fill, ReadOnly and Corrupt, instead of Pod and Volume. The PVC does not have to be in use.
	Claim string `json:"claim,omitempty"`
	// Container is the target of Freeze, Crash and Kill.
	Container string `json:"container,omitempty"`
	// Processes limits Freeze, Crash and Kill to those processes of the container that run a program with one of these
	// file names.
	Processes []string `json:"processes,omitempty"`
	// Component is the target of Stop.
	Component string `json:"component,omitempty"`
	// Node is the target of KillNode. Zone is where AddNode puts the spare node.
	Node string `json:"node,omitempty"`
	Zone string `json:"zone,omitempty"`
	// Signal is the signal to send. Zero means SIGKILL for Kill, and SIGTERM for Stop.
	Signal int `json:"signal,omitempty"`
	// From limits a Partition to these pods of the same namespace.
	From []string `json:"from,omitempty"`
	// Volume names a volume in the pod's spec, for Fill, ReadOnly and Corrupt.
	Volume string `json:"volume,omitempty"`
	// Leave is how many bytes Fill leaves free.
	Leave int64 `json:"leave,omitempty"`
	// Corruption describes the damage for Corrupt.
	Corruption *Corruption `json:"corruption,omitempty"`
	// For is the time after which the fault heals automatically, even if the caller has exited. Zero disables automatic healing.
	For   time.Duration `json:"for,omitempty"`
	Since time.Time     `json:"since,omitzero"`
}

// Corruption is one way to damage an etcd's database or log.
type Corruption struct {
	Kind CorruptionKind `json:"kind"`
	// Path is relative to the volume. A pattern, such as data/member/wal/*.wal, selects the last match by name.
	Path string `json:"path"`
	// From and To are the old and the new bytes for CorruptValue. They must have the same length.
	From []byte `json:"from,omitempty"`
	To   []byte `json:"to,omitempty"`
}

// DBPath is the default path of etcd's database, relative to the volume.
const DBPath = "data/member/snap/db"

// CorruptionKind names a way to damage a file.
type CorruptionKind string

const (
	// CorruptValue replaces all occurrences of some bytes. The file structure stays intact, but the data differs from other members. Only a
	// hash comparison detects this corruption.
	CorruptValue CorruptionKind = "Value"
	// CorruptPages overwrites the middle third of the file's used part with noise.
	CorruptPages CorruptionKind = "Pages"
	// CorruptFlip inverts the 16-byte header of every page in the middle third of the file's used part.
	CorruptFlip CorruptionKind = "Flip"
	// CorruptMeta zeroes both of bbolt's meta pages: the file can't be opened any more.
	CorruptMeta CorruptionKind = "Meta"
	// CorruptTruncate truncates the file to half of the used part.
	CorruptTruncate CorruptionKind = "Truncate"
	// CorruptEmpty truncates the file to zero bytes.
	CorruptEmpty CorruptionKind = "Empty"
)

// Volume describes the file system behind a PVC.
type Volume struct {
	Node      string `json:"node"`
	Path      string `json:"path"`
	Size      uint64 `json:"size"`
	Available uint64 `json:"available"`
}

// failure is the body of an error response.
type failure struct {
	Error string `json:"error"`
}
