package core

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"sync"
	"time"

	coordinationv1 "k8s.io/api/coordination/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/discovery"
	"k8s.io/client-go/rest"
	toolscache "k8s.io/client-go/tools/cache"
	"sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/manager"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

const (
	// ProbeEvery is the interval between requests that test whether the API server responds.
	ProbeEvery = 5 * time.Second
	// probeTimeout is the timeout for each of these requests.
	probeTimeout = 3 * time.Second
	// heartbeatGracePeriod is how soon after publishing an agent renews its heartbeat.
	heartbeatGracePeriod = 5 * time.Second
)

// Heartbeats tracks when the publisher of each member last renewed its heartbeat. Ages are measured with this process's monotonic clock.
// The times in Leases come from the clocks of other machines, and are only compared with each other. A heartbeat counts as lost only after
// being watched for LostAfter without interruption. An API server outage or a pause of this process is an interruption.
//
// The reconcilers of a manager share one Heartbeats, which also runs while the manager is not the leader.
type Heartbeats struct {
	// LostAfter is the maximum age of a heartbeat. If the value is 0, one minute is used.
	LostAfter time.Duration

	cache cache.Cache
	live  client.Reader
	ready func(context.Context) error
	now   func() time.Time

	mu sync.Mutex
	// watching is the time since which the API server has responded without interruption, or zero while the API server does not respond.
	watching time.Time
	// leases holds the heartbeats by Lease name. members holds the publications by member name.
	leases  map[types.NamespacedName]beat
	members map[types.NamespacedName]publication
}

// beat is the observed state of one Lease.
type beat struct {
	// renewed is the Lease's renewTime, or nil if the Lease was never renewed or does not exist.
	renewed *metav1.MicroTime
	// first is when the Lease was first seen. changed is when the last renewal was observed, or zero if none was.
	first, changed time.Time
}

// publication tracks when a member's status was published.
type publication struct {
	// first is when a reconciler first checked the member, which happens only in the active replica. sampled is when the observer last
	// sampled the member.
	first, sampled time.Time
	// published is status.publishedAt. noticed is when the last change to that field was observed.
	published *v1alpha1.MicroTime
	noticed   time.Time
}

// Liveness is the state of a heartbeat.
type Liveness int

const (
	// Undecided means that the heartbeat has not been watched for long enough.
	Undecided Liveness = iota
	// Alive means that the heartbeat was renewed within LostAfter.
	Alive
	// Lost means that the heartbeat has been watched for long enough and was not renewed.
	Lost
)

// SetupWithManager adds the Heartbeats to a manager.
func (h *Heartbeats) SetupWithManager(mgr manager.Manager) error {
	if h.cache != nil {
		return nil // Each reconciler that uses the Heartbeats sets it up.
	}
	ready, err := readyz(mgr.GetConfig())
	if err != nil {
		return err
	}
	h.cache, h.live, h.ready = mgr.GetCache(), mgr.GetAPIReader(), ready
	h.init()
	sharedHeartbeats.LoadOrStore(mgr.GetFieldIndexer(), h)
	return mgr.Add(h)
}

// sharedHeartbeats has the first Heartbeats of each manager.
var sharedHeartbeats sync.Map

// ShareHeartbeats sets up a reconciler's Heartbeats. If the reconciler has none, it gets the Heartbeats of the manager.
func ShareHeartbeats(mgr manager.Manager, h **Heartbeats) error {
	if *h == nil {
		shared, _ := sharedHeartbeats.LoadOrStore(mgr.GetFieldIndexer(), &Heartbeats{})
		*h = shared.(*Heartbeats)
	}
	return (*h).SetupWithManager(mgr)
}

func (h *Heartbeats) init() {
	h.LostAfter = cmp.Or(h.LostAfter, model.SupersededAfter)
	if h.now == nil {
		h.now = time.Now
	}
	h.leases, h.members = map[types.NamespacedName]beat{}, map[types.NamespacedName]publication{}
}

// readyz returns a function that checks whether the API server and its storage work. By default, all users are allowed to request /readyz.
func readyz(cfg *rest.Config) (func(context.Context) error, error) {
	cfg = rest.CopyConfig(cfg)
	cfg.QPS = -1 // The probe must not be throttled behind other requests.
	c, err := discovery.NewDiscoveryClientForConfig(cfg)
	if err != nil {
		return nil, fmt.Errorf("making a client for the API server's readiness: %w", err)
	}
	return func(ctx context.Context) error {
		ctx, cancel := context.WithTimeout(ctx, probeTimeout)
		defer cancel()
		err := c.RESTClient().Get().AbsPath("/readyz").Do(ctx).Error()
		if apierrors.IsForbidden(err) {
			return nil // The API server responds, although an administrator has revoked the permission.
		}
		return err
	}, nil
}

// NeedLeaderElection returns false, so that a new leader has already been watching the heartbeats.
func (h *Heartbeats) NeedLeaderElection() bool { return false }

// Start watches until the context ends.
func (h *Heartbeats) Start(ctx context.Context) error {
	informer, err := h.cache.GetInformer(ctx, &coordinationv1.Lease{})
	if ctx.Err() != nil {
		return nil
	}
	if err != nil {
		return fmt.Errorf("watching Leases: %w", err)
	}
	see := func(o any) {
		if lease, ok := o.(*coordinationv1.Lease); ok {
			h.recordLease(lease)
		}
	}
	registration, err := informer.AddEventHandler(toolscache.ResourceEventHandlerFuncs{
		AddFunc: see, UpdateFunc: func(_, o any) { see(o) },
		DeleteFunc: func(o any) {
			if gone, ok := o.(toolscache.DeletedFinalStateUnknown); ok {
				o = gone.Obj
			}
			if lease, ok := o.(*coordinationv1.Lease); ok {
				h.forget(types.NamespacedName{Namespace: lease.Namespace, Name: lease.Name})
			}
		},
	})
	if err != nil {
		return fmt.Errorf("watching Leases: %w", err)
	}
	defer func() { _ = informer.RemoveEventHandler(registration) }()
	if !toolscache.WaitForCacheSync(ctx.Done(), registration.HasSynced) {
		return nil
	}
	tick := time.Tick(ProbeEvery)
	for {
		begun := h.now()
		h.recordProbe(begun, h.ready(ctx) == nil)
		select {
		case <-ctx.Done():
			return nil
		case <-tick:
		}
		if h.now().Sub(begun) > ProbeEvery+probeTimeout {
			h.recordProbe(h.now(), false) // The process was paused, and has missed what happened meanwhile.
		}
	}
}

