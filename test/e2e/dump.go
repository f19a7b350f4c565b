package e2e

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/yaml"
)

// Loadable lists the kinds of captured objects in creation order. Owners and other objects that are referenced by UID come first.
var Loadable = []struct {
	Kind       string
	Resource   schema.GroupVersionResource
	Namespaced bool
}{
	{"Node", schema.GroupVersionResource{Version: "v1", Resource: "nodes"}, false},
	{"StorageClass", schema.GroupVersionResource{Group: "storage.k8s.io", Version: "v1", Resource: "storageclasses"}, false},
	{"Etcd", Etcds, true},
	{"EtcdOpsTask", OpsTasks, true},
	{"StatefulSet", StatefulSets, true},
	{"PersistentVolumeClaim", Claims, true},
	{"PersistentVolume", schema.GroupVersionResource{Version: "v1", Resource: "persistentvolumes"}, false},
	{"Lease", Leases, true},
	{"Pod", Pods, true},
}

// Dump holds captured objects that are about to be loaded.
type Dump []*unstructured.Unstructured

func DruidDir(elements ...string) string {
	return filepath.Join(RepoPath("internal/cli/testdata/druid"), filepath.Join(elements...))
}

// ReadDump reads a state as if it had been captured at another time in another namespace.
func ReadDump(t *testing.T, state, namespace string, at time.Time) Dump {
	t.Helper()
	d := Dump(documents(t, DruidDir(state, "objects.yaml")))
	was, shift := d.namespace(t), at.Sub(d.newest(t))
	for _, obj := range d {
		obj.Object = Rewrite(obj.Object, func(text string) string {
			if then, err := time.Parse(time.RFC3339, text); err == nil {
				// Keep the precision. Leases use microseconds, and other objects use whole seconds.
				layout := time.RFC3339
				if strings.Contains(text, ".") {
					layout = metav1.RFC3339Micro
				}
				return then.Add(shift).UTC().Format(layout)
			}
			return strings.ReplaceAll(text, was, namespace)
		}).(map[string]any)
	}
	return d
}

// namespace returns the namespace of the Etcd.
func (d Dump) namespace(t *testing.T) string {
	t.Helper()
	for _, obj := range d {
		if obj.GetKind() == "Etcd" {
			return obj.GetNamespace()
		}
	}
	t.Fatal("there is no Etcd")
	return ""
}

// newest returns the latest timestamp in the objects, ignoring deadlines.
func (d Dump) newest(t *testing.T) time.Time {
	t.Helper()
	var newest time.Time
	var walk func(key string, value any)
	walk = func(key string, value any) {
		switch v := value.(type) {
		case map[string]any:
			for k, inner := range v {
				walk(k, inner)
			}
		case []any:
			for _, inner := range v {
				walk(key, inner)
			}
		case string:
			// A deletionTimestamp is the deadline of a deletion.
			if at, err := time.Parse(time.RFC3339, v); err == nil && key != "deletionTimestamp" && at.After(newest) {
				newest = at
			}
		}
	}
	for _, obj := range d {
		walk("", obj.Object)
	}
	return newest
}

// Rewrite applies a function to every string in a value.
func Rewrite(value any, f func(string) string) any {
	switch v := value.(type) {
	case map[string]any:
		out := make(map[string]any, len(v))
		for k, inner := range v {
			out[k] = Rewrite(inner, f)
		}
		return out
	case []any:
		out := make([]any, len(v))
		for i, inner := range v {
			out[i] = Rewrite(inner, f)
		}
		return out
	case string:
		return f(v)
	default:
		return v
	}
}

// Without returns all objects that do not have the given kind.
func (d Dump) Without(kind string) Dump {
	return slices.DeleteFunc(slices.Clone(d), func(obj *unstructured.Unstructured) bool { return obj.GetKind() == kind })
}

// Write writes the objects to a file.
func (d Dump) Write(t *testing.T) string {
	t.Helper()
	var parts []string
	for _, obj := range d {
		text, err := yaml.Marshal(obj.Object)
		if err != nil {
			t.Fatal(err)
		}
		parts = append(parts, string(text))
	}
	file := filepath.Join(t.TempDir(), "objects.yaml")
	if err := os.WriteFile(file, []byte(strings.Join(parts, "---\n")), 0o600); err != nil {
		t.Fatal(err)
	}
	return file
}

// Absent returns the finding codes for missing objects. Only an API server proves that an object is missing, because files can be
// incomplete.
func (d Dump) Absent(t *testing.T) []string {
	t.Helper()
	names := map[string]bool{}
	for _, obj := range d {
		names[obj.GetKind()+" "+obj.GetName()] = true
	}
	var codes []string
	for _, obj := range d {
		if obj.GetKind() != "Etcd" {
			continue
		}
		if !names["StatefulSet "+obj.GetName()] {
			codes = append(codes, "StatefulSetMissing")
		}
		replicas, _, err := unstructured.NestedInt64(obj.Object, "spec", "replicas")
		if err != nil {
			t.Fatal(err)
		}
		for i := range replicas {
			if !names[fmt.Sprintf("Lease %s-%d", obj.GetName(), i)] {
				codes = append(codes, "LeaseMissing")
			}
		}
	}
	return codes
}
