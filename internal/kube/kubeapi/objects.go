package kubeapi

import (
	"reflect"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
)

// A Reporter receives the progress of an operation.
type Reporter interface {
	// Changed reports an object after a change, or the result of a dry run. verb is kubectl's word for the change.
	Changed(obj *unstructured.Unstructured, verb string) error
	// Deleted reports an object that was deleted, or whose deletion was simulated in a dry run.
	Deleted(obj *unstructured.Unstructured) error
	// Printf reports a message of one line.
	Printf(format string, a ...any)
}

// Verb returns kubectl's word for the result of an apply. before is nil if the object did not exist.
func Verb(before, after *unstructured.Unstructured) string {
	switch {
	case before == nil:
		return "created"
	case reflect.DeepEqual(Essence(before), Essence(after)):
		return "unchanged"
	default:
		return "configured"
	}
}

// Essence returns an object without the metadata that the API server adds, and without its status.
func Essence(obj *unstructured.Unstructured) map[string]any {
	o := obj.DeepCopy()
	for _, field := range []string{"managedFields", "resourceVersion", "uid", "generation", "creationTimestamp", "selfLink"} {
		unstructured.RemoveNestedField(o.Object, "metadata", field)
	}
	unstructured.RemoveNestedField(o.Object, "status")
	return o.Object
}

// ObjectName returns KIND.GROUP/NAME for an object, like kubectl.
func ObjectName(obj *unstructured.Unstructured) string {
	return strings.ToLower(obj.GroupVersionKind().GroupKind().String()) + "/" + obj.GetName()
}

// Overlay copies the leaves of src to dst. A list is a leaf.
func Overlay(dst, src map[string]any) {
	for k, v := range src {
		s, sOK := v.(map[string]any)
		d, dOK := dst[k].(map[string]any)
		if sOK && dOK {
			Overlay(d, s)
			continue
		}
		dst[k] = v
	}
}
