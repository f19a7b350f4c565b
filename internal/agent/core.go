package agent

import (
	"slices"
	"sync"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/agent/volumerecord"
	"github.com/etcdmember/kubectl-etcdmember/internal/version"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// core stores what the agent has observed about the member and read from the EtcdMember. It decides what to publish and how urgently, does
// no I/O, and is safe for concurrent use.
type core struct {
	// namespace is the pod's namespace and never changes.
	namespace string

	// version is the agent's version.
	version string

	// mu guards the fields below. Each embedded part is implemented in a separate file.
	mu sync.Mutex
	memberFacts
	etcdState
	volumeFacts
	publication
}

// memberFacts are the inputs for the next status.
type memberFacts struct {
	// known is the last known value of each field, without conditions, transitions and volume.
	known v1alpha1.EtcdMemberStatus
	// knownFrom is when an earlier agent published the initial values of known. It is zero if no values were inherited.
	knownFrom time.Time
	ready     readiness
	history   history
	// recorded is the history as read from the volume's record.
	recorded []v1alpha1.Transition
	// changed is signalled when the history has changed. It may be nil.
	changed chan<- struct{}
	// observedAt is when the last observation ended.
	observedAt time.Time
	// corrupt describes the damage to the data. It is meaningful only if checked is true, which means that the data was validated.
	corrupt string
	checked bool
}

// newCore returns a core whose last observation time is now. identifies is true if the agent looks up the data volume. changed is signalled
// when the member's transitions change.
func newCore(identifies bool, changed chan<- struct{}) *core {
	return &core{version: version.Version, observedAt: time.Now(), changed: changed, identifying: identifies}
}

// facts returns a copy of the values that will be published next.
func (c *core) facts() v1alpha1.EtcdMemberStatus {
	c.mu.Lock()
	defer c.mu.Unlock()
	return *c.known.DeepCopy()
}

// amend changes fields that observations don't set.
func (c *core) amend(now time.Time, change func(*v1alpha1.EtcdMemberStatus)) {
	c.mu.Lock()
	defer c.mu.Unlock()
	change(&c.known)
	c.noteStale(now)
}

// forgetMember clears the fields that described data that is gone. The cluster ID is kept, because the member was in that cluster. The
// revision is kept, because a restored cluster must start above any revision that clients have seen.
func (c *core) forgetMember(now time.Time) {
	c.mu.Lock()
	defer c.mu.Unlock()
	k := &c.known
	k.ID, k.Raft, k.DBSize, k.DBSizeInUse, k.DBSizeQuota, k.PeerTLSEnabled, k.Alarms, k.Version = "", nil, nil, nil, nil, nil, nil, ""
	k.OtherAlarms, k.Voters = nil, nil
	c.noteStale(now)
}

// setCorrupt records the result of a validation. what describes the damage, and is empty if the data is intact.
func (c *core) setCorrupt(what string, now time.Time) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.corrupt, c.checked = what, true
	c.noteStale(now)
}

// transitions returns all known transitions, including unpublished ones.
func (c *core) transitions() []v1alpha1.Transition {
	c.mu.Lock()
	defer c.mu.Unlock()
	return slices.Clone(c.history)
}

// stage is the stage that the member is in.
func (c *core) stage() stage {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.history.Last()
}

// enter records a stage that the agent itself brings the member to, and why.
func (c *core) enter(to stage, reason, message string, now time.Time) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.setHistory(c.history.Enter(to, reason, message, now))
	c.known.State, c.known.SubState = to.State, to.SubState
	c.noteStale(now)
}

// setHistory replaces the history, and signals if the history has changed.
func (c *core) setHistory(h history) {
	if sameTransitions(c.history, h) {
		return
	}
	c.history = h
	if c.changed != nil {
		signal(c.changed)
	}
}

// resumeRecord continues from the volume's record.
func (c *core) resumeRecord(r *volumerecord.Record) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.history, c.recorded = slices.Clone(r.Transitions), r.Transitions
	at := c.history.Last()
	c.known.State, c.known.SubState, c.known.Action = at.State, at.SubState, r.Action
}
