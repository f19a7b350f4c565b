//go:build soak

package cluster

import (
	"context"
	"strings"
	"testing"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/test/e2e"
	"github.com/etcdmember/kubectl-etcdmember/test/shapes"
)

// TestJourneyMoveLeavesOnDelete aborts a move that a rolling update has made necessary, and finishes the move later. Helm must be able to apply its chart.
func TestJourneyMoveLeavesOnDelete(t *testing.T) {
	t.Parallel()
	j := beginJourney(t, shapes.Start(t, shapes.Options{Kind: shapes.Chart, Password: shapes.NoPassword}))
	writes, pods := j.Record(t), j.Pods()
	const strategy = "jsonpath={.spec.updateStrategy}"
	original := j.kubectl("get", "sts", j.Name, "-o", strategy)
	wantNoOwnership := func() {
		t.Helper()
		if owned := j.kubectl("get", "sts", j.Name, "-o", `jsonpath={.metadata.managedFields[?(@.manager=="`+v1alpha1.FieldManagerController+`")]}`); owned != "" {
			t.Errorf("the controller owns %s", owned)
		}
	}
	node := j.kubectl("get", "pod", pods[2], "-o", "jsonpath={.spec.nodeName}")
	j.kubectl("patch", "sts", j.Name, "-p", `{"spec":{"template":{"spec":{"affinity":{"nodeAffinity":{"requiredDuringSchedulingIgnoredDuringExecution":`+
		`{"nodeSelectorTerms":[{"matchExpressions":[{"key":"kubernetes.io/hostname","operator":"NotIn","values":["`+node+`"]}]}]}}}}}}}`)
	j.awaitDoctor("where the pod cannot run")

	const rejoin = " --method rejoin --renew"
	j.run("roll-volumes "+j.Ref+rejoin+" --soak=20s --wait=false --yes "+e2e.Patiently, 0)
	j.awaitTask(".status.members[*].votingSince", "Z")
	if out := j.run("rollout abort "+j.Ref+" --yes --timeout=5m", 0, "updateStrategy stays OnDelete"); strings.Contains(out, "no change to the manifest") {
		t.Error("the result says that the manifest needs no change")
	}
	wantNoOwnership()
	j.run("doctor "+j.Ref+" --live "+e2e.Patiently, 1, "UpdateStrategyLeft", "command for "+pods[0]+", "+pods[1])

	j.run("roll-volumes "+j.Ref+" "+pods[0]+" "+pods[1]+rejoin+" --soak=2s"+taskFlags, 0)
	if got := j.kubectl("get", "sts", j.Name, "-o", strategy); got != original {
		t.Errorf("the update strategy is %s, want %s", got, original)
	}
	wantNoOwnership()
	e2e.NoError(t, j.Reconcile(t, j.Storage))
	j.WaitReady(t)
	if out := j.run("doctor "+j.Ref+" --live "+e2e.Patiently, 0); strings.Contains(out, "OnDelete") {
		t.Error("doctor still mentions OnDelete")
	}
	writes.Check(t)
}

// TestJourneyTwoOfFiveLost replaces two members that have lost their volumes right after the cluster's creation, as in a drill.
func TestJourneyTwoOfFiveLost(t *testing.T) {
	t.Parallel()
	j := beginJourney(t, shapes.Start(t, shapes.Options{Kind: shapes.Plain, Members: 5}))
	writes, lost := startLedger(t, j.Cluster), j.Pods()[2:4]
	writes.grown(t)
	j.kubectl("delete", "pvc", j.Claims(lost[0])[0], j.Claims(lost[1])[0], "--wait=false")
	j.kubectl("delete", "pod", lost[0], lost[1])
	j.awaitDoctor("member data is lost")
	// The task would wait until it is certain that the other member does not come back. Such a plan exits with 1.
	e2e.WaitFor(t, 6*time.Minute, "the plan has no wait", func(context.Context) error {
		r := j.Plugin(t, "plan", "replace", j.Ref, lost[0], e2e.Patiently)
		if strings.Contains(r.Stdout+r.Stderr, "The task would wait here") {
			time.Sleep(10 * time.Second)
			return e2e.ErrNotYet
		}
		if r.Code != 0 {
			t.Fatal("the replacement is refused")
		}
		return nil
	})
	j.run("replace "+j.Ref+" "+lost[0]+" --soak=2s"+taskFlags, 0, "3 of 5 keep the quorum", "one more failure")
	j.run("replace "+j.Ref+" "+lost[1]+" --soak=2s"+taskFlags, 0, "4 of 5 keep the quorum")
	j.WaitReady(t)
	wantKeys(t, j.Cluster, writes.grown(t))
}
