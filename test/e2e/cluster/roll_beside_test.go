package cluster

import (
	"context"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	policyv1 "k8s.io/api/policy/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	etcdclient "github.com/etcdmember/kubectl-etcdmember/internal/etcd"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/step"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/test/e2e"
	"github.com/etcdmember/kubectl-etcdmember/test/lab"
	"github.com/etcdmember/kubectl-etcdmember/test/seeds"
	"github.com/etcdmember/kubectl-etcdmember/test/tier"
)

// rollWithin is far beyond what a roll of three members takes on a busy machine.
const rollWithin = 10 * time.Minute

// renew lets the members rejoin on volumes such as they have, with that many seconds of soak.
func renew(soak int) string {
	return fmt.Sprintf(`{"rollVolumes":{"method":"Rejoin","renew":true,"soak":"%ds"}}`, soak)
}

// of restricts a task to these members.
func of(members ...string) func(*v1alpha1.EtcdMemberTask) {
	return func(t *v1alpha1.EtcdMemberTask) {
		t.Spec.Members = slices.DeleteFunc(t.Spec.Members, func(m v1alpha1.TaskMember) bool { return !slices.Contains(members, m.Name) })
	}
}

// desire sets spec.desired of a task.
func (r *rollingCluster) desire(t *testing.T, name string, what v1alpha1.TaskDesired) {
	t.Helper()
	_, err := r.dynamic.Resource(v1alpha1.EtcdMemberTaskResource).Namespace(r.namespace()).
		Patch(t.Context(), name, types.MergePatchType, fmt.Appendf(nil, `{"spec":{"desired":%q}}`, what), metav1.PatchOptions{})
	e2e.NoError(t, err)
	t.Logf("task %s: desired is %s", name, what)
}

// reaches waits until a task is so far, which must be before it is finished.
func (r *rollingCluster) reaches(t *testing.T, name, what string, is func(*v1alpha1.EtcdMemberTask) bool) *v1alpha1.EtcdMemberTask {
	t.Helper()
	begun, last := time.Now(), ""
	latest, stop := r.watchTask(t, name)
	defer stop()
	for time.Since(begun) < rollWithin {
		task := latest()
		if task == nil {
			time.Sleep(100 * time.Millisecond)
			continue
		}
		if is(task) {
			t.Logf("%s: after %s, at %s %s", what, time.Since(begun).Round(10*time.Millisecond), task.Status.Reason, task.Status.Message)
			return task
		}
		if task.Status.Phase.Finished() {
			t.Fatalf("%s: it has ended before, as %s: %s: %s", what, task.Status.Phase, task.Status.Reason, task.Status.Message)
		}
		if now := fmt.Sprintf("%s %s: %s", task.Status.Phase, task.Status.Reason, task.Status.Message); now != last {
			t.Logf("%6.1fs %s", time.Since(begun).Seconds(), now)
			last = now
		}
		time.Sleep(100 * time.Millisecond)
	}
	t.Fatalf("%s: not within %s: %s", what, rollWithin, last)
	return nil
}

// at is the member that a task is at; nil: none.
func at(task *v1alpha1.EtcdMemberTask) *v1alpha1.TaskMemberStatus {
	i := slices.IndexFunc(task.Status.Members, func(m v1alpha1.TaskMemberStatus) bool { return m.Phase == v1alpha1.TaskMemberInProgress })
	if i < 0 {
		return nil
	}
	return &task.Status.Members[i]
}

// in are the members that are in a phase.
func in(task *v1alpha1.EtcdMemberTask, phase v1alpha1.TaskMemberPhase) []string {
	var names []string
	for _, m := range task.Status.Members {
		if m.Phase == phase {
			names = append(names, m.Name)
		}
	}
	return names
}

// steps are a task's steps of these names, as the names of their members.
func steps(task *v1alpha1.EtcdMemberTask, names ...step.Name) []string {
	var members []string
	for _, s := range task.Status.Steps {
		if slices.Contains(names, step.Name(s.Name)) {
			members = append(members, s.Member)
		}
	}
	return members
}

