package server

import (
	"context"
	"encoding/json"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/utils/ptr"

	"github.com/etcdmember/kubectl-etcdmember/internal/screen/printer"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/test/e2e"
)

func testRollout(t *testing.T, s *apiServer) {
	ns := rollable(t, s, "rollout")
	name := s.ask(t, ns)
	arg := "task/" + name
	report := func(status string) {
		t.Helper()
		if err := s.report(t.Context(), ns, name, status); err != nil {
			t.Fatal(err)
		}
	}
	// obey does what a controller does when a task's desire changes.
	obey := func(desired v1alpha1.TaskDesired, status string) {
		t.Helper()
		done := make(chan struct{})
		t.Cleanup(func() { <-done })
		go func() {
			defer close(done)
			for t.Context().Err() == nil {
				if obj, err := s.Dynamic.Resource(taskResource).Namespace(ns).Get(t.Context(), name, metav1.GetOptions{}); err == nil {
					if d, _, _ := unstructured.NestedString(obj.Object, "spec", "desired"); d == string(desired) {
						if err := s.report(t.Context(), ns, name, status); err != nil {
							t.Error(err)
						}
						return
					}
				}
				time.Sleep(50 * time.Millisecond)
			}
		}()
	}
	printed := func(verb string) string {
		return lines("etcdmembertask.druid.gardener.cloud/" + name + " " + verb)
	}
	s.plugin(t, "rollout", "pause", "main", "-n", ns, "--dry-run=client").Want(t, 0, printed("paused (dry run)"), "")
	s.plugin(t, "rollout", "pause", arg, "-n", ns, "--dry-run=server").Want(t, 0, printed("paused (server dry run)"), "")
	if d := s.tasks(t, ns)[0].Spec.Desired; d != v1alpha1.DesiredRun {
		t.Errorf("a dry run has made it %s", d)
	}
	s.plugin(t, "rollout", "pause", "main", "-n", ns, "--wait=false").Want(t, 0, printed("paused"), lines(arg+" does not start until it is resumed. The task is rejected if it has not started by "+
		s.tasks(t, ns)[0].Spec.NotAfter.UTC().Format(time.RFC3339)))
	s.plugin(t, "rollout", "resume", "sts/main", "-n", ns, "--wait=false").Want(t, 0, printed("resumed"), lines(arg+" continues"))

	report(`{phase: Waiting, reason: Rejoining, message: main-1 is a learner, startedAt: "2026-12-01T12:00:00Z", step: EvictPod main-1, members: [{name: main-0, phase: Done}, {name: main-1, phase: InProgress, startedAt: "2026-12-01T12:00:00Z"}],
		steps: [{number: 1, name: EvictPod, member: main-1, object: u1, recordedAt: "2026-12-01T12:00:01.000000Z", message: evict}]}`)
	s.plugin(t, "rollout", "pause", "main", "-n", ns, "--timeout=1200ms").Contains(t, 124, arg+" pauses when the disrupted member main-1 is a healthy voter again", "error: "+arg+" is still Waiting after 1.2s, and waits for a controller.")
	obey(v1alpha1.DesiredPaused, `{phase: Paused, reason: Paused, message: the task is paused}`)
	s.plugin(t, "rollout", "pause", "main", "-n", ns, "--timeout=30s").Contains(t, 0, printed("paused"))

	// What is under way is shown by every command that shows the cluster.
	r := s.plugin(t, "status", "main", "-n", ns)
	r.Contains(t, 0, "\n"+arg+": Paused, 1 of 3 members done, at EvictPod main-1 (Paused)\n")
	s.plugin(t, "describe", "main-0", "-n", ns).Contains(t, 0, "Task:              "+name+": Paused, 1 of 3 members done")
	s.plugin(t, "doctor", "main", "-n", ns).Contains(t, 1, "NOTICE TaskInProgress: EtcdMemberTask "+name+" (rollPods) is Paused at EvictPod main-1, 1 of 3 members done: the task is paused")
	var status printer.ClusterStatus
	if err := json.Unmarshal([]byte(s.plugin(t, "status", "main", "-n", ns, "-o", "json").Stdout), &status); err != nil || len(status.Tasks) != 1 || status.Tasks[0].Name != name || status.Tasks[0].MembersDone != 1 {
		t.Errorf("%v: %+v", err, status.Tasks)
	}
	report(`{conditions: [{type: Stalled, status: "True", reason: Rejoining, message: no progress, lastTransitionTime: "2026-12-01T12:00:01Z"}]}`)
	s.plugin(t, "doctor", "main", "-n", ns).Contains(t, 1, "WARNING TaskStalled: EtcdMemberTask "+name+" (rollPods) is stalled: no progress")

	obey(v1alpha1.DesiredRun, `{phase: Running, reason: EvictPod}`)
	s.plugin(t, "rollout", "resume", "main", "-n", ns, "--timeout=30s").Contains(t, 0, printed("resumed"))
	s.plugin(t, "rollout", "status", "main", "-n", ns, "--watch=false").Contains(t, 0, arg+" on sts/main: Running", "main-1   InProgress")

	obey(v1alpha1.DesiredAborted, `{phase: Aborted, reason: Aborted, message: aborted}`)
	s.plugin(t, "rollout", "abort", arg, "-n", ns, "--timeout=30s").Contains(t, 0, arg+" ends when the disrupted member main-1 is a healthy voter again", printed("aborted"))
	s.plugin(t, "rollout", "abort", arg, "-n", ns).Want(t, 0, printed("aborted"), lines(arg+" is already aborted"))
	s.plugin(t, "rollout", "pause", arg, "-n", ns).Contains(t, 1, "error: "+arg+" in namespace rollout has ended: Aborted. There is nothing to")

	first := name
	name = s.ask(t, ns)
	arg = "task/" + name
	obey(v1alpha1.DesiredAborted, `{phase: Succeeded, reason: Succeeded, message: every member is as wanted}`)
	s.plugin(t, "rollout", "abort", "main", "-n", ns, "--timeout=30s").Contains(t, 1, arg+" has not started, and ends as soon as a controller reads the request", "error: "+arg+" ended before it could be aborted: Succeeded: every member is as wanted")

	time.Sleep(time.Second) // Creation times have whole seconds.
	name = s.ask(t, ns)
	if r := s.plugin(t, "rollout", "abort", "main", "-n", ns, "--wait=false"); r.Code != 0 {
		t.Errorf("%+v", r)
	}
	s.plugin(t, "rollout", "resume", "main", "-n", ns).Contains(t, 2, "is being aborted and cannot be resumed")

	r = s.plugin(t, "rollout", "history", "main", "-n", ns)
	rows := strings.Split(strings.TrimSpace(r.Stdout), "\n")
	for i, want := range []string{`TASK +CLUSTER +TYPE +PHASE +REASON +DONE +TOOK +AGE`, first + ` +sts/main +rollPods +Aborted +Aborted +1/3 +\S+ +\S+`, `\S+ +sts/main +rollPods +Succeeded +Succeeded +0/3 +<none> +\S+`, name + ` +sts/main +rollPods +<new> +<none> +0/3 +<none> +\S+`} {
		if i >= len(rows) || !regexp.MustCompile(`^`+want+`$`).MatchString(rows[i]) || len(rows) != 4 {
			t.Fatalf("row %d is not %s:\n%s", i, want, r.Stdout)
		}
	}
	if r := s.plugin(t, "rollout", "history", "-n", ns, "-o", "name"); r.Code != 0 || strings.Count(r.Stdout, "\n") != 3 {
		t.Errorf("%+v", r)
	}
	s.plugin(t, "rollout", "history", "other", "-n", ns).Contains(t, 2, "error: no etcd cluster other in namespace rollout")
	s.plugin(t, "rollout", "history", "main", "--no-headers", "-n", ns).Contains(t, 0, first)

	// The last task is being aborted, and does not end.
	arg = "task/" + name
	report(`{phase: Waiting, reason: Rejoining, startedAt: "2026-12-01T12:00:00Z"}`)
	s.plugin(t, "rollout", "abort", "main", "-n", ns, "--force", "--yes", "--wait=false").Contains(t, 0, arg+" cleans up as far as possible without waiting")
	if !slices.ContainsFunc(s.tasks(t, ns), func(task v1alpha1.EtcdMemberTask) bool { return task.Name == name && ptr.Deref(task.Spec.Force, false) }) {
		t.Error("spec.force is not set")
	}
	report(`{phase: Aborted, reason: Forced, message: aborted by force, left: [{name: main-1, message: main-1 is a learner, error: no quorum}]}`)
	left := []string{"Left for you:\n  1. main-1 is a learner. The last attempt failed: no quorum\n"}
	s.plugin(t, "rollout", "abort", arg, "-n", ns, "--force").Contains(t, 0, left...)
	s.plugin(t, "rollout", "status", arg, "-n", ns).Contains(t, 1, left...)
}

