package install

import (
	"context"
	"slices"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// otherMemberCRDs are the CRDs of other operators that have the same plural as the EtcdMembers of this project.
var otherMemberCRDs = []string{"etcdmembers.operator.etcd.io", "etcdmembers.etcd-operator.cozystack.io"}

// noteSharedName tells the user if the bare name of the resource is ambiguous. kubectl chooses one CRD without a warning.
func (o *CRDInstaller) noteSharedName(ctx context.Context) {
	ours := v1alpha1.EtcdMemberResource.GroupResource().String()
	if !slices.ContainsFunc(o.CRDs, func(crd *unstructured.Unstructured) bool { return crd.GetName() == ours }) {
		return
	}
	for _, name := range otherMemberCRDs {
		// The note is optional, so a failed read does not fail the installation.
		if other, _ := getCRD(ctx, o.Client, name); other != nil {
			o.Report.Printf("The CRD %s exists too, so the name etcdmembers is ambiguous, and kubectl chooses %s. "+
				"Use the full name in commands and scripts that mean the other operator's objects.", name, ours)
		}
	}
}
