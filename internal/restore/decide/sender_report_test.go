package decide

import (
	"testing"

	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/decision"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/step"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// TestReadySenderWithoutReport imitates a proxy that makes the sender's pod ready before the data is built.
func TestReadySenderWithoutReport(t *testing.T) {
	for _, source := range []v1alpha1.RestoreSource{v1alpha1.RestoreFromSurvivor, v1alpha1.RestoreFromClaim, v1alpha1.RestoreFromFile} {
		w := oneSurvivor()
		w.Request.Source, w.Request.AllowDataLoss = source, new(true)
		w.failing = map[step.Name]restore.Worker{restore.RebuildSource: {Exists: true, Ready: true, Address: "192.0.2.1"}}
		steps, d := w.run(t)
		if d.Kind != decision.KindWait || w.VolumesRecorded {
			t.Errorf("%s: got the steps %q, and then %q", source, steps, d.Message)
		}
		if source != v1alpha1.RestoreFromSurvivor && w.HasStoppedMembers() {
			t.Errorf("%s: the members were stopped before the source was read", source)
		}
	}
}
