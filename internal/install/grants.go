package install

import (
	"context"
	"errors"
	"fmt"
	"reflect"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	utilvalidation "k8s.io/apimachinery/pkg/util/validation"
	"k8s.io/client-go/dynamic"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/install/manifests"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/kubeapi"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// Grant is a permission or a Secret that the controller lacks in a cluster's namespace, and that a user can provide.
type Grant struct {
	// Lack describes what is missing, and Offer describes what Give would do.
	Lack, Offer string
	// Commands are the kubectl commands that are equivalent to Give.
	Commands []string
	// Warning describes any access that the grant gives beyond what is needed, or is empty.
	Warning string

	objects []*unstructured.Unstructured
	// instead, if not nil, makes the permission unnecessary. Give then calls this function and applies no objects.
	instead func(context.Context, kubeapi.DryRun) error
	// effective, if not nil, reports whether the grant has taken effect.
	effective func(context.Context) (bool, error)
}

var (
	secretResource = corev1.SchemeGroupVersion.WithResource("secrets")
	// grantResources maps each kind to the API resource.
	grantResources = map[string]schema.GroupVersionResource{
		"Secret":      secretResource,
		"Role":        {Group: "rbac.authorization.k8s.io", Version: "v1", Resource: "roles"},
		"RoleBinding": {Group: "rbac.authorization.k8s.io", Version: "v1", Resource: "rolebindings"},
	}
)

// secretGrant returns a grant for reading a Secret, or nil if the controller already has that permission. Each Secret gets a separate Role,
// so a rotation only adds a Role.
func (c *Controller) secretGrant(ctx context.Context, client dynamic.Interface, namespace, name string) (*Grant, error) {
	// The name may come from an annotation, and could inject a shell command into the printed commands.
	if len(utilvalidation.IsDNS1123Subdomain(name)) > 0 {
		return nil, fmt.Errorf("%q is not a valid name for a Secret", name)
	}
	allowed := func(ctx context.Context) (bool, error) { return c.MayReadSecret(ctx, client, namespace, name) }
	if has, err := allowed(ctx); has || err != nil {
		return nil, err
	}
	const rbac = "rbac.authorization.k8s.io"
	role := newObject(rbac+"/v1", "Role", namespace, manifests.ControllerName+"-"+name)
	role.Object["rules"] = secretRules(name)
	binding := newObject(rbac+"/v1", "RoleBinding", namespace, role.GetName())
	binding.Object["roleRef"] = map[string]any{"apiGroup": rbac, "kind": "Role", "name": role.GetName()}
	binding.Object["subjects"] = onlySubject(c.Namespace, c.ServiceAccount)
	return &Grant{
		Lack:  fmt.Sprintf("the controller may not read Secret %s, which it needs to query the members", name),
		Offer: fmt.Sprintf("let ServiceAccount %s/%s read Secret %s", c.Namespace, c.ServiceAccount, name),
		Commands: []string{
			advice.Kubectl("create role", role.GetName()).In(namespace).With("--verb=get --resource=secrets", "--resource-name="+name).String(),
			advice.Kubectl("create rolebinding", role.GetName()).In(namespace).
				With("", "--role="+role.GetName(), "--serviceaccount="+c.Namespace+":"+c.ServiceAccount).String(),
		},
		objects: []*unstructured.Unstructured{role, binding}, effective: allowed,
	}, nil
}

func secretRules(name string) []any {
	return []any{map[string]any{"apiGroups": []any{""}, "resources": []any{"secrets"}, "verbs": []any{"get"}, "resourceNames": []any{name}}}
}

func onlySubject(namespace, account string) []any {
	return []any{map[string]any{"kind": "ServiceAccount", "namespace": namespace, "name": account}}
}

// grantedSecret returns the Secret that a RoleBinding is named after. The boolean is true if the name has the expected prefix and the only
// subject is the controller in the given namespace.
func grantedSecret(binding *unstructured.Unstructured, namespace string) (secret string, is bool) {
	secret, named := strings.CutPrefix(binding.GetName(), manifests.ControllerName+"-")
	return secret, named && reflect.DeepEqual(binding.Object["subjects"], onlySubject(namespace, manifests.ControllerName))
}

// PullSecretGrant returns a grant that copies the agent's image pull Secret into a namespace. The result is nil if the namespace needs no
// copy or has a current one. An unrelated Secret with the same name is not changed.
func (c *Controller) PullSecretGrant(ctx context.Context, client dynamic.Interface, namespace string) (*Grant, error) {
	name := c.AgentPullSecret
	if name == "" || namespace == c.Namespace {
		return nil, nil
	}
	there, err := client.Resource(secretResource).Namespace(namespace).Get(ctx, name, metav1.GetOptions{})
	missing := apierrors.IsNotFound(err)
	if !missing && (err != nil || there.GetLabels()[manifests.LabelPartOf] != manifests.PartOf) {
		return nil, err
	}
	original, err := client.Resource(secretResource).Namespace(c.Namespace).Get(ctx, name, metav1.GetOptions{})
	if err != nil {
		return nil, kubeapi.Explain(err, "read Secret %s in namespace %s", name, c.Namespace)
	}
	login := loginOf(original)
	if !missing && loginOf(there) == login {
		return nil, nil
	}
	// An owner in another namespace counts as missing, so the garbage collector would delete the copy.
	owners := slices.DeleteFunc(original.GetOwnerReferences(), func(o metav1.OwnerReference) bool { return o.Kind != "ClusterRoleBinding" })
	return &Grant{
		Lack:    fmt.Sprintf("namespace %s has no current copy of Secret %s/%s, which is needed to pull the agent's image", namespace, c.Namespace, name),
		Offer:   fmt.Sprintf("copy the registry's password in Secret %s/%s to namespace %s", c.Namespace, name, namespace),
		objects: []*unstructured.Unstructured{pullSecret(namespace, name, login, owners)},
	}, nil
}

func loginOf(secret *unstructured.Unstructured) string {
	login, _, _ := unstructured.NestedString(secret.Object, "data", corev1.DockerConfigJsonKey)
	return login
}

// pullSecret returns an image pull Secret. login is the base64-encoded Docker configuration.
func pullSecret(namespace, name, login string, owners []metav1.OwnerReference) *unstructured.Unstructured {
	secret := newObject("v1", "Secret", namespace, name)
	secret.SetLabels(map[string]string{manifests.LabelPartOf: manifests.PartOf})
	secret.SetOwnerReferences(owners)
	secret.Object["type"], secret.Object["data"] = string(corev1.SecretTypeDockerConfigJson), map[string]any{corev1.DockerConfigJsonKey: login}
	return secret
}

// Give applies the grant's objects, and waits until they take effect. A dry run only checks whether the user has permission to apply them.
func (g *Grant) Give(ctx context.Context, client dynamic.Interface, dryRun kubeapi.DryRun) error {
	if g.instead != nil {
		return g.instead(ctx, dryRun)
	}
	options := metav1.ApplyOptions{FieldManager: v1alpha1.FieldManagerCLI, Force: true, DryRun: dryRun.Options()}
	for _, obj := range g.objects {
		_, err := client.Resource(grantResources[obj.GetKind()]).Namespace(obj.GetNamespace()).Apply(ctx, obj.GetName(), obj, options)
		// A dry run has not created the role that the binding names.
		if roleMissing := dryRun != kubeapi.DryRunNone && apierrors.IsNotFound(err); err != nil && !roleMissing {
			return kubeapi.Explain(err, "write %s in namespace %s", kubeapi.ObjectName(obj), obj.GetNamespace())
		}
	}
	if g.effective == nil || dryRun != kubeapi.DryRunNone {
		return nil
	}
	const within = 10 * time.Second
	err := poll(ctx, time.Now().Add(within), g.effective)
	if errors.Is(err, errTimedOut) {
		return fmt.Errorf("%s, even %s after the permission was granted. Ask an administrator which authorizer denies the request", g.Lack, within)
	}
	return err
}
