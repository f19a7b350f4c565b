package mover

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcdmember/kubectl-etcdmember/internal/api/task"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/kubeclient"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/statefulset"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/volumes"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/worker"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

const (
	joinContainer = "join"
	// flagAwaitJobs makes the pod of a join take its jobs from requests.
	flagAwaitJobs = "--await-jobs"
	// annotationLocates, on a locator, names the pod whose volumes the locator reads.
	annotationLocates = "etcdmember.github.io/locates"
)

// StartLocator creates a locator, which is a read-only helper pod that finds etcd's directories on a member's PVCs. The locator runs on the
// member's node. A pod that has tested the new volumes without knowing these directories is removed, so that the test is repeated.
func (c *Client) StartLocator(ctx context.Context, t *v1alpha1.EtcdMemberTask, member, node string) error {
	set, w, agent, err := c.joinWorkers(ctx, t)
	if err != nil {
		return err
	}
	if gone, err := c.removeCopier(ctx, t, Move{Pod: member}, ""); !gone {
		return err
	}
	isLost := func(p *corev1.Pod) bool { return p.Annotations[annotationLocates] == member && lossOf(p) != "" }
	if err := c.removeSomeLocators(ctx, t, isLost); err != nil {
		return err
	}
	pod := w.AgentPod(copyMeta(t, kubeclient.TaskName(t, member, "locate", "pod")), joinContainer, agent, "join", "locate", worker.OldDir)
	pod.Annotations[annotationLocates] = member
	for i, template := range statefulset.ClaimTemplates(set) {
		source := worker.ClaimSource(model.ClaimName(template.Name, member))
		source.PersistentVolumeClaim.ReadOnly = true // The kubelet then changes neither owners nor SELinux labels.
		worker.AddVolume(pod, fmt.Sprint(oldVolumePrefix, i), worker.OldDir+"/"+template.Name, true, source)
	}
	c.workers.RunOnFormerNode(ctx, pod, node)
	worker.PreemptNone(pod)
	return c.workers.Create(ctx, w, pod)
}

// ReadLocators returns the state of a task's locators, and the directories that each member's settings declare. The result is keyed by the
// name of the member's pod.
func (c *Client) ReadLocators(ctx context.Context, t *v1alpha1.EtcdMemberTask) (map[string]model.Locator, error) {
	m, err := c.sets.SetOrManifest(ctx, &model.Cluster{Key: model.Key{Namespace: t.Namespace, Name: t.Spec.ClusterRef.Name}}, t)
	if err != nil {
		return nil, err
	}
	settings, err := c.sets.ReadSettings(ctx, &m.Set, podNamesOf(&m.Set))
	if err != nil {
		return nil, err
	}
	claims, err := c.volumes.ClaimsIn(ctx, t.Namespace)
	if err != nil {
		return nil, err
	}
	found := map[string]model.Locator{}
	for pod, s := range settings {
		l := model.Locator{Declared: s.Layout}
		for _, template := range statefulset.ClaimTemplates(&m.Set) {
			why, err := c.workers.ReadExclusive(ctx, volumes.ClaimNamed(claims, model.ClaimName(template.Name, pod)))
			if err != nil {
				return nil, err
			}
			l.Exclusive = l.Exclusive || why != ""
		}
		found[pod] = l
	}
	pods, err := c.locators(ctx, t)
	for i := range pods {
		pod := &pods[i]
		o, l := worker.OutcomeOf(pod), found[pod.Annotations[annotationLocates]]
		if l.Lost = lossOf(pod); l.Lost != "" && !o.Succeeded {
			found[pod.Annotations[annotationLocates]] = l
			continue
		}
		l.Exists, l.Ended, l.Message = true, o.Ended, o.Message
		if l.Found = o.Succeeded && json.Unmarshal([]byte(o.Message), &l.Layout) == nil && l.Layout.Data != ""; !o.Ended && !worker.Mounted(pod) {
			warnings, err := c.api.Warnings(ctx, t.Namespace)
			if err != nil {
				return nil, err
			}
			pending := c.workers.ReadPending(ctx, pod, warnings)
			l.Message, l.Exclusive = pending.Message, l.Exclusive || pending.IsMountRefused
		}
		if failure := lastFailure(pod); failure.DeniedRead != "" {
			// If each pod has its own SELinux level, the volumes of the other members cannot be read either.
			l.Message, l.Exclusive = failure.Err, l.Exclusive || isDeniedByOwnLevel(pod, failure)
		}
		found[pod.Annotations[annotationLocates]] = l
	}
	return found, err
}

