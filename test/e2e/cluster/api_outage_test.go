package cluster

import (
	"context"
	"fmt"
	"testing"
	"time"

	etcdclient "github.com/etcdmember/kubectl-etcdmember/internal/etcd"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/test/e2e"
	"github.com/etcdmember/kubectl-etcdmember/test/lab"
	"github.com/etcdmember/kubectl-etcdmember/test/tier"
)

// TestAPIOutage: the API server is gone for a while, from which two clusters suffer: one whose leadership changes meanwhile, and one
// whose volumes are being rolled. It is not run beside others, who need the API server.
func TestAPIOutage(t *testing.T) {
	tier.In(t, tier.SoakAlone)
	outage := 20 * time.Second
	if e2e.Soaking() {
		outage = time.Minute
	}
	r, led := startRolling(t, lab.EtcdOptions{StorageClass: lab.ClassStandard}), startLedAnew(t)
	followers := r.followers(t)
	claims, recorder := r.claims(t), r.record(t)
	task := r.ask(t, renew(1), of(followers...))
	r.reaches(t, task.Name, "a member is away", func(task *v1alpha1.EtcdMemberTask) bool { away, _ := r.away(t, task); return away })

	begun := time.Now()
	away := e2e.KillAPIServer(t, r.lab)
	led.during(t)
	time.Sleep(time.Until(begun.Add(outage)))
	led.writer.Want(t, "writes during the outage", quorumGap)
	away.Heal(t)
	back := time.Now()

	t.Run("leadership has changed", func(t *testing.T) { led.after(t, begun, back, outage) })
	t.Run("a roll goes on", func(t *testing.T) {
		task = r.follow(t, task.Name, rollWithin, nil)
		evidence(t, task)
		if task.Status.Phase != v1alpha1.TaskSucceeded {
			t.Errorf("it has ended as %s: %s", task.Status.Phase, task.Status.Message)
		}
		wantStill(t, task, begun.Add(time.Second), back.Add(-5*time.Second), "") // it answers some time before it is ready
		r.wantRolledOnly(t, task, claims, followers...)
		r.serving(t, "all members serve")
		r.wantHistory(t, recorder, 1)
		r.wantEqual(t)
	})
}

// ledAnew is a cluster whose leader hands over while the API server is gone, and is killed with its agent.
type ledAnew struct {
	*supervisedPods
	oldLeader, newLeader string
	target               etcdclient.ID
	leading              *etcdclient.Client
	writer               *e2e.Writer
	// writes are how often each agent had tried to write a status before.
	writes map[string]int
}

func startLedAnew(t *testing.T) *ledAnew {
	t.Helper()
	k := &ledAnew{supervisedPods: startSupervisedPods(t, lab.EtcdOptions{}), writes: map[string]int{}}
	k.oldLeader, k.newLeader = k.etcd.Leader(t), k.followers(t)[0]
	target, err := k.patientAsker(t, k.newLeader).Status(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	k.target, k.leading = target.MemberID, k.patientAsker(t, k.oldLeader)
	for _, pod := range k.etcd.Pods() {
		k.writes[pod] = e2e.Metric(t, k.agentMetrics(t, pod), "writes_total", `kind="status"`)
	}
	k.writer = k.write(t)
	return k
}

// during is what happens while the API server is gone.
func (k *ledAnew) during(t *testing.T) {
	t.Helper()
	if _, err := k.get(t.Context(), k.oldLeader); err == nil {
		t.Fatal("the API server still answers")
	}
	if err := k.leading.MoveLeader(t.Context(), k.target); err != nil {
		t.Fatal(err)
	}
	// Its transition is on its volume before it is killed: a look comes every two seconds.
	e2e.WaitFor(t, e2e.Settled, "the agent sees that another one leads", func(ctx context.Context) error {
		_, text, err := k.health(ctx, k.oldLeader, "/metrics")
		if err == nil && e2e.Metric(t, text, "member_state", `substate="Follower"`) != 1 {
			err = e2e.ErrNotYet
		}
		return err
	})
	time.Sleep(500 * time.Millisecond)
	// A pod's faults need the API server, so the node's own means do it.
	k.lab.Exec(t, "pkill", "-KILL", "-f", "advertise-client-urls=https://"+k.oldLeader+"[.]"+k.etcd.PeerService()+"[.]"+k.namespace()+"[.]")
	e2e.WaitFor(t, e2e.Settled, "the killed member serves without the API server", func(ctx context.Context) error {
		s, err := k.asker(t, k.oldLeader).Status(ctx)
		if err == nil && s.Leader != k.target {
			err = fmt.Errorf("it knows %s as its leader", s.Leader)
		}
		return err
	})
}

// after is what has become of it when the API server is back.
func (k *ledAnew) after(t *testing.T, begun, back time.Time, outage time.Duration) {
	k.serving(t, "all that is published is true again")
	for _, pod := range k.etcd.Pods() {
		var want []string
		switch pod {
		case k.oldLeader:
			want = []string{wayLost, wayUnclean, wayFollowsAgain}
		case k.newLeader:
			want = []string{wayGained}
		}
		k.wantSequence(t, pod, begun, want...)
		for _, transition := range k.life.of(pod) {
			if transition.TransitionTime.After(back) {
				t.Errorf("%s: %s has the time %s, and the outage ended at %s", pod, e2e.StageOf(transition), transition.TransitionTime.Format(e2e.Clock), back.Format(e2e.Clock))
			}
		}
	}
	for _, pod := range k.etcd.Pods() {
		now := e2e.Metric(t, k.agentMetrics(t, pod), "writes_total", `kind="status"`)
		if pod != k.oldLeader { // Whose agent counts from when it was killed.
			now -= k.writes[pod]
		}
		t.Logf("the agent of %s has tried to write %d times", pod, now)
		if most := 15 + int(outage/(15*time.Second)); now > most {
			t.Errorf("that is more than %d", most)
		}
	}
	k.finish(t, k.writer)
	k.wantEqual(t)
	if m, err := k.get(t.Context(), k.newLeader); err != nil || m.Status.SubState != v1alpha1.SubStateLeader {
		t.Errorf("%s does not lead: %v", k.newLeader, err)
	}
}

// agentMetrics are those of the agent in a pod, asked past the API server.
func (k *supervisedPods) agentMetrics(t *testing.T, pod string) string {
	t.Helper()
	code, text, err := k.health(t.Context(), pod, "/metrics")
	if err != nil || code != 200 {
		t.Fatalf("/metrics of %s: %d %v", pod, code, err)
	}
	return text
}
