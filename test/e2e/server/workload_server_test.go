package server

import (
	"context"
	"encoding/json"
	"testing"

	corev1 "k8s.io/api/core/v1"
	policyv1 "k8s.io/api/policy/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/util/intstr"
	"k8s.io/client-go/kubernetes"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/yaml"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
	"github.com/etcdmember/kubectl-etcdmember/test/e2e"
)

var (
	persistentVolumes = corev1.SchemeGroupVersion.WithResource("persistentvolumes")
	disruptionBudgets = policyv1.SchemeGroupVersion.WithResource("poddisruptionbudgets")
)

// workloads is a namespace of an API server, and the clients that a roll has of it. There are no controllers: what they would
// do, tests do.
type workloads struct {
	*apiServer
	namespace string
	client    kubernetes.Interface
	clients   *e2e.Steps
	cluster   *model.Cluster
	task      *v1alpha1.EtcdMemberTask
}

func newWorkloads(t *testing.T, s *apiServer, namespace string) *workloads {
	t.Helper()
	s.Namespace(t, namespace)
	clients := e2e.NewSteps(t, s.Config, "")
	size := resource.MustParse("25Gi")
	return &workloads{
		apiServer: s, namespace: namespace, clients: clients, client: kubernetes.NewForConfigOrDie(s.Config),
		cluster: &model.Cluster{Key: model.Key{Namespace: namespace, Kind: model.KindStatefulSet, Name: "main"}},
		task: &v1alpha1.EtcdMemberTask{
			Namespace: namespace, Name: "roll", UID: "8a1f6f3c-0000-4000-8000-000000000001",
			Spec: v1alpha1.EtcdMemberTaskSpec{
				ClusterRef: v1alpha1.ClusterReference{Kind: "StatefulSet", Name: "main"},
				Config:     v1alpha1.TaskConfig{RollVolumes: &v1alpha1.RollVolumes{StorageClassName: "fast", Size: &size}},
			},
			Status: v1alpha1.EtcdMemberTaskStatus{ClusterID: "1f83ed336f6c7ef5"},
		},
	}
}

// fullSet has every field of a StatefulSet that can be set.
const fullSet = `
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: main
  labels: {team: a}
  annotations: {note: b}
  ownerReferences: [{apiVersion: example.org/v1, kind: Owner, name: o, uid: 8a1f6f3c-0000-4000-8000-00000000000a}]
spec:
  replicas: 3
  serviceName: main-peer
  podManagementPolicy: OrderedReady
  updateStrategy: {type: RollingUpdate, rollingUpdate: {partition: 2, maxUnavailable: 1}}
  revisionHistoryLimit: 4
  minReadySeconds: 5
  ordinals: {start: 1}
  persistentVolumeClaimRetentionPolicy: {whenDeleted: Retain, whenScaled: Delete}
  selector: {matchLabels: {app: etcd}}
  template:
    metadata: {labels: {app: etcd, tier: db}, annotations: {checksum: x}}
    spec:
      serviceAccountName: main
      containers:
      - name: etcd
        image: etcd:1
        command: [etcd, --data-dir=/data/x]
        readinessProbe: {httpGet: {path: /readyz, port: 1}, periodSeconds: 2}
        volumeMounts: [{name: wal, mountPath: /wal}, {name: data, mountPath: /data}]
      - name: backup-restore
        image: br:1
  volumeClaimTemplates:
  - metadata: {name: wal, labels: {l: wal}}
    spec: {accessModes: [ReadWriteOnce], storageClassName: slow, resources: {requests: {storage: 2Gi}}}
  - metadata: {name: data}
    spec: {accessModes: [ReadWriteOnce], storageClassName: slow, resources: {requests: {storage: 3Gi}}}
`

func (w *workloads) createFullSet(t *testing.T) *unstructured.Unstructured {
	t.Helper()
	raw := e2e.MustGet[[]byte](t)(yaml.YAMLToJSON([]byte(fullSet)))
	set := &unstructured.Unstructured{}
	e2e.NoError(t, set.UnmarshalJSON(raw))
	return w.in(t, w.namespace, e2e.StatefulSets, set)
}

