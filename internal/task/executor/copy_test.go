package executor

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/api/resource"

	"github.com/etcdmember/kubectl-etcdmember/internal/roll/builder"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// copySims are clusters that move to a smaller volume of another class by copying. Only the first names the method.
var copySims = map[string]func(t testing.TB) *sim{
	"three members": func(t testing.TB) *sim {
		s := newCopySim(t, 3)
		s.task.Spec.Config.RollVolumes.Method, s.set.management = v1alpha1.RollByCopy, "OrderedReady"
		return s
	},
	"one member of druid": func(t testing.TB) *sim {
		s := newCopySim(t, 1)
		s.druid, s.task.Spec.AllowDowntime, s.task.Spec.ClusterRef.Kind, s.objects["main-0"].Spec.ClusterRef.Kind = true, new(true), "Etcd", "Etcd"
		return s
	},
	"hibernated": func(t testing.TB) *sim {
		s := newCopySim(t, 3)
		s.hibernated = true
		clear(s.pods)
		clear(s.objects) // the controller has deleted the EtcdMembers
		for i := range s.task.Spec.Members {
			m := &s.task.Spec.Members[i]
			m.UID = v1alpha1.UID(s.claims["data-"+m.Name].uid)
		}
		return s
	},
}

func newCopySim(t testing.TB, replicas int) *sim {
	return newSim(t, replicas, v1alpha1.TaskConfig{RollVolumes: &v1alpha1.RollVolumes{StorageClassName: "fast", Size: new(resource.MustParse("256Mi")), Soak: soak(1)}})
}

// runCopy carries a task out, although its steps may fail, and checks what must hold however it ends.
func (s *sim) runCopy() {
	t := s.t
	t.Helper()
	before, ids := copyClaims(s.claims), fmt.Sprint(s.members)
	for e, passes := s.executor(), 0; s.task != nil && (!s.task.Status.Phase.Finished() || s.locked != ""); passes++ {
		if _, _ = e.Reconcile(t.Context(), "ns", s.task.Name); s.dead {
			e = s.executor()
		}
		if s.tick(); passes > simLimit {
			t.Fatalf("not finished: %s: %s; copy: %+v; violations: %v", s.task.Status.Reason, s.task.Status.Message, s.copy, s.violations)
		}
	}
	st := s.task.Status
	for name, old := range before {
		now := s.claims[name]
		archived := slices.ContainsFunc(st.Archives, func(a v1alpha1.TaskArchive) bool { return a.Location == old.volume })
		switch moved := now != nil && now.volume != old.volume; {
		case now == nil || s.retained[now.volume] || s.data[old.volume] == nil:
			t.Errorf("claim %s is %+v; retained: %v", name, now, s.retained)
		case moved != archived || moved != s.retained[old.volume]:
			t.Errorf("claim %s has moved: %t; its old volume is listed: %t, and retained: %t", name, moved, archived, s.retained[old.volume])
		case st.Phase == v1alpha1.TaskSucceeded && (now.class != "fast" || now.size != 256*mega):
			t.Errorf("claim %s is %+v", name, now)
		case !s.hibernated && s.pods[strings.TrimPrefix(name, "data-")].ended:
			t.Errorf("the pod of claim %s is still held", name)
		}
	}
	if c := s.copy; c.held != "" || c.guarded || c.age > 0 || c.standIn != nil || len(c.early) > 0 || ids != fmt.Sprint(s.members) {
		t.Errorf("left over: %+v; members were %s and are %v", c, ids, s.members)
	}
	s.wantQuiet()
}

