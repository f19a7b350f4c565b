package core

import (
	"context"
	"fmt"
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
	// ProbeEvery is the time between two requests that test whether the API server answers.
	ProbeEvery = 5 * time.Second
	// probeTimeout is how long the answer may take.
	probeTimeout = 3 * time.Second
	// beatsWithin is how soon after publishing an agent renews its heartbeat.
	beatsWithin = 5 * time.Second
)

// Heartbeats knows when the publisher of each member last renewed its heartbeat. It uses this process's monotonic clock: the
// times in Leases come from other machines' clocks, and are only compared with each other. A heartbeat counts as lost only after
// it was watched for LostAfter without a break, and the API server's absence or a paused process are such breaks.
//
// The reconcilers of a manager share it. It also runs while the manager is not the leader.
type Heartbeats struct {
	// LostAfter is how old a heartbeat may be. 0: one minute.
	LostAfter time.Duration

	cache cache.Cache
	live  client.Reader
	ready func(context.Context) error
	now   func() time.Time

	mu sync.Mutex
	// watching is since when the API server has answered without a break. Zero: it does not answer.
	watching time.Time
	// leases are the heartbeats, by the name of their Lease, and members the publications, by the name of the member.
	leases  map[types.NamespacedName]beat
	members map[types.NamespacedName]publication
}

// beat is what is known of one Lease.
type beat struct {
	// renewed is the Lease's renewTime; nil: it was never renewed, or does not exist.
	renewed *metav1.MicroTime
	// first is when it was first seen, and changed when renewed was last seen to change. Zero: never.
	first, changed time.Time
}

// publication is when a member's status was published.
type publication struct {
	// first is when a reconciler first needed it, which only happens in the leader, and sampled when the observer last sampled
	// the member.
	first, sampled time.Time
	// published is status.publishedAt, and noticed when that was last seen to change.
	published *v1alpha1.MicroTime
	noticed   time.Time
}

// Liveness is the state of a heartbeat.
type Liveness int

const (
	// Undecided: it was not watched for long enough.
	Undecided Liveness = iota
	// Alive: it has changed within LostAfter.
	Alive
	// Lost: it was watched for long enough, and has not changed.
	Lost
)

// SetupWithManager adds it to a manager.
func (h *Heartbeats) SetupWithManager(mgr manager.Manager) error {
	h.cache, h.live = mgr.GetCache(), mgr.GetAPIReader()
	ready, err := readyz(mgr.GetConfig())
	if err != nil {
		return err
	}
	h.ready = ready
	h.init()
	return mgr.Add(h)
}

func (h *Heartbeats) init() {
	if h.LostAfter == 0 {
		h.LostAfter = model.SupersededAfter
	}
	if h.now == nil {
		h.now = time.Now
	}
	h.leases, h.members = map[types.NamespacedName]beat{}, map[types.NamespacedName]publication{}
}

// readyz returns a function that tests whether the API server and its storage work. All users may do that by default.
func readyz(cfg *rest.Config) (func(context.Context) error, error) {
	cfg = rest.CopyConfig(cfg)
	cfg.QPS = -1 // It must not wait for other requests.
	c, err := discovery.NewDiscoveryClientForConfig(cfg)
	if err != nil {
		return nil, fmt.Errorf("making a client for the API server's readiness: %w", err)
	}
	return func(ctx context.Context) error {
		ctx, cancel := context.WithTimeout(ctx, probeTimeout)
		defer cancel()
		err := c.RESTClient().Get().AbsPath("/readyz").Do(ctx).Error()
		if apierrors.IsForbidden(err) {
			return nil // It answers, although an administrator has taken that right away.
		}
		return err
	}, nil
}

// NeedLeaderElection is false: a new leader has watched the heartbeats already.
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
			h.see(lease)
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
	ticker := time.NewTicker(ProbeEvery)
	defer ticker.Stop()
	for {
		begun := h.now()
		h.probed(begun, h.ready(ctx) == nil)
		select {
		case <-ctx.Done():
			return nil
		case <-ticker.C:
		}
		if h.now().Sub(begun) > ProbeEvery+probeTimeout {
			h.probed(h.now(), false) // The process was paused, and has missed what happened meanwhile.
		}
	}
}

