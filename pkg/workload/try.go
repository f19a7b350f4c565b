package workload

import (
	"cmp"
	"context"
	"fmt"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// Needs are the kinds of changes that a task is going to make.
type Needs struct {
	// Budget: it supplies a PodDisruptionBudget. Retain: it retains volumes. Rebind: it holds a member, and binds its claims to other volumes.
	Budget, Retain, Rebind bool
	// TestPod: it creates a pod that mounts a test volume. AgentPod: it creates pods that run the agent.
	TestPod, AgentPod bool
	// Evict is a member whose pod it evicts. Empty: none.
	Evict string
}

// Try makes the changes that a task needs as dry runs, with the caller's rights (safety rule 13). It returns the first error for which IsRefusal
// holds. Other errors may pass, and the steps themselves report them.
func (c *Clients) Try(ctx context.Context, cluster *model.Cluster, t *v1alpha1.EtcdMemberTask, needs Needs) error {
	dry := createOptions()
	dry.DryRun = []string{metav1.DryRunAll}
	evicted := cluster.Member(needs.Evict)
	for _, change := range []struct {
		needed bool
		try    func() error
	}{
		{needs.Budget, func() error { return c.createBudget(ctx, cluster, t, dry) }},
		{needs.Retain, func() error { return c.mayRetain(ctx, cluster) }},
		{needs.Rebind, func() error { return c.mayCopy(ctx, t.Namespace) }},
		{needs.AgentPod || needs.TestPod, func() error { return c.tryWorker(ctx, t, needs.AgentPod, dry) }},
		{evicted != nil, func() error { return c.Evict(ctx, t.Namespace, evicted.Pod, evicted.PodState.Value.UID, true) }},
	} {
		if !change.needed {
			continue
		}
		if err := change.try(); IsRefusal(err) {
			return err
		}
	}
	return nil
}

func (c *Clients) tryWorker(ctx context.Context, t *v1alpha1.EtcdMemberTask, runsAgent bool, dry metav1.CreateOptions) error {
	w, err := c.needWorkers(ctx, t)
	if err != nil {
		return err
	}
	meta := taskOwned(t, "dry-run")
	pod := canaryPod(w, map[string]string{"data": meta.Name}, meta, place{})
	if runsAgent {
		agent := cmp.Or(c.AgentImage, w.agentImage())
		if agent == "" {
			return fmt.Errorf("the task needs short-lived pods, and %w", ErrNoAgentImage)
		}
		pod = w.agentPod(meta, "agent", agent)
		addVolume(pod, "data", oldDir, true, claimSource(meta.Name))
	}
	if _, err := c.admit(ctx, w, pod, dry); err != nil && !apierrors.IsAlreadyExists(err) {
		return fmt.Errorf("namespace %s refuses the task's short-lived pods: %w", t.Namespace, err)
	}
	return nil
}
