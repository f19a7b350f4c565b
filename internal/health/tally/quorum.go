package tally

import (
	"time"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// QuorumState says whether a quorum of voters serves.
type QuorumState string

const (
	QuorumHeld      QuorumState = "Held"
	QuorumIsLost    QuorumState = "Lost"
	QuorumIsUnknown QuorumState = "Unknown"
)

// Quorum counts the voters of a cluster. Without the member list, their number is not exact. Voters is then the largest number that the
// facts allow, or the smallest if a member has just responded to a read that needs a quorum.
// The largest number avoids claiming an unproven quorum. The smallest number avoids contradicting a quorum that a read has proven.
type Quorum struct {
	State QuorumState
	// Voters is the number of voters and possible voters.
	Voters int
	// Healthy is the number of voters that serve.
	Healthy int
	// Unknown is the number of members whose vote is unknown.
	Unknown int
	// Needed is the quorum of Voters.
	Needed int
}

// LongestElection is how long members may take to elect a leader. etcd accepts election timeouts of up to 50 s, and waits up to twice as
// long.
const LongestElection = 2 * time.Minute

// CountLeaderless counts the voters that respond but serve no reads, for no longer than an election may take. These voters know no leader,
// or still follow the lost leader. If they are a quorum, they may elect a leader at any moment, so quorum is not lost.
func (c *Cluster) CountLeaderless(now time.Time) int {
	n := 0
	for _, m := range c.Members {
		waits, since := m.Reason == v1alpha1.ReadyReasonNoLeader || m.Reason == v1alpha1.ReadyReasonReadFailed, m.Ready.Value.Since
		// A response does not say how long reads have failed, so the pod's readiness gives the time. An unknown time may be an election.
		if m.Live.Known() {
			// A response is newer than the published status, so the published reason and time are discarded. A member that denies access has
			// responded too.
			waits, since = m.Live.Value.Err == "" || m.Live.Value.Denied, time.Time{}
			if p := m.PodState.Value; p.Ready == "False" {
				// ReadySince is the last transition of the Ready condition, which here is when the pod became unready.
				since = p.ReadySince
			}
		}
		if m.Vote == VoteDown && waits && (since.IsZero() || now.Sub(since) < LongestElection) {
			n++
		}
	}
	return n
}
