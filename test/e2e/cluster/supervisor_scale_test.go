package cluster

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	etcdclient "github.com/etcdmember/kubectl-etcdmember/internal/etcd"
	"github.com/etcdmember/kubectl-etcdmember/test/e2e"
	"github.com/etcdmember/kubectl-etcdmember/test/lab"
	"github.com/etcdmember/kubectl-etcdmember/test/tier"
)

// wantFromStart waits until these are all stages of a member. Its pod may start before 'adopt' has ended, and then waits for that first.
func (k *supervisedPods) wantFromStart(t *testing.T, name string, want ...string) {
	t.Helper()
	afterWaiting := append([]string{"New:ClusterScaledUp", "New:NoPermit"}, want[1:]...)
	e2e.WaitFor(t, e2e.Settled, "the transitions of "+name, func(context.Context) error {
		if got := k.transitionsSince(name, time.Time{}); !slices.Equal(got, want) && !slices.Equal(got, afterWaiting) {
			return fmt.Errorf("they are %v: want %v, or %v", got, want, afterWaiting)
		}
		return nil
	})
}

// TestSupervisorScale grows a cluster from nothing to five members.
func TestSupervisorScale(t *testing.T) {
	tier.In(t, tier.SoakRest)
	t.Parallel()
	k := startSupervisedPods(t, lab.EtcdOptions{Replicas: 1})
	k.wantFromStart(t, "main-0", "New:NewSingleNodeClusterCreated", wayBootstrapped)

	for _, replicas := range []int{3, 5} {
		t.Run(fmt.Sprint("to ", replicas), func(t *testing.T) {
			before := k.etcd.Replicas
			var stranger etcdclient.ID
			if replicas == 3 {
				learner, err := k.patientAsker(t, "main-0").AddLearner(t.Context(), []string{"https://nobody.example:2380"})
				if err != nil {
					t.Fatal(err)
				}
				stranger = learner.ID
			}
			k.scale(t, replicas)
			added := k.etcd.Pods()[before:]
			if replicas == 3 {
				// All wait, and say for whom.
				for _, pod := range added {
					k.WantWaiting(t, pod, "WaitingToJoinAsLearner", "waiting until "+stranger.String()+" (not started yet, at https://nobody.example:2380) is promoted, because only one learner at a time can join")
				}
				if err := k.patientAsker(t, "main-0").RemoveMember(t.Context(), stranger); err != nil {
					t.Fatal(err)
				}
			}
			// No pod is ready before its member votes.
			e2e.WaitFor(t, e2e.Settled, "all vote", func(ctx context.Context) error {
				waiting := ""
				for _, pod := range added {
					p, err := k.lab.Client().CoreV1().Pods(k.namespace()).Get(ctx, pod, metav1.GetOptions{})
					if err != nil {
						return err
					}
					if !lab.Ready(p) {
						waiting = pod
						continue
					}
					if status, err := k.patientAsker(t, pod).Status(ctx); err != nil || status.Learner {
						t.Errorf("pod %s is ready, and its member does not vote: %+v %v", pod, status, err)
					}
				}
				if waiting != "" {
					return fmt.Errorf("%s is not ready", waiting)
				}
				return nil
			})
			for _, m := range k.serving(t, "all members serve") {
				if !slices.Contains(added, m.Name) {
					continue
				}
				k.wantFromStart(t, m.Name, "New:ClusterScaledUp", wayPending, wayLearner, wayPromoted)
				k.WantRestored(t, m.Name)
			}
			k.wantEqual(t)
		})
	}

	t.Run("the timeline", func(t *testing.T) {
		r := k.plugin(t, "timeline", "main-4")
		if r.Code != 0 {
			t.Fatalf("%+v", r)
		}
		last := -1
		for _, stage := range []string{"New", "PendingLearner", "Learner", "Follower"} {
			i := strings.Index(r.Stdout[last+1:], stage)
			if i < 0 {
				t.Fatalf("%s does not come after what was before it:\n%s", stage, r.Stdout)
			}
			last += i + 1
		}
		if out := k.plugin(t, "status", "--exit-code"); out.Code != 0 {
			t.Errorf("%+v", out)
		}
	})
}
