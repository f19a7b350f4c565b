package server

import (
	"fmt"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/etcdmember/kubectl-etcdmember/internal/kube/bootstrap"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/kubeclient"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/preflight"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
	"github.com/etcdmember/kubectl-etcdmember/test/e2e"
)

// testChangedManifest: no StatefulSet and no container is made from a manifest that somebody has edited in its ConfigMap.
func testChangedManifest(t *testing.T, w *workloads) {
	const record = "etcdmember-statefulset-main"
	ctx, uid, key := t.Context(), string(w.createFullSet(t).GetUID()), "manifest-"+string(w.task.UID)
	edit := func(from, to string) {
		text := strings.Replace(bootstrap.Data(w.get(t, w.namespace, e2e.ConfigMaps, record))[key], from, to, 1)
		w.merge(t, w.namespace, e2e.ConfigMaps, record, fmt.Sprintf(`{"data":{%q:%q}}`, key, text))
	}
	w.task.Status.Workload = e2e.MustGet[*v1alpha1.TaskWorkload](t)(w.clients.Sets.KeepManifest(ctx, w.cluster, w.task, uid))
	edit(`"etcd:1"`, `"other:1"`)
	e2e.WantError(t, w.clients.Sets.RestoreImage(ctx, w.cluster, w.task, uid), "was changed after being stored")
	edit(`"other:1"`, `"etcd:1"`)
	e2e.NoError(t, w.clients.Sets.OrphanSet(ctx, "main", uid, w.task))
	w.collectOrphan(t)

	edit(`"etcd:1"`, `"other:1"`)
	e2e.WantError(t, w.clients.Sets.CreateSet(ctx, w.cluster, w.task), "was changed after being stored")
	w.wantNames(t, w.namespace, e2e.StatefulSets)
	if read := e2e.MustGet[*model.Workload](t)(w.clients.Facts.Read(ctx, w.cluster, w.task)); !read.Manifest.Stale || len(read.ClaimTemplates) > 0 {
		t.Errorf("%+v", read)
	}
	edit(`"other:1"`, `"etcd:1"`)
	e2e.NoError(t, w.clients.Sets.CreateSet(ctx, w.cluster, w.task))
}

// testAppliedAfterTasks: Helm applies new values without a conflict after a roll of volumes, a restore, and an upgrade.
func testAppliedAfterTasks(t *testing.T, w *workloads) {
	ctx := t.Context()
	apply := func(changes ...string) *unstructured.Unstructured {
		t.Helper()
		source := e2e.ParseObject(t, strings.NewReplacer(changes...).Replace(fullSet))
		return e2e.MustGet[*unstructured.Unstructured](t)(w.Dynamic.Resource(e2e.StatefulSets).Namespace(w.namespace).
			Apply(ctx, "main", source, metav1.ApplyOptions{FieldManager: "helm"}))
	}
	uid := string(apply().GetUID())
	w.task.Status.Workload = e2e.MustGet[*v1alpha1.TaskWorkload](t)(w.clients.Sets.KeepManifest(ctx, w.cluster, w.task, uid))
	w.task.Status.Workload.Method = v1alpha1.VolumesCopied
	claim, other := w.boundClaim(t, "data-main-0", "slow"), w.boundClaim(t, "data-main-events-0", "slow")
	e2e.NoError(t, w.clients.Sets.OrphanSet(ctx, "main", uid, w.task))
	w.collectOrphan(t)
	meanwhile, others := w.policyOf(t, claim), w.policyOf(t, other)
	e2e.NoError(t, w.clients.Sets.CreateSet(ctx, w.cluster, w.task))
	if after := w.policyOf(t, claim); meanwhile != "Retain" || after != "Delete" || others != "Delete" {
		t.Errorf("the reclaim policy is %s while the StatefulSet is missing, %s afterwards, and %s for another set's volume", meanwhile, after, others)
	}
	uid = string(w.set(t).GetUID())
	e2e.NoError(t, w.clients.Sets.RestoreStrategy(ctx, w.namespace, "main", uid, "RollingUpdate", w.task))
	apply("slow", "fast", "3Gi", "25Gi")

	w.task.Spec.Config = v1alpha1.TaskConfig{Restore: &v1alpha1.Restore{Source: v1alpha1.RestoreFromSurvivor}}
	e2e.NoError(t, w.clients.Restore.StopMembers(ctx, w.cluster, w.task, uid, nil))
	e2e.NoError(t, w.clients.Restore.StartMembers(ctx, w.cluster, uid, 3))
	apply("slow", "fast", "3Gi", "25Gi", "replicas: 3", "replicas: 5")

	e2e.NoError(t, w.clients.Sets.ForgetManifest(ctx, w.cluster, w.task))
	w.task.Spec.Config = v1alpha1.TaskConfig{Upgrade: &v1alpha1.Upgrade{Image: "etcd:2"}}
	w.task.Status.Workload = e2e.MustGet[*v1alpha1.TaskWorkload](t)(w.clients.Sets.KeepManifest(ctx, w.cluster, w.task, uid))
	e2e.NoError(t, w.clients.Sets.HoldStrategy(ctx, w.cluster, w.task, uid))
	e2e.NoError(t, w.clients.Sets.ChangeImage(ctx, w.cluster, w.task, uid))
	e2e.NoError(t, w.clients.Sets.RestoreStrategy(ctx, w.namespace, "main", uid, "RollingUpdate", w.task))
	apply("slow", "fast", "3Gi", "25Gi", "etcd:1", "etcd:3")
}