// away says whether the pod of the member that a task is at is being replaced: the old one stops or is gone. again says that the
// new one is there.
func (r *rollingCluster) away(t *testing.T, task *v1alpha1.EtcdMemberTask) (away, again bool) {
	t.Helper()
	m := at(task)
	if m == nil || m.VotingSince != nil {
		return false, false
	}
	pod, err := r.lab.Client().CoreV1().Pods(r.namespace()).Get(t.Context(), m.Name, metav1.GetOptions{})
	switch {
	case apierrors.IsNotFound(err):
		return true, false
	case err != nil:
		t.Logf("reading pod %s: %v", m.Name, err)
		return false, false
	}
	again = string(pod.UID) != string(m.OldPodUID)
	return again || pod.DeletionTimestamp != nil, again && pod.DeletionTimestamp == nil
}

// lastDown asks a member until it answers a linearizable read, and returns when it was last seen not to.
func (r *rollingCluster) lastDown(t *testing.T, pod string) time.Time {
	t.Helper()
	last := time.Now()
	e2e.WaitFor(t, e2e.Settled, pod+" serves again", func(ctx context.Context) error {
		// A new client each time: one that has failed waits before it connects again, while the member may already serve.
		client, asked := r.asker(t, pod), time.Now()
		defer client.Close()
		_, _, err := client.MemberList(ctx, etcdclient.Linearizable)
		if err != nil {
			last = asked
		}
		return err
	})
	return last
}

// wantStill checks that between these times nothing was done that disrupts a member, but to the one that is excepted.
func wantStill(t *testing.T, task *v1alpha1.EtcdMemberTask, from, to time.Time, but string) {
	t.Helper()
	t.Logf("nothing may be disrupted from %s to %s", from.Format(e2e.Clock), to.Format(e2e.Clock))
	for _, s := range task.Status.Steps {
		if step.Name(s.Name).Disrupts() && s.RecordedAt.After(from) && s.RecordedAt.Time.Before(to) && (but == "" || s.Member != but) {
			t.Errorf("step %d, %s %s, was taken at %s", s.Number, s.Name, s.Member, s.RecordedAt.Format(e2e.Clock))
		}
	}
}

// wantRolledOnly checks what a roll that was stopped leaves behind: these members have new volumes, and the others are as they were.
func (r *rollingCluster) wantRolledOnly(t *testing.T, task *v1alpha1.EtcdMemberTask, before map[string]*corev1.PersistentVolumeClaim, rolled ...string) {
	t.Helper()
	now := r.claims(t)
	for i, pod := range r.etcd.Pods() {
		old, c := before[r.etcd.Claim(i)], now[r.etcd.Claim(i)]
		if changed := c.UID != old.UID; changed != slices.Contains(rolled, pod) || c.DeletionTimestamp != nil {
			t.Errorf("claim %s: UID %s, and before %s, to be deleted: %v; only %v were to be rolled", c.Name, c.UID, old.UID, c.DeletionTimestamp, rolled)
		} else if changed {
			r.wantRetained(t, task, old)
		}
	}
	if n := len(task.Status.Archives); n != len(rolled) {
		t.Errorf("%d volumes are listed, and %d were replaced", n, len(rolled))
	}
	r.wantNothingLeft(t, task)
}

// beside is a roll with some trouble beside it. It ends with what holds after all of them.
func (r *rollingCluster) beside(t *testing.T, name string, leaderChanges int, trouble func(t *testing.T, before map[string]*corev1.PersistentVolumeClaim)) {
	t.Run(name, func(t *testing.T) {
		r.serving(t, "all members serve")
		before, recorder := r.claims(t), r.record(t)
		trouble(t, before)
		r.serving(t, "all members serve again")
		r.wantHistory(t, recorder, leaderChanges)
		r.wantEqual(t)
		e2e.DiscardVolumes(t.Context(), t, r.lab, r.namespace())
	})
}

// TestRollBeside rolls the volumes of a cluster under load, again and again, each time beside other trouble. Clusters are side by side.
func TestRollBeside(t *testing.T) {
	tier.In(t, tier.SoakRolls)
	t.Parallel()
	for _, c := range []struct {
		name    string
		trouble func(*testing.T)
	}{
		{"kills", besideKills}, {"people", besidePeople}, {"a change of mind", besideChangeOfMind},
	} {
		t.Run(c.name, func(t *testing.T) {
			t.Parallel()
			c.trouble(t)
		})
	}
}

