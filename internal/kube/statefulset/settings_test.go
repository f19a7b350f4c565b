package statefulset

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/rest"

	"github.com/etcdmember/kubectl-etcdmember/internal/kube/kubeclient"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
	"github.com/etcdmember/kubectl-etcdmember/test/kubetest"
)

func TestInitialMembers(t *testing.T) {
	for want, words := range map[int][]string{
		0: {"etcd"}, 1: {"etcd", "--initial-cluster=a-0=http://a-0:2380"}, 2: {"etcd", "--initial-cluster", "a-0=http://x:1,a-0=http://y:1,a-1=http://z:1"},
	} {
		set := &appsv1.StatefulSet{}
		set.Spec.Template.Spec.Containers = []corev1.Container{{Name: "etcd", Command: words}}
		if got := InitialMembers(set); got != want {
			t.Errorf("%v: %d, want %d", words, got, want)
		}
	}
}

// configuredSet has its settings in a ConfigMap, and two claims whose names do not tell what they are for.
const configuredSet = `{apiVersion: apps/v1, kind: StatefulSet, metadata: {name: main, namespace: ns}, spec: {
  volumeClaimTemplates: [metadata: {name: a}, metadata: {name: b}],
  template: {spec: {volumes: [{name: c, configMap: {name: settings}}], containers: [{name: etcd, command: [etcd, --config-file=/c/etcd.yaml],
    volumeMounts: [{name: a, mountPath: /a}, {name: b, mountPath: /b}, {name: c, mountPath: /c}]}]}}}}`

// withConfiguration returns clients of a server that has that ConfigMap. Without a text it forbids reading it.
func withConfiguration(t *testing.T, text, changed string) *kubeclient.Clients {
	t.Helper()
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		if text == "" {
			w.WriteHeader(http.StatusForbidden)
			return
		}
		w.Header().Set("Content-Type", "application/json")
		fmt.Fprintf(w, `{"metadata": {"managedFields": [{"time": "%s-01-01T00:00:00Z", "fieldsV1": {"f:data": {}}}]}, "data": {"etcd.yaml": %q}}`, changed, text)
	}))
	t.Cleanup(server.Close)
	c, err := kubeclient.New(&rest.Config{Host: server.URL})
	if err != nil {
		t.Fatal(err)
	}
	return c
}

func TestReadDataPlaces(t *testing.T) {
	set := kubetest.ParseSet(t, configuredSet)
	pod := corev1.Pod{Name: "main-0", Spec: *set.Spec.Template.Spec.DeepCopy()}
	pod.Spec.Volumes = append(pod.Spec.Volumes, corev1.Volume{
		Name: "b", PersistentVolumeClaim: &corev1.PersistentVolumeClaimVolumeSource{ClaimName: "b-main-0"},
	})
	pod.Status.ContainerStatuses = []corev1.ContainerStatus{{
		Name: "etcd", State: corev1.ContainerState{Running: &corev1.ContainerStateRunning{StartedAt: metav1.Date(2025, 6, 1, 0, 0, 0, 0, time.UTC)}},
	}}
	for _, c := range []struct{ text, changed, want string }{
		{"data-dir: /b", "2025", "map[main-0:{Ephemeral: Unknown:}]"},
		{"data-dir: /var/lib/etcd", "2025", "Ephemeral:pod main-0 has its database in /var/lib/etcd, which is on none of its PVCs"},
		{"data-dir: /b", "2026", "Unknown:ConfigMap settings was changed after etcd had started"},
		{"", "", "map[]"},
	} {
		got, err := New(withConfiguration(t, c.text, c.changed)).ReadDataPlaces(t.Context(), set, []corev1.Pod{pod}, []string{pod.Name})
		if err != nil || !strings.Contains(fmt.Sprintf("%+v", got), c.want) {
			t.Errorf("%+v: got %+v, %v", c, got, err)
		}
	}
}

func TestDataClaimByConfiguration(t *testing.T) {
	m, err := New(withConfiguration(t, "data-dir: /b\nwal-dir: /a/wal", "2025")).withDataTemplate(t.Context(), aManifest(t, configuredSet))
	if err != nil {
		t.Fatal(err)
	}
	cluster := &model.Cluster{Members: []model.Member{{
		Pod: "main-0", Claim: model.Known(model.Claim{Name: "a-main-0"}, model.SourceClaim, time.Time{}), OtherClaims: []model.Claim{{Name: "b-main-0"}},
	}}}
	CorrectDataClaims(cluster, &m.Set)
	if got := cluster.Members[0]; got.Claim.Value.Name != "b-main-0" || got.OtherClaims[0].Name != "a-main-0" {
		t.Errorf("the claims are %s and %s", got.Claim.Value.Name, got.OtherClaims[0].Name)
	}
	wanted, err := m.Wanted(cluster, kubetest.RollVolumes(v1alpha1.RollVolumes{Size: new(resource.MustParse("2Gi"))}))
	if err != nil {
		t.Fatal(err)
	}
	claims, err := wantedClaims(wanted)
	if err != nil || len(claims) != 2 || len(wanted.GetAnnotations()) > 0 {
		t.Fatalf("got %v, %v", wanted, err)
	}
	for _, c := range claims {
		if size := c.Spec.Resources.Requests.Storage().String(); (size == "2Gi") != (c.Name == "b") {
			t.Errorf("template %s requests %s", c.Name, size)
		}
	}
}
