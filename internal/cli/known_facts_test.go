package cli

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/inspect/source"
)

// singleMember is a ready cluster. The StatefulSet was created at 11:30, and the pod and the PVC at 11:40.
const singleMember = `
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: main, namespace: ns, uid: set, creationTimestamp: "2027-01-05T11:30:00Z"}
spec:
  replicas: 1
  selector: {matchLabels: {app: main}}
  template: {spec: {containers: [{name: etcd, image: etcd, command: [etcd], volumeMounts: [{name: data, mountPath: /data}]}]}}
  volumeClaimTemplates: [{metadata: {name: data}}]
status: {replicas: 1, readyReplicas: 1}
---
apiVersion: v1
kind: Pod
metadata: {name: main-0, namespace: ns, labels: {app: main}, creationTimestamp: "2027-01-05T11:40:00Z"}
spec:
  containers:
  - {name: etcd, image: etcd, command: [etcd], volumeMounts: [{name: data, mountPath: /data}], readinessProbe: {httpGet: {path: /readyz, port: 2379}}}
  volumes: [{name: data, persistentVolumeClaim: {claimName: data-main-0}}]
status:
  phase: Running
  conditions: [{type: Ready, status: "True"}]
  containerStatuses: [{name: etcd, ready: true, state: {running: {startedAt: "2027-01-05T11:40:01Z"}}}]
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: data-main-0, namespace: ns, uid: new, creationTimestamp: "2027-01-05T11:40:00Z"}
spec: {volumeName: pvc-new}
status: {phase: Bound}
`

