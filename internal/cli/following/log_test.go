package following

import (
	"bytes"
	"regexp"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/google/go-cmp/cmp"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcdmember/kubectl-etcdmember/internal/cli/printing"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/test/clitest"
)

// TestLogHasTimesAndHeartbeat checks that each line has the elapsed time, and that a task which does not change is still reported.
func TestLogHasTimesAndHeartbeat(t *testing.T) {
	var out bytes.Buffer
	now, w, task := clitest.Now.Add(-40*time.Second), newFollower(&out), clitest.Task()
	w.Redraw, w.Now = false, func() time.Time { return now }
	task.CreationTimestamp, task.Status.Message = *task.Status.StartedAt, "main-1 is a learner"
	task.Status.Steps[0].RecordedAt = v1alpha1.NewMicroTime(task.CreationTimestamp.Add(time.Second))
	task.Status.Steps[1].RecordedAt = v1alpha1.NewMicroTime(task.CreationTimestamp.Add(61 * time.Second))
	for second := range 61 {
		if second == 50 {
			w.Failure = "can't read task/roll"
		}
		w.printProgress(task)
		now = now.Add(time.Second)
	}
	want := []string{
		"[1s] main-0: restarting",
		"[1m0s] main-0: done in 1m0s (1 of 2 members done, at main-1)",
		"[1m1s] main-1: restarting",
		"[1m35s] main-1 is a learner (1 of 2 members done, at main-1; about 25s until the last member is done)",
		"[1m50s] main-1 is a learner (1 of 2 members done, at main-1; about 10s until the last member is done)",
		"[2m5s] main-1 is a learner (1 of 2 members done, at main-1)",
		"[2m20s] can't read task/roll",
	}
	if d := cmp.Diff(want, strings.Split(strings.TrimSpace(out.String()), "\n")); d != "" {
		t.Errorf("(-want +got):\n%s", d)
	}
}

// TestLogOmitsWhatIsUsual follows a task through a short and a long wait, a minor step and the closing comparison.
func TestLogOmitsWhatIsUsual(t *testing.T) {
	var out bytes.Buffer
	now, w, task := clitest.Now, newFollower(&out), clitest.Task()
	w.Redraw, w.Now = false, func() time.Time { return now }
	task.CreationTimestamp, task.Status.Steps, task.Status.Members = metav1.NewTime(now), nil, nil
	show := func(seconds int, phase v1alpha1.TaskPhase, reason, message string) {
		task.Status.Phase, task.Status.Reason, task.Status.Message = phase, reason, message
		for range seconds {
			w.printProgress(task.DeepCopy())
			now = now.Add(time.Second)
		}
	}
	take := func(name string) {
		task.Status.Steps = append(task.Status.Steps, v1alpha1.TaskStep{Number: int32(len(task.Status.Steps) + 1), Name: name, RecordedAt: v1alpha1.NewMicroTime(now)})
		show(1, v1alpha1.TaskRunning, name, "")
	}
	take("RetainCopy")
	show(4, v1alpha1.TaskWaiting, v1alpha1.TaskReasonQuorumAtRisk, "connection refused")
	take("EvictPod")
	show(30, v1alpha1.TaskWaiting, v1alpha1.TaskReasonEvictionRefused, "the PDB forbids the eviction")
	take("CompareHashes")
	show(15, v1alpha1.TaskRunning, "CompareHashes", "comparing: 5 of 9 MiB")
	want := []string{
		"[5s] restarting",
		"[15s] Waiting (EvictionRefused): the PDB forbids the eviction",
		"[30s] still Waiting (EvictionRefused) (0 of 2 members done)",
		"[36s] verifying the data, while the members serve clients",
		"[51s] comparing: 5 of 9 MiB (0 of 2 members done)",
	}
	if d := cmp.Diff(want, strings.Split(strings.TrimSpace(out.String()), "\n")); d != "" {
		t.Errorf("(-want +got):\n%s", d)
	}
}

func TestResultEndsWithWhatIsLeft(t *testing.T) {
	var out bytes.Buffer
	f, task := newFollower(&out).Factory, clitest.Task()
	f.Out, task.Spec.Config = &out, v1alpha1.TaskConfig{Restore: &v1alpha1.Restore{}}
	task.Annotations = map[string]string{v1alpha1.AnnotationAfterwards: "set the new image"}
	task.Status.Phase, task.Status.Message, task.Status.RestartedMembers = v1alpha1.TaskSucceeded, "restored. Restart the clients", []string{"main-1"}
	task.Status.Outline = &v1alpha1.TaskOutline{Summary: "restored", Instructions: []string{"Restart the clients"}}
	err := new(Follower).PrintEnd(f, printing.NewCommandResults(f), task)
	if !regexp.MustCompile(`(?s)restored\n.*\nLeft for you:\n  1\. .* restarted main-1\..*\n  2\. Restart the clients\n  3\. Set the new image\n$`).Match(out.Bytes()) || err != nil {
		t.Errorf("got error %v and\n%s", err, &out)
	}
}

// TestHeartbeatDuringLocalStep checks that the log continues while a step of this process blocks. The test runs on a fake clock.
func TestHeartbeatDuringLocalStep(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var out bytes.Buffer
		w, task := newFollower(&out), clitest.Task()
		w.Redraw, w.Now = false, time.Now
		task.CreationTimestamp, task.Status.Steps, task.Status.Members = metav1.Now(), nil, nil
		show, stop := w.FollowLocal()
		task.Status.StartedAt = nil
		show(task)
		time.Sleep(40 * time.Second)
		stop()
		if !strings.Contains(out.String(), "[15s] checking the cluster") || !strings.Contains(out.String(), "\n[30s] main-1 is a learner") {
			t.Errorf("want lines after 15s and 30s in\n%s", &out)
		}
	})
}
