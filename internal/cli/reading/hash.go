package reading

import (
	"context"
	"fmt"
	"io"
	"slices"
	"sync"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/cli/invocation"
	"github.com/etcdmember/kubectl-etcdmember/internal/health"
	"github.com/etcdmember/kubectl-etcdmember/internal/inspect/live"
	"github.com/etcdmember/kubectl-etcdmember/internal/member/compare"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/internal/screen"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// quickComparison is how long a comparison may take before the facts that were read at its start are too old for a verdict.
const quickComparison = 10 * time.Second

// observeWithHashes reads the clusters again after a long comparison. Otherwise the verdict would be minutes old, and each heartbeat would look expired.
func (o *Reader) observeWithHashes(ctx context.Context) ([]model.Cluster, health.Options, error) {
	began := o.Now()
	hashed, judgement, err := o.observeOnce(ctx)
	// Files are given only beside --endpoints, where no heartbeats exist. Standard input cannot be read twice.
	if err != nil || o.Now().Sub(began) < quickComparison || len(o.Files) > 0 {
		return hashed, judgement, err
	}
	deferred := o.DeferWarnings
	o.DeferWarnings = true // The first read has printed the warnings.
	clusters, judgement, err := o.observeOnce(live.WithHashes(ctx, false))
	o.DeferWarnings = deferred
	copyHashes(hashed, clusters)
	return clusters, judgement, err
}

// settleDoubts compares the data of small clusters whose verdict depends on that comparison. Otherwise each report would ask for --hash
// again, because a report records nothing. A comparison that fails is left out, and a watch compares a cluster only once.
func (o *Reader) settleDoubts(ctx context.Context, clusters []model.Cluster, j health.Options) error {
	isLarge := func(m model.Member) bool { return !m.DBSize.Known() || m.DBSize.Value > safety.LargeDatabase }
	lacksHash := func(m model.Member) bool { return m.Live.Value.Hash == nil }
	for i := range clusters {
		c := &clusters[i]
		if !health.NeedsComparison(*c, j) || slices.ContainsFunc(c.Members, isLarge) || !o.isShown(c) {
			continue
		}
		doubt := doubt{c.Key, c.EmptyMajority().Since.Unix()}
		hashed, isKnown := o.Live.compared[doubt]
		if !isKnown {
			hashed = *c
			hashed.Members = slices.Clone(c.Members)
			if err := o.Live.Querier.Ask(live.WithHashes(ctx, true), []*model.Cluster{&hashed}); err != nil {
				return err
			}
			o.Live.compared[doubt] = hashed
		}
		if slices.ContainsFunc(hashed.Members, lacksHash) {
			continue
		}
		for k := range c.Members {
			if m := hashed.Member(c.Members[k].Name); m != nil {
				c.Members[k].Live.Value.Hash = m.Live.Value.Hash
			}
		}
	}
	return nil
}

// doubt identifies the empty start of a quorum, by its time in seconds.
type doubt struct {
	cluster model.Key
	since   int64
}

// copyHashes copies each member's comparison result to the newer observation. A voter that has joined or has a new ID since the comparison
// is marked as not compared.
func copyHashes(from, to []model.Cluster) {
	type identity struct {
		cluster  model.Key
		name, id string
	}
	results := map[identity]model.Live{}
	for i := range from {
		for _, m := range from[i].Members {
			results[identity{from[i].Key, m.Name, m.ID.Value}] = m.Live.Value
		}
	}
	for i := range to {
		for k := range to[i].Members {
			m := &to[i].Members[k]
			now, result := &m.Live.Value, results[identity{to[i].Key, m.Name, m.ID.Value}]
			now.Hash, now.HashErr, now.Damaged = result.Hash, result.HashErr, result.Damaged
			if hasResult := now.Hash != nil || now.HashErr != ""; !hasResult && now.Serves {
				now.HashErr = "the member has changed during the comparison"
			}
		}
	}
}

// newHashers returns a function that prepares the comparison of one cluster. The function warns before a long comparison of members whose free
// space is unknown.
func newHashers(f *invocation.Factory) func(*model.Cluster) live.Hasher {
	var mu sync.Mutex
	return func(c *model.Cluster) live.Hasher {
		mu.Lock()
		defer mu.Unlock()
		space := compare.SpaceOf(c, f.Now())
		if space.Risk == "" && len(space.ListUnknown(c)) > 0 && compare.IsLong(c) {
			f.PrintMessage(f.ErrOut, fmt.Sprintf("warning: the free space on the volumes of %s is unknown. The databases grow during the comparison, "+
				"and etcd crashes on a full volume. If a volume is nearly full, interrupt this command", c.Key.Argument()))
		}
		return space.Each
	}
}

// hashProgress returns a function that prints how far --hash has come. A quick comparison prints nothing.
func hashProgress(w io.Writer) func(cluster model.Key, read, total int64) {
	var mu sync.Mutex
	began, printed := time.Now(), time.Now()
	return func(cluster model.Key, read, total int64) {
		mu.Lock()
		defer mu.Unlock()
		if time.Since(printed) >= invocation.HeartbeatInterval {
			printed = time.Now()
			line := fmt.Sprintf("comparing the data of %s: read %d of %d MiB", screen.Sanitize(cluster.Argument()), read>>20, total>>20)
			fmt.Fprintln(w, invocation.WithElapsed(time.Since(began), line))
		}
	}
}
