// Package source reads facts about etcd clusters, from a Kubernetes API server or from files. A malformed field is reported as a problem, and
// the corresponding fact is unknown.
package source

import (
	"io"

	"k8s.io/client-go/rest"

	"github.com/etcdmember/kubectl-etcdmember/internal/inspect/source"
)

type (
	// Server reads from an API server, with its method Read.
	Server = source.Server
	// ReadOptions select what a Server reads.
	ReadOptions = source.ReadOptions
	// Set has the objects that were read. Its method Clusters combines them.
	Set = source.Set
)

// NewServer returns a Server without sending any request.
func NewServer(cfg *rest.Config) (*Server, error) { return source.NewServer(cfg) }

// ReadFiles reads objects, reports and logs from files, folders and archives. The name "-" means stdin.
func ReadFiles(names []string, stdin io.Reader) (*Set, error) { return source.ReadFiles(names, stdin) }
