package main

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	rbacv1client "k8s.io/client-go/kubernetes/typed/rbac/v1"
	"k8s.io/client-go/tools/clientcmd"

	"github.com/etcdmember/kubectl-etcdmember/internal/kube/kubeclient"
)

// cluster is where the deployment goes.
type cluster struct {
	context, host string
	nodes         []corev1.Node
	architectures []string

	api  *kubeclient.Clients
	rbac rbacv1client.RbacV1Interface
}

func (c *cluster) String() string { return fmt.Sprintf("context %s (%s)", c.context, c.host) }

func readCluster(ctx context.Context, contextName string) (*cluster, error) {
	kubeconfig := clientcmd.NewNonInteractiveDeferredLoadingClientConfig(clientcmd.NewDefaultClientConfigLoadingRules(),
		&clientcmd.ConfigOverrides{CurrentContext: contextName})
	raw, err := kubeconfig.RawConfig()
	if err != nil {
		return nil, fmt.Errorf("can't read the kubeconfig: %w; set KUBECONFIG", err)
	}
	c := &cluster{context: cmp.Or(contextName, raw.CurrentContext)}
	if raw.Contexts[c.context] == nil {
		return nil, fmt.Errorf("the kubeconfig has no context %q: set KUBECONFIG, or CONTEXT to one of 'kubectl config get-contexts'", c.context)
	}
	cfg, err := kubeconfig.ClientConfig()
	if err != nil {
		return nil, fmt.Errorf("can't read context %s of the kubeconfig: %w", c.context, err)
	}
	c.host, cfg.Timeout = cfg.Host, time.Minute
	if c.api, err = kubeclient.New(cfg); err != nil {
		return nil, err
	}
	if c.rbac, err = rbacv1client.NewForConfig(cfg); err != nil {
		return nil, err
	}
	nodes, err := c.api.Core.Nodes().List(ctx, metav1.ListOptions{LabelSelector: corev1.LabelOSStable + "=linux"})
	if err != nil {
		return nil, fmt.Errorf("can't list the nodes of %s: %w; installing needs a running cluster, and the rights of a cluster-admin", c, err)
	}
	c.nodes, c.architectures = nodes.Items, architectures(nodes.Items)
	if len(c.architectures) == 0 {
		return nil, fmt.Errorf("%s has no Linux node that reports its architecture: add one first", c)
	}
	return c, nil
}

func architectures(nodes []corev1.Node) []string {
	var all []string
	for i := range nodes {
		if arch := nodes[i].Status.NodeInfo.Architecture; arch != "" {
			all = append(all, arch)
		}
	}
	slices.Sort(all)
	return slices.Compact(all)
}