func (c *Client) locators(ctx context.Context, t *v1alpha1.EtcdMemberTask) ([]corev1.Pod, error) {
	list, err := c.api.Core.Pods(t.Namespace).List(ctx, metav1.ListOptions{LabelSelector: v1alpha1.LabelCopyOf + "=" + string(t.UID)})
	if err != nil {
		return nil, fmt.Errorf("listing the pods of task %s/%s: %w", t.Namespace, t.Name, err)
	}
	return slices.DeleteFunc(list.Items, func(p corev1.Pod) bool { return p.Annotations[annotationLocates] == "" }), nil
}

// removeLocators deletes a task's locators, which would otherwise block the deletion of the PVCs that they mount.
func (c *Client) removeLocators(ctx context.Context, t *v1alpha1.EtcdMemberTask) error {
	return c.removeSomeLocators(ctx, t, func(*corev1.Pod) bool { return true })
}

func (c *Client) removeSomeLocators(ctx context.Context, t *v1alpha1.EtcdMemberTask, isSelected func(*corev1.Pod) bool) error {
	pods, err := c.locators(ctx, t)
	for i := range pods {
		if !isSelected(&pods[i]) {
			continue
		}
		// Locators only read, so there is no need to wait for the kubelet.
		options := metav1.DeleteOptions{Preconditions: &metav1.Preconditions{UID: &pods[i].UID}, GracePeriodSeconds: new(int64)}
		if err := c.api.Core.Pods(t.Namespace).Delete(ctx, pods[i].Name, options); err != nil && !apierrors.IsNotFound(err) {
			return fmt.Errorf("deleting pod %s/%s: %w", t.Namespace, pods[i].Name, err)
		}
	}
	return err
}

// ProvisionVolumes creates the PVCs of the new volumes, and a helper pod that mounts them and waits for the jobs of PrepareVolumes.
func (c *Client) ProvisionVolumes(ctx context.Context, t *v1alpha1.EtcdMemberTask, m Move) error {
	return c.replaceJoinPod(ctx, t, m, model.JoinJob{}, true)
}

// PrepareVolumes creates the PVCs of the new volumes, and a helper pod that runs job on them. The pod replaces any previous one, and
// carries the job's token. A job without a member ID only tests the volumes. The pod of that test stays, and also runs the next job.
func (c *Client) PrepareVolumes(ctx context.Context, t *v1alpha1.EtcdMemberTask, m Move, job model.JoinJob) error {
	tester, err := c.api.FindPod(ctx, t.Namespace, copierName(t, m.Pod))
	if err := cmp.Or(err, c.removeLocators(ctx, t)); err != nil {
		return err
	}
	if request := requestFor(tester, job); request != "" {
		if isSent, err := c.workers.SendRequest(ctx, tester, request); isSent || err != nil {
			return err
		}
	}
	return c.replaceJoinPod(ctx, t, m, job, false)
}

// requestFor returns the request that makes a waiting pod run a job. It returns an empty string if the job needs a new pod. pod may be nil.
func requestFor(pod *corev1.Pod, job model.JoinJob) string {
	if pod == nil || job.Layout.Data == "" || copierState(pod, model.HeldPod{}).Stale {
		return ""
	}
	awaitsID := job.MemberID != "" && isAwaitingLearnerID(pod)
	switch {
	case hasFlag(pod, flagAwaitJobs) && (awaitsID || (job.MemberID == "" && needsLayout(pod))):
		text, _ := json.Marshal(job) // These field types cannot fail.
		return string(text)
	case awaitsID:
		return job.Token()
	}
	return ""
}

