package executor

import (
	"cmp"
	"context"
	"sync"
	"sync/atomic"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/etcd"
	"github.com/etcdmember/kubectl-etcdmember/internal/inspect/live"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// clientEvery is the shortest interval for replacing the client of an unresponsive member. Creating a client reads Secrets.
const clientEvery = 10 * time.Second

// sampler returns a sampler that queries a cluster's members over separate connections. It returns nil if there is no StatefulSet, from
// which the members' addresses are derived.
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

// liveSampler queries members. All methods except update are called from one goroutine.
type liveSampler struct {
	open    Connector
	cluster model.Cluster
	members []*sampledMember
	begun   time.Time
	// access names the current Secrets, whose names change during a certificate rotation.
	access     atomic.Pointer[model.Access]
	hibernated atomic.Bool
	// observed records, by member name, when the executor last saw each member serve. The executor opens new connections, and so reaches a
	// replacement pod sooner than the sampler.
	observed sync.Map
	// running records, by member name, when the etcd that the executor last saw running was started. It has no entry for a stopped member.
	running sync.Map
	// listedAt is when the member list was last read. quorum is computed from that list.
	listedAt time.Time
	quorum   int
}

type sampledMember struct {
	model.Member
	client *live.MemberClient
	// tried is the time of the last attempt to create a client. access has the settings of that attempt.
	tried  time.Time
	access model.Access
	// served is when the member last served a linearizable read.
	served time.Time
	// fastest is the shortest time that such a read has taken, which is mostly the time of the route.
	fastest time.Duration
}

func (s *liveSampler) update(c *model.Cluster) {
	for i := range c.Members {
		m := &c.Members[i]
		if m.Live.Value.Serves {
			s.observed.Store(m.Name, m.Live.Time)
		}
		if pod := m.PodState.Value; pod.Etcd.State == "Running" && pod.Deleting.IsZero() {
			s.running.Store(m.Name, pod.Etcd.Since)
		} else {
			s.running.Delete(m.Name)
		}
	}
	if c.Access.Service != "" { // Otherwise the StatefulSet is being recreated.
		s.access.Store(new(c.Access))
		s.hibernated.Store(c.Wanted.Or(-1) == 0)
	}
}

func (s *liveSampler) sample(ctx context.Context) sample {
	ctx, cancel := context.WithTimeout(ctx, sampleTimeout)
	defer cancel()
	asks := time.Since(s.listedAt) > membershipEvery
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
			begun, wasServing := time.Now(), time.Since(m.served) < servedWithin
			if serves, isEvidence := s.read(ctx, m); !serves {
				unasked.CompareAndSwap(false, !isEvidence)
				return
			}
			took := m.served.Sub(begun)
			m.fastest = min(cmp.Or(m.fastest, took), took)
			status, err := m.client.Status(ctx)
			mu.Lock()
			defer mu.Unlock()
			got.reads++
			if wasServing { // A first read includes the time to connect.
				got.delay = max(got.delay, took-m.fastest)
			}
			if err == nil && status.Leader != 0 {
				got.leader = status.Leader.String()
			}
			if asks {
				s.readQuorum(ctx, m)
			}
		})
	}
	wg.Wait()
	got.quorum, got.inconclusive = s.quorum, got.reads == 0 && (unasked.Load() || s.hibernated.Load())
	for _, m := range s.members {
		observed, ok := s.observed.Load(m.Name)
		if time.Since(m.served) < servedWithin || (ok && time.Since(observed.(time.Time)) < servedWithin) {
			got.voters++
		}
	}
	// A successful read proves that a quorum votes, but a member that is being defragmented votes without serving. So use the quorum as a
	// lower bound only when responses are missing.
	if unasked.Load() || time.Since(s.begun) < servedWithin {
		got.voters = max(got.voters, got.quorum)
	}
	return got
}

// read reports whether a member serves a linearizable read. The client reconnects automatically to a replacement pod, which has the same
// name. But certificates may expire or be rotated during a task, so a failing client is replaced in order to reload them.
//
// A request that has not reached a member is no evidence, unless the member has stopped since it last served. The name of a stopped pod does
// not resolve.
func (s *liveSampler) read(ctx context.Context, m *sampledMember) (serves, isEvidence bool) {
	for range 2 { // Retry once, because a leadership transfer cancels the pending reads on all members.
		if _, err := m.client.LinearizableRead(ctx); err == nil {
			m.served = time.Now()
			return true, true
		}
	}
	since, isRunning := s.running.Load(m.Name)
	isEvidence = !m.client.IsUnreached() || !isRunning || since.(time.Time).After(cmp.Or(m.served, s.begun))
	if time.Since(m.tried) > clientEvery || m.access != *s.access.Load() {
		m.client.Close()
		m.client = nil
	}
	return false, isEvidence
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
	s.quorum, s.listedAt = model.Quorum(voters), time.Now()
}

// connect creates a client for the member if necessary, and reports whether there is a client. Creating a client requires the Secrets, but
// no response from the member.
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
