//go:build soak

package cluster

import (
	"path/filepath"
	"regexp"
	"testing"

	"github.com/etcdmember/kubectl-etcdmember/test/e2e"
	"github.com/etcdmember/kubectl-etcdmember/test/shapes"
)

// TestPruneAfterRestore restores a snapshot over two empty volumes and one volume with data. Only the empty volumes are pruned.
func TestPruneAfterRestore(t *testing.T) {
	t.Parallel()
	s := &shapeRestores{Cluster: shapes.Start(t, shapes.Options{Kind: shapes.Plain}), file: filepath.Join(t.TempDir(), "snapshot.db")}
	s.StartController(t)
	s.Lab.LoadImages(t, "agent")
	held := startLedger(t, s.Cluster).grown(t)
	s.Plugin(t, "adopt", s.Ref).Contains(t, 0)
	s.Plugin(t, "snapshot", s.Ref, "--to", s.file, e2e.Patiently).Contains(t, 0)
	s.Hibernate(t)
	pods := s.Pods()
	s.Erase(t, pods[0])
	s.Erase(t, pods[1])
	s.restore(t, "--from", "file="+s.file, "--allow-data-loss")
	s.Wake(t)
	wantKeys(t, s.Cluster, held)
	credentialsRun{s.Cluster}.wantStatus(t, "Healthy", "3 of 3 voters healthy")

	wide := s.Plugin(t, "archive", "list", "-o", "wide").Stdout
	for pod, reason := range map[string]string{pods[0]: "<none>", pods[1]: "<none>", pods[2]: "this volume may have writes that were not restored"} {
		if !regexp.MustCompile(`(?m) ` + pod + ` .* ` + reason + `$`).MatchString(wide) {
			t.Errorf("the archive of %s is not listed with the reason %q", pod, reason)
		}
	}
	s.Plugin(t, "archive", "prune", s.Ref, "--older-than=0", "--yes").Contains(t, 0, "freed 2 archives", "keeps 1 archive")
	s.Plugin(t, "archive", "delete", s.Ref, "--older-than=0", "--yes").Contains(t, 0, "freed 0 archives", pods[2]+": this volume may have writes")
}
