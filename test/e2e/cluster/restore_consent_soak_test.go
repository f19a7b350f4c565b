//go:build soak

package cluster

import (
	"context"
	"fmt"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/test/druid"
	"github.com/etcdmember/kubectl-etcdmember/test/e2e"
	"github.com/etcdmember/kubectl-etcdmember/test/lab"
	"github.com/etcdmember/kubectl-etcdmember/test/shapes"
	"github.com/etcdmember/kubectl-etcdmember/test/tier"
)

// TestJourneyOvertakenArchive lets two members acknowledge a key and lose their PVCs. They get the older data of the third member, which then
// overtakes their retained volumes, and later runs without a quorum.
func TestJourneyOvertakenArchive(t *testing.T) {
	t.Parallel()
	j := beginJourney(t, shapes.Start(t, shapes.Options{Kind: shapes.Plain}))
	pods := j.Pods()
	j.apply(strings.Replace(j.kubectl("get", j.Ref, "-o", "yaml", "--show-managed-fields=false"), "- --initial-cluster-state=new", "- --initial-cluster-state=existing", 1))
	j.awaitRollout()
	j.put("common")
	if j.Leader(t) == pods[0] { // Otherwise the histories would fork within one term.
		j.run("move-leader "+j.Ref+taskFlags, 0)
	}
	cutOff := j.Lab.Partition(t, j.Namespace, pods[0])
	j.put("bypassed", pods[1])
	faults := []*lab.Fault{cutOff}
	for _, pod := range pods[1:] {
		faults = append(faults, j.Lab.Crash(t, j.Namespace, pod, j.Container))
		volume := j.kubectl("get", "pvc", j.Claims(pod)[0], "-o", "jsonpath={.spec.volumeName}")
		j.kubectl("patch", "pv", volume, "-p", `{"spec":{"persistentVolumeReclaimPolicy":"Retain"}}`)
	}
	j.kubectl("delete", "pvc", "--wait=false", j.Claims(pods[1])[0], j.Claims(pods[2])[0])
	j.kubectl("delete", "pod", "--grace-period=1", pods[1], pods[2])
	for _, fault := range faults {
		fault.Heal(t)
	}
	for i := range 15 {
		j.put(fmt.Sprint("later-", i), pods[0])
	}
	j.Corrupt(t, pods[1])
	j.Corrupt(t, pods[2])

	refusal := j.run("restore "+j.Ref+" --yes --timeout=10m", 3, "NewerData", "running now", "--from archive=")
	archive := refusal[strings.Index(refusal, "--from archive="):]
	j.run("restore "+j.Ref+" --yes --timeout=10m --allow-data-loss --from "+strings.Fields(archive)[1], 0, "the cluster is restored")
	j.wantKey("bypassed")
}

// TestJourneyBesideOtherCopies restores without --allow-data-loss beside a roll's archives, a scheduled snapshot and a member that is far behind.
// The keys are compacted by then, and the WAL has lost its beginning. Only a scheduled snapshot that is ahead needs consent.
func TestJourneyBesideOtherCopies(t *testing.T) {
	t.Parallel()
	j := beginJourney(t, shapes.Start(t, shapes.Options{Kind: shapes.Plain}))
	pods, file := j.Pods(), filepath.Join(t.TempDir(), "equal.db")
	restore := "restore " + j.Ref + " --yes --timeout=10m"
	j.kubectl("set", "env", j.Ref, "ETCD_SNAPSHOT_COUNT=10", "ETCD_MAX_WALS=1")
	j.awaitRollout()
	j.put("first")
	j.run("roll-volumes "+j.Ref+" --renew --soak=1s"+taskFlags, 0)
	j.apply(`{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: backups}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 384Mi}}}}`)
	j.run("snapshot "+j.Ref+" --to pvc/backups --schedule @yearly --agent-image "+lab.AgentImage, 0)
	j.saveScheduled("older")

	down := j.Lab.Crash(t, j.Namespace, pods[1], j.Container)
	j.age(pods[0])
	j.Hibernate(t)
	down.Heal(t)
	j.kubectl("delete", "pvc", j.Claims(pods[2])[0])
	j.run(restore, 0, "the cluster is restored")
	j.Wake(t)
	j.wantKey("aged")

	j.run("snapshot "+j.Ref+" --to "+file+" "+e2e.Patiently, 0)
	j.Hibernate(t)
	j.run(restore+" --from "+file, 0, "the cluster is restored")
	j.Wake(t)

	down = j.Lab.Crash(t, j.Namespace, pods[0], j.Container)
	j.put("only in the snapshot", pods[1])
	j.saveScheduled("newer")
	j.Hibernate(t)
	down.Heal(t)
	j.kubectl("delete", "pvc", j.Claims(pods[1])[0], j.Claims(pods[2])[0])
	j.run(j.advised(j.run(restore, 3, "NewerData", "the newest snapshot of CronJob"), "restore")+" --yes --timeout=10m", 0, "the cluster is restored")
	j.Wake(t)
	j.wantKey("only in the snapshot")
}

