package server

import (
	"context"
	"fmt"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
	"github.com/etcdmember/kubectl-etcdmember/test/e2e"
)

// TestNextPod changes a namespace under a running member, and reads what a roll finds out about its next pod and claim.
func TestNextPod(t *testing.T) {
	t.Parallel()
	w := newWorkloads(t, startAPIServer(t), "next")
	ctx, core, create := t.Context(), w.client.CoreV1(), metav1.CreateOptions{}
	done := func(_ any, err error) { t.Helper(); e2e.NoError(t, err) }
	w.createFullSet(t)
	w.runningPod(t, "main-1", corev1.ConditionTrue, nil)
	w.boundClaim(t, "data-main-1", "slow")
	w.cluster.Members, w.task.Spec.Members = []model.Member{{Name: "main-1", Pod: "main-1"}}, []v1alpha1.TaskMember{{Name: "main-1"}}
	w.task.Status.Workload = &v1alpha1.TaskWorkload{Method: v1alpha1.VolumesReplaced}
	w.task.Status.Members = []v1alpha1.TaskMemberStatus{{Name: "main-1", Phase: v1alpha1.TaskMemberInProgress, Claims: []v1alpha1.TaskClaim{{Name: "data-main-1"}}}}
	finds := func(as *e2e.Steps, want string) {
		t.Helper()
		e2e.WaitFor(t, e2e.Settled, "the trial finds "+want, func(ctx context.Context) error { // admission reads caches
			read, err := as.Facts.Read(ctx, w.cluster, w.task)
			if err != nil {
				return err
			}
			next := read.Restarts["main-1"].Next
			if got := fmt.Sprintf("denied [%s], missing %v, unchecked %v", next.Denied, next.Missing, next.Unchecked); !strings.Contains(got, want) {
				return fmt.Errorf("got %s", got)
			}
			return nil
		})
	}
	const nothing = "denied [], missing [], unchecked []"
	finds(w.clients, nothing)

	done(core.ResourceQuotas(w.namespace).Create(ctx, &corev1.ResourceQuota{
		Name: "q", Spec: corev1.ResourceQuotaSpec{Hard: corev1.ResourceList{"pods": resource.MustParse("3")}},
	}, create))
	limit := func(pods, storage string) { // as the quota's controller would
		status := fmt.Appendf(nil, `{"status":{"hard":{"pods":%q,"requests.storage":%q},"used":{"pods":"3","requests.storage":"3Gi"}}}`, pods, storage)
		done(core.ResourceQuotas(w.namespace).Patch(ctx, "q", types.MergePatchType, status, metav1.PatchOptions{}, "status"))
	}
	limit("2", "5Gi")
	finds(w.clients, "limited: pods=2")
	limit("3", "4Gi")
	finds(w.clients, "limited: requests.storage=4Gi")
	limit("3", "5Gi") // the pod is replaced, and a claim of 1Gi by one of 3Gi
	finds(w.clients, nothing)

	done(core.Secrets(w.namespace).Create(ctx, &corev1.Secret{Name: "tls", StringData: map[string]string{"a": "1"}}, create))
	done(core.ConfigMaps(w.namespace).Create(ctx, &corev1.ConfigMap{Name: "there"}, create))
	w.merge(t, w.namespace, e2e.StatefulSets, "main", `{"spec":{"template":{"spec":{
		"initContainers":[{"name":"i","image":"i","volumeMounts":[{"name":"tls","mountPath":"/tls"}],
			"envFrom":[{"secretRef":{"name":"gone"}},{"secretRef":{"name":"spare","optional":true}},{"configMapRef":{"name":"there"}}]}],
		"volumes":[{"name":"tls","projected":{"sources":[{"secret":{"name":"tls","items":[{"key":"a","path":"a"},{"key":"b","path":"b"}]}}]}},
			{"name":"unmounted","configMap":{"name":"unused"}},{"name":"backups","persistentVolumeClaim":{"claimName":"backups"}}]}}}}`)
	finds(w.clients, "denied [], missing [PersistentVolumeClaim backups Secret gone key b of Secret tls], unchecked []")

	w.merge(t, "", e2e.Namespaces, w.namespace, `{"metadata":{"labels":{"pod-security.kubernetes.io/enforce":"restricted"}}}`)
	finds(w.clients, "violates PodSecurity")

	w.allow(t, "reader", `[{"apiGroups":["","apps"],"resources":["pods","persistentvolumeclaims","configmaps","statefulsets"],"verbs":["get","list"]}]`)
	finds(w.clientsAs(t, "reader"), "denied [], missing [PersistentVolumeClaim backups], "+
		"unchecked [Secret gone (no read permission) Secret tls (no read permission) the admission of pods (no permission to create them)")
}
