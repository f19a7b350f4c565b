//go:build soak

package krew

import (
	"bytes"
	"fmt"
	"net/http"
	"net/http/httptest"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"strings"
	"testing"
	"time"

	"sigs.k8s.io/yaml"

	"github.com/etcdmember/kubectl-etcdmember/test/lab"
)

// firstStatusWithin is how soon somebody with an archive and a kubeconfig sees the status of an etcd.
const firstStatusWithin = time.Minute

// TestInstall installs a release in each way that has no registry, and shows the status of a real etcd. 'make test-krew' builds krew itself.
func TestInstall(t *testing.T) {
	krew := krewProgram(t)
	l := lab.Get(t)
	etcd := l.StartEtcd(t, l.Namespace(t), lab.EtcdOptions{})
	archive, manifest := release(t)
	server := httptest.NewServer(http.StripPrefix("/"+tag+"/", http.FileServer(http.Dir(filepath.Dir(archive)))))
	defer server.Close()
	index := newIndex(t, bytes.ReplaceAll(manifest, []byte("https://github.com/etcdmember/kubectl-etcdmember/releases/download"), []byte(server.URL)))
	file := filepath.Join(t.TempDir(), "etcdmember.yaml")
	if err := os.WriteFile(file, manifest, 0o600); err != nil {
		t.Fatal(err)
	}

	const fromIndex = "krew, index"
	for name, install := range map[string]func(m machine){
		"archive": func(m machine) { m.run("tar", "-xzf", archive, "-C", m.bin, "kubectl-etcdmember") },
		"krew, manifest and archive": func(m machine) {
			m.run("kubectl", "krew", "install", "--manifest="+file, "--archive="+archive)
		},
		fromIndex: func(m machine) {
			m.run("kubectl", "krew", "index", "add", "etcdmember", index)
			m.run("kubectl", "krew", "install", "etcdmember/etcdmember")
		},
	} {
		t.Run(name, func(t *testing.T) {
			m := newMachine(t, l, krew)
			start := time.Now()
			install(m)
			out := m.run("kubectl", "etcdmember", "status", "sts/"+etcd.Name, "-n", etcd.Namespace, "--live", "--exit-code")
			took := time.Since(start)
			t.Logf("status after %.1f s:\n%s", took.Seconds(), out)
			if took > firstStatusWithin {
				t.Errorf("it took longer than %s", firstStatusWithin)
			}
			if out := m.run("kubectl", "etcdmember", "version"); !strings.HasPrefix(out, "kubectl-etcdmember "+tag+" ") {
				t.Errorf("'kubectl etcdmember version' prints %q", out)
			}
			if name != fromIndex { // krew uninstalls nothing before it has an index
				return
			}
			m.run("kubectl", "krew", "uninstall", "etcdmember")
			if left, err := filepath.Glob(filepath.Join(m.krew, "bin", "*")); err != nil || len(left) > 0 {
				t.Errorf("'krew uninstall' leaves %v (%v)", left, err)
			}
		})
	}
}

// TestInstallTargets runs the make targets of the README twice. The second run must replace the plugin of the first run.
func TestInstallTargets(t *testing.T) {
	krew := krewProgram(t)
	for _, target := range []string{"install", "install-krew"} {
		t.Run(target, func(t *testing.T) {
			m := newMachine(t, lab.Get(t), krew)
			m.env = append(m.env, "HOME="+os.Getenv("HOME"))                      // Go keeps its caches there.
			m.run("git", "init", "-q", filepath.Join(m.krew, "index", "default")) // Installing krew creates this index.
			for _, version := range []string{"v0.0.1", tag} {
				m.run("make", "-C", root, target, "VERSION="+version, "BINDIR="+m.bin)
				if out := m.run("kubectl", "etcdmember", "version"); !strings.HasPrefix(out, "kubectl-etcdmember "+version+" ") {
					t.Errorf("'kubectl etcdmember version' prints %q, want %s", out, version)
				}
			}
		})
	}
}

