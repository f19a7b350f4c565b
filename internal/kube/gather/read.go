package gather

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"

	"github.com/etcdmember/kubectl-etcdmember/internal/etcd"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/measure"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/memberpods"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/statefulset"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/worker"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// Read reads the facts about the workload that a task needs and that model.Cluster lacks. It also corrects, in cluster, which PVC of each
// member contains the database.
//
// Read fails if the StatefulSet was replaced after the cluster was read. If there is no StatefulSet, Read uses the manifest that the task
// has stored. A task without a UID is only being planned, and has stored nothing. PodDisruptionBudgets and StorageClasses are unknown
// without permission to read them. Any other failure is an error.
func (c *Client) Read(ctx context.Context, cluster *model.Cluster, t *v1alpha1.EtcdMemberTask) (*model.Workload, error) {
	w := &model.Workload{}
	set, err := c.sets.ReadSet(ctx, cluster.Key.Namespace, cluster.Key.Name)
	if err != nil {
		return nil, err
	}
	if err := checkSameSet(cluster, set); err != nil {
		return nil, err
	}
	rolls, upgrade := t.Spec.Config.RollVolumes != nil || t.Spec.Config.Replace != nil, t.Spec.Config.Upgrade
	var kept *statefulset.Manifest
	if (rolls || upgrade != nil) && t.UID != "" {
		if kept, err = c.sets.ReadManifest(ctx, t); err != nil {
			return nil, err
		}
		if kept != nil {
			w.Manifest = &model.Manifest{SetUID: kept.SetUID, UpdateStrategy: kept.Strategy(), Stale: statefulset.StaleManifest(kept, set)}
		}
		if kept != nil && kept.ChangedFor(t) {
			kept, w.Manifest.Stale = nil, true // The task stores the manifest again, if still possible.
		}
	}
	if upgrade != nil && set != nil {
		w.Template = statefulset.ReadTemplate(set, kept, upgrade)
	}
	if rolls && t.UID != "" {
		set = cmp.Or(set, kept)
		if w.Proof, err = c.canary.Read(ctx, t); err != nil {
			return nil, err
		}
		if w.Suspended, err = c.druid.SuspendedBy(ctx, cluster, t); err != nil {
			return nil, err
		}
	}
	if set != nil {
		if err := c.readPods(ctx, w, cluster, t, set); err != nil {
			return nil, err
		}
	}
	if rolls && set != nil {
		if err := c.volumes.ReadNewVolumes(ctx, w, cluster, t, &set.Set); err != nil {
			return nil, err
		}
	}
	if rolls {
		if w.Classes, err = c.volumes.ReadClasses(ctx, classNames(cluster, w, t)); err != nil {
			return nil, err
		}
	}
	w.Unmountable = c.volumes.Unmountable(ctx, cluster, c.allowedTopologies(ctx, cluster, t))
	// Check again after a failed step, because a webhook may be installed during the task.
	if r := t.Spec.Config.RollVolumes; r != nil && (t.Status.StartedAt == nil || t.Status.Reason == v1alpha1.TaskReasonStepFailed) {
		if w.SizePinned, err = c.druid.SizePinned(ctx, cluster, r.Size); err != nil {
			return nil, err
		}
	}
	switch archive := t.Spec.Config.Archive; {
	case t.Spec.Config.Replace != nil, t.Spec.Config.RequestsRejoin():
		w.Nodes, err = c.readNodeStates(ctx, cluster, t)
	case archive != nil && archive.Mode == v1alpha1.ArchiveVolumeSnapshot:
		w.Snapshots, err = c.volumes.ReadSnapshots(ctx, t)
	}
	return w, err
}

// allowedTopologies returns where the new volumes of a roll can be created. It returns nil if there is no limit, or if the roll has begun.
func (c *Client) allowedTopologies(ctx context.Context, cluster *model.Cluster, t *v1alpha1.EtcdMemberTask) []corev1.TopologySelectorTerm {
	r := t.Spec.Config.RollVolumes
	if r == nil || t.Status.StartedAt != nil {
		return nil
	}
	return c.volumes.AllowedTopologies(ctx, cmp.Or(r.StorageClassName, cluster.ClaimIntent.StorageClass))
}

