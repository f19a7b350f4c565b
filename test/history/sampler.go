package history

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"sync"
	"testing"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/etcd"
)

// sample is one member's status. A leader's sample also has the membership.
type sample struct {
	at       time.Duration
	endpoint string
	status   *etcd.Status
	// members is nil unless the sample comes from the leader.
	members []etcd.Member
}

// Leadership is a leader's term.
type Leadership struct {
	// At is when the leader was first seen, relative to the start of sampling.
	At     time.Duration
	Term   uint64
	Leader etcd.ID
}

// Sampled is what was seen of a cluster's leader and membership.
type Sampled struct {
	// Answers counts the responses of all members.
	Answers int
	// Gap is the longest time in which no member responded.
	Gap Gap
	// Leaders are in order. The first one led when the sampling began.
	Leaders []Leadership
	// FirstTerm and LastTerm bound the observed terms. A term without an entry in Leaders had a failed election or an unobserved leader.
	FirstTerm, LastTerm uint64
	// FewestVoters, MostVoters and MostLearners are the extremes of the membership that the leader reported.
	FewestVoters, MostVoters, MostLearners int
	// Clusters maps each cluster ID to the first endpoint that reported the ID.
	Clusters map[etcd.ID]string

	last time.Duration
}

// LeaderChanges counts the observed changes of leadership, including re-elections of the same member.
func (s *Sampled) LeaderChanges() int { return max(0, len(s.Leaders)-1) }

// Check returns an error if no leader was seen, or if there were several cluster IDs or several learners at once.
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

// see adds a sample.
//
// A term is attributed to the first leader that is seen with that term. etcd reports the newest known leader with the term of the last
// applied entry (EtcdServer.setTerm), which is briefly the previous term. Old terms that a new member replays are ignored.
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

// Sampler continuously queries all members for the leader.
type Sampler struct {
	started time.Time
	cancel  context.CancelFunc
	loops   sync.WaitGroup

	mu      sync.Mutex
	sampled Sampled
}

// StartSampler queries each member at the interval, until Stop or the end of the test.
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

// ask takes one sample. A member that does not respond is skipped.
func (s *Sampler) ask(ctx context.Context, endpoint string, client *etcd.Client) {
	status, err := client.Status(ctx)
	if err != nil {
		return
	}
	a := sample{endpoint: endpoint, status: status}
	if status.IsLeader() {
		// The leader has the newest membership, and a serializable read needs no quorum.
		if _, members, err := client.MemberList(ctx, etcd.Serializable); err == nil {
			a.members = members
		}
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	a.at = time.Since(s.started)
	s.sampled.see(a)
}

// Stop ends the sampling and returns the result.
func (s *Sampler) Stop() Sampled {
	s.cancel()
	s.loops.Wait()
	return s.Seen()
}

// Seen returns a copy of the result so far.
func (s *Sampler) Seen() Sampled {
	s.mu.Lock()
	defer s.mu.Unlock()
	seen := s.sampled
	seen.Leaders = slices.Clone(seen.Leaders)
	clusters := make(map[etcd.ID]string, len(seen.Clusters))
	maps.Copy(clusters, seen.Clusters)
	seen.Clusters = clusters
	return seen
}

func (s *Sampled) String() string {
	text := fmt.Sprintf("%d leader changes in terms %d to %d", s.LeaderChanges(), s.FirstTerm, s.LastTerm)
	return text + fmt.Sprintf("; %d to %d voters, at most %d learners; %d answers, none for %s", s.FewestVoters, s.MostVoters, s.MostLearners, s.Answers, s.Gap)
}
