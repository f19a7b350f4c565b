package server

import (
	"context"
	"testing"

	"k8s.io/client-go/dynamic"

	"github.com/etcdmember/kubectl-etcdmember/test/e2e"
)

// restrictedCases: an image and a claim of the user's choice are rights that only the wide roles grant.
func restrictedCases(t *testing.T, s *apiServer) []admissionCase {
	s.bind(t, "etcd", "user:restricted", "etcdmember-operator-restricted", "etcdmember-restorer-restricted")
	task := func(kind string, fields map[string]any) func(context.Context, dynamic.Interface) error {
		obj := newTask("new", kind)
		for name, value := range fields {
			set(t, obj, value, "spec", "config", kind, name)
		}
		return create(taskResource, obj)
	}
	image, claim := task("restore", map[string]any{"image": "other"}), task("restore", map[string]any{"source": "Claim", "claimName": "other"})
	restricted, restorer := s.as(t, "restricted"), s.as(t, "restorer")
	record := e2e.ParseObject(t, `{apiVersion: v1, kind: ConfigMap, metadata: {name: record}}`)
	return []admissionCase{
		{"restricted rolls pods", restricted, task("rollPods", nil), "", ""},
		{"restricted upgrades within the repository", restricted, task("upgrade", map[string]any{"sameRepository": true}), "", ""},
		{"restricted upgrades to any image", restricted, task("upgrade", nil), "requires the verb anyImage", "etcdmember-tasks"},
		{"restricted denies the repository", restricted, task("upgrade", map[string]any{"sameRepository": false}), "the verb anyImage", "etcdmember-tasks"},
		{"restricted restores", restricted, task("restore", nil), "", ""},
		{"restricted restores with an image", restricted, image, "requires the verb anyImage", "etcdmember-tasks"},
		{"restricted restores from a claim", restricted, claim, "requires the verb anyClaim", "etcdmember-tasks"},
		{"restricted writes a ConfigMap", restricted, create(e2e.ConfigMaps, record), `cannot create resource "configmaps"`, ""},
		{"restorer restores with an image", restorer, image, "", ""},
		{"restorer restores from a claim", restorer, claim, "", ""},
	}
}
