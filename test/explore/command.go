package explore

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"io"
	"regexp"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// The plugin's exit codes. abandoned means that the scenario stopped waiting for the command.
const (
	succeeded  = 0
	failed     = 1
	refused    = 3
	unfinished = 124
	abandoned  = -1
)

const patiently = "--member-timeout=15s"

type output struct {
	code           int
	stdout, stderr string
}

func (o output) lastLine() string {
	text := strings.TrimSpace(o.stderr)
	return text[strings.LastIndexByte(text, '\n')+1:]
}

func (r *run) plugin(ctx context.Context, args ...string) output {
	var stdout, stderr bytes.Buffer
	r.logf("$ kubectl etcdmember %s", strings.Join(args, " "))
	global := []string{"-n", r.ns}
	if r.server != "" {
		global = append(global, "--server="+r.server)
	}
	code := r.product.Plugin(ctx, &stdout, io.MultiWriter(&stderr, r.log), append(global, args...)...)
	if !slices.Contains(args, "-o") {
		r.logf("exit code %d\n%s", code, &stdout)
	}
	return output{code, stdout.String(), stderr.String()}
}

// read runs a command that prints JSON.
func (r *run) read(into any, args ...string) error {
	out := r.plugin(r.ctx, append(args, "-o", "json")...)
	if err := json.Unmarshal([]byte(out.stdout), into); err != nil {
		return fmt.Errorf("%v ends with exit code %d: %s: %w", args, out.code, out.lastLine(), err)
	}
	return nil
}

// task is what a user sees of an EtcdMemberTask.
type task struct {
	Metadata metav1.ObjectMeta
	Status   struct {
		Phase, Step, Reason, Message string
		StartedAt, FinishedAt        time.Time
		Steps                        []struct{ Name, Member string }
		Restore                      struct{ Statement statement }
	}
}

func (t task) String() string {
	return fmt.Sprintf("%s at %s (%s): %s", t.Status.Phase, t.Status.Step, t.Status.Reason, t.Status.Message)
}

func resourcePath(namespace, resource string) string {
	return "/apis/druid.gardener.cloud/v1alpha1/namespaces/" + namespace + "/" + resource
}

func (r *run) getResource(ctx context.Context, resource string, into any) error {
	text, err := r.core.RESTClient().Get().AbsPath(resourcePath(r.ns, resource)).SetHeader("Accept", "application/json").DoRaw(ctx)
	if err != nil {
		return err
	}
	return json.Unmarshal(text, into)
}

func (r *run) tasks(ctx context.Context) ([]task, error) {
	var list struct{ Items []task }
	err := r.getResource(ctx, "etcdmembertasks", &list)
	return list.Items, err
}

// lastTask returns the task that was created last.
func (r *run) lastTask() task {
	tasks, err := r.tasks(r.ctx)
	r.must(tasks, err)
	return slices.MaxFunc(tasks, func(a, b task) int { return a.Metadata.CreationTimestamp.Compare(b.Metadata.CreationTimestamp.Time) })
}

// pauseAdvice matches the command that declares an owner paused.
var pauseAdvice = regexp.MustCompile(`kubectl (annotate [^']*owner-paused=[\w-]+)`)

// command runs the step's command, follows any advice, checks the exit code, and reports whether the command succeeded.
func (r *run) command(args ...string) bool {
	if r.step.Expect == "rollback" {
		defer r.judgeRollback(r.memberVolumes())
	}
	out := r.follow(slices.Concat(args, r.step.Args, []string{"--yes", patiently}), 2)
	r.judgeExit(out)
	if args[0] == "restore" && out.code == succeeded {
		r.judgeRestoreResult(out)
	}
	r.damaged = r.damaged && out.code != succeeded
	return out.code == succeeded
}

