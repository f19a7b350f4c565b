package restore

import (
	"testing"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

func TestPhase(t *testing.T) {
	const aborted = v1alpha1.DesiredAborted
	for name, c := range map[string]struct {
		view View
		want Phase
	}{
		"a new task":                            {View{}, Preparing},
		"the stop is recorded":                  {View{StoppedReplicas: 3}, Rebuilding},
		"the volumes are recorded":              {View{StoppedReplicas: 3, VolumesRecorded: true}, Placing},
		"the start is recorded":                 {View{StoppedReplicas: 3, VolumesRecorded: true, Started: true}, Verifying},
		"a start without a stop":                {View{Started: true}, Restarting},
		"only the backup is checked":            {View{Request: v1alpha1.Restore{VerifyOnly: new(true)}}, CheckingBackup},
		"aborted before the point of no return": {View{Desired: aborted, StoppedReplicas: 3}, Aborting},
		"aborted after the point of no return":  {View{Desired: aborted, StoppedReplicas: 3, VolumesRecorded: true}, Placing},
		"aborted after a refusal":               {View{Desired: aborted, Refused: &v1alpha1.RestoreRefusal{}}, Failing},
	} {
		if got := c.view.Phase(); got != c.want {
			t.Errorf("%s: got phase %s, want %s", name, got, c.want)
		}
	}
}