// What rolls beside trouble lead to.
const besideClass, besideSize = lab.ClassExpandable, "384Mi"

// besideKills has the controller and members killed. SEED repeats the steps at which the controller is.
func besideKills(t *testing.T) {
	r := startRolling(t, lab.EtcdOptions{StorageClass: lab.ClassStandard})

	// The first goes to the other class, so that the StatefulSet is made anew, too.
	r.beside(t, "the controller is killed", 1, func(t *testing.T, before map[string]*corev1.PersistentVolumeClaim) {
		seed := seeds.One(t)
		random := rand.New(rand.NewPCG(seed, 0))
		task := r.ask(t, `{"rollVolumes":{"method":"Rejoin","storageClassName":"`+besideClass+`","size":"`+besideSize+`","soak":"1s"}}`)
		last, after := int32(0), []string(nil)
		task = r.follow(t, task.Name, rollWithin, func(task *v1alpha1.EtcdMemberTask) {
			n := len(task.Status.Steps)
			if n == 0 || task.Status.Steps[n-1].Number == last || task.Status.Phase.Finished() {
				return
			}
			s := task.Status.Steps[n-1]
			last = s.Number
			if dice := random.IntN(3); dice == 0 || s.Name == string(step.OrphanSet) {
				r.killController(t)
				after = append(after, strings.TrimSpace(s.Name+" "+s.Member))
			}
		})
		t.Logf("SEED=%d: killed at %s", seed, strings.Join(after, ", "))
		evidence(t, task)
		r.wantRolled(t, task, before, besideClass, besideSize)
		if n := len(steps(task, step.OrphanSet)); n != 1 {
			t.Errorf("the StatefulSet was deleted %d times", n)
		}
	})

	if !e2e.Soaking() {
		return // besidePeople takes a member away, too
	}
	r.beside(t, "members are killed", 6, func(t *testing.T, before map[string]*corev1.PersistentVolumeClaim) {
		task := r.ask(t, renew(10)) // What is done to members must come while the first one soaks.
		type window struct {
			from, to time.Time
			but      string
		}
		var still []window
		kill := func(pod string) {
			t.Helper()
			t.Logf("%s is killed", pod)
			r.kill(t, pod, lab.EtcdProgram)
			from := time.Now().Add(500 * time.Millisecond) // what was begun before goes on
			still = append(still, window{from: from, to: r.lastDown(t, pod), but: pod})
		}
		r.reaches(t, task.Name, "the first member votes again", func(task *v1alpha1.EtcdMemberTask) bool {
			return at(task) != nil && at(task).VotingSince != nil
		})
		kill(r.etcd.Leader(t))

		second := r.reaches(t, task.Name, "the second member joins", func(task *v1alpha1.EtcdMemberTask) bool {
			_, again := r.away(t, task)
			return again && len(in(task, v1alpha1.TaskMemberDone)) == 1
		})
		leader := r.etcd.Leader(t)
		others := slices.DeleteFunc(r.etcd.Pods(), func(pod string) bool { return pod == at(second).Name || pod == leader })
		r.desire(t, task.Name, v1alpha1.DesiredPaused)
		begun := time.Now()
		kill(others[0]) // one of two voters
		r.outage = time.Since(begun)

		paused := r.reaches(t, task.Name, "it is paused", func(task *v1alpha1.EtcdMemberTask) bool { return task.Status.Phase == v1alpha1.TaskPaused })
		done := in(paused, v1alpha1.TaskMemberDone)
		if len(done) != 2 {
			t.Fatalf("it is paused after %v", done)
		}
		leader = r.etcd.Leader(t)
		victim := done[0]
		if victim == leader {
			victim = done[1]
		}
		from := time.Now()
		down := r.crash(t, victim)
		r.desire(t, task.Name, v1alpha1.DesiredRun)
		r.reaches(t, task.Name, "it waits for "+victim, func(task *v1alpha1.EtcdMemberTask) bool {
			return task.Status.Phase == v1alpha1.TaskWaiting && (task.Status.Reason == v1alpha1.TaskReasonQuorumAtRisk || task.Status.Reason == v1alpha1.TaskReasonNewVolume) && strings.Contains(task.Status.Message, victim)
		})
		r.waitTaskReconciled(t)
		down.Heal(t)
		still = append(still, window{from: from, to: r.lastDown(t, victim)})

		task = r.follow(t, task.Name, rollWithin, nil)
		evidence(t, task)
		for _, w := range still {
			wantStill(t, task, w.from, w.to, w.but)
		}
		r.wantRolled(t, task, before, besideClass, besideSize)
	})
}

