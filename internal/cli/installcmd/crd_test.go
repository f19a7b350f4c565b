package installcmd

import (
	"bytes"
	"strings"
	"testing"
	"time"

	"github.com/spf13/cobra"
)

// TestCRDWaitFlags: --timeout=0 sets no limit as everywhere, except in the spelling that earlier releases had for not waiting.
func TestCRDWaitFlags(t *testing.T) {
	for args, want := range map[string]struct{ waits, warns bool }{
		"": {true, false}, "--wait=false": {false, false}, "--wait --timeout=0": {true, false}, "--timeout=0": {false, true},
	} {
		var stderr bytes.Buffer
		cmd, waits, timeout := &cobra.Command{Run: func(*cobra.Command, []string) {}}, false, time.Duration(0)
		addCRDWaitFlags(cmd, &waits, &timeout, time.Minute, "")
		cmd.SetErr(&stderr)
		cmd.SetArgs(append([]string{}, strings.Fields(args)...))
		if err := cmd.Execute(); err != nil || waits != want.waits || strings.Contains(stderr.String(), "deprecated") != want.warns {
			t.Errorf("%q: waits %t, %v, %s", args, waits, err, &stderr)
		}
	}
}
