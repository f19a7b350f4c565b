package cluster

import (
	"context"
	"errors"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/test/druid"
	"github.com/etcdmember/kubectl-etcdmember/test/e2e"
	"github.com/etcdmember/kubectl-etcdmember/test/lab"
	"github.com/etcdmember/kubectl-etcdmember/test/tier"
)

// druidDatabase is where druid has the database on a volume.
const druidDatabase = "new.etcd/member/snap/db"

// identity is what a restore changes of a cluster.
type identity struct {
	cluster  string
	revision int64
}

// identity is that of the running etcd.
func (r *rollingCluster) identity(t *testing.T) identity {
	t.Helper()
	s, err := r.patientAsker(t, r.etcd.Leader(t)).Status(t.Context())
	e2e.NoError(t, err)
	return identity{s.ClusterID.String(), s.Revision}
}

// restore runs the command, and wants a new cluster with the data of that member, on new volumes. The old ones are kept.
func (r *rollingCluster) restore(t *testing.T, source string, id identity, args ...string) {
	t.Helper()
	r.life.expectRestored()
	before := r.claims(t)
	r.lab.LoadImages(t, "agent")
	run := r.plugin(t, append([]string{"restore", "main", "--yes"}, args...)...)
	t.Logf("restore:\n%s%s", run.Stderr, run.Stdout)
	if run.Code != 0 {
		t.Fatalf("exit code %d", run.Code)
	}
	r.etcd.WaitReady(t)
	if now := r.identity(t); now.cluster == id.cluster || now.revision < id.revision+1_000_000 {
		t.Errorf("the cluster is %+v, and was %+v", now, id)
	}
	r.wantEqual(t)
	task := r.lastTask(t)
	if now, err := r.patientAsker(t, r.etcd.Leader(t)).Status(t.Context()); err != nil || now.Revision < task.Status.Restore.PublishedRevision+1_000_000_000 {
		t.Errorf("the restored cluster has %+v, %v, and revision %d was published", now, err, task.Status.Restore.PublishedRevision)
	}
	if task.Status.Restore.Source != source {
		t.Errorf("the data of %s was restored, not that of %s", task.Status.Restore.Source, source)
	}
	for name, claim := range r.claims(t) {
		if claim.UID == before[name].UID || claim.Spec.VolumeName == before[name].Spec.VolumeName || claim.Status.Phase != corev1.ClaimBound {
			t.Errorf("claim %s is not a new one: volume %s, %s", name, claim.Spec.VolumeName, claim.Status.Phase)
		}
		r.wantRetained(t, task, before[name])
		volume := e2e.MustGet[*corev1.PersistentVolume](t)(r.lab.Client().CoreV1().PersistentVolumes().Get(t.Context(), claim.Spec.VolumeName, metav1.GetOptions{}))
		if policy := volume.Spec.PersistentVolumeReclaimPolicy; policy != corev1.PersistentVolumeReclaimDelete {
			t.Errorf("the new volume of %s has policy %s, not that of its class", name, policy)
		}
	}
	r.wantNothingLeft(t, task)
	pods := e2e.MustGet[*corev1.PodList](t)(r.lab.Client().CoreV1().Pods(r.namespace()).List(t.Context(), metav1.ListOptions{LabelSelector: v1alpha1.LabelRestoreOf}))
	if len(pods.Items) > 0 {
		t.Errorf("%d pods are left", len(pods.Items))
	}
	r.wantTrueMembers(t)
}

// refused wants the command to refuse, and the StatefulSet and its claims to be as they were.
func (r *rollingCluster) refused(t *testing.T, reason string, args ...string) {
	t.Helper()
	sets := r.lab.Client().AppsV1().StatefulSets(r.namespace())
	set, before := e2e.MustGet[*appsv1.StatefulSet](t)(sets.Get(t.Context(), "main", metav1.GetOptions{})), r.claims(t)
	if run := r.plugin(t, append([]string{"restore", "main", "--yes"}, args...)...); run.Code != 3 || !strings.Contains(run.Stderr, reason) {
		t.Errorf("want %s: %+v", reason, run)
	}
	if now := e2e.MustGet[*appsv1.StatefulSet](t)(sets.Get(t.Context(), "main", metav1.GetOptions{})); now.UID != set.UID || now.Generation != set.Generation {
		t.Errorf("the StatefulSet has changed: %+v", now.Spec)
	}
	for name, claim := range r.claims(t) {
		if claim.UID != before[name].UID || claim.DeletionTimestamp != nil {
			t.Errorf("claim %s has changed: %+v", name, claim)
		}
	}
}

