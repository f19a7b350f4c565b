package cli

import (
	"encoding/json"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/cli/invocation"
	"github.com/etcdmember/kubectl-etcdmember/internal/screen/printer"
	"github.com/etcdmember/kubectl-etcdmember/test/clitest"
	"github.com/etcdmember/kubectl-etcdmember/test/listserver"
)

// archiveObjects are a cluster that uses one volume, volumes that were kept of it by tasks of several versions, and volumes of others.
const archiveObjects = `{apiVersion: apps/v1, kind: StatefulSet, metadata: {name: main, namespace: ns, uid: s}, spec: {replicas: 1, selector: {matchLabels: {app: etcd}}, volumeClaimTemplates: [{metadata: {name: data}}], template: {metadata: {labels: {app: etcd}}, spec: {containers: [{name: etcd, image: etcd, command: [etcd, --data-dir=/data], volumeMounts: [{name: data, mountPath: /data}]}]}}}}
---
{apiVersion: v1, kind: Pod, metadata: {name: main-0, namespace: ns, uid: p, labels: {app: etcd}, ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: main, uid: s, controller: true}]}, spec: {volumes: [{name: data, persistentVolumeClaim: {claimName: data-main-0}}], containers: [{name: etcd, image: etcd, command: [etcd, --data-dir=/data], volumeMounts: [{name: data, mountPath: /data}]}]}}
---
{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: data-main-0, namespace: ns, uid: c}, spec: {volumeName: pv-used}, status: {phase: Bound}}
---
{apiVersion: druid.gardener.cloud/v1alpha1, kind: EtcdMember, metadata: {name: main-0, namespace: ns, uid: m}, spec: {clusterRef: {kind: StatefulSet, name: main}, podName: main-0}}
---
{apiVersion: druid.gardener.cloud/v1alpha1, kind: EtcdMemberTask, metadata: {name: roll, namespace: ns}, spec: {clusterRef: {kind: StatefulSet, name: main}}, status: {phase: Succeeded, archives: [{name: pv-task, location: pv-task, member: main-0, createdAt: "2026-12-02T00:00:00Z"}]}}
---
{apiVersion: druid.gardener.cloud/v1alpha1, kind: EtcdMemberTask, metadata: {name: again, namespace: ns}, spec: {clusterRef: {kind: StatefulSet, name: main}, config: {restore: {archiveName: pv-needed}}}, status: {phase: Waiting}}
---
{apiVersion: v1, kind: PersistentVolume, metadata: {name: pv-used, annotations: {pv.kubernetes.io/provisioned-by: x}}, spec: {persistentVolumeReclaimPolicy: Retain, claimRef: {namespace: ns, name: data-main-0}}, status: {phase: Bound}}
---
{apiVersion: v1, kind: PersistentVolume, metadata: {name: pv-old, annotations: {pv.kubernetes.io/provisioned-by: x}}, spec: {persistentVolumeReclaimPolicy: Retain, capacity: {storage: 1Gi}, claimRef: {namespace: ns, name: data-main-0}}, status: {phase: Released, lastPhaseTransitionTime: "2026-12-01T00:00:00Z"}}
---
{apiVersion: v1, kind: PersistentVolume, metadata: {name: pv-task}, spec: {persistentVolumeReclaimPolicy: Retain, claimRef: {namespace: ns, name: data-main-0}}, status: {phase: Released}}
---
{apiVersion: v1, kind: PersistentVolume, metadata: {name: pv-needed, annotations: {pv.kubernetes.io/provisioned-by: x, etcdmember.github.io/archive: '{"cluster":{"kind":"StatefulSet","name":"gone"},"member":"gone-1","clusterID":"c1","memberID":"a1","revision":42,"task":"t","time":"2026-12-03T00:00:00Z"}'}}, spec: {persistentVolumeReclaimPolicy: Retain, claimRef: {namespace: ns, name: data-gone-1}}, status: {phase: Released}}
---
{apiVersion: v1, kind: PersistentVolume, metadata: {name: pv-deleting}, spec: {persistentVolumeReclaimPolicy: Delete, claimRef: {namespace: ns, name: data-main-0}}, status: {phase: Released, lastPhaseTransitionTime: "2026-12-04T00:00:00Z"}}
---
{apiVersion: v1, kind: PersistentVolume, metadata: {name: pv-another-app}, spec: {persistentVolumeReclaimPolicy: Retain, claimRef: {namespace: ns, name: data-postgres-0}}, status: {phase: Released}}
---
{apiVersion: v1, kind: PersistentVolume, metadata: {name: pv-another-namespace}, spec: {persistentVolumeReclaimPolicy: Retain, claimRef: {namespace: other, name: data-main-0}}, status: {phase: Released}}
---
{apiVersion: v1, kind: PersistentVolume, metadata: {name: pv-node}, spec: {persistentVolumeReclaimPolicy: Retain, claimRef: {namespace: ns, name: data-main-0}, nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [here]}]}]}}}, status: {phase: Released, lastPhaseTransitionTime: "2026-12-05T00:00:00Z"}}
---
{apiVersion: v1, kind: PersistentVolume, metadata: {name: pv-no-node}, spec: {persistentVolumeReclaimPolicy: Retain, claimRef: {namespace: ns, name: data-main-0}, nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [gone]}]}]}}}, status: {phase: Released, lastPhaseTransitionTime: "2026-12-06T00:00:00Z"}}
---
{apiVersion: v1, kind: Node, metadata: {name: here, labels: {kubernetes.io/hostname: here}}}
---
{apiVersion: v1, kind: PersistentVolume, metadata: {name: pv-free}, spec: {persistentVolumeReclaimPolicy: Retain}, status: {phase: Available}}
---
{apiVersion: snapshot.storage.k8s.io/v1, kind: VolumeSnapshot, metadata: {name: snap, namespace: ns, labels: {etcdmember.github.io/archive-of: main, etcdmember.github.io/archive-member: main-0}}, spec: {source: {persistentVolumeClaimName: data-main-0}}, status: {readyToUse: false, error: {message: no such class}}}`

