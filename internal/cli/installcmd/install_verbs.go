package installcmd

import (
	"context"
	"slices"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/api/task"
	"github.com/etcdmember/kubectl-etcdmember/internal/cli/invocation"
	"github.com/etcdmember/kubectl-etcdmember/internal/install/manifests"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// reportMissingVerbs warns a user who may create our objects, but lacks the custom verbs that the admission policies require. This happens where
// an external authorizer, such as IAM on GKE, grants only the standard verbs. A user who may only install gets no warning.
func (o *installOptions) reportMissingVerbs(ctx context.Context) {
	if !slices.Contains(o.Parts, manifests.Policies) {
		return
	}
	access, err := invocation.NewAccessReviewer(o.factory)
	if err != nil {
		return
	}
	tasks, members := v1alpha1.EtcdMemberTaskResource.Resource, v1alpha1.EtcdMemberResource.Resource
	var roles []string
	for _, need := range []struct{ verb, resource, role string }{
		{string(task.RollVolumes), tasks, "etcdmember-operator"},
		{string(task.Restore), tasks, "etcdmember-restorer"},
		{"adopt", members, "etcdmember-admin"},
	} {
		if access.IsDenied(ctx, "", need.verb, need.resource) && !access.IsDenied(ctx, "", "create", need.resource) {
			roles = append(roles, need.role)
		}
	}
	if len(roles) == 0 {
		return
	}
	user := access.UserName(ctx)
	o.Report.Printf("warning: user %s has only the standard verbs, but the admission policies also require verbs such as rollVolumes. "+
		"To run tasks as this user, bind these roles:", user)
	for _, role := range roles {
		o.Report.Printf("  %s", advice.Kubectl("create clusterrolebinding", advice.BindingName(role, user)).With("", "--clusterrole="+role, "--user="+user))
	}
}
