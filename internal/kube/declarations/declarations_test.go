package declarations

import (
	"testing"

	"github.com/google/go-cmp/cmp"
	"github.com/google/go-cmp/cmp/cmpopts"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// TestSecondPass observes a StatefulSet in one pass of a task, and an object in the next pass.
func TestSecondPass(t *testing.T) {
	type annotations = map[string]string
	const ca, claims, paused = v1alpha1.AnnotationCASecret, v1alpha1.AnnotationClaims, v1alpha1.AnnotationOwnerPaused
	set := Object{Kind: v1alpha1.ClusterKindStatefulSet, Namespace: "ns", Name: "main"}
	for name, c := range map[string]struct {
		config              v1alpha1.TaskConfig
		object              Object
		first, second, want annotations
	}{
		"removed":                  {object: set, first: annotations{ca: "a", claims: "{}"}, second: annotations{"x": "y"}, want: annotations{ca: "a", claims: "{}", "x": "y"}},
		"corrected":                {object: set, first: annotations{ca: "a"}, second: annotations{ca: "b"}, want: annotations{ca: "b"}},
		"withdrawn":                {object: set, first: annotations{ca: "a"}, second: annotations{ca: ""}, want: annotations{ca: ""}},
		"the owner was resumed":    {object: set, first: annotations{paused: "uid"}},
		"the task owns the claims": {object: set, config: v1alpha1.TaskConfig{RollVolumes: &v1alpha1.RollVolumes{}}, first: annotations{claims: "{}"}},
		"another StatefulSet":      {object: Object{Kind: set.Kind, Namespace: "ns", Name: "other"}, first: annotations{ca: "a"}},
		"the Etcd of that name":    {object: Object{Kind: v1alpha1.ClusterKindEtcd, Namespace: "ns", Name: "main"}, first: annotations{ca: "a"}},
	} {
		task := &v1alpha1.EtcdMemberTask{}
		task.Namespace, task.Spec.ClusterRef.Name, task.Spec.Config = "ns", "main", c.config
		ctx := NewContext(t.Context(), task)
		Observe(ctx, set, c.first)
		task.Status.Declarations = Current(ctx)
		got := Observe(NewContext(t.Context(), task), c.object, c.second)
		if diff := cmp.Diff(c.want, got, cmpopts.EquateEmpty()); diff != "" {
			t.Errorf("%s (-want +got):\n%s", name, diff)
		}
	}
}
