package server

import (
	"context"
	"testing"

	"github.com/google/go-cmp/cmp"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/yaml"

	"github.com/etcdmember/kubectl-etcdmember/internal/inspect/source"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/kubeclient"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/volumes"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
	"github.com/etcdmember/kubectl-etcdmember/test/e2e"
)

var volumeSnapshots = schema.GroupVersionResource{Group: "snapshot.storage.k8s.io", Version: "v1", Resource: "volumesnapshots"}

// snapshotCRD has those fields of external-snapshotter's VolumeSnapshot that we write or read.
const snapshotCRD = `
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: volumesnapshots.snapshot.storage.k8s.io, annotations: {api-approved.kubernetes.io: unapproved}}
spec:
  group: snapshot.storage.k8s.io
  names: {kind: VolumeSnapshot, plural: volumesnapshots, singular: volumesnapshot, listKind: VolumeSnapshotList}
  scope: Namespaced
  versions:
  - name: v1
    served: true
    storage: true
    subresources: {status: {}}
    schema:
      openAPIV3Schema:
        type: object
        required: [spec]
        properties:
          spec:
            type: object
            required: [source]
            properties:
              source: {type: object, properties: {persistentVolumeClaimName: {type: string}, volumeSnapshotContentName: {type: string}}}
              volumeSnapshotClassName: {type: string}
          status:
            type: object
            properties:
              readyToUse: {type: boolean}
              restoreSize: {type: string}
              creationTime: {type: string, format: date-time}
              error: {type: object, properties: {message: {type: string}, time: {type: string, format: date-time}}}
`

// testArchives: volumes are labelled, and snapshots taken, listed and waited for. The test plays the storage driver.
func testArchives(t *testing.T, w *workloads) {
	ctx := t.Context()
	claim := w.boundClaim(t, "data-main-0", "slow")
	w.task.Spec.Config = v1alpha1.TaskConfig{Archive: &v1alpha1.Archive{Mode: v1alpha1.ArchiveVolumeSnapshot, VolumeSnapshotClassName: "csi"}}
	record := v1alpha1.ArchiveRecord{Cluster: w.task.Spec.ClusterRef, Member: "main-0", MemberID: "a1", Revision: 7, Task: "roll", Time: metav1.Unix(1790000000, 0)}
	snapshots := func() model.Fact[map[string]model.VolumeSnapshot] {
		t.Helper()
		return e2e.MustGet[*model.Workload](t)(w.clients.Facts.Read(ctx, w.cluster, w.task)).Snapshots
	}
	if got := snapshots(); got.Known() {
		t.Errorf("an API server without VolumeSnapshots: %+v", got)
	}
	def := &unstructured.Unstructured{}
	e2e.NoError(t, def.UnmarshalJSON(e2e.MustGet[[]byte](t)(yaml.YAMLToJSON([]byte(snapshotCRD)))))
	w.in(t, "", e2e.CRDs, def)
	e2e.WaitFor(t, e2e.Settled, "VolumeSnapshots are served", func(ctx context.Context) error {
		_, err := w.Dynamic.Resource(volumeSnapshots).Namespace(w.namespace).List(ctx, metav1.ListOptions{})
		return err
	})

	take := func(uid string) (string, error) {
		return w.clients.Volumes.SnapshotClaim(ctx, w.task, claim.Name, uid, record)
	}
	_, err := take(otherUID)
	e2e.WantError(t, err, "there is no PVC with UID "+otherUID)
	name := e2e.MustGet[string](t)(take(string(claim.UID)))
	if again := e2e.MustGet[string](t)(take(string(claim.UID))); again != name {
		t.Errorf("the task takes another snapshot of the same claim: %s and %s", name, again)
	}
	spec, _, _ := unstructured.NestedMap(w.get(t, w.namespace, volumeSnapshots, name).Object, "spec")
	if d := cmp.Diff(map[string]any{"volumeSnapshotClassName": "csi", "source": map[string]any{"persistentVolumeClaimName": claim.Name}}, spec); d != "" {
		t.Errorf("the snapshot's spec (-want +got):\n%s", d)
	}
	for status, want := range map[string]model.VolumeSnapshot{
		`{"status":{"readyToUse":false,"error":{"message":"quota"}}}`: {Message: "quota"},
		`{"status":{"readyToUse":true,"error":null}}`:                 {Ready: true},
	} {
		w.merge(t, w.namespace, volumeSnapshots, name, status, "status")
		if got := snapshots().Value[claim.Name]; got.Name != name || got.Ready != want.Ready || got.Message != want.Message {
			t.Errorf("%s: %+v", status, got)
		}
	}
	w.merge(t, w.namespace, volumeSnapshots, name, `{"status":{"readyToUse":true,"restoreSize":"2Gi","error":null}}`, "status")

	volume := claim.Spec.VolumeName
	label := func(namespace string) {
		t.Helper()
		e2e.NoError(t, w.clients.Volumes.LabelArchive(ctx, namespace, volume, record))
	}
	label(w.namespace)
	if w.get(t, "", persistentVolumes, volume).GetLabels() != nil {
		t.Error("a volume is labelled that is not retained")
	}
	w.merge(t, "", persistentVolumes, volume, `{"spec":{"persistentVolumeReclaimPolicy":"Retain"}}`)
	label("another")
	if w.get(t, "", persistentVolumes, volume).GetLabels() != nil {
		t.Error("a volume of another namespace is labelled")
	}
	label(w.namespace)
	e2e.NoError(t, w.clients.Volumes.LabelArchive(ctx, w.namespace, "gone", record))
	w.merge(t, "", persistentVolumes, volume, `{"status":{"phase":"`+string(corev1.VolumeReleased)+`"}}`, "status")
	marker := volumes.New(e2e.MustGet[*kubeclient.Clients](t)(kubeclient.New(w.Config)))
	for _, a := range []model.Archive{{Name: volume}, {Name: name, Snapshot: true}, {Name: "gone"}, {Name: "gone", Snapshot: true}} {
		e2e.NoError(t, marker.MarkContinued(ctx, w.namespace, a, model.Continuation{Volumes: []string{volume, "gone"}}))
		e2e.NoError(t, marker.MarkContinued(ctx, w.namespace, a, model.Continuation{ClusterIDs: []string{"c2"}}))
	}

	all, _, err := e2e.MustGet[*source.Server](t)(source.NewServer(w.Config)).Archives(ctx, w.namespace, nil)
	e2e.NoError(t, err)
	if len(all) != 2 {
		t.Fatalf("%+v", all)
	}
	for _, a := range all {
		if a.State != model.ArchiveKept || a.Member != "main-0" || a.MemberID != "a1" || a.Revision != 7 || a.Size != 2*gibi || !a.Recorded || a.Name != map[bool]string{true: name, false: volume}[a.Snapshot] {
			t.Errorf("%+v", a)
		}
		if d := cmp.Diff(&model.Continuation{Volumes: []string{volume}, ClusterIDs: []string{"c2"}}, a.Continued); d != "" {
			t.Errorf("the continuation of %s (-want +got):\n%s", a.Name, d)
		}
	}
}

const gibi = 1 << 30
