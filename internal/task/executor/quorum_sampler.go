package executor

import (
	"context"
	"sync"
	"sync/atomic"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/inspect/live"
	"github.com/etcdmember/kubectl-etcdmember/pkg/etcd"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// clientEvery is the shortest time between two clients for a member that does not answer. Each reads Secrets.
const clientEvery = 10 * time.Second

// sampler returns a sampler that queries a cluster's members directly, with its own connections; nil: there is no StatefulSet,
// which would say how to reach them.
func (h *clusterActuator) sampler(c *model.Cluster) sampler {
	if c.Access.Service == "" {
		return nil
	}
	return newSampler(c, h.connect)
}

func newSampler(c *model.Cluster, open Connector) sampler {
	s := &liveSampler{open: open, cluster: *c, begun: time.Now()}
	s.access.Store(new(c.Access))
	for _, m := range c.Members {
		if !m.SourceCluster {
			s.members = append(s.members, &sampledMember{Member: m})
		}
	}
	s.update(c)
	return s
}

// liveSampler queries members. Apart from update, it is used by one goroutine.
type liveSampler struct {
	open    Connector
	cluster model.Cluster
	members []*sampledMember
	begun   time.Time
	// access names the present Secrets, which a rotation renames.
	access     atomic.Pointer[model.Access]
	hibernated atomic.Bool
	// observed has by name when the task itself last saw a member serve. Its new connections find a new pod sooner than ours.
	observed sync.Map
	// asked is when the member list was last read, and quorum the result.
	asked  time.Time
	quorum int
}

type sampledMember struct {
	model.Member
	client *live.MemberClient
	// tried is when the creation of its client was last tried, and access with what.
	tried  time.Time
	access model.Access
	// served is when it last answered a linearizable read.
	served time.Time
}

func (s *liveSampler) update(c *model.Cluster) {
	for i := range c.Members {
		if m := &c.Members[i]; m.Live.Value.Serves {
			s.observed.Store(m.Name, m.Live.Time)
		}
	}
	if c.Access.Service != "" { // Otherwise its StatefulSet is being recreated.
		s.access.Store(new(c.Access))
		s.hibernated.Store(c.Wanted.Or(-1) == 0)
	}
}

func (s *liveSampler) sample(ctx context.Context) sample {
	ctx, cancel := context.WithTimeout(ctx, sampleTimeout)
	defer cancel()
	asks := time.Since(s.asked) > membershipEvery
	var mu sync.Mutex
	var got sample
	var unasked atomic.Bool
	var wg sync.WaitGroup
	for _, m := range s.members {
		wg.Go(func() {
			if !s.connect(ctx, m) {
				unasked.Store(true)
				return
			}
			if !s.read(ctx, m) {
				return
			}
			status, err := m.client.Status(ctx)
			mu.Lock()
			defer mu.Unlock()
			got.reads++
			if err == nil && status.Leader != 0 {
				got.leader = status.Leader.String()
			}
			if asks {
				s.readQuorum(ctx, m)
			}
		})
	}
	wg.Wait()
	got.quorum, got.blind = s.quorum, got.reads == 0 && (unasked.Load() || s.hibernated.Load())
	for _, m := range s.members {
		observed, ok := s.observed.Load(m.Name)
		if time.Since(m.served) < servedWithin || (ok && time.Since(observed.(time.Time)) < servedWithin) {
			got.voters++
		}
	}
	// A read needs the votes of a quorum, but a member that is being defragmented votes without serving. So it stands in only for missing answers.
	if unasked.Load() || time.Since(s.begun) < servedWithin {
		got.voters = max(got.voters, got.quorum)
	}
	return got
}

// read reports whether a member answers a linearizable read. Its client reconnects when the pod is replaced, since the new one has the same name.
// But certificates may expire or be rotated during a task, so a client that fails is replaced by one that reads them again.
func (s *liveSampler) read(ctx context.Context, m *sampledMember) bool {
	for range 2 { // A move of the leadership cancels the reads of that moment on all members.
		if _, err := m.client.LinearizableRead(ctx); err == nil {
			m.served = time.Now()
			return true
		}
	}
	if time.Since(m.tried) > clientEvery || m.access != *s.access.Load() {
		m.client.Close()
		m.client = nil
	}
	return false
}

func (s *liveSampler) readQuorum(ctx context.Context, from *sampledMember) {
	_, list, err := from.client.MemberList(ctx, etcd.Serializable)
	if err != nil {
		return
	}
	voters := 0
	for _, m := range list {
		if !m.Learner {
			voters++
		}
	}
	s.quorum, s.asked = model.Quorum(voters), time.Now()
}

// connect reports whether the member has a client. Making one needs the Secrets, and no answer of the member.
func (s *liveSampler) connect(ctx context.Context, m *sampledMember) bool {
	access := *s.access.Load()
	if m.client == nil && (time.Since(m.tried) >= sampleTimeout || m.access != access) {
		cluster := s.cluster
		cluster.Access, m.access, m.tried = access, access, time.Now()
		// The task's own queries report the error.
		m.client, _ = s.open(ctx, &cluster, &m.Member)
	}
	return m.client != nil
}

func (s *liveSampler) close() {
	for _, m := range s.members {
		if m.client != nil {
			m.client.Close()
		}
	}
}
