package rescuecmd

import (
	"strings"
	"testing"
)

func TestRescuePrintsUnknownLossesBesideKnownOnes(t *testing.T) {
	report := &DataReport{Recovery: &Recovery{Losses: []string{"A known loss."}, Unchecked: []string{"A possible loss."}}}
	var out strings.Builder
	report.WritePlan(&out)
	if want := "Lost:    A known loss.\nUnknown: A possible loss.\n"; !strings.HasSuffix(out.String(), want) {
		t.Errorf("got %q, want it to end with %q", out.String(), want)
	}
}
