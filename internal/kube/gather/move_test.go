package gather

import (
	"net/http"
	"path"
	"strings"
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	storagev1 "k8s.io/api/storage/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcdmember/kubectl-etcdmember/internal/kube/placement"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
	"github.com/etcdmember/kubectl-etcdmember/test/kubetest"
)

// TestReadMove moves main-0 to a node. The class zonal allows only n1. The class static has an available volume on n1, and a bound one on n2.
func TestReadMove(t *testing.T) {
	on := func(node string) []corev1.TopologySelectorTerm {
		return []corev1.TopologySelectorTerm{{MatchLabelExpressions: []corev1.TopologySelectorLabelRequirement{{Key: corev1.LabelHostname, Values: []string{node}}}}}
	}
	nodes, volumes := &corev1.NodeList{}, &corev1.PersistentVolumeList{}
	for name, phase := range map[string]corev1.PersistentVolumePhase{"n1": corev1.VolumeAvailable, "n2": corev1.VolumeBound} {
		v := placement.VolumeIn(on(name))
		v.Spec.StorageClassName, v.Status.Phase = "static", phase
		volumes.Items = append(volumes.Items, *v)
		nodes.Items = append(nodes.Items, corev1.Node{Name: name, Labels: map[string]string{corev1.LabelHostname: name}})
	}
	objects := map[string]any{
		"nodes": nodes, "persistentvolumes": volumes, "pods": &corev1.PodList{}, "persistentvolumeclaims": &corev1.PersistentVolumeClaimList{},
		"zonal": &storagev1.StorageClass{AllowedTopologies: on("n1")}, "static": &storagev1.StorageClass{Provisioner: safety.NoProvisioner},
		"unbound-to-nodes": &corev1.PersistentVolume{},
	}
	client := New(kubetest.Answering(t, func(r *http.Request) any { return objects[path.Base(r.URL.Path)] }))
	set := &appsv1.StatefulSet{Name: "main", Namespace: "ns", Spec: appsv1.StatefulSetSpec{
		VolumeClaimTemplates: []corev1.PersistentVolumeClaim{{Name: "data", Spec: corev1.PersistentVolumeClaimSpec{StorageClassName: new("zonal")}}},
	}}
	for _, c := range []struct{ node, class, newVolume, unfit string }{
		{node: "n1"},
		{node: "n2", unfit: "StorageClass zonal has no volumes for node n2"},
		{node: "n1", class: "static"},
		{node: "n2", class: "static", unfit: "StorageClass static has no volumes for node n2"},
		{node: "n1", newVolume: "unbound-to-nodes", unfit: "would not keep the pod there"},
	} {
		task := kubetest.RollVolumes(v1alpha1.RollVolumes{ToNode: c.node, StorageClassName: c.class})
		if task.Spec.Members = []v1alpha1.TaskMember{{Name: "main-0"}}; c.newVolume != "" {
			task.Status.StartedAt, task.Status.Members = new(metav1.Now()), []v1alpha1.TaskMemberStatus{
				{Name: "main-0", Phase: v1alpha1.TaskMemberInProgress, Claims: []v1alpha1.TaskClaim{{NewVolume: c.newVolume}}},
			}
		}
		w := &model.Workload{}
		readTemplates(w, set)
		err := client.readMove(t.Context(), w, &model.Cluster{}, task, set, nil)
		if got := w.Move.Unfit; err != nil || !strings.Contains(got, c.unfit) || (got == "") != (c.unfit == "") {
			t.Errorf("%+v: got %+v, %v", c, w.Move, err)
		}
	}
}
