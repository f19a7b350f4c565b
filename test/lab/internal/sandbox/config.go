// Package sandbox runs the lab's cluster in separate namespaces and cgroups.
//
// There are three nested processes. The supervisor runs on the host, and owns the lab's lock, listener and cgroups. The supervisor starts
// init as PID 1 in new PID, mount, network, UTS and IPC namespaces. Init starts the manager, which runs the cluster (see package cluster).
//
// If the supervisor exits for any reason, the kernel kills init and every process in the PID namespace. The mounts, links and loop devices
// then disappear too.
package sandbox

import (
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"

	"github.com/etcdmember/kubectl-etcdmember/hack/image/images"
	"github.com/etcdmember/kubectl-etcdmember/test/lab/internal/layout"
)

// Config says what to run. It is written by `lab up` and read by the processes in the sandbox.
type Config struct {
	Layout layout.Layout
	// Nodes is the number of nodes.
	Nodes int
	// Kubernetes, Etcd and CoreDNS are folders with binaries.
	Kubernetes, Etcd, CoreDNS string
	// Prebuilt is true if each Kubernetes component has a separate binary, as in a release.
	Prebuilt bool
	// Images are imported when the nodes start. The first one is the pause image.
	Images []images.Archive
	// Port is the host port of the API server.
	Port int
}

// SpareNode is a node that joins the cluster only on request.
const SpareNode = "spare"

// NodeNames returns node1, node2 and so on, followed by SpareNode.
func (c Config) NodeNames() []string {
	names := make([]string, c.Nodes)
	for i := range names {
		names[i] = fmt.Sprintf("node%d", i+1)
	}
	return append(names, SpareNode)
}

// State holds the PIDs and the port of the lab, as seen from the host.
type State struct {
	Supervisor int `json:"supervisor"`
	Init       int `json:"init"`
	Port       int `json:"port"`
}

// ReadJSON reads v from path.
func ReadJSON(path string, v any) error {
	text, err := os.ReadFile(path)
	if err != nil {
		return fmt.Errorf("reading the lab's state: %w", err)
	}
	if err := json.Unmarshal(text, v); err != nil {
		return fmt.Errorf("understanding %s: %w", path, err)
	}
	return nil
}

// WriteJSON atomically writes v to path.
func WriteJSON(path string, v any) error {
	text, err := json.MarshalIndent(v, "", "  ")
	if err != nil {
		return fmt.Errorf("encoding the lab's state: %w", err)
	}
	if err := os.MkdirAll(filepath.Dir(path), 0o755); err != nil {
		return fmt.Errorf("making room for the lab's state: %w", err)
	}
	if err := os.WriteFile(path+".tmp", append(text, '\n'), 0o644); err != nil {
		return fmt.Errorf("writing the lab's state: %w", err)
	}
	if err := os.Rename(path+".tmp", path); err != nil {
		return fmt.Errorf("writing the lab's state: %w", err)
	}
	return nil
}
