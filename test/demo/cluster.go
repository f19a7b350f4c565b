package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"strings"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/test/lab/owncluster"
)

// errNoCluster ends the demo after its first part, because the lab cannot run and the user has not named a cluster.
var errNoCluster = errors.New("the rest of the demo needs a Kubernetes cluster")

const howToContinue = `The demo can start its own Kubernetes only as root on Linux. To continue on a test cluster of your own, for example with kind:

  kind create cluster
  ETCDMEMBER_TEST_CONTEXT=kind-kind IMAGE_LOADER='kind load image-archive' make demo

For other clusters, see docs/contribute/test-on-your-cluster.md.
To see the health of every etcd in your current context, without changing anything:

  bin/kubectl-etcdmember status -A
`

// prepare builds the plugin, and starts the lab or prepares the user's cluster. Without a cluster, it shows an etcd of
// local processes and returns errNoCluster.
func (d *demo) prepare(ctx context.Context) error {
	kubeconfig, err := owncluster.Kubeconfig()
	if err != nil {
		return err
	}
	// No command may see the user's current context, not even before the lab is up.
	d.own = kubeconfig != ""
	if err := os.Setenv("KUBECONFIG", cmp.Or(kubeconfig, os.DevNull)); err != nil {
		return err
	}
	if !d.own && runtime.GOOS == "linux" && os.Geteuid() == 0 {
		return d.startLab(ctx)
	}
	if err := d.buildPlugin(ctx); err != nil {
		return err
	}
	if !d.own {
		return cmp.Or(d.showLocal(ctx), errNoCluster)
	}
	d.say("Use the cluster of context " + os.Getenv(owncluster.EnvContext))
	if loader := os.Getenv("IMAGE_LOADER"); loader != "" {
		return d.loadImages(ctx, loader)
	}
	return nil
}

func (d *demo) buildPlugin(ctx context.Context) error {
	d.say("Build the plugin. The first build takes several minutes")
	bin, err := filepath.Abs("bin")
	if err != nil {
		return err
	}
	if err := silent(ctx, "make", "bin/kubectl-etcdmember"); err != nil {
		return err
	}
	return os.Setenv("PATH", bin+":"+os.Getenv("PATH"))
}

// startLab fetches Kubernetes while the plugin compiles, and then starts the lab.
func (d *demo) startLab(ctx context.Context) error {
	binaries := make(chan string)
	go func() { binaries <- chooseKubernetes(ctx) }()
	if err := errors.Join(d.buildPlugin(ctx), os.Setenv(envKubernetes, <-binaries)); err != nil {
		return err
	}
	d.say("Build etcd and the images, and start the lab, which is a real Kubernetes on this machine")
	d.lab = filepath.Join("bin", "lab")
	for _, command := range [][]string{
		{"go", "build", "-trimpath", "-o", d.lab, "./test/lab/cmd/lab"},
		{d.lab, "up"},
		{d.lab, "images", "load", "agent", "controller", "sample-etcd"},
	} {
		if err := silent(ctx, command[0], command[1:]...); err != nil {
			return err
		}
	}
	env, err := exec.CommandContext(ctx, d.lab, "env").Output()
	if err != nil {
		return fmt.Errorf("can't read the lab's environment: %w", err)
	}
	for line := range strings.SplitSeq(string(env), "\n") {
		name, value, ok := strings.Cut(strings.TrimPrefix(line, "export "), "=")
		if !ok {
			continue
		}
		// The lab's kubectl is for machines that have none.
		if bin, ok := strings.CutSuffix(value, `:"$PATH"`); ok {
			value = os.Getenv("PATH") + ":" + strings.Trim(bin, `"`)
		}
		if err := os.Setenv(name, strings.Trim(value, `"`)); err != nil {
			return err
		}
	}
	return nil
}

// loadImages builds the images and hands each archive to a command such as 'kind load image-archive'.
func (d *demo) loadImages(ctx context.Context, loader string) error {
	dir, err := os.MkdirTemp("", "etcdmember-images-")
	if err != nil {
		return err
	}
	defer os.RemoveAll(dir)
	if err := d.show(ctx, "go", "run", "-trimpath", "./test/lab/cmd/lab", "images", "save", dir, "agent", "controller", "etcd:3.7"); err != nil {
		return err
	}
	archives, err := filepath.Glob(filepath.Join(dir, "*.tar"))
	if err != nil {
		return err
	}
	for _, a := range archives {
		words := append(strings.Fields(loader), a)
		if err := d.show(ctx, words[0], words[1:]...); err != nil {
			return err
		}
	}
	return nil
}

// install installs a controller that works only on the demo's namespace.
func install(ctx context.Context) error {
	return silent(ctx, "kubectl", "etcdmember", "install", "-n", namespace+"-system",
		"--image=etcdmember.local/controller:dev", "--agent-image=etcdmember.local/agent:dev",
		"--controller-args=--namespaces="+namespace, "--force-conflicts", "--wait=false")
}

// cleanUp removes the demo's etcd, archives and controller, also after Ctrl-C.
func (d *demo) cleanUp() {
	ctx, cancel := context.WithTimeout(context.Background(), 3*time.Minute)
	defer cancel()
	d.say("Remove the demo's controller, namespace and archives")
	err := errors.Join(silent(ctx, "kubectl", "etcdmember", "uninstall", "--abort-tasks", "--yes"), deleteNamespace(ctx))
	if err != nil {
		fmt.Fprintf(os.Stderr, "demo: %v\n", err)
	}
}

// deleteNamespace also deletes the namespace's archives, which a later demo would otherwise find.
func deleteNamespace(ctx context.Context) error {
	if err := silent(ctx, "kubectl", "delete", "namespace", namespace, "--ignore-not-found", "--timeout=120s"); err != nil {
		return err
	}
	archives, err := output(ctx, nil, "kubectl", "etcdmember", "archive", "list", "-n", namespace, "-o", "name")
	if err != nil {
		return err
	}
	for archive := range strings.FieldsSeq(archives) {
		err = errors.Join(err, silent(ctx, "kubectl", "etcdmember", "archive", "delete", archive, "-n", namespace, "--yes"))
	}
	return err
}
