package controller

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"
	"sync"

	appsv1 "k8s.io/api/apps/v1"
	coordinationv1 "k8s.io/api/coordination/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/selection"
	"sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/manager"

	"github.com/etcdmember/kubectl-etcdmember/internal/member/bootstrap"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/etcd"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// etcdKind is etcd-druid's Etcd, whose types this project does not import.
var etcdKind = v1alpha1.GroupVersion.WithKind("Etcd")

// componentDruidMemberLease is the label value of the Leases that etcd-druid's backup sidecar renews
// (api/core/v1alpha1/constants.go there).
const componentDruidMemberLease = "etcd-member-lease"

func newEtcd() *unstructured.Unstructured {
	o := &unstructured.Unstructured{}
	o.SetGroupVersionKind(etcdKind)
	return o
}

func newRecordMeta() *metav1.PartialObjectMetadata {
	o := &metav1.PartialObjectMetadata{}
	o.SetGroupVersionKind(bootstrap.ConfigMapKind)
	return o
}

// CacheOptions are for a cache that holds only the objects and fields that the reconcilers need. Its memory grows with the number
// of members and StatefulSets, and with nothing else. Without namespaces it holds those of all.
//
// A manager with another cache works as well, if that keeps the names of field managers in metadata.managedFields of EtcdMembers:
// the reconcilers read there what they own.
func CacheOptions(namespaces []string) cache.Options {
	o := cache.Options{
		DefaultTransform: strip,
		ByObject: map[client.Object]cache.ByObject{
			&v1alpha1.EtcdMember{}:  {Transform: stripMember},
			&coordinationv1.Lease{}: {Label: component(v1alpha1.ComponentHeartbeat, componentDruidMemberLease)},
			&appsv1.StatefulSet{}:   {Transform: stripStatefulSet},
			&corev1.ConfigMap{}:     {Label: component(v1alpha1.ComponentBootstrapRecord)}, // only their metadata is watched
		},
	}
	for _, namespace := range namespaces {
		if o.DefaultNamespaces == nil {
			o.DefaultNamespaces = map[string]cache.Config{}
		}
		o.DefaultNamespaces[namespace] = cache.Config{}
	}
	return o
}

