package following

import (
	"bytes"
	"context"
	"errors"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/client-go/dynamic"
	dynamicfake "k8s.io/client-go/dynamic/fake"
	"k8s.io/client-go/rest"
	clienttesting "k8s.io/client-go/testing"

	"github.com/etcdmember/kubectl-etcdmember/internal/cli/invocation"
	"github.com/etcdmember/kubectl-etcdmember/internal/cli/printing"
	"github.com/etcdmember/kubectl-etcdmember/internal/task/taskclient"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/test/clitest"
	"github.com/etcdmember/kubectl-etcdmember/test/listserver"
)

func newFollower(out *bytes.Buffer) *TaskProgress {
	w := NewTaskProgress(&invocation.Factory{ErrOut: out, Now: func() time.Time { return clitest.Now }}, false, "")
	w.Redraw = true
	return w
}

// TestFollowPage checks that a page is drawn over the previous page, and only if the page has changed.
func TestFollowPage(t *testing.T) {
	var out bytes.Buffer
	w := newFollower(&out)
	w.printProgress(clitest.Task())
	w.printProgress(clitest.Task())
	const page = `Replacing the pods of sts/main
1 of 2 done, 2m so far
  ok  main-0  done in 60s
  >   main-1  getting ready
main-1 is a learner^[[2J.
`
	if d := cmp.Diff(page, out.String()); d != "" {
		t.Errorf("first page (-want +got):\n%s", d)
	}
	out.Reset()
	w.fail("can't read task/roll")
	w.printProgress(clitest.Task())
	if d := cmp.Diff("\r\x1b[5A\x1b[J"+page+"NOT CURRENT: can't read task/roll\n", out.String()); d != "" {
		t.Errorf("second page (-want +got):\n%s", d)
	}
	out.Reset()
	w.ClearPage()
	if out.String() != "\r\x1b[6A\x1b[J" {
		t.Errorf("the page is taken away by %q", out.String())
	}
}

func TestPageCountsTheRowsOfALongCommand(t *testing.T) {
	for length, want := range map[int]int{0: 1, 80: 1, 81: 2, 160: 2, 161: 3} {
		if got := countRows(strings.Repeat("x", length)+"\n", 80); got != want {
			t.Errorf("%d characters take %d rows, want %d", length, got, want)
		}
	}
}

// TestFollowAwaited: what a command waits for is not printed as progress. 'plan restore' would tell how to confirm a task that it aborts.
func TestFollowAwaited(t *testing.T) {
	for awaited, want := range map[bool]int{false: 1, true: 0} {
		var out bytes.Buffer
		w := newFollower(&out)
		w.Redraw, w.wide, w.isAwaited = false, true, awaited
		w.printProgress(clitest.Task())
		if n := strings.Count(out.String(), "Waiting (Rejoining)"); n != want {
			t.Errorf("awaited %t: it is told %d times, not %d:\n%s", awaited, n, want, out.String())
		}
	}
}

// TestFit: a page that is longer than the terminal is cut, since it could not be drawn over: its head and its end stay.
func TestFit(t *testing.T) {
	const page = "head\nmain-0\nmain-1\nstep\nwhy\n"
	for height, want := range map[int]string{
		0: page, 6: page, 7: page, 5: "head\nmain-1\nstep\nwhy\n", 3: "head\nwhy\n", 2: "head\n", 1: "head\n",
	} {
		if got := fitToHeight(page, 80, height); got != want {
			t.Errorf("on %d lines: %q, want %q", height, got, want)
		}
	}
}

