package roll

import (
	"slices"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// Rule 20: with the member back, the cluster has the voters, the minor version and the revision from before the task. votesAgain checks its ID.
func asBefore(s *state, m *Member) *Decision {
	before := s.Task.Baseline
	if before == nil || !s.proc.evicts {
		return nil
	}
	if s.Revision < before.Revision {
		return refuse(20, v1alpha1.TaskReasonDataNotKept, "since %s is back the cluster has revision %d, and it had %d before the task: stop its clients, "+
			"and see '%s'", m.Name, s.Revision, before.Revision, advice.Plugin("doctor").For(s.Key).With("--live"))
	}
	for _, voter := range before.Voters {
		// A keeper may be adding it again, so the task only waits.
		if o := s.member(voter.Name); o != nil && o.Wanted && o.Listed != Voter {
			return wait(20, v1alpha1.TaskReasonMemberMissing, "%s was a voter before the task, and is none since %s is back: "+
				"see '%s'", o.Name, m.Name, advice.Plugin("doctor").For(s.Key).With("--live"))
		}
	}
	if was := s.expectedVersion(m); was != "" && minorNumber(m.Version) > minorNumber(was) && !s.proc.changesImage {
		return refuse(20, v1alpha1.TaskReasonWrongVersion, "%s has come back with etcd %s instead of %s: while another member has the old version, "+
			"set the old image in the pod template again and roll the pods, or go on with an upgrade", m.Name, m.Version, was)
	}
	return nil
}

// expectedVersion is the member's own from before the task, or that of the others if they are all newer. Empty: unknown.
func (s *state) expectedVersion(m *Member) string {
	voters, others := s.Task.Baseline.Voters, s.lowestVersion(m)
	i := slices.IndexFunc(voters, func(v v1alpha1.TaskVoter) bool { return v.Name == m.Name })
	if i < 0 || minorNumber(voters[i].Version) < minorNumber(others) {
		return others
	}
	return voters[i].Version
}
