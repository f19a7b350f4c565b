package cluster

import (
	"regexp"
	"strings"
	"testing"

	"github.com/etcdmember/kubectl-etcdmember/test/shapes"
	"github.com/etcdmember/kubectl-etcdmember/test/tier"
)

// stop scales the cluster to zero, and waits until the pods are gone.
func (j *journey) stop() {
	j.t.Helper()
	j.kubectl("scale", j.Ref, "--replicas=0")
	for _, pod := range j.Pods() {
		j.kubectl("wait", "pod", pod, "--for=delete", "--timeout=2m")
	}
}

// turnScriptOff runs the commands that a refusal prints, and checks that they restart no member.
func (j *journey) turnScriptOff(refusal string) {
	j.t.Helper()
	found := regexp.MustCompile(`restarts no member: (kubectl .*?=no)`).FindStringSubmatch(refusal)
	if found == nil {
		j.t.Fatal("the output has no command that turns the script off")
	}
	const pods = "jsonpath={.items[?(@.metadata.ownerReferences[0].kind==\"StatefulSet\")].metadata['uid','deletionTimestamp']}"
	before := j.kubectl("get", "pods", "-o", pods)
	for command := range strings.SplitSeq(found[1], " && ") {
		j.kubectl(strings.Fields(strings.ReplaceAll(command, "'", ""))[1:]...)
	}
	j.kubectl("wait", j.Ref, "--for=jsonpath={.status.observedGeneration}="+j.kubectl("get", j.Ref, "-o", "jsonpath={.metadata.generation}"))
	if after := j.kubectl("get", "pods", "-o", pods); after != before {
		j.t.Errorf("the pods have changed from %s to %s", before, after)
	}
}

// TestJourneyPastErasingScript stops a chart whose members would load an old snapshot, and follows the refusal of the restore.
func TestJourneyPastErasingScript(t *testing.T) {
	tier.In(t, tier.Lab, tier.SoakShapes)
	t.Parallel()
	j := beginJourney(t, shapes.Start(t, shapes.Options{Kind: shapes.Chart, DisasterRecovery: true}))
	writes := startLedger(t, j.Cluster)
	writes.grown(t)
	j.TakePeriodicSnapshot(t)
	writes.grown(t)
	j.stop()
	held := writes.acknowledged()

	j.run("doctor "+j.Ref, 0, "StartErasesData", "do not start or restart any member yet")
	restore := "restore " + j.Ref + " --yes --timeout=10m"
	j.turnScriptOff(j.run(restore, 3, "StartErasesData", "Do not scale the cluster up"))
	j.run(restore, 0, "No copy of the data exists", "Data loss: none", "equal on all members")
	j.WaitRestored(t)
	wantKeys(t, j.Cluster, held)
}
