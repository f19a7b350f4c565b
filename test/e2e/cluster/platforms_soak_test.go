//go:build soak

package cluster

import (
	"context"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	storagev1 "k8s.io/api/storage/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/kubernetes"

	"github.com/etcdmember/kubectl-etcdmember/internal/roll/step"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/test/e2e"
	"github.com/etcdmember/kubectl-etcdmember/test/shapes"
)

// TestRestrictivePlatform copies and restores a cluster on a platform that combines three restrictions. A policy denies the hostname affinity,
// the provisioner may not read nodes, and one member's files can be read only through a writable PVC.
func TestRestrictivePlatform(t *testing.T) {
	t.Parallel()
	c := shapes.Start(t, shapes.Options{Kind: shapes.Plain})
	c.StartController(t)
	restrictPods(t, c, e2e.LikeAutopilot)
	to := shapes.Storage{Class: startProvisionerWithoutNodes(t, c), Size: smaller.Size}

	// The kubelet applies fsGroup under the same condition under which it relabels files for SELinux: the PVC must not be read-only.
	denied := c.Pods()[0]
	secret := filepath.Join(volumeOfMember(t, c, denied).Spec.Local.Path, "only-for-root")
	c.Lab.Exec(t, "install", "-m", "600", "-o", "0", "-g", "0", "/etc/passwd", secret)

	writes := c.Record(t)
	task := printedTask(t, c.Plugin(t, copyArgs(c, to)...), 0)
	wantCopied(t, c, task, to)
	writes.Check(t)
	c.Lab.Exec(t, "cmp", "/etc/passwd", filepath.Join(volumeOfMember(t, c, denied).Spec.HostPath.Path, filepath.Base(secret)))
	if claims := c.Lab.Kubectl(t, "get", "pvc", "-n", c.Namespace, "-o", "yaml"); strings.Contains(claims, "read-denied") {
		t.Errorf("a member's PVC has kept an annotation of the temporary PVC:\n%s", claims)
	}
	first := task.Status.Steps[slices.IndexFunc(task.Status.Steps, func(s v1alpha1.TaskStep) bool { return s.Name == string(step.StartCopy) })].Member
	for _, pod := range c.Pods() {
		starts := countSteps(task, step.StartCopy, pod)
		if pod != first {
			starts++ // The step PrepareCopies has started this copy.
		}
		if (starts > 1) != (pod == denied) {
			t.Errorf("the copy of %s was started %d times", pod, starts)
		}
	}

	file := filepath.Join(t.TempDir(), "snapshot.db")
	c.Plugin(t, "snapshot", c.Ref, "--to", file, e2e.Patiently).Contains(t, 0)
	e2e.NoError(t, c.Reconcile(t, to))
	c.Hibernate(t)
	c.Plugin(t, "restore", c.Ref, "--from", "file="+file, "--allow-data-loss", "--yes", "--timeout=6m", e2e.Patiently).Contains(t, 0)
	c.Wake(t)
}

func countSteps(task *v1alpha1.EtcdMemberTask, name step.Name, member string) (count int) {
	for _, step := range task.Status.Steps {
		if step.Name == string(name) && step.Member == member {
			count++
		}
	}
	return count
}

func volumeOfMember(t *testing.T, c *shapes.Cluster, pod string) *corev1.PersistentVolume {
	t.Helper()
	core := c.Lab.Client().CoreV1()
	claim := e2e.MustGet[*corev1.PersistentVolumeClaim](t)(core.PersistentVolumeClaims(c.Namespace).Get(t.Context(), c.Claims(pod)[0], metav1.GetOptions{}))
	return e2e.MustGet[*corev1.PersistentVolume](t)(core.PersistentVolumes().Get(t.Context(), claim.Spec.VolumeName, metav1.GetOptions{}))
}

// deleteAfterTest deletes cluster-wide objects when the test ends.
func deleteAfterTest(t *testing.T, c *shapes.Cluster, args ...string) {
	t.Cleanup(func() {
		_, err := c.Lab.TryKubectl(context.WithoutCancel(t.Context()), append([]string{"delete", "--wait=false"}, args...)...)
		e2e.NoError(t, err)
	})
}

