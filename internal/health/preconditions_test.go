package health

import (
	"strings"
	"testing"

	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// TestAdvicePassesGates: a task is advised only in a form that its gates accept.
func TestAdvicePassesGates(t *testing.T) {
	for name, c := range map[string]struct {
		change        func(*model.Member)
		roll, replace string
	}{
		"no obstacle":      {func(*model.Member) {}, "etcdmember roll-pods", "etcdmember replace"},
		"data on no claim": {func(m *model.Member) { m.Unclaimed = true }, "A task cannot do that", "The replace command cannot be used"},
		"a removing hook":  {func(m *model.Member) { m.PodState.Value.Etcd.LeavesOnStop = true }, "remove the preStop hook", "The replace command cannot be used"},
		"a lost node":      {func(m *model.Member) { m.Node = by(model.SourceNode, model.Node{Ready: "Unknown"}) }, "etcdmember roll-pods", "--fenced"},
	} {
		cluster := byPods(3, onNodes, at(0, c.change))
		adv := advisorFor(cluster, Options{})
		if got := adv.Tasks.Roll("roll-pods", "").String(); !strings.Contains(got, c.roll) {
			t.Errorf("%s: got %q, want %q", name, got, c.roll)
		}
		if got := adv.Replacement.Replace(cluster.Members[0]).String(); !strings.Contains(got, c.replace) {
			t.Errorf("%s: got %q, want %q", name, got, c.replace)
		}
	}
}
