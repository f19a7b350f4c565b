//go:build soak

package cluster

import (
	"fmt"
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/test/e2e"
	"github.com/etcdmember/kubectl-etcdmember/test/lab"
	"github.com/etcdmember/kubectl-etcdmember/test/tier"
)

// TestRestoreTried: what would keep a restore from ending is refused before a member is stopped.
func TestRestoreTried(t *testing.T) {
	tier.In(t, tier.SoakMatrix)
	t.Parallel()
	// lost is a cluster that has lost its quorum, and the pod of its survivor.
	lost := func(t *testing.T) (*rollingCluster, *corev1.Pod) {
		t.Parallel()
		r := startRollingPlain(t, lab.Etcd36, func(set *appsv1.StatefulSet) {
			set.Spec.UpdateStrategy = appsv1.StatefulSetUpdateStrategy{Type: appsv1.OnDeleteStatefulSetStrategyType}
		})
		r.lab.LoadImages(t, "agent")
		survivor := r.etcd.GetPod(t, r.etcd.Leader(t))
		r.corrupt(t, lab.DBPath, r.followers(t)...)
		return r, survivor
	}
	t.Run("claims and images", func(t *testing.T) {
		r, survivor := lost(t)
		claim := r.etcd.Claim(r.ordinal(survivor.Name))
		job := &corev1.Pod{Name: "job", Spec: corev1.PodSpec{
			NodeName: survivor.Spec.NodeName, RestartPolicy: corev1.RestartPolicyNever, SecurityContext: survivor.Spec.SecurityContext,
			Volumes: []corev1.Volume{{Name: "data", PersistentVolumeClaim: &corev1.PersistentVolumeClaimVolumeSource{ClaimName: claim}}},
			Containers: []corev1.Container{{
				Name: "job", Image: r.image(t), Command: []string{"/usr/local/bin/etcd", "--version"}, SecurityContext: survivor.Spec.Containers[0].SecurityContext,
			}},
		}}
		e2e.MustGet[*corev1.Pod](t)(r.lab.Client().CoreV1().Pods(r.namespace()).Create(t.Context(), job, metav1.CreateOptions{}))
		r.refused(t, "pod job (Succeeded) prevents PVC "+claim)
		r.refused(t, "image etcd:no:name cannot be pulled", "--image", "etcd:no:name")
	})
	t.Run("a zone is missing", func(t *testing.T) {
		r, survivor := lost(t)
		// Three members must be in three zones, and only two are left.
		other := r.etcd.Pod((r.ordinal(survivor.Name) + 1) % r.etcd.Replicas)
		gone := r.etcd.GetPod(t, other).Spec.NodeName
		r.lab.Kubectl(t, "patch", "sts/main", "-n", r.namespace(), "-p", fmt.Sprintf(`{"spec":{"template":{"spec":{"affinity":{
			"nodeAffinity":{"requiredDuringSchedulingIgnoredDuringExecution":{"nodeSelectorTerms":[{"matchExpressions":[{"key":"kubernetes.io/hostname","operator":"NotIn","values":[%q]}]}]}},
			"podAntiAffinity":{"requiredDuringSchedulingIgnoredDuringExecution":[{"topologyKey":"topology.kubernetes.io/zone","labelSelector":{}}]}}}}}}`, gone))
		r.refused(t, v1alpha1.TaskReasonUnschedulable)
	})
	t.Run("the controller's packets are dropped", func(t *testing.T) {
		r, survivor := lost(t)
		r.lab.BlackHole(t, r.namespace(), survivor.Name)
		r.refused(t, v1alpha1.TaskReasonNoAccess)
	})
}
