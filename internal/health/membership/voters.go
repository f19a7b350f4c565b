package membership

import (
	"slices"

	"github.com/etcdmember/kubectl-etcdmember/internal/health/tally"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// Without a member list from a query, the voters that the members have published show a voter that has neither a pod nor an EtcdMember.
// The members publish at different times, so this file reports only what all of them agree on.

// compareVoters adds a row for each voter that all serving members name, and that matches no member.
func (cp *Comparer) compareVoters() {
	if cp.state.IsMemberListKnown {
		return
	}
	voters, witness := cp.findAgreedVoters()
	unmatched := slices.DeleteFunc(slices.Clone(voters), func(e model.Listed) bool { return cp.matchEntry(e).Found() })
	// Otherwise an unmatched voter may be a member whose ID is not known yet.
	if len(voters)-len(unmatched) < len(cp.state.Members) {
		return
	}
	for _, entry := range unmatched {
		m := cp.reportUnmatchedEntry(entry, cp.matchEntry(entry), witness.Name)
		m.Basis, m.IsListed, m.CorrectFacts().ID = witness.Basis, false, model.Known(entry.ID, witness.Voters.Source, witness.Voters.Time)
		cp.state.Members = append(cp.state.Members, m)
	}
}

// findAgreedVoters returns the voters that every serving member with a current list names, and one of those members.
func (cp *Comparer) findAgreedVoters() (voters []model.Listed, witness tally.Member) {
	for _, m := range cp.state.Members {
		isCurrent := m.Voters.Known() && m.Voters.Source == m.Basis
		switch {
		case m.Vote != tally.VoteUp || !isCurrent:
		case witness.Member == nil:
			voters, witness = slices.Clone(m.Voters.Value), m
		default:
			voters = slices.DeleteFunc(voters, func(e model.Listed) bool {
				return !slices.ContainsFunc(m.Voters.Value, func(o model.Listed) bool { return o.ID == e.ID })
			})
		}
	}
	return voters, witness
}

// listPublishedVoters returns the voters that any serving member with a current list names. It returns nil if there is no such list.
func (cp *Comparer) listPublishedVoters() (voters []model.Listed) {
	for _, m := range cp.state.Members {
		if m.Vote == tally.VoteUp && m.Voters.Source == m.Basis {
			voters = append(voters, m.Voters.Value...)
		}
	}
	return voters
}
