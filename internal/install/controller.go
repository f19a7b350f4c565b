package install

import (
	"cmp"
	"context"
	"strconv"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/client-go/dynamic"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/install/manifests"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/kubeapi"
)

// Controller is an installed controller.
type Controller struct {
	Namespace, ServiceAccount string
	// AgentImage is the image of its short-lived pods, and AgentPullSecret the Secret with which they pull it. Both may be empty.
	AgentImage, AgentPullSecret string
	// SchemaVersion is that of the CustomResourceDefinitions which it was installed with.
	SchemaVersion int
	// Down says why it does not run, and Cure what to do. Empty: it may run.
	Down, Cure string
	// Host names the operator that it runs in, and Pods lists the pods of that. Empty: it has its own Deployment.
	Host string
	Pods advice.Command
	// MembersOnly is true if the only controller runs inside another operator, and is configured to carry out no tasks.
	MembersOnly bool
	// Conflict says that a second controller runs, and what to do. It may be empty.
	Conflict string
}

// FindController returns the controller, in its own Deployment or inside another operator, or nil if there is none. Of two it prefers one that runs.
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

// whyDown judges the controller's Deployment.
func whyDown(d *unstructured.Unstructured) (why, cure string) {
	replicas, specified, _ := unstructured.NestedInt64(d.Object, "spec", "replicas")
	available, _, _ := unstructured.NestedInt64(d.Object, "status", "availableReplicas")
	_, reported, _ := unstructured.NestedInt64(d.Object, "status", "observedGeneration")
	switch name, namespace := d.GetName(), d.GetNamespace(); {
	case specified && replicas == 0:
		return name + " is scaled to 0", "start it: " + advice.Kubectl("scale deployment", name).In(namespace).With("--replicas=1").String()
	case reported && available == 0:
		return name + " has no available pod", "find out why: " + advice.Kubectl("describe pods").In(namespace).Flag("-l", controllerPods).String()
	}
	return "", ""
}

// MayReadSecret asks the API server whether the controller may read a Secret. That requires the right to create LocalSubjectAccessReviews.
func (c *Controller) MayReadSecret(ctx context.Context, client dynamic.Interface, namespace, name string) (bool, error) {
	review := newObject("authorization.k8s.io/v1", "LocalSubjectAccessReview", namespace, "")
	review.Object["spec"] = map[string]any{
		"user":               "system:serviceaccount:" + c.Namespace + ":" + c.ServiceAccount,
		"groups":             []any{"system:authenticated", "system:serviceaccounts", "system:serviceaccounts:" + c.Namespace},
		"resourceAttributes": map[string]any{"namespace": namespace, "verb": "get", "resource": "secrets", "name": name},
	}
	reviews := schema.GroupVersionResource{Group: "authorization.k8s.io", Version: "v1", Resource: "localsubjectaccessreviews"}
	review, err := client.Resource(reviews).Namespace(namespace).Create(ctx, review, metav1.CreateOptions{})
	if err != nil {
		return false, kubeapi.Explain(err, "check whether the controller may read Secret %s in namespace %s", name, namespace)
	}
	allowed, _, _ := unstructured.NestedBool(review.Object, "status", "allowed")
	return allowed, nil
}
