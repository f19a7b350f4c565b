package workload

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

const (
	joinContainer = "join"
	// annotationLocates, on a locator, is the pod whose volumes it reads.
	annotationLocates = "etcdmember.github.io/locates"
	// evictionPolicy denies evicting the pods that a task lists in status.members[].join.guardedPods.
	evictionPolicy = "etcdmember-evictions"
)

// Join makes a Move one to empty volumes, which are made from the claim templates. The member's claims may be missing or have no volume.
// PrepareVolumes takes the place of StartCopy and FinishCopy, and ReadCopy shows its pod as the copier.
type Join struct {
	// Intent is how the new claims differ from their templates.
	Intent model.ClaimIntent
}

// StartLocator creates a pod that looks up etcd's directories on the claims of a member's pod, on that pod's node. It only reads.
func (c *Clients) StartLocator(ctx context.Context, t *v1alpha1.EtcdMemberTask, member, node string) error {
	set, w, agent, err := c.joinWorkers(ctx, t)
	if err != nil {
		return err
	}
	pod := w.agentPod(copyMeta(t, taskName(t, member, "locate", "pod")), joinContainer, agent, "join", "locate", oldDir)
	pod.Annotations[annotationLocates] = member
	for i, template := range claimTemplates(set) {
		source := claimSource(model.ClaimName(template.Name, member))
		source.PersistentVolumeClaim.ReadOnly = true // so that the kubelet changes neither owners nor SELinux labels
		addVolume(pod, fmt.Sprintf("old-%d", i), oldDir+"/"+template.Name, true, source)
	}
	runOn(pod, node)
	return c.createWorker(ctx, w, pod)
}

// ReadLocators returns the state of a task's locators, by the pod whose volumes they read, and what the settings of each pod declare.
func (c *Clients) ReadLocators(ctx context.Context, t *v1alpha1.EtcdMemberTask) (map[string]model.Locator, error) {
	m, err := c.setOrManifest(ctx, &model.Cluster{Key: model.Key{Namespace: t.Namespace, Name: t.Spec.ClusterRef.Name}}, t)
	if err != nil {
		return nil, err
	}
	first := int(ptr.Deref(m.set.Spec.Ordinals, appsv1.StatefulSetOrdinals{}).Start)
	settings, err := c.readSettings(ctx, &m.set, slices.Collect(model.PodNames(m.set.Name, first, int(ptr.Deref(m.set.Spec.Replicas, 1)))))
	if err != nil {
		return nil, err
	}
	found := map[string]model.Locator{}
	for pod, s := range settings {
		found[pod] = model.Locator{Declared: s.Layout}
	}
	pods, err := c.locators(ctx, t)
	for i := range pods {
		pod := &pods[i]
		o := OutcomeOf(pod)
		l := model.Locator{Exists: true, Ended: o.Ended, Message: o.Message, Declared: settings[pod.Annotations[annotationLocates]].Layout}
		if l.Found = o.Succeeded && json.Unmarshal([]byte(o.Message), &l.Layout) == nil && l.Layout.Data != ""; !o.Ended && !mounted(pod) {
			l.Message = pending(pod, nil, nil)
		}
		found[pod.Annotations[annotationLocates]] = l
	}
	return found, err
}

func (c *Clients) locators(ctx context.Context, t *v1alpha1.EtcdMemberTask) ([]corev1.Pod, error) {
	list, err := c.core.Pods(t.Namespace).List(ctx, metav1.ListOptions{LabelSelector: v1alpha1.LabelCopyOf + "=" + string(t.UID)})
	if err != nil {
		return nil, fmt.Errorf("listing the pods of task %s/%s: %w", t.Namespace, t.Name, err)
	}
	return slices.DeleteFunc(list.Items, func(p corev1.Pod) bool { return p.Annotations[annotationLocates] == "" }), nil
}

// removeLocators deletes a task's locators, which would keep the claims that they have read.
func (c *Clients) removeLocators(ctx context.Context, t *v1alpha1.EtcdMemberTask) error {
	pods, err := c.locators(ctx, t)
	for i := range pods {
		// They have only read, so nothing depends on their kubelet.
		options := metav1.DeleteOptions{Preconditions: &metav1.Preconditions{UID: &pods[i].UID}, GracePeriodSeconds: new(int64)}
		if err := c.core.Pods(t.Namespace).Delete(ctx, pods[i].Name, options); err != nil && !apierrors.IsNotFound(err) {
			return fmt.Errorf("deleting pod %s/%s: %w", t.Namespace, pods[i].Name, err)
		}
	}
	return err
}

