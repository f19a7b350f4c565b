// Package preflight tries a task's changes as dry runs, so that a missing permission or a denying policy is found before the task begins.
package preflight

import (
	"cmp"
	"context"
	"fmt"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcdmember/kubectl-etcdmember/internal/kube/budgets"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/kubeclient"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/memberpods"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/volumes"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/worker"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// Client makes the dry runs.
type Client struct {
	budgets    *budgets.Client
	members    *memberpods.Client
	volumes    *volumes.Client
	workers    *worker.Client
	agentImage string
}

// New returns a Client. agentImage is the image for helper pods. If agentImage is empty, the agent's image is taken from the cluster's
// pods.
func New(api *kubeclient.Clients, agentImage string) *Client {
	return &Client{
		budgets:    budgets.New(api),
		members:    memberpods.New(api),
		volumes:    volumes.New(api),
		workers:    worker.New(api),
		agentImage: agentImage,
	}
}

// Needs are the kinds of changes that a task is going to make.
type Needs struct {
	// Budget is set if the task supplies a PodDisruptionBudget. Retain is set if the task retains volumes. Rebind is set if the task holds
	// a member and binds the member's PVCs to other volumes.
	Budget, Retain, Rebind bool
	// TestPod is set if the task creates a pod that mounts a test volume. AgentPod is set if the task creates pods that run the agent.
	TestPod, AgentPod bool
	// Evict names a member whose pod the task evicts. The name is empty if no pod is evicted.
	Evict string
}

// Try makes the changes that a task needs as dry runs, with the caller's permissions (safety rule 13). It returns the first error for which
// IsRefusal is true. Other errors may be temporary, so they are left for the steps to report.
func (c *Client) Try(ctx context.Context, cluster *model.Cluster, t *v1alpha1.EtcdMemberTask, needs Needs) error {
	dry := kubeclient.CreateOptions()
	dry.DryRun = []string{metav1.DryRunAll}
	evicted, node := cluster.Member(needs.Evict), anyMemberNode(cluster)
	for _, change := range []struct {
		needed bool
		try    func() error
	}{
		{needs.Budget, func() error { return c.budgets.CreateWith(ctx, cluster, t, dry) }},
		{needs.Retain, func() error { return c.volumes.MayRetain(ctx, cluster) }},
		{needs.Rebind, func() error { return c.volumes.MayRebind(ctx, t.Namespace) }},
		{needs.AgentPod || needs.TestPod, func() error { return c.tryWorker(ctx, t, needs.AgentPod, "", dry) }},
		{needs.AgentPod && needs.Rebind && node != "", func() error { return c.tryWorker(ctx, t, true, node, dry) }},
		{evicted != nil, func() error { return c.members.Evict(ctx, t.Namespace, evicted.Pod, evicted.PodState.Value.UID, true) }},
	} {
		if !change.needed {
			continue
		}
		if err := change.try(); kubeclient.IsRefusal(err) {
			return err
		}
	}
	return nil
}

// anyMemberNode returns the node of a member's pod. It returns an empty name if no member has a node.
func anyMemberNode(cluster *model.Cluster) string {
	for i := range cluster.Members {
		if node := cluster.Members[i].PodState.Value.Node; node != "" {
			return node
		}
	}
	return ""
}

// tryWorker creates a worker as a dry run. With a node, the worker is pinned like the pods that read a member's volumes beside that member.
func (c *Client) tryWorker(ctx context.Context, t *v1alpha1.EtcdMemberTask, runsAgent bool, node string, dry metav1.CreateOptions) error {
	w, err := c.workers.BuilderFor(ctx, t)
	if err != nil {
		return err
	}
	meta := kubeclient.TaskOwned(t, "dry-run")
	pod := worker.IdlePod(w, map[string]string{"data": meta.Name}, meta, model.Place{})
	if runsAgent {
		agent := cmp.Or(c.agentImage, w.AgentImage())
		if agent == "" {
			return fmt.Errorf("the task needs short-lived pods, and %w", kubeclient.ErrNoAgentImage)
		}
		pod = w.AgentPod(meta, "agent", agent)
		worker.AddVolume(pod, "data", worker.OldDir, true, worker.ClaimSource(meta.Name))
	}
	worker.RunOn(pod, node)
	switch _, err := c.workers.Admit(ctx, w, pod, dry); {
	case err == nil, apierrors.IsAlreadyExists(err):
		return nil
	case node != "":
		return fmt.Errorf("the task needs a pod on the node of each member, but namespace %s refuses a pod that selects node %s. "+
			"Allow node affinities for pods with the label app.kubernetes.io/name=etcdmember-worker: %w", t.Namespace, node, err)
	default:
		return fmt.Errorf("namespace %s refuses the task's short-lived pods: %w", t.Namespace, err)
	}
}
