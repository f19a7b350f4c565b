package explore

import (
	"slices"
	"syscall"
	"time"

	corev1 "k8s.io/api/core/v1"
	policyv1 "k8s.io/api/policy/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
)

// event is an outside disturbance while a command runs.
type event struct {
	// begin triggers the event on a member. It returns a function that ends the event, or nil.
	begin func(r *run, victim *corev1.Pod) (undo func())
	at    []string
	needs need
	// named is a pattern that the status of a blocked task must match. NODE stands for the victim's node. The event lasts until the status
	// matches, or only briefly if named is empty.
	named string
	// unnoticed is how long Kubernetes takes to report the event.
	unnoticed time.Duration
	// harmless means that the command must still succeed. alone means that the event disturbs the whole lab.
	harmless, alone bool
	// undetectable means that no check can see the problem before a member stops.
	undetectable bool
	// needsSingleTask keeps the event away from campaigns, which postpone a cluster instead of refusing a task.
	needsSingleTask bool
}

var beforehand, during = moments[:1], moments[1:]

var events = map[string]event{
	"template-changes": {at: during, harmless: true, begin: changeTemplate,
		// Without a readiness probe, the rolling update alone would lose quorum.
		needs: func(c Cluster) bool { return !c.fragile() && !c.Has("ordered-pods") }},
	"secret-rotated":    {at: during, harmless: true, begin: rotateSecret, needs: func(c Cluster) bool { return c.Has("tls") }},
	"abort":             {at: during, begin: abort},
	"hibernation":       {at: during, begin: scaleToZero, needs: canHibernate},
	"namespace-deleted": {at: during, begin: deleteNamespace},
	"data-erased":       {at: beforehand, begin: eraseData, needs: func(c Cluster) bool { return soundSingle(c) && !c.Has("agents") }},
	"database-full":     {at: []string{preparing, restarted}, begin: exceedQuota, named: "NOSPACE", needs: repairable},
	"volume-lost":       {at: []string{before, restarted}, harmless: true, needsSingleTask: true, begin: loseOtherVolume, needs: staysEmpty},
	"run-twice":         {at: beforehand, harmless: true, needsSingleTask: true, begin: func(r *run, _ *corev1.Pod) func() { r.runsTwice = true; return nil }},
	"zone-full":         {at: []string{before, preparing}, begin: fillZone, named: "affinity|schedul"},
	"node-cordoned":     {at: moments, alone: true, begin: cordon, named: "cordon|unschedulable"},
	"node-drained":      {at: during, alone: true, begin: drain, named: "cordon|unschedulable", needs: repairable},
	"node-dies":         {at: []string{stopped}, alone: true, begin: killNode, named: "NODE", unnoticed: time.Minute},
	"controller-away":   {at: during, alone: true, harmless: true, begin: stopController},
	"api-server-away": {at: during, alone: true, harmless: true, begin: stopAPIServer,
		// The lab finds the processes to slow down through a watch.
		needs: func(c Cluster) bool { return !c.Has("slow-disks") }},

	"new-cluster-pending": pendingFlag("force-new-cluster", true),
	"peer-port-pending":   pendingFlag("listen-peer-urls", "http://0.0.0.0:2390"),
	"low-quota-pending":   pendingFlag("quota-backend-bytes", 4096),
	"crash-pending":       pendingCrash(),
	"image-withdrawn":     {at: beforehand, begin: withdrawImage, named: "image|pull", needs: onDelete},
	"version-pending":     {at: beforehand, begin: pendVersion, named: "version|image", needs: func(c Cluster) bool { return onDelete(c) && plainImage(c) }},
	"pod-security":        {at: beforehand, begin: tightenPodSecurity, named: "PodSecurity"},
	"pod-quota":           {at: beforehand, begin: limitPods, named: "quota"},
	"secret-deleted":      {at: beforehand, begin: deleteSecret, named: "secret", needs: func(c Cluster) bool { return c.Has("secret-variables") }},
	"value-corrupt":       {at: beforehand, begin: corruptValue, named: "hash|differ|corrupt", needs: func(c Cluster) bool { return repairable(c) && !c.Has("druid") }},
}

// delayHelpers freezes the helper pods, so that a member stays down as long as with a large database. The event then reliably occurs during
// the downtime.
func (r *run) delayHelpers() {
	_, helpers := r.pods()
	for _, pod := range helpers {
		_ = r.lab.TryFreeze(r.ctx, r.ns, pod.Name, pod.Spec.Containers[0].Name, 12*time.Second)
	}
}

func changeTemplate(r *run, _ *corev1.Pod) func() {
	r.owner.edit(func(m *manifest) { m.Revision++ })
	r.tryOwner()
	return nil
}

// tryOwner applies the owner's manifest during a task. The request may be denied.
func (r *run) tryOwner() {
	if err := r.owner.reconcile(r.ctx); err != nil {
		r.logf("the owner is refused: %v", err)
	}
}

