package executor

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"strings"

	"k8s.io/apimachinery/pkg/api/resource"

	"github.com/etcdmember/kubectl-etcdmember/internal/member/compare"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

func (s *sim) claim(name, uid string) *simClaim {
	if c := s.claims[name]; c != nil && c.uid == uid {
		return c
	}
	return nil
}

func (s *sim) Retain(_ context.Context, _, claim, uid string) (volume string, size resource.Quantity, err error) {
	err = s.call(func() error {
		if c := s.claim(claim, uid); c != nil {
			volume, s.retained[c.volume] = c.volume, true
		}
		return nil
	})
	return volume, size, err
}

func (s *sim) DeleteClaim(_ context.Context, _, name, uid string) error {
	s.has(safety.StopsMember | safety.MakesVolume | safety.DiscardsData)
	return s.call(func() error {
		c := s.claim(name, uid)
		if c == nil {
			return nil
		}
		if !s.retained[c.volume] {
			s.violate("claim %s is deleted, and its volume is not retained", name)
		}
		s.disrupts(strings.TrimPrefix(name, "data-"))
		s.storm.empties(strings.TrimPrefix(name, "data-"))
		c.deleting = true
		return nil
	})
}

// disrupts checks the quorum as if the member never came back.
func (s *sim) disrupts(pod string) {
	if s.replicas == 1 {
		return
	}
	all, _ := s.voters()
	others := 0
	for other := range s.members {
		c := s.claims["data-"+other]
		if other != pod && !s.members[other].learner && s.serving(other) && s.pods[other].stopping == 0 && c != nil && !c.deleting {
			others++
		}
	}
	if others < all/2+1 {
		s.violate("%s is disrupted, and %d of %d voters remain", pod, others, all)
	}
	if s.leader == pod && all > 1 {
		s.violate("%s is disrupted while it leads", pod)
	}
}

func (s *sim) pod(name, uid string) *simPod {
	if p := s.pods[name]; p != nil && p.uid == uid && p.stopping == 0 {
		return p
	}
	return nil
}

func (s *sim) Evict(_ context.Context, _, pod, uid string, dryRun bool) error {
	s.has(safety.StopsMember)
	return s.call(func() error {
		p := s.pod(pod, uid)
		if p == nil {
			return nil
		}
		switch n := len(s.budgets()); {
		case n == 0 && s.replicas > 2:
			s.violate("%s is evicted without a budget", pod)
		case n > 1, s.tightBudget:
			return refusedEviction{}
		}
		if s.refuseEvictions > 0 {
			s.refuseEvictions--
			return refusedEviction{}
		}
		for i := range s.replicas { // the budget
			other := fmt.Sprintf("main-%d", i)
			if o := s.pods[other]; s.replicas > 1 && other != pod && (o == nil || o.stopping > 0 || !s.serving(other)) {
				return refusedEviction{}
			}
		}
		if !dryRun {
			s.disrupts(pod)
			s.storm.removes(pod)
			p.stopping = 2
		}
		return nil
	})
}

type refusedEviction struct{}

func (refusedEviction) Error() string { return "the budget does not permit it" }

func (refusedEviction) EvictionRefused() bool { return true }

func (s *sim) DeletePod(_ context.Context, _, pod, uid string) error {
	s.has(safety.StopsMember)
	if s.restore != nil {
		return s.call(func() error { s.restore.deletePod(pod, uid); return nil })
	}
	return s.call(func() error {
		if p := s.pod(pod, uid); p != nil {
			if s.serving(pod) && s.quorum() {
				s.violate("the ready pod %s was deleted and not evicted", pod)
			}
			s.storm.removes(pod)
			p.stopping = 2
		}
		return nil
	})
}

func (s *sim) ForceDeletePod(_ context.Context, _, pod, uid string) error {
	s.has(safety.StopsMember)
	if s.restore != nil {
		return s.call(func() error { s.restore.deletePod(pod, uid); return nil })
	}
	return s.call(func() error {
		if p := s.pods[pod]; p != nil && p.uid == uid {
			if !p.lost {
				s.violate("pod %s was deleted by force while its node works", pod)
			}
			delete(s.pods, pod)
		}
		return nil
	})
}

func (s *sim) disarmCorrupt(_ context.Context, _ *model.Cluster, id string) error {
	return s.call(func() error {
		if id == s.corrupt {
			s.corrupt = ""
		}
		return nil
	})
}

func (s *sim) SnapshotClaim(_ context.Context, _ *v1alpha1.EtcdMemberTask, claim, uid string, _ v1alpha1.ArchiveRecord) (string, error) {
	err := s.call(func() error {
		if s.claim(claim, uid) == nil {
			return fmt.Errorf("there is no claim %s", claim)
		}
		if s.snapshots == nil {
			s.snapshots = map[string]int{}
		}
		if _, taken := s.snapshots[claim]; !taken {
			s.snapshots[claim] = s.ticks
		}
		return nil
	})
	return "snapshot-" + claim, err
}

func (s *sim) LabelArchive(_ context.Context, _, volume string, r v1alpha1.ArchiveRecord) error {
	return s.call(func() error {
		if !s.retained[volume] || r.Member == "" {
			s.violate("volume %s is labelled, and was not kept: %+v", volume, r)
		}
		return nil
	})
}