// TestKnownFactsReachTheVerdict reads from a server, where selectors apply. status and doctor must agree.
func TestKnownFactsReachTheVerdict(t *testing.T) {
	const schedule = `{apiVersion: batch/v1, kind: CronJob, metadata: {name: main-snapshots, namespace: ns, annotations: {etcdmember.github.io/snapshot-of: sts/main}}}`
	const damage = `{"damaged":[{"endpoint":"http://main-0.main:2379","memberID":"a0","at":"2027-01-05T11:45:00Z","message":"page 7"}]}`
	job := func(minute int, directory, message string) string {
		return fmt.Sprintf(`{apiVersion: v1, kind: Pod,
			metadata: {name: job%d, namespace: ns, creationTimestamp: "2027-01-05T11:%[1]d:00Z", labels: {app.kubernetes.io/component: %s}},
			spec: {containers: [{name: snapshot, args: [snapshot, --cluster=main, --to=%s]}]},
			status: {phase: Succeeded, containerStatuses: [{name: snapshot, state: {terminated: {message: %q}}}]}}`, minute, "etcd-snapshot", directory, message)
	}
	creation := func(minute int, set string) string {
		return fmt.Sprintf(`{apiVersion: v1, kind: Event, metadata: {name: e, namespace: ns}, type: Normal, reason: SuccessfulCreate,
			involvedObject: {kind: StatefulSet, namespace: ns, name: main, uid: %s}, firstTimestamp: "2027-01-05T11:%d:00Z",
			message: create Claim data-main-0 Pod main-0 in StatefulSet main success}`, set, minute)
	}
	// A refused restore leaves EtcdMembers that know nothing about the earlier PVC.
	const adoptedLater = `{apiVersion: druid.gardener.cloud/v1alpha1, kind: EtcdMember, metadata: {name: main-0, namespace: ns,
		creationTimestamp: "2027-01-05T11:59:00Z"}, spec: {clusterRef: {kind: StatefulSet, name: main}}}`
	for name, tc := range map[string]struct {
		objects []string
		want    string
	}{
		"nothing": {},
		"Bitnami's CronJob has never succeeded": {[]string{`{apiVersion: batch/v1, kind: CronJob,
			spec: {schedule: "*/5 * * * *", jobTemplate: {spec: {template: {spec: {containers: [{image: bitnami/etcd}]}}}}},
			metadata: {name: main-snapshotter, namespace: ns, creationTimestamp: "2027-01-05T11:30:00Z"}}`}, "BackupMissing"},
		"an unrelated CronJob has never succeeded": {[]string{`{apiVersion: batch/v1, kind: CronJob,
			spec: {schedule: "*/5 * * * *", jobTemplate: {spec: {template: {spec: {containers: [{image: postgres, command: [pg_dump]}]}}}}},
			metadata: {name: main-backup, namespace: ns, creationTimestamp: "2027-01-05T11:30:00Z"}}`}, ""},
		"a Job has found damage":            {[]string{schedule, job(45, "a", damage)}, "DataCorrupt"},
		"a later Job has failed early":      {[]string{schedule, job(45, "a", damage+"\nerror: no member"), job(50, "a", "error: no bucket")}, "DataCorrupt"},
		"a later Job has saved elsewhere":   {[]string{schedule, job(45, "a", damage), job(50, "b", "{}")}, "DataCorrupt"},
		"a later Job has found intact data": {[]string{schedule, job(45, "a", damage), job(50, "a", "{}")}, ""},
		"the PVC was created before":        {[]string{creation(30, "set")}, "ClaimYoung"},
		"the cluster was adopted since":     {[]string{creation(30, "set"), adoptedLater}, "ClaimYoung"},
		"the PVC was created once":          {[]string{creation(40, "set")}, ""},
		"another StatefulSet had the PVC":   {[]string{creation(20, "earlier")}, ""},
		"an older volume is retained": {[]string{`{apiVersion: v1, kind: PersistentVolume, metadata: {name: pvc-old},
			spec: {persistentVolumeReclaimPolicy: Retain, claimRef: {namespace: ns, name: data-main-0}},
			status: {phase: Released, lastPhaseTransitionTime: "2027-01-05T11:20:00Z"}}`}, "ClaimYoung"},
	} {
		t.Run(name, func(t *testing.T) {
			file := filepath.Join(t.TempDir(), "objects.yaml")
			objects := strings.ReplaceAll(strings.Join(append([]string{singleMember}, tc.objects...), "\n---\n"), "\t", " ")
			if err := os.WriteFile(file, []byte(objects), 0o600); err != nil {
				t.Fatal(err)
			}
			server := serveState(t, file, time.Date(2027, 1, 5, 12, 0, 0, 0, time.UTC), func(source.LogOf) string { return "" })
			for _, command := range []string{"status", "doctor"} {
				r := given(t, "", command, "sts/main", server, "--live=false", "-o", `jsonpath={.verdict} {.findings[?(@.severity!="Notice")].code}`)
				if verdict, codes, _ := strings.Cut(r.stdout, " "); !strings.Contains(codes, tc.want) || (verdict == "Healthy") != (tc.want == "") {
					t.Errorf("%s prints %q and %q, want the finding %q", command, r.stdout, r.stderr, tc.want)
				}
			}
		})
	}
}

// TestEmptyStartInLongLog has a log whose last lines no longer show the start.
func TestEmptyStartInLongLog(t *testing.T) {
	const start = `{"level":"info","ts":"2027-01-05T11:40:01Z","msg":"starting an etcd server","member-initialized":%t}` + "\n"
	const later = `{"level":"info","ts":"2027-01-05T11:41:00Z","msg":"finished scheduled compaction"}` + "\n"
	file := filepath.Join(t.TempDir(), "objects.yaml")
	objects := strings.Replace(singleMember, `uid: new, creationTimestamp: "2027-01-05T11:40`, `uid: new, creationTimestamp: "2027-01-05T11:30`, 1)
	if err := os.WriteFile(file, []byte(objects), 0o600); err != nil {
		t.Fatal(err)
	}
	for hasData, want := range map[bool]string{true: "Healthy", false: "Degraded"} {
		server := serveState(t, file, time.Date(2027, 1, 5, 12, 0, 0, 0, time.UTC), func(source.LogOf) string {
			return fmt.Sprintf(start, hasData) + strings.Repeat(later, 5000)
		})
		if r := given(t, "", "status", "sts/main", server, "--live=false", "-o", "jsonpath={.verdict}"); r.stdout != want {
			t.Errorf("got %+v, want %s", r, want)
		}
	}
}
