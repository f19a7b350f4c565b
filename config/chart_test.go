package config_test

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/util/yaml"

	"github.com/etcdmember/kubectl-etcdmember/internal/install/manifests"
	"github.com/etcdmember/kubectl-etcdmember/internal/version"
	"github.com/etcdmember/kubectl-etcdmember/test/tier"
)

// helm renders the chart with Helm's own engine.
type helm struct{ program string }

func buildHelm(t *testing.T) helm {
	t.Helper()
	h := helm{filepath.Join(t.TempDir(), "template")}
	cmd := exec.Command("go", "build", "-o", h.program, "./template")
	cmd.Dir = "../hack/tools/helm"
	if out, err := cmd.CombinedOutput(); err != nil {
		t.Fatalf("can't build Helm's engine: %v\n%s", err, out)
	}
	return h
}

// template returns the chart's objects by kind and name, or what Helm says against the values.
func (h helm) template(t *testing.T, appVersion, kubeVersion, values string) (map[string]map[string]any, string) {
	t.Helper()
	var stdout, stderr bytes.Buffer
	cmd := exec.Command(h.program, "chart", "ops", appVersion, kubeVersion)
	cmd.Stdin, cmd.Stdout, cmd.Stderr = strings.NewReader(values), &stdout, &stderr
	if err := cmd.Run(); err != nil {
		return nil, stderr.String()
	}
	objects := map[string]map[string]any{}
	for d := yaml.NewYAMLOrJSONDecoder(&stdout, 4096); ; {
		obj := &unstructured.Unstructured{}
		err := d.Decode(&obj.Object)
		if errors.Is(err, io.EOF) {
			return objects, ""
		}
		if err != nil {
			t.Fatalf("the chart is no YAML: %v", err)
		}
		if len(obj.Object) > 0 {
			objects[keyOf(obj)] = obj.Object
		}
	}
}

// keyOf returns an object's kind and name. The RoleBindings of a limited installation differ only in their namespace, which is appended.
func keyOf(obj *unstructured.Unstructured) string {
	if manifests.IsOnlyInLimited(obj) {
		return obj.GetKind() + " " + obj.GetName() + " " + obj.GetNamespace()
	}
	return obj.GetKind() + " " + obj.GetName()
}

// leaves returns all values as KEY=VALUE, with the last key.
func leaves(key string, value any) []string {
	var all []string
	switch v := value.(type) {
	case map[string]map[string]any:
		for _, child := range v {
			all = append(all, leaves("", child)...)
		}
	case map[string]any:
		for k, child := range v {
			all = append(all, leaves(k, child)...)
		}
	case []any:
		for _, child := range v {
			all = append(all, leaves(key, child)...)
		}
	default:
		return []string{fmt.Sprintf("%s=%v", key, v)}
	}
	return all
}

// wantSame compares the chart with the objects that 'install' has for these options, and returns them.
func (h helm) wantSame(t *testing.T, values string, o manifests.Options) map[string]map[string]any {
	t.Helper()
	got, problem := h.template(t, "v1.2.3", "v1.36.0", values)
	if problem != "" {
		t.Fatal(problem)
	}
	const hook = "Job etcdmember-check-uninstall" // 'uninstall' makes that check itself
	for _, want := range []string{"helm.sh/hook=pre-delete", "args=--check-uninstall", "app.kubernetes.io/name=etcdmember-check-uninstall"} {
		if has := leaves("", got[hook]); !slices.Contains(has, want) {
			t.Errorf("%s has %v, want %s", hook, has, want)
		}
	}
	if has := leaves("", got[hook]); slices.Contains(has, "args=--namespaces="+strings.Join(o.Namespaces, ",")) != (len(o.Namespaces) > 0) {
		t.Errorf("%s has %v, want the namespaces %q", hook, has, o.Namespaces)
	}
	delete(got, hook)
	o.ControllerImage, o.AgentImage = version.ControllerRepository+":v1.2.3", version.AgentRepository+":v1.2.3"
	want := map[string]map[string]any{}
	for _, part := range manifests.Parts() {
		objects, err := manifests.Objects(part, o)
		if err != nil {
			t.Fatal(err)
		}
		for _, obj := range objects {
			if part == manifests.CRDs {
				annotations := obj.GetAnnotations()
				annotations["helm.sh/resource-policy"] = "keep"
				obj.SetAnnotations(annotations)
			}
			if obj.GetKind() != "Namespace" {
				want[keyOf(obj)] = obj.Object
			}
		}
	}
	if d := cmp.Diff(want, got); d != "" {
		t.Errorf("with the values %q the chart differs from 'install' (-install +chart):\n%s", values, d)
	}
	return want
}

