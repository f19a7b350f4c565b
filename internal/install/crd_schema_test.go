package install

import (
	"encoding/json"
	"fmt"
	"maps"
	"os"
	"os/exec"
	"reflect"
	"slices"
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/yaml"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// builtinSchemas are the schemas of the built-in CustomResourceDefinitions by kind.
func builtinSchemas(t *testing.T) map[string]map[string]any {
	t.Helper()
	all, err := BuiltinCRDs(nil)
	if err != nil {
		t.Fatal(err)
	}
	out := map[string]map[string]any{}
	for _, c := range all {
		kind, _, _ := unstructured.NestedString(c.Object, "spec", "names", "kind")
		versions, _, _ := unstructured.NestedSlice(c.Object, "spec", "versions")
		if len(versions) != 1 {
			t.Fatalf("%s has %d versions: teach this test what they mean", kind, len(versions))
		}
		schema, ok, err := unstructured.NestedMap(versions[0].(map[string]any), "schema", "openAPIV3Schema")
		if !ok || err != nil {
			t.Fatalf("%s has no schema: %v", kind, err)
		}
		out[kind] = schema
	}
	return out
}

// TestSchemaIsExplained wants kubectl explain to have something to say about every field, and not in the middle of a word.
func TestSchemaIsExplained(t *testing.T) {
	var check func(t *testing.T, path string, node map[string]any)
	check = func(t *testing.T, path string, node map[string]any) {
		description, _ := node["description"].(string)
		// The API server knows better than any CustomResourceDefinition what metadata is.
		if !strings.Contains(path, ".metadata") && !strings.HasSuffix(path, "[]") {
			switch {
			case strings.TrimSpace(description) == "":
				t.Errorf("%s has no description", path)
			case len(description) >= 1024 || strings.HasSuffix(description, "..."):
				t.Errorf("%s: the description is cut off: %.80q", path, description)
			}
		}
		properties, _ := node["properties"].(map[string]any)
		for _, name := range slices.Sorted(maps.Keys(properties)) {
			check(t, path+"."+name, properties[name].(map[string]any))
		}
		if items, ok := node["items"].(map[string]any); ok {
			check(t, path+"[]", items)
		}
	}
	for kind, schema := range builtinSchemas(t) {
		check(t, kind, schema)
	}
}

// untaggedReleases are the commits whose stored objects every later release must open.
var untaggedReleases = []string{
	"c3d4576c23626b41e72eec0678348cb9aeba8401", "5b79494de06b679207c7c20e039e1cfcb6372f35", "d202f5880b4c8aec3a28f990646f1676cee6e4c2",
	"881a7769c16e590077d1315dcdd0903719f488a6", "98bd03a5ac00f3b66c4dccef0264ae13d3932130", "a0b4603b44f281e9809bbadf61af69d26f581bba",
	"e880fbf26a25382b1b27fb7391a3ce2ed74c4dc0", "719ede0703c2686ffb91085c089193320c08bed8", "c44d5a54c6bd6179b833668ee2e2995fa6f18b34",
	"fed6032437119b800d6cf61f41ed9f7592aadb9c", "1fa3607aa0a98dac731809b165cdca987871175f", "3b4e40565281d8b86152b7302f95288a3a56783c",
}

// TestSchemaVersion keeps a schema that a release has from changing under its version: an older plugin would take the new one for its own, and
// downgrade it.
func TestSchemaVersion(t *testing.T) {
	all, err := BuiltinCRDs(nil)
	if err != nil {
		t.Fatal(err)
	}
	git := func(args ...string) []byte {
		out, err := exec.CommandContext(t.Context(), "git", args...).Output()
		if err != nil {
			t.Skipf("the history is needed: git %s: %v", strings.Join(args, " "), err)
		}
		return out
	}
	controller, err := os.ReadFile("../../config/controller/deployment.yaml")
	if want := fmt.Sprintf(`%s: "%d"`, v1alpha1.AnnotationSchemaVersion, v1alpha1.SchemaVersion); err != nil || !strings.Contains(string(controller), want) {
		t.Errorf("the controller's Deployment needs the annotation %s: %v", want, err)
	}
	for _, release := range slices.Concat(untaggedReleases, strings.Fields(string(git("tag", "--list", "v*")))) {
		for _, now := range all {
			then := &unstructured.Unstructured{}
			plural, group, _ := strings.Cut(now.GetName(), ".")
			if err := yaml.Unmarshal(git("show", release+":config/crd/"+group+"_"+plural+".yaml"), &then.Object); err != nil {
				t.Fatal(err)
			}
			switch version, released := ownerOf(now).version, ownerOf(then).version; {
			case version != v1alpha1.SchemaVersion || released == 0 || released > version:
				t.Errorf("%s has schema version %d, package v1alpha1 %d, and release %.7s %d", now.GetName(), version, v1alpha1.SchemaVersion, release, released)
			case released == version && !reflect.DeepEqual(schemaOf(now), schemaOf(then)):
				t.Errorf("%s has changed since release %.7s: raise %s of both types to %d", now.GetName(), release, schemaVersionAnnotation, version+1)
			}
		}
	}
}

// schemaOf is the spec of a CustomResourceDefinition without its descriptions.
func schemaOf(crd *unstructured.Unstructured) map[string]any {
	spec, _, _ := unstructured.NestedMap(crd.Object, "spec")
	withoutDescriptions(spec)
	return spec
}

// withoutDescriptions takes descriptions away, but not fields of that name.
func withoutDescriptions(v any) {
	switch v := v.(type) {
	case map[string]any:
		if _, ok := v["description"].(string); ok {
			delete(v, "description")
		}
		for _, child := range v {
			withoutDescriptions(child)
		}
	case []any:
		for _, child := range v {
			withoutDescriptions(child)
		}
	}
}

func TestOwnerOf(t *testing.T) {
	const ours = `{"f:metadata":{"f:annotations":{"f:etcdmember.github.io/schema-version":{}}},"f:spec":{"f:versions":{}}}`
	const stampOnly = `{"f:metadata":{"f:annotations":{"f:etcdmember.github.io/schema-version":{}}},"f:spec":{"f:group":{}}}`
	const versionsOnly = `{"f:spec":{"f:versions":{}}}`
	const status = `{"f:status":{"f:conditions":{}}}`
	for name, tc := range map[string]struct {
		annotation string
		managed    map[string]string
		want       crdState
		version    int
	}{
		"installed by the plugin":                        {"1", map[string]string{"kubectl-etcdmember": ours}, crdOurs, 1},
		"applied by others":                              {"2", map[string]string{"argocd-controller": ours, "kube-apiserver": status}, crdOurs, 2},
		"shared by two":                                  {"1", map[string]string{"kubectl-etcdmember": ours, "helm": ours}, crdOurs, 1},
		"without managed fields":                         {"1", nil, crdOurs, 1},
		"an unreadable version":                          {"one", map[string]string{"kubectl-etcdmember": ours}, crdOurs, 0},
		"a negative version":                             {"-1", map[string]string{"kubectl-etcdmember": ours}, crdOurs, 0},
		"without our annotation":                         {"", map[string]string{"helm": versionsOnly}, crdForeign, 0},
		"another project's schema over our annotation":   {"1", map[string]string{"kubectl-etcdmember": stampOnly, "etcd-druid": versionsOnly}, crdTakenOver, 1},
		"managed fields that can't be understood":        {"1", map[string]string{"kubectl-etcdmember": `{"f:spec":[]}`}, crdOurs, 1},
		"our annotation, and nobody owns it by its name": {"1", map[string]string{"etcd-druid": versionsOnly}, crdTakenOver, 1},
	} {
		obj := &unstructured.Unstructured{Object: map[string]any{}}
		if tc.annotation != "" {
			obj.SetAnnotations(map[string]string{schemaVersionAnnotation: tc.annotation})
		}
		var entries []any
		for manager, fields := range tc.managed {
			var v any
			if err := json.Unmarshal([]byte(fields), &v); err != nil {
				t.Fatal(err)
			}
			entries = append(entries, map[string]any{"manager": manager, "operation": "Apply", "fieldsType": "FieldsV1", "fieldsV1": v})
		}
		if entries != nil {
			if err := unstructured.SetNestedSlice(obj.Object, entries, "metadata", "managedFields"); err != nil {
				t.Fatal(err)
			}
		}
		if got := ownerOf(obj); got.state != tc.want || got.version != tc.version {
			t.Errorf("%s: state %d, version %d; want %d and %d", name, got.state, got.version, tc.want, tc.version)
		}
	}
	if got := ownerOf(nil); got.state != crdAbsent {
		t.Errorf("nothing: state %d, want %d", got.state, crdAbsent)
	}
}
