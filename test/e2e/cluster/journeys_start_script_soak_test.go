//go:build soak

package cluster

import (
	"context"
	"encoding/json"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	clientv3 "go.etcd.io/etcd/client/v3"

	"github.com/etcdmember/kubectl-etcdmember/test/e2e"
	"github.com/etcdmember/kubectl-etcdmember/test/shapes"
	"github.com/etcdmember/kubectl-etcdmember/test/tier"
)

// addInitScript gives the members of a Plain cluster an init container that runs a script on their data.
func (j *journey) addInitScript(script string) {
	j.t.Helper()
	type object = map[string]any
	container := object{
		"name": "recover", "image": j.Lab.Image(j.t, "scripted-etcd"), "command": []string{"sh", "-ec", script},
		"volumeMounts":    []object{{"name": "etcd-data", "mountPath": "/data"}},
		"securityContext": object{"allowPrivilegeEscalation": false, "capabilities": object{"drop": []string{"ALL"}}},
	}
	patch, err := json.Marshal(object{"spec": object{"template": object{"spec": object{"initContainers": []object{container}}}}})
	e2e.NoError(j.t, err)
	j.kubectl("patch", j.Ref, "-p", string(patch))
}

// TestJourneyAfterUnknownScript starts members through a script that no check recognizes. The script returns to an older copy of the data directory,
// and a client writes at once. The way out is the copy that the confirmation has advised.
func TestJourneyAfterUnknownScript(t *testing.T) {
	tier.In(t, tier.SoakShapes)
	t.Parallel()
	j := beginJourney(t, shapes.Start(t, shapes.Options{Kind: shapes.Plain}))
	writes := startLedger(t, j.Cluster)
	writes.grown(t)
	j.stop()
	j.addInitScript("if [ -d /data/.old ]; then cp /data/.old/db /data/member/snap/db; cp /data/.old/*.wal /data/wal/; " +
		"else mkdir /data/.old; cp /data/member/snap/db /data/wal/*.wal /data/.old/; fi")
	restore := "restore " + j.Ref + " --timeout=10m"
	j.run(restore+" --yes", 0, "Data loss: none")
	writes.grown(t)
	j.stop()
	held := writes.acknowledged()

	j.run(j.advised(j.run(restore, 2, "No copy of the data exists"), "roll-volumes")+taskFlags, 0)
	failure := j.run(restore+" --yes", 1, "DataNotKept", "Copies remain in archive")
	if strings.Contains(failure, "No copy of the data exists") {
		t.Error("the confirmation overlooks the copy")
	}
	j.awaitDoctor("RestoreUnfinished")

	j.stop()
	j.kubectl("patch", j.Ref, "--type=json", "-p", `[{"op":"remove","path":"/spec/template/spec/initContainers"}]`)
	archive := regexp.MustCompile(`Copies remain in archive (\S+)`).FindStringSubmatch(failure)[1]
	j.run(restore+" --yes --allow-data-loss --from archive="+archive, 0)
	j.WaitRestored(t)
	wantKeys(t, j.Cluster, held)
	if out := j.Plugin(t, "doctor", j.Ref).Stdout; strings.Contains(out, "RestoreUnfinished") {
		t.Error("doctor still warns after a successful restore")
	}
}

// TestJourneyAfterAbortedRestore aborts a restore whose empty members must stay stopped, and follows doctor.
func TestJourneyAfterAbortedRestore(t *testing.T) {
	tier.In(t, tier.SoakShapes)
	t.Parallel()
	j := beginJourney(t, shapes.Start(t, shapes.Options{Kind: shapes.Plain}))
	pods, writes := j.Pods(), startLedger(t, j.Cluster)
	held := writes.grown(t)
	writes.grown(t) // The survivor has received the earlier writes by now.
	j.kubectl(slices.Concat([]string{"delete", "pvc", "--wait=false"}, j.Claims(pods[1]), j.Claims(pods[2]))...)
	j.kubectl("delete", "pod", pods[1], pods[2])

	restore := "restore " + j.Ref + " --yes --allow-data-loss --timeout=10m"
	done := make(chan struct{})
	go func() {
		defer close(done)
		j.Plugin(t, strings.Fields(restore)...)
	}()
	j.kubectl("wait", j.Ref, "--for=jsonpath={.spec.replicas}=0", "--timeout=5m")
	j.run("rollout abort "+j.Ref+" --timeout=5m", 0, "Do not scale the StatefulSet up")
	<-done

	j.kubectl("delete", "etcdmembertasks", "--all") // The warning outlives the task.
	j.run("doctor "+j.Ref+" --live", 1, "RestoreUnfinished", "do not scale the StatefulSet up", "kubectl etcdmember restore")
	j.run(restore, 0)
	j.WaitRestored(t)
	wantKeys(t, j.Cluster, held)
	j.stop()
	j.run("doctor "+j.Ref, 0, "Hibernated")
}