// corrupt damages the databases of members at once, so that the cluster can't replace one of them, and kills these.
func (r *rollingCluster) corrupt(t *testing.T, database string, pods ...string) {
	t.Helper()
	var frozen []*lab.Fault
	for _, pod := range pods {
		frozen = append(frozen, r.lab.Freeze(t, r.namespace(), pod, lab.EtcdContainer))
	}
	for _, pod := range pods {
		r.lab.CorruptClaim(t, r.namespace(), r.etcd.Claim(r.ordinal(pod)), lab.Corruption{Kind: lab.CorruptMeta, Path: database})
		r.lab.Kill(t, r.namespace(), pod, lab.EtcdContainer, syscall.SIGKILL)
	}
	for _, f := range frozen {
		f.Heal(t)
	}
}

// unchanged returns a check that all files on the volumes have the checksums that they have now.
func (r *rollingCluster) unchanged(t *testing.T, volumes ...string) func() {
	t.Helper()
	command := []string{"sh", "-c", `find "$@" -type f -exec sha256sum {} + | sort`, "sh"}
	for _, name := range volumes {
		command = append(command, e2e.MustGet[*corev1.PersistentVolume](t)(r.lab.Client().CoreV1().PersistentVolumes().Get(t.Context(), name, metav1.GetOptions{})).Spec.Local.Path)
	}
	before := r.lab.Exec(t, command...)
	return func() {
		t.Helper()
		if now := r.lab.Exec(t, command...); now != before || strings.Count(now, lab.DBPath) != len(volumes) {
			t.Errorf("the old volumes have\n%s\nand had\n%s", now, before)
		}
	}
}

// lastTask is the newest task.
func (r *rollingCluster) lastTask(t *testing.T) *v1alpha1.EtcdMemberTask {
	t.Helper()
	list, err := r.dynamic.Resource(v1alpha1.EtcdMemberTaskResource).Namespace(r.namespace()).List(t.Context(), metav1.ListOptions{})
	e2e.NoError(t, err)
	last := slices.MaxFunc(list.Items, func(a, b unstructured.Unstructured) int {
		return a.GetCreationTimestamp().Compare(b.GetCreationTimestamp().Time)
	})
	return r.task(t.Context(), t, last.GetName())
}

// TestRestore restores a cluster of members with agents by one command, each time after another loss.
func TestRestore(t *testing.T) {
	tier.In(t, tier.SoakMatrix)
	t.Parallel()
	r := startRolling(t, lab.EtcdOptions{})
	var first *e2e.Writer
	var kept string // the volume with what that has written

	e2e.Step(t, "a quorum holds", func(t *testing.T) {
		r.refused(t, v1alpha1.TaskReasonQuorumHolds)
	})
	e2e.Step(t, "two of three volumes are lost, and the controller is killed again and again", func(t *testing.T) {
		id, w := r.identity(t), r.write(t)
		w.WriteFor(t, 2*time.Second)
		survivor := r.etcd.Leader(t) // it has every write that was acknowledged
		// Both at once, or the cluster would replace one of them.
		var faults []*lab.Fault
		for _, pod := range r.followers(t) {
			faults = append(faults, r.lab.Crash(t, r.namespace(), pod, lab.EtcdContainer))
		}
		for i, pod := range r.etcd.Pods() {
			if pod != survivor {
				r.etcd.LoseClaim(t, i)
			}
		}
		for _, f := range faults {
			f.Heal(t)
		}
		w.Stop()
		ctx, stop := context.WithCancel(t.Context())
		killed := make(chan struct{})
		go func() {
			defer close(killed)
			for ctx.Err() == nil {
				select {
				case <-ctx.Done():
				case <-time.After(7 * time.Second):
					r.killController(t)
				}
			}
		}()
		first, kept = w, r.claims(t)[r.etcd.Claim(r.ordinal(survivor))].Spec.VolumeName
		r.restore(t, survivor, id)
		stop()
		<-killed
		r.finish(t, w)
	})
	if e2e.Soaking() { // TestRestorePlain does the same
		r.killedAndCorrupt(t)
	}
	e2e.Step(t, "all are corrupt, and the volume of an earlier restore is left", func(t *testing.T) {
		id := r.identity(t)
		r.corrupt(t, lab.DBPath, r.etcd.Pods()...)
		unchanged := r.unchanged(t, kept)
		r.restore(t, "", id, "--from", "archive="+kept, "--allow-data-loss") // the corrupt data is newer, and could be recovered
		unchanged()
		r.finish(t, first)
	})
}

func (r *rollingCluster) killedAndCorrupt(t *testing.T) {
	e2e.Step(t, "all are killed, and two are corrupt", func(t *testing.T) {
		id, w := r.identity(t), r.write(t)
		w.WriteFor(t, 2*time.Second)
		survivor := r.etcd.Leader(t)
		r.corrupt(t, lab.DBPath, r.followers(t)...)
		r.lab.Kill(t, r.namespace(), survivor, lab.EtcdContainer, syscall.SIGKILL)
		w.Stop()
		r.restore(t, survivor, id)
		r.finish(t, w)
	})
}

