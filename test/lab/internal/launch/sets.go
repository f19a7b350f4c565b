package launch

import (
	"context"
	"errors"
	"fmt"
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/test/lab/internal/build"
)

var sets = []build.Set{build.Kubernetes, build.CoreDNS, build.Etcd37, build.Etcd36, build.Etcd35}

// etcd34 is a set, too, but not built from a Go module.
const etcd34 = "etcd34"

// testsOfEtcd34 lists the tests that are skipped without etcd 3.4. 'go test' shows skipped tests only with -v.
const testsOfEtcd34 = "TestListOf34, TestRescue34, and the cases for 3.4 of TestLiveOldVersions, TestLogin, TestEtcdOfEachVersion and TestCauseSamples"

// SetNames are the sets of binaries that can be built.
func SetNames() []string {
	names := []string{etcd34}
	for _, s := range sets {
		names = append(names, s.Name)
	}
	return names
}

// BuildSets builds sets of binaries into the cache, which needs neither root nor Debian. If etcd 3.4 is unavailable on this system, that
// set is skipped with a message.
func (l *Launcher) BuildSets(ctx context.Context, names ...string) error {
	b, err := l.builder()
	if err != nil {
		return err
	}
next:
	for _, name := range names {
		if name == etcd34 {
			if _, err := b.Etcd34(ctx); errors.Is(err, build.ErrNoEtcd34) {
				fmt.Fprintf(l.Log, "%v. These tests are left out: %s\n", err, testsOfEtcd34)
			} else if err != nil {
				return err
			}
			continue
		}
		for _, s := range sets {
			if s.Name == name {
				if _, err := b.Build(ctx, s); err != nil {
					return err
				}
				continue next
			}
		}
		return fmt.Errorf("there is no set of binaries called %q; there are %s", name, strings.Join(SetNames(), ", "))
	}
	return nil
}

// Kubectl builds kubectl and returns the path. Neither root nor Debian is needed.
func (l *Launcher) Kubectl(ctx context.Context) (string, error) {
	b, err := l.builder()
	if err != nil {
		return "", err
	}
	built, err := b.Build(ctx, build.Kubernetes)
	return built.Path("kubectl"), err
}
