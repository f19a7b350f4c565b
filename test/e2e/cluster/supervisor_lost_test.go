package cluster

import (
	"context"
	"slices"
	"testing"
	"time"

	etcdclient "github.com/etcdmember/kubectl-etcdmember/internal/etcd"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/test/e2e"
	"github.com/etcdmember/kubectl-etcdmember/test/history"
	"github.com/etcdmember/kubectl-etcdmember/test/lab"
)

// quorumGap bounds how long writes and linearizable reads may stand still while members come and go, and the machine does not: an
// election takes a few seconds at most on a busy one.
const quorumGap = 10 * time.Second

// TestSupervisorLostClaim: a member's disk is lost, first a follower's and then the leader's, while clients write and read.
func TestSupervisorLostClaim(t *testing.T) {
	t.Parallel()
	k := startSupervisedPods(t, lab.EtcdOptions{})
	for _, whose := range []string{"a follower's", "the leader's"} {
		t.Run(whose, func(t *testing.T) {
			victim := k.etcd.Leader(t)
			if whose == "a follower's" {
				victim = k.followers(t)[0]
			}
			others := slices.DeleteFunc(k.etcd.Pods(), func(pod string) bool { return pod == victim })
			// Not the light load: a sample must fall into the short time between the removal and the promotion.
			load := history.Options{Cluster: k.endpoints(t)}
			if !e2e.Soaking() {
				load.Rate = 20
			}
			r := history.Start(t, load)
			reads := map[string]*e2e.Gaps{}
			for _, pod := range others {
				reads[pod] = k.read(t, pod)
			}
			before, err := k.get(t.Context(), victim)
			if err != nil {
				t.Fatal(err)
			}
			time.Sleep(2 * time.Second) // There is something to copy.
			lost := time.Now()
			k.etcd.LoseClaim(t, k.ordinal(victim))
			k.wantAnotherID(t, victim, before.Status.ID)
			objects := k.serving(t, "all members serve again")
			after := objects[k.ordinal(victim)]
			k.wantSequence(t, victim, lost, wayPending, wayLearner, wayPromoted)
			if after.Status.ClusterID != before.Status.ClusterID || after.Status.Volume.ClaimUID == before.Status.Volume.ClaimUID {
				t.Errorf("it was %+v and is %+v", before.Status, after.Status)
			}
			for pod, g := range reads {
				g.Want(t, "linearizable reads through "+pod, quorumGap)
			}
			report, err := r.Check(t.Context())
			t.Log(report)
			if err != nil {
				t.Error(err)
			}
			if gap := report.JudgedGap; gap > quorumGap {
				t.Errorf("the longest time in which no write was acknowledged is %s: want %s at most", gap, quorumGap)
			}
			if s := report.Sampled; s.FewestVoters != 2 || s.MostVoters != 3 || s.LeaderChanges() > 1 {
				t.Errorf("of the cluster was seen: %s", s.String())
			}
			k.WantRestored(t, victim)
			e2e.WaitFor(t, e2e.Settled, "its former self is gone", func(ctx context.Context) error {
				_, members, err := k.asker(t, others[0]).MemberList(ctx, etcdclient.Linearizable)
				if err != nil {
					return err
				}
				if len(members) != 3 {
					return e2e.ErrNotYet
				}
				for _, m := range members {
					if v1alpha1.EtcdID(m.ID.String()) == before.Status.ID {
						return e2e.ErrNotYet
					}
				}
				return nil
			})
		})
	}
}
