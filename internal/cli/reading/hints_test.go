package reading

import (
	"bytes"
	"strings"
	"testing"

	"github.com/etcdmember/kubectl-etcdmember/internal/cli/invocation"
	"github.com/etcdmember/kubectl-etcdmember/internal/health"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/tally"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/verdict"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

func TestUnverifiedHealthGetsNote(t *testing.T) {
	for _, verdict := range []verdict.Verdict{verdict.Healthy, verdict.Degraded} {
		var hint bytes.Buffer
		o := NewReader(invocation.NewFactory())
		o.ErrOut = &hint
		var m health.MemberReport
		m.Health, m.Basis = tally.Healthy, model.SourcePod
		o.NoteUnverified([]health.Report{{Verdict: verdict, Members: []health.MemberReport{m}}})
		if want := "note: Health is derived from pods and Leases"; !strings.HasPrefix(hint.String(), want) {
			t.Errorf("%s: got %q, want prefix %q", verdict, hint.String(), want)
		}
	}
}
