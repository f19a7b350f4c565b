package volumes

import (
	"encoding/json"
	"net/http"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"

	"github.com/etcdmember/kubectl-etcdmember/test/kubetest"
)

// TestSwapTouchesPendingClaim has a binder that binds a PVC only when the PVC changes.
func TestSwapTouchesPendingClaim(t *testing.T) {
	for phase, wantBound := range map[corev1.PersistentVolumePhase]bool{
		corev1.VolumeBound: true, corev1.VolumeAvailable: false,
	} {
		pv := kubetest.RetainedVolume("new", "data-main-0", "uid")
		claim := kubetest.ClaimOfVolume(pv)
		claim.APIVersion, claim.Kind = "v1", "PersistentVolumeClaim"
		pv.Status.Phase, claim.Status.Phase = phase, corev1.ClaimPending
		c := New(kubetest.Answering(t, func(r *http.Request) any {
			if strings.Contains(r.URL.Path, "/persistentvolumes/") {
				return pv
			}
			if r.Method == http.MethodPatch {
				if err := json.NewDecoder(r.Body).Decode(claim); err != nil { // A null becomes an empty value.
					t.Error(err)
				}
				claim.Status.Phase = corev1.ClaimBound
			}
			return claim
		}))
		var bound bool
		for range 2 {
			var err error
			bound, err = c.AdvanceSwap(t.Context(), Swap{Namespace: "ns", Name: claim.Name, Volume: pv.Name, Now: claim.DeepCopy()})
			if err != nil {
				t.Fatal(err)
			}
		}
		if bound != wantBound {
			t.Errorf("the volume is %s, and the PVC is %s", phase, claim.Status.Phase)
		}
		for key, value := range claim.Annotations {
			if value != "" {
				t.Errorf("the PVC keeps the annotation %s", key)
			}
		}
	}
}
