// Package build builds the lab's binaries, and caches them by version and by a hash of their inputs. Nothing is built twice, and no stale
// binary is used.
package build

import (
	"bytes"
	"context"
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"runtime"
	"slices"
	"strings"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/test/lab/internal/layout"
)

// Set is a group of binaries that are built and cached together.
type Set struct {
	// Name is the set's folder in test/lab/bin.
	Name string
	// Pin is the module whose version is the set's version.
	Pin string
	// Packages maps the name of a binary to the package that it is built from.
	Packages map[string]string
	// Links maps the names of symbolic links to binaries that select a program by argv[0].
	Links map[string]string
	// Stamp returns additional linker flags for a version such as "v1.2.3".
	Stamp func(version string) []string
	// NoInlining lists modules to compile without inlining, which is a fifth faster. List only modules that use little run time. Do not
	// list modules that the project imports, because they would be compiled twice. kubectl keeps inlining, because benchmarks compare
	// against kubectl.
	NoInlining []string
}

// noDWARF must match the compiler flag in the Makefile. Otherwise, the Go build cache stores everything twice.
const noDWARF = "-dwarf=false"

// The sets that can be built from Go modules.
var (
	Kubernetes = Set{Name: "k8s", Pin: "k8s.io/kubernetes", Packages: map[string]string{"k8s": "."},
		Links: map[string]string{"kubectl": "k8s"}, Stamp: kubernetesStamp,
		NoInlining: []string{"k8s.io/kubernetes", "k8s.io/apiserver", "k8s.io/kube-aggregator", "k8s.io/kubelet",
			"k8s.io/cri-api", "k8s.io/dynamic-resource-allocation", "k8s.io/metrics", "github.com/google/cadvisor"}}
	CoreDNS = Set{Name: "coredns", Pin: "github.com/coredns/coredns", Packages: map[string]string{"coredns": "."}}
	Etcd35  = etcd("etcd35")
	Etcd36  = etcd("etcd36")
	Etcd37  = etcd("etcd37")
)

// Etcd35Reporting returns the set of etcd 3.5 whose programs report another version. They do not have the defects of that version.
func Etcd35Reporting(version string) Set {
	s := Etcd35
	s.Stamp = func(string) []string { return []string{"-X", "go.etcd.io/etcd/api/v3/version.Version=" + version} }
	return s
}

func etcd(name string) Set {
	return Set{Name: name, Pin: "go.etcd.io/etcd/server/v3", Packages: map[string]string{
		"etcd":    "go.etcd.io/etcd/server/v3",
		"etcdctl": "go.etcd.io/etcd/etcdctl/v3",
		"etcdutl": "go.etcd.io/etcd/etcdutl/v3",
	}}
}

// kubernetesStamp sets the version as the Kubernetes build does. Otherwise, `kubectl version` cannot parse the server version, and the API
// server assumes version 0.
func kubernetesStamp(version string) []string {
	part := strings.Split(strings.TrimPrefix(version, "v"), ".")
	return []string{
		"-X", "k8s.io/component-base/version.gitVersion=" + version,
		"-X", "k8s.io/component-base/version.gitMajor=" + part[0],
		"-X", "k8s.io/component-base/version.gitMinor=" + part[1],
		"-X", "k8s.io/component-base/version.gitTreeState=clean",
		"-X", "k8s.io/client-go/pkg/version.gitVersion=" + version,
	}
}

// Built is a set in the cache.
type Built struct {
	// Dir holds the binaries by their names.
	Dir string
	// Version is the version of the pinned module, without "v".
	Version string
}

// Path returns the path of a binary in the set.
func (b Built) Path(name string) string { return filepath.Join(b.Dir, name) }

// Builder builds sets from a checkout into a cache.
type Builder struct {
	// Root is the root directory of the checkout.
	Root   string
	Layout layout.Layout
	// Log receives the progress of builds. Cache hits are not logged.
	Log io.Writer
}

// Version is what the checkout pins for the set.
func (b Builder) Version(s Set) (string, error) {
	return pinned(filepath.Join(b.Root, "test", "lab", "bin", s.Name), s.Pin)
}

// Build returns the set from the cache, or builds it.
func (b Builder) Build(ctx context.Context, s Set) (Built, error) {
	dir := filepath.Join(b.Root, "test", "lab", "bin", s.Name)
	version, err := pinned(dir, s.Pin)
	if err != nil {
		return Built{}, err
	}
	ldflags := []string{"-s", "-w"}
	if s.Stamp != nil {
		ldflags = append(ldflags, s.Stamp(version)...)
	}
	flags := []string{"-ldflags=" + strings.Join(ldflags, " ")}
	for _, module := range s.NoInlining {
		flags = append(flags, "-gcflags="+module+"/...="+noDWARF+" -l")
	}
	key, err := hashOf(dir, slices.Concat(flags, []string{runtime.Version(), runtime.GOARCH}, sortedKeys(s.Links)))
	if err != nil {
		return Built{}, err
	}
	plain := strings.TrimPrefix(version, "v")
	built := Built{Dir: filepath.Join(b.Layout.Binaries(), s.Name+"-"+plain+"-"+key), Version: plain}
	err = b.cached(ctx, built.Dir, s.Name+" "+plain, func(tmp string) error {
		for _, name := range sortedKeys(s.Packages) {
			if err := goBuild(ctx, dir, filepath.Join(tmp, name), s.Packages[name], flags...); err != nil {
				return err
			}
		}
		for _, name := range sortedKeys(s.Links) {
			if err := os.Symlink(s.Links[name], filepath.Join(tmp, name)); err != nil {
				return fmt.Errorf("linking %s: %w", name, err)
			}
		}
		return nil
	})
	return built, err
}

