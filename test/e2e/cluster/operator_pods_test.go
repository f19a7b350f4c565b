package cluster

import (
	"fmt"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcdmember/kubectl-etcdmember/test/e2e"
	"github.com/etcdmember/kubectl-etcdmember/test/lab"
	"github.com/etcdmember/kubectl-etcdmember/test/shapes"
)

// TestOperatorPods runs discovery, the drain check and backups on pods and PVCs that have the label and the owners of
// etcd-operator. No CRD is needed, because Kubernetes keeps an object whose owner has an unknown kind.
func TestOperatorPods(t *testing.T) {
	t.Parallel()
	c := shapes.Start(t, shapes.Options{Kind: shapes.Plain})
	c.Lab.LoadImages(t, "agent")
	kubectl := func(args ...string) string { return c.Lab.Kubectl(t, append(args, "-n", c.Namespace)...) }
	kubectl("delete", c.Ref, "--cascade=orphan")
	own := func(object, member, group string) {
		kubectl("patch", object, "--type=merge", "-p", fmt.Sprintf(`{"metadata":{
"labels":{"statefulset.kubernetes.io/pod-name":null,"%[1]s/cluster":"own"},
"ownerReferences":[{"apiVersion":"%[1]s/v1alpha1","kind":"EtcdMember","name":%[2]q,"uid":%[2]q,"controller":true}]}}`, group, member))
	}
	kubectl("patch", "service", c.Service, "--type=merge", "-p", `{"spec":{"selector":{"app":null,"peer":"true"}}}`)
	for _, pod := range c.Pods() {
		kubectl("label", "pod", pod, "app-", "peer=true")
		own("pod/"+pod, pod, "operator.etcd.io")
		own("pvc/"+c.Claims(pod)[0], pod, "operator.etcd.io")
	}
	first := c.Pods()[0]
	e2e.Eventually(t, time.Minute, func() error {
		got := c.Plugin(t, "status", "own", "-o", "json", e2e.Patiently)
		if strings.Count(got.Stdout, `"health": "Healthy"`) != 3 || !strings.Contains(got.Stdout, c.Claims(first)[0]) {
			return fmt.Errorf("status lacks a member or its PVC: %+v", got)
		}
		return nil
	})

	claim := &corev1.PersistentVolumeClaim{Name: snapshotClaim, Spec: corev1.PersistentVolumeClaimSpec{
		AccessModes: []corev1.PersistentVolumeAccessMode{corev1.ReadWriteOnce},
		Resources:   corev1.VolumeResourceRequirements{Requests: corev1.ResourceList{"storage": resource.MustParse("256Mi")}},
	}}
	_, err := c.Lab.Client().CoreV1().PersistentVolumeClaims(c.Namespace).Create(t.Context(), claim, metav1.CreateOptions{})
	e2e.NoError(t, err)
	image := "--agent-image=" + lab.AgentImage
	c.Plugin(t, "backup", "verify", "own", image).Contains(t, 3, "neither a snapshot CronJob")
	c.Plugin(t, "snapshot", "own", "--to=pvc/"+snapshotClaim, "--schedule=0 0 1 1 *", image, e2e.Patiently).Contains(t, 0, "created")
	c.Plugin(t, "snapshot", "own", "--to=pvc/"+snapshotClaim, image, e2e.Patiently).Contains(t, 0, "saved")
	c.Plugin(t, "backup", "list", "own", image).Contains(t, 0, "pvc/"+snapshotClaim+"/own-")
	c.Plugin(t, "backup", "verify", "own", image).Contains(t, 0, "Sound")

	// A role for one namespace keeps the check from querying the clusters of other tests.
	kubectl("create", "rolebinding", "drainer", "--clusterrole=admin", "--user=drainer-"+c.Namespace)
	node := kubectl("get", "pod", first, "-o=jsonpath={.spec.nodeName}")
	c.Plugin(t, "doctor", "--drain", node, "--as=drainer-"+c.Namespace, e2e.Patiently).
		Contains(t, 1, "etcd-operator does not recreate an evicted pod")

	kubectl("delete", "pod", first)
	e2e.Eventually(t, time.Minute, func() error {
		got := c.Plugin(t, "doctor", "own", e2e.Patiently)
		if got.Code != 1 || !strings.Contains(got.Stdout, "there is no pod "+first) || !strings.Contains(got.Stdout, "explain etcd-operator") {
			return fmt.Errorf("doctor does not report the missing pod: %+v", got)
		}
		return nil
	})
}
