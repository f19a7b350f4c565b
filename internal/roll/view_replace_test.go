package roll_test

import (
	"slices"
	"testing"

	"github.com/etcdmember/kubectl-etcdmember/internal/roll/builder"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/view"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// TestLookReplace: what only a task that replaces a member looks at.
func TestLookReplace(t *testing.T) {
	on := func(o *observed, node string, nodes map[string]model.Node) {
		o.c.Members[2].PodState.Value.Node = node
		o.w.Nodes = told(nodes)
	}
	lostClaim := func(o *observed) { o.c.Members[2].Claim, o.c.Members[2].NoClaim = model.Fact[model.Claim]{}, true }
	for name, tc := range map[string]struct {
		change func(*observed)
		is     func(v view.View, m *view.Member) bool
	}{
		"a node that works":           {func(o *observed) { on(o, "n", map[string]model.Node{"n": {Ready: "True"}}) }, func(_ view.View, m *view.Member) bool { return m.Pod.Node == "n" && !m.Pod.Lost && !m.Pod.Fenced }},
		"a node that does not report": {func(o *observed) { on(o, "n", map[string]model.Node{"n": {Ready: "Unknown"}}) }, func(_ view.View, m *view.Member) bool { return m.Pod.Lost && !m.Pod.Fenced }},
		"a node out of service":       {func(o *observed) { on(o, "n", map[string]model.Node{"n": {Ready: "Unknown", OutOfService: true}}) }, func(_ view.View, m *view.Member) bool { return m.Pod.Lost && m.Pod.Fenced }},
		"a node that is gone":         {func(o *observed) { on(o, "n", map[string]model.Node{}) }, func(_ view.View, m *view.Member) bool { return m.Pod.Lost && m.Pod.Fenced }},
		"nodes can't be read":         {func(o *observed) { o.c.Members[2].PodState.Value.Node = "n" }, func(_ view.View, m *view.Member) bool { return !m.Pod.Lost }},
		"no node yet":                 {func(o *observed) { on(o, "", map[string]model.Node{}) }, func(_ view.View, m *view.Member) bool { return !m.Pod.Lost }},
		"a person says so":            {func(o *observed) { o.t.Spec.Config.Replace.Fenced = new(true) }, func(v view.View, _ *view.Member) bool { return v.Task.Fenced }},
		"the node of another member is not read": {func(o *observed) {
			on(o, "n", map[string]model.Node{"n": {Ready: "True"}})
			o.c.Members[0].PodState.Value.Node = "other"
		}, func(v view.View, _ *view.Member) bool { return !v.Members[0].Pod.Lost && !v.Members[0].Pod.Fenced }},
		"its claim is missing": {lostClaim, func(_ view.View, m *view.Member) bool {
			return len(m.Claims) == 0 && slices.Equal(m.Missing, []string{"data-main-2"})
		}},
		"its claim is there":                  {func(*observed) {}, func(_ view.View, m *view.Member) bool { return len(m.Missing) == 0 && m.Claims[0].Right }},
		"it serves, so the storage is tested": {func(*observed) {}, func(v view.View, _ *view.Member) bool { return !v.Task.Proved }},
		"it does not serve":                   {func(o *observed) { o.silent(2, model.Live{Err: "x"}) }, func(v view.View, _ *view.Member) bool { return v.Task.Proved }},
		"its class is gone":                   {func(o *observed) { o.c.Members[2].Claim.Value.StorageClass = "gone" }, func(v view.View, _ *view.Member) bool { return v.Storage.ClassMissing == "gone" }},
		"no volume is left":                   {func(o *observed) { static(o, 1) }, func(v view.View, _ *view.Member) bool { return v.Storage.NoVolume != "" }},
		"an old backup is no reason to wait":  {func(o *observed) { backup(o, now.AddDate(-1, 0, 0)) }, func(v view.View, _ *view.Member) bool { return v.Storage.NoBackup == "" }},
		"its alarm":                           {func(o *observed) { alarm(o, id(2)) }, func(_ view.View, m *view.Member) bool { return m.Corrupt }},
		"the alarm of what it was": {func(o *observed) {
			alarm(o, "old")
			o.t.Status.Members = []v1alpha1.TaskMemberStatus{{Name: "main-2", OldID: "old"}}
		}, func(_ view.View, m *view.Member) bool { return m.Corrupt }},
		"the alarm of another": {func(o *observed) { alarm(o, id(1)) }, func(_ view.View, m *view.Member) bool { return !m.Corrupt }},
		"nobody's alarm":       {func(o *observed) { alarm(o, "") }, func(_ view.View, m *view.Member) bool { return !m.Corrupt }},
		"a roll that waits for it": {func(o *observed) {
			o.c.Set.Value.UpdateStrategy, o.c.Set.Value.UpdateRevision = "RollingUpdate", "r2"
		}, func(v view.View, _ *view.Member) bool { return v.Operation == "" }},
	} {
		o := observe(v1alpha1.TaskConfig{Replace: &v1alpha1.Replace{}})
		o.t.Spec.Members = o.t.Spec.Members[2:]
		tc.change(o)
		v := builder.NewView(o.c, o.w, o.t, now)
		if !tc.is(v, &v.Members[2]) {
			t.Errorf("%s: %+v of %+v", name, v.Members[2], v.Storage)
		}
	}
}