// testTry: the dry runs create nothing, fit a LimitRange, and name what the namespace or the roles refuse.
func testTry(t *testing.T, w *workloads) {
	ctx := t.Context()
	w.in(t, w.namespace, e2e.StatefulSets, e2e.ParseObject(t, strings.Replace(fullSet, "        image: etcd:1\n",
		"        image: etcd:1\n        resources: {requests: {cpu: 500m, memory: 512Mi}, limits: {cpu: 1, memory: 1Gi}}\n", 1)))
	w.account(t, w.namespace, "main")
	w.in(t, w.namespace, corev1.SchemeGroupVersion.WithResource("limitranges"), e2e.ParseObject(t, `{apiVersion: v1, kind: LimitRange, metadata: {name: strict},
		spec: {limits: [{type: Container, min: {cpu: 50m, memory: 64Mi}, maxLimitRequestRatio: {cpu: 4, memory: 2}}]}}`))
	refused := func(clients *e2e.Steps, needs preflight.Needs, words string) {
		t.Helper()
		e2e.Eventually(t, e2e.Settled, func() error { // admission reads from caches
			if err := clients.Preflight.Try(ctx, w.cluster, w.task, needs); !kubeclient.IsRefusal(err) || !strings.Contains(err.Error(), words) {
				return fmt.Errorf("%+v: want %q: %w", needs, words, err)
			}
			return nil
		})
	}
	refused(w.clients, preflight.Needs{AgentPod: true}, "--agent-image")
	w.clients = e2e.NewSteps(t, w.Config, "agent:1")
	for _, needs := range []preflight.Needs{{AgentPod: true, Budget: true, Rebind: true}, {TestPod: true}} {
		e2e.Eventually(t, e2e.Settled, func() error { return w.clients.Preflight.Try(ctx, w.cluster, w.task, needs) })
	}
	w.wantNames(t, w.namespace, podResource)
	w.wantNames(t, w.namespace, disruptionBudgets)

	w.allow(t, "only-reads", `[{"apiGroups": ["*"], "resources": ["*"], "verbs": ["get", "list"]}]`)
	refused(w.clientsAs(t, "only-reads"), preflight.Needs{Budget: true}, "creating PodDisruptionBudget")
	refused(w.clientsAs(t, "only-reads"), preflight.Needs{Rebind: true}, "requires permission for the verb rebind")
	w.merge(t, "", corev1.SchemeGroupVersion.WithResource("namespaces"), w.namespace,
		`{"metadata":{"labels":{"pod-security.kubernetes.io/enforce":"restricted"}}}`)
	refused(w.clients, preflight.Needs{AgentPod: true}, "refuses the task's short-lived pods: pods")
}
