package install

import (
	"cmp"
	"context"
	"strconv"
	"strings"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/client-go/dynamic"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/install/manifests"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/kubeapi"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// Controller is an installed controller.
type Controller struct {
	Namespace, ServiceAccount string
	// AgentImage is the image of the controller's short-lived pods, and AgentPullSecret is their image pull Secret. Both may be empty.
	AgentImage, AgentPullSecret string
	// SchemaVersion is the schema version of the CustomResourceDefinitions that were installed with the controller.
	SchemaVersion int
	// Down says why the controller is not running, and Cure says what to do. Both are empty unless the controller is known to be down.
	Down, Cure string
	// Host names the operator that embeds the controller, and Pods is the command that lists that operator's pods. Both are empty if the
	// controller has a separate Deployment.
	Host string
	Pods advice.Command
	// MembersOnly is true if the only controller runs inside another operator, and is configured to carry out no tasks.
	MembersOnly bool
	// Conflict is a warning that a second controller is running, or empty if there is only one.
	Conflict string
}

// FindController returns the controller, which runs in a separate Deployment or inside another operator. The result is nil if there is no
// controller. If there are two, a running controller is preferred.
func FindController(ctx context.Context, client dynamic.Interface) (*Controller, error) {
	own, err := findDeployed(ctx, client)
	switch host := findHost(ctx, client); {
	case host == nil:
	case own == nil:
		return hostedController(host), nil
	case !host.Runs(time.Now()):
	case own.Down != "" && !host.MembersOnly:
		return hostedController(host), nil
	default:
		own.Conflict = twoControllers(host)
	}
	return own, err
}

func findDeployed(ctx context.Context, client dynamic.Interface) (*Controller, error) {
	namespace, err := controllerNamespace(ctx, client)
	if err != nil && !apierrors.IsForbidden(err) { // a user who may not read ClusterRoleBindings may still read the Deployment
		return nil, err
	}
	obj, err := getDeployment(ctx, client, cmp.Or(namespace, manifests.DefaultNamespace))
	if obj == nil || err != nil {
		return nil, err
	}
	account, _, _ := unstructured.NestedString(obj.Object, "spec", "template", "spec", "serviceAccountName")
	version, _ := strconv.Atoi(obj.GetAnnotations()[schemaVersionAnnotation]) // version 1 had no annotation
	down, cure := whyDown(obj)
	image, pullSecret := manifests.Agent(obj)
	return &Controller{
		Namespace: obj.GetNamespace(), ServiceAccount: cmp.Or(account, "default"), AgentImage: image, AgentPullSecret: pullSecret,
		SchemaVersion: max(1, version), Down: down, Cure: cure,
	}, nil
}

// whyDown returns why the controller's Deployment is not running, and what to do. Both results are empty unless the Deployment is known to
// be down.
func whyDown(d *unstructured.Unstructured) (why, cure string) {
	replicas, specified, _ := unstructured.NestedInt64(d.Object, "spec", "replicas")
	available, _, _ := unstructured.NestedInt64(d.Object, "status", "availableReplicas")
	_, reported, _ := unstructured.NestedInt64(d.Object, "status", "observedGeneration")
	switch name, namespace := d.GetName(), d.GetNamespace(); {
	case specified && replicas == 0:
		return name + " is scaled to 0", "start the controller: " + advice.Kubectl("scale deployment", name).In(namespace).With("--replicas=1").String()
	case reported && available == 0:
		return name + " has no available pod", "find out why: " + advice.Kubectl("describe pods").In(namespace).Flag("-l", controllerPods).String()
	}
	return "", ""
}

// HowToUpgrade returns the sentence that tells a user how to upgrade the controller.
func (c *Controller) HowToUpgrade() string {
	if c.Host != "" {
		return "Run " + advice.Plugin("install --without=controller").Quoted() + ", and then upgrade " + c.Host
	}
	return "Upgrade the controller with " + advice.Plugin("install").Quoted() + ", or upgrade the Helm chart"
}

// MayReadSecret asks the API server whether the controller may read a Secret. The caller needs permission to create
// LocalSubjectAccessReviews.
func (c *Controller) MayReadSecret(ctx context.Context, client dynamic.Interface, namespace, name string) (bool, error) {
	allowed, err := c.may(ctx, client, namespace, map[string]any{"verb": "get", "resource": "secrets", "name": name})
	if err != nil {
		return false, kubeapi.Explain(err, "check whether the controller may read Secret %s in namespace %s", name, namespace)
	}
	return allowed, nil
}

// ExplainDeniedOrder names a permission that the controller lacks for an automatic replacement. It returns an empty string if none is
// missing, or if the caller may not check.
func (c *Controller) ExplainDeniedOrder(ctx context.Context, client dynamic.Interface, namespace string) string {
	replace := map[string]any{"verb": "replace", "group": v1alpha1.GroupName, "resource": v1alpha1.EtcdMemberTaskResource.Resource}
	if allowed, err := c.may(ctx, client, namespace, replace); err == nil && !allowed {
		return "the controller lacks the verb replace on etcdmembertasks. Update the role etcdmember-controller"
	}
	if allowed, err := c.may(ctx, client, "", map[string]any{"verb": "list", "resource": "persistentvolumes"}); err == nil && !allowed {
		return "the controller may not list PersistentVolumes. Bind the role etcdmember-controller-volumes"
	}
	return ""
}

// may asks the API server whether the controller has a permission. The namespace is empty for a resource without namespaces.
func (c *Controller) may(ctx context.Context, client dynamic.Interface, namespace string, attributes map[string]any) (bool, error) {
	kind := "SubjectAccessReview"
	if namespace != "" {
		kind, attributes["namespace"] = "Local"+kind, namespace
	}
	review := newObject("authorization.k8s.io/v1", kind, namespace, "")
	review.Object["spec"] = map[string]any{
		"user":               "system:serviceaccount:" + c.Namespace + ":" + c.ServiceAccount,
		"groups":             []any{"system:authenticated", "system:serviceaccounts", "system:serviceaccounts:" + c.Namespace},
		"resourceAttributes": attributes,
	}
	reviews := schema.GroupVersionResource{Group: "authorization.k8s.io", Version: "v1", Resource: strings.ToLower(kind) + "s"}
	review, err := client.Resource(reviews).Namespace(namespace).Create(ctx, review, metav1.CreateOptions{})
	if err != nil {
		return false, err
	}
	allowed, _, _ := unstructured.NestedBool(review.Object, "status", "allowed")
	return allowed, nil
}