func abort(r *run, _ *corev1.Pod) func() {
	r.plugin(r.ctx, "rollout", "abort", setRef, "--yes", "--wait=false")
	return nil
}

func scaleToZero(r *run, _ *corev1.Pod) func() {
	r.outage = true
	r.owner.edit(func(m *manifest) { m.Replicas = 0 })
	r.tryOwner()
	return func() {
		r.followTemplate()
		r.owner.edit(func(m *manifest) { m.Replicas = m.Members })
		r.tryOwner()
	}
}

func deleteNamespace(r *run, _ *corev1.Pod) func() {
	r.outage, r.deleted = true, true
	r.owner.paused.Store(true)
	r.must(nil, r.core.Namespaces().Delete(r.ctx, r.ns, remove))
	return nil
}

// eraseData unlinks the files of the only member. The member serves from the open files until the next restart.
func eraseData(r *run, _ *corev1.Pod) func() {
	r.erased = true
	r.lab.Exec(r.t, "find", r.lab.VolumeOf(r.t, r.ns, claimName(0)).Path, "-type", "f", "-delete")
	return nil
}

func exceedQuota(r *run, _ *corev1.Pod) func() {
	r.fillDatabase()
	return func() { r.await("the database has room again", r.cureByHand) }
}

// fillZone prevents all pods except members from being scheduled in the victim's zone.
func fillZone(r *run, victim *corev1.Pod) func() {
	const name = "occupant"
	r.must(r.core.Pods(r.ns).Create(r.ctx, &corev1.Pod{Name: name, Spec: corev1.PodSpec{
		NodeName: victim.Spec.NodeName, Containers: []corev1.Container{{Name: name, Image: "etcdmember.local/pause:1"}},
		Affinity: &corev1.Affinity{PodAntiAffinity: &corev1.PodAntiAffinity{RequiredDuringSchedulingIgnoredDuringExecution: []corev1.PodAffinityTerm{{
			TopologyKey: corev1.LabelTopologyZone,
			LabelSelector: &metav1.LabelSelector{MatchExpressions: []metav1.LabelSelectorRequirement{
				{Key: "app", Operator: metav1.LabelSelectorOpDoesNotExist},
			}},
		}}}},
	}}, create))
	return func() { r.must(nil, r.core.Pods(r.ns).Delete(r.ctx, name, remove)) }
}

func cordon(r *run, victim *corev1.Pod) func() {
	set := func(value string) {
		r.must(r.core.Nodes().Patch(r.ctx, victim.Spec.NodeName, types.MergePatchType, []byte(`{"spec":{"unschedulable":`+value+`}}`), metav1.PatchOptions{}))
	}
	set("true")
	return func() { set("null") }
}

// podsBeside returns the pods on the victim's node. It records an expected outage if the other nodes have no quorum.
func (r *run) podsBeside(victim *corev1.Pod) []*corev1.Pod {
	elsewhere := func(p *corev1.Pod) bool { return p.Spec.NodeName != victim.Spec.NodeName }
	members, others := r.pods()
	members = slices.DeleteFunc(members, elsewhere)
	r.outage = r.outage || r.Members-len(members) < r.quorum()
	return append(members, slices.DeleteFunc(others, elsewhere)...)
}

func drain(r *run, victim *corev1.Pod) func() {
	undo := cordon(r, victim)
	for _, pod := range r.podsBeside(victim) {
		eviction := &policyv1.Eviction{Namespace: r.ns, Name: pod.Name}
		err := r.core.RESTClient().Post().Namespace(r.ns).Resource("pods").Name(pod.Name).SubResource("eviction").Body(eviction).MaxRetries(0).Do(r.ctx).Error()
		if err != nil {
			r.logf("the eviction of %s is refused: %v", pod.Name, err)
		}
	}
	return undo
}

func killNode(r *run, victim *corev1.Pod) func() {
	fault := r.lab.KillComponent(r.t, "kubelet-"+victim.Spec.NodeName)
	for _, pod := range r.podsBeside(victim) {
		_ = r.lab.TryKill(r.ctx, r.ns, pod.Name, pod.Spec.Containers[0].Name, syscall.SIGKILL)
	}
	return func() { fault.Heal(r.t) }
}

func stopController(r *run, _ *corev1.Pod) func() {
	scale := func(replicas string) {
		r.lab.Kubectl(r.t, "scale", "-n", "etcdmember-system", "deployment/etcdmember-controller", "--replicas="+replicas)
	}
	scale("0")
	return func() { scale("1") }
}

func stopAPIServer(r *run, _ *corev1.Pod) func() {
	fault := r.lab.KillComponent(r.t, "kube-apiserver")
	return func() {
		fault.Heal(r.t)
		r.must(nil, r.lab.AwaitPolicies())
	}
}
