package cluster

import (
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcdmember/kubectl-etcdmember/test/e2e"
	"github.com/etcdmember/kubectl-etcdmember/test/lab"
)

// snapshotClaim is a claim for snapshots.
const snapshotClaim = "backups"

// snapshotsOnClaim saves a snapshot on a claim, creates a CronJob for more, and verifies the snapshot.
func (r *rollingCluster) snapshotsOnClaim(t *testing.T) {
	t.Helper()
	r.lab.LoadImages(t, "agent")
	claim := &corev1.PersistentVolumeClaim{
		Name: snapshotClaim,
		Spec: corev1.PersistentVolumeClaimSpec{
			AccessModes: []corev1.PersistentVolumeAccessMode{corev1.ReadWriteOnce},
			Resources:   corev1.VolumeResourceRequirements{Requests: corev1.ResourceList{corev1.ResourceStorage: resource.MustParse("256Mi")}},
		},
	}
	_, err := r.lab.Client().CoreV1().PersistentVolumeClaims(r.namespace()).Create(t.Context(), claim, metav1.CreateOptions{})
	e2e.NoError(t, err)
	save := []string{"snapshot", "main", "--to", "pvc/" + snapshotClaim, "--keep", "2", "--agent-image", lab.AgentImage}
	if run := r.plugin(t, save...); run.Code != 0 || !strings.Contains(run.Stdout, "to pvc/"+snapshotClaim+"/main-") {
		t.Fatalf("%+v", run)
	}
	for _, verb := range []string{"created", "unchanged"} {
		if run := r.plugin(t, append(save, "--schedule", "0 */6 * * *")...); run.Code != 0 || !strings.Contains(run.Stdout, verb) {
			t.Errorf("want %s: %+v", verb, run)
		}
	}
	if run := r.plugin(t, "status", "main", "-o", "json"); !strings.Contains(run.Stdout, `"snapshotSchedule"`) || !strings.Contains(run.Stdout, `"claim": "`+snapshotClaim+`"`) {
		t.Errorf("status does not know the CronJob: %+v", run)
	}
	r.plugin(t, "backup", "verify", "main", "--agent-image", lab.AgentImage).Contains(t, 0, "Sound", "every page of pvc/"+snapshotClaim+"/main-")
	if e2e.Soaking() {
		r.plugin(t, "backup", "list", "main", "--agent-image", lab.AgentImage).Contains(t, 0, "REVISION", "pvc/"+snapshotClaim+"/main-")
		r.plugin(t, "backup", "verify", "main", "--from", "pvc/"+snapshotClaim+"/none.db", "--agent-image", lab.AgentImage).Contains(t, 1, "Lost")
	}
}