// testStatusOfTwoJobs checks that 'rollout status CLUSTER' reports the task that did the work, whichever of two tasks the controller has rejected.
func testStatusOfTwoJobs(t *testing.T, s *apiServer) {
	const rejected = `{phase: Rejected, reason: OtherTask, message: one at a time, finishedAt: "2100-01-01T00:00:00Z"}`
	ns := rollable(t, s, "two-jobs")
	older := s.ask(t, ns)
	twin := s.get(t, ns, taskResource, older)
	twin.Object["metadata"] = map[string]any{"name": "z-newer"}
	newer := s.in(t, ns, taskResource, twin).GetName()

	var progress syncBuffer
	invocation := e2e.Invocation{Kubeconfig: s.Kubeconfig, OnStderr: func(text string) { _, _ = progress.Write([]byte(text)) }}
	ended := make(chan e2e.Result, 1)
	go func() {
		ended <- invocation.Run(t, "rollout", "status", "main", "-n", ns, "--timeout=1m", "-o", "name")
	}()
	e2e.NoError(t, s.report(t.Context(), ns, older, `{phase: Pending, reason: Queued, message: the older task is followed}`))
	e2e.WaitFor(t, e2e.Settled, "the older task is followed", func(context.Context) error {
		if !strings.Contains(progress.String(), "the older task is followed") {
			return e2e.ErrNotYet
		}
		return nil
	})
	e2e.NoError(t, s.report(t.Context(), ns, older, rejected))
	e2e.NoError(t, s.report(t.Context(), ns, newer, `{phase: Succeeded, finishedAt: "2100-01-01T00:00:00Z"}`))
	(<-ended).Contains(t, 0, "/"+newer)

	twin.Object["metadata"] = map[string]any{"name": "zz-newest"}
	e2e.NoError(t, s.report(t.Context(), ns, s.in(t, ns, taskResource, twin).GetName(), rejected))
	s.plugin(t, "rollout", "status", "main", "-n", ns, "-o", "name").Contains(t, 0, "/"+newer)
	s.plugin(t, "rollout", "status", "task/zz-newest", "-n", ns).Contains(t, 3, "OtherTask")
}
