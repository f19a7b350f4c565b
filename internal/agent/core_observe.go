package agent

import (
	"cmp"
	"fmt"
	"math"
	"time"

	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcdmember/kubectl-etcdmember/internal/agent/volumerecord"
	"github.com/etcdmember/kubectl-etcdmember/internal/etcd"
	"github.com/etcdmember/kubectl-etcdmember/internal/member/lifecycle"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// startGrace is how long etcd may take to respond after the agent has started it. During that time, a missing response is not a failure.
const startGrace = 15 * time.Second

// etcdState describes the etcd process in run mode. It stays empty in sidecar mode.
type etcdState struct {
	// down explains why etcd is not running or is about to exit. It is empty if etcd is running or another program starts etcd.
	down string
	// startedAt is when the agent started etcd. It is zero once etcd has responded, or if another program starts etcd.
	startedAt time.Time
	// expected is the ID of the member that the agent has started. It is zero if another program starts etcd, and any member is then
	// accepted.
	expected etcd.ID
	// undecided is true if the volume has not been inspected since the agent started or etcd last ran. The transitions and the cluster ID
	// are then the previously published values.
	undecided bool
	// unpromoted explains why the last attempt to promote this learner failed. It is empty if no attempt has failed.
	unpromoted string
}

// observe records an observation of the member.
func (c *core) observe(o *observation) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.observedAt = o.at
	defer c.noteStale(o.at)
	c.files = cmp.Or(o.volume, c.files)
	if c.down != "" {
		return // Even if etcd still responds, it is about to exit.
	}
	if err := c.identityError(o.status); err != nil {
		o = &observation{at: o.at, statusErr: err}
	}
	if !c.startedAt.IsZero() && o.status == nil && o.at.Sub(c.startedAt) < startGrace {
		return
	}
	c.startedAt = time.Time{}
	c.ready.consider(o)
	if o.status != nil {
		c.learn(o)
	}
	c.known.PeerTLSEnabled = cmp.Or(o.peerTLS, c.known.PeerTLSEnabled)
	if o.voters != nil {
		c.known.Voters = o.voters
	}
}

// learn records the status that etcd has returned.
func (c *core) learn(o *observation) {
	s, k := o.status, &c.known
	if id := volumerecord.IDOf(s.MemberID); k.ID != id {
		// The member ID has changed. Clear the fields that only some observations set.
		k.PeerTLSEnabled, k.DBSizeQuota, k.Raft, k.Voters = nil, nil, nil, nil
		k.ID = id
	}
	k.ClusterID = volumerecord.IDOf(s.ClusterID)
	stage := o.stage()
	k.State, k.SubState = stage.State, stage.SubState
	k.DBSize, k.DBSizeInUse = quantity(s.DBSize), quantity(s.DBSizeInUse)
	if quota := max(s.DBSizeQuota, o.quota); quota > 0 {
		k.DBSizeQuota = quantity(quota)
	}
	k.Revision = s.Revision
	k.Raft = &v1alpha1.RaftStatus{Term: signed(s.RaftTerm), Index: c.durableIndex(o), AppliedIndex: signed(s.RaftAppliedIndex)}
	k.Version = s.Version
	k.Alarms = etcd.OwnAlarms(s.Alarms, s.MemberID)
	var alarms []v1alpha1.MemberAlarm
	for _, a := range s.Alarms {
		if a.Member != 0 {
			alarms = append(alarms, v1alpha1.MemberAlarm{Type: a.Type, MemberID: volumerecord.IDOf(a.Member)})
		}
	}
	k.OtherAlarms = lifecycle.OtherAlarms(alarms, k.ID)
	c.setHistory(c.history.Advance(stage, o.at))
}

// durableIndex returns the raft index to publish, which is the last index that is certainly in the log on the member's volume. The commit index
// can be ahead of the disk, so after a node reset intact data would look as if the volume had been rolled back. etcd responds to a
// linearizable read only after writing all entries that it knew to be committed before the read.
func (f *memberFacts) durableIndex(o *observation) int64 {
	switch {
	case o.isServing():
		return signed(o.status.RaftIndex)
	case f.known.Raft != nil:
		return f.known.Raft.Index
	default:
		return 0
	}
}

// identityError returns an error if the status does not come from the member that the agent has started.
func (s *etcdState) identityError(status *etcd.Status) error {
	if status == nil || s.expected == 0 || status.MemberID == s.expected {
		return nil
	}
	return fmt.Errorf("member %s responds at the client URL of this member, %s. Make sure that no other etcd uses the same port", status.MemberID, s.expected)
}

// checkIdentity takes the lock and calls identityError.
func (c *core) checkIdentity(status *etcd.Status) error {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.identityError(status)
}

// recordStage records a stage that etcd has reported between two observations.
func (c *core) recordStage(at stage, now time.Time) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.down != "" {
		return
	}
	c.setHistory(c.history.Advance(at, now))
	c.known.State, c.known.SubState = at.State, at.SubState
	c.noteStale(now)
}

// setDown records that etcd is not running or is about to exit. The message gives the reason and appears in the Ready condition.
func (c *core) setDown(message string, now time.Time) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.down, c.startedAt = message, time.Time{}
	c.ready = readiness{current: verdict{status: metav1.ConditionFalse, reason: v1alpha1.ReadyReasonNotStarted, message: message}}
	c.noteStale(now)
}

// setUndecided records whether the next step of bring-up is still open, because the volume was not inspected yet.
func (c *core) setUndecided(undecided bool, now time.Time) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.undecided = undecided
	c.noteStale(now)
}

// setStarted records that etcd has been started as the member with the ID.
func (c *core) setStarted(id etcd.ID, now time.Time) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.etcdState = etcdState{startedAt: now, expected: id}
	c.ready.current.message = "etcd has been started and has not responded yet"
	c.noteStale(now)
}

// setUnpromoted records why this learner has not been promoted yet.
func (c *core) setUnpromoted(why string) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.unpromoted = why
}

// isDown reports whether etcd is stopped, is being stopped, or has not been started by the agent yet.
func (c *core) isDown() bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.down != ""
}

// hasRespondedSinceStart reports whether etcd has responded since the last start.
func (c *core) hasRespondedSinceStart() bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.down == "" && !c.ready.answered.IsZero()
}

// isServing reports whether the member is a voter that serves reads, and gives the reason. A member with a full database counts as serving, as
// in etcd's own /readyz, because clients must reach the member to delete keys and free space.
func (c *core) isServing() (bool, string) {
	c.mu.Lock()
	defer c.mu.Unlock()
	v := c.ready.current
	return v.status == metav1.ConditionTrue || (v.reason == v1alpha1.ReadyReasonAlarm && c.ready.full), v.reason + ": " + v.message
}

// verdict returns the content of the Ready condition and the member's last observed stage.
func (c *core) verdict() (verdict, stage) {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.ready.current, stage{State: c.known.State, SubState: c.known.SubState}
}

// quantity returns a size that is printed with a binary suffix if that is exact.
func quantity(n int64) *resource.Quantity {
	q := resource.NewQuantity(n, resource.BinarySI)
	_ = q.String() // A Quantity caches its text when it is first printed, which would be a race between readers.
	return q
}

// signed converts n and clamps at the largest int64. The API has no unsigned numbers, and raft's counters never reach that limit.
func signed(n uint64) int64 { return int64(min(n, math.MaxInt64)) }
