package cli

import (
	"encoding/json"
	"fmt"
	"maps"
	"net/http"
	"strings"
	"testing"

	"github.com/etcdmember/kubectl-etcdmember/internal/screen/printer"
	"github.com/etcdmember/kubectl-etcdmember/test/clitest"
	"github.com/etcdmember/kubectl-etcdmember/test/listserver"
)

// retainedObjects returns two StatefulSets that were never adopted, and the volumes that a StorageClass has retained.
func retainedObjects(replicas int) string {
	const set = `{apiVersion: apps/v1, kind: StatefulSet, metadata: {name: %s, namespace: ns, uid: %[1]s}, spec: {replicas: %d, ordinals: {start: 4},
  selector: {matchLabels: {app: %[1]s}}, volumeClaimTemplates: [{metadata: {name: data}}, {metadata: {name: wal}}], template: {spec: {containers: [{name: etcd, image: etcd,
  command: [etcd, --data-dir=/data, --wal-dir=/wal], volumeMounts: [{name: data, mountPath: /data}, {name: wal, mountPath: /wal}]}]}}}}`
	const volume = `{apiVersion: v1, kind: PersistentVolume, metadata: {name: %s, annotations: {pv.kubernetes.io/provisioned-by: x, %s}},
  spec: {persistentVolumeReclaimPolicy: Retain, claimRef: {namespace: %s, name: %s}}, status: {phase: %s, lastPhaseTransitionTime: "2020-01-02T00:00:00Z"}}`
	const read = `etcdmember.github.io/archive-former-claim: '{"name":"data-main-5","released":"2020-01-01T00:00:00Z","cluster":"main","temporary":"reader"}'`
	const readByEarlierRelease = `etcdmember.github.io/archive: '{"cluster":{"kind":"StatefulSet","name":"main"},"member":"main-0","time":"2020-01-01T00:00:00Z","noSuccessor":"NotVerified"}'`
	objects := []string{fmt.Sprintf(set, "main", replicas), fmt.Sprintf(set, "main-1", replicas)}
	for _, v := range [][]any{
		{"data", "", "ns", "data-main-4", "Released"},
		{"wal", "", "ns", "wal-main-4", "Released"},
		{"scaled-in", "", "ns", "data-main-9", "Released"},
		{"longer-name", "", "ns", "data-main-1-4", "Released"},
		{"read", read, "ns", "reader", "Released"},
		{"being-read", read, "ns", "reader", "Bound"},
		{"reused", read, "ns", "data-postgres-0", "Released"},
		{"reserved", "", "ns", "data-main-8", "Available"},
		{"other-template", "", "ns", "logs-main-4", "Released"},
		{"other-namespace", "", "gone", "data-main-4", "Released"},
		{"read-in-other-namespace", read, "gone", "reader", "Released"},
		{"read-by-earlier-release", readByEarlierRelease, "gone", "reader", "Released"},
	} {
		objects = append(objects, fmt.Sprintf(volume, v...))
	}
	return strings.Join(objects, "\n---\n")
}

func TestRetainedVolumesAreListed(t *testing.T) {
	want := map[string]string{
		"data": "main main-4 Kept", "wal": "main main-4 Kept", "scaled-in": "main main-9 Kept", "longer-name": "main-1 main-1-4 Kept",
		"read": "main main-5 Kept", "being-read": "main main-5 InUse",
	}
	for _, replicas := range []int{0, 1, 3} {
		var stdout, stderr clitest.Buffer
		code := plugin(t.Context(), listserver.Start(t, retainedObjects(replicas)).Kubeconfig(t), &stdout, &stderr, "archive", "list", "-o", "json")
		var list printer.ArchiveList
		if err := json.Unmarshal([]byte(stdout.String()), &list); err != nil || code != 0 {
			t.Fatalf("exit code %d, %v: %s", code, err, &stderr)
		}
		got := map[string]string{}
		for _, a := range list.Items {
			got[a.Name] = fmt.Sprint(a.ClusterRef.Name, " ", a.Member, " ", a.State)
		}
		if !maps.Equal(got, want) {
			t.Errorf("with %d replicas: got %v, want %v", replicas, got, want)
		}
	}
}

func TestRetainedVolumesAreNeverPruned(t *testing.T) {
	s := listserver.Start(t, retainedObjects(0))
	s.Refuse("gone", http.StatusNotFound) // The namespace of that name is deleted.
	var stdout, stderr clitest.Buffer
	code := plugin(t.Context(), s.Kubeconfig(t), &stdout, &stderr, "archive", "prune", "-A", "--older-than=0", "--deleted-namespaces", "--dry-run=client")
	for _, want := range []string{"freed 0 archives", "keeps 1 archive: no task has archived this volume", "keeps 1 archive: a PVC uses the volume", "keeps 5 archives: the archive needs a manual step"} {
		if code != 0 || !strings.Contains(stdout.String(), want) {
			t.Errorf("exit code %d, want %q in: %s%s", code, want, &stdout, &stderr)
		}
	}
}
