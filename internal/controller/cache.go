package controller

import (
	"maps"
	"slices"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	coordinationv1 "k8s.io/api/coordination/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/selection"
	"sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcdmember/kubectl-etcdmember/internal/controller/core"
	"github.com/etcdmember/kubectl-etcdmember/internal/etcd"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/bootstrap"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

func newRecordMeta() *metav1.PartialObjectMetadata {
	o := &metav1.PartialObjectMetadata{}
	o.SetGroupVersionKind(bootstrap.ConfigMapKind)
	return o
}

// CacheOptions returns options for a cache that holds only the objects and fields that the reconcilers need. Memory use grows only with the
// number of members and StatefulSets. If namespaces is empty, the cache covers all namespaces. A listed namespace looks empty while
// the manager lacks permission to list its objects.
//
// A manager with a different cache also works, provided that the cache keeps the names of the field managers in metadata.managedFields of
// EtcdMembers. The reconcilers use these names to determine what they own.
func CacheOptions(namespaces []string) cache.Options {
	o := cache.Options{
		DefaultTransform: strip,
		ByObject: map[client.Object]cache.ByObject{
			&v1alpha1.EtcdMember{}:  {Transform: stripMember},
			&coordinationv1.Lease{}: {Label: component(v1alpha1.ComponentHeartbeat, core.ComponentDruidMemberLease)},
			&appsv1.StatefulSet{}:   {Transform: stripStatefulSet},
			&corev1.ConfigMap{}:     {Label: component(v1alpha1.ComponentBootstrapRecord)}, // only their metadata is watched
		},
	}
	for _, namespace := range namespaces {
		if o.DefaultNamespaces == nil {
			o.DefaultNamespaces, o.NewInformer = map[string]cache.Config{}, newPermittedInformer
		}
		o.DefaultNamespaces[namespace] = cache.Config{}
	}
	return o
}

func component(values ...string) labels.Selector {
	r, err := labels.NewRequirement(v1alpha1.LabelComponent, selection.In, values)
	if err != nil {
		panic(err) // The arguments are constants.
	}
	return labels.NewSelector().Add(*r)
}

// stripMeta removes metadata that may be large and that the reconcilers do not read.
func stripMeta(o metav1.Object) {
	o.SetManagedFields(nil)
	if annotations := o.GetAnnotations(); annotations[corev1.LastAppliedConfigAnnotation] != "" {
		annotations = maps.Clone(annotations)
		delete(annotations, corev1.LastAppliedConfigAnnotation)
		o.SetAnnotations(annotations)
	}
}

// stripMember removes the field sets from managedFields, but keeps the names of the field managers.
func stripMember(in any) (any, error) {
	if m, ok := in.(*v1alpha1.EtcdMember); ok {
		managed := m.ManagedFields
		stripMeta(m)
		for _, e := range managed {
			m.ManagedFields = append(m.ManagedFields, metav1.ManagedFieldsEntry{Manager: e.Manager, Operation: e.Operation, Subresource: e.Subresource})
		}
	}
	return in, nil
}

// stripStatefulSet reduces a StatefulSet to what the reconcilers need. The function keeps the desired replicas and the containers that may
// run etcd. These containers show how to reach the members, and which Secret has the password. If TLS is used, the other containers and all
// references to certificates are kept too.
func stripStatefulSet(in any) (any, error) {
	s, ok := in.(*appsv1.StatefulSet)
	if !ok {
		return in, nil
	}
	stripMeta(s)
	spec, kept := &s.Spec.Template.Spec, corev1.PodSpec{}
	withTLS := slices.ContainsFunc(spec.Containers, mentionsTLS) || strings.Contains(s.Annotations[v1alpha1.AnnotationEtcdFlags], "https://")
	if core.HasAgentIn(s) {
		kept.InitContainers = []corev1.Container{{Name: "agent"}} // enough for HasAgentIn
	}
	for _, c := range spec.Containers {
		if withTLS || mentionsEtcd(c) {
			mounts := withTLS || slices.ContainsFunc(c.Env, func(e corev1.EnvVar) bool { return e.Name == etcd.EnvRootPasswordFile })
			if kept.Containers = append(kept.Containers, stripContainer(c, mounts)); mounts {
				kept.Volumes = spec.Volumes
			}
		}
	}
	for _, c := range spec.InitContainers {
		if withTLS {
			kept.InitContainers = append(kept.InitContainers, stripContainer(c, true))
		}
	}
	s.Spec.Template = corev1.PodTemplateSpec{Spec: kept}
	for i, t := range s.Spec.VolumeClaimTemplates {
		s.Spec.VolumeClaimTemplates[i] = corev1.PersistentVolumeClaim{Name: t.Name}
	}
	s.Status.Conditions = nil
	return s, nil
}

// stripContainer keeps only a container's settings. If mounts is true, the volume mounts are kept too, as are the probes, which may name
// mounted files.
func stripContainer(c corev1.Container, mounts bool) corev1.Container {
	kept := corev1.Container{Name: c.Name, Image: c.Image, Command: c.Command, Args: c.Args, Ports: c.Ports}
	for _, e := range c.Env {
		if e.ValueFrom == nil || e.Name == etcd.EnvRootPassword {
			kept.Env = append(kept.Env, e)
		}
	}
	if mounts {
		kept.VolumeMounts, kept.ReadinessProbe, kept.LivenessProbe, kept.StartupProbe = c.VolumeMounts, c.ReadinessProbe, c.LivenessProbe, c.StartupProbe
	}
	return kept
}

// mentionsTLS reports whether a container may run etcd with TLS.
func mentionsTLS(c corev1.Container) bool {
	secure := func(text string) bool { return strings.Contains(text, "https://") }
	inVariable := slices.ContainsFunc(c.Env, func(e corev1.EnvVar) bool { return secure(e.Value) })
	return mentionsEtcd(c) && (inVariable || slices.ContainsFunc(slices.Concat(c.Command, c.Args), secure))
}

func mentionsEtcd(c corev1.Container) bool {
	words := slices.Concat([]string{c.Name, c.Image}, c.Command, c.Args)
	return slices.ContainsFunc(words, func(w string) bool { return strings.Contains(w, "etcd") })
}

// strip is the default transform. It reduces an Etcd to the desired replicas, the members' names, and the settings for reaching the members
// and their sidecars. Etcds have no separate entry in CacheOptions, because the kind may not be installed when the cache is created.
func strip(in any) (any, error) {
	if o, ok := in.(metav1.Object); ok {
		stripMeta(o)
	}
	u, ok := in.(*unstructured.Unstructured)
	if !ok || u.GroupVersionKind() != core.EtcdKind {
		return in, nil
	}
	if backup, ok, _ := unstructured.NestedFieldNoCopy(u.Object, "spec", "backup"); ok {
		fields, _ := backup.(map[string]any)
		maps.DeleteFunc(fields, func(name string, _ any) bool { return name != "port" && name != "tls" })
	}
	for _, field := range [][]string{
		{"spec", "labels"}, {"spec", "annotations"}, {"spec", "selector"}, {"spec", "schedulingConstraints"},
		{"spec", "sharedConfig"}, {"spec", "etcd", "resources"}, {"spec", "etcd", "image"}, {"status"},
	} {
		unstructured.RemoveNestedField(u.Object, field...)
	}
	return u, nil
}
