package adopt

import (
	"errors"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	coordinationv1 "k8s.io/api/coordination/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/utils/ptr"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// Cluster is the desired state of a cluster, taken from the spec of an Etcd or a StatefulSet.
type Cluster struct {
	Key model.Key
	// Exactly one of Etcd and Set is set.
	Etcd *unstructured.Unstructured
	Set  *appsv1.StatefulSet
	// Replicas are the desired replicas, and Start is the ordinal of the first pod.
	Replicas, Start int
	// Prefix precedes the pod's name in each member name.
	Prefix string
}

// FromStatefulSet returns the cluster of a StatefulSet that no Etcd owns.
func FromStatefulSet(set *appsv1.StatefulSet) Cluster {
	c := Cluster{Key: model.Key{Namespace: set.Namespace, Kind: model.KindStatefulSet, Name: set.Name}, Set: set,
		Replicas: int(ptr.Deref(set.Spec.Replicas, 1))}
	if set.Spec.Ordinals != nil {
		c.Start = int(set.Spec.Ordinals.Start)
	}
	return c
}

// FromEtcd returns the cluster of an Etcd. The cluster's key is set even if there is an error. Only three fields are needed, so this
// project does not import etcd-druid's types.
func FromEtcd(etcd *unstructured.Unstructured) (Cluster, error) {
	c := Cluster{Key: model.Key{Namespace: etcd.GetNamespace(), Kind: model.KindEtcd, Name: etcd.GetName()}, Etcd: etcd}
	replicas, found, err1 := unstructured.NestedInt64(etcd.Object, "spec", "replicas")
	prefix, _, err2 := unstructured.NestedString(etcd.Object, "spec", "memberNamePrefix")
	if err := errors.Join(err1, err2); err != nil {
		return c, err
	}
	if !found {
		return c, errors.New("the Etcd has no spec.replicas")
	}
	c.Replicas, c.Prefix = int(replicas), prefix
	return c, nil
}

// EtcdOf returns the name of the Etcd that owns a StatefulSet, or an empty string.
func EtcdOf(set *appsv1.StatefulSet) string {
	ref := metav1.GetControllerOf(set)
	if ref == nil || ref.Kind != string(model.KindEtcd) || !strings.HasPrefix(ref.APIVersion, v1alpha1.GroupName+"/") {
		return ""
	}
	return ref.Name
}

// String names the cluster as kubectl does.
func (c *Cluster) String() string { return c.Key.Resource() }

// ExternallyManaged reports whether the cluster is an Etcd whose members have no pods.
func (c *Cluster) ExternallyManaged() bool {
	return c.Etcd != nil && len(ExternalAddresses(c.Etcd)) > 0
}

// ExternalAddresses returns the addresses of an Etcd's externally managed members. etcd-druid 0.40 accepts them in either of two fields.
func ExternalAddresses(u *unstructured.Unstructured) []string {
	current, _, _ := unstructured.NestedStringSlice(u.Object, "spec", "etcd", "externallyManagedMembers", "addresses")
	deprecated, _, _ := unstructured.NestedStringSlice(u.Object, "spec", "externallyManagedMemberAddresses")
	return append(current, deprecated...)
}

// Member is the name of a member and of its pod.
type Member struct{ Name, Pod string }

// Members returns the desired members.
func (c *Cluster) Members() []Member {
	var out []Member
	for pod := range model.PodNames(c.Key.Name, c.Start, c.Replicas) {
		out = append(out, Member{Name: model.MemberName(c.Prefix, pod), Pod: pod})
	}
	return out
}

// NewMember returns the EtcdMember to apply. The parameter has contains the labels of the existing EtcdMember, if any.
func (c *Cluster) NewMember(m Member, has map[string]string) *unstructured.Unstructured {
	obj := &unstructured.Unstructured{Object: map[string]any{
		"spec": map[string]any{
			"clusterRef": map[string]any{"kind": string(c.Key.Kind), "name": c.Key.Name},
			"podName":    m.Pod,
		},
	}}
	obj.SetGroupVersionKind(v1alpha1.EtcdMemberKind)
	c.setMeta(obj, m.Name, v1alpha1.ComponentMember, has)
	return obj
}

// NewHeartbeatLease returns the Lease to apply. The Lease has the same owner as the EtcdMember, because an EtcdMember owns no objects.
func (c *Cluster) NewHeartbeatLease(m Member, has map[string]string) *unstructured.Unstructured {
	obj := &unstructured.Unstructured{Object: map[string]any{}}
	obj.SetGroupVersionKind(coordinationv1.SchemeGroupVersion.WithKind("Lease"))
	c.setMeta(obj, v1alpha1.HeartbeatLeaseName(m.Name), v1alpha1.ComponentHeartbeat, has)
	obj.SetAnnotations(map[string]string{v1alpha1.AnnotationPodName: m.Pod})
	return obj
}

// HasHeartbeat reports whether a Lease is the heartbeat of one of the cluster's members.
func (c *Cluster) HasHeartbeat(lease metav1.Object) bool {
	return lease.GetLabels()[v1alpha1.LabelComponent] == v1alpha1.ComponentHeartbeat && lease.GetLabels()[v1alpha1.LabelPartOf] == c.Key.Name
}

// setMeta sets name, labels and owner. An existing object keeps the label that says who created it.
func (c *Cluster) setMeta(obj *unstructured.Unstructured, name, component string, has map[string]string) {
	obj.SetNamespace(c.Key.Namespace)
	obj.SetName(name)
	labels := map[string]string{
		v1alpha1.LabelPartOf:    c.Key.Name,
		v1alpha1.LabelManagedBy: v1alpha1.ManagedBy,
		v1alpha1.LabelComponent: component,
		v1alpha1.LabelOwnedBy:   c.Key.Name,
	}
	if by := has[v1alpha1.LabelManagedBy]; by != "" && by != v1alpha1.ManagedBy {
		delete(labels, v1alpha1.LabelManagedBy)
	}
	obj.SetLabels(labels)
	// A StatefulSet is never the owner, because it may be deleted and created again.
	if c.Etcd != nil {
		obj.SetOwnerReferences([]metav1.OwnerReference{*metav1.NewControllerRef(c.Etcd, c.Etcd.GroupVersionKind())})
	}
}
