package cli

import (
	"bytes"
	"io"
	"strings"
	"testing"

	"github.com/etcdmember/kubectl-etcdmember/internal/health"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/state"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/verdict"
	"github.com/etcdmember/kubectl-etcdmember/internal/screen/printer"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

func TestUnverifiedHealthGetsNote(t *testing.T) {
	for _, verdict := range []verdict.Verdict{verdict.Healthy, verdict.Degraded} {
		var hint bytes.Buffer
		o := newReadOptions(NewFactory())
		o.ErrOut = &hint
		var m health.MemberReport
		m.Health, m.Basis = state.Healthy, model.SourcePod
		o.noteUnverified([]health.Report{{Verdict: verdict, Members: []health.MemberReport{m}}})
		if want := "note: Health is derived from pods and Leases"; !strings.HasPrefix(hint.String(), want) {
			t.Errorf("%s: got %q, want prefix %q", verdict, hint.String(), want)
		}
	}
}

func TestCompactDatabaseGetsNoHint(t *testing.T) {
	for size, wantHint := range map[int64]bool{1500: false, 5000: true} {
		var hint bytes.Buffer
		o := statusOptions{readOptions: newReadOptions(NewFactory())}
		o.Out, o.ErrOut = io.Discard, &hint
		err := o.printUsage(&model.Usage{Keys: 1, Bytes: 1000, DBSize: size}, nil, func(*printer.KeyUsage) {})
		if err != nil || (hint.Len() > 0) != wantHint {
			t.Errorf("%d bytes: got %q and error %v, want a hint: %t", size, hint.String(), err, wantHint)
		}
	}
}
