//go:build soak

package cluster

import (
	"context"
	"errors"
	"fmt"
	"path"
	"path/filepath"
	"regexp"
	"strings"
	"sync"
	"testing"

	clientv3 "go.etcd.io/etcd/client/v3"
	corev1 "k8s.io/api/core/v1"
	storagev1 "k8s.io/api/storage/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/test/druid"
	"github.com/etcdmember/kubectl-etcdmember/test/e2e"
	"github.com/etcdmember/kubectl-etcdmember/test/lab"
)

// TestBackupVerdicts runs each defect in each kind of location.
func TestBackupVerdicts(t *testing.T) {
	t.Parallel()
	b := startBackedUp(t, 1, "")
	b.run(saveByJob+" --to=pvc/backups").Contains(t, 0)
	job := newAccount(t, b.lab, b.namespace, "nightly")
	job.bind("view", "etcdmember-rehearser", "etcdmember-live")
	b.compareVerdicts(job, func(string, string) bool { return true })
}

// TestRehearsalUnattended runs the sample CronJob, and then rehearsals that meet other tasks or lose their command.
func TestRehearsalUnattended(t *testing.T) {
	t.Parallel()
	b, bin := startBackedUp(t, 1, ""), t.TempDir()
	b.run(saveByJob+" --to=pvc/backups").Contains(t, 0)
	b.run(saveByJob+" --to=pvc/backups --schedule=@yearly").Contains(t, 0)
	e2e.BuildCommand(t, bin, "kubectl-etcdmember")
	b.kubectl("apply", "-f", e2e.RepoPath("config/samples/nightly-rehearsal.yaml"))
	b.kubectl("set", "image", "cronjob/nightly-rehearsal", "rehearse="+b.lab.ProgramImage(t, filepath.Join(bin, "kubectl-etcdmember"), "test"))
	b.kubectl("create", "job", "tonight", "--from=cronjob/nightly-rehearsal")
	b.kubectl("wait", "job/tonight", "--for=jsonpath={.status.conditions[0].status}=True", "--timeout=3m")
	if log := b.kubectl("logs", "job/tonight"); !regexp.MustCompile(`Verdict: Passed\. etcd 3\..* [0-9a-f]{64}  main-`).MatchString(log) {
		t.Errorf("the Job's log has no verdict:\n%s", log)
	}

	file := filepath.Join(t.TempDir(), "main.db")
	b.run("snapshot main "+e2e.Patiently+" --to "+file).Contains(t, 0)
	upload := nightly + " --from " + file
	var both sync.WaitGroup
	for range 2 {
		both.Go(func() { b.run(upload).Contains(t, 0, "Verdict: Passed") })
	}
	both.Wait()

	job := newAccount(t, b.lab, b.namespace, "nightly")
	job.bind("view", "etcdmember-rehearser", "etcdmember-live")
	job.killRestore(strings.Fields(upload), beforeUpload)
	job.run(nightly+" --timeout 5s").Contains(t, 124, "waiting until task/main-rehearsal-")
	e2e.WaitFor(t, 2*e2e.Settled, "the killed command's task has ended", func(context.Context) error {
		if tasks := b.kubectl("get", "etcdmembertasks", "-o", "jsonpath={.items[*].status.reason}"); !strings.Contains(tasks, v1alpha1.TaskReasonExpired) {
			return errors.New(tasks)
		}
		return nil
	})
	b.kubectl("wait", "pods,pvc", "-l", v1alpha1.LabelRestoreOf, "--for=delete", "--timeout=1m")
}

// changeableClass returns a copy of the default StorageClass, and a function that creates the class again with other settings.
func changeableClass(t *testing.T, l *lab.Lab) (name string, change func(func(*storagev1.StorageClass))) {
	classes := l.Client().StorageV1().StorageClasses()
	standard := e2e.MustGet[*storagev1.StorageClass](t)(classes.Get(t.Context(), lab.ClassStandard, metav1.GetOptions{}))
	standard.ObjectMeta = metav1.ObjectMeta{GenerateName: "changeable-"}
	name = e2e.MustGet[*storagev1.StorageClass](t)(classes.Create(t.Context(), standard, metav1.CreateOptions{})).Name
	t.Cleanup(func() { classes.Delete(context.Background(), name, metav1.DeleteOptions{}) })
	return name, func(edit func(*storagev1.StorageClass)) {
		class := standard.DeepCopy()
		class.Name = name
		edit(class)
		e2e.NoError(t, classes.Delete(t.Context(), name, metav1.DeleteOptions{}))
		e2e.MustGet[*storagev1.StorageClass](t)(classes.Create(t.Context(), class, metav1.CreateOptions{}))
	}
}

func removeProvisioner(c *storagev1.StorageClass) { c.Provisioner = "kubernetes.io/no-provisioner" }