// TestFollowWarning: the warning that nobody picks a task up stays above the page, and is given once.
func TestFollowWarning(t *testing.T) {
	var out bytes.Buffer
	w := newFollower(&out)
	task := clitest.Task()
	task.Status = v1alpha1.EtcdMemberTaskStatus{}
	w.printProgress(task)
	w.lastAttended = clitest.Now.Add(-31 * time.Second)
	w.printProgress(task)
	w.printProgress(task)
	if n := strings.Count(out.String(), "warning: no controller has picked up task/roll for 30s"); n != 1 {
		t.Errorf("%d warnings: %q", n, out.String())
	}
	// What was drawn is gone before the warning, and it is not drawn over.
	if !regexp.MustCompile(`\x1b\[\d+A\x1b\[Jwarning: [^\n]*\nReplacing`).MatchString(out.String()) {
		t.Errorf("%q", out.String())
	}
	// So it is where a controller has gone since it began.
	out.Reset()
	w = newFollower(&out)
	task = clitest.Task()
	task.Generation, task.Status.ObservedGeneration = 5, 5
	for range 2 {
		w.printProgress(task)
		w.lastAttended = clitest.Now.Add(-31 * time.Second)
	}
	if strings.Contains(out.String(), "warning") {
		t.Errorf("%q", out.String())
	}
	task.Generation = 6
	w.printProgress(task)
	if !strings.Contains(out.String(), "warning: no controller has read the change of task/roll for 30s") {
		t.Errorf("%q", out.String())
	}
}

// TestFollowOutage: a task is followed through an outage of the API server, which is reported once.
func TestFollowOutage(t *testing.T) {
	task := clitest.Task()
	task.UID = "u"
	begun, err := taskclient.Object(task)
	if err != nil {
		t.Fatal(err)
	}
	begun.SetGroupVersionKind(v1alpha1.EtcdMemberTaskKind)
	ended := begun.DeepCopy()
	if err := unstructured.SetNestedField(ended.Object, "Succeeded", "status", "phase"); err != nil {
		t.Fatal(err)
	}
	client := dynamicfake.NewSimpleDynamicClient(runtime.NewScheme())
	reads := 0
	client.PrependReactor("get", "etcdmembertasks", func(clienttesting.Action) (bool, runtime.Object, error) {
		switch reads++; reads {
		case 1, 2:
			return true, nil, errors.New("connection refused")
		case 3:
			return true, begun, nil
		default:
			return true, ended, nil
		}
	})
	var out bytes.Buffer
	w := newFollower(&out)
	w.Redraw, w.client = false, client.Resource(v1alpha1.EtcdMemberTaskResource).Namespace("ns")
	last, err := w.follow(t.Context(), task, func(t *v1alpha1.EtcdMemberTask) bool { return t.Status.Phase.Finished() })
	if err != nil || last.Status.Phase != v1alpha1.TaskSucceeded {
		t.Fatalf("%v: %+v", err, last)
	}
	if n := strings.Count(out.String(), "warning: can't read task/roll: connection refused; retrying\n"); n != 1 {
		t.Errorf("%d warnings:\n%s", n, out.String())
	}
	// What was told before is not told again.
	if n := strings.Count(out.String(), "main-1: restarting"); n != 1 {
		t.Errorf("a step is told %d times:\n%s", n, out.String())
	}
}

// TestFollowRefused: an API server that has just been started refuses everybody for a while. Who never was permitted is told at once.
func TestFollowRefused(t *testing.T) {
	task := clitest.Task()
	task.UID = "u"
	there, err := taskclient.Object(task)
	if err != nil {
		t.Fatal(err)
	}
	var answer error
	client := dynamicfake.NewSimpleDynamicClient(runtime.NewScheme())
	client.PrependReactor("get", "etcdmembertasks", func(clienttesting.Action) (bool, runtime.Object, error) { return true, there, answer })
	var out bytes.Buffer
	now := clitest.Now
	w := newFollower(&out)
	w.Redraw, w.client, w.Now = false, client.Resource(v1alpha1.EtcdMemberTaskResource).Namespace("ns"), func() time.Time { return now }
	resource := v1alpha1.EtcdMemberTaskResource.GroupResource()
	forbidden := apierrors.NewForbidden(resource, "roll", errors.New("no roles yet"))
	for _, step := range []struct {
		answer error
		after  time.Duration
		ends   string
	}{
		{forbidden, 0, "can't follow task/roll in namespace ns"},
		{nil, 0, ""},
		{forbidden, time.Minute, ""},
		{apierrors.NewUnauthorized("not yet"), time.Second, ""},
		{apierrors.NewGenericServerResponse(404, "get", resource, "roll", "<html>", 0, true), time.Second, ""}, // a gateway's
		{forbidden, time.Minute, ""},
		{forbidden, 2 * time.Minute, "can't follow task/roll in namespace ns"},
		{apierrors.NewNotFound(resource, "roll"), 0, "task/roll in namespace ns was deleted"},
	} {
		now, answer = now.Add(step.after), step.answer
		err := w.attempt(t.Context(), w.readInto(&task))
		if (err == nil) != (step.ends == "") || err != nil && !strings.Contains(err.Error(), step.ends) {
			t.Errorf("%v: %v, want %q", step.answer, err, step.ends)
		}
	}
}