// TestJourneyErasingScriptWithAlarm rolls the pods of a chart whose database is full.
func TestJourneyErasingScriptWithAlarm(t *testing.T) {
	tier.In(t, tier.SoakShapes)
	t.Parallel()
	j := beginJourney(t, shapes.Start(t, shapes.Options{Kind: shapes.Chart, DisasterRecovery: true}))
	writes := startLedger(t, j.Cluster)
	j.TakePeriodicSnapshot(t)
	writes.grown(t)
	client := j.Client(t, j.Pods()[0])
	alarm := &pb.AlarmRequest{Action: pb.AlarmRequest_ACTIVATE, Alarm: pb.AlarmType_NOSPACE, MemberID: j.Status(t, j.Pods()[0]).Header.GetMemberId()}
	e2e.WaitFor(t, e2e.Settled, "the alarm is raised", func(ctx context.Context) error {
		_, err := clientv3.RetryMaintenanceClient(client, client.ActiveConnection()).Alarm(ctx, alarm)
		return err
	})
	held := writes.acknowledged()

	j.kubectl("patch", j.Ref, "-p", `{"spec":{"updateStrategy":{"type":"OnDelete","rollingUpdate":null},"template":{"metadata":{"annotations":{"new":"yes"}}}}}`)
	roll := "roll-pods " + j.Ref + " --soak=2s" + taskFlags
	j.turnScriptOff(j.run(roll, 3, "during alarm NOSPACE", "the existing pods still erase their data"))
	j.run(roll, 0)
	j.run("defrag "+j.Ref+" --disarm"+taskFlags, 0)
	wantKeys(t, j.Cluster, held)
}

// TestJourneyErasingScriptWithoutQuorum restores the survivor of a chart whose other members have lost their volumes.
func TestJourneyErasingScriptWithoutQuorum(t *testing.T) {
	tier.In(t, tier.SoakShapes)
	t.Parallel()
	j := beginJourney(t, shapes.Start(t, shapes.Options{Kind: shapes.Chart, DisasterRecovery: true}))
	pods, writes := j.Pods(), startLedger(t, j.Cluster)
	j.TakePeriodicSnapshot(t)
	held := writes.grown(t)
	writes.grown(t)
	for _, pod := range pods[1:] {
		j.Lab.Freeze(t, j.Namespace, pod, j.Container)
	}
	for _, pod := range pods[1:] {
		j.Damage(t, pod)
	}

	j.awaitDoctor("follow finding StartErasesData")
	restore := "restore " + j.Ref + " --yes --allow-data-loss --from member=" + pods[0] + " --timeout=10m"
	j.turnScriptOff(j.run(restore, 3, "StartErasesData", "OnDelete"))
	j.run(restore, 0, "the existing pods still erase their data", "the cluster is restored")
	j.WaitRestored(t)
	wantKeys(t, j.Cluster, held)
}

// TestRestoreWithProvisionalEtcd starts the members as they are, and then restores them from one member. Each time, the first member's script
// restarts etcd after the member has served.
func TestRestoreWithProvisionalEtcd(t *testing.T) {
	tier.In(t, tier.SoakShapes)
	t.Parallel()
	for name, options := range map[string]shapes.Options{
		"provisional": {Kind: shapes.Chart, Provisional: 25 * time.Second},
		"loopback":    {Kind: shapes.Chart, Loopback: true},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			j := beginJourney(t, shapes.Start(t, options))
			writes, restore := startLedger(t, j.Cluster), "restore "+j.Ref+" --yes --timeout=10m"
			writes.grown(t)
			j.stop()
			j.run(restore, 0, "Data loss: none")
			writes.grown(t)
			j.stop()
			held := writes.acknowledged()
			j.kubectl("delete", "pvc", j.Claims(j.Pods()[1])[0], j.Claims(j.Pods()[2])[0])
			j.run(restore+" --allow-data-loss", 0, "the cluster is restored")
			j.WaitRestored(t)
			wantKeys(t, j.Cluster, held)
		})
	}
}

// TestJourneyWithIDFile replaces a member and restores a cluster whose script fails without a file with the member's ID.
func TestJourneyWithIDFile(t *testing.T) {
	tier.In(t, tier.SoakShapes)
	t.Parallel()
	j := beginJourney(t, shapes.Start(t, shapes.Options{Kind: shapes.Plain}))
	j.put("kept")
	readIDs := func() map[string]string {
		list, err := j.Client(t).MemberList(t.Context())
		e2e.NoError(t, err)
		ids := map[string]string{}
		for _, m := range list.Members {
			ids[m.Name] = strconv.FormatUint(m.ID, 16)
		}
		return ids
	}
	wantIDFiles := func() {
		t.Helper()
		j.wantKey("kept")
		for pod, id := range readIDs() {
			if got := j.kubectl("logs", pod, "-c", "recover"); got != id {
				t.Errorf("the script of %s has read the ID %q, want %s", pod, got, id)
			}
		}
	}
	save := "touch /data/joined"
	for pod, id := range readIDs() {
		save += "; [ $HOSTNAME != " + pod + " ] || echo " + id + " >/data/member_id"
	}
	for _, script := range []string{save, "cat /data/member_id"} {
		j.addInitScript(script)
		j.kubectl("rollout", "status", j.Ref, "--timeout=5m")
	}

	j.run("replace "+j.Pods()[1]+taskFlags, 0, "will lack etcd-data/joined")
	wantIDFiles()

	file := filepath.Join(t.TempDir(), "snapshot.db")
	j.run("snapshot "+j.Ref+" --to "+file+" "+e2e.Patiently, 0)
	j.stop()
	j.run("restore "+j.Ref+" --yes --timeout=10m --allow-data-loss --from "+file, 0, "will lack etcd-data/joined", "needs a quorum")
	wantIDFiles()
}