func TestCopy(t *testing.T) {
	for name, arrange := range copySims {
		t.Run(name, func(t *testing.T) {
			s := arrange(t)
			management := s.set.management
			s.runCopy()
			st := s.task.Status
			if st.Phase != v1alpha1.TaskSucceeded || st.Workload.Method != v1alpha1.VolumesCopied || st.Members[0].Copy.Copied.Value() != 3*mega {
				t.Fatalf("%+v", st)
			}
			if c := st.Members[0].Claims[0]; c.OldSettings.StorageClassName != "slow" || c.NewSettings.StorageClassName != "fast" || c.NewSettings.Size.Value() != 256*mega {
				t.Errorf("the PVC's settings are recorded as %+v before, and %+v after", c.OldSettings, c.NewSettings)
			}
			// The estimate for the next member depends on what the executor really records.
			recorded := builder.NewView(&model.Cluster{Members: []model.Member{{Name: st.Members[0].Name}}}, nil, s.task, time.Time{}).Members[0].Record
			if measured := recorded.Down > 0; measured == s.hibernated {
				t.Errorf("a downtime of %s is read from the status %+v", recorded.Down, st)
			}
			class, intent := "fast", model.ClaimIntent{}
			if s.druid {
				class, intent = "slow", model.ClaimIntent{StorageClass: "fast", Size: 256 * mega}
			}
			if s.set.class != class || s.intent != intent || s.set.management != management || s.set.strategy != "RollingUpdate" {
				t.Errorf("the set is %+v, with the intent %+v", s.set, s.intent)
			}
			if unverified := meta.IsStatusConditionFalse(st.Conditions, v1alpha1.ConditionVerified); unverified != s.hibernated || s.hibernated && len(s.pods) > 0 {
				t.Errorf("conditions %+v, pods %v", st.Conditions, s.pods)
			}
			if revision := st.Members[0].Copy.Revision; !s.hibernated && revision != simRevision {
				t.Errorf("revision %d was recorded", revision)
			}
		})
	}
}

// TestCopyFaults causes one fault at each call of a copy.
func TestCopyFaults(t *testing.T) {
	succeeds := []v1alpha1.TaskPhase{v1alpha1.TaskSucceeded}
	for fault, tc := range map[string]struct {
		cause func(s *sim)
		ends  []v1alpha1.TaskPhase
	}{
		"a crash before the call": {func(s *sim) { s.failAt = s.calls }, succeeds},
		"a crash after the call":  {func(s *sim) { s.failAt, s.after = s.calls, true }, succeeds},
		"the cluster wakes up":    {func(s *sim) { s.wake() }, succeeds},
		"the copier is deleted": {func(s *sim) {
			if c := &s.copy; c.age > 0 {
				c.age, c.requested, c.completed = 0, "", ""
			}
		}, succeeds},
		"the early copiers are deleted": {func(s *sim) {
			for _, e := range s.copy.early {
				e.age = 0
			}
		}, succeeds},
		"an abort":                 {func(s *sim) { s.task.Spec.Desired, s.task.ResourceVersion = v1alpha1.DesiredAborted, s.uid("rv") }, append(succeeds, v1alpha1.TaskAborted)},
		"the finalizer is removed": {func(s *sim) { s.copy.held, s.copy.placeholder = "", false }, append(succeeds, v1alpha1.TaskFailed)},
		"the new volume is full":   {func(s *sim) { s.copy.full = true }, append(succeeds, v1alpha1.TaskFailed)},
		"the new claim is denied":  {func(s *sim) { s.copy.denied = true }, append(succeeds, v1alpha1.TaskFailed)},
	} {
		for name, arrange := range copySims {
			t.Run(fault+"/"+name, func(t *testing.T) {
				t.Parallel()
				whole, seen := arrange(t), map[v1alpha1.TaskPhase]bool{}
				whole.runCopy()
				for k := 1; k <= whole.calls; k += sampled(2*whole.replicas - 1) { // each member repeats the calls of a single one
					s := arrange(t)
					s.onCall = func(n int) {
						if n == k {
							tc.cause(s)
						}
					}
					s.runCopy()
					if seen[s.task.Status.Phase] = true; t.Failed() || !slices.Contains(tc.ends, s.task.Status.Phase) {
						t.Fatalf("at call %d: %s: %s", k, s.task.Status.Phase, s.task.Status.Message)
					}
				}
				if triesEveryCall() && len(seen) != len(tc.ends) {
					t.Errorf("the task ended only as %v", seen)
				}
			})
		}
	}
}

// wake ends a hibernation after the task has chosen its method.
func (s *sim) wake() {
	if s.hibernated && s.task.Status.StartedAt != nil {
		s.hibernated, s.waking = false, true
	}
}
