package lab

import (
	"context"
	"errors"
	"fmt"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"sync"
	"testing"
	"time"

	"k8s.io/client-go/kubernetes"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/clientcmd"

	"github.com/etcdmember/kubectl-etcdmember/test/lab/internal/build"
	"github.com/etcdmember/kubectl-etcdmember/test/lab/internal/control"
	"github.com/etcdmember/kubectl-etcdmember/test/lab/internal/host"
	"github.com/etcdmember/kubectl-etcdmember/test/lab/internal/launch"
	"github.com/etcdmember/kubectl-etcdmember/test/lab/internal/layout"
	"github.com/etcdmember/kubectl-etcdmember/test/lab/owncluster"
	"github.com/etcdmember/kubectl-etcdmember/test/tier"
)

// EnvLab makes tests use the lab even if a context is named. The value must be 1, which `eval "$(lab env)"` sets.
const EnvLab = owncluster.EnvLab

// startTimeout allows for the first start on a machine, which builds Kubernetes.
const startTimeout = 40 * time.Minute

// Lab is a cluster to test on.
type Lab struct {
	kubeconfig string
	kubectl    string
	config     *rest.Config
	client     kubernetes.Interface
	// launcher is nil when the cluster is the caller's own.
	launcher *launch.Launcher

	loadOnce sync.Map // image name -> *sync.Once-guarded result
}

var get = sync.OnceValues(func() (*Lab, error) {
	ctx, cancel := context.WithTimeout(context.Background(), startTimeout)
	defer cancel()
	return attach(ctx)
})

// Get returns the lab. A plain 'go test' skips the test. Otherwise, the test fails if the lab is unavailable. Get starts
// the lab only if EnvLab is set.
func Get(t testing.TB) *Lab {
	t.Helper()
	tier.Needs(t, tier.Lab)
	l, err := get()
	if err != nil {
		t.Fatalf("this test needs the lab: %v", err)
	}
	return l
}

func attach(ctx context.Context) (*Lab, error) {
	where, err := layout.Default()
	if err != nil {
		return nil, err
	}
	launcher := launch.New(where, os.Stderr)
	own, err := owncluster.Kubeconfig()
	if err != nil {
		return nil, err
	}
	if own != "" {
		kubectl, err := exec.LookPath("kubectl")
		if err != nil {
			if kubectl, err = launcher.Kubectl(ctx); err != nil {
				return nil, fmt.Errorf("building a kubectl, since there is none in PATH: %w", err)
			}
		}
		return newLab(own, kubectl, nil)
	}
	s, err := launcher.Client().Status(ctx)
	if err != nil || !s.Ready {
		if err := start(ctx); err != nil {
			return nil, err
		}
	}
	if err := launcher.CheckKubernetes(); err != nil {
		return nil, fmt.Errorf("%w. Run 'make lab-down lab-up', or set %s", err, launch.EnvKubernetes)
	}
	return newLab(where.Kubeconfig(), filepath.Join(where.Bin(), "kubectl"), launcher)
}

// start runs `lab up`, because the sandbox needs the lab's executable and not the test binary. Concurrent calls from several packages wait
// for the first call.
func start(ctx context.Context) error {
	if err := host.Check(); err != nil {
		return err
	}
	if os.Getenv(EnvLab) != "1" {
		return errors.New("the lab is down. Run 'make lab-up'")
	}
	root, err := layout.RepoRoot()
	if err != nil {
		return err
	}
	cmd := exec.CommandContext(ctx, "go", "run", "-trimpath", "./test/lab/cmd/lab", "up")
	cmd.Dir = root
	cmd.Env = append(os.Environ(), "CGO_ENABLED=0")
	var said strings.Builder
	cmd.Stderr = &said
	if err := cmd.Run(); err != nil {
		return fmt.Errorf("starting the lab: %w:\n%s", err, strings.TrimSpace(said.String()))
	}
	return nil
}

