package main

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/test/lab/owncluster"
	"github.com/etcdmember/kubectl-etcdmember/test/lab/pki"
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

// cluster shows an etcd without Kubernetes, which soon runs, and then brings up the lab, or prepares the user's cluster.
func (d *demo) cluster(ctx context.Context) error {
	kubeconfig, err := owncluster.Kubeconfig()
	if err != nil {
		return err
	}
	// No command may see the user's current context, not even before the lab is up.
	d.own = kubeconfig != ""
	if err := os.Setenv("KUBECONFIG", cmp.Or(kubeconfig, os.DevNull)); err != nil {
		return err
	}
	d.say("Build etcd, run three members on this machine, and query them")
	members, err := d.startLocal(ctx)
	defer members.stop()
	if err != nil {
		return err
	}
	if err := members.show(ctx, d); err != nil {
		return err
	}
	if d.own {
		d.say("Use the cluster of context " + os.Getenv(owncluster.EnvContext))
		if loader := os.Getenv("IMAGE_LOADER"); loader != "" {
			return d.loadImages(ctx, loader)
		}
		return nil
	}
	if runtime.GOOS != "linux" || os.Geteuid() != 0 {
		return errNoCluster
	}
	takes, err := chooseKubernetes()
	if err != nil {
		return err
	}
	d.say("Bring up the lab, a real Kubernetes on this machine: " + takes)
	fmt.Printf("Meanwhile the three members run for you to try: bin/kubectl-etcdmember doctor --endpoints %s\n", strings.Join(members.endpoints, ","))
	d.lab = filepath.Join("bin", "lab")
	if err := d.quiet(ctx, nil, "go", "build", "-trimpath", "-o", d.lab, "./test/lab/cmd/lab"); err != nil {
		return err
	}
	if err := d.show(ctx, d.lab, "up"); err != nil {
		return err
	}
	if err := d.quiet(ctx, nil, d.lab, "images", "load", "agent", "controller", "sample-etcd"); err != nil {
		return err
	}
	env, err := exec.CommandContext(ctx, d.lab, "env").Output()
	if err != nil {
		return fmt.Errorf("can't read the lab's environment: %w", err)
	}
	for _, line := range strings.Split(string(env), "\n") {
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

// envKubernetes names the folder with the binaries that the lab starts instead of building its own.
const envKubernetes = "ETCDMEMBER_LAB_KUBERNETES"

// chooseKubernetes lets the lab use prebuilt binaries if it would have to build Kubernetes otherwise, and says how long its start takes.
func chooseKubernetes() (takes string, err error) {
	dir := os.Getenv(envKubernetes)
	if cache, err := os.UserCacheDir(); err == nil && dir == "" {
		if built, _ := filepath.Glob(filepath.Join(cache, "kubectl-etcdmember", "bin", "k8s-*", "kubectl")); len(built) > 0 {
			return "less than a minute, since Kubernetes was built before", nil
		}
	}
	if dir = cmp.Or(dir, kubernetesInPath()); dir != "" {
		return "a few minutes, with the binaries in " + dir, os.Setenv(envKubernetes, dir)
	}
	const coreMinutes = 26 // test/lab/README.md has the parts
	return fmt.Sprintf("about %d minutes on %d cores, which build it from source, unless %s names a folder with its binaries; the next time less than one",
		max(3, coreMinutes/runtime.NumCPU()), runtime.NumCPU(), envKubernetes), nil
}

// kubernetesInPath returns a folder of PATH with all binaries of a release, or nothing. The lab does not see this machine's /tmp, /var and /run.
func kubernetesInPath() string {
	for _, dir := range filepath.SplitList(os.Getenv("PATH")) {
		hidden := slices.ContainsFunc([]string{"/tmp/", "/var/", "/run/"}, func(top string) bool { return strings.HasPrefix(dir+"/", top) })
		lacks := func(name string) bool {
			_, err := os.Stat(filepath.Join(dir, name))
			return err != nil
		}
		if !hidden && !slices.ContainsFunc([]string{"kube-apiserver", "kube-controller-manager", "kube-scheduler", "kube-proxy", "kubelet", "kubectl"}, lacks) {
			return dir
		}
	}
	return ""
}

// loadImages builds the images and hands each archive to a command such as 'kind load image-archive'.
func (d *demo) loadImages(ctx context.Context, loader string) error {
	dir, err := os.MkdirTemp("", "etcdmember-images-")
	if err != nil {
		return err
	}
	defer os.RemoveAll(dir)
	if err := d.show(ctx, "go", "run", "-trimpath", "./test/lab/cmd/lab", "images", "save", dir); err != nil {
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

// secrets creates the certificates that cert-manager would issue for config/samples/common/certificates.yaml.
func (d *demo) secrets(ctx context.Context) error {
	ca, err := pki.NewAuthority("demo-ca")
	if err != nil {
		return err
	}
	pods := make([]string, replicas)
	for i := range pods {
		pods[i] = fmt.Sprintf("%s-%d", cluster, i)
	}
	names := slices.Concat(pki.LocalNames(), pki.PodNames(pods, cluster+"-peer", namespace))
	list := map[string]any{"apiVersion": "v1", "kind": "List"}
	var items []any
	for use, subject := range map[string]pki.Subject{
		"server": {CommonName: "server", Server: true, Client: true, Names: slices.Concat(names, pki.ServiceNames(cluster+"-client", namespace))},
		"peer":   {CommonName: "peer", Server: true, Client: true, Names: names},
		"client": {CommonName: "client", Client: true},
	} {
		pair, err := ca.Issue(subject)
		if err != nil {
			return err
		}
		items = append(items, map[string]any{
			"apiVersion": "v1", "kind": "Secret", "type": "kubernetes.io/tls",
			"metadata": map[string]any{"name": cluster + "-" + use + "-tls", "namespace": namespace},
			"data":     map[string][]byte{"ca.crt": ca.Cert, "tls.crt": pair.Cert, "tls.key": pair.Key},
		})
	}
	list["items"] = items
	raw, err := json.Marshal(list)
	if err != nil {
		return err
	}
	return d.quiet(ctx, raw, "kubectl", "apply", "--server-side", "-f", "-")
}

func (d *demo) cleanUp() {
	ctx, cancel := context.WithTimeout(context.Background(), 3*time.Minute)
	defer cancel()
	d.say("Remove the demo's controller and namespace ('go run ./test/demo -keep' leaves them)")
	if err := d.quiet(ctx, nil, "kubectl", "etcdmember", "uninstall", "--abort-tasks", "--yes"); err != nil {
		fmt.Fprintf(os.Stderr, "demo: %v\n", err)
	}
	if err := d.quiet(ctx, nil, "kubectl", "delete", "namespace", namespace, "--wait=false"); err != nil {
		fmt.Fprintf(os.Stderr, "demo: %v\n", err)
	}
}