// besidePeople has people do to pods what they do on other days.
func besidePeople(t *testing.T) {
	r := startRolling(t, lab.EtcdOptions{StorageClass: besideClass, Size: besideSize})

	r.beside(t, "people delete and drain pods", 4, func(t *testing.T, before map[string]*corev1.PersistentVolumeClaim) {
		pods := r.lab.Client().CoreV1().Pods(r.namespace())
		task := r.ask(t, renew(10)) // What is done to members must come while the first one soaks.
		now := r.reaches(t, task.Name, "the first member votes again", func(task *v1alpha1.EtcdMemberTask) bool {
			return at(task) != nil && at(task).VotingSince != nil
		})
		leader := r.etcd.Leader(t)
		pending := slices.DeleteFunc(in(now, v1alpha1.TaskMemberPending), func(pod string) bool { return pod == leader })
		victim := pending[0]
		e2e.NoError(t, pods.Delete(t.Context(), victim, metav1.DeleteOptions{}))
		from := time.Now().Add(500 * time.Millisecond)
		to := r.lastDown(t, victim)

		// A drain comes while a member is away.
		refused := 0
		ready := func(name string) bool {
			pod, err := pods.Get(t.Context(), name, metav1.GetOptions{})
			return err == nil && lab.Ready(pod)
		}
		task = r.follow(t, task.Name, rollWithin, func(task *v1alpha1.EtcdMemberTask) {
			if away, _ := r.away(t, task); !away {
				return
			}
			gone := at(task).Name
			for _, other := range r.etcd.Pods() {
				if other == gone || !ready(other) {
					continue
				}
				err := r.lab.Client().PolicyV1().Evictions(r.namespace()).Evict(t.Context(), &policyv1.Eviction{
					Name: other, Namespace: r.namespace(), DeleteOptions: &metav1.DeleteOptions{DryRun: []string{metav1.DryRunAll}},
				})
				switch {
				case apierrors.IsTooManyRequests(err):
					refused++
				case ready(gone):
					// It came back meanwhile.
				case !ready(other):
					// Its probe has timed out, and this budget does not protect unready pods.
				default:
					t.Errorf("%s may be evicted while %s is away: %v", other, gone, err)
				}
			}
		})
		t.Logf("evictions were refused %d times", refused)
		if refused == 0 {
			t.Error("no eviction was refused")
		}
		wantStill(t, task, from, to, victim)
		r.wantRolled(t, task, before, besideClass, besideSize)
	})

	if !e2e.Soaking() {
		return // the simulator of tasks has it, too, and here it takes minutes
	}
	r.beside(t, "a pod is bound to the dying claim", 3, func(t *testing.T, before map[string]*corev1.PersistentVolumeClaim) {
		ctx, pods := t.Context(), r.lab.Client().CoreV1().Pods(r.namespace())
		victim := r.followers(t)[0]
		old := r.etcd.GetPod(t, victim)
		claim := r.etcd.Claim(r.ordinal(victim))
		held := r.holdClaim(t, old, claim)
		task := r.ask(t, renew(1), of(victim))
		e2e.WaitFor(t, rollWithin, "the pod is gone, and its claim is not", func(ctx context.Context) error {
			_, err := pods.Get(ctx, victim, metav1.GetOptions{})
			if !apierrors.IsNotFound(err) {
				return fmt.Errorf("pod %s: %v", victim, err)
			}
			return nil
		})
		// Without the node it would not be scheduled: that is what keeps a set's own controller from this by now.
		again := &corev1.Pod{Name: victim, Labels: old.Labels, OwnerReferences: old.OwnerReferences, Spec: *old.Spec.DeepCopy()}
		made, err := pods.Create(ctx, again, metav1.CreateOptions{})
		if err != nil {
			t.Fatalf("making pod %s by hand: %v", victim, err)
		}
		if c, err := r.lab.Client().CoreV1().PersistentVolumeClaims(r.namespace()).Get(ctx, claim, metav1.GetOptions{}); err != nil || c.UID != before[claim].UID || c.DeletionTimestamp == nil {
			t.Fatalf("claim %s is not the dying one: %v", claim, err)
		}
		r.reaches(t, task.Name, "the pod is deleted again", func(task *v1alpha1.EtcdMemberTask) bool {
			return slices.ContainsFunc(task.Status.Steps, func(s v1alpha1.TaskStep) bool {
				return s.Name == string(step.DeletePod) && s.Object == string(made.UID)
			})
		})
		zero := int64(0)
		e2e.NoError(t, pods.Delete(ctx, <-held, metav1.DeleteOptions{GracePeriodSeconds: &zero}))
		task = r.follow(t, task.Name, rollWithin, nil)
		if task.Status.Phase != v1alpha1.TaskSucceeded {
			t.Errorf("it has ended as %s: %s", task.Status.Phase, task.Status.Message)
		}
		r.wantRolledOnly(t, task, before, victim)
	})
}

