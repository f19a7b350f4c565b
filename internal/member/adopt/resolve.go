package adopt

import (
	"context"
	"fmt"
	"path"
	"slices"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/client-go/dynamic"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/etcd"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/kubeapi"
	"github.com/etcdmember/kubectl-etcdmember/internal/util/failure"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// The resources of the workloads that run clusters.
var (
	EtcdResource        = schema.GroupVersionResource{Group: v1alpha1.GroupName, Version: "v1alpha1", Resource: "etcds"}
	StatefulSetResource = appsv1.SchemeGroupVersion.WithResource("statefulsets")
)

// Resolve reads the named cluster. If the key has no kind, an Etcd takes precedence over a StatefulSet. For a StatefulSet that an Etcd
// owns, Resolve returns the Etcd and sets viaSet.
func Resolve(ctx context.Context, client dynamic.Interface, key model.Key) (c *Cluster, viaSet bool, err error) {
	if key.Kind != model.KindStatefulSet {
		if c, err = getEtcd(ctx, client, key); c != nil || err != nil {
			return c, false, err
		}
		if key.Kind == model.KindEtcd {
			return nil, false, failure.Unknownf(failure.Cluster, key.Name, nil, "there is no %s in namespace %s", key.Resource(), key.Namespace)
		}
	}
	name := model.Key{Kind: model.KindStatefulSet, Name: key.Name}.Resource()
	set, err := GetStatefulSet(ctx, client, key.Namespace, key.Name)
	switch {
	case err != nil:
		return nil, false, err
	case set == nil && key.Kind == "":
		return nil, false, failure.Unknownf(failure.Cluster, key.Name, nil, "there is no Etcd and no StatefulSet %s in namespace %s", key.Name, key.Namespace)
	case set == nil:
		return nil, false, failure.Unknownf(failure.Cluster, key.Name, nil, "there is no %s in namespace %s", name, key.Namespace)
	case EtcdOf(set) == "":
		return new(FromStatefulSet(set)), false, nil
	}
	owner := model.Key{Namespace: key.Namespace, Kind: model.KindEtcd, Name: EtcdOf(set)}
	if c, err = getEtcd(ctx, client, owner); c == nil && err == nil {
		err = fmt.Errorf("cannot adopt %s in namespace %s: its owner %s is gone, so the StatefulSet is about to be deleted too", name, key.Namespace, owner.Resource())
	}
	return c, true, err
}

// GetStatefulSet reads a StatefulSet. It returns nil if there is none.
func GetStatefulSet(ctx context.Context, client dynamic.Interface, namespace, name string) (*appsv1.StatefulSet, error) {
	resource := model.Key{Kind: model.KindStatefulSet, Name: name}.Resource()
	obj, err := client.Resource(StatefulSetResource).Namespace(namespace).Get(ctx, name, metav1.GetOptions{})
	if apierrors.IsNotFound(err) {
		return nil, nil
	}
	if err != nil {
		return nil, kubeapi.Explain(err, "read %s in namespace %s", resource, namespace)
	}
	set := &appsv1.StatefulSet{}
	if err := runtime.DefaultUnstructuredConverter.FromUnstructured(obj.Object, set); err != nil {
		return nil, fmt.Errorf("can't understand %s in namespace %s: %w", resource, namespace, err)
	}
	return set, nil
}

// getEtcd reads the cluster of an Etcd. It returns nil if there is none.
func getEtcd(ctx context.Context, client dynamic.Interface, key model.Key) (*Cluster, error) {
	obj, err := client.Resource(EtcdResource).Namespace(key.Namespace).Get(ctx, key.Name, metav1.GetOptions{})
	switch {
	case apierrors.IsNotFound(err), meta.IsNoMatchError(err):
		return nil, nil
	case apierrors.IsForbidden(err) && key.Kind == "":
		return nil, fmt.Errorf("cannot tell whether there is an Etcd %s in namespace %s: %w. If you mean a StatefulSet, write sts/%s",
			key.Name, key.Namespace, err, key.Name)
	case err != nil:
		return nil, kubeapi.Explain(err, "read etcd.%s/%s in namespace %s", v1alpha1.GroupName, key.Name, key.Namespace)
	}
	c, err := FromEtcd(obj)
	switch {
	case err != nil:
		return nil, fmt.Errorf("can't understand %s in namespace %s: %w", &c, key.Namespace, err)
	case obj.GetDeletionTimestamp() != nil:
		return nil, fmt.Errorf("cannot adopt %s in namespace %s: the Etcd is being deleted", &c, key.Namespace)
	case c.ExternallyManaged():
		return nil, fmt.Errorf("cannot adopt %s in namespace %s: the members are externally managed and have no pods. '%s' evaluates such members by their Leases", &c, key.Namespace, advice.Plugin("status").In(key.Namespace))
	}
	return &c, nil
}

// LooksLikeEtcd reports whether the pods of a workload that a user has named could run etcd members.
func LooksLikeEtcd(pod corev1.PodSpec) bool {
	return slices.ContainsFunc(pod.Containers, func(c corev1.Container) bool {
		plain := etcd.ContainerOf(&c)
		if strings.Contains(c.Name+" "+path.Base(c.Image), "etcd") {
			plain.PodNames = []string{"etcd"} // The user named this workload, so a partial match is enough.
		}
		return plain.MayBeMember()
	})
}