// TestFollowHung: a server that does not answer is reported, and does not leave on the screen what was true before.
func TestFollowHung(t *testing.T) {
	t.Parallel()
	s := listserver.Start(t, "")
	s.Before("roll", func() {})
	client, err := dynamic.NewForConfig(&rest.Config{Host: s.URL})
	if err != nil {
		t.Fatal(err)
	}
	ctx, cancel := context.WithTimeout(t.Context(), 4*invocation.ReadTimeout)
	defer cancel()
	w := newFollower(&bytes.Buffer{})
	w.client = client.Resource(v1alpha1.EtcdMemberTaskResource).Namespace("ns")
	if err := w.attempt(ctx, w.readInto(new(clitest.Task()))); err != nil || ctx.Err() != nil || !strings.Contains(w.Failure, "can't read task/roll") {
		t.Errorf("%v, %v: %q", err, ctx.Err(), w.Failure)
	}
}

// TestWhatFollows: what is offered for a task that nobody follows is what can be done about it.
func TestWhatFollows(t *testing.T) {
	const rollout = "\n  kubectl etcdmember rollout "
	const follow, abort = rollout + "status task/roll -n ns", rollout + "abort task/roll -n ns"
	const orPause = ".\nTo follow, pause or abort the task:" + follow + rollout + "pause task/roll -n ns" + abort
	const orResume = ".\nTo follow, resume or abort the task:" + follow + rollout + "resume task/roll -n ns" + abort
	for _, tc := range []struct {
		desired v1alpha1.TaskDesired
		phase   v1alpha1.TaskPhase
		want    string
	}{
		{v1alpha1.DesiredRun, v1alpha1.TaskRunning, "continues" + orPause},
		{v1alpha1.DesiredPaused, v1alpha1.TaskPaused, "waits until it is resumed" + orResume},
		{v1alpha1.DesiredPaused, v1alpha1.TaskWaiting, "continues" + orResume},
		{v1alpha1.DesiredRun, v1alpha1.TaskPaused, "continues" + orPause},
		{v1alpha1.DesiredAborted, v1alpha1.TaskPaused, "is being aborted.\nTo follow the task:" + follow},
	} {
		task := clitest.Task()
		task.Spec.Desired, task.Status.Phase = tc.desired, tc.phase
		if got := DescribeNextSteps(task); got != tc.want {
			t.Errorf("%s, and %s is desired: %q, want %q", tc.phase, tc.desired, got, tc.want)
		}
	}
}

// TestWhatFollowsUnconfirmed: an upgrade that waits for a person does not continue.
func TestWhatFollowsUnconfirmed(t *testing.T) {
	waiting := clitest.Task()
	waiting.Status.Reason = v1alpha1.TaskReasonFinishNotConfirmed
	if got := DescribeNextSteps(waiting); !strings.HasPrefix(got, "waits until it is confirmed") || !strings.Contains(got, "rollout finish task/roll") {
		t.Error(got)
	}
}

