package source

import (
	"encoding/json"
	"errors"
	"testing"

	appsv1 "k8s.io/api/apps/v1"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// TestTypedPreStopHook checks that a hook that is declared harmless is evaluated in the same way for a server and for a file.
func TestTypedPreStopHook(t *testing.T) {
	for lifecycle, want := range map[string]bool{
		`{}`: true,
		`{"preStop": {"exec": {"command": ["/opt/bitnami/scripts/etcd/prestop.sh"]}}}`:  true,
		`{"preStop": {"exec": {"command": ["sh", "-c", "etcdctl member remove $ID"]}}}`: false,
	} {
		raw := []byte(`{"metadata": {"annotations": {"` + v1alpha1.AnnotationHarmlessPreStop + `": "true"}},
			"spec": {"template": {"spec": {"containers": [{"name": "etcd", "command": ["etcd"], "lifecycle": ` + lifecycle + `}]}}}}`)
		var typed appsv1.StatefulSet
		var fromFile, fromServer statefulSetObject
		if err := errors.Join(json.Unmarshal(raw, &typed), json.Unmarshal(raw, &fromFile)); err != nil {
			t.Fatal(err)
		}
		typedStatefulSet(&typed, &fromServer)
		if server, file := fromServer.hasHarmlessHook(), fromFile.hasHarmlessHook(); server != want || file != want {
			t.Errorf("%s: harmless is %t for a server and %t for a file, want %t", lifecycle, server, file, want)
		}
	}
}

// TestStrategyLeft checks, for a server and for a file, that OnDelete counts as left by a task only until somebody sets the strategy.
func TestStrategyLeft(t *testing.T) {
	const left = v1alpha1.AnnotationOriginalStrategy
	for name, c := range map[string]struct {
		annotation, strategy, manager, managed string
		want                                   [2]bool
	}{
		"left":              {left, "OnDelete", "helm", `{"f:replicas": {}, "f:updateStrategy": {}}`, [2]bool{true, false}},
		"chosen afterwards": {left, "OnDelete", "helm", `{"f:updateStrategy": {"f:type": {}}}`, [2]bool{}},
		"advised":           {"other", "OnDelete", "etcdmember", `{"f:updateStrategy": {"f:type": {}}}`, [2]bool{false, true}},
		"reverted":          {left, "RollingUpdate", "etcdmember", `{"f:updateStrategy": {"f:type": {}}}`, [2]bool{}},
		"never overridden":  {"other", "OnDelete", "etcdmember", `{}`, [2]bool{}},
	} {
		raw := []byte(`{"metadata": {"annotations": {"` + c.annotation + `": "{}"}, "managedFields": [{"manager": "` + c.manager + `",
			"fieldsV1": {"f:spec": ` + c.managed + `}}]}, "spec": {"updateStrategy": {"type": "` + c.strategy + `"}}}`)
		var typed appsv1.StatefulSet
		var fromFile, fromServer statefulSetObject
		if err := errors.Join(json.Unmarshal(raw, &typed), json.Unmarshal(raw, &fromFile)); err != nil {
			t.Fatal(err)
		}
		typedStatefulSet(&typed, &fromServer)
		for from, set := range map[string]model.StatefulSet{"a server": fromServer.set(), "a file": fromFile.set()} {
			if got := [2]bool{set.StrategyLeft, set.StrategyAdvised}; got != c.want {
				t.Errorf("%s: got %t from %s, want %t", name, got, from, c.want)
			}
		}
	}
}
