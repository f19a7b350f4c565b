package plan

import (
	"strings"
	"testing"

	"github.com/etcdmember/kubectl-etcdmember/internal/roll/state"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/view"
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
