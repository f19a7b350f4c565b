// Package choice decides whether the source of a restore needs the user's consent, and lists the copies of data that the user can choose
// (safety.RuleStateLoss). No other package composes a restore from a member or an archive.
//
// A copy is a member's data, an archive, the backup, or the requested snapshot. The list has each copy that no other copy is proven to contain, and
// the requested source. Every row is evaluated with the function that evaluates a task, so a row has --allow-data-loss exactly if a task needs it.
package choice

import (
	"slices"

	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore/datasource"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore/loss"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore/restart"
)

// Choice is the result of comparing a request with all copies.
type Choice struct {
	// Source names the data that is restored. It is empty if the request has no source.
	Source string
	// LeftOut is what the source lacks, or may lack.
	LeftOut []loss.Omission
	// Unaccepted is the part of LeftOut that needs --allow-data-loss. It is empty until a worker has read the source.
	Unaccepted []loss.Omission

	view *restore.View
}

// Choose compares the source that a task requests with all copies.
func Choose(v *restore.View) Choice {
	c := Choice{view: v}
	if !datasource.Exists(v) || datasource.NeedsSide(v) {
		return c
	}
	c.Source, c.LeftOut = datasource.Name(v), loss.Find(v)
	if len(c.LeftOut) == 0 || !datasource.IsRead(v) {
		return c
	}
	onlyStarts := !v.HasStoppedMembers() && restart.IsSufficient(v)
	c.Unaccepted = slices.DeleteFunc(slices.Clone(c.LeftOut), func(o loss.Omission) bool { return !needsConsent(v, o, onlyStarts) })
	return c
}

// needsConsent reports whether the user must accept an omission. onlyStarts is true if the members start with their own data.
func needsConsent(v *restore.View, o loss.Omission, onlyStarts bool) bool {
	switch {
	// A start replaces no data, so a doubt about a member's volume needs no consent.
	case o.Archive == 0:
		return !onlyStarts || o.Writes > 0
	case o.IsNote:
		return false
	// After the confirmation, a doubt must not prolong the outage.
	case v.HasUserConfirmed():
		return o.Archive == loss.NewerArchive
	}
	return true
}
