package executor

import (
	"maps"
	"math/rand/v2"
	"slices"

	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore/datasource"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety/history"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// A missing fact proves nothing (safety rule 21). This file erases facts from the surveys of the restore models.

// erasers has one function for each fact that a survey can lack.
var erasers = map[string]func(*v1alpha1.RestoreData){
	"clusterID":       func(d *v1alpha1.RestoreData) { d.ClusterID = "" },
	"memberID":        func(d *v1alpha1.RestoreData) { d.MemberID = "" },
	"term":            func(d *v1alpha1.RestoreData) { d.Term = 0 },
	"index":           func(d *v1alpha1.RestoreData) { d.Index = 0 },
	"revision":        func(d *v1alpha1.RestoreData) { d.Revision = 0 },
	"writtenAt":       func(d *v1alpha1.RestoreData) { d.WrittenAt = nil },
	"beganAt":         func(d *v1alpha1.RestoreData) { d.BeganAt = nil },
	"dataSince":       func(d *v1alpha1.RestoreData) { d.DataSince = nil },
	"knownIDs":        func(d *v1alpha1.RestoreData) { d.KnownIDs = nil },
	"voters":          func(d *v1alpha1.RestoreData) { d.Voters = nil },
	"origin":          func(d *v1alpha1.RestoreData) { d.Origin = "" },
	"hashes":          func(d *v1alpha1.RestoreData) { d.Hashes = nil },
	"checkpoints":     func(d *v1alpha1.RestoreData) { d.Checkpoints = "" },
	"entries":         func(d *v1alpha1.RestoreData) { d.Entries = "" },
	"terms":           func(d *v1alpha1.RestoreData) { d.Terms = nil },
	"logStart":        func(d *v1alpha1.RestoreData) { d.LogStart = 0 },
	"withoutLog":      func(d *v1alpha1.RestoreData) { d.WithoutLog = nil },
	"lastCommitted":   func(d *v1alpha1.RestoreData) { d.LastCommitted = 0 },
	"compactRevision": func(d *v1alpha1.RestoreData) { d.CompactRevision = 0 },
	"auth":            func(d *v1alpha1.RestoreData) { d.Auth = "" },
	"ends":            func(d *v1alpha1.RestoreData) { d.Ends = nil },
}

var erasableFacts = slices.Sorted(maps.Keys(erasers))

// findProofByGap erases the facts of the source and of one uncontained copy in a random order. It returns the first fact whose absence removes a
// copy from the list of uncontained copies, or an empty string.
func findProofByGap(surveyed *restore.View, random *rand.Rand) string {
	if !datasource.Exists(surveyed) || !datasource.IsRead(surveyed) {
		return ""
	}
	source, copies := datasource.Source(surveyed), datasource.Copies(surveyed)
	source.RestoreData = source.DeepCopy()
	for i := range copies {
		copies[i].RestoreData = copies[i].DeepCopy()
		if source.Kind == history.Backup { // Any split keeps a backup from containing a member. The other side then needs consent anyway.
			copies[i].Side = 0
		}
	}
	before := history.ListUncontained(source, copies)
	if len(before) == 0 {
		return ""
	}
	pair := []history.Copy{source, before[random.IntN(len(before))]}
	for _, k := range random.Perm(2 * len(erasableFacts)) {
		fact, c := erasableFacts[k/2], pair[k%2]
		if c.IsUnread() && c.Record != nil { // Its numbers come from a record.
			continue
		}
		erasers[fact](c.RestoreData)
		// The sides of a split are derived from the facts, so they must not hold a proof back either.
		for i := range copies {
			copies[i].Side, source.Side = 0, 0
		}
		after := history.ListUncontained(source, copies)
		for _, o := range before {
			if !slices.ContainsFunc(after, func(left history.Copy) bool { return left.ID == o.ID }) {
				return fact + " of " + c.Name
			}
		}
		before = after
	}
	return ""
}
