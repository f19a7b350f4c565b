package cli

import (
	"context"
	"fmt"
	"regexp"
	"strings"

	authorizationv1 "k8s.io/api/authorization/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/kubeclient"
	"github.com/etcdmember/kubectl-etcdmember/internal/task/planner"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/task"
)

var (
	// forbiddenUser matches the user in the API server's refusal, if a shell takes the name as it is.
	forbiddenUser = regexp.MustCompile(`User "([\w@:./+-]+)" cannot`)
	notInName     = regexp.MustCompile(`[^a-z0-9]+`)
)

// withRoles adds to a forbidden request for a task what an administrator has to run.
func (o *taskCommand) withRoles(ctx context.Context, err error, t *v1alpha1.EtcdMemberTask) error {
	if !apierrors.IsForbidden(err) || o.server == nil {
		return err
	}
	var commands []string
	if o.server.Lacks(ctx, v1alpha1.EtcdMemberTaskResource.Resource) {
		commands = append(commands, advice.Plugin("install").String())
	}
	user := "USER"
	if m := forbiddenUser.FindStringSubmatch(err.Error()); m != nil {
		user = m[1]
	}
	for _, role := range o.missingRoles(ctx, t) {
		name := role + "-" + strings.Trim(notInName.ReplaceAllString(strings.ToLower(user), "-"), "-")
		commands = append(commands, advice.Kubectl("create rolebinding", name).In(t.Namespace).With("", "--clusterrole="+role, "--user="+user).String())
	}
	if len(commands) == 0 {
		return err
	}
	return fmt.Errorf("%w\nHave an administrator run:\n  %s", err, strings.Join(commands, "\n  "))
}

// missingRoles are those of ours that the user needs for a task, and is known to lack.
func (o *taskCommand) missingRoles(ctx context.Context, t *v1alpha1.EtcdMemberTask) (roles []string) {
	cfg, err := o.RESTConfig()
	if err != nil {
		return nil
	}
	api, err := kubeclient.New(cfg)
	if err != nil {
		return nil
	}
	denied := func(verb, resource string) bool {
		review := &authorizationv1.SelfSubjectAccessReview{}
		review.Spec.ResourceAttributes = &authorizationv1.ResourceAttributes{Namespace: t.Namespace, Group: v1alpha1.GroupName, Resource: resource, Verb: verb}
		review, err := api.Authorization.SelfSubjectAccessReviews().Create(ctx, review, metav1.CreateOptions{})
		return err == nil && !review.Status.Allowed
	}
	if len(planner.Pending(t)) > 0 && denied("create", v1alpha1.EtcdMemberResource.Resource) {
		roles = append(roles, "etcdmember-admin")
	}
	typ, _ := task.TypeOf(t.Spec.Config)
	switch tasks := v1alpha1.EtcdMemberTaskResource.Resource; {
	case !denied("create", tasks) && !denied(string(typ), tasks):
	case typ == task.Restore:
		roles = append(roles, "etcdmember-restorer-restricted")
	default:
		roles = append(roles, "etcdmember-operator-restricted")
	}
	return roles
}
