package executor

import (
	"context"
	"slices"
	"sync"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// A restore stops the members only if they have had the time for an election (safety rule 8). That wait runs during the trials, so that it does not
// prolong the outage. A quick query still precedes the stop.

const (
	// electionValidFor is how long after its end a query shows that the members cannot elect a leader.
	electionValidFor = 3 * time.Second
	// electionTimeout limits a query in the background.
	electionTimeout = 30 * time.Second
)

// elections has the queries that run in the background. The zero value is ready to use.
type elections struct {
	running sync.Map
	// failed maps the key of a cluster to the end of the latest query, if no member has served.
	failed sync.Map
}

// await runs a query in the background, unless the cluster already has one.
func (e *elections) await(ctx context.Context, key model.Key, query func(context.Context) (*model.Cluster, error)) {
	if _, isRunning := e.running.LoadOrStore(key, true); isRunning {
		return
	}
	go func() {
		defer e.running.Delete(key)
		ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), electionTimeout)
		defer cancel()
		c, err := query(ctx)
		if err != nil || slices.ContainsFunc(c.Members, func(m model.Member) bool { return m.Live.Value.Serves }) {
			e.failed.Delete(key)
			return
		}
		ended := time.Now()
		e.failed.Store(key, ended)
		time.AfterFunc(electionValidFor, func() { e.failed.CompareAndDelete(key, ended) })
	}()
}

func (e *elections) hasFailed(key model.Key) bool {
	_, has := e.failed.Load(key)
	return has
}

func (h *clusterActuator) awaitElection(ctx context.Context, key model.Key) {
	h.elections.await(ctx, key, func(ctx context.Context) (*model.Cluster, error) {
		c, err := h.cluster(ctx, key)
		if err != nil {
			return nil, err
		}
		return c, h.query(ctx, c)
	})
}

func (h *clusterActuator) hasSeenNoElection(key model.Key) bool { return h.elections.hasFailed(key) }
