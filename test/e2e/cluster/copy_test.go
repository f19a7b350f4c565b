package cluster

import (
	"context"
	"encoding/json"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcdmember/kubectl-etcdmember/internal/roll/step"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/test/e2e"
	"github.com/etcdmember/kubectl-etcdmember/test/lab"
	"github.com/etcdmember/kubectl-etcdmember/test/shapes"
)

// smaller is the storage that copies move to: another class, and less than the shapes begin with.
var smaller = shapes.Storage{Class: lab.ClassExpandable, Size: "320Mi"}

// copyArgs are those of a roll of volumes that prints its task.
func copyArgs(c *shapes.Cluster, to shapes.Storage, more ...string) []string {
	return append([]string{"roll-volumes", c.Ref, "--storage-class", to.Class, "--size", to.Size, "--soak=1s", "--allow-downtime", "--yes", "--timeout=8m", "-o", "json"}, more...)
}

// printedTask is the task that a command has printed.
func printedTask(t *testing.T, r e2e.Result, code int) *v1alpha1.EtcdMemberTask {
	t.Helper()
	task := &v1alpha1.EtcdMemberTask{}
	if err := json.Unmarshal([]byte(r.Stdout), task); err != nil || r.Code != code {
		t.Fatalf("exit code %d, want %d: %v", r.Code, code, err)
	}
	return task
}

// wantCopied checks that all members have kept their identity on the requested volumes, and that the old ones are retained.
func wantCopied(t *testing.T, c *shapes.Cluster, task *v1alpha1.EtcdMemberTask, to shapes.Storage) {
	t.Helper()
	core := c.Lab.Client().CoreV1()
	for _, m := range task.Status.Members {
		if m.Phase != v1alpha1.TaskMemberDone || m.NewID != m.OldID || m.Copy == nil || m.Copy.ReleasedAt == nil {
			t.Errorf("member %s is recorded as %+v", m.Name, m)
		}
		for i, record := range m.Claims {
			claim := e2e.MustGet[*corev1.PersistentVolumeClaim](t)(core.PersistentVolumeClaims(c.Namespace).Get(t.Context(), record.Name, metav1.GetOptions{}))
			if size := claim.Spec.Resources.Requests.Storage().String(); *claim.Spec.StorageClassName != to.Class || i == 0 && size != to.Size {
				t.Errorf("claim %s has %s of class %s, want %+v", claim.Name, size, *claim.Spec.StorageClassName, to)
			}
			for name, want := range map[string]corev1.PersistentVolumeReclaimPolicy{record.OldVolume: "Retain", claim.Spec.VolumeName: "Delete"} {
				volume := e2e.MustGet[*corev1.PersistentVolume](t)(core.PersistentVolumes().Get(t.Context(), name, metav1.GetOptions{}))
				if got := volume.Spec.PersistentVolumeReclaimPolicy; got != want || record.OldVolume == claim.Spec.VolumeName {
					t.Errorf("volume %s of claim %s has policy %s, want %s", name, claim.Name, got, want)
				}
			}
		}
	}
	wantNoCopyLeft(t, c)
	logDowntimes(t, task)
}

// wantNoCopyLeft waits until the task's pods, claims, finalizers and budget are gone.
func wantNoCopyLeft(t *testing.T, c *shapes.Cluster) {
	t.Helper()
	e2e.WaitFor(t, rollWithin, "nothing of the copy is left", func(ctx context.Context) error {
		left, err := c.Lab.TryKubectl(ctx, "get", "pods,pvc,pdb", "-n", c.Namespace, "-o", "jsonpath={.items[*].metadata}")
		if err == nil && (strings.Contains(left, v1alpha1.FinalizerHold) || strings.Contains(left, "EtcdMemberTask")) {
			return e2e.ErrNotYet
		}
		return err
	})
}

// logDowntimes logs where the time goes in which a member is down.
func logDowntimes(t *testing.T, task *v1alpha1.EtcdMemberTask) {
	var evicted *v1alpha1.TaskStep
	for _, s := range task.Status.Steps {
		if step.Name(s.Name).Disrupts() {
			evicted = &s
		} else if evicted != nil && s.Member == evicted.Member {
			t.Logf("%s: %s %.2f s after its pod was evicted", s.Member, s.Name, s.RecordedAt.Sub(evicted.RecordedAt.Time).Seconds())
		}
	}
}

// TestCopyDruid moves Gardener's default, a single member, to storage that its Etcd can't be given: first while it runs, then back while it is hibernated.
func TestCopyDruid(t *testing.T) {
	t.Parallel()
	c := shapes.Start(t, shapes.Options{Kind: shapes.Druid, Members: 1, Prefix: "seed-a"})
	c.StartController(t)
	writes, original := c.Record(t), c.Storage

	c.Plugin(t, "roll-volumes", c.Ref, "--storage-class", smaller.Class, "--yes").Contains(t, 3)
	run := c.Plugin(t, copyArgs(c, smaller)...)
	task := printedTask(t, run, 0)
	wantCopied(t, c, task, smaller)
	if !strings.Contains(run.Stderr, "the cluster is down for one restart") || !strings.Contains(run.Stderr, "only the PVCs change") {
		t.Error("the plan lacks its notes")
	}
	e2e.NoError(t, c.Reconcile(t, original))
	if run := c.Plugin(t, "doctor", c.Ref); strings.Contains(run.Stdout, "VolumeNotAsWanted") {
		t.Error("doctor reports the intended claims")
	}
	if run := c.Plugin(t, copyArgs(c, smaller)...); run.Code != 0 || !strings.Contains(run.Stdout, `"result": "NothingToDo"`) {
		t.Error("a second run finds something to do")
	}

	c.Hibernate(t)
	c.Lab.Kubectl(t, "delete", "etcdmembers.druid.gardener.cloud", "--all", "-n", c.Namespace) // as the controller does with its own
	task = printedTask(t, c.Plugin(t, copyArgs(c, original)...), 0)
	wantCopied(t, c, task, original)
	if !meta.IsStatusConditionFalse(task.Status.Conditions, v1alpha1.ConditionVerified) {
		t.Errorf("the result does not say what was not verified: %+v", task.Status.Conditions)
	}
	if annotations := c.Lab.Kubectl(t, "get", "etcd", c.Name, "-n", c.Namespace, "-o", "jsonpath={.metadata.annotations}"); strings.Contains(annotations, "etcdmember") {
		t.Errorf("the claims are as the Etcd specifies, and it has the annotations %s", annotations)
	}
	c.Plugin(t, "archive", c.Ref, "--yes", "--timeout=3m").Contains(t, 0)
	if kept := c.Plugin(t, "archive", "list", c.Ref); !strings.Contains(kept.Stdout, task.Status.Members[0].Claims[0].NewVolume) {
		t.Error("the volume of the hibernated member is not kept")
	}
	c.Wake(t)
	writes.Check(t)
}