func (w *workloads) set(t *testing.T) *unstructured.Unstructured {
	t.Helper()
	return w.get(t, w.namespace, e2e.StatefulSets, "main")
}

// collectOrphan does what the garbage collector does of an orphan deletion: the set goes.
func (w *workloads) collectOrphan(t *testing.T) {
	t.Helper()
	w.merge(t, w.namespace, e2e.StatefulSets, "main", `{"metadata":{"finalizers":null}}`)
}

// boundClaim makes a claim with a volume, as a provisioner would.
func (w *workloads) boundClaim(t *testing.T, name, class string) *corev1.PersistentVolumeClaim {
	t.Helper()
	ctx, spec := t.Context(), corev1.PersistentVolumeClaimSpec{
		AccessModes: []corev1.PersistentVolumeAccessMode{"ReadWriteOnce"}, StorageClassName: &class, VolumeName: "pv-" + w.namespace + "-" + name,
		Resources: corev1.VolumeResourceRequirements{Requests: corev1.ResourceList{"storage": resource.MustParse("1Gi")}},
	}
	claims := w.client.CoreV1().PersistentVolumeClaims(w.namespace)
	claim := e2e.MustGet[*corev1.PersistentVolumeClaim](t)(claims.Create(ctx, &corev1.PersistentVolumeClaim{Name: name, Spec: spec}, metav1.CreateOptions{}))
	_, err := w.client.CoreV1().PersistentVolumes().Create(ctx, &corev1.PersistentVolume{
		Name: spec.VolumeName, Annotations: map[string]string{"pv.kubernetes.io/provisioned-by": "test"},
		Spec: corev1.PersistentVolumeSpec{
			AccessModes: spec.AccessModes, StorageClassName: class, Capacity: corev1.ResourceList{"storage": resource.MustParse("2Gi")},
			PersistentVolumeReclaimPolicy: "Delete", PersistentVolumeSource: corev1.PersistentVolumeSource{HostPath: &corev1.HostPathVolumeSource{Path: "/" + spec.VolumeName}},
			ClaimRef: &corev1.ObjectReference{Kind: "PersistentVolumeClaim", Namespace: w.namespace, Name: name, UID: claim.UID},
		},
	}, metav1.CreateOptions{})
	e2e.NoError(t, err)
	claim.Status = corev1.PersistentVolumeClaimStatus{Phase: "Bound", Capacity: corev1.ResourceList{"storage": resource.MustParse("2Gi")}}
	return e2e.MustGet[*corev1.PersistentVolumeClaim](t)(claims.UpdateStatus(ctx, claim, metav1.UpdateOptions{}))
}

func (w *workloads) claim(t *testing.T, name string) *corev1.PersistentVolumeClaim {
	t.Helper()
	return e2e.MustGet[*corev1.PersistentVolumeClaim](t)(w.client.CoreV1().PersistentVolumeClaims(w.namespace).Get(t.Context(), name, metav1.GetOptions{}))
}

func (w *workloads) policyOf(t *testing.T, claim *corev1.PersistentVolumeClaim) corev1.PersistentVolumeReclaimPolicy {
	t.Helper()
	return e2e.MustGet[*corev1.PersistentVolume](t)(w.client.CoreV1().PersistentVolumes().Get(t.Context(), claim.Spec.VolumeName, metav1.GetOptions{})).Spec.PersistentVolumeReclaimPolicy
}

