package druid

import (
	"context"
	"encoding/json"
	"fmt"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/dynamic"
	"k8s.io/client-go/rest"
)

const (
	protectedLabel   = "druid-standin.etcdmember.local/component-protection"
	exemptAnnotation = "druid-standin.etcdmember.local/exempt"
)

// Protect imitates druid's component protection webhook in a namespace. Only druid may change or delete an Etcd's objects, with three
// exceptions. A member may change its Lease. The exempt users ("system:serviceaccount:NAMESPACE:NAME") may make changes unless a
// reconciliation is running or has failed. Anybody may make changes while the Etcd has the annotation
// druid.gardener.cloud/disable-etcd-component-protection. PVCs are protected only against deletion, and pods are not protected.
//
// The protection is a cluster-scoped ValidatingAdmissionPolicy that stays installed and does not affect other namespaces. The policy
// differs from the webhook in three ways. The API server adds a prefix to druid's message. A PVC stays protected, by label, while the
// StatefulSet is missing. A new policy or a newly protected namespace takes effect after a short delay.
func Protect(ctx context.Context, cfg *rest.Config, namespace string, exempt ...string) error {
	client, err := dynamic.NewForConfig(cfg)
	if err != nil {
		return fmt.Errorf("protecting the components in namespace %s: %w", namespace, err)
	}
	objects, err := documents(protectionYAML)
	if err != nil {
		return err
	}
	for i, resource := range []string{"validatingadmissionpolicies", "validatingadmissionpolicybindings"} {
		r := schema.GroupVersionResource{Group: "admissionregistration.k8s.io", Version: "v1", Resource: resource}
		if _, err := client.Resource(r).Apply(ctx, objects[i].GetName(), objects[i], metav1.ApplyOptions{FieldManager: "druid-standin", Force: true}); err != nil {
			return fmt.Errorf("applying %s %s: %w", objects[i].GetKind(), objects[i].GetName(), err)
		}
	}
	patch, err := json.Marshal(map[string]any{"metadata": map[string]any{
		"labels":      map[string]string{protectedLabel: "true"},
		"annotations": map[string]string{exemptAnnotation: strings.Join(exempt, ",")},
	}})
	if err != nil {
		return fmt.Errorf("protecting the components in namespace %s: %w", namespace, err)
	}
	namespaces := schema.GroupVersionResource{Version: "v1", Resource: "namespaces"}
	if _, err := client.Resource(namespaces).Patch(ctx, namespace, types.MergePatchType, patch, metav1.PatchOptions{}); err != nil {
		return fmt.Errorf("protecting the components in namespace %s: %w", namespace, err)
	}
	return nil
}
