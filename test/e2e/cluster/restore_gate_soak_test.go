//go:build soak

package cluster

import (
	"context"
	"strings"
	"testing"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/test/druid"
	"github.com/etcdmember/kubectl-etcdmember/test/e2e"
	"github.com/etcdmember/kubectl-etcdmember/test/lab"
	"github.com/etcdmember/kubectl-etcdmember/test/shapes"
)

// loseVolumes deletes the PVCs and the pods of some members at once, and waits for their new pods.
func (j *journey) loseVolumes(pods ...string) {
	j.t.Helper()
	for _, pod := range pods {
		j.kubectl("delete", "pvc", "--wait=false", j.Claims(pod)[0])
	}
	j.kubectl(append([]string{"delete", "pod", "--grace-period=1"}, pods...)...)
	for _, pod := range pods {
		e2e.WaitFor(j.t, e2e.Settled, pod+" has a new PVC", func(ctx context.Context) error {
			_, err := j.Lab.TryKubectl(ctx, "wait", "-n", j.Namespace, "pvc", j.Claims(pod)[0], "--for=jsonpath={.status.phase}=Bound", "--timeout=10s")
			if err != nil { // The StatefulSet may have created the pod before the old PVC was gone.
				_, _ = j.Lab.TryKubectl(ctx, "delete", "-n", j.Namespace, "pod", pod, "--grace-period=1")
			}
			return err
		})
	}
}

// TestJourneyForkOfFive leaves a key only on a stopped member. Two empty members then elect the two lagging members, and lose their volumes again.
func TestJourneyForkOfFive(t *testing.T) {
	t.Parallel()
	j := beginJourney(t, shapes.Start(t, shapes.Options{Kind: shapes.Plain, Members: 5}))
	pods := j.Pods()
	if j.Leader(t) != pods[2] {
		j.run("move-leader "+j.Ref+" --to "+pods[2]+taskFlags, 0)
	}
	j.put("common")
	cutOff := []*lab.Fault{j.Lab.Partition(t, j.Namespace, pods[0]), j.Lab.Partition(t, j.Namespace, pods[1])}
	time.Sleep(8 * time.Second) // An open connection would deliver the next entries when the partition ends.
	j.put("bypassed", pods[2])
	j.put("bypassed too", pods[2]) // Only a later entry makes the WAL record that the earlier one is committed.
	j.Lab.Crash(t, j.Namespace, pods[2], j.Container)
	j.loseVolumes(pods[3], pods[4])
	for _, pod := range pods[3:] {
		e2e.WaitFor(t, e2e.Settled, pod+" has bootstrapped", func(ctx context.Context) error {
			if log, _ := j.Lab.TryKubectl(ctx, "logs", "-n", j.Namespace, pod); !strings.Contains(log, "became pre-candidate") {
				return e2e.ErrNotYet
			}
			return nil
		})
	}
	for _, fault := range cutOff {
		fault.Heal(t)
	}
	j.put("later", pods[0])
	j.put("last", pods[1])
	j.loseVolumes(pods[3], pods[4])

	j.awaitDoctor("do not start " + pods[2] + " yet")
	refusal := j.run("restore "+j.Ref+" --yes --timeout=10m", 3, "SplitCluster", "--from member="+pods[2])
	if strings.Contains(refusal, "is intact, which is enough") {
		t.Errorf("the refusal advises a start: %s", refusal)
	}
	j.run("restore "+j.Ref+" --yes --timeout=10m --allow-data-loss --from member="+pods[2], 0, "the cluster is restored")
	j.wantKey("bypassed")
}

// TestJourneyScheduledUsers restores an idle cluster whose Job's pod is gone. Only a snapshot with a later user needs consent.
func TestJourneyScheduledUsers(t *testing.T) {
	t.Parallel()
	j := beginJourney(t, shapes.Start(t, shapes.Options{Kind: shapes.Plain}))
	pods, restore := j.Pods(), "restore "+j.Ref+" --yes --timeout=10m"
	j.put("kept")
	j.apply(`{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: backups}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 384Mi}}}}`)
	j.run("snapshot "+j.Ref+" --to pvc/backups --schedule @yearly --agent-image "+lab.AgentImage, 0)
	saveAndForget := func(job string) {
		before := j.kubectl("get", "cronjob", "-o", "jsonpath={..annotations}")
		j.saveScheduled(job)
		e2e.WaitFor(t, e2e.Settled, "the CronJob has the Job's report", func(context.Context) error {
			if now := j.kubectl("get", "cronjob", "-o", "jsonpath={..annotations}"); now == before || !strings.Contains(now, v1alpha1.AnnotationNewestSnapshot) {
				return e2e.ErrNotYet
			}
			return nil
		})
		j.kubectl("delete", "job", job, "--cascade=foreground")
	}
	saveAndForget("idle")
	j.loseVolumes(pods[0], pods[1])
	j.run(restore, 0, "the cluster is restored")
	j.wantKey("kept")

	down := j.Lab.Crash(t, j.Namespace, pods[2], j.Container)
	e2e.WaitFor(t, e2e.Settled, "a user is added", func(ctx context.Context) error {
		_, err := j.Client(t, pods[0]).UserAdd(ctx, "bob", "secret")
		return err
	})
	saveAndForget("users")
	j.Hibernate(t)
	down.Heal(t)
	j.kubectl("delete", "pvc", j.Claims(pods[0])[0], j.Claims(pods[1])[0])
	j.run(restore, 3, "NewerData", "has other users or roles", "--from pvc/backups")
	j.run(restore+" --from pvc/backups --allow-data-loss", 0, "the cluster is restored")
	j.Wake(t)
	j.wantKey("kept")
	e2e.MustGet[*clientv3.AuthUserGetResponse](t)(j.Client(t).UserGet(t.Context(), "bob"))
}

// TestRestoreBackupAfterReturn gives up writes in a return, and later loses all volumes. The backup needs no consent for the archives of the return.
func TestRestoreBackupAfterReturn(t *testing.T) {
	t.Parallel()
	r, p := startRollingDruid(t, druid.EtcdOptions{StorageClass: lab.ClassStandard, Backups: true})
	from, w := r.saveEarlierData(t)
	w.Stop()
	r.restore(t, "", r.identity(t), "--from", from, "--allow-downtime", "--allow-data-loss")
	r.plugin(t, "archive", "list", "main").Contains(t, 0, "GIVEN-UP", "true")
	id := r.identity(t)
	e2e.MustGet[*clientv3.PutResponse](t)(p.Client(t).Put(t.Context(), "later", "kept"))
	p.snapshot(t, "delta")
	r.loseAllVolumes(t, p)
	r.restore(t, "", id)
	r.wantKeys(t, false)
	if got := e2e.MustGet[*clientv3.GetResponse](t)(p.Client(t).Get(t.Context(), "later")); got.Count != 1 {
		t.Error("the key from after the return is missing")
	}
	r.serving(t, "all members serve")
	r.says(t, "archive delete main --older-than=0 --yes", 0, "--allow-data-loss --dry-run")
	r.says(t, "archive delete main --older-than=0 --yes --allow-data-loss", 0, "A restore has given up these archives", "freed 3 archives")
}
