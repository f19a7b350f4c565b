package gather

import (
	"context"
	"slices"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcdmember/kubectl-etcdmember/internal/kube/nextpod"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/placement"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/statefulset"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/volumes"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// tryNextPods tries the replacement pod of each member whose stop is being planned or comes next, and adds the results to w.
func (c *Client) tryNextPods(ctx context.Context, w *model.Workload, cluster *model.Cluster, t *v1alpha1.EtcdMemberTask, set *statefulset.Manifest, pods []corev1.Pod) error {
	// Skip the trial during a copy, which takes many passes. The member is observed again before the stop.
	if w.Restarts == nil || t.Status.Reason == v1alpha1.TaskReasonCopying {
		return nil
	}
	trial := &nextpod.Trial{API: c.api, Set: set, Pods: pods, Task: t.UID}
	for i := range cluster.Members {
		m := &cluster.Members[i]
		if !isAwaitingStop(t, m) {
			continue
		}
		facts := w.Restarts[m.Pod]
		facts.Next = &model.NextPod{}
		if cluster.Wanted.Or(1) > 0 {
			var err error
			if facts.Next, err = trial.Pod(ctx, m.Pod); err != nil {
				return err
			}
		}
		if err := c.tryNextClaims(ctx, trial, facts.Next, t, m); err != nil {
			return err
		}
		facts.Next.Unchecked = append(facts.Next.Unchecked, safety.UncheckedRequests(facts)...)
		w.Restarts[m.Pod] = facts
	}
	return nil
}

// TryNextPod tries the replacement pod of one member, apart from any task. It also looks for a node for each member that
// would stop. It returns nil if the cluster has no StatefulSet or no pod.
func (c *Client) TryNextPod(ctx context.Context, cluster *model.Cluster, stoppedNames []string) (*model.NextPod, error) {
	set, err := c.sets.ReadSet(ctx, cluster.Key.Namespace, cluster.Key.Name)
	if set == nil {
		return nil, err
	}
	pods, err := c.api.Core.Pods(set.Set.Namespace).List(ctx, metav1.ListOptions{LabelSelector: metav1.FormatLabelSelector(set.Set.Spec.Selector)})
	if err != nil {
		return nil, err
	}
	own := slices.DeleteFunc(slices.Clone(pods.Items), func(pod corev1.Pod) bool { return !metav1.IsControlledBy(&pod, &set.Set) })
	if len(own) == 0 {
		return nil, nil
	}
	// Only a pod of an older template shows what the present template changes.
	i := slices.IndexFunc(own, func(pod corev1.Pod) bool {
		return pod.Status.Phase == corev1.PodRunning && pod.Labels[appsv1.StatefulSetRevisionLabel] != set.Set.Status.UpdateRevision
	})
	next, err := (&nextpod.Trial{API: c.api, Set: set, Pods: pods.Items}).Pod(ctx, own[max(i, 0)].Name)
	if next == nil {
		return nil, err
	}
	stopped := slices.DeleteFunc(slices.Clone(cluster.Members), func(m model.Member) bool { return !slices.Contains(stoppedNames, m.Name) })
	reader := placement.Reader{Core: c.api.Core, Set: &set.Set, Pods: pods.Items, AllStop: len(stopped) > 1}
	for _, m := range stopped {
		switch place, err := reader.Read(ctx, m.Pod, presentVolumes(&m), nil); {
		case err != nil, place.NodesUnread:
			next.Unchecked = append(next.Unchecked, "a node for "+m.Name)
		// Stopping a pod costs nothing if the pod has no working node.
		case m.PodState.Value.Node != "" && !place.NodeLost && place.NoNodeForOld != "" && next.NoNode == "":
			next.NoNode = "no node fits " + m.Name + ": " + place.NoNodeForOld
		}
	}
	return next, err
}

// isAwaitingStop reports whether the task has yet to stop a member. It returns false for a member that is stopping or was released onto its
// copy, because each additional request would extend the downtime.
func isAwaitingStop(t *v1alpha1.EtcdMemberTask, m *model.Member) bool {
	_, concerned := newVolumesOf(t, m.Name)
	record := t.Status.RecordOf(m.Name)
	released := record.Copy != nil && record.Copy.ReleasedAt != nil
	stopping := record.StartedAt != nil && !m.PodState.Value.Deleting.IsZero()
	return concerned && !released && !stopping
}

// tryNextClaims tries the PVCs that the task or the StatefulSet must create while the member is down.
func (c *Client) tryNextClaims(ctx context.Context, trial *nextpod.Trial, next *model.NextPod, t *v1alpha1.EtcdMemberTask, m *model.Member) error {
	record, config := t.Status.RecordOf(m.Name), t.Spec.Config
	if len(record.Claims) == 0 || (config.RollVolumes == nil && config.Replace == nil) {
		return nil
	}
	claims, err := c.volumes.ClaimsIn(ctx, t.Namespace)
	if err != nil {
		return err
	}
	rejoins := config.Replace != nil || (t.Status.Workload != nil && t.Status.Workload.Method == v1alpha1.VolumesReplaced)
	for _, recorded := range record.Claims {
		origin := volumes.ClaimOrigin(&trial.Set.Set, claims, m.Pod, recorded.Name, model.ClaimIntent{})
		standIn := volumes.ClaimNamed(claims, volumes.CopyStandIn(t, recorded.Name))
		fromTemplate := rejoins && record.Join == nil && origin.Template != nil
		if !fromTemplate && (standIn == nil || standIn.Spec.VolumeName == "") {
			continue
		}
		if err := trial.Claim(ctx, next, recorded.Name, origin, standIn); err != nil {
			return err
		}
	}
	return nil
}
