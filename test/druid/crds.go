package druid

import (
	"bytes"
	"context"
	_ "embed"
	"errors"
	"fmt"
	"io"
	"time"

	"github.com/gardener/etcd-druid/api/core/v1alpha1/crds"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/util/wait"
	"k8s.io/apimachinery/pkg/util/yaml"
	"k8s.io/client-go/dynamic"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/util/retry"
	"sigs.k8s.io/controller-runtime/pkg/client/apiutil"
)

// The resources and kinds of druid's API.
var (
	EtcdResource    = schema.GroupVersionResource{Group: "druid.gardener.cloud", Version: "v1alpha1", Resource: "etcds"}
	OpsTaskResource = schema.GroupVersionResource{Group: "druid.gardener.cloud", Version: "v1alpha1", Resource: "etcdopstasks"}

	etcdKind    = schema.GroupVersionKind{Group: "druid.gardener.cloud", Version: "v1alpha1", Kind: "Etcd"}
	opsTaskKind = schema.GroupVersionKind{Group: "druid.gardener.cloud", Version: "v1alpha1", Kind: "EtcdOpsTask"}

	crdResource = schema.GroupVersionResource{Group: "apiextensions.k8s.io", Version: "v1", Resource: "customresourcedefinitions"}
)

//go:embed protection.yaml
var protectionYAML []byte

// CRDs are druid's own definitions of its kinds, with their CEL rules.
func CRDs() ([]*unstructured.Unstructured, error) {
	texts, err := crds.GetAll("1.29") // the first version of Kubernetes that has such rules
	if err != nil {
		return nil, fmt.Errorf("reading druid's kinds: %w", err)
	}
	return documents([]byte(texts[crds.ResourceNameEtcd] + "\n---\n" + texts[crds.ResourceNameEtcdOpsTask]))
}

func documents(text []byte) ([]*unstructured.Unstructured, error) {
	var objects []*unstructured.Unstructured
	for d := yaml.NewYAMLOrJSONDecoder(bytes.NewReader(text), 4096); ; {
		object := &unstructured.Unstructured{}
		if err := d.Decode(&object.Object); errors.Is(err, io.EOF) {
			return objects, nil
		} else if err != nil {
			return nil, fmt.Errorf("reading an object of the stand-in's: %w", err)
		}
		objects = append(objects, object)
	}
}

// Install creates or replaces druid's CRDs, and returns when clients can use them. The CRDs are cluster-scoped and stay installed.
func Install(ctx context.Context, cfg *rest.Config) error {
	client, err := dynamic.NewForConfig(cfg)
	if err != nil {
		return fmt.Errorf("installing druid's kinds: %w", err)
	}
	definitions, err := CRDs()
	if err != nil {
		return err
	}
	for _, d := range definitions {
		if err := createOrReplace(ctx, client.Resource(crdResource), d); err != nil {
			return fmt.Errorf("installing %s: %w", d.GetName(), err)
		}
	}
	for resource, kind := range map[schema.GroupVersionResource]schema.GroupVersionKind{EtcdResource: etcdKind, OpsTaskResource: opsTaskKind} {
		var last error
		if err := wait.PollUntilContextTimeout(ctx, 50*time.Millisecond, time.Minute, true, func(ctx context.Context) (bool, error) {
			if _, last = client.Resource(resource).List(ctx, metav1.ListOptions{Limit: 1}); last == nil {
				last = discovered(cfg, kind)
			}
			return last == nil, nil
		}); err != nil {
			return fmt.Errorf("waiting until %s are served: %w", resource.Resource, errors.Join(err, last))
		}
	}
	return nil
}

func createOrReplace(ctx context.Context, client dynamic.ResourceInterface, d *unstructured.Unstructured) error {
	_, err := client.Create(ctx, d, metav1.CreateOptions{})
	if !apierrors.IsAlreadyExists(err) {
		return err
	}
	// Parallel tests install the same CRDs.
	return retry.RetryOnConflict(retry.DefaultBackoff, func() error {
		there, err := client.Get(ctx, d.GetName(), metav1.GetOptions{})
		if err != nil {
			return err
		}
		replaced := d.DeepCopy()
		replaced.SetResourceVersion(there.GetResourceVersion())
		_, err = client.Update(ctx, replaced, metav1.UpdateOptions{})
		return err
	})
}

// discovered returns nil if discovery lists the kind, which happens shortly after the kind is served.
func discovered(cfg *rest.Config, kind schema.GroupVersionKind) error {
	client, err := rest.HTTPClientFor(cfg)
	if err != nil {
		return err
	}
	mapper, err := apiutil.NewDynamicRESTMapper(cfg, client)
	if err != nil {
		return err
	}
	_, err = mapper.RESTMapping(kind.GroupKind(), kind.Version)
	return err
}

// Uninstall removes druid's CRDs and all their objects. Do not call it on a shared cluster.
func Uninstall(ctx context.Context, cfg *rest.Config) error {
	client, err := dynamic.NewForConfig(cfg)
	if err != nil {
		return fmt.Errorf("removing druid's kinds: %w", err)
	}
	definitions, err := CRDs()
	if err != nil {
		return err
	}
	for _, d := range definitions {
		if err := client.Resource(crdResource).Delete(ctx, d.GetName(), metav1.DeleteOptions{}); err != nil && !apierrors.IsNotFound(err) {
			return fmt.Errorf("removing %s: %w", d.GetName(), err)
		}
	}
	return nil
}
