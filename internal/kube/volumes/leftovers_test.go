package volumes

import (
	"encoding/json"
	"fmt"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/client-go/kubernetes/fake"
	"k8s.io/client-go/rest"

	"github.com/etcdmember/kubectl-etcdmember/internal/kube/kubeclient"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/statefulset"
	"github.com/etcdmember/kubectl-etcdmember/test/kubetest"
)

func TestSettleVolumes(t *testing.T) {
	type objects = []runtime.Object
	task := kubetest.InterruptedCopy()
	old, copied := kubetest.RetainedVolume("old", "data-main-0", "a"), kubetest.RetainedVolume("new", CopyStandIn(task, "data-main-0"), "b")
	reserved := kubetest.RetainedVolume("new", "data-main-0", "")
	own, stand := kubetest.ClaimOfVolume(old), kubetest.ClaimOfVolume(copied)
	stand.OwnerReferences = []metav1.OwnerReference{kubeclient.OwnerOf(task)}
	orphan := kubetest.RetainedVolume("orphan", "data-main-0", "e")
	orphan.Annotations[statefulset.AnnotationPolicy] = "Delete"
	for name, c := range map[string]struct {
		objects       objects
		deleted, held bool
		want          string
	}{
		"namespace deleted in the last pass": {objects{old, copied, own, stand}, true, false, "new is kept, old is kept"},
		"namespace deleted in the switch":    {objects{old, reserved}, true, false, "new is kept, old is kept"},
		"or while the set is missing":        {objects{orphan, kubetest.RetainedVolume("other", "data-main-1", "f")}, true, false, "orphan is kept"},
		"forced in the switch":               {objects{old, reserved}, false, true, "new is kept, old is kept"},
		"forced just after it":               {objects{old, reserved, kubetest.ClaimOfVolume(reserved)}, false, true, "old is kept, new is bindable"},
		"cluster deleted":                    {objects{old, copied, own, stand}, false, false, "new is kept, old has Delete"},
		"left held on the old volume":        {objects{old, copied, own}, false, true, "new is kept"},
		"not recorded yet": {objects{
			kubetest.RetainedVolume("ours", RestoreStandIn(task, "data-main-0"), "c"), kubetest.RetainedVolume("theirs", "data-main-0-copy-00000000", "d"),
		}, true, false, "ours is kept"},
	} {
		clients := &kubeclient.Clients{Core: fake.NewClientset(c.objects...).CoreV1()}
		unused, err := New(clients).SettleVolumes(t.Context(), task, c.deleted, c.held)
		var got []string
		for _, a := range unused {
			got = append(got, a.Name+" is kept"+strings.TrimPrefix(a.Member, "main-0"))
		}
		all, _ := New(clients).listVolumes(t.Context())
		for _, pv := range all {
			if pv.Spec.ClaimRef.UID == "" {
				got = append(got, pv.Name+" is bindable")
			}
			if !isRetainedIn(&pv, "ns") {
				got = append(got, fmt.Sprint(pv.Name, " has ", pv.Spec.PersistentVolumeReclaimPolicy))
			}
		}
		if err != nil || strings.Join(got, ", ") != c.want {
			t.Errorf("%s: %q, want %q: %v", name, got, c.want, err)
		}
	}
}

// Somebody has removed the claimRef of a retained volume, and a temporary PVC was bound to that volume.
func TestSettleReusedVolume(t *testing.T) {
	task := kubetest.InterruptedCopy()
	task.CreationTimestamp, task.Status.Members = metav1.Now(), nil
	pv := kubetest.RetainedVolume("reused", RestoreStandIn(task, "data-main-0"), "c")
	c := New(&kubeclient.Clients{Core: fake.NewClientset(pv).CoreV1()})
	unused, err := c.SettleVolumes(t.Context(), task, false, false)
	all, _ := c.listVolumes(t.Context())
	if ref := all[0].Spec.ClaimRef; err != nil || len(unused) > 0 || ref.Name != "data-main-0" || ref.UID == "" {
		t.Errorf("got the claimRef %+v, the archives %v and the error %v, want a released volume of data-main-0", ref, unused, err)
	}
}

// A canary claim may bind to a volume that an earlier roll has retained and somebody has made available again.
// Its data must not be deleted.
func TestCanaryOnOldVolume(t *testing.T) {
	now := time.Now()
	for name, c := range map[string]struct {
		made    time.Time
		patched bool
	}{"made for the claim": {now.Add(time.Second), true}, "older than the claim": {now.Add(-24 * time.Hour), false}} {
		patched := false
		server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			w.Header().Set("Content-Type", "application/json")
			var answer any = metav1.Status{APIVersion: "v1", Kind: "Status", Status: metav1.StatusSuccess}
			if strings.Contains(r.URL.Path, "/persistentvolumes/") {
				pv := corev1.PersistentVolume{APIVersion: "v1", Kind: "PersistentVolume",
					Name: "pv", CreationTimestamp: metav1.NewTime(c.made), Annotations: map[string]string{annotationProvisioned: "csi"},
					Spec: corev1.PersistentVolumeSpec{PersistentVolumeReclaimPolicy: corev1.PersistentVolumeReclaimRetain, ClaimRef: &corev1.ObjectReference{UID: "u"}}}
				if r.Method == http.MethodPatch {
					patched = true
					pv.Spec.PersistentVolumeReclaimPolicy = corev1.PersistentVolumeReclaimDelete
				}
				answer = pv
			}
			if err := json.NewEncoder(w).Encode(answer); err != nil {
				t.Error(err)
			}
		}))
		clients, err := kubeclient.New(&rest.Config{Host: server.URL, ContentType: "application/json"})
		if err != nil {
			t.Fatal(err)
		}
		claim := &corev1.PersistentVolumeClaim{Namespace: "ns", Name: "canary", UID: "u", CreationTimestamp: metav1.NewTime(now),
			Spec: corev1.PersistentVolumeClaimSpec{VolumeName: "pv"}}
		if err := New(clients).DeleteWithVolume(t.Context(), claim); err != nil || patched != c.patched {
			t.Errorf("%s: the volume will be deleted: %v (%v)", name, patched, err)
		}
		server.Close()
	}
}
