package main

import (
	"context"
	"fmt"
	"os"
	"os/exec"
	"strings"

	corev1 "k8s.io/api/core/v1"

	"github.com/etcdmember/kubectl-etcdmember/hack/image/images"
)

// loader delivers images by a command that takes an archive as its last argument.
type loader []string

// newLoader uses the given command. The default is the load command of the tool that created the cluster.
func newLoader(command string, c *cluster) (loader, error) {
	l := loader(strings.Fields(command))
	if len(l) == 0 {
		l = localTool(c.context, &c.nodes[0])
	}
	if len(l) == 0 {
		return nil, fmt.Errorf("the nodes of %s need a registry to pull the images from: run 'make deploy REGISTRY=registry.example/team'", c)
	}
	if len(c.architectures) > 1 {
		return nil, fmt.Errorf("the nodes of %s are %s, and an archive is for one of these: use REGISTRY", c, strings.Join(c.architectures, " and "))
	}
	if _, err := exec.LookPath(l[0]); err != nil {
		return nil, fmt.Errorf("can't load images into %s: %w; install it, or use REGISTRY", c, err)
	}
	return l, nil
}

// localTool recognises kind, k3d and minikube by a node, because a context can be renamed. It returns nil for any other cluster.
func localTool(contextName string, node *corev1.Node) loader {
	// kind://PROVIDER/CLUSTER/NODE
	if parts := strings.Split(node.Spec.ProviderID, "/"); parts[0] == "kind:" && len(parts) == 5 {
		return loader{"kind", "load", "image-archive", "--name=" + parts[3]}
	}
	if profile := node.Labels["minikube.k8s.io/name"]; profile != "" {
		return loader{"minikube", "image", "load", "--profile=" + profile}
	}
	// k3s://k3d-CLUSTER-ROLE-NUMBER
	if name, is := strings.CutPrefix(node.Spec.ProviderID, "k3s://k3d-"); is {
		if end := max(strings.LastIndex(name, "-server-"), strings.LastIndex(name, "-agent-")); end > 0 {
			return loader{"k3d", "image", "import", "--cluster=" + name[:end]}
		}
		return loader{"k3d", "image", "import", "--cluster=" + strings.TrimPrefix(contextName, "k3d-")} // a node that was added later
	}
	return nil
}

func (l loader) String() string { return fmt.Sprintf("loaded with %q", strings.Join(l, " ")) }

// deliver tags the image with a hash of the content, because nodes do not know the digest of a loaded image. A new tag also replaces the
// controller's pod.
func (l loader) deliver(ctx context.Context, _ string, specs []images.Spec) (string, error) {
	spec := specs[0]
	digest, err := spec.Digest()
	if err != nil {
		return "", err
	}
	spec.Ref += ":" + digest[:12]
	dir, err := os.MkdirTemp("bin", "deploy-") // a tool in a sandbox, as from Snap, has another /tmp
	if err != nil {
		return "", fmt.Errorf("can't make room for image %s: %w", spec.Ref, err)
	}
	defer os.RemoveAll(dir)
	archive, err := images.Cache(dir, spec)
	if err != nil {
		return "", err
	}
	cmd := exec.CommandContext(ctx, l[0], append(l[1:len(l):len(l)], archive.Path)...)
	cmd.Stdout, cmd.Stderr = os.Stdout, os.Stderr
	if err := cmd.Run(); err != nil {
		return "", fmt.Errorf("can't load image %s with %s: %w; nothing was installed", spec.Ref, l[0], err)
	}
	return spec.Ref, nil
}
