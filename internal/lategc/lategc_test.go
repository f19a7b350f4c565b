package lategc

import (
	"os"
	"runtime"
	"runtime/debug"
	"runtime/metrics"
	"testing"
	"time"
)

// TestOnlyFirst: a command that needs much memory does not get five times as much.
func TestOnlyFirst(t *testing.T) {
	if os.Getenv("GOGC") != "" { // init has done nothing
		debug.SetGCPercent(100)
		delay()
	}
	percent := func() uint64 {
		sample := []metrics.Sample{{Name: "/gc/gogc:percent"}}
		metrics.Read(sample)
		return sample[0].Value.Uint64()
	}
	if got := percent(); got != 400 {
		t.Errorf("GOGC is %d before the first collection", got)
	}
	runtime.GC()
	for start := time.Now(); percent() != 100; time.Sleep(time.Millisecond) {
		if time.Since(start) > time.Minute {
			t.Fatalf("GOGC is still %d", percent())
		}
	}
}
