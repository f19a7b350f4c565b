package tally

import (
	"iter"
	"slices"
)

// Cluster has the conclusions about one cluster.
type Cluster struct {
	// Members has the members that have been evaluated so far. Package membership adds the missing members, and member list entries without a pod.
	Members []Member
	// Leader is the name of the leader. It is empty if the leader is unknown.
	Leader string
	// Quorum is zero until package quorum has counted the votes.
	Quorum Quorum
	// IsMemberListKnown is true if a member has reported etcd's member list, so that voters can be counted exactly.
	IsMemberListKnown bool
	// MayHaveMoreVoters is true if there can be voters that are not in Members. Counting alone then cannot prove that quorum is lost.
	MayHaveMoreVoters bool
	// IsSplit and IsCorrupt make a cluster Unhealthy even if quorum holds.
	IsSplit, IsCorrupt bool
	// HashesCompared is true if the members' hashes were requested, and all hashes are comparable.
	HashesCompared bool
}

// Effects are the conclusions that a check returns with its findings. A check cannot change a vote, or make a member healthy.
type Effects struct {
	// IsCorrupt and HashesCompared set the fields of Cluster with the same names.
	IsCorrupt, HashesCompared bool
	Unhealthy                 []UnhealthyMember
}

// UnhealthyMember names a member whose data or volume is bad, and says why.
type UnhealthyMember struct{ Name, Reason, Message string }

// Apply records the effects that concern the whole cluster.
func (c *Cluster) Apply(e Effects) {
	c.IsCorrupt = c.IsCorrupt || e.IsCorrupt
	c.HashesCompared = c.HashesCompared || e.HashesCompared
}

// Apply records the effects that concern this member.
func (m *Member) Apply(e Effects) {
	for _, u := range e.Unhealthy {
		if u.Name == m.Name {
			m.SetHealth(Unhealthy, u.Reason, u.Message)
		}
	}
}

// View gives read-only access to a Cluster. A View always shows the current conclusions.
type View struct{ cluster *Cluster }

// View returns a read-only view of the cluster.
func (c *Cluster) View() View { return View{c} }

// Members iterates over copies of the evaluated members, with their indexes.
func (v View) Members() iter.Seq2[int, Member] { return slices.All(v.cluster.Members) }

// Len returns the number of evaluated members.
func (v View) Len() int { return len(v.cluster.Members) }

// At returns a copy of the evaluated member with an index.
func (v View) At(i int) Member { return v.cluster.Members[i] }

// HasMember reports whether any evaluated member meets the condition.
func (v View) HasMember(is func(Member) bool) bool { return slices.ContainsFunc(v.cluster.Members, is) }

// CountReady returns the number of members that serve, or whose pods are ready.
func (v View) CountReady() (n int) {
	for _, m := range v.cluster.Members {
		if m.IsReady() {
			n++
		}
	}
	return n
}

// The following methods return the fields of Cluster with the same names.

func (v View) Leader() string          { return v.cluster.Leader }
func (v View) Quorum() Quorum          { return v.cluster.Quorum }
func (v View) IsMemberListKnown() bool { return v.cluster.IsMemberListKnown }
func (v View) IsSplit() bool           { return v.cluster.IsSplit }
func (v View) IsCorrupt() bool         { return v.cluster.IsCorrupt }
func (v View) HashesCompared() bool    { return v.cluster.HashesCompared }
