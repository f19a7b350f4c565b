package shapes

import (
	"context"
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"

	"github.com/etcdmember/kubectl-etcdmember/test/druid"
	"github.com/etcdmember/kubectl-etcdmember/test/e2e"
	"github.com/etcdmember/kubectl-etcdmember/test/lab"
)

// These are Gardener's names. Do not import them from the product, because the seed tests the product's values.
const (
	garden, gardenPriority = "garden", "gardener-system-800"
	serviceLabel           = "networking.resources.gardener.cloud/"
)

// StartSeed makes the lab resemble a Gardener seed until the test ends. It creates the namespace garden and a PriorityClass, and enforces
// NetworkPolicies. Druid clusters with Options.Shoot need a seed. Do not run other tests in parallel.
func StartSeed(t *testing.T) {
	t.Helper()
	l := lab.Get(t)
	l.Kubectl(t, "create", "namespace", garden)
	t.Cleanup(func() {
		_, err := l.TryKubectl(context.Background(), "delete", "--ignore-not-found", "namespace/"+garden, "priorityclass/"+gardenPriority)
		e2e.NoError(t, err)
	})
	l.Kubectl(t, "create", "priorityclass", gardenPriority, "--value=999998800")
	e2e.NoError(t, (&Cluster{Lab: l, Namespace: garden}).apply(t, render(t, "seed.yaml", nil)))
	l.EnforceNetworkPolicies(t)
}

// isolate creates the NetworkPolicies of a shoot's namespace, and returns the labels for the member pods. Member pods may connect to
// members only in a cluster with several members.
func (c *Cluster) isolate(t *testing.T) map[string]any {
	e2e.NoError(t, c.apply(t, render(t, "seed.yaml", nil)))
	labels := map[string]any{"networking.gardener.cloud/to-dns": "allowed", "networking.gardener.cloud/to-runtime-apiserver": "allowed"}
	policies := func(from, label string, port int) (file string) {
		file = filepath.Join(t.TempDir(), "policies.yaml")
		values := map[string]any{"Shoot": c.Namespace, "From": from, "Label": label, "Port": port}
		e2e.NoError(t, os.WriteFile(file, render(t, "seed-service.yaml", values), 0o600))
		return file
	}
	for _, port := range []int{2379, 2380, 8080} {
		service := fmt.Sprintf("%s-client-tcp-%d", c.Name, port)
		if port != 2380 {
			c.Lab.Kubectl(t, "apply", "-f", policies(garden, "to-all-shoots-"+service, port))
		}
		switch file := policies(c.Namespace, "to-"+service, port); {
		case c.Members > 1:
			labels[serviceLabel+"to-"+service] = "allowed"
			c.Lab.Kubectl(t, "apply", "-f", file)
		case port == 2379:
			c.applyOnDemand(t, serviceLabel+"to-"+service, file)
		}
	}
	return labels
}

// policyDelay is how long the seed takes to create the policies for a label that no pod had before.
const policyDelay = 15 * time.Second

// applyOnDemand applies a file some time after a pod has got the label.
func (c *Cluster) applyOnDemand(t *testing.T, label, file string) {
	ctx, done := t.Context(), make(chan struct{})
	t.Cleanup(func() { <-done })
	go func() {
		defer close(done)
		for ; ctx.Err() == nil; time.Sleep(time.Second) {
			pods, err := c.Lab.Client().CoreV1().Pods(c.Namespace).List(ctx, metav1.ListOptions{LabelSelector: label, FieldSelector: "status.phase=Running"})
			if err != nil || len(pods.Items) == 0 {
				continue
			}
			time.Sleep(policyDelay)
			if _, err := c.Lab.TryKubectl(ctx, "apply", "-f", file); err == nil {
				return
			}
		}
	}()
}

// PatchEtcd applies a merge patch to a Druid cluster's Etcd and requests a reconciliation, as gardenlet does. PatchEtcd does not wait.
func (c *Cluster) PatchEtcd(t *testing.T, spec map[string]any) {
	t.Helper()
	if replicas, scales := spec["replicas"]; scales {
		c.hibernated = replicas == 0
	}
	e2e.NoError(t, c.owner.(gardenlet).patch(t, c, spec))
}

// ReplaceAnnotations replaces all annotations of a Druid cluster's Etcd with the reconcile annotation, as a CA rotation does.
func (c *Cluster) ReplaceAnnotations(t *testing.T) {
	t.Helper()
	patch := e2e.MustGet[[]byte](t)(json.Marshal([]map[string]any{
		{"op": "add", "path": "/metadata/annotations", "value": map[string]string{druid.AnnotationOperation: "reconcile"}},
	}))
	_, err := c.owner.(gardenlet).etcds.Patch(t.Context(), c.Name, types.JSONPatchType, patch, metav1.PatchOptions{FieldManager: "gardenlet"})
	e2e.NoError(t, err)
}

// RotateSecrets gives the Secrets that clients of a Druid need new names, replaces the Etcd's annotations, and deletes the old Secrets when all
// members have been restarted with the new ones. The certificates stay the same.
func (c *Cluster) RotateSecrets(t *testing.T) {
	t.Helper()
	g, secrets, old := c.owner.(gardenlet), c.Lab.Client().CoreV1().Secrets(c.Namespace), slices.Clone(c.Secrets)
	etcd := e2e.MustGet[*unstructured.Unstructured](t)(g.etcds.Get(t.Context(), c.Name, metav1.GetOptions{}))
	text := string(e2e.MustGet[[]byte](t)(json.Marshal(etcd.Object["spec"])))
	for i, name := range old {
		c.Secrets[i] = name + "-4f2a"
		data := e2e.MustGet[*corev1.Secret](t)(secrets.Get(t.Context(), name, metav1.GetOptions{})).Data
		_, err := secrets.Create(t.Context(), &corev1.Secret{Name: c.Secrets[i], Data: data}, metav1.CreateOptions{})
		e2e.NoError(t, err)
		text = strings.ReplaceAll(text, `"`+name+`"`, `"`+c.Secrets[i]+`"`)
	}
	var spec map[string]any
	e2e.NoError(t, json.Unmarshal([]byte(text), &spec))
	c.ReplaceAnnotations(t)
	e2e.NoError(t, g.wait(t, c))
	e2e.NoError(t, g.patch(t, c, spec))
	e2e.NoError(t, g.wait(t, c))
	c.Lab.Kubectl(t, "rollout", "status", "-n", c.Namespace, "statefulset/"+c.Name, "--timeout=3m")
	c.WaitReady(t)
	for _, name := range old {
		e2e.NoError(t, secrets.Delete(t.Context(), name, metav1.DeleteOptions{}))
	}
}