func TestArchiveList(t *testing.T) {
	s := listserver.Start(t, archiveObjects)
	list := func(args ...string) map[string]printer.Archive {
		t.Helper()
		var stdout, stderr clitest.Buffer
		if code := plugin(t.Context(), s.Kubeconfig(t), &stdout, &stderr, append([]string{"archive", "list", "-o", "json"}, args...)...); code != 0 {
			t.Fatalf("exit code %d: %s", code, &stderr)
		}
		var l printer.ArchiveList
		if err := json.Unmarshal([]byte(stdout.String()), &l); err != nil || l.Kind != "ArchiveList" {
			t.Fatalf("%v: %s", err, &stdout)
		}
		all := map[string]printer.Archive{}
		for _, a := range l.Items {
			all[a.Name] = a
		}
		return all
	}
	all := list()
	want := map[string]printer.Archive{
		"pv-old":      {State: "Kept", Member: "main-0", SizeBytes: 1 << 30},
		"pv-task":     {State: "Kept", Member: "main-0", KeptBy: "roll"},
		"pv-needed":   {State: "Kept", Member: "gone-1", KeptBy: "t", NeededBy: "again", Revision: 42, ClusterID: "c1", MemberID: "a1"},
		"pv-deleting": {State: "Deleting", Member: "main-0"},
		"pv-node":     {State: "Kept", Member: "main-0"},
		"pv-no-node":  {State: "Unknown", Member: "main-0", Message: "the volume is on a disk of node gone, which no longer exists"},
		"snap":        {State: "Failed", Member: "main-0", Message: "no such class"},
	}
	if len(all) != len(want) {
		t.Errorf("%d archives, want %d: %+v", len(all), len(want), all)
	}
	for name, w := range want {
		a := all[name]
		got := printer.Archive{State: a.State, Message: a.Message, Member: a.Member, SizeBytes: a.SizeBytes, KeptBy: a.KeptBy, NeededBy: a.NeededBy, Revision: a.Revision, ClusterID: a.ClusterID, MemberID: a.MemberID}
		if got != w {
			t.Errorf("%s: %+v, want %+v", name, got, w)
		}
	}
	if of := list("gone"); len(of) != 1 || of["pv-needed"].ClusterRef.Name != "gone" {
		t.Errorf("archives of a deleted cluster: %+v", of)
	}
	// The server has no Namespace objects, as after a shoot's deletion.
	if of := list("-A"); of["pv-needed"].State != "Kept" {
		t.Errorf("archives of all namespaces: %+v", of)
	}
	s.Refuse("nodes", http.StatusForbidden)
	if a := list()["pv-node"]; a.State != "Unknown" || !strings.Contains(a.Message, "Nodes cannot be listed") {
		t.Errorf("without the right to list nodes: %+v", a)
	}
	s.Refuse("persistentvolumes", http.StatusForbidden)
	if told := list(); told["pv-task"].State != "Unknown" || told["pv-old"].Name != "" {
		t.Errorf("without the right to list volumes: %+v", told)
	}
}

