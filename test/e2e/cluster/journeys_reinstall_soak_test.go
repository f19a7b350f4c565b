//go:build soak

package cluster

import (
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/test/e2e"
	"github.com/etcdmember/kubectl-etcdmember/test/shapes"
)

// TestJourneyPastOlderArchive chooses the archive of an earlier roll, although retained volumes are newer. The StatefulSet has no PVCs at all.
func TestJourneyPastOlderArchive(t *testing.T) {
	t.Parallel()
	j := beginJourney(t, shapes.Start(t, shapes.Options{Kind: shapes.Plain}))
	first := j.Pods()[0]
	j.put("old")
	older := j.kubectl("get", "pvc", j.Claims(first)[0], "-o", "jsonpath={.spec.volumeName}")
	j.run("roll-volumes "+j.Ref+" "+first+" --renew --soak=1s"+taskFlags, 0)
	j.put("new")
	j.loseClaims()

	refusal := j.run("restore "+j.Ref+" --from archive="+older+" --yes --timeout=10m", 3, "is newer than archive "+older)
	j.run(j.advised(refusal, "restore")+" --yes --timeout=10m", 0, "the cluster is restored")
	j.Wake(t)
	j.wantKey("new")
}

// TestJourneyOtherCertificate restores a snapshot into a cluster whose pods do not mount root's certificate, and whose annotation is gone.
func TestJourneyOtherCertificate(t *testing.T) {
	t.Parallel()
	j := &journey{Cluster: shapes.Start(t, shapes.Options{Kind: shapes.TLS}), t: t}
	root, file := j.Secrets[1], filepath.Join(t.TempDir(), "old.db")
	j.Secrets = j.Secrets[:1] // The controller may not read root's certificate yet.
	j.StartController(t)
	j.put("kept")
	j.kubectl("annotate", j.Ref, v1alpha1.AnnotationClientTLSSecret+"="+root+"/tls.crt,tls.key")
	j.run("snapshot "+j.Ref+" --to "+file+" "+e2e.Patiently, 0)
	j.kubectl("annotate", j.Ref, v1alpha1.AnnotationClientTLSSecret+"-")
	j.Hibernate(t)

	ended := make(chan e2e.Result, 1)
	go func() {
		ended <- j.Plugin(t, "restore", j.Ref, "--from", file, "--allow-data-loss", "--yes", "--timeout=10m")
	}()
	message := func(text string) string {
		j.awaitTask(".status.message", text)
		return j.kubectl("get", "etcdmembertasks", "-o", "jsonpath={.items[0].status.message}")
	}
	follow := func(out, pattern string) {
		command := regexp.MustCompile(`kubectl (` + pattern + `)`).FindStringSubmatch(out)
		if command == nil {
			t.Fatalf("no command matches %s in: %s", pattern, out)
		}
		j.Lab.Kubectl(t, strings.Fields(command[1])...)
	}
	doctor := j.advised(message("Name a client certificate"), "doctor")
	time.Sleep(3 * time.Second) // The command polls the task.
	follow(j.run(doctor+" "+e2e.Patiently, 1, "To compare the keys, name the certificate"), `annotate sts .*? --field-manager=\w+`)
	grant := message("lacks permission to get Secret " + root)
	follow(grant, `create role [^']*`)
	follow(grant, `create rolebinding [^']*`)
	if r := <-ended; r.Code != 0 || !strings.Contains(r.Stderr, "Name a client certificate") {
		t.Errorf("the restore ends with exit code %d, or does not print the fix", r.Code)
	}
	j.Wake(t)
	j.wantKey("kept")
}

// TestJourneyPastEmptyCluster leaves out two members that have started an empty cluster under the old IDs.
func TestJourneyPastEmptyCluster(t *testing.T) {
	t.Parallel()
	j := beginJourney(t, shapes.Start(t, shapes.Options{Kind: shapes.Plain}))
	pods := j.Pods()
	for range 20 {
		j.put("kept")
	}
	j.Hibernate(t)
	j.kubectl("delete", "pvc", j.Claims(pods[1])[0], j.Claims(pods[2])[0])
	j.kubectl("patch", j.Ref, "-p", `{"spec":{"replicas":2,"ordinals":{"start":1}}}`) // The first member stays down.
	j.kubectl("wait", j.Ref, "--for=jsonpath={.status.readyReplicas}=2", "--timeout=3m")
	for range 5 {
		j.put("left out", pods[1])
	}
	j.kubectl("patch", j.Ref, "-p", `{"spec":{"replicas":0}}`)
	j.kubectl("wait", "pod", pods[1], pods[2], "--for=delete", "--timeout=2m")
	j.kubectl("patch", j.Ref, "-p", `{"spec":{"ordinals":{"start":0}}}`)
	j.run("restore "+j.Ref+" --from member="+pods[0]+" --allow-data-loss --yes --timeout=10m", 0, "Data loss: at least 5 writes", "Data loss: at least 5 writes. Source")
	j.Wake(t)
	j.wantKey("kept")
}

// TestJourneyToReplacedArchive loses all PVCs after a replace. The archive of that replace has writes that the user's snapshot lacks.
func TestJourneyToReplacedArchive(t *testing.T) {
	t.Parallel()
	j := beginJourney(t, shapes.Start(t, shapes.Options{Kind: shapes.Plain}))
	file := filepath.Join(t.TempDir(), "nightly.db")
	j.put("old")
	j.run("snapshot "+j.Ref+" --to "+file+" "+e2e.Patiently, 0)
	j.put("new")
	j.run("replace "+j.Ref+" "+j.Pods()[1]+" --soak=1s"+taskFlags, 0)
	j.Hibernate(t)
	j.kubectl("delete", "pvc", "--all")

	refusal := j.run("restore "+j.Ref+" --from "+file+" --yes --timeout=10m", 3, "a snapshot that is not listed may be newer")
	_, choices, _ := strings.Cut(refusal, "Choose the data")
	j.run(j.advised(choices, "restore")+" --yes --timeout=10m", 0, "the cluster is restored", "Put replicas: 3 into your manifest")
	j.Wake(t)
	j.wantKey("new")
}
