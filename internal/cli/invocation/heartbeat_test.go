package invocation

import (
	"bytes"
	"testing"
	"testing/synctest"
	"time"
)

func TestReportActivity(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var out bytes.Buffer
		f := &Factory{ErrOut: &out}
		stop := f.ReportActivity("saving the snapshot of main-0")
		time.Sleep(40 * time.Second)
		stop()
		time.Sleep(time.Minute)
		if want := "[15s] still saving the snapshot of main-0\n[30s] still saving the snapshot of main-0\n"; out.String() != want {
			t.Errorf("got %q, want %q", &out, want)
		}
	})
}