// TestArchiveDeleteRefused: nothing is deleted that is used, needed, or perhaps somebody else's.
func TestArchiveDeleteRefused(t *testing.T) {
	s := listserver.Start(t, archiveObjects)
	for name, tc := range map[string]struct {
		code int
		says string
	}{
		"pv-needed":      {invocation.ExitRefused, "task again is not finished and refers to this archive"},
		"pv-old":         {invocation.ExitRefused, "kubectl patch pv pv-old"},
		"pv-task":        {invocation.ExitRefused, "no storage driver has created the volume"},
		"pv-deleting":    {invocation.ExitRefused, "its state is Deleting"},
		"pv-used":        {invocation.ExitError, "no archive pv-used in namespace ns"},
		"pv-another-app": {invocation.ExitError, "no archive pv-another-app"},
	} {
		var stdout, stderr clitest.Buffer
		if code := plugin(t.Context(), s.Kubeconfig(t), &stdout, &stderr, "archive", "delete", name, "--yes"); code != tc.code || !strings.Contains(stderr.String(), tc.says) {
			t.Errorf("%s: exit code %d: %s; want %d and %q", name, code, &stderr, tc.code, tc.says)
		}
	}
}

// TestArchiveVerifyRefused: only a volume is read that nobody uses.
func TestArchiveVerifyRefused(t *testing.T) {
	s := listserver.Start(t, archiveObjects)
	for name, tc := range map[string]struct {
		code int
		says string
	}{
		"snap":        {invocation.ExitRefused, "its state is Failed"},
		"pv-deleting": {invocation.ExitRefused, "its state is Deleting"},
		"pv-no-node":  {invocation.ExitRefused, "node gone, which no longer exists"},
		"pv-used":     {invocation.ExitError, "no archive pv-used"},
	} {
		var stdout, stderr clitest.Buffer
		if code := plugin(t.Context(), s.Kubeconfig(t), &stdout, &stderr, "archive", "verify", name); code != tc.code || !strings.Contains(stderr.String(), tc.says) {
			t.Errorf("%s: exit code %d: %s; want %d and %q", name, code, &stderr, tc.code, tc.says)
		}
	}
}

