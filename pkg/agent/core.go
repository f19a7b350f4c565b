package agent

import (
	"slices"
	"sync"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/version"
)

// core has what the agent knows: of its member from observations, and of the EtcdMember from the API. It decides what to
// publish and whether that is urgent, and does no I/O. It is safe for concurrent use.
type core struct {
	// namespace is the pod's, and never changes.
	namespace string

	// version is the agent's own.
	version string

	// mu guards all that follows. Each part has a file of its own.
	mu sync.Mutex
	memberFacts
	etcdState
	volumeFacts
	publication
}

// memberFacts are what the next status is made of.
type memberFacts struct {
	// known is the last known value of each field, without conditions, transitions and volume.
	known v1alpha1.EtcdMemberStatus
	// knownFrom is when an earlier agent published the values that known started with. Zero: there were none.
	knownFrom time.Time
	ready     readiness
	history   history
	// recorded is what the history was when the volume's record was read.
	recorded []v1alpha1.Transition
	// changed is signalled when the history has changed. It may be nil.
	changed chan<- struct{}
	// looked is when the last observation ended.
	looked time.Time
	// corrupt is what is wrong with the data; it counts if checked says that the data was validated.
	corrupt string
	checked bool
}

// newCore returns a core that has just observed. identifies says that the agent finds out which volume the data is on; changed is signalled
// when the member's transitions have changed.
func newCore(identifies bool, changed chan<- struct{}) *core {
	return &core{version: version.Version, memberFacts: memberFacts{looked: time.Now(), changed: changed}, volumeFacts: volumeFacts{identifying: identifies}}
}

// facts is what will be published next, for decisions that depend on it.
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

// forgetMember drops what was true of data that is gone. The cluster ID stays: the member was in that cluster. So does the revision:
// clients have seen it, and a restored cluster must begin above it.
func (c *core) forgetMember(now time.Time) {
	c.mu.Lock()
	defer c.mu.Unlock()
	k := &c.known
	k.ID, k.Raft, k.DBSize, k.DBSizeInUse, k.DBSizeQuota, k.PeerTLSEnabled, k.Alarms, k.Version = "", nil, nil, nil, nil, nil, nil, ""
	c.noteStale(now)
}

// setCorrupt records the outcome of a validation: what is wrong with the data, or nothing.
func (c *core) setCorrupt(what string, now time.Time) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.corrupt, c.checked = what, true
	c.noteStale(now)
}

// transitions are all that are known, published or not.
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

// setHistory replaces the history, and signals that if it is another one.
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
func (c *core) resumeRecord(r *record) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.history, c.recorded = slices.Clone(r.Transitions), r.Transitions
	at := c.history.Last()
	c.known.State, c.known.SubState, c.known.Action = at.State, at.SubState, r.Action
}