// TestRestorePlain restores a StatefulSet in which nothing of ours runs, while somebody scales it up again and again.
func TestRestorePlain(t *testing.T) {
	tier.In(t, tier.Lab, tier.SoakMatrix)
	t.Parallel()
	r := startRollingPlain(t, lab.Etcd36)
	older := filepath.Join(t.TempDir(), "older.db")
	r.plugin(t, "snapshot", "main", "--to", older, e2e.Patiently).Contains(t, 0)
	id, w := r.identity(t), r.write(t)
	w.WriteFor(t, 2*time.Second)
	survivor := r.etcd.Leader(t)
	r.corrupt(t, lab.DBPath, r.followers(t)...)
	w.Stop()
	r.refused(t, v1alpha1.TaskReasonNewerData, "--from", "file="+older)
	ctx, stop := context.WithCancel(t.Context())
	scaled := make(chan struct{})
	go func() {
		defer close(scaled)
		for ctx.Err() == nil {
			_, _ = r.lab.TryKubectl(ctx, "scale", "statefulset", "main", "-n", r.namespace(), "--replicas=3")
			select {
			case <-ctx.Done():
			case <-time.After(3 * time.Second):
			}
		}
	}()
	r.restore(t, survivor, id)
	stop()
	<-scaled
	r.finish(t, w)

	t.Run("scaled to zero, with sound data", func(t *testing.T) {
		id, w := r.identity(t), r.write(t)
		w.WriteFor(t, time.Second)
		r.etcd.Scale(t, 0)
		w.Stop()
		run := r.plugin(t, "restore", "main", "--yes")
		t.Logf("restore:\n%s%s", run.Stderr, run.Stdout)
		if run.Code != 0 || !strings.Contains(run.Stdout, "nothing was restored, and nothing is lost") {
			t.Errorf("exit code %d", run.Code)
		}
		r.etcd.Replicas = 3
		r.etcd.WaitReady(t)
		if now := r.identity(t); now.cluster != id.cluster {
			t.Errorf("the cluster ID is %s, and was %s", now.cluster, id.cluster)
		}
		r.finish(t, w)
	})
}

// TestRestoreDruid restores an Etcd whose StatefulSet druid makes, and wants druid to find nothing to change afterwards.
func TestRestoreDruid(t *testing.T) {
	tier.In(t, tier.Lab, tier.SoakMatrix)
	t.Parallel()
	r, p := startRollingDruid(t, druid.EtcdOptions{StorageClass: lab.ClassStandard, Backups: true})
	if e2e.Soaking() { // TestRestore and TestRestorePlain do the same
		t.Run("two are corrupt", func(t *testing.T) { r.restoreSurvivor(t, p) })
	}
	r.restoreBackup(t, p)
	p.wantNothingToChange(t)
	for name := range p.mustGet(t, e2e.Etcds, p.Name).GetAnnotations() {
		if strings.Contains(name, "suspend") {
			t.Errorf("the Etcd still has annotation %s", name)
		}
	}
	t.Run("an unstarted member", func(t *testing.T) { r.replaceUnstarted(t, p) })
}

func (r *rollingCluster) restoreSurvivor(t *testing.T, p *druidPods) {
	id, w := r.identity(t), e2e.StartWriter(t, p.Client(t), writePause())
	time.Sleep(2 * time.Second)
	survivor := r.etcd.Leader(t)
	r.corrupt(t, druidDatabase, r.followers(t)...)
	w.Stop()
	r.restore(t, survivor, id)
	p.wellSaid(t)
	r.finish(t, w)
}

// loseAllVolumes gives all members empty volumes. At the next start, the first member starts after the others.
func (r *rollingCluster) loseAllVolumes(t *testing.T, p *druidPods) {
	var faults []*lab.Fault
	for _, pod := range p.Pods() {
		faults = append(faults, r.lab.Crash(t, r.namespace(), pod, lab.EtcdContainer))
	}
	p.unprotected(t, func() {
		for i := range p.Pods() {
			r.etcd.LoseClaim(t, i)
		}
		late := []byte(`{"metadata":{"annotations":{"` + druid.AnnotationStartLast + `":""}}}`)
		_, err := r.lab.Client().CoordinationV1().Leases(p.Namespace).Patch(t.Context(), "main-0", types.MergePatchType, late, metav1.PatchOptions{})
		e2e.NoError(t, err)
	})
	for _, f := range faults {
		f.Heal(t)
	}
}

