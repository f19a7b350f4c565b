package choice

import (
	"cmp"
	"slices"

	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore/loss"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety/history"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// --allow-data-loss gives up the copies that the user was shown, whatever their revisions are by then. Every other copy must be contained
// until the point of no return.

// Consent returns the record of what a confirmation covers. It returns the task's record if there is one.
func (c Choice) Consent() *v1alpha1.RestoreConsent {
	consent := &v1alpha1.RestoreConsent{Source: c.Source.ID}
	for _, o := range c.copies {
		switch {
		// Any member's volume can fail its comparison after the stop. The flag gives those volumes up too, so that a repeated command ends.
		case restore.IsTrue(c.view.Request.AllowDataLoss) && (c.leavesOut(o) || o.Kind == history.Volume || c.mayGetAhead(o)):
			consent.GivenUp = append(consent.GivenUp, o.ID)
		case o.Record != nil && !c.leavesOut(o) && o.ID != c.Source.ID:
			consent.Proven = append(consent.Proven, o.ID)
		}
	}
	return cmp.Or(c.view.Consent, consent)
}

// ListDoubtful returns the copies that --allow-data-loss gives up although the source may turn out to contain them. It returns nil without the flag.
func (c Choice) ListDoubtful() (names []string) {
	for _, o := range c.copies {
		if restore.IsTrue(c.view.Request.AllowDataLoss) && !c.leavesOut(o) && (slices.Contains(c.Open, o) || c.mayGetAhead(o)) {
			names = append(names, o.Name)
		}
	}
	return names
}

func (c Choice) leavesOut(o history.Copy) bool {
	return slices.ContainsFunc(c.LeftOut, func(left loss.Omission) bool { return left.Copy.ID == o.ID })
}

// mayGetAhead reports whether a backup can turn out to be ahead of the source. During a return, the backups can still receive writes. A source
// may also reach the revision of a backup only if its unapplied entries are writes.
func (c Choice) mayGetAhead(o history.Copy) bool {
	return o.IsBackup() && (c.view.IsReturn() || o.Revision > c.Source.Revision)
}

// Unaccepted returns the omissions that the user has not accepted.
func (c Choice) Unaccepted() []loss.Omission {
	return slices.DeleteFunc(slices.Clone(c.NeedsFlag), func(o loss.Omission) bool { return c.isGivenUp(o.Copy) })
}

// ListUncontained returns the copies that the source is not proven to contain.
func (c Choice) ListUncontained() []history.Copy {
	return slices.DeleteFunc(slices.Clone(c.copies), func(o history.Copy) bool { return !c.leavesOut(o) && !slices.Contains(c.Open, o) })
}

// Uncompared returns the members' volumes that were neither compared with the source nor given up.
func (c Choice) Uncompared() []history.Copy {
	return slices.DeleteFunc(slices.Clone(c.Open), c.isGivenUp)
}

// isGivenUp reports whether the user accepts the loss of a copy. A copy without an ID stands for a defect of the source.
func (c Choice) isGivenUp(o history.Copy) bool {
	consent := c.view.Consent
	isListed := consent == nil || o.ID == "" || slices.Contains(consent.GivenUp, o.ID)
	return restore.IsTrue(c.view.Request.AllowDataLoss) && isListed
}
