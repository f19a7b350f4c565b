package agent

import (
	"context"
	"encoding/json"
	"fmt"
	"slices"

	coordinationv1 "k8s.io/api/coordination/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/fields"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/runtime/serializer"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/watch"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/pager"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// pageSize limits how many EtcdMembers are in memory during a search.
const pageSize = 100

// kube is the agent's access to the API server: one namespace, and only the calls that config/rbac allows. It uses plain REST clients, because
// a clientset of all kinds would need most of the agent's memory.
type kube struct {
	members, leases, core rest.Interface
	namespace             string
	params                runtime.ParameterCodec
}

var (
	_ statusWriter = (*kube)(nil)
	_ memberReader = (*kube)(nil)
	_ leaseRenewer = (*kube)(nil)
	_ mountReader  = (*kube)(nil)

	_ clusterConditionsAPI = (*kube)(nil)
)

// newKube returns a client for the namespace, without sending a request.
func newKube(config *rest.Config, namespace string) (*kube, error) {
	scheme := runtime.NewScheme()
	for _, add := range []func(*runtime.Scheme) error{v1alpha1.AddToScheme, coordinationv1.AddToScheme, corev1.AddToScheme} {
		if err := add(scheme); err != nil {
			return nil, err
		}
	}
	metav1.AddToGroupVersion(scheme, schema.GroupVersion{Version: "v1"})
	client, err := rest.HTTPClientFor(config)
	if err != nil {
		return nil, fmt.Errorf("setting up access to the API server: %w", err)
	}
	k := &kube{namespace: namespace, params: runtime.NewParameterCodec(scheme)}
	codecs := serializer.NewCodecFactory(scheme).WithoutConversion()
	for _, group := range []struct {
		version schema.GroupVersion
		path    string
		target  *rest.Interface
	}{
		{v1alpha1.GroupVersion, "/apis", &k.members},
		{coordinationv1.SchemeGroupVersion, "/apis", &k.leases},
		{corev1.SchemeGroupVersion, "/api", &k.core},
	} {
		c := rest.CopyConfig(config)
		c.GroupVersion, c.APIPath, c.NegotiatedSerializer = &group.version, group.path, codecs
		if *group.target, err = rest.RESTClientForConfigAndClient(c, client); err != nil {
			return nil, fmt.Errorf("setting up access to the API server: %w", err)
		}
	}
	return k, nil
}

// ApplyStatus uses server-side apply, and takes back the agent's fields if another writer has changed them. It fails if the object does not
// exist, because applying a status does not create an object.
func (k *kube) ApplyStatus(ctx context.Context, member *v1alpha1.EtcdMember) (*v1alpha1.EtcdMember, error) {
	body, err := applyBody(member)
	if err != nil {
		return nil, err
	}
	result := &v1alpha1.EtcdMember{}
	err = k.members.Patch(types.ApplyPatchType).
		Namespace(k.namespace).Resource(v1alpha1.EtcdMemberResource.Resource).Name(member.Name).SubResource("status").
		VersionedParams(&metav1.PatchOptions{FieldManager: v1alpha1.FieldManagerAgent, Force: new(true)}, k.params).
		Body(body).Do(ctx).Into(result)
	if err != nil {
		return nil, err
	}
	return result, nil
}

// applyBody returns the apply configuration, with the object's identity and status. The spec is omitted so that the agent does not own any
// spec field.
func applyBody(member *v1alpha1.EtcdMember) ([]byte, error) {
	body, err := json.Marshal(map[string]any{
		"apiVersion": member.APIVersion,
		"kind":       member.Kind,
		"metadata":   map[string]any{"name": member.Name},
		"status":     member.Status,
	})
	if err != nil {
		return nil, fmt.Errorf("encoding the status of EtcdMember %s: %w", member.Name, err)
	}
	return body, nil
}

// ListMembers lists page by page.
func (k *kube) ListMembers(ctx context.Context) ([]v1alpha1.EtcdMember, error) {
	var all []v1alpha1.EtcdMember
	pages := pager.New(func(ctx context.Context, options metav1.ListOptions) (runtime.Object, error) {
		page := &v1alpha1.EtcdMemberList{}
		return page, k.members.Get().Namespace(k.namespace).Resource(v1alpha1.EtcdMemberResource.Resource).VersionedParams(&options, k.params).Do(ctx).Into(page)
	})
	pages.PageSize, pages.PageBufferSize = pageSize, 0
	err := pages.EachListItem(ctx, metav1.ListOptions{}, func(o runtime.Object) error {
		if m, ok := o.(*v1alpha1.EtcdMember); ok { // Only the fields that identify members are kept.
			all = append(all, v1alpha1.EtcdMember{
				Name: m.Name, Spec: v1alpha1.EtcdMemberSpec{PodName: m.Spec.PodName, ClusterRef: m.Spec.ClusterRef},
			})
		}
		return nil
	})
	if err != nil {
		return nil, err
	}
	return all, nil
}

// GetMember lists by name, because a watch can start from a list's resource version. The object's own resource version may have been
// compacted.
func (k *kube) GetMember(ctx context.Context, name string) (*v1alpha1.EtcdMember, string, error) {
	list := &v1alpha1.EtcdMemberList{}
	err := k.members.Get().Namespace(k.namespace).Resource(v1alpha1.EtcdMemberResource.Resource).
		VersionedParams(&metav1.ListOptions{FieldSelector: byName(name)}, k.params).Do(ctx).Into(list)
	if err != nil {
		return nil, "", err
	}
	if len(list.Items) == 0 {
		return nil, list.ResourceVersion, nil
	}
	return &list.Items[0], list.ResourceVersion, nil
}

// WatchMember watches the named EtcdMember.
func (k *kube) WatchMember(ctx context.Context, name, from string) (watch.Interface, error) {
	return k.members.Get().Namespace(k.namespace).Resource(v1alpha1.EtcdMemberResource.Resource).
		VersionedParams(&metav1.ListOptions{FieldSelector: byName(name), ResourceVersion: from, Watch: true}, k.params).Watch(ctx)
}

func byName(name string) string { return fields.OneTermEqualSelector("metadata.name", name).String() }

// ReplaceConditions replaces existing conditions, unless they have changed since the member was read. It uses a JSON patch, because with
// server-side apply the agent would keep owning the conditions.
func (k *kube) ReplaceConditions(ctx context.Context, member *v1alpha1.EtcdMember, conditions []metav1.Condition) error {
	var patch []map[string]any
	for _, c := range conditions {
		i := slices.IndexFunc(member.Status.Conditions, func(was metav1.Condition) bool { return was.Type == c.Type })
		if i < 0 {
			continue
		}
		path := fmt.Sprintf("/status/conditions/%d", i)
		patch = append(patch, map[string]any{"op": "test", "path": path, "value": member.Status.Conditions[i]}, map[string]any{"op": "replace", "path": path, "value": c})
	}
	body, err := json.Marshal(patch)
	if err != nil {
		return fmt.Errorf("encoding conditions of EtcdMember %s: %w", member.Name, err)
	}
	return k.members.Patch(types.JSONPatchType).Namespace(k.namespace).Resource(v1alpha1.EtcdMemberResource.Resource).Name(member.Name).SubResource("status").
		VersionedParams(&metav1.PatchOptions{FieldManager: v1alpha1.FieldManagerAgent}, k.params).
		Body(body).Do(ctx).Error()
}

// GetLease reads a Lease of any namespace.
func (k *kube) GetLease(ctx context.Context, namespace, name string) (*coordinationv1.Lease, error) {
	lease := &coordinationv1.Lease{}
	return lease, k.leases.Get().Namespace(namespace).Resource("leases").Name(name).Do(ctx).Into(lease)
}

// RenewLease needs one small write and no read. It fails if there is no such Lease.
func (k *kube) RenewLease(ctx context.Context, name string, spec coordinationv1.LeaseSpec) error {
	body, err := json.Marshal(map[string]any{"spec": spec})
	if err != nil {
		return fmt.Errorf("encoding Lease %s: %w", name, err)
	}
	return k.leases.Patch(types.MergePatchType).Namespace(k.namespace).Resource("leases").Name(name).
		VersionedParams(&metav1.PatchOptions{FieldManager: v1alpha1.FieldManagerAgent}, k.params).
		Body(body).Do(ctx).Error()
}

// GetPod reads a pod of the namespace.
func (k *kube) GetPod(ctx context.Context, name string) (*corev1.Pod, error) {
	pod := &corev1.Pod{}
	return pod, k.core.Get().Namespace(k.namespace).Resource("pods").Name(name).Do(ctx).Into(pod)
}

// GetClaim reads a PVC of the namespace.
func (k *kube) GetClaim(ctx context.Context, name string) (*corev1.PersistentVolumeClaim, error) {
	claim := &corev1.PersistentVolumeClaim{}
	return claim, k.core.Get().Namespace(k.namespace).Resource("persistentvolumeclaims").Name(name).Do(ctx).Into(claim)
}

// GetVolume reads a PV. The agent may lack permission, because PVs are cluster-scoped.
func (k *kube) GetVolume(ctx context.Context, name string) (*corev1.PersistentVolume, error) {
	volume := &corev1.PersistentVolume{}
	return volume, k.core.Get().Resource("persistentvolumes").Name(name).Do(ctx).Into(volume)
}

// GetConfigMap reads a ConfigMap of the namespace.
func (k *kube) GetConfigMap(ctx context.Context, name string) (*corev1.ConfigMap, error) {
	record := &corev1.ConfigMap{}
	return record, k.core.Get().Namespace(k.namespace).Resource("configmaps").Name(name).Do(ctx).Into(record)
}
