package restorepods

import (
	"net/http"
	"path"
	"slices"
	"testing"

	corev1 "k8s.io/api/core/v1"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
	"github.com/etcdmember/kubectl-etcdmember/test/kubetest"
)

// TestStopRetainsSurplusVolumes restores only main-1, while main-2 still has a PVC.
func TestStopRetainsSurplusVolumes(t *testing.T) {
	var claims corev1.PersistentVolumeClaimList
	for _, member := range []string{"main-1", "main-2"} {
		claims.Items = append(claims.Items, corev1.PersistentVolumeClaim{
			Name: "db-" + member, Spec: corev1.PersistentVolumeClaimSpec{VolumeName: "pv-" + member},
		})
	}
	set := kubetest.Parse(t, kubetest.EtcdSet)
	var patched []string
	clients := kubetest.Answering(t, func(r *http.Request) any {
		name := path.Base(r.URL.Path)
		if r.Method == http.MethodPatch {
			patched = append(patched, name)
		}
		switch name {
		case "main":
			return set
		case "pods":
			return corev1.PodList{}
		case "persistentvolumeclaims":
			return claims
		}
		return corev1.PersistentVolume{Spec: corev1.PersistentVolumeSpec{
			PersistentVolumeReclaimPolicy: corev1.PersistentVolumeReclaimRetain, ClaimRef: &corev1.ObjectReference{},
		}}
	})
	task := &v1alpha1.EtcdMemberTask{}
	task.Namespace, task.UID, task.Spec.Members = "ns", "task", []v1alpha1.TaskMember{{Name: "main-1"}}
	err := New(clients, "agent").StopMembers(t.Context(), &model.Cluster{Key: model.Key{Name: "main"}}, task, "set-uid", nil)
	if want := []string{"pv-main-1", "pv-main-2", "main"}; err != nil || !slices.Equal(patched, want) {
		t.Errorf("patched %v, want %v: %v", patched, want, err)
	}
}

func TestOnlyIdleMembersStopEarly(t *testing.T) {
	for name, c := range map[string]struct {
		change func(*objects, *corev1.PodSpec)
		want   bool
	}{
		"no leader":        {func(*objects, *corev1.PodSpec) {}, true},
		"served earlier":   {func(r *objects, _ *corev1.PodSpec) { r.t.Status.Restore.Data[0].Served = new(true) }, false},
		"serves now":       {func(r *objects, _ *corev1.PodSpec) { r.cluster.Members[0].Live.Value.Serves = true }, false},
		"a backup sidecar": {func(_ *objects, p *corev1.PodSpec) { p.Containers = append(p.Containers, corev1.Container{}) }, false},
		"a native sidecar": {func(_ *objects, p *corev1.PodSpec) {
			p.InitContainers = []corev1.Container{{RestartPolicy: new(corev1.ContainerRestartPolicyAlways)}}
		}, false},
		"a stop hook": {func(_ *objects, p *corev1.PodSpec) {
			p.Containers[0].Lifecycle = &corev1.Lifecycle{PreStop: &corev1.LifecycleHandler{}}
		}, false},
	} {
		r, _ := newWorker(t, roleSource)
		r.cluster.Members = []model.Member{{Name: "main-0", Pod: "main-0"}}
		r.t.Status.Restore = &v1alpha1.TaskRestore{Data: []v1alpha1.RestoreData{{Member: "main-0"}}}
		r.pods = []corev1.Pod{{Name: "main-0", Spec: corev1.PodSpec{Containers: []corev1.Container{{}}}}}
		if c.change(r, &r.pods[0].Spec); r.isIdle("main-0") != c.want {
			t.Errorf("%s: the short grace period applies: %t", name, !c.want)
		}
	}
}
