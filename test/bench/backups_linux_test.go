package bench

import (
	"fmt"
	"path/filepath"
	"testing"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/test/e2e"
	"github.com/etcdmember/kubectl-etcdmember/test/production"
)

// BenchmarkRehearsal measures a whole rehearsal of a snapshot file with PRODUCTION_MIB.
func BenchmarkRehearsal(b *testing.B) {
	c := production.Start(b, production.Options{MiB: int(e2e.EnvNumber(b, "PRODUCTION_MIB", 1024))})
	file := filepath.Join(b.TempDir(), "main.db")
	c.Run(b, "snapshot", "main", "--to", file).MustSucceed(b)
	for b.Loop() {
		begun := time.Now()
		c.Run(b, "backup", "verify", "main", "--rehearse", "--from", file).MustSucceed(b)
		fmt.Printf("figures: the rehearsal took %.1fs\n", time.Since(begun).Seconds())
	}
}

// BenchmarkReturnLatency compares the 99th percentile of writes while a return builds its volumes with that before the return. The limits are
// those of BenchmarkCopyLatency.
func BenchmarkReturnLatency(b *testing.B) {
	c := production.Start(b, production.Options{
		MiB: 1024, DiskBytesPerSecond: int64(e2e.EnvNumber(b, "PRODUCTION_DISK_MBPS", 85)) * 1e6, LimitPerNode: true,
	})
	file := filepath.Join(b.TempDir(), "main.db")
	c.Run(b, "snapshot", "main", "--to", file).MustSucceed(b)
	measureLatencyDuring(b, c, "restore", "main", "--from", "file="+file, "--allow-downtime", "--allow-data-loss", "--yes")
}