func component(values ...string) labels.Selector {
	r, err := labels.NewRequirement(v1alpha1.LabelComponent, selection.In, values)
	if err != nil {
		panic(err) // constants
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

// stripMember removes which fields each field manager owns, but keeps their names.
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

// manages reports whether a field manager owns any field of an EtcdMember, or of its status.
func manages(m *v1alpha1.EtcdMember, manager, subresource string) bool {
	for _, e := range m.ManagedFields {
		if e.Manager == manager && e.Subresource == subresource && e.Operation == metav1.ManagedFieldsOperationApply {
			return true
		}
	}
	return false
}

// stripStatefulSet keeps the desired replicas and the containers that may run etcd, which say how to reach the members, and in which
// Secret their password is. With TLS it also keeps the other containers, and all that leads to certificates.
func stripStatefulSet(in any) (any, error) {
	s, ok := in.(*appsv1.StatefulSet)
	if !ok {
		return in, nil
	}
	stripMeta(s)
	spec, kept := &s.Spec.Template.Spec, corev1.PodSpec{}
	withTLS := slices.ContainsFunc(spec.Containers, mentionsTLS) || strings.Contains(s.Annotations[v1alpha1.AnnotationEtcdFlags], "https://")
	if hasAgentIn(s) {
		kept.InitContainers = []corev1.Container{{Name: "agent"}} // enough for hasAgentIn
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
		s.Spec.VolumeClaimTemplates[i] = corev1.PersistentVolumeClaim{ObjectMeta: metav1.ObjectMeta{Name: t.Name}}
	}
	s.Status.Conditions = nil
	return s, nil
}

// stripContainer keeps a container's settings, and with mounts also where its files are from, and the probes that may name some.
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

// hasAgentIn reports whether the pod template may have the agent.
func hasAgentIn(s *appsv1.StatefulSet) bool {
	spec := &s.Spec.Template.Spec
	return slices.ContainsFunc(slices.Concat(spec.InitContainers, spec.Containers), func(c corev1.Container) bool {
		return etcd.Container{Name: c.Name, Image: c.Image, Command: c.Command, Args: c.Args}.MayRunAgent()
	})
}

func mentionsEtcd(c corev1.Container) bool {
	words := append([]string{c.Name, c.Image}, append(append([]string{}, c.Command...), c.Args...)...)
	for _, w := range words {
		if strings.Contains(w, "etcd") {
			return true
		}
	}
	return false
}

// strip keeps of an Etcd the desired replicas, the members' names and how to reach them and their sidecars. Etcds have no entry of their own in
// CacheOptions, because the API server may not know their kind when the cache is created.
func strip(in any) (any, error) {
	if o, ok := in.(metav1.Object); ok {
		stripMeta(o)
	}
	u, ok := in.(*unstructured.Unstructured)
	if !ok || u.GroupVersionKind() != etcdKind {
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

// indexCluster is the index of EtcdMembers and EtcdMemberTasks by their cluster.
const indexCluster = "cluster"

func indexValue(kind v1alpha1.ClusterKind, name string) string { return string(kind) + "/" + name }

// indexed are the managers whose caches have the index.
var indexed sync.Map

// addIndexes adds the index to a manager's cache, once.
func addIndexes(mgr manager.Manager) error { return indexOnce(mgr, true) }

// indexOnce does what its first call for a manager asks.
func indexOnce(mgr manager.Manager, withTasks bool) error {
	add, _ := indexed.LoadOrStore(mgr, sync.OnceValue(func() error {
		if err := addToScheme(mgr); err != nil {
			return err
		}
		for _, kind := range []struct {
			object client.Object
			of     func(client.Object) v1alpha1.ClusterReference
		}{
			{&v1alpha1.EtcdMember{}, func(o client.Object) v1alpha1.ClusterReference { return o.(*v1alpha1.EtcdMember).Spec.ClusterRef }},
			{&v1alpha1.EtcdMemberTask{}, func(o client.Object) v1alpha1.ClusterReference { return o.(*v1alpha1.EtcdMemberTask).Spec.ClusterRef }},
		} {
			if _, isTask := kind.object.(*v1alpha1.EtcdMemberTask); isTask && !withTasks {
				continue
			}
			err := mgr.GetFieldIndexer().IndexField(context.Background(), kind.object, indexCluster, func(o client.Object) []string {
				ref := kind.of(o)
				return []string{indexValue(ref.Kind, ref.Name)}
			})
			if err != nil {
				return fmt.Errorf("indexing %T by its cluster: %w", kind.object, err)
			}
		}
		return nil
	}))
	return add.(func() error)()
}

func inCluster(key model.Key) []client.ListOption {
	return []client.ListOption{client.InNamespace(key.Namespace), client.MatchingFields{indexCluster: indexValue(v1alpha1.ClusterKind(key.Kind), key.Name)}}
}

// membersOf are the EtcdMembers of a cluster, from the cache's index, in natural order.
func membersOf(ctx context.Context, c client.Reader, key model.Key) ([]v1alpha1.EtcdMember, error) {
	list := &v1alpha1.EtcdMemberList{}
	if err := c.List(ctx, list, inCluster(key)...); err != nil {
		return nil, fmt.Errorf("listing the EtcdMembers of %s in namespace %s: %w", key.Resource(), key.Namespace, err)
	}
	sortMembers(list.Items)
	return list.Items, nil
}

// isNoKind reports that the API server does not know a kind: its CustomResourceDefinition is not installed.
func isNoKind(err error) bool { return meta.IsNoMatchError(err) }
