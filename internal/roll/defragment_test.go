package roll_test

import (
	"strings"
	"testing"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/roll/plan"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/view"
)

func TestColdCacheNote(t *testing.T) {
	const gib = 1 << 30
	for name, c := range map[string]struct {
		inUse, memoryLimit int64
		patience           time.Duration
		want               string
	}{
		"a small database":         {inUse: 100 << 20, patience: time.Second},
		"no probe":                 {inUse: 2 * gib, want: "blocked for up to 2m"},
		"a patient probe":          {inUse: 2 * gib, patience: 3 * time.Minute, want: "blocked for up to 2m"},
		"the probe of kubeadm":     {inUse: 2 * gib, patience: 95 * time.Second, want: "after 1m35s, so raise its failureThreshold first on such nodes"},
		"the estimate is cold too": {inUse: 2 * gib, memoryLimit: gib},
	} {
		v := view.View{Task: view.Task{Type: view.Defragment}, Members: []view.Member{{Task: true, DBInUse: c.inUse, MemoryLimit: c.memoryLimit}}}
		v.Workload.LivenessPatience = c.patience
		if got := strings.Join(plan.Notes(v), "\n"); !strings.HasSuffix(got, c.want) || (got == "") != (c.want == "") {
			t.Errorf("%s: got the notes %q, want the ending %q", name, got, c.want)
		}
	}
}
