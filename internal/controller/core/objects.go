package core

import (
	"slices"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/etcdmember/kubectl-etcdmember/internal/etcd"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// EtcdKind is etcd-druid's Etcd, whose types this project does not import.
var EtcdKind = v1alpha1.GroupVersion.WithKind("Etcd")

// ComponentDruidMemberLease is the label value of the Leases that etcd-druid's backup sidecar renews
// (api/core/v1alpha1/constants.go there).
const ComponentDruidMemberLease = "etcd-member-lease"

func NewEtcd() *unstructured.Unstructured {
	o := &unstructured.Unstructured{}
	o.SetGroupVersionKind(EtcdKind)
	return o
}

// IsNoKind reports whether an error means that the CustomResourceDefinition of a kind is not installed.
func IsNoKind(err error) bool { return meta.IsNoMatchError(err) }

// Manages reports whether a field manager owns any field of an EtcdMember, or of its status.
func Manages(m *v1alpha1.EtcdMember, manager, subresource string) bool {
	return slices.ContainsFunc(m.ManagedFields, func(e metav1.ManagedFieldsEntry) bool {
		return e.Manager == manager && e.Subresource == subresource && e.Operation == metav1.ManagedFieldsOperationApply
	})
}

// HasAgentIn reports whether the pod template may have the agent.
func HasAgentIn(s *appsv1.StatefulSet) bool {
	spec := &s.Spec.Template.Spec
	return slices.ContainsFunc(slices.Concat(spec.InitContainers, spec.Containers), func(c corev1.Container) bool {
		return etcd.Container{Name: c.Name, Image: c.Image, Command: c.Command, Args: c.Args}.MayRunAgent()
	})
}

func IgnoreNotUnderstood(err error) error {
	if err == nil || IsNoKind(err) || isInvalidSpec(err) {
		return nil
	}
	return err
}
