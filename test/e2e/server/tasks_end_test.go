package server

import (
	"context"
	"encoding/json"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/test/e2e"
)

func testTaskEnds(t *testing.T, s *apiServer) {
	const (
		begun = `{phase: Running, startedAt: "2026-12-01T12:00:00Z", step: BeginMember main-0, members: [{name: main-0, phase: InProgress, startedAt: "2026-12-01T12:00:00Z", oldPodUID: u1}],
			steps: [{number: 1, name: EvictPod, member: main-0, object: u1, recordedAt: "2026-12-01T12:00:01.000000Z", message: evict the pod of main-0}]}`
		waiting = `{phase: Waiting, reason: Rejoining, message: "main-0 is a learner, which does not vote yet"}`
		stalled = `{conditions: [{type: Stalled, status: "True", reason: Rejoining, message: no progress for longer than 30m, lastTransitionTime: "2026-12-01T12:00:01Z"}]}`
		done    = `{phase: Running, conditions: [], members: [{name: main-0, phase: Done, startedAt: "2026-12-01T12:00:00Z", finishedAt: "2026-12-01T12:01:05Z", oldPodUID: u1, newPodUID: u2}, {name: main-1, phase: Skipped}],
			evidence: {samples: 1200, failures: 1, longestGap: 350ms, longestUnobserved: 50ms, minimumVoters: 2, quorum: 2, leaderChanges: 1, hash: 1a2b, hashRevision: 4711},
			archives: [{name: a, member: main-0, mode: RetainVolume, location: pv-1, size: 1Gi}]}`
		busy  = `{phase: Pending, reason: ExecutorBusy, message: another executor}`
		evict = "main-0: EvictPod: evict the pod of main-0"
	)
	end := func(phase, reason string) string {
		return `{phase: ` + phase + `, reason: ` + reason + `, message: it is as it is, finishedAt: "2026-12-01T12:01:30Z"}`
	}
	// told is a status, and what the command says of it.
	type told struct {
		status string
		lines  []string
	}
	for _, c := range []struct {
		name   string
		told   []told
		code   int
		stdout string
	}{
		{"succeeded", []told{
			{begun, []string{evict}},
			{waiting, []string{"Waiting (Rejoining): main-0 is a learner, which does not vote yet"}},
			{stalled, []string{"stalled: no progress for longer than 30m"}},
			{done, []string{"main-0: done in 1m5s (2 of 3 members done)", "main-1: skipped, nothing to do (2 of 3 members done)"}},
			{end("Succeeded", v1alpha1.TaskReasonSucceeded), nil},
		}, 0, lines(
			"task/main-roll-pods-GEN on sts/main: Succeeded after 90s: it is as it is",
			"MEMBER   PHASE     TOOK     POD-UID",
			"main-0   Done      65s      u1 -> u2",
			"main-1   Skipped   <none>   <none>",
			"main-2   Pending   <none>   <none>",
			"Evidence:",
			"  Linearizable reads:        1200, 1 failed",
			"  Longest gap:               350ms",
			"  Longest time unobserved:   50ms",
			"  Fewest healthy voters:     2, with a quorum of 2",
			"  Leader changes:            1",
			"  Data:                      equal on all members: hash 1a2b at revision 4711",
			"Archives, kept until you delete them:",
			"  main-0  RetainVolume  pv-1  1Gi",
			"Left for you:",
			"  1. Delete 1 old volume (1Gi) when you no longer need a way back: kubectl etcdmember archive prune sts/main -n succeeded --older-than 0",
		)},
		{"failed", []told{
			{begun, []string{evict}},
			{end("Failed", v1alpha1.TaskReasonWrongRevision), []string{"error: task/main-roll-pods-GEN in namespace failed: Failed (WrongRevision)"}},
		}, 1, ""},
		{"aborted", []told{{end("Aborted", v1alpha1.TaskReasonAborted), []string{"error: task/main-roll-pods-GEN in namespace aborted: Aborted"}}}, 1, ""},
		{"rejected", []told{
			{busy, []string{"Pending (ExecutorBusy): another executor"}},
			{end("Rejected", v1alpha1.TaskReasonOtherTask), []string{"error: task/main-roll-pods-GEN in namespace rejected: Rejected (OtherTask)"}},
		}, 3, ""},
		{"paused", []told{
			{begun, []string{evict}},
			{`{phase: Paused, reason: Paused, message: "the task is paused: resume it, or abort it"}`, []string{"Paused: the task is paused: resume it, or abort it"}},
			{end("Succeeded", v1alpha1.TaskReasonSucceeded), nil},
		}, 0, ""},
	} {
		t.Run(c.name, func(t *testing.T) {
			ns := rollable(t, s, c.name)
			// Each status is written once the command has reported the one before.
			next, sign := 0, " created"
			r := e2e.Invocation{Kubeconfig: s.Kubeconfig, OnStderr: func(text string) {
				if next == len(c.told) || !strings.Contains(text, sign) {
					return
				}
				now := c.told[next]
				if err := s.report(t.Context(), ns, s.tasks(t, ns)[0].Name, now.status); err != nil {
					t.Errorf("%s: %v", now.status, err)
				}
				if next++; next < len(c.told) {
					sign = now.lines[0]
				}
			}}.Run(t, "roll-pods", "main", "-n", ns, "--yes", "--timeout=90s", "-o", "wide").Masked()
			r.Contains(t, c.code)
			if n := strings.Count(r.Stdout+r.Stderr, "it is as it is"); n != 1 {
				t.Errorf("the result's message is printed %d times, want once", n)
			}
			wanted := []string{"etcdmembertask.druid.gardener.cloud/main-roll-pods-GEN created"}
			for _, now := range c.told {
				wanted = append(wanted, now.lines...)
			}
			for _, want := range wanted {
				if n := strings.Count(r.Stderr, want+"\n"); n != 1 {
					t.Errorf("got\n%s\nwant %d times %q", r.Stderr, 1, want)
				}
			}
			if c.stdout != "" {
				if d := cmp.Diff(c.stdout, r.Stdout); d != "" {
					t.Errorf("stdout (-want +got):\n%s", d)
				}
			}
			// A later command sees the same.
			later := s.plugin(t, "rollout", "status", "main", "-n", ns).Masked()
			if later.Code != c.code || later.Stdout != r.Stdout {
				t.Errorf("rollout status says %+v, and the command said %+v", later, r)
			}
		})
	}

	t.Run("-o json", func(t *testing.T) {
		ns := rollable(t, s, "ends-json")
		name := s.ask(t, ns)
		if err := s.report(t.Context(), ns, name, end("Succeeded", v1alpha1.TaskReasonSucceeded)); err != nil {
			t.Fatal(err)
		}
		r := s.plugin(t, "rollout", "status", "task/"+name, "-n", ns, "-o", "json")
		var task v1alpha1.EtcdMemberTask
		if err := json.Unmarshal([]byte(r.Stdout), &task); err != nil || task.Status.Phase != v1alpha1.TaskSucceeded || r.Stderr != "" || r.Code != 0 {
			t.Errorf("%v: %+v", err, r)
		}
	})

	t.Run("interrupted", func(t *testing.T) {
		ns := rollable(t, s, "interrupted")
		ctx, cancel := context.WithCancel(t.Context())
		defer cancel()
		var stdout, stderr syncBuffer
		code := e2e.Invocation{Kubeconfig: s.Kubeconfig, OnStderr: func(text string) {
			if strings.Contains(text, " created") {
				cancel()
			}
		}}.RunTo(ctx, &stdout, &stderr, "roll-pods", "main", "-n", ns, "--yes")
		(e2e.Result{Stdout: stdout.String(), Stderr: stderr.String(), Code: code}).Masked().Contains(t, 130, lines(
			"interrupted; task/main-roll-pods-GEN waits for a controller.",
			"To follow, pause or abort the task:",
			"  kubectl etcdmember rollout status task/main-roll-pods-GEN -n interrupted",
			"  kubectl etcdmember rollout pause task/main-roll-pods-GEN -n interrupted",
			"  kubectl etcdmember rollout abort task/main-roll-pods-GEN -n interrupted"))
		if tasks := s.tasks(t, ns); len(tasks) != 1 || tasks[0].Spec.Desired != v1alpha1.DesiredRun {
			t.Errorf("an interrupt is no abort: %+v", tasks)
		}
		// It is followed again, and its time runs out.
		s.plugin(t, "rollout", "status", "main", "-n", ns, "--timeout=1500ms").Masked().Contains(t, 124, "error: task/main-roll-pods-GEN is not picked up by a controller after 1.5s, and waits for a controller.")
	})

	t.Run("deleted", func(t *testing.T) {
		ns := rollable(t, s, "deleted")
		name := s.ask(t, ns)
		if err := s.report(t.Context(), ns, name, busy); err != nil {
			t.Fatal(err)
		}
		e2e.Invocation{Kubeconfig: s.Kubeconfig, OnStderr: func(text string) {
			if !strings.Contains(text, "another executor") { // It follows the task once it tells of it.
				return
			}
			if err := s.Dynamic.Resource(taskResource).Namespace(ns).Delete(t.Context(), name, metav1.DeleteOptions{}); err != nil {
				t.Error(err)
			}
		}}.Run(t, "rollout", "status", "main", "-n", ns, "--timeout=60s").Contains(t, 2, "error: task/"+name+" in namespace deleted was deleted")
	})
}