// PrepareVolumes creates the claims of the new volumes, and the pod that does a job on them, in the place of any former one. Its token is
// that of the job. A job without a member ID only tests the volumes.
func (c *Clients) PrepareVolumes(ctx context.Context, t *v1alpha1.EtcdMemberTask, m Move, job model.JoinJob) error {
	set, w, agent, err := c.joinWorkers(ctx, t)
	if err != nil {
		return err
	}
	if err := cmp.Or(c.mayCopy(ctx, t.Namespace), c.removeLocators(ctx, t)); err != nil {
		return err
	}
	if gone, err := c.removeCopier(ctx, t, m, ""); !gone {
		return err
	}
	text, err := json.Marshal(job)
	if err != nil {
		return err
	}
	pod := w.agentPod(copyMeta(t, copierName(t, m.Pod)), joinContainer, agent, "join", "prepare", newDir, string(text))
	pod.Spec.RestartPolicy, pod.Annotations[v1alpha1.AnnotationLastPass] = corev1.RestartPolicyOnFailure, job.Token()
	templates, err := m.joinTemplates(set)
	if err != nil {
		return err
	}
	for i, move := range m.Claims {
		claim, err := c.claimOfNewVolume(ctx, t, move, templates[i])
		if err != nil {
			return err
		}
		addVolume(pod, fmt.Sprintf("new-%d", i), newDir+"/"+templates[i].Name, false, claimSource(claim))
	}
	ensureFSGroup(pod)
	placeLikeMember(pod, set, m.Pod)
	return c.createWorker(ctx, w, pod)
}

// claimOfNewVolume returns the name of the claim that has a new volume: the member's own after the switch, and else the stand-in, which it creates.
func (c *Clients) claimOfNewVolume(ctx context.Context, t *v1alpha1.EtcdMemberTask, move ClaimMove, template *corev1.PersistentVolumeClaim) (string, error) {
	if own, err := c.findClaim(ctx, t.Namespace, move.Name); err != nil || move.NewVolume != "" && hasVolume(own, move.NewVolume) {
		return move.Name, err
	}
	return copyStandIn(t, move.Name), c.createStandIn(ctx, t, move, template, "")
}

// discardJoin deletes the locators, and the new volumes that the member has not got. They have no data.
func (c *Clients) discardJoin(ctx context.Context, t *v1alpha1.EtcdMemberTask, m Move) error {
	for _, move := range m.Claims {
		stand, err := c.findClaim(ctx, t.Namespace, copyStandIn(t, move.Name))
		if stand != nil {
			err = c.removeUnusedClaim(ctx, stand)
		}
		if err != nil {
			return err
		}
	}
	return c.removeLocators(ctx, t)
}

func (c *Clients) joinWorkers(ctx context.Context, t *v1alpha1.EtcdMemberTask) (set *appsv1.StatefulSet, w workers, agent string, err error) {
	m, err := c.setOrManifest(ctx, &model.Cluster{Key: model.Key{Namespace: t.Namespace, Name: t.Spec.ClusterRef.Name}}, t)
	if err != nil {
		return nil, w, "", err
	}
	if w, err = newWorkers(&m.set.Spec.Template); err != nil {
		return nil, w, "", fmt.Errorf("reading StatefulSet %s/%s: %w", t.Namespace, m.set.Name, err)
	}
	if agent = cmp.Or(c.AgentImage, w.agentImage()); agent == "" {
		return nil, w, "", fmt.Errorf("preparing new volumes for StatefulSet %s/%s: %w", t.Namespace, m.set.Name, ErrNoAgentImage)
	}
	return &m.set, w, agent, nil
}

