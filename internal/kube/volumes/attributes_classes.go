package volumes

import (
	"context"
	"encoding/json"
	"fmt"
	"slices"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	storagev1 "k8s.io/api/storage/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcdmember/kubectl-etcdmember/internal/kube/kubeclient"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/statefulset"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// attributesClassVersions are the API versions of VolumeAttributesClasses. Kubernetes before 1.34 serves only an older one, if any.
var attributesClassVersions = []string{"v1", "v1beta1", "v1alpha1"}

// readAttributesClass looks up a VolumeAttributesClass. The API server admits a PVC with any class name, so a dry run proves nothing.
func (c *Client) readAttributesClass(ctx context.Context, name string) (model.AttributesClass, error) {
	for _, version := range attributesClassVersions {
		text, err := c.api.Storage.RESTClient().Get().AbsPath("/apis", storagev1.GroupName, version).
			Resource("volumeattributesclasses").Name(name).SetHeader("Accept", "application/json").DoRaw(ctx)
		var class storagev1.VolumeAttributesClass
		if err == nil {
			err = json.Unmarshal(text, &class)
		}
		switch {
		case err == nil:
			return model.AttributesClass{Name: name, Driver: class.DriverName}, nil
		case apierrors.IsForbidden(err):
			return model.AttributesClass{Name: name, Denied: true}, nil
		case !apierrors.IsNotFound(err):
			return model.AttributesClass{}, fmt.Errorf("reading VolumeAttributesClass %s: %w", name, err)
		}
	}
	return model.AttributesClass{Name: name, Missing: true}, nil
}

// isAttributesClassDropped reports whether the API server is known to drop volumeAttributesClassName from PVCs. If the dry run fails, for
// example for lack of permission, API discovery is used instead.
func (c *Client) isAttributesClassDropped(ctx context.Context, set *appsv1.StatefulSet, name string) bool {
	if templates := statefulset.ClaimTemplates(set); len(templates) > 0 {
		claim := &corev1.PersistentVolumeClaim{Name: kubeclient.Shorten(set.Name, "-dry-run"), Spec: templates[0].Spec}
		claim.Spec.VolumeAttributesClassName = &name
		if made, err := c.api.Core.PersistentVolumeClaims(set.Namespace).Create(ctx, claim, metav1.CreateOptions{DryRun: []string{metav1.DryRunAll}}); err == nil {
			return made.Spec.VolumeAttributesClassName == nil
		}
	}
	for _, version := range attributesClassVersions {
		var served metav1.APIResourceList
		err := c.api.Storage.RESTClient().Get().AbsPath("/apis", storagev1.GroupName, version).Do(ctx).Into(&served)
		has := slices.ContainsFunc(served.APIResources, func(r metav1.APIResource) bool { return r.Name == "volumeattributesclasses" })
		if has || (err != nil && !apierrors.IsNotFound(err)) {
			return false
		}
	}
	return true
}
