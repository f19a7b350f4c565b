package taskcmd

import (
	"context"
	"encoding/json"
	"errors"
	"maps"

	appsv1 "k8s.io/api/apps/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/etcdmember/kubectl-etcdmember/internal/kube/kubeapi"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// annotationChange returns the annotations to set, given the present ones. A nil value removes the annotation.
type annotationChange func(present map[string]string) map[string]*string

func setAnnotation(name string, value *string) annotationChange {
	return func(map[string]string) map[string]*string { return map[string]*string{name: value} }
}

// annotate changes the annotations of a cluster's Etcd or StatefulSet.
func (o *Command) annotate(ctx context.Context, key model.Key, choose annotationChange) error {
	resource := appsv1.SchemeGroupVersion.WithResource("statefulsets")
	if key.Kind == model.KindEtcd {
		resource = v1alpha1.GroupVersion.WithResource("etcds")
	}
	workloads := o.Client.Resource(resource).Namespace(key.Namespace)
	before, err := workloads.Get(ctx, key.Name, metav1.GetOptions{})
	if err != nil {
		return kubeapi.Explain(err, "read %s in namespace %s", key.Argument(), key.Namespace)
	}
	values := choose(before.GetAnnotations())
	after, change := before.DeepCopy(), map[string]any{"metadata": map[string]any{"annotations": values}}
	if o.dryRun == kubeapi.DryRunClient {
		annotations := map[string]string{}
		maps.Copy(annotations, before.GetAnnotations())
		for name, value := range values {
			if delete(annotations, name); value != nil {
				annotations[name] = *value
			}
		}
		after.SetAnnotations(annotations)
	} else if patch, err := json.Marshal(change); err != nil {
		return err
	} else if after, err = workloads.Patch(ctx, key.Name, types.MergePatchType, patch,
		metav1.PatchOptions{FieldManager: o.FieldManager, DryRun: o.dryRun.Options()}); err != nil {
		return kubeapi.Explain(err, "annotate %s in namespace %s", key.Argument(), key.Namespace)
	}
	verb := "unchanged"
	for name := range values {
		if before.GetAnnotations()[name] != after.GetAnnotations()[name] {
			verb = "configured"
		}
	}
	return errors.Join(o.Results.Changed(after, verb), o.Results.Flush())
}