// restrictPods admits only those new pods of the cluster's namespace for which the expression is true.
func restrictPods(t *testing.T, c *shapes.Cluster, expression string) {
	t.Helper()
	policy, binding := e2e.PodPolicy(c.Namespace, expression)
	file := filepath.Join(t.TempDir(), "policy.yaml")
	e2e.NoError(t, os.WriteFile(file, []byte("---\n"+policy+"\n---\n"+binding), 0o600))
	c.Lab.Kubectl(t, "create", "-f", file)
	deleteAfterTest(t, c, "validatingadmissionpolicy,validatingadmissionpolicybinding", c.Namespace)
}

// startProvisionerWithoutNodes imitates minikube's provisioner under another name, and returns its StorageClass. The provisioner has only the
// built-in role for provisioners, binds immediately, and reads the selected node of a PVC before it creates a directory.
func startProvisionerWithoutNodes(t *testing.T, c *shapes.Cluster) (class string) {
	t.Helper()
	class = c.Namespace
	root := filepath.Join(filepath.Dir(volumeOfMember(t, c, c.Pods()[0]).Spec.Local.Path), class) // The nodes' own file system is too small.
	object := &storagev1.StorageClass{Name: class, Provisioner: "example.org/" + class}
	e2e.MustGet[*storagev1.StorageClass](t)(c.Lab.Client().StorageV1().StorageClasses().Create(t.Context(), object, metav1.CreateOptions{}))
	c.Lab.Kubectl(t, "create", "clusterrolebinding", class, "--clusterrole=system:persistent-volume-provisioner", "--user="+class)
	deleteAfterTest(t, c, "storageclass,clusterrolebinding", class)
	deleteAfterTest(t, c, "persistentvolumes", "-l", "provisioner="+class)
	t.Cleanup(func() { c.Lab.Exec(t, "rm", "-rf", root) })
	config := c.Lab.RESTConfig()
	config.Impersonate.UserName = class
	core := kubernetes.NewForConfigOrDie(config).CoreV1()

	// Requests that fail are repeated in the next round.
	provision := func(ctx context.Context, claim *corev1.PersistentVolumeClaim) {
		ref := corev1.ObjectReference{APIVersion: "v1", Kind: "PersistentVolumeClaim", Namespace: claim.Namespace, Name: claim.Name, UID: claim.UID}
		name := "pvc-" + string(claim.UID)
		if node := claim.Annotations["volume.kubernetes.io/selected-node"]; node != "" {
			if _, err := core.Nodes().Get(ctx, node, metav1.GetOptions{}); err != nil {
				_, _ = core.Events(claim.Namespace).Create(ctx, &corev1.Event{
					Name: name, InvolvedObject: ref,
					Type: corev1.EventTypeWarning, Reason: "ProvisioningFailed", Message: "failed to get target node: " + err.Error(),
				}, metav1.CreateOptions{})
				return
			}
		}
		c.Lab.Exec(t, "mkdir", "-p", "-m", "777", root+"/"+name)
		_, _ = core.PersistentVolumes().Create(ctx, &corev1.PersistentVolume{
			Name: name, Labels: map[string]string{"provisioner": class}, Annotations: map[string]string{"pv.kubernetes.io/provisioned-by": object.Provisioner},
			Spec: corev1.PersistentVolumeSpec{
				StorageClassName: class, ClaimRef: &ref, AccessModes: claim.Spec.AccessModes, Capacity: claim.Spec.Resources.Requests,
				PersistentVolumeReclaimPolicy: corev1.PersistentVolumeReclaimDelete,
				PersistentVolumeSource:        corev1.PersistentVolumeSource{HostPath: &corev1.HostPathVolumeSource{Path: root + "/" + name}},
			},
		}, metav1.CreateOptions{})
	}
	var running sync.WaitGroup
	t.Cleanup(running.Wait)
	running.Go(func() {
		for ctx := t.Context(); ctx.Err() == nil; time.Sleep(500 * time.Millisecond) {
			claims, err := core.PersistentVolumeClaims(c.Namespace).List(ctx, metav1.ListOptions{})
			for i := 0; err == nil && i < len(claims.Items); i++ {
				if claim := &claims.Items[i]; claim.Spec.VolumeName == "" && *claim.Spec.StorageClassName == class {
					provision(ctx, claim)
				}
			}
		}
	})
	return class
}
