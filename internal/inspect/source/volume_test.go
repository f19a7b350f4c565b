package source

import (
	"testing"

	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// claimOfMember reads claim data-main-0 as that of a cluster's only member.
func claimOfMember(t *testing.T, claim object) model.Claim {
	t.Helper()
	return only(t, setOf(t, aSet("main", 1, "data"), aPod("main", 0, object{"name": "etcd"}, "data"), claim), "main").Members[0].Claim.Value
}

// TestClaimAttributes: only the status says which VolumeAttributesClass a volume has, and whether it can get the requested one.
func TestClaimAttributes(t *testing.T) {
	for name, c := range map[string]struct{ current, modify, failed string }{
		"only requested": {"", "", ""},
		"pending":        {"silver", "Pending", "the change is Pending, which usually means that VolumeAttributesClass gold does not exist"},
		"in progress":    {"silver", "InProgress", ""},
		"infeasible":     {"silver", "Infeasible", "the storage driver can't give the volume the attributes of class gold"},
		"applied":        {"gold", "", ""},
	} {
		t.Run(name, func(t *testing.T) {
			claim, status := aClaim("data-main-0", false), object{}
			if c.current != "" {
				status["currentVolumeAttributesClassName"] = c.current
			}
			if c.modify != "" {
				status["modifyVolumeStatus"] = object{"targetVolumeAttributesClassName": "gold", "status": c.modify}
			}
			claim["spec"], claim["status"] = object{"volumeAttributesClassName": "gold"}, status
			got := claimOfMember(t, claim)
			if got.AttributesClass != "gold" || got.CurrentAttributesClass != c.current {
				t.Errorf("it requests %q and has %q, want gold and %q", got.AttributesClass, got.CurrentAttributesClass, c.current)
			}
			if got.Resizing != (c.modify == "InProgress") {
				t.Errorf("Resizing is %t", got.Resizing)
			}
			if got.ResizeFailed != c.failed {
				t.Errorf("the failure is %q, want %q", got.ResizeFailed, c.failed)
			}
		})
	}
}

// TestClaimFinalizer: any finalizer blocks the deletion of a claim, but for the one that all claims have.
func TestClaimFinalizer(t *testing.T) {
	const inUse, snapshot = "kubernetes.io/pvc-protection", "snapshot.storage.kubernetes.io/pvc-as-source-protection"
	for _, c := range []struct {
		finalizers []string
		want       string
	}{
		{nil, ""},
		{[]string{inUse}, ""},
		{[]string{inUse, snapshot}, snapshot},
		{[]string{snapshot, inUse}, snapshot},
	} {
		claim := aClaim("data-main-0", false)
		claim["metadata"].(object)["finalizers"] = c.finalizers
		if got := claimOfMember(t, claim).Finalizer; got != c.want {
			t.Errorf("%v: got %q, want %q", c.finalizers, got, c.want)
		}
	}
}

// TestClaimDriver uses a PVC without annotations, as a copy or a restore leaves it.
func TestClaimDriver(t *testing.T) {
	for driver, isSingleMount := range map[string]bool{"topolvm.io": true, "ebs.csi.aws.com": false} {
		claim := aClaim("data-etcd-0", false)
		claim["spec"], claim["status"] = object{"volumeName": "pvc-1"}, object{"phase": "Bound"}
		volume := object{"apiVersion": "v1", "kind": "PersistentVolume", "metadata": object{"name": "pvc-1"}, "spec": object{"csi": object{"driver": driver}}}
		s := setOf(t, aSet("etcd", 1, "data"), aPod("etcd", 0, object{"name": "etcd", "image": "etcd:v3.6.4"}, "data"), claim, volume)
		if got := only(t, s, "etcd").Members[0].Claim.Value; got.SingleMount != isSingleMount || got.Driver != driver {
			t.Errorf("got driver %q and SingleMount %t, want %q and %t", got.Driver, got.SingleMount, driver, isSingleMount)
		}
	}
}