// joinTemplates returns the template of each of a move's claims, with the labels that the StatefulSet's controller adds, and as intended.
func (m Move) joinTemplates(set *appsv1.StatefulSet) ([]*corev1.PersistentVolumeClaim, error) {
	used, intent := claimTemplates(set), m.Join.Intent
	var templates []*corev1.PersistentVolumeClaim
	for _, move := range m.Claims {
		i := slices.IndexFunc(used, func(t corev1.PersistentVolumeClaim) bool { return model.ClaimName(t.Name, m.Pod) == move.Name })
		if i < 0 {
			return nil, fmt.Errorf("StatefulSet %s/%s has no template for claim %s that etcd uses", set.Namespace, set.Name, move.Name)
		}
		t := used[i].DeepCopy()
		if t.Labels == nil {
			t.Labels = map[string]string{}
		}
		maps.Copy(t.Labels, set.Spec.Selector.MatchLabels)
		if intent.StorageClass != "" {
			t.Spec.StorageClassName, t.Spec.VolumeAttributesClassName = &intent.StorageClass, nil // attributes belong to one driver
		}
		if intent.AttributesClass != "" {
			t.Spec.VolumeAttributesClassName = &intent.AttributesClass
		}
		if intent.Size > 0 && i == 0 {
			t.Spec.Resources.Requests = corev1.ResourceList{corev1.ResourceStorage: *resource.NewQuantity(intent.Size, resource.BinarySI)}
		}
		templates = append(templates, t)
	}
	return templates, nil
}

// joinRecords are what the claims of a join are created from.
func (c *Clients) joinRecords(ctx context.Context, t *v1alpha1.EtcdMemberTask, m Move) (claimRecords, error) {
	set, _, _, err := c.joinWorkers(ctx, t)
	if err != nil {
		return nil, err
	}
	templates, err := m.joinTemplates(set)
	records := claimRecords{}
	for i, template := range templates {
		records[m.Claims[i].Name] = recordOf(template)
	}
	return records, err
}

// placeLikeMember schedules a worker where the member's next pod may run, because its volumes may be bound to that node or zone. The
// member's present pod does not count, since it will be gone.
func placeLikeMember(pod *corev1.Pod, set *appsv1.StatefulSet, member string) {
	others := func(selector *metav1.LabelSelector) *metav1.LabelSelector {
		if selector = selector.DeepCopy(); selector != nil {
			selector.MatchExpressions = append(selector.MatchExpressions, metav1.LabelSelectorRequirement{
				Key: appsv1.StatefulSetPodNameLabel, Operator: metav1.LabelSelectorOpNotIn, Values: []string{member},
			})
		}
		return selector
	}
	from := set.Spec.Template.Spec.DeepCopy()
	pod.Spec.Affinity = cmp.Or(from.Affinity, &corev1.Affinity{})
	apart := cmp.Or(pod.Spec.Affinity.PodAntiAffinity, &corev1.PodAntiAffinity{})
	pod.Spec.Affinity.PodAntiAffinity = apart
	required, preferred := &apart.RequiredDuringSchedulingIgnoredDuringExecution, &apart.PreferredDuringSchedulingIgnoredDuringExecution
	// A spread constraint would not count the worker itself. And without any rule the scheduler spreads only the StatefulSet's own pods.
	keys := []string{corev1.LabelHostname, corev1.LabelTopologyZone}
	for _, spread := range from.TopologySpreadConstraints {
		keys = append(keys, spread.TopologyKey)
	}
	for _, key := range keys {
		term := corev1.PodAffinityTerm{TopologyKey: key, LabelSelector: set.Spec.Selector}
		*preferred = append(*preferred, corev1.WeightedPodAffinityTerm{Weight: 100, PodAffinityTerm: term})
	}
	for i := range *required {
		(*required)[i].LabelSelector = others((*required)[i].LabelSelector)
	}
	for i := range *preferred {
		(*preferred)[i].PodAffinityTerm.LabelSelector = others((*preferred)[i].PodAffinityTerm.LabelSelector)
	}
}

// ConfirmEvictionsDenied fails unless a dry run shows that the policy denies evicting a pod, which the task's status must list as guarded.
func (c *Clients) ConfirmEvictionsDenied(ctx context.Context, namespace, pod, uid string) error {
	denied, err := settle(ctx, func() (bool, error) {
		err := c.Evict(ctx, namespace, pod, uid, true)
		if IsDenied(err) && strings.Contains(err.Error(), "'"+evictionPolicy+"'") {
			return true, nil
		}
		if IsEvictionRefused(err) {
			err = nil
		}
		return false, err
	})
	if err == nil && !denied {
		err = fmt.Errorf("ValidatingAdmissionPolicy %s is not in force for pod %s/%s, so a drain could evict a voter: %s",
			evictionPolicy, namespace, pod, policyAdvice)
	}
	return err
}
