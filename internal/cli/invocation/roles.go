package invocation

import (
	"cmp"
	"context"
	"fmt"
	"strings"

	authorizationv1 "k8s.io/api/authorization/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/api/task"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/bootstrap"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/kubeclient"
	"github.com/etcdmember/kubectl-etcdmember/internal/task/planner"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// BindCommands returns the commands that bind ClusterRoles to the user whose request was denied.
func (a accessReviewer) BindCommands(ctx context.Context, denial error, namespace string, roles []string) (commands []string) {
	user := a.UserName(ctx)
	if denied, found := advice.FindDenied(denial.Error()); found {
		user = denied.User
	}
	for _, role := range roles {
		bind := advice.Kubectl("create rolebinding", advice.BindingName(role, user)).In(namespace)
		commands = append(commands, bind.With("", "--clusterrole="+role, "--user="+user).String())
	}
	return commands
}

func WithAdminCommands(err error, commands []string) error {
	if len(commands) == 0 {
		return err
	}
	return &adminError{err, commands}
}

// adminError is an error that an administrator can resolve with these commands.
type adminError struct {
	err      error
	commands []string
}

func (e *adminError) Error() string {
	return fmt.Sprintf("%v\nHave an administrator run:\n  %s", e.err, strings.Join(e.commands, "\n  "))
}

func (e *adminError) Unwrap() error { return e.err }

// MissingRoles returns the project's ClusterRoles that the user needs for a task and is known to lack.
func MissingRoles(ctx context.Context, access accessReviewer, t *v1alpha1.EtcdMemberTask) (roles []string) {
	denied := func(verb, resource string) bool { return access.IsDenied(ctx, t.Namespace, verb, resource) }
	if len(planner.Pending(t)) > 0 && denied("create", v1alpha1.EtcdMemberResource.Resource) {
		roles = append(roles, "etcdmember-admin")
	}
	typ, _ := task.TypeOf(t.Spec.Config)
	switch tasks := v1alpha1.EtcdMemberTaskResource.Resource; {
	case !denied("create", tasks) && !denied(string(typ), tasks):
	case task.OnlyVerifies(t.Spec.Config) && t.Spec.Config.Restore.BackupOf == "":
		if denied("create", tasks) || denied("rehearse", tasks) {
			roles = append(roles, "etcdmember-rehearser")
		}
	case typ == task.Restore:
		roles = append(roles, "etcdmember-restorer-restricted")
	default:
		roles = append(roles, "etcdmember-operator-restricted")
	}
	return roles
}

// accessReviewer queries the API server about the user who runs the command.
type accessReviewer struct{ api *kubeclient.Clients }

func NewAccessReviewer(f *Factory) (accessReviewer, error) {
	cfg, err := f.RESTConfig()
	if err != nil {
		return accessReviewer{}, err
	}
	api, err := kubeclient.New(cfg)
	return accessReviewer{api}, err
}

// IsDenied reports whether the user is known to lack a verb on one of our resources. An empty namespace means all namespaces.
func (a accessReviewer) IsDenied(ctx context.Context, namespace, verb, resource string) bool {
	isAllowed, err := a.Review(ctx, namespace, verb, resource)
	return err == nil && !isAllowed
}

// Review asks the API server whether the user has a verb on one of our resources.
func (a accessReviewer) Review(ctx context.Context, namespace, verb, resource string) (isAllowed bool, err error) {
	return a.review(ctx, authorizationv1.ResourceAttributes{Namespace: namespace, Group: v1alpha1.GroupName, Resource: resource, Verb: verb})
}

// MayNotListAllPods reports whether the user is known to lack permission to list the pods of all namespaces.
func (a accessReviewer) MayNotListAllPods(ctx context.Context) bool {
	isAllowed, err := a.review(ctx, authorizationv1.ResourceAttributes{Resource: "pods", Verb: "list"})
	return err == nil && !isAllowed
}

func (a accessReviewer) review(ctx context.Context, request authorizationv1.ResourceAttributes) (isAllowed bool, err error) {
	review := &authorizationv1.SelfSubjectAccessReview{Spec: authorizationv1.SelfSubjectAccessReviewSpec{ResourceAttributes: &request}}
	review, err = a.api.Authorization.SelfSubjectAccessReviews().Create(ctx, review, metav1.CreateOptions{})
	return err == nil && review.Status.Allowed, err
}

// UserName returns the name by which RBAC knows the user. It returns the placeholder USER if the API server does not tell.
func (a accessReviewer) UserName(ctx context.Context) string {
	return cmp.Or(bootstrap.Writer{Client: a.api.Dynamic}.WhoAmI(ctx), "USER")
}
