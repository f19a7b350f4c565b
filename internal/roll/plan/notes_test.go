package plan

import (
	"strings"
	"testing"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/roll/state"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/view"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

func TestNoteShrinking(t *testing.T) {
	for mebibytes, want := range map[int64]string{160: "Use at least 427Mi", 427: "PVC data-main-0 requests 1Gi now", 1024: ""} {
		v := &view.View{Members: []view.Member{{Task: true, Claims: []view.Claim{{Name: "data-main-0", Size: 1 << 30}}}}}
		v.Storage.Requested.Size = mebibytes << 20
		if got := noteShrinking(&state.State{View: v}); !strings.HasSuffix(got, want) || (got == "") != (want == "") {
			t.Errorf("%dMi: got %q, want %q", mebibytes, got, want)
		}
	}
}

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
		if got := strings.Join(Notes(v), "\n"); !strings.HasSuffix(got, c.want) || (got == "") != (c.want == "") {
			t.Errorf("%s: got the notes %q, want the ending %q", name, got, c.want)
		}
	}
}

func TestCrowdedNodeNote(t *testing.T) {
	for _, c := range []struct {
		wanted, neighbours int
		warns              bool
	}{{1, 0, false}, {3, 0, false}, {3, 1, true}, {5, 1, false}, {5, 2, true}} {
		v := view.View{Wanted: c.wanted, Members: []view.Member{{Name: "m-2", Restart: model.Restart{Neighbours: c.neighbours}}}}
		if notes := strings.Join(Notes(v), "\n"); strings.Contains(notes, "m-2 has to leave its node") != c.warns {
			t.Errorf("%+v: got notes %q", c, notes)
		}
	}
}

// TestNotesNameTheMethod: the command of a plan names the method only if that is a copy.
func TestNotesNameTheMethod(t *testing.T) {
	notesFor := func(storage view.Storage, matches bool) []string {
		members := []view.Member{{Task: true, Claims: []view.Claim{{UID: "claim-0", Right: matches}}}}
		return Notes(view.View{Task: view.Task{Type: view.RollVolumes}, Storage: storage, Members: members})
	}
	if notes := notesFor(view.Storage{Expand: true}, true); len(notes) != 0 {
		t.Errorf("the notes are %q, although no volume changes", notes)
	}
	for want, storage := range map[string]view.Storage{"the method is rejoin": {}, "enlarged in place": {Expand: true}} {
		notes := notesFor(storage, false)
		if len(notes) != 1 || !strings.Contains(notes[0], want) {
			t.Errorf("the notes are %q, want one with %q", notes, want)
		}
	}
}