// TestWhatFollowsConfirmed checks that an interrupt right after the confirmation does not suggest that nothing will happen.
func TestWhatFollowsConfirmed(t *testing.T) {
	confirmed := clitest.Task()
	confirmed.Spec.Desired, confirmed.Spec.Finish = v1alpha1.DesiredRun, new(true)
	confirmed.Generation = confirmed.Status.ObservedGeneration + 1
	if got := DescribeNextSteps(confirmed); !strings.HasPrefix(got, "is confirmed, and continues") {
		t.Error(got)
	}
}

// TestFollowTimeout: a script is given the task as it is when the time has run out; people have seen it on the way.
func TestFollowTimeout(t *testing.T) {
	for format, want := range map[string]string{"": "", "name": "etcdmembertask.druid.gardener.cloud/roll\n", "jsonpath={.metadata.name} is {.status.phase}": "roll is Waiting"} {
		var out bytes.Buffer
		f := &invocation.Factory{Out: &out, ErrOut: &bytes.Buffer{}, Now: func() time.Time { return clitest.Now }}
		r := printing.NewResults(&out, &out)
		*r.Flags.OutputFormat = format
		task := clitest.Task()
		task.SetGroupVersionKind(v1alpha1.EtcdMemberTaskKind)
		o := Follower{Wait: true, Timeout: time.Millisecond}
		err := o.FollowToEnd(t.Context(), f, dynamicfake.NewSimpleDynamicClient(runtime.NewScheme()), r, task)
		if invocation.ExitCode(err) != invocation.ExitTimeout || !strings.HasPrefix(err.Error(), "task/roll is still Waiting after 1ms, and continues.\nTo follow, pause or abort the task:\n") || out.String() != want {
			t.Errorf("-o %s: %v, %q, want %q", format, err, &out, want)
		}
	}
}

// TestFollowRetries: without a terminal, a step that is retried says once why it waits.
func TestFollowRetries(t *testing.T) {
	var out bytes.Buffer
	w := newFollower(&out)
	w.Redraw, w.wide = false, true
	task := clitest.Task()
	retry := func() {
		for _, phase := range []v1alpha1.TaskPhase{v1alpha1.TaskRunning, v1alpha1.TaskWaiting} {
			task.Status.Phase = phase
			w.printProgress(task.DeepCopy())
		}
	}
	for step := 1; step <= 2; step++ {
		retry()
		retry()
		if got := strings.Count(out.String(), "Waiting (Rejoining)"); got != step {
			t.Fatalf("%d lines about waiting after %d steps:\n%s", got, step, &out)
		}
		task.Status.Steps = append(task.Status.Steps, v1alpha1.TaskStep{Number: int32(2 + step), Name: "EvictPod", Member: "main-2"})
	}
}

// TestFollowCause: without a terminal a wait shows its cause when that changes, but neither each count nor causes that take turns.
func TestFollowCause(t *testing.T) {
	var out bytes.Buffer
	w := newFollower(&out)
	w.Redraw, w.wide = false, true
	const starting, pull = "main-1 has a pod that has not started", "main-1 has a pod that has not started: image etcd can't be pulled"
	for _, message := range []string{starting, pull, starting, pull, "main-1 has 3 of 200 MiB, 1m5s left", "main-1 has 50 of 200 MiB, 40s left", "main-2 has 3 of 200 MiB, 1m5s left"} {
		task := clitest.Task()
		task.Status.Members, task.Status.Steps, task.Status.Message = nil, nil, message
		w.printProgress(task)
	}
	want := []string{starting, pull, "main-1 has 3 of 200 MiB, 1m5s left", "main-2 has 3 of 200 MiB, 1m5s left"}
	if d := cmp.Diff("[0s] Waiting (Rejoining): "+strings.Join(want, "\n[0s] Waiting (Rejoining): ")+"\n", out.String()); d != "" {
		t.Errorf("(-want +got):\n%s", d)
	}
}
