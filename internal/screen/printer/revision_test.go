package printer

import (
	"testing"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/health"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// TestRevisionShowsItsAge checks a member whose Lease was renewed 7 seconds ago.
func TestRevisionShowsItsAge(t *testing.T) {
	now := time.Date(2026, 12, 1, 6, 0, 0, 0, time.UTC)
	renewed := now.Add(-7 * time.Second)
	for age, want := range map[time.Duration]string{15 * time.Second: "6", 70 * time.Second: "6(70s)"} {
		m := model.Member{Revision: model.Known(int64(6), model.SourceObserver, now.Add(-age)), Lease: model.Known(renewed, model.SourceMemberLease, renewed)}
		if got := revision(health.MemberReport{Member: m}, now); got != want {
			t.Errorf("a revision from %s ago is shown as %s, want %s", age, got, want)
		}
	}
}
