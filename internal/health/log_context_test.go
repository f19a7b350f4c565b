package health

import (
	"strings"
	"testing"

	"github.com/etcdmember/kubectl-etcdmember/internal/health/finding"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

func TestLogLinesInContext(t *testing.T) {
	const (
		oddity = `{"level":"error","msg":"the plugin frobnicator is absent"}` + "\n"
		serves = `{"level":"info","msg":"ready to serve client requests"}` + "\n"
	)
	mounted := pod(0, func(p *model.Pod) { p.ClaimMounts = "/data /wal/" })
	for name, tc := range map[string]struct {
		cluster   model.Cluster
		want, not string
	}{
		"a path on the volume":           {byPods(3, mounted, endsWith(0, 1, "mkdir /data/etcd: permission denied")), "permission denied on the volume", "not on the data volume"},
		"a path on the second volume":    {byPods(3, mounted, endsWith(0, 1, "error: write /wal/0.tmp: no space left on device")), "the volume is full", "not on the data volume"},
		"a path beside the volume":       {byPods(3, mounted, endsWith(0, 1, "mkdir /data2/etcd: permission denied")), "/data2/etcd, which is not on the data volume", "chown"},
		"a read-only root":               {byPods(3, mounted, endsWith(0, 1, "open /tmp/x: read-only file system")), "/tmp/x, which is not on the data volume", "replace"},
		"the path is that of a script":   {byPods(3, mounted, endsWith(0, 1, "/run.sh: line 3: echo: write error: No space left on device")), "the volume is full", "not on the data volume"},
		"an unknown error":               {byPods(3, endsWith(0, 137, oddity)), "frobnicator", "ready to serve"},
		"etcd served after the error":    {byPods(3, endsWith(0, 137, oddity+serves)), "exit code 137", "frobnicator"},
		"a healthy member logs the same": {byPods(3, endsWith(0, 137, oddity), logging(1, false, oddity)), "exit code 137", "frobnicator"},
	} {
		if got := findingsOf(tc.cluster, finding.PodNotRunning); !strings.Contains(got, tc.want) || strings.Contains(got, tc.not) {
			t.Errorf("%s: got %q, want %q and not %q", name, got, tc.want, tc.not)
		}
	}
}
