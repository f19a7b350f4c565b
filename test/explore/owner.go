package explore

import (
	"context"
	"errors"
	"maps"
	"sync"
	"sync/atomic"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/kubernetes"
	"k8s.io/client-go/rest"
)

// owner simulates the manager of the StatefulSet: a person, Helm, a GitOps tool, an operator or etcd-druid.
type owner struct {
	client kubernetes.Interface
	paused atomic.Bool

	mu      sync.Mutex
	wants   manifest
	created bool
}

// reconciled reports whether the cluster's owner reconciles automatically.
func (c Cluster) reconciled() bool {
	return c.Has("operator", "gitops-heals", "gitops-forces", "gitops-prunes")
}

// ownerClient returns a client with all permissions. An automated owner uses a ServiceAccount, which is how admission policies distinguish
// programs from people.
func (r *run) ownerClient() kubernetes.Interface {
	config := r.lab.RESTConfig()
	if r.reconciled() {
		config.Impersonate = rest.ImpersonationConfig{UserName: "system:serviceaccount:" + r.ns + ":owner", Groups: []string{"system:masters"}}
	}
	return kubernetes.NewForConfigOrDie(config)
}

func (c Cluster) fieldManager() string {
	switch {
	case c.Has("helm"):
		return "helm"
	case c.Has("operator"):
		return "operator"
	case c.Has("gitops-forces"):
		return "kustomize-controller"
	case c.reconciled():
		return "argocd-controller"
	}
	return "kubectl"
}

// loop reconciles every few seconds, and immediately if the StatefulSet is missing. Errors are retried, as real owners do.
func (o *owner) loop(ctx context.Context, missing func() bool) {
	for last := time.Now(); ctx.Err() == nil; time.Sleep(50 * time.Millisecond) {
		if due := missing() || time.Since(last) > 4*time.Second; due && !o.paused.Load() {
			_ = o.reconcile(ctx)
			last = time.Now()
		}
	}
}

func (o *owner) edit(change func(*manifest)) {
	o.mu.Lock()
	defer o.mu.Unlock()
	change(&o.wants)
}

func (o *owner) reconcile(ctx context.Context) error {
	o.mu.Lock()
	defer o.mu.Unlock()
	m, core := &o.wants, o.client.CoreV1()
	if m.Has("druid") {
		return o.askDruid(ctx)
	}
	sets := o.client.AppsV1().StatefulSets(m.Namespace)
	live, err := sets.Get(ctx, setName, metav1.GetOptions{})
	missing := apierrors.IsNotFound(err)
	if err != nil && !missing {
		return err
	}
	switch lost := missing && o.created; {
	case lost && m.Has("operator"):
		m.Replicas = 1 // the operator assumes a new cluster, and the first member never gets ready
	case lost && m.Has("gitops-prunes"):
		orphans := metav1.ListOptions{LabelSelector: "app=" + setName}
		if err := errors.Join(
			core.PersistentVolumeClaims(m.Namespace).DeleteCollection(ctx, metav1.DeleteOptions{}, orphans),
			core.Pods(m.Namespace).DeleteCollection(ctx, metav1.DeleteOptions{}, orphans),
		); err != nil {
			return err
		}
	}
	text, set, err := m.render()
	if err != nil {
		return err
	}
	if m.Has("config-file") {
		if _, err := core.ConfigMaps(m.Namespace).Update(ctx, m.configMap(), metav1.UpdateOptions{}); err != nil {
			return err
		}
	}
	if m.Has("operator") && !missing {
		live.Spec = set.Spec
		maps.Copy(live.Annotations, set.Annotations)
		_, err = sets.Update(ctx, live, metav1.UpdateOptions{FieldManager: m.fieldManager()})
		return err
	}
	_, err = sets.Patch(ctx, setName, types.ApplyPatchType, text, metav1.PatchOptions{FieldManager: m.fieldManager(), Force: new(m.reconciled())})
	if apierrors.IsInvalid(err) && m.Has("gitops-forces") {
		return errors.Join(err, sets.Delete(ctx, setName, metav1.DeleteOptions{}))
	}
	o.created = o.created || err == nil
	return err
}