// wantVolumesOfClass waits until a StorageClass has that many volumes.
func wantVolumesOfClass(t *testing.T, l *lab.Lab, class string, want int) {
	e2e.WaitFor(t, e2e.Settled, "the rehearsal's volumes are deleted", func(context.Context) error {
		if n := strings.Count(l.Kubectl(t, "get", "pv", "-o", "jsonpath={..storageClassName}"), class); n != want {
			return fmt.Errorf("StorageClass %s has %d volumes", class, n)
		}
		return nil
	})
}

// TestRehearsalVolumes rehearses with a class that retains its volumes and would create them on another node, and with one without a provisioner.
func TestRehearsalVolumes(t *testing.T) {
	t.Parallel()
	class, change := changeableClass(t, lab.Get(t))
	b := startBackedUp(t, 1, class)
	b.run(saveByJob+" --to=pvc/backups").Contains(t, 0)
	other := "node1"
	if b.lab.VolumeOf(t, b.namespace, "backups").Node == other {
		other = "node2"
	}
	change(func(c *storagev1.StorageClass) {
		c.ReclaimPolicy, c.VolumeBindingMode = new(corev1.PersistentVolumeReclaimRetain), new(storagev1.VolumeBindingImmediate)
		c.Parameters["node"] = other
	})
	b.run(nightly+" --from pvc/backups --timeout 3m").Contains(t, 0, "Verdict: Passed")
	wantVolumesOfClass(t, b.lab, class, 1)
	change(removeProvisioner)
	b.run(nightly+" --from pvc/backups --timeout 3m").Contains(t, 0, "the time predicts nothing")
}

// TestRehearsalOfStore verifies etcd-druid's backup while the cluster is idle, and after the uploads have stopped.
func TestRehearsalOfStore(t *testing.T) {
	t.Parallel()
	l := lab.Get(t)
	class, change := changeableClass(t, l)
	r, p := startRollingDruid(t, druid.EtcdOptions{StorageClass: class, Backups: true, Mutate: func(etcd map[string]any) {
		e2e.NoError(t, unstructured.SetNestedField(etcd, "10s", "spec", "backup", "deltaSnapshotPeriod"))
	}})
	l.LoadImages(t, "agent")
	job, client := newAccount(t, l, p.Namespace, "nightly"), p.Client(t)
	job.bind("view", "etcdmember-rehearser")
	e2e.MustGet[*clientv3.PutResponse](t)(client.Put(t.Context(), "key", "saved"))
	p.snapshot(t, "full")
	change(func(c *storagev1.StorageClass) { c.ReclaimPolicy = new(corev1.PersistentVolumeReclaimRetain) })
	job.run(nightly).Contains(t, 0, "Verdict: Passed")
	wantVolumesOfClass(t, l, class, len(p.Pods()))

	l.Exec(t, "chmod", "-R", "a-w", druid.StoreDir(p.Namespace))
	e2e.MustGet[*clientv3.PutResponse](t)(client.Put(t.Context(), "key", "not saved"))
	e2e.WaitFor(t, 2*e2e.Settled, "doctor reports the backup", func(context.Context) error {
		if run := r.plugin(t, "doctor", "main"); !strings.Contains(run.Stdout, "BackupStale") {
			return errors.New(run.Stdout)
		}
		return nil
	})
	change(removeProvisioner)
	job.run("backup verify main").Contains(t, 1, "Verdict: Failed", "last checked for a delta snapshot")
	job.run(nightly).Contains(t, 1, "Verdict: Failed", "last checked for a delta snapshot", "the time predicts nothing")
}

// TestReturnToEarlierSnapshot returns a cluster whose newest snapshot is wrecked, and which has got a user since.
func TestReturnToEarlierSnapshot(t *testing.T) {
	t.Parallel()
	b := startBackedUp(t, 1, "", "main-client-tls")
	b.run(saveByJob+" --to=pvc/backups").Contains(t, 0)
	e2e.MustGet[*clientv3.DeleteResponse](t)(b.client.Delete(t.Context(), "key/", clientv3.WithPrefix()))
	e2e.MustGet[*clientv3.AuthUserAddResponse](t)(b.client.UserAdd(t.Context(), "app", "password"))
	b.run(saveByJob+" --to=pvc/backups").Contains(t, 0)
	list := strings.Fields(b.run("backup list main --from pvc/backups --no-headers --agent-image " + lab.AgentImage).Stdout)
	const columns = 6
	if len(list) != 2*columns || list[columns-1] != "20" || list[2*columns-1] != "0" {
		t.Fatalf("the list is %q", list)
	}
	const back = "restore main --from pvc/backups --allow-downtime --allow-data-loss --yes"
	b.run(back).Contains(t, 3, "less than half the keys", "--from "+list[3]+" --allow-downtime --allow-data-loss")
	b.run(back+" --before "+list[columns]).Contains(t, 0, path.Base(list[3]), "other users, roles or passwords", "hold locks")
	e2e.DiscardVolumes(t.Context(), t, b.lab, b.namespace)
}
