package helperpod

import (
	"errors"
	"strings"
	"testing"
	"testing/synctest"
	"time"
)

func TestLogRepeatsLastLine(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var out strings.Builder
		log, stop := NewLog(t.Context(), &out)
		time.Sleep(repeatInterval + time.Second)
		if err := errors.Join(log.Print(1), log.Print(2)); err != nil {
			t.Fatal(err)
		}
		time.Sleep(2 * repeatInterval)
		if stop(); out.String() != "1\n2\n2\n2\n" {
			t.Errorf("got %q, want the last line three times", out.String())
		}
	})
}
