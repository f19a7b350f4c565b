//go:build soak

package cluster

import (
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/test/e2e"
	"github.com/etcdmember/kubectl-etcdmember/test/lab"
	"github.com/etcdmember/kubectl-etcdmember/test/tier"
)

// TestRestoreTerminatingClaims deletes PVCs while their pods run, and follows docs/findings/ClaimTerminating.md. No write may be lost.
func TestRestoreTerminatingClaims(t *testing.T) {
	tier.In(t, tier.SoakMatrix)
	t.Parallel()
	r := startRollingPlain(t, lab.Etcd37)
	r.lab.LoadImages(t, "agent")
	e2e.Step(t, "all members serve", func(t *testing.T) {
		w := r.write(t)
		w.WriteFor(t, 2*time.Second)
		r.lab.Kubectl(t, "delete", "pvc", "--all", "-n", r.namespace(), "--wait=false")
		r.plugin(t, "restore", "main", "--yes").Contains(t, 3, "Do not delete any pod", "explain ClaimTerminating")
		r.rebindTerminatingClaims(t, r.etcd.Leader(t))
		w.Stop()
		r.etcd.Scale(t, 3)
		r.etcd.WaitReady(t)
		r.finish(t, w)
	})
	e2e.Step(t, "only one member has data", func(t *testing.T) {
		id, w := r.identity(t), r.write(t)
		w.WriteFor(t, 2*time.Second)
		survivor := r.etcd.Leader(t)
		r.corrupt(t, lab.DBPath, r.followers(t)...)
		w.Stop()
		r.lab.Kubectl(t, "delete", "pvc", r.etcd.Claim(r.ordinal(survivor)), "-n", r.namespace(), "--wait=false")
		r.plugin(t, "restore", "main", "--yes").Contains(t, 3, "Rejected ("+v1alpha1.TaskReasonClaimTerminating)
		r.rebindTerminatingClaims(t, survivor)
		r.etcd.Replicas = 3
		r.restore(t, survivor, id)
		r.finish(t, w)
	})
}

var retainCommand = regexp.MustCompile(`kubectl (patch pv .*)`)

// rebindTerminatingClaims retains the volumes with doctor's command, stops all members, and binds the volumes to new PVCs.
func (r *rollingCluster) rebindTerminatingClaims(t *testing.T, running string) {
	t.Helper()
	report := r.plugin(t, "doctor", "main", "--live").Stdout
	t.Log(report)
	if retain := retainCommand.FindStringSubmatch(report); retain != nil {
		r.lab.Kubectl(t, strings.Fields(strings.ReplaceAll(retain[1], "'", ""))...)
	} else if !strings.Contains(report, "its reclaim policy is Retain") {
		t.Fatal("doctor does not print a command that retains the volumes")
	}
	r.plugin(t, "snapshot", "main", "--member", running, "--to", filepath.Join(t.TempDir(), "before.db")).Contains(t, 0)
	claims := r.claims(t)
	r.etcd.Scale(t, 0)
	for name, old := range claims {
		if old.DeletionTimestamp == nil {
			continue
		}
		r.lab.Kubectl(t, "wait", "pv", old.Spec.VolumeName, "--for=jsonpath={.status.phase}=Released", "--timeout=2m")
		r.lab.Kubectl(t, "patch", "pv", old.Spec.VolumeName, "-p", `{"spec":{"claimRef":{"uid":null,"resourceVersion":null}}}`)
		claim := &corev1.PersistentVolumeClaim{Name: name, Labels: old.Labels, Spec: old.Spec}
		_, err := r.lab.Client().CoreV1().PersistentVolumeClaims(r.namespace()).Create(t.Context(), claim, metav1.CreateOptions{})
		e2e.NoError(t, err)
		r.lab.Kubectl(t, "wait", "pvc", name, "-n", r.namespace(), "--for=jsonpath={.status.phase}=Bound", "--timeout=2m")
	}
}
