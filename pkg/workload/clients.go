package workload

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/dynamic"
	authorizationv1client "k8s.io/client-go/kubernetes/typed/authorization/v1"
	corev1client "k8s.io/client-go/kubernetes/typed/core/v1"
	networkingv1client "k8s.io/client-go/kubernetes/typed/networking/v1"
	policyv1client "k8s.io/client-go/kubernetes/typed/policy/v1"
	storagev1client "k8s.io/client-go/kubernetes/typed/storage/v1"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/util/retry"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// Clients reads and changes workloads. It uses no cache.
type Clients struct {
	core    corev1client.CoreV1Interface
	policy  policyv1client.PolicyV1Interface
	storage storagev1client.StorageV1Interface
	network networkingv1client.NetworkingV1Interface
	// authorization checks rights that a dry run can't.
	authorization authorizationv1client.AuthorizationV1Interface
	// dynamic is for Etcds, bootstrap records and StatefulSets. A StatefulSet is created again from its manifest, and typed
	// clients would lose fields that only a newer API server knows.
	dynamic dynamic.Interface
	// AgentImage has the agent, for the short-lived pods of a cluster whose own pods have none.
	AgentImage string
}

// NewClients returns Clients for an API server.
func NewClients(cfg *rest.Config) (*Clients, error) {
	client, err := rest.HTTPClientFor(cfg)
	if err != nil {
		return nil, fmt.Errorf("making a client of workloads: %w", err)
	}
	var errs [6]error
	c := &Clients{}
	c.core, errs[0] = corev1client.NewForConfigAndClient(cfg, client)
	c.policy, errs[1] = policyv1client.NewForConfigAndClient(cfg, client)
	c.storage, errs[2] = storagev1client.NewForConfigAndClient(cfg, client)
	c.dynamic, errs[3] = dynamic.NewForConfigAndClient(cfg, client)
	c.authorization, errs[4] = authorizationv1client.NewForConfigAndClient(cfg, client)
	c.network, errs[5] = networkingv1client.NewForConfigAndClient(cfg, client)
	if err := errors.Join(errs[:]...); err != nil {
		return nil, fmt.Errorf("making a client of workloads: %w", err)
	}
	return c, nil
}

// onConflict repeats a change while others write the object at the same time. The change must begin by reading it.
func onConflict(change func() error) error { return retry.RetryOnConflict(retry.DefaultRetry, change) }

// operation is an operation of a JSON patch (RFC 6902). If a test fails, the API server applies nothing of the patch.
type operation struct {
	Op    string `json:"op"`
	Path  string `json:"path"`
	Value any    `json:"value"`
}

func jsonPatch(operations ...operation) []byte {
	b, err := json.Marshal(operations)
	if err != nil {
		panic(err) // strings and quantities: always JSON
	}
	return b
}

// sameUID is a test that keeps a patch from changing another object with the same name.
func sameUID(uid string) operation { return operation{"test", "/metadata/uid", uid} }

func patchOptions() metav1.PatchOptions {
	return metav1.PatchOptions{FieldManager: v1alpha1.FieldManagerController}
}

func createOptions() metav1.CreateOptions {
	return metav1.CreateOptions{FieldManager: v1alpha1.FieldManagerController}
}

// preconditions limit a deletion to the object as it was read.
func preconditions(uid types.UID, resourceVersion string) metav1.DeleteOptions {
	return metav1.DeleteOptions{Preconditions: &metav1.Preconditions{UID: &uid, ResourceVersion: &resourceVersion}}
}

// claim reads a claim; nil: there is none of that name and UID.
func (c *Clients) claim(ctx context.Context, namespace, name, uid string) (*corev1.PersistentVolumeClaim, error) {
	claim, err := c.core.PersistentVolumeClaims(namespace).Get(ctx, name, metav1.GetOptions{})
	switch {
	case apierrors.IsNotFound(err):
		return nil, nil
	case err != nil:
		return nil, fmt.Errorf("reading claim %s/%s: %w", namespace, name, err)
	case string(claim.UID) != uid:
		return nil, nil
	}
	return claim, nil
}