// restoreBackup loses all volumes, after the backup was verified with and without a gap. One restored member starts after the others.
func (r *rollingCluster) restoreBackup(t *testing.T, p *druidPods) {
	id, w := r.identity(t), e2e.StartWriter(t, p.Client(t), 50*time.Millisecond) // each snapshot needs a write
	for _, kind := range []string{"full", "delta"} {
		w.WriteFor(t, 500*time.Millisecond)
		p.snapshot(t, kind)
	}
	w.WriteFor(t, 500*time.Millisecond)
	w.Stop()
	p.snapshot(t, "delta")

	deltas := strings.Fields(r.lab.Exec(t, "find", druid.StoreDir(p.Namespace), "-name", "Incr-*"))
	slices.Sort(deltas)
	if len(deltas) < 2 {
		t.Fatalf("there are %d delta snapshots", len(deltas))
	}
	first := deltas[len(deltas)-2]
	aside := druid.StoreDir(p.Namespace) + "/aside"
	r.lab.Exec(t, "mv", first, aside)
	if run := r.plugin(t, "backup", "verify", "main"); run.Code != 1 || !strings.Contains(run.Stderr, "mismatched event revision") {
		t.Errorf("with a gap: %+v", run)
	}
	r.lab.Exec(t, "mv", aside, first)
	if run := r.plugin(t, "backup", "verify", "main"); run.Code != 0 || !strings.Contains(run.Stdout, "every snapshot and page is valid") {
		t.Errorf("without a gap: %+v", run)
	}
	if e2e.Soaking() {
		r.plugin(t, "backup", "verify", "main", "--rehearse").Contains(t, 0, "RESTORED-IN", "backup ")
	}

	r.loseAllVolumes(t, p)
	if e2e.Soaking() { // 'backup verify' above reads it in the same way
		r.lab.Exec(t, "mv", first, aside)
		r.refused(t, v1alpha1.TaskReasonBackupUnusable, "--from", "backup")
		r.lab.Exec(t, "mv", aside, first)
		last := deltas[len(deltas)-1]
		r.lab.Exec(t, "cp", "-p", last, aside)
		r.lab.Exec(t, "truncate", "-s", "-7", last)
		r.refused(t, v1alpha1.TaskReasonBackupUnusable, "--from", "backup")
		r.lab.Exec(t, "mv", aside, last)
	}

	leases := p.leases(t)
	r.restore(t, "", id)
	if s, err := p.said(t.Context()); err != nil || s.condition("AllMembersReady") != "True AllMembersReady" || !slices.ContainsFunc(r.lastTask(t).Status.Members, func(m v1alpha1.TaskMemberStatus) bool {
		return string(m.NewID) == s.Members[0].ID
	}) {
		t.Errorf("the command has ended before druid shows the new members: %+v, %v", s, err)
	}
	if now := p.leases(t); !maps.Equal(now, leases) {
		t.Errorf("the members' Leases are others: a member without one would begin an empty cluster: %v, before %v", now, leases)
	}
	if task := r.lastTask(t); task.Status.Restore.FromBackup == nil || !*task.Status.Restore.FromBackup {
		t.Errorf("the backup was not restored: %+v", task.Status.Restore)
	} else if !strings.Contains(task.Status.Message, "has a new full backup") {
		t.Error(task.Status.Message)
	}
	p.wellSaid(t)
	r.finish(t, w)
}

// TestRestoreFile loses the volume of a cluster of one twice, and restores snapshots: a file, and then an older one on a claim.
func TestRestoreFile(t *testing.T) {
	tier.In(t, tier.Lab, tier.SoakMatrix)
	t.Parallel()
	r := startRolling(t, lab.EtcdOptions{Replicas: 1})
	id, w := r.identity(t), r.write(t)
	w.WriteFor(t, 2*time.Second)
	w.Stop()
	r.snapshotsOnClaim(t)
	file := filepath.Join(t.TempDir(), "main.db")
	out, err := os.Create(file)
	e2e.NoError(t, err)
	_, err = r.patientAsker(t, "main-0").Snapshot(t.Context(), out)
	e2e.NoError(t, errors.Join(err, out.Close()))
	r.etcd.LoseClaim(t, 0)
	r.refused(t, v1alpha1.TaskReasonNoSource)
	r.restore(t, "", id, "--from", "file="+file, "--allow-data-loss") // nothing proves that the file has the writes of the scheduled snapshot
	r.finish(t, w)

	id = r.identity(t)
	r.etcd.LoseClaim(t, 0)
	r.restore(t, "", id, "--from", "pvc/"+snapshotClaim, "--allow-data-loss") // the restored cluster has published later revisions
	r.finish(t, w)
}
