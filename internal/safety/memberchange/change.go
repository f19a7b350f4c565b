package memberchange

import (
	"errors"
	"fmt"
	"slices"

	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// Obstacle is a failed precondition for adding a member.
type Obstacle int

const (
	// NoObstacle means that the member may be added as a learner.
	NoObstacle Obstacle = iota
	// OldEntry means that the list still has the member's entry from before the data was lost. The entry must be removed first. A member
	// never starts empty under the old ID, because the log entries that it acknowledged are gone.
	OldEntry
	// OtherLearner means that another learner must be promoted first (rule 2). etcd allows one learner by default, and additional learners
	// would copy the leader's data at the same time.
	OtherLearner
)

// CheckAdd returns what prevents adding an empty member as a learner, and the index of the entry concerned, or -1 if there is none. A
// quorum must have just confirmed the list.
func CheckAdd(list []model.Listed, name string, peerURLs []string) (obstacle Obstacle, entry int) {
	isOwnURL := func(u string) bool { return slices.Contains(peerURLs, u) }
	if i := slices.IndexFunc(list, func(e model.Listed) bool { return e.Name == name || slices.ContainsFunc(e.PeerURLs, isOwnURL) }); i >= 0 {
		return OldEntry, i
	}
	if i := slices.IndexFunc(list, func(e model.Listed) bool { return e.Learner }); i >= 0 {
		return OtherLearner, i
	}
	return NoObstacle, -1
}

// AddThroughAnyVoter calls add for the first voter, which should be the leader. While isRefusal accepts the error, the other voters are tried in
// turn. Each member checks its own record of connections, in which a working peer can remain marked as inactive. A learner does not affect
// quorum, so any voter's approval is enough. Any other error ends the attempts, because the learner may have been added.
func AddThroughAnyVoter(voters []string, isRefusal func(error) bool, add func(voter string) error) error {
	err := errors.New("no voter is known")
	for _, voter := range voters {
		if err = add(voter); !isRefusal(err) {
			break
		}
	}
	return err
}

// Promotion has the facts that decide whether a learner may become a voter.
type Promotion struct {
	// LearnerCluster is the learner's cluster ID, and Cluster the one that a quorum has confirmed.
	LearnerCluster, Cluster string
	// Committed is the leader's commit index, and Applied the last entry that the learner has applied.
	Committed, Applied uint64
}

// CaughtUp reports whether the learner has applied everything that the leader had committed when queried. etcd itself requires only 90% of
// the leader's log, but a voter that lags so far cannot replace a failed voter.
func (p Promotion) CaughtUp() bool { return p.Applied >= p.Committed }

// Check returns an error if the learner must not be promoted now.
func (p Promotion) Check() error {
	switch {
	case p.LearnerCluster != p.Cluster:
		return fmt.Errorf("this learner belongs to cluster %s, but the other members belong to cluster %s", p.LearnerCluster, p.Cluster)
	case !p.CaughtUp():
		return fmt.Errorf("the learner has applied log entry %d, but the leader had committed %d", p.Applied, p.Committed)
	}
	return nil
}

// Removal has the facts that decide whether an entry may be removed from the member list.
type Removal struct {
	// Runs is true if a process responds with the entry's ID.
	Runs bool
	// QuorumWithout is true if the other voters form a quorum. See the function of the same name. If the member is not running, a
	// linearizable read is also sufficient proof.
	QuorumWithout bool
}

// The errors of Removal.Check.
var (
	ErrRuns     = errors.New("the member still runs")
	ErrNoQuorum = errors.New("the other members are not a quorum")
)

// Check returns an error if the entry must not be removed now.
func (r Removal) Check() error {
	switch {
	case r.Runs:
		return ErrRuns
	case !r.QuorumWithout:
		return ErrNoQuorum
	}
	return nil
}