// awaitRollout waits until all members serve with a changed template.
func (j *journey) awaitRollout() {
	j.t.Helper()
	j.kubectl("rollout", "status", j.Ref, "--timeout=5m")
	j.WaitReady(j.t)
}

// saveScheduled runs the cluster's CronJob once.
func (j *journey) saveScheduled(job string) {
	j.t.Helper()
	j.kubectl("create", "job", job, "--from=cronjob/"+j.Name+"-snapshots")
	j.kubectl("wait", "job", job, "--for=condition=Complete", "--timeout=3m")
}

// age writes more than one file of the WAL, compacts the keys, and waits until a member has deleted the first file.
func (j *journey) age(pod string) {
	j.t.Helper()
	client, value := j.Client(j.t, pod), strings.Repeat("x", 1<<20)
	for range 80 {
		e2e.WaitFor(j.t, e2e.Settled, "a large key is written and compacted", func(ctx context.Context) error {
			put, err := client.Put(ctx, "large", value)
			if err == nil {
				_, err = client.Compact(ctx, put.Header.Revision)
			}
			return err
		})
	}
	j.put("aged", pod)
	volume := j.kubectl("get", "pvc", j.Claims(pod)[0], "-o", "jsonpath={.spec.volumeName}")
	dir := j.kubectl("get", "pv", volume, "-o", "jsonpath={.spec.local.path}")
	e2e.WaitFor(j.t, 2*time.Minute, "the WAL has lost its beginning", func(context.Context) error {
		if j.Lab.Exec(j.t, "find", dir, "-name", "0000000000000000-*.wal") != "" {
			time.Sleep(time.Second)
			return e2e.ErrNotYet
		}
		return nil
	})
}

// TestRestoreBesideBackupOfOtherHistory gives a running survivor the store of an earlier installation, whose revision is higher.
func TestRestoreBesideBackupOfOtherHistory(t *testing.T) {
	tier.In(t, tier.SoakMatrix)
	t.Parallel()
	options := druid.EtcdOptions{StorageClass: lab.ClassStandard, Backups: true}
	single := options
	single.Replicas = 1
	earlier, earlierPods := startRollingDruid(t, single)
	client := earlierPods.Client(t)
	for i := range 300 {
		_, err := client.Put(t.Context(), fmt.Sprint("earlier-", i), "value")
		e2e.NoError(t, err)
	}
	earlierPods.snapshot(t, "full")
	lease := earlier.lab.Kubectl(t, "get", "lease", "main-full-snap", "-n", earlier.namespace(), "-o", "jsonpath={.spec.holderIdentity} {.spec.renewTime}")
	revision, savedAt, _ := strings.Cut(lease, " ")

	r, p := startRollingDruid(t, options)
	id, w := r.identity(t), e2e.StartWriter(t, p.Client(t), 200*time.Millisecond)
	w.WriteFor(t, 2*time.Second)
	w.Stop()
	survivor := r.etcd.Leader(t)
	r.corrupt(t, druidDatabase, r.followers(t)...)
	storeOf := func(namespace string) string { return druid.StoreDir(namespace) + "/main-bkt/" + namespace + "--main" }
	r.lab.Exec(t, "sh", "-c", `rm -r "$2" && cp -a "$1" "$2"`, "sh", storeOf(earlierPods.Namespace), storeOf(p.Namespace))
	// The real sidecar takes both revisions from the store, and keeps renewing the Lease of the delta snapshots.
	p.unprotected(t, func() {
		for name, spec := range map[string]string{"main-full-snap": `,"renewTime":"` + savedAt + `"`, "main-delta-snap": ""} {
			r.lab.Kubectl(t, "patch", "lease", name, "-n", p.Namespace, "--type=merge", "-p", `{"spec":{"holderIdentity":"`+revision+`"`+spec+`}}`)
		}
	})

	r.refused(t, v1alpha1.TaskReasonNewerData)
	choices := r.lastTask(t).Status.Restore.Choices
	if len(choices) != 2 || !strings.Contains(choices[0].Command+choices[1].Command, "--from member="+survivor+" --allow-data-loss") {
		t.Fatalf("got the choices %+v, want the backup and the data of %s", choices, survivor)
	}
	r.restore(t, survivor, id, "--from", "member="+survivor, "--allow-data-loss")
	r.finish(t, w)
}
