// Package choice decides whether the source of a restore needs the user's consent, and lists the copies of data that the user can choose
// (safety.RuleStateLoss). No other package composes a restore from a member or an archive.
//
// The list has each copy that no other copy is proven to contain, and the requested source. Every row is evaluated with the function that
// evaluates a task, so a row has --allow-data-loss if the facts that are known so far require the flag.
package choice

import (
	"slices"

	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore/datasource"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore/loss"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore/restart"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety/history"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// Choice is the result of comparing a source with all copies.
type Choice struct {
	// Source is the copy that is restored. It is the zero value unless IsDecided is true.
	Source history.Copy
	// LeftOut is what the source lacks, or may lack.
	LeftOut []loss.Omission
	// NeedsFlag is the part of LeftOut that needs --allow-data-loss. It is empty until a worker has read the source.
	NeedsFlag []loss.Omission
	// Open lists the members' volumes that are compared after the stop.
	Open []history.Copy

	view   *restore.View
	copies []history.Copy
}

// Choose compares the source that a task requests with all copies.
func Choose(v *restore.View) Choice {
	if !datasource.Exists(v) || datasource.NeedsSide(v) {
		return Choice{view: v}
	}
	return Compare(v)
}

// IsDecided reports whether the request has a source. An undecided Choice has compared nothing, so its empty lists prove nothing.
func (c Choice) IsDecided() bool { return c.Source.Name != "" }

// Compare is Choose for a source that exists. In a split cluster, that source may not be the user's choice.
func Compare(v *restore.View) Choice {
	source := datasource.Source(v)
	// An archive cannot change, and so keeps the proof that the user has confirmed.
	copies := slices.DeleteFunc(datasource.Copies(v), func(c history.Copy) bool {
		return v.Consent != nil && v.Consent.Source == source.ID && slices.Contains(v.Consent.Proven, c.ID)
	})
	c := evaluate(v, source, copies, !v.HasStoppedMembers() && restart.IsSufficient(v))
	if !datasource.IsRead(v) {
		c.NeedsFlag = nil
	}
	return c
}

// evaluate compares a source with some copies. onlyStarts is true if the members start with their own data, and then elect the newest log.
func evaluate(v *restore.View, source history.Copy, copies []history.Copy, onlyStarts bool) Choice {
	if onlyStarts {
		best := history.Group(v.Data)[0][0]
		source = copies[slices.IndexFunc(copies, func(c history.Copy) bool { return c.RestoreData == best })]
	}
	c := Choice{Source: source, view: v, copies: copies}
	c.LeftOut, c.Open = loss.Find(v, source, copies)
	c.NeedsFlag = slices.DeleteFunc(slices.Clone(c.LeftOut), func(o loss.Omission) bool {
		if o.IsOfMembers() {
			return onlyStarts && o.Writes == 0 // A start gives up no member's volume.
		}
		return !counts(v, o.Copy)
	})
	return c
}

// counts reports whether a copy belongs to the cluster. The earlier copies of a new cluster belong to an earlier cluster of the same name.
func counts(v *restore.View, c history.Copy) bool {
	if c.Record != nil {
		return v.Counts(c.Record)
	}
	return !v.IsNewCluster() || v.OldCluster != nil
}

// Question returns what a worker must find out about the source before the task decides, or nil. Each survey allows one question. The answer
// matters only without --allow-data-loss.
func (c Choice) Question() *v1alpha1.RestoreEnds {
	source := c.Source
	if !c.IsDecided() || source.Ends != nil || source.Kind == history.Backup || restore.IsTrue(c.view.Request.AllowDataLoss) {
		return nil
	}
	var left []history.Copy
	for _, o := range c.NeedsFlag {
		if o.Copy.ID != "" {
			left = append(left, o.Copy)
		}
	}
	if source.Kind == history.Archive { // An archive is not read again after the stop.
		if left = append(left, c.Open...); c.view.HasStoppedMembers() {
			return nil
		}
	}
	return history.ListEnds(source, left)
}