// runningPod makes a pod that runs, and is ready or not, as its kubelet would say.
func (w *workloads) runningPod(t *testing.T, name string, ready corev1.ConditionStatus, labels map[string]string) *corev1.Pod {
	t.Helper()
	pods := w.client.CoreV1().Pods(w.namespace)
	pod := e2e.MustGet[*corev1.Pod](t)(pods.Create(t.Context(), &corev1.Pod{
		Name: name, Labels: labels,
		Spec: corev1.PodSpec{NodeName: "node", Containers: []corev1.Container{{Name: "etcd", Image: "x"}}},
	}, metav1.CreateOptions{}))
	pod.Status = corev1.PodStatus{Phase: "Running", Conditions: []corev1.PodCondition{{Type: "Ready", Status: ready}}}
	return e2e.MustGet[*corev1.Pod](t)(pods.UpdateStatus(t.Context(), pod, metav1.UpdateOptions{}))
}

// pod is a pod as it is; nil: it is gone. An API server without kubelets only says that it is to end.
func (w *workloads) pod(t *testing.T, name string) *corev1.Pod {
	t.Helper()
	return e2e.MustGet[*corev1.Pod](t)(w.client.CoreV1().Pods(w.namespace).Get(t.Context(), name, metav1.GetOptions{}))
}

// budget makes a PodDisruptionBudget, with what its controller would say of it.
func (w *workloads) budget(t *testing.T, name string, allowed int32, labels map[string]string) {
	t.Helper()
	one := intstr.FromInt32(1)
	budgets := w.client.PolicyV1().PodDisruptionBudgets(w.namespace)
	b := e2e.MustGet[*policyv1.PodDisruptionBudget](t)(budgets.Create(t.Context(), &policyv1.PodDisruptionBudget{
		Name: name,
		Spec: policyv1.PodDisruptionBudgetSpec{MaxUnavailable: &one, Selector: &metav1.LabelSelector{MatchLabels: labels}},
	}, metav1.CreateOptions{}))
	b.Status = policyv1.PodDisruptionBudgetStatus{ObservedGeneration: b.Generation, DisruptionsAllowed: allowed, CurrentHealthy: 2 + allowed, DesiredHealthy: 2, ExpectedPods: 3}
	_, err := budgets.UpdateStatus(t.Context(), b, metav1.UpdateOptions{})
	e2e.NoError(t, err)
}

const otherUID = "8a1f6f3c-0000-4000-8000-00000000000f"

// allow lets a user do what rules say, in the whole cluster.
func (w *workloads) allow(t *testing.T, user, rules string) {
	t.Helper()
	role := &unstructured.Unstructured{Object: map[string]any{"apiVersion": "rbac.authorization.k8s.io/v1", "kind": "ClusterRole", "metadata": map[string]any{"name": user}}}
	var parsed []any
	e2e.NoError(t, json.Unmarshal([]byte(rules), &parsed))
	role.Object["rules"] = parsed
	binding := &unstructured.Unstructured{Object: map[string]any{
		"apiVersion": "rbac.authorization.k8s.io/v1", "kind": "ClusterRoleBinding", "metadata": map[string]any{"name": user},
		"roleRef":  map[string]any{"apiGroup": "rbac.authorization.k8s.io", "kind": "ClusterRole", "name": user},
		"subjects": []any{map[string]any{"apiGroup": "rbac.authorization.k8s.io", "kind": "User", "name": user}},
	}}
	w.in(t, "", clusterRoles, role)
	w.in(t, "", roleBindings, binding)
	// The authorizer learns of it by a watch.
	e2e.WaitFor(t, e2e.Settled, user+" may read", func(ctx context.Context) error {
		cfg := rest.CopyConfig(w.Config)
		cfg.Impersonate = rest.ImpersonationConfig{UserName: user}
		_, err := kubernetes.NewForConfigOrDie(cfg).CoreV1().PersistentVolumeClaims(w.namespace).List(ctx, metav1.ListOptions{})
		return err
	})
}

func (w *workloads) clientsAs(t *testing.T, user string) *e2e.Steps {
	t.Helper()
	cfg := rest.CopyConfig(w.Config)
	cfg.Impersonate = rest.ImpersonationConfig{UserName: user}
	return e2e.NewSteps(t, cfg, "")
}
