package e2e

import (
	"bytes"
	"errors"
	"io"
	"os"
	"strings"
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/util/yaml"
)

// DryRunAll is the option of a request that stores nothing.
var DryRunAll = []string{metav1.DryRunAll}

// RecordName is the name of the bootstrap record of StatefulSet main.
const RecordName = "etcdmember-statefulset-main"

// The resources that tests use with a dynamic client.
var (
	CRDs         = schema.GroupVersionResource{Group: "apiextensions.k8s.io", Version: "v1", Resource: "customresourcedefinitions"}
	Claims       = schema.GroupVersionResource{Version: "v1", Resource: "persistentvolumeclaims"}
	ConfigMaps   = schema.GroupVersionResource{Version: "v1", Resource: "configmaps"}
	Etcds        = schema.GroupVersionResource{Group: "druid.gardener.cloud", Version: "v1alpha1", Resource: "etcds"}
	Leases       = schema.GroupVersionResource{Group: "coordination.k8s.io", Version: "v1", Resource: "leases"}
	Namespaces   = schema.GroupVersionResource{Version: "v1", Resource: "namespaces"}
	OpsTasks     = schema.GroupVersionResource{Group: "druid.gardener.cloud", Version: "v1alpha1", Resource: "etcdopstasks"}
	Pods         = schema.GroupVersionResource{Version: "v1", Resource: "pods"}
	StatefulSets = schema.GroupVersionResource{Group: "apps", Version: "v1", Resource: "statefulsets"}
)

// ParseObject reads an object from YAML.
func ParseObject(t *testing.T, text string) *unstructured.Unstructured {
	t.Helper()
	obj := &unstructured.Unstructured{}
	if err := yaml.Unmarshal([]byte(text), &obj.Object); err != nil {
		t.Fatal(err)
	}
	return obj
}

// YAMLObjects are the objects in a file.
func YAMLObjects(t testing.TB, path string) []*unstructured.Unstructured {
	t.Helper()
	data, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	var all []*unstructured.Unstructured
	for d := yaml.NewYAMLOrJSONDecoder(bytes.NewReader(data), 4096); ; {
		obj := &unstructured.Unstructured{}
		if err := d.Decode(&obj.Object); errors.Is(err, io.EOF) {
			return all
		} else if err != nil {
			t.Fatalf("%s: %v", path, err)
		}
		all = append(all, obj)
	}
}

// Convert fills a typed object.
func Convert(t testing.TB, from *unstructured.Unstructured, to any) {
	t.Helper()
	if err := runtime.DefaultUnstructuredConverter.FromUnstructured(from.Object, to); err != nil {
		t.Fatal(err)
	}
}

// The names of our CustomResourceDefinitions, and how commands print them.
const (
	MembersCRD = "etcdmembers.druid.gardener.cloud"
	TasksCRD   = "etcdmembertasks.druid.gardener.cloud"

	MembersLine = "customresourcedefinition.apiextensions.k8s.io/" + MembersCRD
	TasksLine   = "customresourcedefinition.apiextensions.k8s.io/" + TasksCRD
)

// documents reads all objects of a file.
func documents(t *testing.T, file string) []*unstructured.Unstructured {
	t.Helper()
	data, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	var objects []*unstructured.Unstructured
	for text := range strings.SplitSeq(string(data), "\n---\n") {
		objects = append(objects, ParseObject(t, text))
	}
	return objects
}