// recordProbe records whether the API server responded.
func (h *Heartbeats) recordProbe(at time.Time, answers bool) {
	h.mu.Lock()
	defer h.mu.Unlock()
	switch {
	case !answers:
		h.watching = time.Time{}
	case h.watching.IsZero():
		h.watching = at
	}
}

// recordLease records the state of a Lease.
func (h *Heartbeats) recordLease(lease *coordinationv1.Lease) {
	name := types.NamespacedName{Namespace: lease.Namespace, Name: lease.Name}
	now := h.now()
	h.mu.Lock()
	defer h.mu.Unlock()
	b, known := h.leases[name]
	if !known || b.first.IsZero() {
		b.first = now
	}
	if known && lease.Spec.RenewTime != nil && !lease.Spec.RenewTime.Equal(b.renewed) {
		b.changed = now
	}
	b.renewed = lease.Spec.RenewTime
	h.leases[name] = b
}

func (h *Heartbeats) forget(name types.NamespacedName) {
	h.mu.Lock()
	defer h.mu.Unlock()
	delete(h.leases, name)
}

// recordSample records that the observer has sampled a member and its published status is up to date.
func (h *Heartbeats) recordSample(member types.NamespacedName, at time.Time) {
	h.mu.Lock()
	defer h.mu.Unlock()
	p := h.members[member]
	p.sampled = at
	h.members[member] = p
}

// forgetMember discards the state of a deleted member.
func (h *Heartbeats) forgetMember(member types.NamespacedName) {
	h.mu.Lock()
	defer h.mu.Unlock()
	delete(h.members, member)
}

// hasEverRenewed reports whether a member's heartbeat Lease was ever renewed, which shows that the member has or had an agent.
func (h *Heartbeats) hasEverRenewed(member types.NamespacedName) bool {
	h.mu.Lock()
	defer h.mu.Unlock()
	return h.leases[leaseOf(member)].renewed != nil
}

// LivenessFunc returns the state of a member's publisher, and when to check the state again.
type LivenessFunc func(*v1alpha1.EtcdMember) (Liveness, time.Duration)

// LivenessBy returns the function that evaluates these heartbeats.
func LivenessBy(h *Heartbeats) LivenessFunc { return h.livenessOf }

// livenessOf returns the liveness of a member's publisher, and the delay until the next check.
func (h *Heartbeats) livenessOf(m *v1alpha1.EtcdMember) (Liveness, time.Duration) {
	name := types.NamespacedName{Namespace: m.Namespace, Name: m.Name}
	now := h.now()
	h.mu.Lock()
	defer h.mu.Unlock()
	p := h.members[name]
	if p.first.IsZero() {
		p.first = now
	}
	if !m.Status.PublishedAt.Equal(p.published) {
		p.published, p.noticed = m.Status.PublishedAt, now
	}
	h.members[name] = p
	lostAfter := h.LostAfter
	b, known := h.leases[leaseOf(name)]
	if !known {
		b.first = p.first // Without a Lease, count from the first check of the member.
	}
	if by := m.Status.PublishedBy; by != nil && by.Type == v1alpha1.PublisherObserver {
		// The observer has no Lease, so samples serve as heartbeats. A newly elected controller has no samples yet.
		b = beat{first: p.first, changed: p.sampled}
		if by.SamplingInterval != nil {
			lostAfter += by.SamplingInterval.Duration
		}
	}
	if h.watching.IsZero() {
		return Undecided, ProbeEvery
	}
	base := slices.MaxFunc([]time.Time{b.first, b.changed, h.watching}, time.Time.Compare)
	switch left, soon := lostAfter-now.Sub(base), heartbeatGracePeriod-now.Sub(p.noticed); {
	case left < 0 && soon > 0:
		return Undecided, soon // The agent has just published, so a heartbeat should follow.
	case left < 0:
		return Lost, 0
	case !b.changed.IsZero() && now.Sub(b.changed) <= lostAfter:
		return Alive, left
	default:
		return Undecided, left
	}
}

// isLeaseUnchanged reads the Lease from the API server, and reports whether the renewal time matches the watched state. Call it before
// reporting a publisher as lost.
func (h *Heartbeats) isLeaseUnchanged(ctx context.Context, member types.NamespacedName) (bool, error) {
	name := leaseOf(member)
	lease := &coordinationv1.Lease{}
	err := h.live.Get(ctx, name, lease)
	if err != nil && !apierrors.IsNotFound(err) {
		return false, fmt.Errorf("reading heartbeat Lease %s: %w", name, err)
	}
	h.mu.Lock()
	watched := h.leases[name].renewed
	h.mu.Unlock()
	return lease.Spec.RenewTime.Equal(watched), nil
}

// leaseOf returns the name of a member's heartbeat Lease.
func leaseOf(member types.NamespacedName) types.NamespacedName {
	return types.NamespacedName{Namespace: member.Namespace, Name: v1alpha1.HeartbeatLeaseName(member.Name)}
}