func (c *Client) replaceJoinPod(ctx context.Context, t *v1alpha1.EtcdMemberTask, m Move, job model.JoinJob, awaitsJobs bool) error {
	set, w, agent, err := c.joinWorkers(ctx, t)
	if err != nil {
		return err
	}
	if err := c.volumes.MayRebind(ctx, t.Namespace); err != nil {
		return err
	}
	if gone, err := c.removeCopier(ctx, t, m, ""); !gone {
		return err
	}
	text, err := json.Marshal(job)
	if err != nil {
		return err
	}
	pod := w.AgentPod(copyMeta(t, copierName(t, m.Pod)), joinContainer, agent, "join", "prepare", worker.NewDir, string(text))
	pod.Spec.RestartPolicy, pod.Annotations[v1alpha1.AnnotationLastPass] = corev1.RestartPolicyOnFailure, job.Token()
	claims, err := c.claimsOfNewVolumes(ctx, t, m, w)
	if errors.Is(err, errAwaitsNode) {
		return nil
	}
	if err != nil {
		return err
	}
	for i, move := range m.Claims {
		template := strings.TrimSuffix(move.Name, "-"+m.Pod)
		worker.AddVolume(pod, fmt.Sprintf("new-%d", i), worker.NewDir+"/"+template, false, worker.ClaimSource(claims[i]))
	}
	if job.MemberID == "" {
		worker.PreemptNone(pod)
	}
	if own := &pod.Spec.Containers[0]; awaitsJobs || (job.MemberID == "" && job.Layout.Data != "") {
		if awaitsJobs {
			own.Args = append(own.Args, flagAwaitJobs)
		}
		own.Env = append(own.Env, corev1.EnvVar{Name: model.JoinRequestEnv, Value: worker.AddRequestVolume(pod)})
		worker.AddReadinessProbe(pod)
	}
	worker.EnsureFSGroup(pod)
	placeLikeMember(pod, set, m.Pod, task.Destination(t.Spec.Config))
	return c.workers.Create(ctx, w, pod)
}

// claimsOfNewVolumes returns the names of the PVCs of the new volumes. After the swap, these are the member's own PVCs. Before the swap,
// they are temporary PVCs, which this function creates.
func (c *Client) claimsOfNewVolumes(ctx context.Context, t *v1alpha1.EtcdMemberTask, m Move, w worker.Builder) (names []string, err error) {
	set, origins, err := c.moveOrigins(ctx, t, m)
	if err != nil {
		return nil, err
	}
	node := ""
	for i, move := range m.Claims {
		if move.NewVolume != "" && volumes.HasVolume(origins[i].Old, move.NewVolume) {
			names = append(names, move.Name)
			continue
		}
		stand := volumes.NewStandIn(set, origins[i], copyMeta(t, volumes.CopyStandIn(t, move.Name)))
		if node == "" {
			// The scout has the helper pod's name, so that the task waits for the scout and deletes the scout like any helper pod.
			scout := worker.IdlePod(w, nil, copyMeta(t, copierName(t, m.Pod)), model.Place{})
			placeLikeMember(scout, set, m.Pod, task.Destination(t.Spec.Config))
			if node, err = c.nodeFor(ctx, w, stand, scout); err != nil {
				return nil, err
			}
		}
		if err := c.volumes.CreateStandIn(ctx, stand, node); err != nil {
			return nil, err
		}
		names = append(names, stand.Name)
	}
	return names, nil
}

// discardJoin deletes the locators, and the new volumes that were not given to the member. These volumes contain no data.
func (c *Client) discardJoin(ctx context.Context, t *v1alpha1.EtcdMemberTask, m Move) error {
	for _, move := range m.Claims {
		stand, err := c.api.FindClaim(ctx, t.Namespace, volumes.CopyStandIn(t, move.Name))
		if stand != nil {
			err = c.volumes.DeleteWithVolume(ctx, stand)
		}
		if err != nil {
			return err
		}
	}
	return c.removeLocators(ctx, t)
}

func (c *Client) joinWorkers(ctx context.Context, t *v1alpha1.EtcdMemberTask) (set *appsv1.StatefulSet, w worker.Builder, agent string, err error) {
	m, err := c.sets.SetOrManifest(ctx, &model.Cluster{Key: model.Key{Namespace: t.Namespace, Name: t.Spec.ClusterRef.Name}}, t)
	if err != nil {
		return nil, w, "", err
	}
	if w, err = worker.NewBuilder(&m.Set.Spec.Template); err != nil {
		return nil, w, "", fmt.Errorf("reading StatefulSet %s/%s: %w", t.Namespace, m.Set.Name, err)
	}
	if agent = cmp.Or(c.agentImage, w.AgentImage()); agent == "" {
		return nil, w, "", fmt.Errorf("preparing new volumes for StatefulSet %s/%s: %w", t.Namespace, m.Set.Name, kubeclient.ErrNoAgentImage)
	}
	return &m.Set, w, agent, nil
}
