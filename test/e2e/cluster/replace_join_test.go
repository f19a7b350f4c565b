package cluster

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	policyv1 "k8s.io/api/policy/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/wait"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/test/e2e"
	"github.com/etcdmember/kubectl-etcdmember/test/lab"
	"github.com/etcdmember/kubectl-etcdmember/test/shapes"
	"github.com/etcdmember/kubectl-etcdmember/test/tier"
)

// TestReplaceByJoin replaces members whose claims the task must create itself. In the soak, TestShapes replaces a corrupt member of each shape.
func TestReplaceByJoin(t *testing.T) {
	tier.In(t, tier.Lab, tier.SoakMatrix)
	t.Parallel()
	for name, c := range map[string]struct {
		kind shapes.Kind
		// lost: the member has lost its volumes, and so the peers show where its files belong. Otherwise it is corrupt.
		lost, intent, soak bool
		// singleMount: the claims name a driver that allows no second mount.
		singleMount bool
	}{
		"odd":          {kind: shapes.Odd},
		"odd-lost":     {kind: shapes.Odd, lost: true, soak: true},
		"plain-intent": {kind: shapes.Plain, intent: true, soak: true},
		"chart-single": {kind: shapes.Chart, singleMount: true, soak: true},
		"druid-intent": {kind: shapes.Druid, intent: true, soak: true},
	} {
		if c.soak && !e2e.Soaking() {
			continue
		}
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s := shapes.Start(t, shapes.Options{Kind: c.kind})
			s.StartController(t)
			writes, want := s.Record(t), s.Storage
			if c.intent {
				want = shapes.Storage{Class: lab.ClassExpandable, Size: "320Mi"}
				intent := fmt.Sprintf(`%s={"storageClassName":%q,"size":%q}`, v1alpha1.AnnotationClaims, want.Class, want.Size)
				s.Lab.Kubectl(t, "annotate", "-n", s.Namespace, s.Ref, intent)
			}
			if c.singleMount {
				s.Lab.Kubectl(t, "annotate", "-n", s.Namespace, "pvc", "--all", "--overwrite", "volume.kubernetes.io/storage-provisioner=topolvm.io", "px/secure=true")
			}
			leader := s.Leader(t)
			others := slices.DeleteFunc(s.Pods(), func(pod string) bool { return pod == leader })
			victim, peer := others[0], others[1]
			switch {
			case c.lost:
				s.Lab.Kubectl(t, append([]string{"delete", "-n", s.Namespace, "--wait=false", "pvc"}, s.Claims(victim)...)...)
				s.Lab.Kubectl(t, "delete", "-n", s.Namespace, "pod", victim)
				s.Lab.Kubectl(t, "wait", "-n", s.Namespace, "--for=create", "--timeout=2m", "pod/"+victim)
			case c.kind != shapes.Druid: // whose sidecar would repair it
				s.Corrupt(t, victim)
			}
			claims := s.Lab.Client().CoreV1().PersistentVolumeClaims(s.Namespace)
			old, _ := claims.Get(t.Context(), s.Claims(victim)[0], metav1.GetOptions{})

			denied := watchForDeniedEviction(t, s, peer)
			if r := s.Plugin(t, "replace", s.Ref, s.Member(victim), "--yes", "--soak=1s", "--timeout=6m", e2e.Patiently); r.Code != 0 {
				t.Fatalf("exit code %d", r.Code)
			}
			if got, want := denied(), c.kind == shapes.Odd; got != want { // only its learner counts as ready
				t.Errorf("the policy has denied the eviction of a peer: %t", got)
			}
			s.WaitReady(t)

			volumes := s.Lab.Client().CoreV1().PersistentVolumes()
			now := e2e.MustGet[*corev1.PersistentVolumeClaim](t)(claims.Get(t.Context(), s.Claims(victim)[0], metav1.GetOptions{}))
			got := shapes.Storage{Class: *now.Spec.StorageClassName, Size: now.Spec.Resources.Requests.Storage().String()}
			if got != want || now.UID == old.UID {
				t.Errorf("the claim has %v and UID %s: want %v, and another UID than %s", got, now.UID, want, old.UID)
			}
			if now.Annotations["px/secure"] != old.Annotations["px/secure"] || now.Annotations["volume.kubernetes.io/selected-node"] == "" {
				t.Errorf("the claim has the annotations %v", now.Annotations)
			}
			pv := e2e.MustGet[*corev1.PersistentVolume](t)(volumes.Get(t.Context(), now.Spec.VolumeName, metav1.GetOptions{}))
			if pv.Spec.PersistentVolumeReclaimPolicy != "Delete" {
				t.Errorf("the new volume has reclaim policy %s", pv.Spec.PersistentVolumeReclaimPolicy)
			}
			if !c.lost {
				s.Plugin(t, "archive", "list").Contains(t, 0, old.Spec.VolumeName)
			}
			if left := s.Lab.Kubectl(t, "get", "-n", s.Namespace, "pods,pvc", "-o", "name", "-l", v1alpha1.LabelCopyOf); strings.TrimSpace(left) != "" {
				t.Errorf("the task has left %s", left)
			}
			s.RestartPods(t)
			e2e.NoError(t, s.Reconcile(t, s.Storage))
			writes.Check(t)
		})
	}
}

// watchForDeniedEviction tries to evict a pod by dry runs, until the policy denies that or the returned function is called, which says whether it did.
func watchForDeniedEviction(t *testing.T, s *shapes.Cluster, pod string) func() bool {
	ctx, cancel := context.WithCancel(t.Context())
	eviction := &policyv1.Eviction{Namespace: s.Namespace, Name: pod,
		DeleteOptions: &metav1.DeleteOptions{DryRun: []string{metav1.DryRunAll}}}
	var wg sync.WaitGroup
	denied := false
	wg.Go(func() {
		_ = wait.PollUntilContextCancel(ctx, time.Second, true, func(ctx context.Context) (bool, error) {
			err := s.Lab.Client().CoreV1().RESTClient().Post().Namespace(s.Namespace).Resource("pods").Name(pod).SubResource("eviction").
				Param("dryRun", metav1.DryRunAll).Body(eviction).MaxRetries(0).Do(ctx).Error()
			denied = err != nil && strings.Contains(err.Error(), "etcdmember-evictions")
			return denied, nil
		})
	})
	return func() bool { cancel(); wg.Wait(); return denied }
}
