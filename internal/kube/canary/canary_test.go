package canary

import (
	"encoding/json"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync"
	"testing"

	"github.com/google/go-cmp/cmp"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/client-go/rest"

	"github.com/etcdmember/kubectl-etcdmember/internal/kube/kubeclient"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/worker"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
	"github.com/etcdmember/kubectl-etcdmember/test/kubetest"
)

// TestCanaryPod: the pod is scheduled and mounts its volumes like the StatefulSet's pods, and has nothing else of them.
func TestCanaryPod(t *testing.T) {
	m := aManifest(t, kubetest.EtcdSet)
	task := kubetest.RollVolumes(v1alpha1.RollVolumes{StorageClassName: "fast"})
	spec := &m.Set.Spec.Template.Spec
	spec.Affinity = &corev1.Affinity{NodeAffinity: &corev1.NodeAffinity{RequiredDuringSchedulingIgnoredDuringExecution: &corev1.NodeSelector{NodeSelectorTerms: []corev1.NodeSelectorTerm{
		{MatchExpressions: []corev1.NodeSelectorRequirement{{Key: "a", Operator: corev1.NodeSelectorOpExists}}},
		{MatchExpressions: []corev1.NodeSelectorRequirement{{Key: "b", Operator: corev1.NodeSelectorOpExists}}},
	}}}}
	where := model.Place{Zone: "z1"}
	pod := worker.IdlePod(workersOf(t, spec), map[string]string{"db": "c1", "wal": "c2"}, canaryMeta("p", "p", task, where, 2), where)
	inZone := corev1.NodeSelectorRequirement{Key: "topology.kubernetes.io/zone", Operator: corev1.NodeSelectorOpIn, Values: []string{"z1"}}
	no, grace, user, group, yes := false, int64(1), int64(1), int64(2), true
	want := corev1.PodSpec{
		RestartPolicy: "Never", AutomountServiceAccountToken: &no, EnableServiceLinks: &no, TerminationGracePeriodSeconds: &grace,
		NodeSelector: map[string]string{"disk": "fast"}, Tolerations: []corev1.Toleration{{Key: "dedicated", Operator: "Exists"}},
		SecurityContext: &corev1.PodSecurityContext{RunAsUser: &user, FSGroup: &group},
		Affinity: &corev1.Affinity{NodeAffinity: &corev1.NodeAffinity{RequiredDuringSchedulingIgnoredDuringExecution: &corev1.NodeSelector{NodeSelectorTerms: []corev1.NodeSelectorTerm{
			{MatchExpressions: []corev1.NodeSelectorRequirement{{Key: "a", Operator: "Exists"}, inZone}},
			{MatchExpressions: []corev1.NodeSelectorRequirement{{Key: "b", Operator: "Exists"}, inZone}},
		}}}},
		Volumes: []corev1.Volume{
			{Name: "db", PersistentVolumeClaim: &corev1.PersistentVolumeClaimVolumeSource{ClaimName: "c1"}},
			{Name: "wal", PersistentVolumeClaim: &corev1.PersistentVolumeClaimVolumeSource{ClaimName: "c2"}},
		},
		Containers: []corev1.Container{{
			Name: "db", Image: "etcd:1", Command: []string{worker.IdleCommand}, SecurityContext: &corev1.SecurityContext{ReadOnlyRootFilesystem: &yes},
			Resources: corev1.ResourceRequirements{
				Requests: corev1.ResourceList{"cpu": resource.MustParse("10m"), "memory": resource.MustParse("16Mi")}, Limits: corev1.ResourceList{"memory": resource.MustParse("8Mi")}},
			VolumeMounts: []corev1.VolumeMount{{Name: "db", MountPath: "/var/etcd/db"}, {Name: "wal", MountPath: "/wal"}},
		}},
	}
	if d := cmp.Diff(want, pod.Spec); d != "" {
		t.Errorf("(-want +got):\n%s", d)
	}
	for _, selector := range []map[string]string{m.Set.Spec.Selector.MatchLabels, {v1alpha1.LabelPartOf: "main"}, {v1alpha1.LabelManagedBy: "etcd-druid"}} {
		s, err := metav1.LabelSelectorAsSelector(&metav1.LabelSelector{MatchLabels: selector})
		if err != nil || s.Matches(labels.Set(pod.Labels)) {
			t.Errorf("%v selects it (%v)", selector, err)
		}
	}
	if d := cmp.Diff([]metav1.OwnerReference{{APIVersion: "druid.gardener.cloud/v1alpha1", Kind: "EtcdMemberTask", Name: "roll", UID: "task-uid", Controller: &yes}}, pod.OwnerReferences); d != "" {
		t.Errorf("owners (-want +got):\n%s", d)
	}
	// The templates must not have changed.
	if terms := spec.Affinity.NodeAffinity.RequiredDuringSchedulingIgnoredDuringExecution.NodeSelectorTerms; len(terms[0].MatchExpressions) != 1 {
		t.Errorf("the template has %+v by now", terms)
	}

	t.Run("on a node", func(t *testing.T) {
		spec := *spec
		spec.Affinity = nil
		pod := worker.IdlePod(workersOf(t, &spec), map[string]string{"db": "c1"}, metav1.ObjectMeta{}, model.Place{Node: "n1"})
		want := []corev1.NodeSelectorTerm{{MatchFields: []corev1.NodeSelectorRequirement{{Key: "metadata.name", Operator: "In", Values: []string{"n1"}}}}}
		if d := cmp.Diff(want, pod.Spec.Affinity.NodeAffinity.RequiredDuringSchedulingIgnoredDuringExecution.NodeSelectorTerms); d != "" {
			t.Errorf("(-want +got):\n%s", d)
		}
	})
	t.Run("anywhere", func(t *testing.T) {
		spec := *spec
		spec.Affinity = nil
		if pod := worker.IdlePod(workersOf(t, &spec), map[string]string{"db": "c1"}, metav1.ObjectMeta{}, model.Place{}); pod.Spec.Affinity != nil {
			t.Errorf("%+v", pod)
		}
	})
}

