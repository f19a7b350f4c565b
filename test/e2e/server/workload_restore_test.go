package server

import (
	"context"
	"encoding/json"
	"maps"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/test/e2e"
)

// testKeptVolume: only a volume that was a member's of this cluster can be restored.
func testKeptVolume(t *testing.T, w *workloads) {
	w.createFullSet(t)
	volume := w.boundClaim(t, "data-main-1", "slow").Spec.VolumeName
	w.task.Spec.Config = v1alpha1.TaskConfig{Restore: &v1alpha1.Restore{Source: v1alpha1.RestoreFromArchive, ArchiveName: volume}}
	want := func(words string) {
		t.Helper()
		o, err := w.clients.Restore.ReadRestore(t.Context(), w.cluster, w.task)
		e2e.NoError(t, err)
		if !strings.Contains(o.Archive, words) || words == "" && o.Archive != "" {
			t.Errorf("want %q: %q", words, o.Archive)
		}
	}
	recordOf := func(cluster string) string {
		record := e2e.MustGet[[]byte](t)(json.Marshal(v1alpha1.ArchiveRecord{Cluster: v1alpha1.ClusterReference{Kind: "StatefulSet", Name: cluster}, Member: cluster + "-1"}))
		return string(e2e.MustGet[[]byte](t)(json.Marshal(map[string]any{"metadata": map[string]any{"annotations": map[string]string{v1alpha1.AnnotationArchive: string(record)}}})))
	}
	w.merge(t, "", persistentVolumes, volume, `{"status":{"phase":"Bound"}}`, "status")
	want("PVC data-main-1 uses volume " + volume)
	w.merge(t, "", persistentVolumes, volume, `{"spec":{"persistentVolumeReclaimPolicy":"Retain"}}`)
	w.merge(t, "", persistentVolumes, volume, `{"status":{"phase":"Released"}}`, "status")
	want("")
	w.merge(t, "", persistentVolumes, volume, recordOf("other"))
	want("has data of another cluster, StatefulSet other")
	w.merge(t, "", persistentVolumes, volume, recordOf("main"))
	want("")
	w.merge(t, "", persistentVolumes, volume, `{"spec":{"claimRef":{"namespace":"default"}}}`)
	want("was not used in namespace " + w.namespace)
	w.task.Spec.Config.Restore.ArchiveName = "none"
	want("there is no volume none")
}

// testReadBeside: the kubelet relabels a volume for SELinux unless it is read-only at its claim, which would lock out a member that has a pod.
func testReadBeside(t *testing.T, w *workloads) {
	w.createFullSet(t)
	node := &corev1.Node{Name: w.runningPod(t, "main-1", corev1.ConditionFalse, nil).Spec.NodeName}
	e2e.MustGet[*corev1.Node](t)(w.client.CoreV1().Nodes().Create(t.Context(), node, metav1.CreateOptions{}))
	defer func() {
		e2e.NoError(t, w.client.CoreV1().Nodes().Delete(t.Context(), node.Name, metav1.DeleteOptions{}))
	}()
	for _, claim := range []string{"data-main-1", "wal-main-1", "data-main-2", "wal-main-2"} {
		w.boundClaim(t, claim, "slow")
	}
	w.clients = e2e.NewSteps(t, w.Config, "agent:1")
	w.task.Spec.Config = v1alpha1.TaskConfig{Restore: &v1alpha1.Restore{Source: v1alpha1.RestoreFromSurvivor}}
	e2e.NoError(t, json.Unmarshal([]byte(`[{"name":"main-1"},{"name":"main-2"}]`), &w.task.Spec.Members))
	e2e.NoError(t, w.clients.Restore.SurveyData(t.Context(), w.cluster, w.task, []string{"main-1", "main-2"}))
	readers := e2e.MustGet[*corev1.PodList](t)(w.client.CoreV1().Pods(w.namespace).List(t.Context(), metav1.ListOptions{LabelSelector: v1alpha1.LabelRestoreOf}))
	got := map[string]bool{}
	for _, pod := range readers.Items {
		for _, v := range pod.Spec.Volumes {
			if claim := v.PersistentVolumeClaim; claim != nil {
				got[claim.ClaimName] = claim.ReadOnly
			}
		}
	}
	if want := map[string]bool{"data-main-1": true, "wal-main-1": true, "data-main-2": false, "wal-main-2": false}; !maps.Equal(got, want) {
		t.Errorf("read-only are %v, want %v", got, want)
	}
}

// testPlaceVolumes: a member gets its restored volumes although the set is scaled up while its claims are deleted, which makes empty ones. The old volumes are
// retained.
func testPlaceVolumes(t *testing.T, w *workloads) {
	w.createFullSet(t)
	w.task.Spec.Config = v1alpha1.TaskConfig{Restore: &v1alpha1.Restore{Source: v1alpha1.RestoreFromSurvivor}}
	status, before := v1alpha1.TaskMemberStatus{Name: "main-1"}, map[string]*corev1.PersistentVolumeClaim{}
	for _, name := range []string{"wal-main-1", "data-main-1"} {
		before[name] = w.boundClaim(t, name, "slow")
		restored := w.boundClaim(t, "restored-"+name, "slow").Spec.VolumeName
		w.merge(t, "", persistentVolumes, restored, `{"spec":{"claimRef":{"name":"`+name+`"}}}`)
		status.Claims = append(status.Claims, v1alpha1.TaskClaim{Name: name, NewVolume: restored})
	}
	w.task.Status.Members = []v1alpha1.TaskMemberStatus{status}
	ctx, stop := context.WithCancel(t.Context())
	defer stop()
	go w.playClaims(ctx, before)
	e2e.NoError(t, w.clients.Restore.PlaceVolumes(t.Context(), w.cluster, w.task, "main-1"))
	for _, c := range status.Claims {
		if now := w.claim(t, c.Name); now.Spec.VolumeName != c.NewVolume || now.UID == before[c.Name].UID {
			t.Errorf("%s has volume %s, want %s", c.Name, now.Spec.VolumeName, c.NewVolume)
		}
		if p := w.policyOf(t, before[c.Name]); p != corev1.PersistentVolumeReclaimRetain {
			t.Errorf("the old volume of %s has policy %s", c.Name, p)
		}
	}
}

// playClaims does what the controllers do: deleted claims go, and those with a volume are bound. In place of the first claims new ones without a volume appear.
func (w *workloads) playClaims(ctx context.Context, first map[string]*corev1.PersistentVolumeClaim) {
	claims := w.client.CoreV1().PersistentVolumeClaims(w.namespace)
	for ; ctx.Err() == nil; time.Sleep(20 * time.Millisecond) {
		list, err := claims.List(ctx, metav1.ListOptions{})
		if err != nil {
			continue
		}
		for _, c := range list.Items {
			switch {
			case c.DeletionTimestamp != nil:
				_, _ = claims.Patch(ctx, c.Name, types.MergePatchType, []byte(`{"metadata":{"finalizers":null}}`), metav1.PatchOptions{})
				if old := first[c.Name]; old != nil && old.UID == c.UID {
					empty := &corev1.PersistentVolumeClaim{Name: c.Name, Spec: *old.Spec.DeepCopy()}
					empty.Spec.VolumeName = ""
					_, _ = claims.Create(ctx, empty, metav1.CreateOptions{})
				}
			case c.Spec.VolumeName != "" && c.Status.Phase != corev1.ClaimBound:
				c.Status.Phase = corev1.ClaimBound
				_, _ = claims.UpdateStatus(ctx, &c, metav1.UpdateOptions{})
			}
		}
	}
}
