package executor

import (
	"context"
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

func TestResultNamesMemberThatIsDown(t *testing.T) {
	const down = ". main-0 does not serve yet. See 'kubectl etcdmember doctor sts/main -n ns --live'"
	task := &v1alpha1.EtcdMemberTask{}
	task.Namespace, task.Status.Workload = "ns", &v1alpha1.TaskWorkload{Method: v1alpha1.VolumesCopied}
	task.Status.Members = []memberStatus{{Name: "main-0", Phase: v1alpha1.TaskMemberInProgress}}
	for name, c := range map[string]struct {
		replicas    int
		answer      model.Live
		ready, want string
	}{
		"back":       {1, model.Live{Serves: true}, "False", ""},
		"down":       {1, model.Live{Err: "no answer"}, "False", down},
		"no leader":  {3, model.Live{}, "True", down},
		"no access":  {1, model.Live{Err: "forbidden"}, "True", ""},
		"hibernated": {0, model.Live{Err: "no pod"}, "", ""},
	} {
		cluster := &model.Cluster{
			Key: model.Key{Namespace: "ns", Kind: model.KindStatefulSet, Name: "main"}, Wanted: model.Known(c.replicas, model.SourceWorkload, time.Time{}),
			Members: []model.Member{{Name: "main-0", Live: model.Known(c.answer, model.SourceLive, time.Time{})}},
		}
		cluster.Members[0].PodState.Value.Ready = c.ready
		if got := stillDownMessage(task, cluster); got != c.want {
			t.Errorf("%s: got %q, want %q", name, got, c.want)
		}
	}
}

// TestRefreshBeforeEnd: whoever sees that a task has ended also sees the members' status from after its last step.
func TestRefreshBeforeEnd(t *testing.T) {
	s := copySims["three members"](t)
	e, refreshed := s.executor(), 0
	e.refresh = func(_ context.Context, key model.Key) {
		if refreshed++; key.Name != "main" || s.task.Status.Phase.Finished() || memberBeingMoved(s.task) != nil {
			t.Errorf("%v is refreshed while the task is %s at %s", key, s.task.Status.Phase, s.task.Status.Step)
		}
	}
	s.finish(e)
	if refreshed != 1 {
		t.Errorf("it was refreshed %d times, and is %s", refreshed, s.task.Status.Phase)
	}
}

func TestResultStatesLostQuorum(t *testing.T) {
	const lost = ". The cluster was without a quorum during the task. No member served clients for up to "
	const lookUp = ". To look for the cause, run 'kubectl etcdmember timeline sts/main -n ns'"
	task := &v1alpha1.EtcdMemberTask{Namespace: "ns"}
	task.Spec.ClusterRef = v1alpha1.ClusterReference{Kind: "StatefulSet", Name: "main"}
	for name, c := range map[string]struct {
		voters, quorum int32
		failures       int64
		gap            time.Duration
		want           string
	}{
		"lost":          {0, 2, 4, 5123 * time.Millisecond, lost + "5.1s" + lookUp},
		"one long read": {0, 2, 1, 8 * time.Second, lost + "8s" + lookUp},
		"one slow read": {0, 2, 1, 1734 * time.Millisecond, ". Clients may have waited once for up to 1.7s, which needs no action"},
		"one slow read, all voters": {
			3, 2, 1, 1200 * time.Millisecond, ". Clients may have waited once for up to 1.2s, which needs no action",
		},
		"separate slow reads": {2, 2, 3, 1200 * time.Millisecond, ". Clients may have waited for up to 1.2s"},
		"kept":                {2, 2, 0, 300 * time.Millisecond, ""},
		"a new leader":        {0, 2, 1, 500 * time.Millisecond, ""},
		"a member was slow":   {1, 2, 0, 2 * time.Second, ""},
		"a single member":     {0, 1, 9, 7 * time.Second, ""},
	} {
		task.Status.Evidence = &v1alpha1.TaskEvidence{MinimumVoters: &c.voters, Quorum: &c.quorum, Failures: &c.failures, LongestGap: &metav1.Duration{Duration: c.gap}}
		if got := describeLostQuorum(task, v1alpha1.TaskSucceeded, &advice.Marks{}); got != c.want {
			t.Errorf("%s: got %q, want %q", name, got, c.want)
		}
		// The failed read may be the beginning of the outage that has ended the task.
		if got := describeLostQuorum(task, v1alpha1.TaskFailed, &advice.Marks{}); strings.Contains(got, "no action") {
			t.Errorf("%s: a failed task says %q", name, got)
		}
	}
}

func TestResultStatesOutageOfService(t *testing.T) {
	stopped := time.Date(2026, 1, 1, 0, 0, 0, 0, time.UTC)
	task := &v1alpha1.EtcdMemberTask{}
	task.Status.Members = []memberStatus{{Name: "main-0", OldPodUID: "old"}}
	task.Status.Steps = []v1alpha1.TaskStep{{Name: "DeleteOnlyPod", Member: "main-0", RecordedAt: v1alpha1.NewMicroTime(stopped)}, {Name: "FinishMember", Member: "main-0"}}
	for name, c := range map[string]struct {
		replicas int
		pod      model.Pod
		want     string
	}{
		"ready":         {1, model.Pod{Ready: "True", ReadySince: stopped.Add(70 * time.Second)}, ". The Service was down for about 70s, until the pod of main-0 was ready"},
		"not ready":     {1, model.Pod{Ready: "False"}, ". The pod of main-0 is not ready yet, so the Service has been down for 80s so far"},
		"not restarted": {1, model.Pod{UID: "old", Ready: "True"}, ""},
		"three members": {3, model.Pod{Ready: "False"}, ""},
	} {
		cluster := &model.Cluster{
			Wanted:  model.Known(c.replicas, model.SourceWorkload, stopped),
			Members: []model.Member{{Name: "main-0", PodState: model.Known(c.pod, model.SourceWorkload, stopped)}},
		}
		if got := describeServiceOutage(task, cluster, stopped.Add(80*time.Second)); got != c.want {
			t.Errorf("%s: got %q, want %q", name, got, c.want)
		}
	}
}
