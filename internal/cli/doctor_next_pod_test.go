package cli

import (
	"strings"
	"testing"
)

// Binding retained volumes to new PVCs stops all members, which must be able to start again.
func TestDoctorTriesNextPod(t *testing.T) {
	const volume = "\n---\n{apiVersion: v1, kind: PersistentVolume, metadata: {name: pv-N}, spec: {persistentVolumeReclaimPolicy: Retain}}"
	const owner = "uid: pod-N, ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: plain, uid: set, controller: true}],"
	objects := strings.Replace(setOfServingPods, "command: [etcd]", "command: [etcd], envFrom: [{configMapRef: {name: settings}}]", 1) +
		servingPods(`, deletionTimestamp: "2027-01-05T09:59:00Z"`)
	for _, n := range []string{"0", "1", "2"} {
		objects = strings.Replace(objects, "uid: pod-"+n+",", strings.ReplaceAll(owner, "-N", "-"+n), 1) + strings.ReplaceAll(volume, "-N", "-"+n)
	}
	const settings, stop = "\n---\n{apiVersion: v1, kind: ConfigMap, metadata: {name: settings, namespace: ns}}", "bind the volumes"
	file, cluster := saveAndServe(t, objects)
	_, intact := saveAndServe(t, objects+settings)
	for name, tc := range map[string]struct{ source, want, forbidden string }{
		"a missing ConfigMap":   {cluster, "the replacement pod lacks ConfigMap settings", stop},
		"an existing ConfigMap": {intact, stop, "NextPodFails"},
		"a file":                {file, "(this needs new pods to start, which is not confirmed)", "NextPodFails"},
	} {
		got := given(t, "", "doctor", "plain", "-n", "ns", "-o", "wide", tc.source)
		if text := strings.Join(strings.Fields(got.stdout), " "); !strings.Contains(text, tc.want) || strings.Contains(text, tc.forbidden) {
			t.Errorf("with %s, want %q and not %q in:\n%s%s", name, tc.want, tc.forbidden, got.stdout, got.stderr)
		}
	}
}