func TestCanaryNames(t *testing.T) {
	task, other := kubetest.RollVolumes(v1alpha1.RollVolumes{}), kubetest.RollVolumes(v1alpha1.RollVolumes{})
	other.UID = "other"
	seen := map[string]bool{}
	for _, name := range []string{
		canaryName("main", task, "zone a"), canaryName("main", task, "zone b"), canaryName("main", other, "zone a"),
		canaryName("main", task, "zone a", "wal"), canaryName(strings.Repeat("m", 63), task, "zone a"),
	} {
		if seen[name] || len(name) > 63 || !strings.Contains(name, "-canary-") {
			t.Errorf("%s", name)
		}
		seen[name] = true
	}
	if !seen[canaryName("main", task.DeepCopy(), "zone a")] {
		t.Error("a name is another each time")
	}
}

// withoutVolumes is an API server that forbids only to read and change PersistentVolumes. It has one claim, a task's
// canary, and records the other requests.
func withoutVolumes(t *testing.T) (*kubeclient.Clients, func() string) {
	var mu sync.Mutex
	var asked []string
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		answer, code := any(metav1.Status{APIVersion: "v1", Kind: "Status", Status: metav1.StatusSuccess}), http.StatusOK
		switch {
		case strings.Contains(r.URL.Path, "/persistentvolumes/"):
			answer, code = apierrors.NewForbidden(schema.GroupResource{Resource: "persistentvolumes"}, "pv", nil).ErrStatus, http.StatusForbidden
		case r.Method == http.MethodGet && strings.HasSuffix(r.URL.Path, "/persistentvolumeclaims"):
			answer = corev1.PersistentVolumeClaimList{APIVersion: "v1", Kind: "PersistentVolumeClaimList", Items: []corev1.PersistentVolumeClaim{
				{Namespace: "ns", Name: "canary", UID: "u", Spec: corev1.PersistentVolumeClaimSpec{VolumeName: "pv"}}}}
		case r.Method == http.MethodGet:
			answer = corev1.PodList{APIVersion: "v1", Kind: "PodList"}
		default:
			mu.Lock()
			defer mu.Unlock()
			asked = append(asked, r.Method+" "+r.URL.Path)
		}
		w.Header().Set("Content-Type", "application/json")
		w.WriteHeader(code)
		if err := json.NewEncoder(w).Encode(answer); err != nil {
			t.Error(err)
		}
	}))
	t.Cleanup(server.Close)
	c, err := kubeclient.New(&rest.Config{Host: server.URL, ContentType: "application/json"})
	if err != nil {
		t.Fatal(err)
	}
	return c, func() string {
		mu.Lock()
		defer mu.Unlock()
		return strings.Join(asked, ", ")
	}
}

// TestWithoutRightsToVolumes: a task that can't retain volumes creates nothing, and can be ended.
func TestWithoutRightsToVolumes(t *testing.T) {
	c, asked := withoutVolumes(t)
	task := kubetest.RollVolumes(v1alpha1.RollVolumes{StorageClassName: "fast"})
	cluster := &model.Cluster{Members: []model.Member{{Name: "main-0", Claim: model.Known(model.Claim{Volume: "pv"}, model.SourcePod, metav1.Now().Time)}}}
	if err := New(c).ProveStorage(t.Context(), cluster, task); err == nil || !strings.Contains(err.Error(), "Bind ClusterRole etcdmember-controller-volumes") || asked() != "" {
		t.Errorf("%v, and asked for %s", err, asked())
	}
	if err := New(c).RemoveProof(t.Context(), cluster, task); err != nil || asked() != "DELETE /api/v1/namespaces/ns/persistentvolumeclaims/canary" {
		t.Errorf("%v, and asked for %s", err, asked())
	}
}
