package kubeclient

import (
	"encoding/json"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/util/retry"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// OnConflict retries a change that conflicts with another client's write. The change must begin by reading the object.
func OnConflict(change func() error) error { return retry.RetryOnConflict(retry.DefaultRetry, change) }

// Operation is an operation of a JSON patch (RFC 6902). If a test operation fails, the API server rejects the whole patch.
type Operation struct {
	Op    string `json:"op"`
	Path  string `json:"path"`
	Value any    `json:"value"`
}

// Op returns an operation.
func Op(verb, path string, value any) Operation { return Operation{Op: verb, Path: path, Value: value} }

// JSONPatch encodes a patch.
func JSONPatch(operations ...Operation) []byte {
	b, err := json.Marshal(operations)
	if err != nil {
		panic(err) // Strings and quantities can always be encoded.
	}
	return b
}

// SameUID returns a test operation that prevents a patch from changing another object with the same name.
func SameUID(uid string) Operation { return Op("test", "/metadata/uid", uid) }

// PatchOptions returns options with the controller as the field manager.
func PatchOptions() metav1.PatchOptions {
	return metav1.PatchOptions{FieldManager: v1alpha1.FieldManagerController}
}

// CreateOptions returns options with the controller as the field manager.
func CreateOptions() metav1.CreateOptions {
	return metav1.CreateOptions{FieldManager: v1alpha1.FieldManagerController}
}

// Preconditions returns options that delete an object only if its UID and resourceVersion are unchanged.
func Preconditions(uid types.UID, resourceVersion string) metav1.DeleteOptions {
	return metav1.DeleteOptions{Preconditions: &metav1.Preconditions{UID: &uid, ResourceVersion: &resourceVersion}}
}

// EscapePointer escapes a key for use in a JSON pointer (RFC 6901).
func EscapePointer(key string) string { return strings.NewReplacer("~", "~0", "/", "~1").Replace(key) }
