package executor

import (
	"strings"
	"testing"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/step"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// TestRestoreIsProven: a restore succeeds only by what every member answers (rule 12), and always ends and gives the cluster back.
func TestRestoreIsProven(t *testing.T) {
	answers := func(change func(*model.Member)) func(*sim) {
		return func(s *sim) {
			s.restore.answer = func(m *model.Member) {
				if m.Name == "main-1" {
					change(m)
				}
			}
		}
	}
	denies := func(method string) func(*sim) { return func(s *sim) { s.change = breakdowns["is denied"](s, method) } }
	for name, c := range map[string]struct {
		change        func(*sim)
		reason, words string
	}{
		"all is well":     {func(*sim) {}, v1alpha1.TaskReasonSucceeded, "the cluster is restored"},
		"another cluster": {answers(func(m *model.Member) { m.ClusterID.Value = "c1" }), v1alpha1.TaskReasonNotRestored, "main-1 is a member of cluster c1 instead of the restored cluster c2"},
		"no data":         {answers(func(m *model.Member) { m.Revision.Value = 1 }), v1alpha1.TaskReasonNotRestored, "main-1 has revision 1, but the restored data has at least revision 1000001000"},
		"a key is lost":   {func(s *sim) { s.restore.keys-- }, v1alpha1.TaskReasonDataDiffers, "has 19 keys, and the source had 20"},
		"an alarm": {
			answers(func(m *model.Member) { m.Live.Value.Alarms = []model.Alarm{{Type: "NOSPACE"}} }), v1alpha1.TaskReasonAlarm, "The data has alarm NOSPACE",
		},
		"no write is accepted": {denies("probeWrites"), v1alpha1.TaskReasonNotVerified, "write and delete a test key"},
		"hashes are denied":    {denies("hash"), v1alpha1.TaskReasonNotVerified, errForGood.Error()},
		"no password": {
			answers(func(m *model.Member) { m.Live.Value.Err, m.Live.Value.Refused = "user name is empty", true }), v1alpha1.TaskReasonNotVerified, "user name is empty",
		},
		"a member serves, and its status fails": {
			answers(func(m *model.Member) { m.Live.Value.Err = "the status has timed out" }), v1alpha1.TaskReasonNotVerified, "the status has timed out",
		},
		"a name is missing in the certificate": {
			answers(func(m *model.Member) {
				m.Live.Value = model.Live{Err: "x509", Endpoint: "e", NotAsked: true, Reached: true}
			}), v1alpha1.TaskReasonNotVerified, "x509",
		},
		"a policy drops the packets": {answers(func(m *model.Member) {
			m.Live.Value, m.PodState.Value.Etcd.State = model.Live{Err: "timed out", Endpoint: "e"}, "Running"
		}), v1alpha1.TaskReasonNotVerified, "main-1 is running, but the controller cannot query the member: timed out"},
	} {
		t.Run(name, func(t *testing.T) {
			s := newRestoreSim(t)
			c.change(s)
			if !s.passes(s.executor(), 200) {
				t.Fatalf("it does not end: %s", s.left())
			}
			s.wantVerdict(c.reason, c.words)
			if r := s.restore; r.Left || r.Set.Gated || c.reason == v1alpha1.TaskReasonSucceeded && !s.probed {
				t.Errorf("left: %t, gated: %t, a write was tried: %t", r.Left, r.Set.Gated, s.probed)
			}
		})
	}
}

// TestRestoredMemberDoesNotStart: the task waits and names the cause, until it is aborted.
func TestRestoredMemberDoesNotStart(t *testing.T) {
	s := newRestoreSim(t)
	s.restore.stuck = "main-1"
	if s.waitsFor(s.executor(), 200, v1alpha1.TaskReasonStarting); !strings.HasPrefix(s.task.Status.Message, "main-1 does not start: image etcd:typo can't be pulled. Fix the cause") {
		t.Errorf("%s: %s", s.task.Status.Phase, s.left())
	}
	s.abort()
	s.passes(s.executor(), 200)
	s.wantVerdict(v1alpha1.TaskReasonNotVerified, "can't be pulled")
}

// TestRestoreHibernated: whenever the Etcd is hibernated, the members get their volumes, and the task ends without starting them.
func TestRestoreHibernated(t *testing.T) {
	for _, after := range []step.Name{"", restore.StopMembers, restore.PlaceVolumes, restore.StartMembers} {
		s := newRestoreSim(t)
		s.restore.stuck = "main-1"
		s.onObserve = func(int) { s.restore.hibernated = after == "" || s.recorded(after) }
		if !s.passes(s.executor(), 200) {
			t.Fatalf("after %q it does not end: %s", after, s.left())
		}
		r, st := s.restore, s.task.Status
		verified := meta.FindStatusCondition(st.Conditions, v1alpha1.ConditionVerified)
		if st.Phase != v1alpha1.TaskSucceeded || verified == nil || verified.Reason != v1alpha1.TaskReasonHibernated {
			t.Errorf("after %q: %s, %v", after, st.Phase, verified)
		}
		if r.Left || r.Set.Gated || s.etcd.suspended || !r.Members[1].Claims[0].Placed() || after != restore.StartMembers && r.Set.Replicas != 0 {
			t.Errorf("after %q: %+v, suspended: %t", after, r.Objects, s.etcd.suspended)
		}
	}
}

// TestRestoreDenied: a pod that the namespace does not admit ends the task within a minute, before any member is stopped.
func TestRestoreDenied(t *testing.T) {
	s := newRestoreSim(t)
	s.change = func(method string, effect func() error) error {
		if method == "RequestTargets" {
			return apierrors.NewForbidden(schema.GroupResource{Resource: "pods"}, "trial", errForGood)
		}
		return effect()
	}
	ended := s.passes(s.executor(), 60)
	if st := s.task.Status; !ended || st.Phase != v1alpha1.TaskRejected || st.Reason != v1alpha1.TaskReasonDenied || !strings.Contains(st.Message, "is forbidden") ||
		s.recorded(restore.StopMembers) || s.restore.Left {
		t.Errorf("%s, %s: %s", st.Phase, st.Reason, st.Message)
	}
}

// TestSilence: whether a member that does not answer is down, or may serve others.
func TestSilence(t *testing.T) {
	var (
		timeout    = model.Live{Err: "timed out", Endpoint: "e"}
		unresolved = model.Live{Err: "no such host", Endpoint: "e", NotAsked: true}
		running    = model.Pod{Etcd: model.Container{State: "Running"}}
	)
	for name, c := range map[string]struct {
		live     model.Live
		pod      model.Pod
		notAsked bool
	}{
		"a running member times out":       {timeout, running, true},
		"one that has crashed":             {timeout, model.Pod{}, false},
		"one that refuses the connection":  {model.Live{Err: "refused", Endpoint: "e", Reached: true}, running, false},
		"a ready pod has no name":          {unresolved, model.Pod{Ready: "True"}, true},
		"a pod that is not ready has none": {unresolved, running, false},
	} {
		if got := liveStateOf(&model.Member{Live: known(c.live), PodState: known(c.pod)}, &restore.Objects{}, time.Time{}).NotAsked; got != c.notAsked {
			t.Errorf("%s: not asked is %t", name, got)
		}
	}
}

func TestOnlyLongRunningMemberIsSilent(t *testing.T) {
	now := time.Unix(1e9, 0)
	for age, want := range map[time.Duration]bool{10 * time.Second: false, time.Hour: true} {
		m := &model.Member{
			Live:     known(model.Live{Err: "timed out", Endpoint: "http://main-0:2379"}),
			PodState: known(model.Pod{Etcd: model.Container{State: "Running", Since: now.Add(-age)}}),
		}
		if got := liveStateOf(m, &restore.Objects{}, now).IsSilent; got != want {
			t.Errorf("after %s: got %t, want %t", age, got, want)
		}
	}
}

// The kubelet shows CrashLoopBackOff only for a part of each loop.
func TestCrashLoopIsStuckThroughout(t *testing.T) {
	now := time.Unix(1e9, 0)
	for name, c := range map[string]struct {
		etcd    model.Container
		isStuck bool
	}{
		"waits":           {model.Container{State: "Waiting", Reason: "CrashLoopBackOff", Restarts: 9}, true},
		"has exited":      {model.Container{State: "Terminated", Restarts: 9}, true},
		"runs briefly":    {model.Container{State: "Running", Since: now.Add(-time.Second), Restarts: 9}, true},
		"has recovered":   {model.Container{State: "Running", Since: now.Add(-time.Minute), Restarts: 9}, false},
		"has exited once": {model.Container{State: "Terminated", Restarts: 1}, false},
	} {
		pod := model.Pod{Phase: "Running", Ready: "False", ReadySince: now.Add(-time.Hour), Etcd: c.etcd}
		m := &model.Member{PodState: model.Known(pod, model.SourceWorkload, now)}
		if got := liveStateOf(m, &restore.Objects{}, now).Stuck; (got != "") != c.isStuck {
			t.Errorf("%s: got %q, want stuck to be %t", name, got, c.isStuck)
		}
	}
}
