package history

import (
	"context"
	"fmt"
	"slices"
	"sync"
	"testing"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/pkg/etcd"
)

// sample is what one member said of itself, and, if it leads, of the membership.
type sample struct {
	at       time.Duration
	endpoint string
	status   *etcd.Status
	// members is nil unless the leader said it.
	members []etcd.Member
}

// Leadership is a leader's term.
type Leadership struct {
	// At is when it was first seen, since the sampling began.
	At     time.Duration
	Term   uint64
	Leader etcd.ID
}

// Sampled is what was seen of a cluster's leader and membership.
type Sampled struct {
	// Answers is how many were got, of all members together.
	Answers int
	// Gap is the longest time in which no member answered.
	Gap Gap
	// Leaders are in order. The first one led when the sampling began.
	Leaders []Leadership
	// FirstTerm and LastTerm: more terms than leaders are elections that failed, or leaders that were not seen.
	FirstTerm, LastTerm uint64
	// FewestVoters, MostVoters and MostLearners were in the membership at once, by the leader's word.
	FewestVoters, MostVoters, MostLearners int
	// Clusters are the cluster IDs, and the endpoint that each was seen at first.
	Clusters map[etcd.ID]string

	last time.Duration
}

// LeaderChanges is how often another term's leader was seen. The same member that was elected anew counts.
func (s *Sampled) LeaderChanges() int { return max(0, len(s.Leaders)-1) }

// Check says what no healthy cluster shows: two cluster IDs, or two learners at once.
func (s *Sampled) Check() error {
	var p problems
	if len(s.Leaders) == 0 {
		p.add("%w: no leader was seen in %d answers", ErrIncomplete, s.Answers)
	}
	if len(s.Clusters) > 1 {
		p.add("members are of different clusters: %v", s.Clusters)
	}
	if s.MostLearners > 1 {
		p.add("there were %d learners at once", s.MostLearners)
	}
	return p.join()
}

// see takes a sample into account.
//
// A term is its first seen leader's: etcd tells the newest leader it knows together with the term of the newest entry it has
// applied (EtcdServer.setTerm), which for a while is the term before. A new member applies old terms again; those are passed over.
func (s *Sampled) see(a sample) {
	s.Answers++
	s.Gap = s.Gap.longer(Gap{Begin: s.last, End: a.at})
	s.last = a.at
	if id := a.status.ClusterID; s.Clusters[id] == "" {
		if s.Clusters == nil {
			s.Clusters = map[etcd.ID]string{}
		}
		s.Clusters[id] = a.endpoint
	}
	if term := a.status.RaftTerm; term > s.LastTerm && a.status.Leader != 0 {
		if s.LastTerm == 0 {
			s.FirstTerm = term
		}
		s.LastTerm = term
		s.Leaders = append(s.Leaders, Leadership{At: a.at, Term: term, Leader: a.status.Leader})
	}
	if a.members == nil {
		return
	}
	voters := 0
	for _, m := range a.members {
		if !m.Learner {
			voters++
		}
	}
	if s.MostVoters == 0 {
		s.FewestVoters = voters
	}
	s.FewestVoters, s.MostVoters = min(s.FewestVoters, voters), max(s.MostVoters, voters)
	s.MostLearners = max(s.MostLearners, len(a.members)-voters)
}

// Sampler asks all members of a cluster who leads, all the time.
type Sampler struct {
	started time.Time
	cancel  context.CancelFunc
	loops   sync.WaitGroup

	mu      sync.Mutex
	sampled Sampled
}

// StartSampler begins to ask each member at that interval, until Stop or the end of the test.
func StartSampler(t testing.TB, cluster Cluster, interval time.Duration) *Sampler {
	t.Helper()
	members, closeAll, err := cluster.askers(time.Second)
	if err != nil {
		t.Fatal(err)
	}
	ctx, cancel := context.WithCancel(context.Background())
	s := &Sampler{started: time.Now(), cancel: cancel}
	for endpoint, client := range members {
		s.loops.Go(func() {
			ticks := time.NewTicker(interval)
			defer ticks.Stop()
			for ctx.Err() == nil {
				s.ask(ctx, endpoint, client)
				select {
				case <-ctx.Done():
				case <-ticks.C:
				}
			}
		})
	}
	t.Cleanup(func() {
		s.Stop()
		closeAll()
	})
	return s
}

// ask takes one sample of a member. One that does not answer says nothing.
func (s *Sampler) ask(ctx context.Context, endpoint string, client *etcd.Client) {
	status, err := client.Status(ctx)
	if err != nil {
		return
	}
	a := sample{endpoint: endpoint, status: status}
	if status.IsLeader() {
		// The leader's own view is the newest there is, and costs no quorum.
		if _, members, err := client.MemberList(ctx, etcd.Serializable); err == nil {
			a.members = members
		}
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	a.at = time.Since(s.started)
	s.sampled.see(a)
}

// Stop ends the asking, and returns what was seen.
func (s *Sampler) Stop() Sampled {
	s.cancel()
	s.loops.Wait()
	return s.Seen()
}

// Seen is what was seen so far.
func (s *Sampler) Seen() Sampled {
	s.mu.Lock()
	defer s.mu.Unlock()
	seen := s.sampled
	seen.Leaders = slices.Clone(seen.Leaders)
	clusters := make(map[etcd.ID]string, len(seen.Clusters))
	for id, endpoint := range seen.Clusters {
		clusters[id] = endpoint
	}
	seen.Clusters = clusters
	return seen
}

func (s *Sampled) String() string {
	text := fmt.Sprintf("%d leader changes in terms %d to %d", s.LeaderChanges(), s.FirstTerm, s.LastTerm)
	return text + fmt.Sprintf("; %d to %d voters, at most %d learners; %d answers, none for %s", s.FewestVoters, s.MostVoters, s.MostLearners, s.Answers, s.Gap)
}