// besideChangeOfMind has the task paused, aborted and deleted.
func besideChangeOfMind(t *testing.T) {
	r := startRolling(t, lab.EtcdOptions{StorageClass: besideClass, Size: besideSize})

	r.beside(t, "it is paused and aborted", 3, func(t *testing.T, before map[string]*corev1.PersistentVolumeClaim) {
		task := r.ask(t, renew(1), func(task *v1alpha1.EtcdMemberTask) { task.Spec.Desired = v1alpha1.DesiredPaused })
		now := r.reaches(t, task.Name, "it is paused before anything", func(task *v1alpha1.EtcdMemberTask) bool { return task.Status.Phase == v1alpha1.TaskPaused })
		if now.Status.StartedAt != nil || !strings.Contains(now.Status.Message, "the task is paused before main-") {
			t.Errorf("it is paused: %s", now.Status.Message)
		}
		r.desire(t, task.Name, v1alpha1.DesiredRun)
		now = r.reaches(t, task.Name, "a member is away", func(task *v1alpha1.EtcdMemberTask) bool { away, _ := r.away(t, task); return away })
		first := at(now).Name
		r.desire(t, task.Name, v1alpha1.DesiredPaused)
		r.wantStops(t, task.Name, first, "pauses")
		now = r.reaches(t, task.Name, "it is paused", func(task *v1alpha1.EtcdMemberTask) bool { return task.Status.Phase == v1alpha1.TaskPaused })
		if done := in(now, v1alpha1.TaskMemberDone); !slices.Equal(done, []string{first}) || at(now) != nil || !strings.Contains(now.Status.Message, "the task is paused before main-") {
			t.Errorf("it is paused after %v: %s", done, now.Status.Message)
		}
		r.waitTaskReconciled(t)
		if later := r.task(t.Context(), t, task.Name); later != nil && len(later.Status.Steps) != len(now.Status.Steps) {
			t.Errorf("a paused task has taken a step: %+v", later.Status.Steps)
		}
		r.desire(t, task.Name, v1alpha1.DesiredAborted)
		task = r.follow(t, task.Name, rollWithin, nil)
		if task.Status.Phase != v1alpha1.TaskAborted {
			t.Errorf("it has ended as %s: %s", task.Status.Phase, task.Status.Message)
		}
		r.wantRolledOnly(t, task, before, first)
	})

	if e2e.Soaking() { // Without it this follows from the two beside it.
		r.beside(t, "it is aborted while a member is away", 3, func(t *testing.T, before map[string]*corev1.PersistentVolumeClaim) {
			task := r.ask(t, renew(1))
			now := r.reaches(t, task.Name, "a member is away", func(task *v1alpha1.EtcdMemberTask) bool { away, _ := r.away(t, task); return away })
			first := at(now).Name
			r.desire(t, task.Name, v1alpha1.DesiredAborted)
			r.wantStops(t, task.Name, first, "ends")
			task = r.follow(t, task.Name, rollWithin, nil)
			if done := in(task, v1alpha1.TaskMemberDone); task.Status.Phase != v1alpha1.TaskAborted || !slices.Equal(done, []string{first}) {
				t.Errorf("it has ended as %s after %v: %s", task.Status.Phase, done, task.Status.Message)
			}
			r.wantRolledOnly(t, task, before, first)
		})
	}

	r.beside(t, "it is deleted while a member is away", 3, func(t *testing.T, before map[string]*corev1.PersistentVolumeClaim) {
		tasks := r.dynamic.Resource(v1alpha1.EtcdMemberTaskResource).Namespace(r.namespace())
		task := r.ask(t, renew(1))
		last := r.reaches(t, task.Name, "a member is away", func(task *v1alpha1.EtcdMemberTask) bool { away, _ := r.away(t, task); return away })
		first := at(last).Name
		e2e.NoError(t, tasks.Delete(t.Context(), task.Name, metav1.DeleteOptions{}))
		e2e.WaitFor(t, rollWithin, "the task is gone", func(ctx context.Context) error {
			u, err := tasks.Get(ctx, task.Name, metav1.GetOptions{})
			if apierrors.IsNotFound(err) {
				return nil
			}
			if err == nil {
				last = &v1alpha1.EtcdMemberTask{}
				e2e.Convert(t, u, last)
				err = fmt.Errorf("%s: %s", last.Status.Phase, last.Status.Message)
			}
			return err
		})
		if m := last.Status.Members; len(in(last, v1alpha1.TaskMemberPending)) != 2 || last.Status.Archives == nil {
			t.Errorf("when it was seen last its members were %+v", m)
		}
		r.wantRolledOnly(t, last, before, first)
	})
}

