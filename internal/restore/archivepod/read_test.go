package archivepod

import (
	"slices"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	dynamicfake "k8s.io/client-go/dynamic/fake"
	"k8s.io/client-go/kubernetes/fake"
	clienttesting "k8s.io/client-go/testing"

	"github.com/etcdmember/kubectl-etcdmember/internal/kube/kubeclient"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/statefulset"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
	"github.com/etcdmember/kubectl-etcdmember/test/kubetest"
)

func TestDamagedArchiveCanBeRecoverable(t *testing.T) {
	for recovery, want := range map[v1alpha1.RestoreRecovery]bool{
		v1alpha1.RecoveryWhole: true, v1alpha1.RecoveryPartial: true, v1alpha1.RecoveryWithSnapshot: false, "": false,
	} {
		if data := archivedData(&restore.Found{Corrupt: "no meta page", Recovery: recovery}); data.Sound || data.Recoverable != want {
			t.Errorf("recovery %q: got %+v, want Recoverable=%t", recovery, data, want)
		}
	}
}

// TestReadArchive: the kept volume is only read, and nothing is left, also of a command that was killed.
func TestReadArchive(t *testing.T) {
	kept := &corev1.PersistentVolume{Name: "pv", UID: "u", Status: corev1.PersistentVolumeStatus{Phase: corev1.VolumeReleased}}
	kept.Spec.ClaimRef = &corev1.ObjectReference{Namespace: "ns", Name: "data-main-0", UID: "old"}
	kept.Spec.HostPath = &corev1.HostPathVolumeSource{Path: "/disk"}
	left := &corev1.Pod{ObjectMeta: temporaryMeta(model.Archive{Name: "pv"})}
	left.Namespace = "ns"
	client := fake.NewClientset(kept, left)
	client.PrependReactor("create", "pods", func(a clienttesting.Action) (bool, runtime.Object, error) {
		pod := a.(clienttesting.CreateAction).GetObject().(*corev1.Pod)
		pod.Status.Phase = corev1.PodSucceeded
		pod.Status.ContainerStatuses = []corev1.ContainerStatus{{Name: "restore", State: corev1.ContainerState{Terminated: &corev1.ContainerStateTerminated{Message: `{"sound":true}`}}}}
		return false, nil, nil
	})
	c := &kubeclient.Clients{Core: client.CoreV1(), Dynamic: dynamicfake.NewSimpleDynamicClientWithCustomListKinds(runtime.NewScheme(), map[schema.GroupVersionResource]string{statefulset.Resource: "StatefulSetList"}, kubetest.Parse(t, kubetest.EtcdSet))}
	archive := model.Archive{Name: "pv", UID: "u", Cluster: model.Key{Kind: model.KindStatefulSet, Namespace: "ns", Name: "main"}}
	if data, err := New(c, "").ReadArchive(t.Context(), archive, "agent:v1", func(string) {}); err != nil || !data.Sound {
		t.Fatalf("%+v, %v", data, err)
	}
	var changes []string
	for _, a := range client.Actions() {
		if a.GetVerb() == "get" {
			continue
		}
		changes = append(changes, a.GetVerb()+" "+a.GetResource().Resource)
		if create, is := a.(clienttesting.CreateAction); is && a.GetResource().Resource == "persistentvolumes" {
			second := create.GetObject().(*corev1.PersistentVolume)
			if second.Spec.HostPath.Path != "/disk" || second.Spec.ClaimRef.Name != "pv-verify" || second.Spec.PersistentVolumeReclaimPolicy != corev1.PersistentVolumeReclaimRetain {
				t.Errorf("the second volume: %+v", second.Spec)
			}
		}
		if deletion, is := a.(clienttesting.DeleteAction); is && deletion.GetName() != "pv-verify" {
			t.Errorf("%s %s is deleted", a.GetResource().Resource, deletion.GetName())
		}
	}
	want := []string{"delete pods", "create persistentvolumes", "create persistentvolumeclaims", "create pods", "delete pods", "delete persistentvolumeclaims", "delete persistentvolumes"}
	if !slices.Equal(changes, want) {
		t.Errorf("changes %v, want %v", changes, want)
	}
	archive.Cluster.Name = "gone"
	if _, err := New(c, "").ReadArchive(t.Context(), archive, "agent:v1", func(string) {}); err == nil || !strings.Contains(err.Error(), "StatefulSet ns/gone does not exist") {
		t.Error(err)
	}
}

func TestResultOf(t *testing.T) {
	for _, c := range []struct {
		phase         corev1.PodPhase
		message, says string
	}{
		{corev1.PodSucceeded, `{"sound":true,"revision":7,"keys":3}`, ""},
		{corev1.PodSucceeded, `{"sound`, "failed to read the volume"},
		{corev1.PodFailed, `error: unknown flag: --keys`, "unknown flag"}, // an old agent
		{corev1.PodFailed, "", "DeadlineExceeded"},
	} {
		pod := &corev1.Pod{Status: corev1.PodStatus{Phase: c.phase, Reason: "DeadlineExceeded"}}
		if c.message != "" {
			pod.Status.ContainerStatuses = []corev1.ContainerStatus{{State: corev1.ContainerState{Terminated: &corev1.ContainerStateTerminated{Message: c.message}}}}
		}
		data, err := resultOf(pod)
		if c.says == "" && (err != nil || !data.Sound || data.Revision != 7 || data.Keys != 3) || c.says != "" && (err == nil || !strings.Contains(err.Error(), c.says)) {
			t.Errorf("%s %q: %+v, %v", c.phase, c.message, data, err)
		}
	}
}