// readPods reads the facts about the current pods and the replacement pods of a StatefulSet.
func (c *Client) readPods(ctx context.Context, w *model.Workload, cluster *model.Cluster, t *v1alpha1.EtcdMemberTask, set *statefulset.Manifest) error {
	readTemplates(w, &set.Set)
	statefulset.CorrectDataClaims(cluster, &set.Set)
	pods, err := c.listPods(ctx, cluster.Key.Namespace)
	if err != nil {
		return err
	}
	if w.Budgets, err = c.budgets.Read(ctx, cluster, &set.Set, pods); err != nil {
		return err
	}
	w.ClaimUsers = claimUsers(cluster, pods.Value)
	w.Hooks = memberpods.ReadHooks(cluster, &set.Set, pods.Value)
	w.Owner, w.DeletesClaims, w.HelmRelease = safety.OwnerOf(set.Object), set.IsOwnerOfClaims(), set.Set.Annotations["meta.helm.sh/release-name"]
	if u := t.Spec.Config.Upgrade; u != nil && t.Status.StartedAt == nil {
		if upgraded, err := set.Upgraded(u); err == nil { // Otherwise the task is refused because of the template.
			set = upgraded
		}
	}
	if w.Keeper == "" { // The agent and etcd-druid's wrapper start etcd without a script.
		if w.Provisional, err = c.readProvisional(ctx, cluster, &set.Set); err != nil {
			return err
		}
	}
	if w.Restarts, err = c.readRestarts(ctx, cluster, t, &set.Set, pods.Value); err != nil {
		return err
	}
	if err := c.readMove(ctx, w, cluster, t, &set.Set, pods.Value); err != nil {
		return err
	}
	w.Hashed = measure.ListHashed(t, pods.Value)
	if t.Spec.Config.Defragment != nil || mayNeedDataSearch(w.Restarts) {
		if w.Measurements, err = c.measure.Read(ctx, cluster, t, pods.Value); err != nil {
			return err
		}
	}
	if cluster.NoSet { // No member is stopped until the StatefulSet exists again.
		return nil
	}
	return c.tryNextPods(ctx, w, cluster, t, set, pods.Value)
}

// readProvisional reads for how long the start script of each pod may run a provisional etcd.
func (c *Client) readProvisional(ctx context.Context, cluster *model.Cluster, set *appsv1.StatefulSet) (map[string]time.Duration, error) {
	settings, err := c.sets.ReadSettings(ctx, set, slices.Collect(cluster.DesiredPods()))
	var all map[string]time.Duration
	for pod, s := range settings {
		if s.ProvisionalFor > 0 {
			if all == nil {
				all = map[string]time.Duration{}
			}
			all[pod] = s.ProvisionalFor
		}
	}
	return all, err
}

// readNodeStates reads the nodes of the task's members. The result is unknown without permission to read nodes.
func (c *Client) readNodeStates(ctx context.Context, cluster *model.Cluster, t *v1alpha1.EtcdMemberTask) (model.Fact[map[string]model.Node], error) {
	nodes := map[string]model.Node{}
	for i := range cluster.Members {
		m := &cluster.Members[i]
		name := m.PodState.Value.Node
		if name == "" || !slices.ContainsFunc(t.Spec.Members, func(named v1alpha1.TaskMember) bool { return named.Name == m.Name }) {
			continue
		}
		node, err := c.api.Core.Nodes().Get(ctx, name, metav1.GetOptions{})
		switch {
		case apierrors.IsNotFound(err):
		case apierrors.IsForbidden(err):
			return model.Fact[map[string]model.Node]{}, nil
		case err != nil:
			return model.Fact[map[string]model.Node]{}, fmt.Errorf("reading node %s of %s: %w", name, m.Name, err)
		default:
			nodes[name] = safety.NodeState(node)
		}
	}
	return model.Known(nodes, model.SourceNode, time.Now()), nil
}

// ErrSetReplaced means that the StatefulSet was deleted or created between two reads.
var ErrSetReplaced = errors.New("was deleted or created meanwhile, so the cluster must be read again")

// checkSameSet returns an error if the StatefulSet was deleted or created after the cluster was read. Facts about two different StatefulSets
// must not be mixed.
func checkSameSet(cluster *model.Cluster, set *statefulset.Manifest) error {
	seen, known := cluster.Set.Get()
	switch {
	case known && set == nil, known && set.SetUID != seen.UID, cluster.NoSet && set != nil:
		return fmt.Errorf("StatefulSet %s/%s %w", cluster.Key.Namespace, cluster.Key.Name, ErrSetReplaced)
	}
	return nil
}