// TestPruneOnRecord has a healthy cluster on volume pv-used, which was restored, with archives from before and after.
func TestPruneOnRecord(t *testing.T) {
	now := time.Now().UTC().Format(time.RFC3339)
	objects := strings.Split(archiveObjects, "\n---\n")[:4]
	objects[1] = strings.TrimSuffix(objects[1], "}") + `, status: {phase: Running, conditions: [{type: Ready, status: "True"}], containerStatuses: [{name: etcd, ready: true, state: {running: {}}}]}}`
	objects[3] = strings.TrimSuffix(objects[3], "}") + fmt.Sprintf(`, status: {id: a1, clusterID: c2, revision: 1000000080, state: Started, subState: Leader,
		publishedAt: %q, publishedBy: {type: Observer, samplingInterval: 15s}, conditions: [{type: Ready, status: "True", reason: Serving}]}}`, now)
	objects = append(objects, `{apiVersion: v1, kind: PersistentVolume, metadata: {name: pv-used, uid: u}, spec: {nfs: {server: s, path: /shared}}, status: {phase: Bound}}`)
	for name, record := range map[string]string{
		"first":    `"clusterID":"c1","revision":50,"successor":"source"`,
		"source":   `"clusterID":"c1","revision":70,"successor":"pv-used","successorUID":"u","restoredClusterID":"c2","restoredRevision":1000000070`,
		"rolled":   `"clusterID":"c1","revision":50,"successor":"lost"`,
		"earlier":  `"clusterID":"c2","revision":1000000070`,
		"left-out": `"clusterID":"c1","revision":94,"noSuccessor":"LeftOut"`,
		"wrecked":  `"clusterID":"c1","revision":75,"noSuccessor":"LeftOut"`,
		"before":   `"clusterID":"c1","revision":94`,
		"namesake": `"clusterID":"c2","revision":1000000070,"successor":"pv-used","successorUID":"other"`,
		"shared":   `"clusterID":"c2","revision":1000000070,"successor":"pv-used"`,
	} {
		objects = append(objects, fmt.Sprintf(`{apiVersion: v1, kind: PersistentVolume, metadata: {name: %s, annotations: {pv.kubernetes.io/provisioned-by: x,
			etcdmember.github.io/archive-continued: '{"volumes":{"source":""},"clusterIDs":["c2"]}',
			etcdmember.github.io/archive: '{"cluster":{"kind":"StatefulSet","name":"main"},"member":"main-0","time":"2020-01-01T00:00:00Z",%s}'}},
			spec: {persistentVolumeReclaimPolicy: Retain, nfs: {server: s, path: /%[1]s}, claimRef: {namespace: ns, name: data-main-0}}, status: {phase: Released}}`, name, record))
	}
	s := listserver.Start(t, strings.Join(objects, "\n---\n"))
	says := func(args string, code int, parts ...string) {
		t.Helper()
		var out clitest.Buffer
		got := plugin(t.Context(), s.Kubeconfig(t), &out, &out, strings.Fields(args)...)
		for _, part := range parts {
			if got != code || !strings.Contains(out.String(), part) {
				t.Fatalf("%s: exit code %d, want %d and %q:\n%s", args, got, code, part, &out)
			}
		}
	}
	says("status", 0, "Healthy")
	says("archive prune --older-than=1d --dry-run=client", 0, "freed 3 archives", "first: left-out", "first: before", "first: namesake", "first: shared", "may not free any space")
	says("archive prune --older-than=1d --dry-run=client", 0, "the data of 1 kept archive", "archive delete sts/main -n ns --older-than 1d --dry-run")
	says("archive delete main --older-than=1d --dry-run", 0, "\nrolled ", "freed 4 archives (dry run)",
		"keeps left-out of main-0: this volume may have writes that were not restored", "keeps before of", "keeps namesake of", "keeps shared of")
	says("archive delete main --older-than=1d --dry-run", 0, "given up the data of 1 kept archive", "--older-than 1d --allow-data-loss --dry-run")
	says("archive delete main --older-than=1d --dry-run --allow-data-loss", 0, "freed 5 archives", "exist nowhere else:\nARCHIVE ", "\nwrecked ",
		"lost permanently", "keeps left-out of main-0: the cluster has a lower revision", "archive delete left-out -n ns")
	says("archive delete main --older-than=100y --dry-run", 0, "freed 0 archives", "keeps rolled of main-0: too young")
	says("archive delete main --older-than=1d", invocation.ExitError, "delete 4 archives permanently", "confirm with --yes")
	says("archive delete main --older-than= --yes", invocation.ExitError, "--older-than is required")
	says("archive delete --older-than=1d --yes", invocation.ExitError, "name exactly one cluster")
	says("archive delete rolled --older-than=1d --yes", invocation.ExitError, "no cluster rolled in namespace ns")
	says("archive delete rolled --deleted-namespaces --yes", invocation.ExitError, "requires --older-than")
	says("archive delete left-out rolled rolled --dry-run", 0, "archive left-out deleted (dry run)\narchive rolled deleted (dry run)\n")
	says("archive delete left-out shared --yes", invocation.ExitRefused, "shared is not deleted")
	says("archive delete shared --yes", invocation.ExitRefused, "volume pv-used has the same storage")
	says("archive show left-out", 0, "Revision:    >=94", "none (LeftOut)")
}

func TestArchivesAreCompleted(t *testing.T) {
	kubeconfig := listserver.Start(t, archiveObjects).Kubeconfig(t)
	for args, want := range map[string]string{
		"archive delete pv-":           "pv-old",
		"archive show pv-":             "pv-old",
		"archive verify pv-":           "pv-old",
		"restore main --from archive=": "archive=pv-old",
	} {
		var stdout, stderr clitest.Buffer
		plugin(t.Context(), kubeconfig, &stdout, &stderr, strings.Fields("__complete "+args)...)
		got := strings.Fields(stdout.String())
		if !slices.Contains(got, want) || strings.Contains(stdout.String(), "pv-used") || !slices.Contains(got, ":4") {
			t.Errorf("%s: got %q, want %s, and neither pv-used nor files", args, got, want)
		}
	}
}
