// Package layout defines the paths of the lab's files. All state is below one directory. Binaries are cached outside that directory, so
// removing a lab does not cause a rebuild.
package layout

import (
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"os"
	"path/filepath"
)

// EnvDir overrides the state directory. Each directory is an independent lab.
const EnvDir = "ETCDMEMBER_LAB_DIR"

// Layout is the directory of one lab.
type Layout struct {
	// Dir is the absolute path of the state directory.
	Dir string
	// Cache holds what outlives any lab: binaries and image archives.
	Cache string
}

// Default is the layout that the environment asks for.
func Default() (Layout, error) {
	cache, err := os.UserCacheDir()
	if err != nil {
		return Layout{}, fmt.Errorf("finding the user's cache directory: %w; set HOME or XDG_CACHE_HOME", err)
	}
	cache = filepath.Join(cache, "kubectl-etcdmember")
	dir := os.Getenv(EnvDir)
	if dir == "" {
		dir = filepath.Join(cache, "lab")
	}
	return New(dir, cache)
}

// New is the layout with state in dir and the cache in cache.
func New(dir, cache string) (Layout, error) {
	dir, err := filepath.Abs(dir)
	if err != nil {
		return Layout{}, fmt.Errorf("making %s absolute: %w", dir, err)
	}
	if cache, err = filepath.Abs(cache); err != nil {
		return Layout{}, fmt.Errorf("making %s absolute: %w", cache, err)
	}
	l := Layout{Dir: dir, Cache: cache}
	// The kernel's limit for the path of a unix socket is 108 bytes with the final zero.
	if len(l.Socket()) > 107 {
		return Layout{}, fmt.Errorf("the path %s is too long for a unix socket (107 bytes at most): set %s to a shorter path", l.Socket(), EnvDir)
	}
	return l, nil
}

// ErrNoCheckout is returned by RepoRoot outside a checkout.
var ErrNoCheckout = errors.New("not inside a checkout of kubectl-etcdmember")

// RepoRoot returns the checkout that contains the working directory. The lab builds binaries from this checkout.
func RepoRoot() (string, error) {
	dir, err := os.Getwd()
	if err != nil {
		return "", fmt.Errorf("finding the working directory: %w", err)
	}
	for start := dir; ; dir = filepath.Dir(dir) {
		if _, err := os.Stat(filepath.Join(dir, "test", "lab", "bin", "k8s", "go.mod")); err == nil {
			return dir, nil
		}
		if dir == filepath.Dir(dir) {
			return "", fmt.Errorf("%w: no test/lab/bin/k8s/go.mod in %s or above it", ErrNoCheckout, start)
		}
	}
}

// ID distinguishes the cgroups of labs on the same machine.
func (l Layout) ID() string {
	sum := sha256.Sum256([]byte(l.Dir))
	return hex.EncodeToString(sum[:4])
}

func (l Layout) in(elem ...string) string {
	return filepath.Join(append([]string{l.Dir}, elem...)...)
}

// Run holds the state of the running cluster, and is wiped when the lab starts or stops.
func (l Layout) Run() string { return l.in("run") }

// Log holds the logs. The directory is wiped only at the next start, so that a failed lab can be inspected.
func (l Layout) Log() string { return l.in("log") }

// Bin holds the lab's executable and a link to kubectl.
func (l Layout) Bin() string { return l.in("bin") }

// Kubeconfig is the administrator's kubeconfig for use on the host.
func (l Layout) Kubeconfig() string { return l.in("kubeconfig") }

// Socket is the manager's control socket.
func (l Layout) Socket() string { return l.in("control.sock") }

// Port is the file that preserves the API server's host port across restarts.
func (l Layout) Port() string { return l.in("port") }

// Config tells the sandbox what to run.
func (l Layout) Config() string { return l.in("config.json") }

// State says which processes are the lab's.
func (l Layout) State() string { return l.in("state.json") }

// UpLock is held while somebody starts or stops the lab.
func (l Layout) UpLock() string { return l.in("up.lock") }

// SupervisorLock is held while the supervisor runs. Unlike a PID file, the lock is released even after kill -9.
func (l Layout) SupervisorLock() string { return l.in("supervisor.lock") }

// PKI holds the cluster's certificates.
func (l Layout) PKI() string { return l.in("run", "pki") }

// Volumes holds the images and mounts of persistent volumes.
func (l Layout) Volumes() string { return l.in("run", "volumes") }

// Node is the directory of one node.
func (l Layout) Node(name string) string { return l.in("run", "nodes", name) }

// Images holds archives that are handed to the nodes.
func (l Layout) Images() string { return filepath.Join(l.Cache, "images") }

// Binaries holds built binaries, by version.
func (l Layout) Binaries() string { return filepath.Join(l.Cache, "bin") }
