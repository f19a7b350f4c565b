package reconciler

import (
	"testing"
	"testing/synctest"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/watch"
	"k8s.io/client-go/metadata/fake"
	clienttesting "k8s.io/client-go/testing"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

func TestWakes(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		client, pods, key := fake.NewSimpleMetadataClient(fake.NewTestScheme()), watch.NewRaceFreeFake(), types.NamespacedName{Namespace: "ns", Name: "t"}
		client.PrependWatchReactor("pods", clienttesting.DefaultWatchReactor(pods, nil))
		woken := make(chan types.NamespacedName, 1)
		w := &Wakes{Client: client, Wake: func(key types.NamespacedName) { woken <- key }}
		task := &v1alpha1.EtcdMemberTask{UID: "task"}
		task.Spec.ClusterRef.Name, task.Status.StartedAt = "main", &metav1.Time{}
		w.Follow(t.Context(), key, task)
		for name, want := range map[string]bool{"main-0": true, "data-main-12": true, "helper": true, "domain-0": false, "main-other-0": false} {
			o := &metav1.PartialObjectMetadata{Name: name}
			if name == "helper" {
				o.OwnerReferences = []metav1.OwnerReference{{UID: task.UID, Controller: new(true)}}
			}
			pods.Modify(o)
			synctest.Wait()
			if isWoken := len(woken) > 0 && <-woken == key; isWoken != want {
				t.Errorf("a change of %s wakes the task: %t, want %t", name, isWoken, want)
			}
		}
		task.Status.Phase = v1alpha1.TaskSucceeded
		w.Follow(t.Context(), key, task)
		if synctest.Wait(); !pods.IsStopped() {
			t.Error("the watch outlasts the task")
		}
	})
}