// wantStops waits until a task that can't stop yet says that it will after the member.
func (r *rollingCluster) wantStops(t *testing.T, name, member, how string) {
	t.Helper()
	said := fmt.Sprintf(". The task %s after %s is a healthy voter again", how, member)
	r.reaches(t, name, "it says when it "+how, func(task *v1alpha1.EtcdMemberTask) bool {
		if at(task) == nil {
			t.Fatalf("it never said %q: %s %s", said, task.Status.Phase, task.Status.Message)
		}
		return strings.Contains(task.Status.Message, said)
	})
}

// holdClaim keeps the claim of a pod from going away with it, by a pod on the same node that uses it, too. That is created when the claim
// is deleted: before, the task would wait for it.
func (r *rollingCluster) holdClaim(t *testing.T, pod *corev1.Pod, claim string) (holder <-chan string) {
	t.Helper()
	pods := r.lab.Client().CoreV1().Pods(r.namespace())
	const scratch = "scratch"
	h := &corev1.Pod{Name: "holder", Spec: corev1.PodSpec{
		NodeName: pod.Spec.NodeName, RestartPolicy: corev1.RestartPolicyNever, SecurityContext: pod.Spec.SecurityContext,
		Volumes: []corev1.Volume{{Name: scratch, EmptyDir: &corev1.EmptyDirVolumeSource{}}},
	}}
	for _, v := range pod.Spec.Volumes {
		if v.PersistentVolumeClaim != nil {
			h.Spec.Volumes = append(h.Spec.Volumes, v)
		}
	}
	// Another etcd, which nobody knows: it runs, and that is all that it is to do.
	for _, c := range pod.Spec.Containers {
		if c.Name == lab.EtcdContainer {
			h.Spec.Containers = []corev1.Container{{
				Name: "holder", Image: c.Image, ImagePullPolicy: c.ImagePullPolicy, Command: []string{"/usr/local/bin/etcd", "--data-dir=/scratch/data"},
				VolumeMounts: []corev1.VolumeMount{{Name: scratch, MountPath: "/scratch"}},
			}}
		}
	}
	claims, err := r.lab.Client().CoreV1().PersistentVolumeClaims(r.namespace()).Watch(t.Context(), metav1.ListOptions{FieldSelector: "metadata.name=" + claim})
	e2e.NoError(t, err)
	created := make(chan string, 1)
	go func() {
		defer claims.Stop()
		for e := range claims.ResultChan() {
			if c, ok := e.Object.(*corev1.PersistentVolumeClaim); ok && c.DeletionTimestamp != nil {
				if _, err := pods.Create(t.Context(), h, metav1.CreateOptions{}); err != nil {
					t.Errorf("holding claim %s: %v", claim, err)
				}
				created <- h.Name
				return
			}
		}
	}()
	return created
}
