//go:build soak

package cluster

import (
	"path/filepath"
	"testing"

	"github.com/etcdmember/kubectl-etcdmember/test/e2e"
	"github.com/etcdmember/kubectl-etcdmember/test/shapes"
)

// TestJourneyPastOwnArchives leaves the archives of a roll, a replace and two restores behind. None of these archives needs consent, until the
// members have started empty.
func TestJourneyPastOwnArchives(t *testing.T) {
	t.Parallel()
	j := beginJourney(t, shapes.Start(t, shapes.Options{Kind: shapes.Plain}))
	pods, file := j.Pods(), filepath.Join(t.TempDir(), "nightly.db")
	restore := "restore " + j.Ref + " --yes --timeout=10m"
	restoreSurvivor := func(key string) {
		j.Hibernate(t)
		j.kubectl("delete", "pvc", j.Claims(pods[1])[0], j.Claims(pods[2])[0])
		j.run(restore, 0, "the cluster is restored")
		j.Wake(t)
		j.wantKey(key)
	}
	j.put("first")
	j.run("roll-volumes "+j.Ref+" --renew --soak=1s"+taskFlags, 0)
	j.run("replace "+j.Ref+" "+pods[1]+" --soak=1s"+taskFlags, 0)
	restoreSurvivor("first")

	j.run("snapshot "+j.Ref+" --to "+file+" "+e2e.Patiently, 0)
	j.put("given up")
	j.Hibernate(t)
	j.run(restore+" --allow-data-loss --from "+file, 0)
	j.Wake(t)

	j.put("last", pods[0])
	j.Hibernate(t)
	j.run(restore, 0, "nothing was restored, and nothing is lost")
	j.Wake(t)
	restoreSurvivor("last")

	j.Hibernate(t)
	j.kubectl("delete", "pvc", "--all")
	j.Wake(t)
	j.put("stray")
	j.Hibernate(t)
	j.run(restore, 3, "NewerData", "--from archive=")
}