func (s *sim) GrowClaim(_ context.Context, _, name, uid string, size *resource.Quantity, _ string) error {
	s.has(safety.MakesVolume)
	return s.call(func() error {
		if c := s.claim(name, uid); c != nil && size != nil {
			c.size = size.Value()
		}
		return nil
	})
}

func (s *sim) TryGrowClaim(context.Context, string, string, string, *resource.Quantity, string) error {
	return nil
}

func (s *sim) ProveStorage(context.Context, *model.Cluster, *v1alpha1.EtcdMemberTask) error {
	s.has(safety.MakesVolume)
	return s.call(func() error { s.proof = max(s.proof, 1); return nil })
}

func (s *sim) RemoveProof(context.Context, *model.Cluster, *v1alpha1.EtcdMemberTask) error {
	return s.call(func() error { s.proof = 0; return nil })
}

func (s *sim) Suspend(_ context.Context, _ *model.Cluster, t *v1alpha1.EtcdMemberTask) (set []string, err error) {
	err = s.call(func() error {
		if !s.etcd.suspended {
			s.etcd.suspended, s.etcd.by = true, string(t.UID)
		}
		if s.etcd.by == string(t.UID) {
			set = []string{v1alpha1.AnnotationDruidSuspend, v1alpha1.AnnotationDruidUnprotected}
		}
		return nil
	})
	return set, err
}

func (s *sim) Unprotect(_ context.Context, _ *model.Cluster, t *v1alpha1.EtcdMemberTask) ([]string, error) {
	return []string{v1alpha1.AnnotationDruidUnprotected}, s.call(func() error { s.etcd.by = string(t.UID); return nil })
}

func (s *sim) Release(_ context.Context, _ *model.Cluster, _ []string, t *v1alpha1.EtcdMemberTask) error {
	return s.call(func() error {
		if s.etcd.by == string(t.UID) {
			s.etcd.suspended, s.etcd.by = false, ""
		}
		return nil
	})
}

func (s *sim) SetCapacity(_ context.Context, _ *model.Cluster, size resource.Quantity) error {
	return s.call(func() error {
		if !s.etcd.suspended {
			s.violate("the Etcd is changed, and etcd-druid is not suspended")
		}
		if s.etcd.pinned {
			return errors.New("the API server has stored another size")
		}
		s.etcd.capacity = size.Value()
		return nil
	})
}

func (s *sim) TakeBackCapacity(context.Context, *model.Cluster, *v1alpha1.EtcdMemberTask) error {
	return s.call(func() error {
		if s.set != nil {
			s.etcd.capacity = s.set.size
		}
		return nil
	})
}

func (s *sim) moveLeader(_ context.Context, _ *model.Cluster, from, to string) error {
	return s.call(func() error {
		if s.leader != from {
			return nil
		}
		if !s.serving(to) {
			return errors.New("the transferee does not serve")
		}
		s.leader = to
		s.leaderChanges++
		return nil
	})
}

func (s *sim) defragment(_ context.Context, _ *model.Cluster, member, _ string) error {
	return s.call(func() error { s.disrupts(member); s.db[member] = s.used[member]; return nil })
}

func (s *sim) compact(_ context.Context, _ *model.Cluster, revision int64) error {
	return s.call(func() error {
		if revision != simRevision {
			s.violate("the cluster is compacted to revision %d", revision)
		}
		for pod := range s.used {
			s.used[pod] = min(s.used[pod], 30*mega)
		}
		return nil
	})
}

func (s *sim) disarm(context.Context, *model.Cluster) error {
	return s.call(func() error {
		for pod, size := range s.db {
			if size > simQuota*9/10 {
				s.violate("NOSPACE is disarmed while %s is full", pod)
			}
		}
		s.full = false
		return nil
	})
}

func (s *sim) probeWrites(context.Context, *model.Cluster, string) error {
	return s.call(func() error {
		if s.full {
			s.violate("a write is tried while NOSPACE is raised")
		}
		s.probed = true
		return nil
	})
}

func (s *sim) hash(_ context.Context, c *model.Cluster, o compare.Options) (dataHashes, error) {
	all := dataHashes{revision: 7, of: map[string]string{}}
	var err error
	for _, m := range c.Members {
		if all.of[m.Name] = cmp.Or(s.hashes[s.members[m.Name].id], "abcd"); all.of[m.Name] == noHash {
			err = fmt.Errorf("%s reports no hash", m.Name)
		} else if all.of[m.Name] == pastLimit {
			err = fmt.Errorf("%s reports no hash: %w", m.Name, compare.ErrPastLimit)
		}
		err = cmp.Or(err, o.Space.Check(m.ID.Value))
	}
	return all, s.call(func() error { return err })
}

// The hashes of a member that has none for the time being, and of a member that cannot be hashed harmlessly.
const noHash, pastLimit = "none", "past the limit"

// newLearner returns the ID of a member that gets the leader's data.
func (s *sim) newLearner() string {
	id := s.id()
	if hash := s.hashes[s.members[s.leader].id]; hash != "" {
		s.hashes[id] = hash
	}
	return id
}