// Own builds a command of this checkout. It relies on the Go build cache, which detects changes more reliably than a hash of ours and needs
// only a second.
func (b Builder) Own(ctx context.Context, pkg, out string) error {
	if err := os.MkdirAll(filepath.Dir(out), 0o755); err != nil {
		return fmt.Errorf("making room for %s: %w", out, err)
	}
	// Use a unique directory, because other processes and goroutines may build the same command.
	dir, err := os.MkdirTemp(filepath.Dir(out), "."+filepath.Base(out)+".")
	if err != nil {
		return fmt.Errorf("making room for %s: %w", out, err)
	}
	defer os.RemoveAll(dir)
	tmp := filepath.Join(dir, filepath.Base(out))
	// Copy the previous binary, because the go command skips linking if the output is current. A hard link would be cheaper, but overlayfs
	// refuses to rename the link back.
	if last, err := os.ReadFile(out); err == nil {
		if err := os.WriteFile(tmp, last, 0o755); err != nil {
			return fmt.Errorf("copying %s: %w", out, err)
		}
	}
	if err := goBuild(ctx, b.Root, tmp, pkg, "-ldflags=-s -w"); err != nil {
		return err
	}
	if err := os.Rename(tmp, out); err != nil {
		return fmt.Errorf("putting %s in its place: %w", out, err)
	}
	return nil
}

// cached calls fill to create dir, unless dir exists. A file lock makes concurrent calls safe.
func (b Builder) cached(ctx context.Context, dir, what string, fill func(tmp string) error) error {
	if _, err := os.Stat(dir); err == nil {
		return nil
	}
	lock, err := layout.Lock(ctx, dir+".lock", func() {
		fmt.Fprintf(b.Log, "waiting for another process that builds %s\n", what)
	})
	if err != nil {
		return err
	}
	defer lock.Close()
	if _, err := os.Stat(dir); err == nil {
		return nil
	}
	start := time.Now()
	fmt.Fprintf(b.Log, "building %s\n", what)
	tmp, err := os.MkdirTemp(filepath.Dir(dir), ".building-")
	if err != nil {
		return fmt.Errorf("making a folder to build %s in: %w", what, err)
	}
	defer os.RemoveAll(tmp)
	if err := os.Chmod(tmp, 0o755); err != nil {
		return fmt.Errorf("building %s: %w", what, err)
	}
	if err := fill(tmp); err != nil {
		return fmt.Errorf("building %s: %w", what, err)
	}
	if err := os.Rename(tmp, dir); err != nil {
		return fmt.Errorf("putting %s in the cache: %w", what, err)
	}
	fmt.Fprintf(b.Log, "built %s in %s\n", what, time.Since(start).Round(100*time.Millisecond))
	return nil
}

func goBuild(ctx context.Context, dir, out, pkg string, flags ...string) error {
	// CGO_ENABLED and the flags are the same as in the Makefile.
	cmd := exec.CommandContext(ctx, "go", slices.Concat([]string{"build", "-trimpath", "-gcflags=all=" + noDWARF, "-o", out}, flags, []string{pkg})...)
	cmd.Dir = dir
	cmd.Env = append(os.Environ(), "CGO_ENABLED=0", "GOOS=linux", "GOFLAGS=", "GOWORK=off")
	var output bytes.Buffer
	cmd.Stdout, cmd.Stderr = &output, &output
	if err := cmd.Run(); err != nil {
		return fmt.Errorf("go build %s in %s: %w\n%s", pkg, dir, err, strings.TrimSpace(output.String()))
	}
	return nil
}

// pinned is the version of module that dir/go.mod requires.
func pinned(dir, module string) (string, error) {
	path := filepath.Join(dir, "go.mod")
	text, err := os.ReadFile(path)
	if err != nil {
		return "", fmt.Errorf("reading which %s to build: %w", module, err)
	}
	m := regexp.MustCompile(`(?m)^\s*(?:require )?` + regexp.QuoteMeta(module) + ` (v[0-9]\S*)`).FindSubmatch(text)
	if m == nil {
		return "", fmt.Errorf("%s requires no version of %s", path, module)
	}
	return string(m[1]), nil
}

// hashOf hashes the files of a pinning module, which determine all sources of the binaries, together with further inputs.
func hashOf(dir string, more []string) (string, error) {
	files, err := filepath.Glob(filepath.Join(dir, "*"))
	if err != nil {
		return "", fmt.Errorf("listing %s: %w", dir, err)
	}
	slices.Sort(files)
	h := sha256.New()
	for _, f := range files {
		text, err := os.ReadFile(f)
		if err != nil {
			return "", fmt.Errorf("hashing what %s is built from: %w", dir, err)
		}
		fmt.Fprintf(h, "%s %d\n%s", filepath.Base(f), len(text), text)
	}
	fmt.Fprintf(h, "%q", more)
	return hex.EncodeToString(h.Sum(nil))[:12], nil
}

func sortedKeys(m map[string]string) []string {
	keys := make([]string, 0, len(m))
	for k := range m {
		keys = append(keys, k)
	}
	slices.Sort(keys)
	return keys
}

// Has says whether the set has a binary of that name.
func (b Built) Has(name string) bool {
	_, err := os.Stat(b.Path(name))
	return err == nil
}
