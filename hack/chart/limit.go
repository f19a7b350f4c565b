package main

import (
	"reflect"
	"regexp"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/etcdmember/kubectl-etcdmember/internal/install/installscope"
	"github.com/etcdmember/kubectl-etcdmember/internal/install/manifests"
)

// These words stand for the listed namespaces and for the controller's namespace. Unlike template expressions, they stay intact inside the long
// strings that the YAML encoder quotes and folds.
const (
	listedWord    = "LISTED_NAMESPACES"
	namespaceWord = "OWN_NAMESPACE"
)

// isLimited is a condition of templates. declareLimit defines the variable as a comma-separated list, which is empty without a limit.
const (
	isLimited    = "$limit"
	declareLimit = `{{- $limit := include "etcdmember.namespaces" . }}` + "\n"
)

// variant is an object, and the condition under which the chart has the object. An empty condition always holds.
type variant struct {
	obj       *unstructured.Unstructured
	condition string
}

// variants returns the objects of a part, for both a cluster-wide and a limited installation.
func variants(part manifests.Part, o manifests.Options) ([]variant, error) {
	clusterWide, err := manifests.Objects(part, o)
	if err != nil {
		return nil, err
	}
	o.Namespaces = []string{listedWord}
	if part != manifests.Controller {
		o.Namespace = namespaceWord
	}
	limited, err := manifests.Objects(part, o)
	if err != nil {
		return nil, err
	}
	isShared := func(obj *unstructured.Unstructured, others []*unstructured.Unstructured) bool {
		// The Deployments differ only in one argument, which expandLimit makes conditional.
		return obj.GetKind() == "Deployment" || slices.ContainsFunc(others, func(other *unstructured.Unstructured) bool { return reflect.DeepEqual(obj, other) })
	}
	var all []variant
	for _, obj := range limited {
		if isShared(obj, clusterWide) {
			all = append(all, variant{obj: obj})
		} else {
			all = append(all, variant{obj, isLimited})
		}
	}
	for _, obj := range clusterWide {
		if !isShared(obj, limited) {
			all = append(all, variant{obj, "not " + isLimited})
		}
	}
	return all, nil
}

var (
	listedArgument = regexp.MustCompile(`(?m)^ *- ` + installscope.Flag + listedWord + `\n`)
	listedItems    = regexp.MustCompile(`\n *- ` + listedWord + `\n`)
)

// expandLimit replaces the words in the document of one object with template expressions. Names are quoted, because a name can be a number.
func expandLimit(doc string) string {
	if inEach := "\n  namespace: " + listedWord + "\n"; strings.Contains(doc, inEach) {
		doc = `{{- range $namespace := splitList "," $limit }}` + "\n" + `{{- with and (include "etcdmember.isBindable" $namespace) $ }}` + "\n" +
			strings.Replace(doc, inEach, "\n  namespace: {{ quote $namespace }}\n", 1) + "{{- end }}\n{{- end }}\n"
	}
	doc = listedArgument.ReplaceAllStringFunc(doc, func(line string) string { return onlyIf(isLimited, line) })
	doc = listedItems.ReplaceAllLiteralString(doc, ` {{ splitList "," $limit | toJson }}`+"\n")
	return strings.NewReplacer(
		installscope.Annotation+": "+listedWord, installscope.Annotation+": {{ quote $limit }}", listedWord, "{{ $limit }}", namespaceWord, ownNamespace,
	).Replace(doc)
}

// onlyIf returns a template that has the text under a condition. An empty condition always holds.
func onlyIf(condition, text string) string {
	if condition == "" {
		return text
	}
	return "{{- if " + condition + " }}\n" + text + "{{- end }}\n"
}