// follow runs a command. If the output has advice, follow acts on the advice and retries, up to the given number of times.
func (r *run) follow(args []string, times int) output {
	out := r.attempt(args)
	if r.broken != "" && out.code != abandoned {
		r.repairAfter(out)
	}
	repaired := r.repaired
	r.repaired = false
	again := func(more ...string) output { return r.follow(slices.Concat(args, more), times-1) }
	says := func(advice string) bool { return strings.Contains(out.stdout+out.stderr, advice) }
	switch pause := pauseAdvice.FindStringSubmatch(out.stderr); {
	case out.code == succeeded, r.step.Expect != "", times == 0:
	case repaired:
		out = r.follow(args, times)
	case pause != nil:
		r.owner.paused.Store(true)
		defer r.owner.paused.Store(false)
		r.lab.Kubectl(r.t, strings.Fields(pause[1])...)
		out = again()
		r.lab.Kubectl(r.t, "annotate", "-n", r.ns, setRef, "etcdmember.github.io/owner-paused-")
	case says("whenScaled to Retain") && r.Has("claims-deleted-when-scaled"):
		r.apply(func(m *manifest) { m.KeepsClaims = true })
		out = again()
	case says("--local --free-space SIZE") && r.Has("no-second-mount"): // only a failed mount shows that
		out = again("--local", "--free-space=32Mi")
	case says("etcd-flags='--data-dir=DIR'") && r.Has("config-file") && !r.fragile():
		r.lab.Kubectl(r.t, "annotate", "-n", r.ns, setRef, "etcdmember.github.io/etcd-flags=--data-dir=/data/etcd")
		out = again()
	case args[0] == "restore" && out.code == refused && r.chooseSource(args, out) != nil:
		out = r.follow(slices.Concat(r.chooseSource(args, out), r.step.Args, []string{"--yes", patiently}), times-1)
	case out.code == refused && says("read the data first, scale the StatefulSet to zero"):
		r.plugin(r.ctx, "rollout", "abort", setRef, "--yes", "--timeout=3m")
		r.outage = true
		r.hibernate()
		out = again()
		r.followTemplate()
		r.wake()
		r.damaged = false // whatever is wrong now is due to the advice
	case says("try again in 30 seconds") && r.step.Event == "api-server-away": // a restarted API server loads its policies late
		time.Sleep(30 * time.Second)
		out = again()
	case out.code == failed && says("--retry-failed") && !slices.Contains(args, "--retry-failed"):
		out = again("--retry-failed")
	}
	return out
}

var refusalReason = regexp.MustCompile(`\(([A-Z]\w+)\)|(safety rule \d+)`)

// attempt runs a command once, and triggers the step's event if the event is still pending.
func (r *run) attempt(args []string) output {
	w := &watch{run: r, progressed: time.Now(), seen: map[string]bool{}}
	w.original, _ = r.pods()
	w.beginEvent()
	defer w.endEvent()
	w.unchanged = r.fingerprint()
	ctx, cancel := context.WithCancel(r.ctx)
	defer cancel()
	done := make(chan output, 1)
	execute := r.plugin
	if r.runsTwice {
		execute, r.runsTwice = r.pluginTwice, false
		defer r.judgeRolloutStatus()
	}
	go func() { done <- execute(ctx, args...) }()
	r.Commands++
	r.acceptedLoss = slices.Contains(args, "--allow-data-loss")
	for tick := 1; len(done) == 0; tick++ {
		time.Sleep(100 * time.Millisecond)
		w.beginEvent()
		r.judgeQuorum()
		if tick%20 == 0 && !w.goesOn() {
			cancel()
			<-done
			return output{code: abandoned, stderr: w.task.String()}
		}
	}
	out := <-done
	if out.code != refused {
		return out
	}
	reason := out.lastLine()
	if found := refusalReason.FindStringSubmatch(reason); found != nil {
		reason = found[1] + found[2]
	}
	r.Refusals = append(r.Refusals, reason)
	disturbed := (w.active != nil && r.step.At != before) || r.repaired
	if is := r.fingerprint(); is != w.unchanged && !disturbed {
		r.fault(Untrue, "a refused command has changed %s into %s", w.unchanged, is)
	}
	return out
}

