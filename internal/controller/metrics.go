package controller

import (
	"context"
	"fmt"
	"sync"
	"time"

	"sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/manager"

	"github.com/etcdmember/kubectl-etcdmember/internal/controller/core"
	"github.com/etcdmember/kubectl-etcdmember/internal/health"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/facts"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/finding"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/tally"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/verdict"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// Metrics exports the state of clusters, members and tasks together with the manager's other metrics. docs/reference/metrics.md lists the
// metrics. Exporting causes no requests, because ConditionsReconciler passes in each evaluated cluster, and tasks come from the manager's
// cache.
//
// Only the active replica exports clusters, so that replicas do not contradict each other.
type Metrics struct {
	cache cache.Cache

	mu       sync.Mutex
	clusters map[model.Key]*exportedCluster
	// noTasks is true if EtcdMemberTasks are not read. See Options.MembersOnly.
	noTasks bool
}

// undecidedTimeout is how long a cluster's heartbeats can be undecided before the exported state is replaced. Heartbeats are undecided for a
// minute after the controller starts, and whenever the API server does not respond.
const undecidedTimeout = 2 * facts.StaleAfter

// exportedCluster is the exported state of a cluster. It has no pointers into the objects of the cache, and is never changed.
type exportedCluster struct {
	// verdict is empty until the cluster is evaluated for the first time.
	verdict verdict.Verdict
	// desired is the desired number of members, and is negative if unknown.
	desired, healthy, quorum int
	findings                 []exportedFinding
	members                  []exportedMember
	// leaderless is the number of members that respond, and cannot serve a linearizable read.
	leaderless int
	// at is when the heartbeats were last decided, or the cluster was first seen.
	at time.Time
}

// exportedFinding identifies a finding. The finding's text is not exported, because the text changes constantly, and each change would
// create a new series.
type exportedFinding struct {
	code     finding.Code
	severity finding.Severity
	member   string
}

type exportedMember struct {
	name   string
	health tally.Health
	role   string
	// claim is the name of the data PVC, or empty if unknown.
	claim string
	// These sizes are in bytes, or 0 if unknown.
	size, used, quota int64
}

// SetupWithManager registers the metrics.
func (m *Metrics) SetupWithManager(mgr manager.Manager) error {
	m.cache = mgr.GetCache()
	if err := registerExporter(); err != nil {
		return fmt.Errorf("registering the metrics of etcd clusters: %w", err)
	}
	return mgr.Add(m)
}

// NeedLeaderElection returns true, because only the active replica evaluates clusters.
func (m *Metrics) NeedLeaderElection() bool { return true }

// Start exports metrics until the context ends.
func (m *Metrics) Start(ctx context.Context) error {
	// Start the informer now. Otherwise the first scrape would block until the tasks are listed.
	if !m.noTasks {
		if _, err := m.cache.GetInformer(ctx, &v1alpha1.EtcdMemberTask{}); ctx.Err() != nil {
			return nil
		} else if err != nil {
			return fmt.Errorf("watching EtcdMemberTasks: %w", err)
		}
	}
	exported.add(m)
	defer exported.remove(m)
	<-ctx.Done()
	return nil
}

// recordCluster records the state of a cluster. decided is false while the state of some heartbeats is still unknown.
func (m *Metrics) recordCluster(c *model.Cluster, decided bool, now time.Time) {
	if m == nil {
		return
	}
	m.mu.Lock()
	defer m.mu.Unlock()
	before := m.clusters[c.Key]
	if !decided {
		if before == nil {
			m.set(c.Key, &exportedCluster{at: now})
			return
		}
		if now.Sub(before.at) < undecidedTimeout {
			return
		}
	}
	next := exportedClusterOf(c, now)
	if !decided {
		next.at = before.at
	}
	m.set(c.Key, next)
}

func (m *Metrics) set(key model.Key, c *exportedCluster) {
	if m.clusters == nil {
		m.clusters = map[model.Key]*exportedCluster{}
	}
	m.clusters[key] = c
}

// recordEmptyCluster records a cluster that has no EtcdMembers. Such a cluster is either hibernated or deleted.
func (m *Metrics) recordEmptyCluster(ctx context.Context, c client.Reader, key model.Key) {
	if m == nil {
		return
	}
	spec, err := core.ReadSpec(ctx, c, key)
	if err == nil && spec != nil && spec.Kept && spec.Replicas == 0 {
		now := time.Now()
		m.recordCluster(&model.Cluster{Key: key, Wanted: model.Known(0, model.SourceWorkload, now)}, true, now)
		return
	}
	m.mu.Lock()
	defer m.mu.Unlock()
	delete(m.clusters, key)
}

// exportedClusterOf evaluates a cluster using only what the members publish. The cached Etcd and StatefulSet are incomplete, and package
// health would treat the omitted fields as absent.
func exportedClusterOf(c *model.Cluster, now time.Time) *exportedCluster {
	published := *c
	published.Etcd, published.Set = model.Fact[model.Etcd]{}, model.Fact[model.StatefulSet]{}
	r := health.Judge(published, health.Options{Now: now})
	e := &exportedCluster{verdict: r.Verdict, desired: r.Wanted.Or(-1), healthy: r.Quorum.Healthy, quorum: r.Quorum.Needed, at: now}
	// Skip duplicates, because a duplicate series fails the whole scrape. See exporter.
	found, named := map[exportedFinding]bool{}, map[string]bool{}
	for _, f := range r.Findings {
		x := exportedFinding{code: f.Code, severity: f.Severity, member: labelText(f.Subject)}
		if !found[x] {
			found[x] = true
			e.findings = append(e.findings, x)
		}
	}
	e.members = make([]exportedMember, 0, len(r.Members))
	for _, m := range r.Members {
		if m.Reason == v1alpha1.ReadyReasonNoLeader || m.Reason == v1alpha1.ReadyReasonReadFailed {
			e.leaderless++
		}
		name := labelText(m.Name)
		if !named[name] {
			named[name] = true
			e.members = append(e.members, exportedMember{
				name: name, health: m.Health, role: m.Role, claim: m.Volume.Value.Claim,
				size: m.DBSize.Or(0), used: m.DBSizeInUse.Or(0), quota: m.DBSizeQuota.Or(0),
			})
		}
	}
	return e
}
