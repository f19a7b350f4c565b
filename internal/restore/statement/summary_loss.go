package statement

import (
	"fmt"
	"slices"

	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore/choice"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore/datasource"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore/loss"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety/history"
	"github.com/etcdmember/kubectl-etcdmember/internal/util/plural"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// The user must read the loss before any data is replaced. The summary therefore states the loss in one sentence, and then lists the copies.

const (
	// LabelLeftOut is the label of each item in that list.
	LabelLeftOut = "Left out"
	// mostLeftOut is how many omissions the summary lists. The notes name all of them.
	mostLeftOut = 12
)

// summarizeLoss states the loss in one sentence.
func summarizeLoss(v *restore.View, s *v1alpha1.RestoreStatement, c choice.Choice) string {
	switch {
	case s.Loss == v1alpha1.LossNone:
		return "none"
	case s.Loss == v1alpha1.LossAtLeast:
		return describeLostPeriod(v, c) + ", at least " + plural.Of(s.LostWrites, "write")
	case len(c.LeftOut) > 0:
		return "unknown, because the source may lack the following data"
	}
	var gone []string
	for i := range v.Data {
		d := &v.Data[i]
		isWholeSource := d.Recovery == v1alpha1.RecoveryWhole && !datasource.IsExternal(v) && d == datasource.MemberData(v)
		if (!history.IsUsable(d) && !isWholeSource) || history.HasNoWrites(d) {
			gone = append(gone, d.Member)
		}
	}
	if uncompared := listUncompared(v); len(gone) == 0 && uncompared != nil {
		return "unknown, because the data of " + plural.Enumerate(uncompared) + " could not be compared with the source"
	}
	if len(gone) == 0 || restore.IsTrue(v.Request.NewCluster) {
		return "unknown, because later writes may be lost"
	}
	return "unknown, because " + plural.Enumerate(gone) + " may have had later writes"
}

// describeLostPeriod says which writes are certainly lost. Only a backup or a snapshot has a time, because an election also writes to a WAL.
func describeLostPeriod(v *restore.View, c choice.Choice) string {
	period := fmt.Sprint("everything after revision ", history.MaxRevision(c.Source.RestoreData))
	if saved := datasource.SavedAt(v); !saved.IsZero() {
		period = "everything since " + restore.FormatTime(saved)
	}
	isOtherHistory := func(o loss.Omission) bool { return o.Copy.ID != "" && isRival(c.Source, o.Copy) }
	switch isLater := func(o loss.Omission) bool { return o.Writes > 0 && !isOtherHistory(o) }; {
	case !slices.ContainsFunc(c.LeftOut, isOtherHistory):
		return period
	case slices.ContainsFunc(c.LeftOut, isLater):
		return period + " and the writes of another history"
	}
	return "the writes of another history"
}

// isRival reports whether a copy has another history than the source. A cluster that was restored since the source was saved is only later.
func isRival(source, c history.Copy) bool {
	return history.AreSeparate(source, c) && !history.MayHaveRestoreBetween(source.Revision, c.Revision)
}

// listLeftOut names the data that the source lacks, or may lack.
func listLeftOut(c choice.Choice) (items []string) {
	for _, o := range c.LeftOut {
		item := o.Short
		if o.Copy.ID != "" && o.Copy.Revision > 0 && o.Copy.Recovery == "" {
			item += fmt.Sprintf(" (revision %d)", o.Copy.Revision)
		}
		if !slices.Contains(items, item) {
			items = append(items, item)
		}
	}
	if len(items) > mostLeftOut {
		items = append(items[:mostLeftOut-1], fmt.Sprintf("%d more, which the task's status.restore.notes names", len(items)-mostLeftOut+1))
	}
	return items
}

// listUncompared returns the stopped voters whose data could not be compared with the source. A running member is compared after its stop.
func listUncompared(v *restore.View) []string {
	isRunning := func(d v1alpha1.RestoreData) bool { return d.State == v1alpha1.RestoreDataInUse }
	if datasource.IsExternal(v) || slices.ContainsFunc(v.Data, isRunning) {
		return nil
	}
	return loss.ListUncompared(v.Data, datasource.MemberData(v))
}