func krewProgram(t *testing.T) string {
	t.Helper()
	krew := os.Getenv("KREW")
	if krew == "" {
		t.Skip("KREW does not name krew's program: run 'make test-krew'")
	}
	return krew
}

// machine has kubectl with krew, and a kubeconfig.
type machine struct {
	t *testing.T
	// bin is in its PATH, and krew is the directory that krew installs into.
	bin, krew string
	env       []string
}

func newMachine(t *testing.T, l *lab.Lab, krew string) machine {
	t.Helper()
	home := t.TempDir()
	m := machine{t: t, bin: filepath.Join(home, "bin"), krew: filepath.Join(home, ".krew")}
	if err := os.Mkdir(m.bin, 0o755); err != nil {
		t.Fatal(err)
	}
	for name, program := range map[string]string{"kubectl": l.KubectlPath(), "kubectl-krew": krew} {
		if err := os.Symlink(program, filepath.Join(m.bin, name)); err != nil {
			t.Fatal(err)
		}
	}
	path := strings.Join([]string{filepath.Join(m.krew, "bin"), m.bin, os.Getenv("PATH")}, ":")
	m.env = append(os.Environ(), "HOME="+home, "KUBECONFIG="+l.Kubeconfig(), "PATH="+path, "KREW_ROOT="+m.krew, "KREW_NO_UPGRADE_CHECK=1")
	return m
}

// run runs a command there, and returns what it prints.
func (m machine) run(command ...string) string {
	m.t.Helper()
	cmd := exec.Command("env", command...) // which finds the command in the machine's PATH
	cmd.Env = m.env
	out, err := cmd.CombinedOutput()
	if err != nil {
		m.t.Fatalf("%s: %v\n%s", strings.Join(command, " "), err, out)
	}
	return string(out)
}

// release builds the archive for this machine with the files that .goreleaser.yaml names, and renders its manifest.
func release(t *testing.T) (archive string, manifest []byte) {
	t.Helper()
	name := fmt.Sprintf("kubectl-etcdmember_%s_%s_%s.tar.gz", tag, runtime.GOOS, runtime.GOARCH)
	archive = filepath.Join(t.TempDir(), name)
	command(t, root, "make", "bin/krew", "VERSION="+tag)
	command(t, root, "cp", filepath.Join("bin", "krew", name), archive)
	return archive, []byte(read(t, "bin/krew/etcdmember.yaml"))
}

// newIndex publishes a manifest in a copy of this repository, by the commands of the workflow that publishes a release.
func newIndex(t *testing.T, manifest []byte) string {
	t.Helper()
	var workflow struct {
		Jobs map[string]struct{ Steps []struct{ Name, Run string } }
	}
	if err := yaml.Unmarshal([]byte(read(t, ".github/workflows/release.yaml")), &workflow); err != nil {
		t.Fatal(err)
	}
	script := ""
	for _, step := range workflow.Jobs["release"].Steps {
		if step.Name == "Update the krew index" {
			script = step.Run
		}
	}
	if script == "" {
		t.Fatal("the workflow has no step that updates the krew index")
	}
	dir := t.TempDir()
	origin, clone := filepath.Join(dir, "origin.git"), filepath.Join(dir, "clone")
	command(t, root, "git", "init", "-q", "--bare", "--initial-branch=main", origin)
	command(t, root, "git", "push", "-q", origin, "HEAD:refs/heads/main")
	command(t, root, "git", "clone", "-q", origin, clone)
	if err := os.Mkdir(filepath.Join(clone, "dist"), 0o755); err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(filepath.Join(clone, "dist", "etcdmember.yaml"), manifest, 0o600); err != nil {
		t.Fatal(err)
	}
	command(t, clone, "env", "TAG="+tag, "bash", "-e", "-c", script)
	return origin
}

// command runs a command in a directory.
func command(t *testing.T, dir, name string, args ...string) {
	t.Helper()
	cmd := exec.Command(name, args...)
	cmd.Dir = dir
	if out, err := cmd.CombinedOutput(); err != nil {
		t.Fatalf("%s %s: %v\n%s", name, strings.Join(args, " "), err, out)
	}
}
