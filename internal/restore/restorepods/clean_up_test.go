package restorepods

import (
	"errors"
	"testing"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/client-go/kubernetes/fake"
	clienttesting "k8s.io/client-go/testing"

	"github.com/etcdmember/kubectl-etcdmember/internal/kube/kubeclient"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/volumes"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/test/kubetest"
)

func TestWorkVolumeOfRetainingClass(t *testing.T) {
	for name, c := range map[string]struct {
		role                                          string
		isStatic, isUnlisted, isPastReturn, isDeleted bool
	}{
		"before the point of no return": {role: roleVolume, isDeleted: true},
		"after the point of no return":  {role: roleVolume, isPastReturn: true},
		"a static volume":               {role: roleVolume, isStatic: true},
		"volumes cannot be listed":      {role: roleVolume, isUnlisted: true},
		"the copy of a backup":          {role: roleScratch, isDeleted: true},
		"an archive that was read":      {role: roleArchive},
	} {
		task := &v1alpha1.EtcdMemberTask{Namespace: "ns", Name: "restore", UID: "task"}
		task.Spec.Config.Restore = &v1alpha1.Restore{VerifyOnly: new(!c.isPastReturn)}
		if c.isPastReturn {
			task.Status.Members = []v1alpha1.TaskMemberStatus{{Name: "main-0", Claims: []v1alpha1.TaskClaim{{Name: "data-main-0"}}}}
		}
		pv := kubetest.RetainedVolume("pv", "temporary", "u")
		pv.Annotations = map[string]string{"pv.kubernetes.io/provisioned-by": "csi"}
		if c.isStatic {
			pv.Annotations = nil
		}
		claim := kubetest.ClaimOfVolume(pv)
		claim.Labels = restoreMeta(task, claim.Name, c.role, "main-0").Labels
		api := fake.NewClientset(pv, claim)
		api.PrependReactor("list", "persistentvolumes", func(clienttesting.Action) (bool, runtime.Object, error) {
			return c.isUnlisted, nil, apierrors.NewForbidden(corev1.Resource("persistentvolumes"), "", errors.New("no permission"))
		})
		clients := &kubeclient.Clients{Core: api.CoreV1()}
		client := &Client{api: clients, volumes: volumes.New(clients)}
		if err := client.removeClaims(t.Context(), &objects{t: task, claims: []corev1.PersistentVolumeClaim{*claim}}); err != nil {
			t.Fatalf("%s: %v", name, err)
		}
		pv, _ = api.CoreV1().PersistentVolumes().Get(t.Context(), "pv", metav1.GetOptions{})
		_, err := api.CoreV1().PersistentVolumeClaims("ns").Get(t.Context(), claim.Name, metav1.GetOptions{})
		if policy := pv.Spec.PersistentVolumeReclaimPolicy; (policy == corev1.PersistentVolumeReclaimDelete) != c.isDeleted || !apierrors.IsNotFound(err) {
			t.Errorf("%s: the volume has the policy %s, and reading the PVC gives %v", name, policy, err)
		}
		if isNamed := len(task.Status.Warnings) == 1; isNamed != (!c.isDeleted && !c.isPastReturn) {
			t.Errorf("%s: a rehearsal has the warnings %q", name, task.Status.Warnings)
		}
	}
}