// readTemplates reads the facts from a StatefulSet's templates.
func readTemplates(w *model.Workload, set *appsv1.StatefulSet) {
	for _, t := range statefulset.ClaimTemplates(set) {
		w.ClaimTemplates = append(w.ClaimTemplates, model.ClaimTemplate{
			Name: t.Name, Size: t.Spec.Resources.Requests.Storage().Value(),
			StorageClass: ptr.Deref(t.Spec.StorageClassName, ""), AttributesClass: ptr.Deref(t.Spec.VolumeAttributesClassName, ""),
		})
	}
	spec := &set.Spec.Template.Spec
	runs := etcd.ContainerIn(spec)
	if runs != nil && runs.ReadinessProbe != nil {
		w.ReadinessProbe, w.LearnersReady = true, canLearnerPass(runs.ReadinessProbe)
	}
	if runs != nil && runs.LivenessProbe != nil {
		w.LivenessPatience = timeUntilProbeFails(runs.LivenessProbe)
	}
	w.Keeper = statefulset.KeeperOf(set)
}

// canLearnerPass reports whether a learner passes the probe. For /health, etcd does an internal read, which is allowed on a learner.
// /readyz fails on a learner.
func canLearnerPass(p *corev1.Probe) bool {
	if p.HTTPGet != nil {
		at, _, _ := strings.Cut(p.HTTPGet.Path, "?")
		return slices.Contains([]string{"health", "livez", "version", "metrics"}, strings.Trim(at, "/"))
	}
	return p.TCPSocket != nil
}

// timeUntilProbeFails returns how long etcd can be unresponsive before the probe reaches its failure threshold. It returns 0 if the probe does not
// depend on a response from etcd. For example, etcd accepts TCP connections even during defragmentation, and /healthz is served by the
// agent.
func timeUntilProbeFails(p *corev1.Probe) time.Duration {
	if p.HTTPGet == nil && p.Exec == nil {
		return 0
	}
	if p.HTTPGet != nil {
		if at, _, _ := strings.Cut(p.HTTPGet.Path, "?"); !slices.Contains([]string{"health", "livez", "readyz"}, strings.Trim(at, "/")) {
			return 0
		}
	}
	return time.Duration(cmp.Or(p.FailureThreshold, 3)*cmp.Or(p.PeriodSeconds, 10)+cmp.Or(p.TimeoutSeconds, 1)) * time.Second
}

// classNames returns the names of the StorageClasses that the PVCs, the templates and the task refer to.
func classNames(cluster *model.Cluster, w *model.Workload, t *v1alpha1.EtcdMemberTask) []string {
	names := []string{cluster.ClaimIntent.StorageClass}
	if r := t.Spec.Config.RollVolumes; r != nil {
		names = append(names, r.StorageClassName)
	}
	for _, template := range w.ClaimTemplates {
		names = append(names, template.StorageClass)
	}
	for i := range cluster.Members {
		names = append(names, cluster.Members[i].Claim.Value.StorageClass)
		for _, other := range cluster.Members[i].OtherClaims {
			names = append(names, other.StorageClass)
		}
	}
	slices.Sort(names)
	return slices.DeleteFunc(slices.Compact(names), func(name string) bool { return name == "" })
}

// listPods lists all pods in a namespace, because pods outside the cluster may match a PDB or use the cluster's PVCs. The result is unknown
// without permission to list pods.
func (c *Client) listPods(ctx context.Context, namespace string) (model.Fact[[]corev1.Pod], error) {
	list, err := c.api.Core.Pods(namespace).List(ctx, metav1.ListOptions{})
	if apierrors.IsForbidden(err) {
		return model.Fact[[]corev1.Pod]{}, nil
	}
	if err != nil {
		return model.Fact[[]corev1.Pod]{}, fmt.Errorf("listing pods in namespace %s: %w", namespace, err)
	}
	return model.Known(list.Items, model.SourceWorkload, time.Now()), nil
}

// claimUsers returns, by PVC name, the pods that use a member's PVC and are not that member's pod. A terminating PVC remains until all
// scheduled pods that use the PVC are deleted, including finished pods (kubernetes/pkg/controller/volume/pvcprotection).
func claimUsers(cluster *model.Cluster, pods []corev1.Pod) map[string]string {
	member := map[string]string{}
	for i := range cluster.Members {
		m := &cluster.Members[i]
		member[m.Claim.Value.Name] = m.Pod
		for _, other := range m.OtherClaims {
			member[other.Name] = m.Pod
		}
	}
	return worker.OtherUsers(member, pods)
}