// probed records whether the API server answers.
func (h *Heartbeats) probed(at time.Time, answers bool) {
	h.mu.Lock()
	defer h.mu.Unlock()
	switch {
	case !answers:
		h.watching = time.Time{}
	case h.watching.IsZero():
		h.watching = at
	}
}

// see records the state of a Lease.
func (h *Heartbeats) see(lease *coordinationv1.Lease) {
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

// sampled records that the observer has sampled a member and its published status is up to date.
func (h *Heartbeats) sampled(member types.NamespacedName, at time.Time) {
	h.mu.Lock()
	defer h.mu.Unlock()
	p := h.members[member]
	p.sampled = at
	h.members[member] = p
}

// forgetMember drops what is known of a member that is gone.
func (h *Heartbeats) forgetMember(member types.NamespacedName) {
	h.mu.Lock()
	defer h.mu.Unlock()
	delete(h.members, member)
}

// everRenewed reports whether the heartbeat Lease of a member was ever renewed, so that there is or was an agent.
func (h *Heartbeats) everRenewed(member types.NamespacedName) bool {
	h.mu.Lock()
	defer h.mu.Unlock()
	return h.leases[leaseOf(member)].renewed != nil
}

// LivenessFunc returns the state of a member's publisher, and when to check the state again.
type LivenessFunc func(*v1alpha1.EtcdMember) (Liveness, time.Duration)

// LivenessBy returns the function that evaluates these heartbeats.
func LivenessBy(h *Heartbeats) LivenessFunc { return h.of }

// of is the state of a member's publisher, and when to check it again.
func (h *Heartbeats) of(m *v1alpha1.EtcdMember) (Liveness, time.Duration) {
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
		b.first = p.first // There is no Lease: it counts as watched since then.
	}
	if by := m.Status.PublishedBy; by != nil && by.Type == v1alpha1.PublisherObserver {
		// The observer has no Lease: its samples are its heartbeat, and a new leader has none yet.
		b = beat{first: p.first, changed: p.sampled}
		if by.SamplingInterval != nil {
			lostAfter += by.SamplingInterval.Duration
		}
	}
	if h.watching.IsZero() {
		return Undecided, ProbeEvery
	}
	base := b.first
	for _, t := range []time.Time{b.changed, h.watching} {
		if t.After(base) {
			base = t
		}
	}
	switch left, soon := lostAfter-now.Sub(base), beatsWithin-now.Sub(p.noticed); {
	case left < 0 && soon > 0:
		return Undecided, soon // The agent has just published: it has started, or is back.
	case left < 0:
		return Lost, 0
	case !b.changed.IsZero() && now.Sub(b.changed) <= lostAfter:
		return Alive, left
	default:
		return Undecided, left
	}
}

// confirm reads the Lease from the API server before a publisher is reported as lost, and returns whether it is as it was watched.
func (h *Heartbeats) confirm(ctx context.Context, member types.NamespacedName) (bool, error) {
	name := leaseOf(member)
	lease := &coordinationv1.Lease{}
	err := h.live.Get(ctx, name, lease)
	if err != nil && !apierrors.IsNotFound(err) {
		return false, fmt.Errorf("reading heartbeat Lease %s: %w", name, err)
	}
	h.mu.Lock()
	watched := h.leases[name].renewed
	h.mu.Unlock()
	same := (lease.Spec.RenewTime == nil && watched == nil) || (lease.Spec.RenewTime != nil && lease.Spec.RenewTime.Equal(watched))
	return same, nil
}

// leaseOf is the heartbeat Lease of a member.
func leaseOf(member types.NamespacedName) types.NamespacedName {
	return types.NamespacedName{Namespace: member.Namespace, Name: v1alpha1.HeartbeatLeaseName(member.Name)}
}
