package model

import (
	"cmp"
	"slices"
	"time"
)

// ComparisonResult is what a comparison of the members' data has shown about one member. The values are the same as in the API.
type ComparisonResult string

const (
	// ComparisonEqual means that the member has the same data as a majority of the voters.
	ComparisonEqual ComparisonResult = "Equal"
	// ComparisonDiffers means that a majority of the voters agrees, and that the member has other data.
	ComparisonDiffers ComparisonResult = "Differs"
	// ComparisonDisputed means that the members have different data, and that the comparison does not show which data is right.
	ComparisonDisputed ComparisonResult = "Disputed"
)

// Comparison is the recorded result of a comparison for one member.
type Comparison struct {
	Result   ComparisonResult
	At       time.Time
	Revision int64
	// MemberID is the ID that the member had. It is empty if the task was carried out by a release that did not record IDs.
	MemberID string
	// Task is the name of the EtcdMemberTask that compared the data. It is empty if the controller has repeated a comparison.
	Task string
}

// ComparisonResults returns the result for each member, given the members that have the majority's hash and the members that have another hash.
// A majority that started empty is no evidence against an older member (safety rule 22).
func ComparisonResults(majority, differing []string, empty EmptyMajority) map[string]ComparisonResult {
	isOlder := func(name string) bool { return slices.Contains(empty.Older, name) }
	ofMajority, ofOthers := ComparisonEqual, ComparisonDiffers
	if len(majority) == 0 || slices.ContainsFunc(differing, isOlder) {
		ofMajority, ofOthers = ComparisonDisputed, ComparisonDisputed
	}
	results := map[string]ComparisonResult{}
	for _, name := range majority {
		results[name] = ofMajority
	}
	for _, name := range differing {
		results[name] = ofOthers
	}
	return results
}

// LastComparison returns the newest comparison of the member's present data. It returns nil if there is none.
func (c *Cluster) LastComparison(m *Member) *Comparison {
	last := m.PublishedComparison
	if t := m.TaskComparison; t != nil && m.ID.Known() && (last == nil || !t.At.Before(last.At)) {
		last = t
	}
	if last == nil || m.isReplacedSince(last) {
		return nil
	}
	// The task may have known less about the members' volumes.
	if last.Result == ComparisonDiffers && slices.Contains(c.EmptyMajority().Older, m.Name) {
		disputed := *last
		disputed.Result = ComparisonDisputed
		return &disputed
	}
	return last
}

// HasEqualData reports whether all members are proven to have the same data. The hashes of a query decide if there are any. Otherwise each
// member needs a recorded comparison from after the last start on an empty PVC. Equal data can still lack writes, because members that
// have all started empty agree too.
func (c *Cluster) HasEqualData() bool {
	var hash *Hash
	var lastEmptyStart time.Time
	for _, m := range c.Members {
		hash = cmp.Or(hash, m.Live.Value.Hash)
		if claim := m.Claim.Value; claim.FilledBy == "" && claim.Created.After(lastEmptyStart) {
			lastEmptyStart = claim.Created
		}
	}
	return len(c.Members) > 0 && !slices.ContainsFunc(c.Members, func(m Member) bool {
		if hash != nil {
			return m.Live.Value.Hash == nil || *m.Live.Value.Hash != *hash
		}
		last := c.LastComparison(&m)
		return last == nil || last.Result != ComparisonEqual || last.At.Before(lastEmptyStart)
	})
}

// IsDisputedMajority reports whether members that agree are no evidence against the others, because an earlier comparison has left each of them
// Disputed. One of these members may then only have a copy of another's data. EmptyMajority covers a majority that started empty.
func (c *Cluster) IsDisputedMajority(names []string) bool {
	for _, name := range names {
		if m := c.Member(name); m == nil || c.LastComparison(m) == nil || c.LastComparison(m).Result != ComparisonDisputed {
			return false
		}
	}
	return len(c.EmptyMajority().Older) == 0
}

// isReplacedSince reports whether the member may have got other data after a comparison.
func (m *Member) isReplacedSince(c *Comparison) bool {
	if m.isRestoredSince(c.At) {
		return true
	}
	if c.MemberID == "" {
		// Only an EtcdMember that has existed since the comparison would show a restoration.
		return !m.HasEtcdMember || m.Created.After(c.At)
	}
	return m.ID.Known() && m.ID.Value != c.MemberID
}

// isRestoredSince reports whether the EtcdMember or the PVC shows a later restoration. A restored member can have the ID that it had before.
func (m *Member) isRestoredSince(at time.Time) bool {
	r, claim := m.Restoration, m.Claim.Value
	hasRestoredClaim := claim.RestoredBy != "" && cmp.Or(claim.DataSince, claim.Created).After(at)
	return hasRestoredClaim || (r != nil && r.Status != "Failed" && r.Start.After(at))
}
