package live

import (
	"maps"
	"slices"
	"sync"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// keptAnswers holds the last responses of clusters, so that a watch need not open port-forwards at each refresh. The zero value is ready
// to use.
type keptAnswers struct {
	mu sync.Mutex
	of map[model.Key]keptAnswer
}

type keptAnswer struct {
	at      time.Time
	members []model.Member
}

// keep remembers the responses of a cluster's members.
func (k *keptAnswers) keep(c *model.Cluster) {
	k.mu.Lock()
	defer k.mu.Unlock()
	if k.of == nil {
		k.of = map[model.Key]keptAnswer{}
	}
	k.of[c.Key] = keptAnswer{time.Now(), slices.Clone(c.Members)}
}

// dropOlder forgets the responses that have reached an age.
func (k *keptAnswers) dropOlder(age time.Duration) {
	k.mu.Lock()
	defer k.mu.Unlock()
	maps.DeleteFunc(k.of, func(_ model.Key, a keptAnswer) bool { return time.Since(a.at) >= age })
}

// repeat adds the kept responses to a cluster, and reports whether it has done so. A change of any pod makes the responses invalid.
func (k *keptAnswers) repeat(c *model.Cluster) bool {
	k.mu.Lock()
	defer k.mu.Unlock()
	kept, isKept := k.of[c.Key]
	if !isKept || !slices.EqualFunc(c.Members, kept.members, hasSamePod) {
		return false
	}
	for i := range c.Members {
		to, from := &c.Members[i], &kept.members[i]
		repeatFacts(to, from, func(m *model.Member) []*model.Fact[string] {
			return []*model.Fact[string]{&m.ID, &m.ClusterID, &m.State, &m.SubState, &m.Version}
		})
		repeatFacts(to, from, func(m *model.Member) []*model.Fact[int64] {
			return []*model.Fact[int64]{&m.DBSize, &m.DBSizeInUse, &m.DBSizeQuota, &m.Revision, &m.RaftTerm, &m.RaftIndex, &m.RaftAppliedIndex}
		})
		repeatFact(&to.Alarms, from.Alarms)
		repeatFact(&to.PeerTLS, from.PeerTLS)
		repeatFact(&to.Voters, from.Voters)
		to.Live = from.Live
	}
	return true
}

func hasSamePod(a, b model.Member) bool {
	p, q := a.PodState.Value, b.PodState.Value
	isSameRun := p.UID == q.UID && p.Etcd.Restarts == q.Etcd.Restarts && p.Etcd.State == q.Etcd.State
	return a.Name == b.Name && isSameRun && p.Etcd.Ready == q.Etcd.Ready && p.Deleting.Equal(q.Deleting)
}

func repeatFacts[T any](to, from *model.Member, of func(*model.Member) []*model.Fact[T]) {
	kept := of(from)
	for i, fact := range of(to) {
		repeatFact(fact, *kept[i])
	}
}

func repeatFact[T any](to *model.Fact[T], kept model.Fact[T]) {
	if kept.Source == model.SourceLive {
		*to = kept
	}
}
