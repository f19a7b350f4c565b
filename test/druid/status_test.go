package druid

import (
	"maps"
	"os"
	"path/filepath"
	"slices"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	appsv1 "k8s.io/api/apps/v1"
	coordinationv1 "k8s.io/api/coordination/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
)

// TestObserve has the stand-in look at what a real druid has looked at, and wants it to say what that has said.
func TestObserve(t *testing.T) {
	// Of these the objects tell something else than what druid had seen: they were read after its last look.
	later := map[string]string{
		"04a-leader-killed-2s":                     "a pod had been ready",
		"10b-storage-changed-sts-orphan-deleted":   "the StatefulSet had been there",
		"11a-lease-deleted-3s":                     "the Lease had been there",
		"15b-sts-recreated-small":                  "the StatefulSet had no status",
		"16a-upgrade-mixed":                        "a pod had been ready",
		"20a-new-pvc-pending-30s":                  "there had been an Event, of which none is captured, and no delta snapshot",
		"roll-orphan-first-1-orphaned":             "the StatefulSet had no status",
		"roll-orphan-first-m1-etcd-main-0-done":    "the Lease had its old holder",
		"roll-orphan-first-m1-etcd-main-0-learner": "the StatefulSet had another status",
	}
	files, err := filepath.Glob("../../internal/cli/testdata/druid/*/objects.yaml")
	if err != nil || len(files) < 30 {
		t.Fatalf("there are %d captured states: %v", len(files), err)
	}
	for _, file := range files {
		state := filepath.Base(filepath.Dir(file))
		t.Run(state, func(t *testing.T) {
			etcds, s := captured(t, file)
			same := true
			for _, e := range etcds {
				want := e.Status
				if len(want.Conditions) == 0 {
					continue
				}
				got := observe(e, s.of(e, want.Conditions[0].LastUpdateTime.Time), Real())
				d := cmp.Diff(told(want), told(got))
				same = same && d == ""
				if d != "" && later[state] == "" {
					t.Errorf("Etcd %s (-druid +stand-in):\n%s", e.Name, d)
				}
			}
			if same && later[state] != "" {
				t.Errorf("it is said that %s, and yet the stand-in says what druid did", later[state])
			}
		})
	}
}

// told is what a status says, without when.
func told(st etcdStatus) any {
	conditions := map[string]condition{}
	for _, c := range st.Conditions {
		c.LastTransitionTime, c.LastUpdateTime = metav1.Time{}, metav1.Time{}
		conditions[c.Type] = c
	}
	members := slices.Clone(st.Members)
	for i := range members {
		members[i].LastTransitionTime = metav1.Time{}
	}
	return map[string]any{"conditions": conditions, "members": members, "ready": *st.Ready, "replicas": []int32{st.CurrentReplicas, st.ReadyReplicas, st.Replicas},
		"selector": st.Selector, "etcd": *st.Etcd}
}

// all are the objects of a namespace.
type all struct {
	seen
	sets map[string]*appsv1.StatefulSet
}

// of is what is seen of one Etcd at a time.
func (a all) of(e *etcd, now time.Time) seen {
	s := a.seen
	s.now, s.set, s.full, s.delta = now, a.sets[e.Name], a.leases[e.fullSnapshotLease()], a.leases[e.deltaSnapshotLease()]
	return s
}

func captured(t *testing.T, file string) ([]*etcd, all) {
	t.Helper()
	text, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	objects, err := documents(text)
	if err != nil {
		t.Fatal(err)
	}
	etcds := map[string]*etcd{}
	s := all{sets: map[string]*appsv1.StatefulSet{}}
	s.leases, s.pods, s.claims = map[string]*coordinationv1.Lease{}, map[string]*corev1.Pod{}, map[string]*corev1.PersistentVolumeClaim{}
	for _, o := range objects {
		into := func(typed any) {
			if err := runtime.DefaultUnstructuredConverter.FromUnstructured(o.Object, typed); err != nil {
				t.Fatalf("%s %s: %v", o.GetKind(), o.GetName(), err)
			}
		}
		switch name := o.GetName(); o.GetKind() {
		case "Etcd":
			etcds[name] = &etcd{}
			into(etcds[name])
		case "StatefulSet":
			s.sets[name] = &appsv1.StatefulSet{}
			into(s.sets[name])
		case "Lease":
			s.leases[name] = &coordinationv1.Lease{}
			into(s.leases[name])
		case "Pod":
			s.pods[name] = &corev1.Pod{}
			into(s.pods[name])
		case "PersistentVolumeClaim":
			s.claims[name] = &corev1.PersistentVolumeClaim{}
			into(s.claims[name])
		}
	}
	return slices.Collect(maps.Values(etcds)), s
}