func newLab(kubeconfig, kubectl string, launcher *launch.Launcher) (*Lab, error) {
	config, err := clientcmd.NewNonInteractiveDeferredLoadingClientConfig(
		&clientcmd.ClientConfigLoadingRules{ExplicitPath: kubeconfig}, nil).ClientConfig()
	if err != nil {
		return nil, fmt.Errorf("reading kubeconfig %s: %w", kubeconfig, err)
	}
	config.QPS, config.Burst = 100, 200
	client, err := kubernetes.NewForConfig(config)
	if err != nil {
		return nil, fmt.Errorf("making a client of the cluster: %w", err)
	}
	return &Lab{kubeconfig: kubeconfig, kubectl: kubectl, config: config, client: client, launcher: launcher}, nil
}

// RESTConfig returns a copy of the administrator's configuration.
func (l *Lab) RESTConfig() *rest.Config { return rest.CopyConfig(l.config) }

// Kubeconfig is the path of an administrator's kubeconfig.
func (l *Lab) Kubeconfig() string { return l.kubeconfig }

// Client is an administrator's client.
func (l *Lab) Client() kubernetes.Interface { return l.client }

// KubectlPath is a kubectl that fits the cluster.
func (l *Lab) KubectlPath() string { return l.kubectl }

// IsOwn says whether the cluster is the caller's own rather than the lab.
func (l *Lab) IsOwn() bool { return l.launcher == nil }

// Kubectl runs kubectl and returns the standard output. The test fails if kubectl fails.
func (l *Lab) Kubectl(t testing.TB, args ...string) string {
	t.Helper()
	out, err := l.TryKubectl(t.Context(), args...)
	if err != nil {
		t.Fatal(err)
	}
	return out
}

// TryKubectl runs kubectl and returns the standard output.
func (l *Lab) TryKubectl(ctx context.Context, args ...string) (string, error) {
	cmd := exec.CommandContext(ctx, l.kubectl, args...)
	cmd.Env = append(os.Environ(), "KUBECONFIG="+l.kubeconfig)
	var complaint strings.Builder
	cmd.Stderr = &complaint
	out, err := cmd.Output()
	if err != nil {
		return string(out), fmt.Errorf("kubectl %s: %w: %s", strings.Join(args, " "), err, strings.TrimSpace(complaint.String()))
	}
	return string(out), nil
}

// errOwn tells why a test of a fault can't pass on a cluster that is not the lab.
var errOwn = errors.New("this needs the lab, for it reaches below Kubernetes, and " + owncluster.EnvContext + " names a cluster of your own: unset it, or set " + EnvLab + "=1")

// control returns a client for the lab's manager, or errOwn on any other cluster.
func (l *Lab) control() (control.Client, error) {
	if l.IsOwn() {
		return control.Client{}, errOwn
	}
	return l.launcher.Client(), nil
}

// Dial connects to an IP address or a DNS name in the cluster's network. The connection works even while the API server and the kubelets
// are down. Only the lab supports Dial.
func (l *Lab) Dial(ctx context.Context, address string) (net.Conn, error) {
	c, err := l.control()
	if err != nil {
		return nil, err
	}
	return c.Dial(ctx, address)
}

// LoadImages builds images of the current checkout, such as "agent", "controller" or "etcd:3.6", and loads them on all nodes once per test
// run. On any other cluster than the lab, the images must already exist.
func (l *Lab) LoadImages(t testing.TB, names ...string) {
	t.Helper()
	if l.IsOwn() {
		return
	}
	for _, name := range names {
		load, _ := l.loadOnce.LoadOrStore(name, sync.OnceValue(func() error {
			_, err := l.launcher.Load(context.Background(), name)
			return err
		}))
		if err := load.(func() error)(); errors.Is(err, build.ErrNoEtcd34) {
			t.Skip(err)
		} else if err != nil {
			t.Fatalf("giving the image %s to the lab's nodes: %v", name, err)
		}
	}
}

// Pause returns the polling delay for a wait that started at begun. The delay grows, because polling takes CPU time from the awaited work.
func Pause(begun time.Time) time.Duration {
	return min(100*time.Millisecond+time.Since(begun)/5, 500*time.Millisecond)
}
