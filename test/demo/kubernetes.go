package main

import (
	"context"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/test/conda"
)

// envKubernetes names the folder with the binaries that the lab starts instead of building its own.
const envKubernetes = "ETCDMEMBER_LAB_KUBERNETES"

// condaVersion is the minor version of Kubernetes that the demo fetches from conda-forge.
const condaVersion = "1.34"

// chooseKubernetes returns a folder of prebuilt binaries, which it may have to fetch. An empty result means that the
// lab uses its own build.
func chooseKubernetes(ctx context.Context) string {
	if dir := os.Getenv(envKubernetes); dir != "" || isKubernetesBuilt() {
		return dir
	}
	if dir := kubernetesInPath(); dir != "" {
		fmt.Println("Using the Kubernetes binaries in", dir)
		return dir
	}
	if _, err := exec.LookPath("micromamba"); err == nil {
		fmt.Printf("Using Kubernetes %s from conda-forge.\n", condaVersion)
		dir, err := conda.Install(ctx, "kubernetes-"+condaVersion,
			"kubernetes-server="+condaVersion, "kubernetes-node="+condaVersion, "kubernetes-client="+condaVersion)
		if err == nil || ctx.Err() != nil {
			return dir
		}
		fmt.Fprintln(os.Stderr, "warning:", err)
	}
	fmt.Println("Kubernetes will be built from source, which adds about 10 minutes on two cores. With micromamba, the demo can fetch binaries instead.")
	return ""
}

func isKubernetesBuilt() bool {
	cache, err := os.UserCacheDir()
	built, _ := filepath.Glob(filepath.Join(cache, "kubectl-etcdmember", "bin", "k8s-*", "kubectl"))
	return err == nil && len(built) > 0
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
