package install

import (
	"context"
	"encoding/base64"
	"errors"
	"fmt"
	"reflect"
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

// Grant is something that the controller lacks in a cluster's namespace, and that a user can give it.
type Grant struct {
	// Lack says what is missing, and Offer what Give does about it.
	Lack, Offer string
	// Commands do the same with kubectl.
	Commands []string
	// Warning says what it gives beyond that. It may be empty.
	Warning string

	objects []*unstructured.Unstructured
	// instead makes the right needless, and replaces the objects. It may be nil.
	instead func(context.Context, kubeapi.DryRun) error
	// effective reports whether the API server acts on the objects yet. It may be nil.
	effective func(context.Context) (bool, error)
}

var (
	secretResource = corev1.SchemeGroupVersion.WithResource("secrets")
	// grantResources are by kind.
	grantResources = map[string]schema.GroupVersionResource{
		"Secret":      secretResource,
		"Role":        {Group: "rbac.authorization.k8s.io", Version: "v1", Resource: "roles"},
		"RoleBinding": {Group: "rbac.authorization.k8s.io", Version: "v1", Resource: "rolebindings"},
	}
)

// secretGrant returns the right to read a Secret, or nil if the controller has it. Each Secret has its own role, so a rotation only adds one.
func (c *Controller) secretGrant(ctx context.Context, client dynamic.Interface, namespace, name string) (*Grant, error) {
	// The name may come from an annotation, and a shell could take it for another command.
	if len(utilvalidation.IsDNS1123Subdomain(name)) > 0 {
		return nil, fmt.Errorf("%q is no name of a Secret", name)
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

// grantedSecret returns the Secret that a binding is named after, if that is only for the controller in a namespace.
func grantedSecret(binding *unstructured.Unstructured, namespace string) (secret string, is bool) {
	secret, named := strings.CutPrefix(binding.GetName(), manifests.ControllerName+"-")
	return secret, named && reflect.DeepEqual(binding.Object["subjects"], onlySubject(namespace, manifests.ControllerName))
}

// PullSecretGrant returns a copy of the Secret with which short-lived pods pull the agent's image, or nil if the namespace needs none or has a current one.
// A Secret of that name that is no such copy is left alone.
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
	return &Grant{
		Lack:    fmt.Sprintf("namespace %s has no current copy of Secret %s/%s, with which our pods pull the agent's image", namespace, c.Namespace, name),
		Offer:   fmt.Sprintf("copy the registry's password in Secret %s/%s to namespace %s", c.Namespace, name, namespace),
		objects: []*unstructured.Unstructured{pullSecret(namespace, name, login, original.GetOwnerReferences())},
	}, nil
}

func loginOf(secret *unstructured.Unstructured) string {
	login, _, _ := unstructured.NestedString(secret.Object, "data", corev1.DockerConfigJsonKey)
	return login
}

// pullSecret returns a Secret with a Docker configuration, which is in base64.
func pullSecret(namespace, name, login string, owners []metav1.OwnerReference) *unstructured.Unstructured {
	secret := newObject("v1", "Secret", namespace, name)
	secret.SetLabels(map[string]string{manifests.LabelPartOf: manifests.PartOf})
	secret.SetOwnerReferences(owners)
	secret.Object["type"], secret.Object["data"] = string(corev1.SecretTypeDockerConfigJson), map[string]any{corev1.DockerConfigJsonKey: login}
	return secret
}

// StorePullSecret creates or updates the Secret with a Docker configuration.
func StorePullSecret(ctx context.Context, client dynamic.Interface, namespace, name string, login []byte, owner metav1.OwnerReference) error {
	secret := pullSecret(namespace, name, base64.StdEncoding.EncodeToString(login), []metav1.OwnerReference{owner})
	return (&Grant{objects: []*unstructured.Unstructured{secret}}).Give(ctx, client, kubeapi.DryRunNone)
}

// Give applies the grant's objects, and waits until they count. With a dry run it only finds out whether the user may.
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
		return fmt.Errorf("%s, even %s after that was granted: ask an administrator which authorizer denies it", g.Lack, within)
	}
	return err
}