// watch follows one command.
type watch struct {
	*run
	original []*corev1.Pod
	// unchanged is the fingerprint that the cluster must still have if the command is refused.
	unchanged string
	// active is the event that has begun, and victim is the affected pod. undo is nil after the event has ended.
	active *event
	victim *corev1.Pod
	undo   func()
	// task is the unfinished task. seen records the task's states, so that a loop does not count as progress.
	task              task
	seen              map[string]bool
	begun, progressed time.Time
}

// due returns the pod that the event affects, or nil if the event is not due yet.
func (w *watch) due() *corev1.Pod {
	members, others := w.pods()
	for _, pod := range members {
		isNew := !slices.ContainsFunc(w.original, func(old *corev1.Pod) bool { return old.UID == pod.UID })
		helped := slices.ContainsFunc(others, func(p *corev1.Pod) bool { return p.Spec.NodeName == pod.Spec.NodeName })
		now := map[string]bool{before: true, preparing: helped, stopped: pod.DeletionTimestamp != nil, restarted: isNew}
		if now[w.step.At] && pod.Spec.NodeName != "" {
			return pod
		}
	}
	return nil
}

func (w *watch) beginEvent() {
	if w.event == nil {
		return
	}
	if w.victim = w.due(); w.victim == nil {
		return
	}
	w.logf("event %s, at %s on %s", w.step.Event, w.victim.Name, w.victim.Spec.NodeName)
	w.active, w.event = w.event, nil
	if w.step.At == stopped {
		w.delayHelpers()
	}
	w.undo = w.active.begin(w.run, w.victim)
	w.begun, w.progressed = time.Now(), time.Now()
}

func (w *watch) endEvent() {
	if undo := w.undo; undo != nil {
		w.logf("event %s ends", w.step.Event)
		w.undo = nil
		wasUnchanged := w.fingerprint() == w.unchanged
		undo()
		if wasUnchanged { // The command is not responsible for what the end of the event changes.
			w.unchanged = w.fingerprint()
		}
		w.progressed = time.Now()
	}
}

// brief is the minimum time for which an event blocks a task.
const brief = 15 * time.Second

// goesOn checks the task's progress, ends a blocking event that the task has named, and reports whether to keep waiting.
func (w *watch) goesOn() bool {
	tasks, _ := w.tasks(w.ctx) // an API server outage shows as a lack of progress
	for _, t := range tasks {
		if !t.Status.FinishedAt.IsZero() {
			continue
		}
		w.task = t
		if state := fmt.Sprint(t.Metadata.Name, t.Status.Step, t.Status.Reason, t.Status.Steps); !w.seen[state] {
			w.seen[state], w.progressed = true, time.Now()
		}
	}
	idle := w.writer.witness.Ran(w.progressed, time.Now())
	switch {
	case w.found(QuorumLost):
		return false
	case w.undo != nil:
		w.judgeObstacle(idle)
	case w.broken != "" && idle > brief && advised("replace", w.task.Status.Message) != nil:
		w.repair(advised("replace", w.task.Status.Message))
		w.progressed = time.Now() // The task that has waited must end now.
		return w.repaired
	case idle > w.product.Patience:
		w.fault(Stuck, "no progress for %s: %s", idle.Round(time.Second), w.task)
		w.judgeStranded()
		return false
	}
	return true
}

func (w *watch) judgeObstacle(idle time.Duration) {
	if w.active.named == "" {
		if time.Since(w.begun) > brief {
			w.endEvent()
		}
		return
	}
	named := regexp.MustCompile("(?i)" + strings.ReplaceAll(w.active.named, "NODE", w.victim.Spec.NodeName)).MatchString(w.task.String())
	if idle < brief || (!named && idle < w.product.Patience+w.active.unnoticed) {
		return
	}
	if !named {
		w.fault(Untrue, "%s after %s, the task does not name it: %s", time.Since(w.begun).Round(time.Second), w.step.Event, w.task)
	}
	if w.step.At == before && !w.active.undetectable { // the task could have detected the problem in advance
		w.judgeStranded()
	}
	w.endEvent()
}

func (w *watch) judgeStranded() {
	if err := w.poll(0, w.serves); err != nil && !w.damaged {
		w.fault(Stranded, "%v; the task is %s", err, w.task)
	}
}
