//go:build soak

package cluster

import (
	"context"
	"fmt"
	"maps"
	"strings"
	"testing"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	storagev1 "k8s.io/api/storage/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcdmember/kubectl-etcdmember/test/e2e"
	"github.com/etcdmember/kubectl-etcdmember/test/lab"
	"github.com/etcdmember/kubectl-etcdmember/test/tier"
)

// TestDefaultMethodOnOtherVolumes rolls without --method on the kinds of volume that a copy might not reach.
func TestDefaultMethodOnOtherVolumes(t *testing.T) {
	tier.In(t, tier.SoakRolls)
	t.Parallel()
	l := lab.Get(t)
	once := createClass(t, l, func(class *storagev1.StorageClass) { class.Parameters["mounts"] = "once" })
	r := startRolling(t, lab.EtcdOptions{StorageClass: once})
	r.fill(t)
	member := r.followers(t)[0]
	roll := "roll-volumes main " + member + unattended
	otherNode := "Method: rejoin, since the new volumes may not be available on the node of " + member

	e2e.Step(t, "the driver refuses a second mount, and no plan can know that", func(t *testing.T) {
		r.says(t, roll+" --renew", 0, "Method: copy, since that is the default")
	})
	e2e.Step(t, "the new class has no provisioner", func(t *testing.T) {
		static := createClass(t, l, func(class *storagev1.StorageClass) {
			class.Provisioner, class.Parameters = "kubernetes.io/no-provisioner", nil
		})
		r.createStaticVolume(t, static, r.etcd.GetPod(t, member).Spec.NodeName)
		r.says(t, roll+" --keep-template=false --storage-class="+static, 0, otherNode)
	})
	e2e.Step(t, "the new class has another driver", func(t *testing.T) {
		cloud := l.CloudClass(t, lab.CloudDelays{Provision: time.Second, Attach: time.Second, Detach: time.Second})
		r.says(t, roll+" --keep-template=false --storage-class="+cloud, 0, otherNode)
	})
	r.wantEqual(t)
}

func TestDefaultMethodWithSingleMount(t *testing.T) {
	tier.In(t, tier.SoakRolls)
	t.Parallel()
	r := startRolling(t, lab.EtcdOptions{Mutate: func(set *appsv1.StatefulSet) {
		set.Spec.VolumeClaimTemplates[0].Spec.AccessModes = []corev1.PersistentVolumeAccessMode{corev1.ReadWriteOncePod}
	}})
	r.fill(t)
	member := r.followers(t)[0]
	r.says(t, "roll-volumes main "+member+" --renew"+unattended, 0, "Method: rejoin, since no second pod can mount the volume of "+member)
	r.wantEqual(t)
}

// createClass creates a changed copy of the lab's default StorageClass, and returns the name of the copy.
func createClass(t *testing.T, l *lab.Lab, change func(*storagev1.StorageClass)) string {
	t.Helper()
	classes := l.Client().StorageV1().StorageClasses()
	class := e2e.MustGet[*storagev1.StorageClass](t)(classes.Get(t.Context(), lab.ClassStandard, metav1.GetOptions{}))
	class.ObjectMeta, class.Parameters = metav1.ObjectMeta{GenerateName: "changed-"}, maps.Clone(class.Parameters)
	change(class)
	name := e2e.MustGet[*storagev1.StorageClass](t)(classes.Create(t.Context(), class, metav1.CreateOptions{})).Name
	t.Cleanup(func() { e2e.NoError(t, classes.Delete(context.Background(), name, metav1.DeleteOptions{})) })
	return name
}

// createStaticVolume provisions a volume on a node, and makes the volume available in a class, as an administrator would.
func (r *rollingCluster) createStaticVolume(t *testing.T, class, node string) {
	t.Helper()
	claim := &corev1.PersistentVolumeClaim{
		Name: "static", Annotations: map[string]string{"volume.kubernetes.io/selected-node": node},
		Spec: corev1.PersistentVolumeClaimSpec{AccessModes: []corev1.PersistentVolumeAccessMode{corev1.ReadWriteOnce}},
	}
	claims := r.lab.Client().CoreV1().PersistentVolumeClaims(r.namespace())
	claim.Spec.Resources = e2e.MustGet[*corev1.PersistentVolumeClaim](t)(claims.Get(t.Context(), r.etcd.Claim(0), metav1.GetOptions{})).Spec.Resources
	e2e.MustGet[*corev1.PersistentVolumeClaim](t)(claims.Create(t.Context(), claim, metav1.CreateOptions{}))
	r.kubectlHere(t, "wait", "pvc/static", "--for=jsonpath={.status.phase}=Bound", "--timeout=2m")
	volume := "pv/" + strings.TrimSpace(r.kubectlHere(t, "get", "pvc/static", "-o", "jsonpath={.spec.volumeName}"))
	r.lab.Kubectl(t, "patch", volume, "-p", `{"spec":{"persistentVolumeReclaimPolicy":"Retain"}}`)
	r.kubectlHere(t, "delete", "pvc/static")
	r.lab.Kubectl(t, "patch", volume, "-p", fmt.Sprintf(`{"spec":{"claimRef":null,"storageClassName":%q}}`, class))
	r.lab.Kubectl(t, "wait", volume, "--for=jsonpath={.status.phase}=Available", "--timeout=2m")
}
