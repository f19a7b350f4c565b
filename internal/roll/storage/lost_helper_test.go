package storage

import (
	"strings"
	"testing"

	"github.com/etcdmember/kubectl-etcdmember/internal/roll/decision"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/step"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/view"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

func TestStartHelper(t *testing.T) {
	evicted := func(attempts int) model.Copier {
		return model.Copier{UID: "pod", Stale: true, Lost: "Evicted", Attempts: attempts}
	}
	for name, c := range map[string]struct {
		copier    model.Copier
		committed bool
		want      step.Name
		ending    string
	}{
		"the first pod":                {model.Copier{}, false, step.PrepareVolumes, "prepare"},
		"a pod on the wrong node":      {model.Copier{UID: "pod", Stale: true, Attempts: 9}, false, step.PrepareVolumes, "prepare"},
		"an eviction":                  {evicted(step.MaxLosses - 1), false, step.PrepareVolumes, "was lost (Evicted)"},
		"a pod that has disappeared":   {model.Copier{Attempts: 1}, false, step.PrepareVolumes, "was lost (" + step.Deleted + ")"},
		"too many evictions":           {evicted(step.MaxLosses), false, step.AbandonCopy, "5 times without progress (Evicted)"},
		"after the point of no return": {evicted(step.MaxLosses), true, step.PrepareVolumes, "was lost (Evicted)"},
	} {
		m := &view.Member{Copy: model.Copy{Copier: c.copier}, Join: view.Join{Committed: c.committed}}
		d := StartHelper(m, decision.Act(step.Step{Name: step.PrepareVolumes}, "prepare"), LossOfCopier(m), decision.AbandonReplacement)
		if d.Step.Name != c.want || !strings.HasSuffix(d.Step.Message, c.ending) {
			t.Errorf("%s: got %s: %s", name, d.Step, d.Step.Message)
		}
	}
}
