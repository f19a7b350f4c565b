package build

import (
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"strings"
)

// ErrNoEtcd34 means that etcd 3.4 is not available for this system. A failed download returns a different error.
var ErrNoEtcd34 = errors.New("this system can't have etcd 3.4")

// Etcd34 returns etcd 3.4 from the packages of Debian 12. That version cannot be built from Go modules, because it needs gRPC versions that
// the module does not declare. The packages are only unpacked, because installing them would start a service.
func (b Builder) Etcd34(ctx context.Context) (Built, error) {
	if runtime.GOARCH != "amd64" {
		return Built{}, fmt.Errorf("%w: the lab runs it only on amd64, and this is %s", ErrNoEtcd34, runtime.GOARCH)
	}
	for _, tool := range []string{"apt-get", "apt-cache", "dpkg"} {
		if _, err := exec.LookPath(tool); err != nil {
			return Built{}, fmt.Errorf("%w: it comes from Debian's package etcd-server, and there is no %s", ErrNoEtcd34, tool)
		}
	}
	if cached, _ := filepath.Glob(filepath.Join(b.Layout.Binaries(), "etcd34-3.4.*[0-9]")); len(cached) > 0 {
		dir := cached[len(cached)-1]
		return Built{Dir: dir, Version: strings.TrimPrefix(filepath.Base(dir), "etcd34-")}, nil
	}
	version, err := debianVersion(ctx, "etcd-server")
	if err != nil {
		return Built{}, err
	}
	// 3.4.23+dfsg-1+deb12u2 packages etcd 3.4.23.
	upstream, _, _ := strings.Cut(version, "+")
	upstream, _, _ = strings.Cut(upstream, "-")
	if !strings.HasPrefix(upstream, "3.4.") {
		return Built{}, fmt.Errorf("%w: its package etcd-server has version %s", ErrNoEtcd34, version)
	}
	built := Built{Dir: filepath.Join(b.Layout.Binaries(), "etcd34-"+upstream), Version: upstream}
	err = b.cached(ctx, built.Dir, "etcd "+upstream+" (from Debian's packages)", func(tmp string) error {
		return unpack(ctx, tmp, []string{"etcd-server", "etcd-client"}, "etcd", "etcdctl")
	})
	return built, err
}

// Busybox returns Debian's static busybox, which is the shell of images that need one.
func (b Builder) Busybox(ctx context.Context) (Built, error) {
	built := Built{Dir: filepath.Join(b.Layout.Binaries(), "busybox")}
	return built, b.cached(ctx, built.Dir, "busybox (from Debian's package)", func(tmp string) error {
		if _, err := debianVersion(ctx, "busybox-static"); err != nil {
			return err
		}
		return unpack(ctx, tmp, []string{"busybox-static"}, "busybox")
	})
}

// Registry returns Debian's build of the OCI registry of the distribution project, as docker-registry.
func (b Builder) Registry(ctx context.Context) (Built, error) {
	built := Built{Dir: filepath.Join(b.Layout.Binaries(), "registry")}
	return built, b.cached(ctx, built.Dir, "a registry (from Debian's package)", func(tmp string) error {
		if _, err := debianVersion(ctx, "docker-registry"); err != nil {
			return err
		}
		return unpack(ctx, tmp, []string{"docker-registry"}, "docker-registry")
	})
}

// unpack downloads packages, and extracts only the given programs into dir.
func unpack(ctx context.Context, dir string, packages []string, programs ...string) error {
	unpacked := filepath.Join(dir, "unpacked")
	for _, pkg := range packages {
		if _, err := output(ctx, dir, "apt-get", "download", "-q", pkg); err != nil {
			return err
		}
		debs, err := filepath.Glob(filepath.Join(dir, pkg+"_*.deb"))
		if err != nil || len(debs) != 1 {
			return fmt.Errorf("apt-get download %s left %d files, not one", pkg, len(debs))
		}
		if _, err := output(ctx, dir, "dpkg", "-x", debs[0], unpacked); err != nil {
			return err
		}
		if err := os.Remove(debs[0]); err != nil {
			return fmt.Errorf("removing a package that is unpacked: %w", err)
		}
	}
	for _, name := range programs {
		err := os.Rename(filepath.Join(unpacked, "usr/bin", name), filepath.Join(dir, name))
		if errors.Is(err, os.ErrNotExist) { // before Debian 13, some packages use /bin
			err = os.Rename(filepath.Join(unpacked, "bin", name), filepath.Join(dir, name))
		}
		if err != nil {
			return fmt.Errorf("taking %s from /usr/bin or /bin of Debian's package: %w", name, err)
		}
	}
	return os.RemoveAll(unpacked)
}

func debianVersion(ctx context.Context, pkg string) (string, error) {
	for attempt := 0; ; attempt++ {
		out, err := output(ctx, "", "apt-cache", "show", "--no-all-versions", pkg)
		for line := range strings.Lines(out) {
			if v, ok := strings.CutPrefix(line, "Version: "); ok {
				return strings.TrimSpace(v), nil
			}
		}
		if attempt > 0 {
			return "", fmt.Errorf("apt knows no package %s even after apt-get update: %w", pkg, err)
		}
		if _, err := output(ctx, "", "apt-get", "update", "-q"); err != nil {
			return "", err
		}
	}
}

func output(ctx context.Context, dir, name string, args ...string) (string, error) {
	cmd := exec.CommandContext(ctx, name, args...)
	cmd.Dir = dir
	out, err := cmd.CombinedOutput()
	if err != nil {
		return string(out), fmt.Errorf("%s %s: %w\n%s", name, strings.Join(args, " "), err, strings.TrimSpace(string(out)))
	}
	return string(out), nil
}
