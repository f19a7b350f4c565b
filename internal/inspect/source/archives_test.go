package source

import (
	"encoding/json"
	"fmt"
	"slices"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"

	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// TestArchiveAwaited: a directory that is named after a claim is not deleted while the next claim of that name is about to get it.
func TestArchiveAwaited(t *testing.T) {
	const byClaim = "/disks/ns_data-e-0"
	for name, test := range map[string]struct {
		dir      string
		replicas int
		claim    *model.Claim
		refused  bool
	}{
		"the claim is pending":            {byClaim, 1, &model.Claim{}, true},
		"it is pending while hibernated":  {byClaim, 0, &model.Claim{}, true},
		"it is about to be created":       {byClaim, 1, nil, true},
		"it is about to be replaced":      {byClaim, 1, &model.Claim{Volume: "other", Deleting: time.Now()}, true},
		"it has another directory":        {byClaim, 1, &model.Claim{Volume: "other"}, false},
		"nobody creates it":               {byClaim, 0, nil, false},
		"each volume has its own":         {"/disks/pvc-1_ns_data-e-0", 1, nil, false},
		"the directory has no such names": {"/disks/a", 1, nil, false},
	} {
		pv := corev1.PersistentVolume{}
		pv.Name, pv.Annotations = "pvc-1", map[string]string{v1alpha1.AnnotationArchive: `{"cluster": {"kind": "StatefulSet", "name": "e"}, "member": "e-0"}`}
		pv.Spec.HostPath, pv.Spec.ClaimRef = &corev1.HostPathVolumeSource{Path: test.dir}, &corev1.ObjectReference{Namespace: "ns", Name: "data-e-0"}
		c := model.Cluster{Key: model.Key{Kind: model.KindStatefulSet, Namespace: "ns", Name: "e"}, Wanted: model.Known(test.replicas, model.SourceWorkload, time.Time{})}
		if test.claim != nil {
			test.claim.Name = "data-e-0"
			c.Members = []model.Member{{Name: "e-0", Pod: "e-0", Claim: model.Known(*test.claim, model.SourceClaim, time.Time{})}}
		}
		raw, err := json.Marshal(pv)
		if err != nil {
			t.Fatal(err)
		}
		listed := &listing{items: make(chan json.RawMessage, 1)}
		listed.items <- raw
		close(listed.items)
		set := archiveSet{clusters: []model.Cluster{c}}
		if err := set.collectVolumes(&Set{}, listed); err != nil {
			t.Fatal(err)
		}
		if all := set.archives("ns"); len(all) != 1 || (safety.DeleteArchive(all[0]) != nil) != test.refused {
			t.Errorf("%s: the archives are %+v, want a refusal: %t", name, all, test.refused)
		}
	}
}

// TestArchivesFromTasksAreListedOnce reads archives as a user who cannot list PersistentVolumes.
func TestArchivesFromTasksAreListedOnce(t *testing.T) {
	task := func(name, location string, hour int) string {
		return fmt.Sprintf(`{"metadata": {"namespace": "ns", "name": %q}, "spec": {"clusterRef": {"kind": "StatefulSet", "name": "e"}},
			"status": {"archives": [{"member": "e-0", "location": %q, "createdAt": "2026-01-01T%02d:00:00Z"}]}}`, name, location, hour)
	}
	set := archiveSet{volumesUnlisted: true}
	tasks := "[" + task("first", "pvc-1", 1) + "," + task("last", "pvc-1", 3) + "," + task("between", "pvc-1", 2) + "," + task("snapshot", "snap-1", 4) + "]"
	if err := json.Unmarshal([]byte(tasks), &set.tasks); err != nil {
		t.Fatal(err)
	}
	if err := json.Unmarshal([]byte(`[{"metadata": {"namespace": "ns", "name": "snap-1"}, "status": {"readyToUse": true}}]`), &set.snapshots); err != nil {
		t.Fatal(err)
	}
	var got []string
	for _, a := range set.archives("ns") {
		got = append(got, fmt.Sprint(a.Name, "/", a.State, "/", a.Task))
	}
	if want := []string{"snap-1/Kept/", "pvc-1/Unknown/last"}; !slices.Equal(got, want) {
		t.Errorf("the archives are %v, want %v", got, want)
	}
}
