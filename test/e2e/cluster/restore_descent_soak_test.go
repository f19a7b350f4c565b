//go:build soak

package cluster

import (
	"fmt"
	"path/filepath"
	"testing"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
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

// TestJourneyPastEarlierTenant finds retained volumes that are older than their namespace. Only a user with the verb anyClaim may read them.
func TestJourneyPastEarlierTenant(t *testing.T) {
	t.Parallel()
	j := beginJourney(t, shapes.Start(t, shapes.Options{Kind: shapes.Plain}))
	j.put("secret")
	j.run("roll-volumes "+j.Ref+" "+j.Pods()[1]+" --renew --soak=1s"+taskFlags, 0)
	volumes := j.loseClaims()
	for i, volume := range volumes {
		record := fmt.Sprintf(`{"cluster":{"kind":"StatefulSet","name":%q},"member":%q,"time":"2020-01-01T00:00:00Z"}`, j.Name, j.Pods()[i])
		j.kubectl("annotate", "pv", volume, v1alpha1.AnnotationArchive+"="+record)
	}
	j.Wake(t)
	j.Hibernate(t)
	tenant := newAccount(t, j.Lab, j.Namespace, "tenant")
	tenant.bind("view", "etcdmember-admin", "etcdmember-restorer-restricted")
	restore := "restore " + j.Ref + " --yes --timeout=10m"
	tenant.run(restore).Contains(t, 3, "NewerData", "not read")
	tenant.run(restore+" --allow-data-loss --from archive="+volumes[0]).Contains(t, 3, "is older than namespace", "anyClaim")

	j.run(j.advised(j.run(restore, 3, "is newer than the data of"), "restore")+" --yes --timeout=10m", 0, "the cluster is restored")
	j.Wake(t)
	j.wantKey("secret")
}
