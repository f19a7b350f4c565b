// Package declarations keeps a running task independent of annotations that the owner of its cluster can remove (safety rule 18).
//
// A declaration is an annotation by which a user describes a cluster, such as the Secret with its CA. A task records the declarations with each step.
// If an annotation disappears, the task uses the recorded value. An annotation that exists always wins, so that users can correct a declaration
// during a task, or withdraw it with an empty value.
//
// The record travels in the context, so that every reader of the cluster's Etcd or StatefulSet sees the same annotations.
package declarations

import (
	"context"
	"maps"
	"sync"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// maxValueLength is the longest value that the schema of a task allows. Longer values are not recorded.
const maxValueLength = 4096

// keys are the annotations that are declarations. AnnotationOwnerPaused is not among them: a paused owner removes nothing, so the owner may be
// running again if that annotation disappears.
var keys = []string{
	v1alpha1.AnnotationCAConfigMap,
	v1alpha1.AnnotationCASecret,
	v1alpha1.AnnotationClaims,
	v1alpha1.AnnotationClientTLSSecret,
	v1alpha1.AnnotationEtcdFlags,
	v1alpha1.AnnotationHarmlessPreStop,
	v1alpha1.AnnotationPasswordSecret,
}

// Object identifies an Etcd or a StatefulSet.
type Object struct {
	Kind            v1alpha1.ClusterKind
	Namespace, Name string
}

// record has the declarations of one task during one pass.
type record struct {
	namespace, name string
	// ownsClaims is true if the task itself sets and removes AnnotationClaims. Such a task must see the real annotation.
	ownsClaims bool

	mu     sync.Mutex
	values map[key]string
}

type key struct {
	kind       v1alpha1.ClusterKind
	annotation string
}

type contextKey struct{}

// NewContext returns a context for one pass over a task.
func NewContext(ctx context.Context, t *v1alpha1.EtcdMemberTask) context.Context {
	r := &record{namespace: t.Namespace, name: t.Spec.ClusterRef.Name, ownsClaims: t.Spec.Config.RollVolumes != nil, values: map[key]string{}}
	for _, d := range t.Status.Declarations {
		r.values[key{d.Kind, d.Annotation}] = d.Value
	}
	return context.WithValue(ctx, contextKey{}, r)
}

// recordFor returns nil if the context belongs to no task, or to a task on another cluster.
func recordFor(ctx context.Context, o Object) *record {
	if r, ok := ctx.Value(contextKey{}).(*record); ok && r.namespace == o.Namespace && r.name == o.Name {
		return r
	}
	return nil
}

// Observe notes the declarations among the annotations of an object that was just read from the API server. It returns the result of Complete.
func Observe(ctx context.Context, o Object, annotations map[string]string) map[string]string {
	if r := recordFor(ctx, o); r != nil {
		r.mu.Lock()
		for _, name := range keys {
			if value, ok := annotations[name]; ok && (name != v1alpha1.AnnotationClaims || !r.ownsClaims) {
				r.values[key{o.Kind, name}] = value
			}
		}
		r.mu.Unlock()
	}
	return Complete(ctx, o, annotations)
}

// Complete returns an object's annotations together with the recorded declarations that the object lacks. It does not change its argument.
func Complete(ctx context.Context, o Object, annotations map[string]string) map[string]string {
	r := recordFor(ctx, o)
	if r == nil {
		return annotations
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	completed := map[string]string{}
	for k, value := range r.values {
		if k.kind == o.Kind {
			completed[k.annotation] = value
		}
	}
	if len(completed) == 0 {
		return annotations
	}
	maps.Copy(completed, annotations)
	return completed
}

// Current returns the declarations for the status of the context's task, in a stable order.
func Current(ctx context.Context) (all []v1alpha1.TaskDeclaration) {
	r, ok := ctx.Value(contextKey{}).(*record)
	if !ok {
		return nil
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	for _, kind := range []v1alpha1.ClusterKind{v1alpha1.ClusterKindEtcd, v1alpha1.ClusterKindStatefulSet} {
		for _, name := range keys {
			if value := r.values[key{kind, name}]; value != "" && len(value) <= maxValueLength {
				all = append(all, v1alpha1.TaskDeclaration{Kind: kind, Annotation: name, Value: value})
			}
		}
	}
	return all
}
