package launch

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/test/lab/internal/build"
	"github.com/etcdmember/kubectl-etcdmember/test/lab/internal/sandbox"
)

// EnvKubernetes names a folder with the binaries of another Kubernetes, which a lab then starts with.
const EnvKubernetes = "ETCDMEMBER_LAB_KUBERNETES"

func prebuilt(dir string) (build.Built, error) {
	dir, err := filepath.Abs(dir)
	if err != nil {
		return build.Built{}, fmt.Errorf("reading %s: %w", EnvKubernetes, err)
	}
	built := build.Built{Dir: dir}
	for _, name := range []string{"kube-apiserver", "kube-controller-manager", "kube-scheduler", "kube-proxy", "kubelet", "kubectl"} {
		if !built.Has(name) {
			return built, fmt.Errorf("%s has no %s: set %s to a folder with all binaries of a Kubernetes release", dir, name, EnvKubernetes)
		}
	}
	return built, nil
}

// ErrOtherKubernetes means that the running lab differs from the lab that would be started now.
var ErrOtherKubernetes = errors.New("the lab runs another Kubernetes")

// CheckKubernetes returns ErrOtherKubernetes unless the lab was started with the binaries that EnvKubernetes names. If
// that variable is empty, the lab must run the pinned version.
func (l *Launcher) CheckKubernetes() error {
	var running sandbox.Config
	if err := sandbox.ReadJSON(l.Layout.Config(), &running); err != nil {
		return err
	}
	if wanted, err := l.isWanted(running); wanted || err != nil {
		return err
	}
	return fmt.Errorf("%w, from %s", ErrOtherKubernetes, running.Kubernetes)
}

func (l *Launcher) isWanted(running sandbox.Config) (bool, error) {
	if dir := os.Getenv(EnvKubernetes); dir != "" {
		wanted, err := prebuilt(dir)
		return wanted.Dir == running.Kubernetes, err
	}
	b, err := l.builder()
	if err != nil {
		return false, err
	}
	version, err := b.Version(build.Kubernetes)
	prefix := build.Kubernetes.Name + "-" + strings.TrimPrefix(version, "v") + "-"
	return !running.Prebuilt && strings.HasPrefix(filepath.Base(running.Kubernetes), prefix), err
}

// DownIfOther stops a lab that runs another Kubernetes.
func (l *Launcher) DownIfOther(ctx context.Context) error {
	if _, err := l.Client().Status(ctx); err != nil {
		return nil // The lab is down.
	}
	err := l.CheckKubernetes()
	if !errors.Is(err, ErrOtherKubernetes) {
		return err
	}
	fmt.Fprintf(l.Log, "%v, and is replaced\n", err)
	return l.Down(ctx)
}