// seed are the options of profile gardener, with some of the user's.
func seed(readSecrets bool) manifests.Options {
	labels := manifests.GardenerLabels()
	labels["team"] = "etcd"
	return manifests.Options{Namespace: manifests.GardenerNamespace, ReadSecrets: readSecrets, Pod: manifests.Pod{
		Labels: labels, Annotations: map[string]string{"a": "b"}, PullSecrets: []string{"pull"}, PriorityClass: manifests.GardenerPriorityClass,
	}}
}

// TestChart: the chart has the same objects as 'kubectl etcdmember install'. The Namespace is Helm's to create, and 'helm uninstall' keeps
// the CustomResourceDefinitions.
func TestChart(t *testing.T) {
	tier.In(t, tier.Local)
	t.Parallel()
	h := buildHelm(t)
	const onSeed = "{profile: gardener, controller: {podAnnotations: {a: b}, imagePullSecrets: [{name: pull}], "
	h.wantSame(t, onSeed+"podLabels: {team: etcd, app.kubernetes.io/name: other}}}", seed(true))
	h.wantSame(t, onSeed+"podLabels: {team: etcd}, readSecrets: false}}", seed(false))
	h.wantSame(t, "{controller: {readSecrets: true}}", manifests.Options{Namespace: "ops", ReadSecrets: true})
	h.wantSame(t, `{namespaces: [b, "123", b], controller: {readSecrets: true}}`, manifests.Options{Namespace: "ops", ReadSecrets: true, Namespaces: []string{"123", "b"}})
	h.wantSame(t, `{namespaces: ["123"]}`, manifests.Options{Namespace: "ops", Namespaces: []string{"123"}})
	h.wantSame(t, `{namespaces: ["*"]}`, manifests.Options{Namespace: "ops"})
	want := h.wantSame(t, "", manifests.Options{Namespace: "ops"})

	for _, c := range []struct {
		name, kube, version, values string
		gone                        []string // beginnings of objects that are left out
		has, problem                string
	}{
		{name: "Kubernetes 1.29", kube: "v1.29.4-gke.100", gone: []string{"ValidatingAdmissionPolic"}},
		{name: "a preview of Kubernetes", kube: "v1.31.0-rc.1"},
		{name: "only CRDs", values: "{roles: {enabled: false}, policies: {enabled: false}, controller: {enabled: false}}", gone: []string{"ClusterRole", "ValidatingAdmissionPolic", "Deployment", "Role", "ServiceAccount", "PodDisruptionBudget"}},
		{name: "no CRDs", values: "{crds: {enabled: false}}", gone: []string{"CustomResourceDefinition"}},
		{name: "values", values: `{controller: {replicas: 0, args: [--namespaces=a], priorityClassName: high, nodeSelector: {a: b}, tolerations: [{operator: Exists}], image: {repository: r.example/c, tag: "sha256:12"}}}`,
			has: `replicas=0|args=--namespaces=a|priorityClassName=high|a=b|operator=Exists|image=r.example/c@sha256:12`},
		{name: "another namespace", values: "{namespace: other}", has: "namespace=other"},
		{name: "no release", version: "-", problem: "this chart is no release, so no image is published for it: set "},
		{name: "a limit without policies", kube: "v1.29.4", values: "{namespaces: [a]}", problem: "needs Kubernetes 1.30"},
		{name: "a limit with the policies off", values: "{namespaces: [a], policies: {enabled: false}}", problem: "needs policies.enabled"},
		{name: "two limits", values: "{namespaces: [a], controller: {args: [--namespaces=b]}}", problem: "controller.args must not set --namespaces"},
		{name: "all namespaces and one", values: `{namespaces: [a, "*"]}`, problem: "cannot combine"},
		{name: "an invalid namespace", values: `{namespaces: ["a,b"]}`, problem: "namespaces"},
		{name: "a misspelt value", values: "{controller: {replica: 2}}", problem: "replica"},
		{name: "a wrong type", values: "{controller: {replicas: two}}", problem: "replicas"},
	} {
		t.Run(c.name, func(t *testing.T) {
			kube, appVersion := c.kube, "v1.2.3"
			if kube == "" {
				kube = "v1.36.0"
			}
			if c.version != "" {
				appVersion = ""
			}
			got, problem := h.template(t, appVersion, kube, c.values)
			if !strings.Contains(problem, c.problem) || (problem == "") != (c.problem == "") {
				t.Fatalf("the problem is %q, want %q", problem, c.problem)
			}
			if c.problem != "" {
				return
			}
			for name := range want {
				left := false
				for _, beginning := range c.gone {
					left = left || strings.HasPrefix(name, beginning)
				}
				if _, ok := got[name]; ok == left {
					t.Errorf("%s is in the chart: %v", name, ok)
				}
			}
			for text := range strings.SplitSeq(c.has, "|") {
				if text != "" && !slices.Contains(leaves("", got), text) {
					t.Errorf("%q is nowhere in the chart", text)
				}
			}
		})
	}
}
