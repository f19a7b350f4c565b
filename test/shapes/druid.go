package shapes

import (
	"context"
	"encoding/json"
	"fmt"
	"maps"
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/dynamic"

	"github.com/etcdmember/kubectl-etcdmember/test/druid"
	"github.com/etcdmember/kubectl-etcdmember/test/e2e"
)

func (c *Cluster) startDruid(t *testing.T) {
	c.Name, c.Service, c.Ref = "etcd-main", "etcd-main-peer", "etcd/etcd-main"
	c.claimTemplates, c.dbPath = []string{c.Name}, "new.etcd/member/snap/db"
	c.Secrets = []string{c.Name + "-ca", c.Name + "-client"}
	// As on a Gardener seed, druid reconciles only on request.
	operator := druid.OnLab(t, c.Lab, c.Namespace, druid.Options{Timing: druid.Fast(), Restricted: true, Confined: c.Shoot})
	var labels map[string]any
	if c.Shoot {
		labels = c.isolate(t)
	}
	c.tls = operator.CreateEtcd(t, druid.EtcdOptions{
		Name: c.Name, Replicas: c.Members, StorageClass: c.Storage.Class, StorageCapacity: c.Storage.Size,
		Mutate: func(etcd map[string]any) {
			maps.Copy(etcd["spec"].(map[string]any)["labels"].(map[string]any), labels)
			if c.Quota != "" {
				etcd["spec"].(map[string]any)["etcd"].(map[string]any)["quota"] = c.Quota
			}
			if c.Prefix != "" {
				etcd["spec"].(map[string]any)["memberNamePrefix"] = c.Prefix
			}
		},
	}).TLSConfig(t)
	e2e.NoError(t, druid.Protect(t.Context(), c.Lab.RESTConfig(), c.Namespace))
	g := gardenlet{dynamic.NewForConfigOrDie(c.Lab.RESTConfig()).Resource(e2e.Etcds).Namespace(c.Namespace)}
	c.owner = g
	c.WaitReady(t)
	e2e.NoError(t, g.wait(t, c))
	if !c.Unpinned {
		g.pin(t, c)
	}
}

// gardenlet writes an Etcd, asks druid to reconcile it, and waits for the result.
type gardenlet struct{ etcds dynamic.ResourceInterface }

// pin installs the policy that pins the storage settings, and waits until the policy takes effect.
func (g gardenlet) pin(t *testing.T, c *Cluster) {
	e2e.NoError(t, c.apply(t, render(t, "pin.yaml", nil), "--server-side"))
	c.Lab.Kubectl(t, "label", "namespace", c.Namespace, "shapes.etcdmember.local/pinned-storage=true")
	waitFor(t, "the size is pinned", func(ctx context.Context) error {
		etcd, err := g.etcds.Patch(ctx, c.Name, types.MergePatchType, []byte(`{"spec":{"storageCapacity":"1Ti"}}`), metav1.PatchOptions{DryRun: e2e.DryRunAll})
		if err != nil {
			return err
		}
		if size, _, _ := unstructured.NestedString(etcd.Object, "spec", "storageCapacity"); size != c.Storage.Size {
			return fmt.Errorf("it can be changed to %s", size)
		}
		return nil
	})
}

func (g gardenlet) reconcile(t *testing.T, c *Cluster) error {
	if err := g.patch(t, c, map[string]any{"replicas": c.Replicas(), "storageClass": c.Storage.Class, "storageCapacity": c.Storage.Size}); err != nil {
		return err
	}
	return g.wait(t, c)
}

func (g gardenlet) patch(t *testing.T, c *Cluster, spec map[string]any) error {
	patch := e2e.MustGet[[]byte](t)(json.Marshal(map[string]any{
		"metadata": map[string]any{"annotations": map[string]string{druid.AnnotationOperation: "reconcile"}}, "spec": spec,
	}))
	_, err := g.etcds.Patch(t.Context(), c.Name, types.MergePatchType, patch, metav1.PatchOptions{FieldManager: "gardenlet"})
	return err
}

// wait returns druid's errors, or nil when the Etcd is reconciled and all members are ready.
func (g gardenlet) wait(t *testing.T, c *Cluster) (failure error) {
	waitFor(t, "druid has reconciled", func(ctx context.Context) error {
		u, err := g.etcds.Get(ctx, c.Name, metav1.GetOptions{})
		if err != nil {
			return err
		}
		var etcd struct {
			Status struct {
				ObservedGeneration int64 `json:"observedGeneration"`
				LastOperation      struct {
					State string `json:"state"`
				} `json:"lastOperation"`
				LastErrors []map[string]any `json:"lastErrors"`
				Members    []struct {
					Status string `json:"status"`
				} `json:"members"`
			} `json:"status"`
		}
		e2e.Convert(t, u, &etcd)
		s, ready := etcd.Status, 0
		for _, m := range s.Members {
			if m.Status == "Ready" {
				ready++
			}
		}
		switch {
		case s.LastOperation.State == "Error":
			failure = fmt.Errorf("druid fails to reconcile Etcd %s: %v", c.Name, s.LastErrors)
		case u.GetAnnotations()[druid.AnnotationOperation] != "" || s.ObservedGeneration != u.GetGeneration() || s.LastOperation.State != "Succeeded":
			return fmt.Errorf("its annotations are %v, and its status is %+v", u.GetAnnotations(), s)
		case ready < c.Replicas():
			return fmt.Errorf("%d members are ready", ready)
		}
		return nil
	})
	return failure
}
