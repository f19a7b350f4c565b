package kubeclient

import (
	"errors"
	"fmt"

	"k8s.io/client-go/dynamic"
	authorizationv1client "k8s.io/client-go/kubernetes/typed/authorization/v1"
	corev1client "k8s.io/client-go/kubernetes/typed/core/v1"
	networkingv1client "k8s.io/client-go/kubernetes/typed/networking/v1"
	policyv1client "k8s.io/client-go/kubernetes/typed/policy/v1"
	storagev1client "k8s.io/client-go/kubernetes/typed/storage/v1"
	"k8s.io/client-go/rest"
)

// Clients are the clients of one API server. They use no cache.
type Clients struct {
	Core    corev1client.CoreV1Interface
	Policy  policyv1client.PolicyV1Interface
	Storage storagev1client.StorageV1Interface
	Network networkingv1client.NetworkingV1Interface
	// Authorization checks permissions that a dry run cannot check.
	Authorization authorizationv1client.AuthorizationV1Interface
	// Dynamic is used for Etcd resources, bootstrap records and StatefulSets. A task recreates a StatefulSet from a stored manifest, and a
	// typed client would lose fields that only a newer API server knows.
	Dynamic dynamic.Interface
	// AgentPullSecret is the name of the Secret that helper pods use to pull the agent's image, in namespaces where the Secret exists. The
	// name may be empty.
	AgentPullSecret string
	// Config is the configuration that the clients were created from. It may be nil.
	Config *rest.Config
}

// New returns Clients for an API server.
func New(cfg *rest.Config) (*Clients, error) {
	client, err := rest.HTTPClientFor(cfg)
	if err != nil {
		return nil, fmt.Errorf("creating a Kubernetes client: %w", err)
	}
	var errs [6]error
	c := &Clients{Config: cfg}
	c.Core, errs[0] = corev1client.NewForConfigAndClient(cfg, client)
	c.Policy, errs[1] = policyv1client.NewForConfigAndClient(cfg, client)
	c.Storage, errs[2] = storagev1client.NewForConfigAndClient(cfg, client)
	c.Dynamic, errs[3] = dynamic.NewForConfigAndClient(cfg, client)
	c.Authorization, errs[4] = authorizationv1client.NewForConfigAndClient(cfg, client)
	c.Network, errs[5] = networkingv1client.NewForConfigAndClient(cfg, client)
	if err := errors.Join(errs[:]...); err != nil {
		return nil, fmt.Errorf("creating a Kubernetes client: %w", err)
	}
	return c, nil
}
