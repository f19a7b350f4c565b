package install

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/pmezard/go-difflib/difflib"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/yaml"

	"github.com/etcdmember/kubectl-etcdmember/internal/kube/kubeapi"
)

// Diff returns what Apply would change, as a unified diff. Nothing is written.
func (o *CRDInstaller) Diff(ctx context.Context) (string, error) {
	var all strings.Builder
	for _, want := range o.CRDs {
		live, err := getCRD(ctx, o.Client, want.GetName())
		if err != nil {
			return "", err
		}
		if owner := ownerOf(live); owner.state == crdForeign || owner.state == crdTakenOver {
			o.Report.Printf("warning: %s was not installed by this plugin, or was changed by others: %s", crdName(want.GetName()), owner.origin())
		}
		text, err := diffObjects("cluster/"+want.GetName(), "built-in/"+want.GetName(), live, overlayCRD(live, want))
		if err != nil {
			return "", fmt.Errorf("can't compare %s: %w", crdName(want.GetName()), err)
		}
		all.WriteString(text)
	}
	return all.String(), nil
}

// Diff returns what Apply would change, as a unified diff. The result comes from a server-side dry run.
func (o *Installer) Diff(ctx context.Context) (string, error) {
	if err := o.prepare(ctx); err != nil {
		return "", err
	}
	changes := slices.Clone(o.items)
	for _, obj := range o.stale {
		changes = append(changes, &object{want: obj, live: obj})
	}
	var all strings.Builder
	for _, item := range changes {
		text, err := diffObjects("cluster/"+item.name(), "install/"+item.name(), item.live, item.after)
		if err != nil {
			return "", fmt.Errorf("can't compare %s: %w", item.name(), err)
		}
		all.WriteString(text)
	}
	return all.String(), nil
}

// diffObjects returns the unified diff between two versions of an object. Either is nil if the object does not exist.
func diffObjects(from, to string, before, after *unstructured.Unstructured) (string, error) {
	var texts [2]string
	names := [2]string{from, to}
	for i, obj := range []*unstructured.Unstructured{before, after} {
		if obj == nil {
			names[i] = "/dev/null"
			continue
		}
		var err error
		if texts[i], err = diffableYAML(obj); err != nil {
			return "", err
		}
	}
	return difflib.GetUnifiedDiffString(difflib.UnifiedDiff{
		A: slices.Collect(strings.Lines(texts[0])), B: slices.Collect(strings.Lines(texts[1])), FromFile: names[0], ToFile: names[1], Context: 3,
	})
}

// diffableYAML returns an object without the fields that the API server and kubectl add.
func diffableYAML(obj *unstructured.Unstructured) (string, error) {
	obj = &unstructured.Unstructured{Object: kubeapi.Essence(obj)}
	annotations := obj.GetAnnotations()
	delete(annotations, "kubectl.kubernetes.io/last-applied-configuration")
	obj.SetAnnotations(annotations)
	out, err := yaml.Marshal(obj.Object)
	return string(out), err
}
