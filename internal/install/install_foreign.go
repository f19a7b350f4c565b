package install

import (
	"context"
	"slices"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/etcdmember/kubectl-etcdmember/internal/install/manifests"
	"github.com/etcdmember/kubectl-etcdmember/internal/member/adopt"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

var (
	membersCRD = v1alpha1.EtcdMemberResource.GroupResource().String()
	tasksCRD   = v1alpha1.EtcdMemberTaskResource.GroupResource().String()
)

// lacksOurSpec reports whether a CustomResourceDefinition defines EtcdMembers without this project's spec. It returns false for nil.
func lacksOurSpec(crd *unstructured.Unstructured) bool {
	if crd == nil || crd.GetName() != membersCRD {
		return false
	}
	versions, _, _ := unstructured.NestedSlice(crd.Object, "spec", "versions")
	return !slices.ContainsFunc(versions, func(v any) bool {
		version, _ := v.(map[string]any)
		_, found, _ := unstructured.NestedFieldNoCopy(version, "schema", "openAPIV3Schema", "properties", "spec", "properties", "clusterRef")
		return found
	})
}

// checkForeignMembers says what works if another project defines the kind EtcdMember, and leaves out a controller that could not start. A user who
// may not read CustomResourceDefinitions gets no warning.
func (o *Installer) checkForeignMembers(ctx context.Context) {
	if slices.Contains(o.Parts, manifests.CRDs) {
		return // The check of the CustomResourceDefinitions refuses.
	}
	members, _ := getCRD(ctx, o.Client, membersCRD)
	if o.HasForeignMembers = lacksOurSpec(members); !o.HasForeignMembers {
		return
	}
	o.Report.Printf("warning: %s belongs to another project, and lacks this project's spec. The policies and the controller leave those EtcdMembers alone. %s.",
		crdName(membersCRD), adopt.ForeignLimits)
	if tasks, err := getCRD(ctx, o.Client, tasksCRD); tasks == nil && err == nil && slices.Contains(o.Parts, manifests.Controller) {
		o.Parts = slices.DeleteFunc(slices.Clone(o.Parts), func(p manifests.Part) bool { return p == manifests.Controller })
		o.Report.Printf("warning: the controller is left out, because it would have nothing to do, and cannot start without %s.", crdName(tasksCRD))
	}
}
