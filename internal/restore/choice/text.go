package choice

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// A result shows the stored list. Errors and 'kubectl describe' show the task's message, which therefore has the commands too.

// messageRoom is how many bytes of a task's message the rows may take. The message is cut off at 2048 bytes, which must not shorten a command.
const messageRoom = 1200

// Introduce returns the sentence before the list, without its colon. The list must not be empty.
func Introduce(rows []v1alpha1.RestoreChoice) string {
	switch {
	case len(rows) == 1 && restore.IsTrue(rows[0].AllowDataLoss):
		return "To accept the loss, restore this data"
	case len(rows) == 1:
		return "You can restore this data"
	case restore.IsTrue(rows[0].Recommended):
		return "Unless you want earlier data, restore the first of these copies, which contains all others"
	}
	return "Choose the data that you need. A higher revision is newer, unless an old volume is from an earlier installation or a rollback, " +
		"or a new volume has started empty"
}

// Facts returns what lets a user recognize a copy.
func Facts(row v1alpha1.RestoreChoice) string {
	var facts []string
	add := func(applies bool, fact string) {
		if applies {
			facts = append(facts, fact)
		}
	}
	if row.GivenUpAt != nil {
		add(true, "given up by the restore of "+restore.FormatTime(row.GivenUpAt.Time))
	}
	add(row.State == v1alpha1.RestoreDataUnknown, "not read")
	add(row.State == v1alpha1.RestoreDataCorrupt, "damaged but recoverable")
	isLowerBound := row.State == v1alpha1.RestoreDataUnknown || row.State == v1alpha1.RestoreDataCorrupt
	add(row.Revision > 1 && isLowerBound, fmt.Sprint("at least revision ", row.Revision))
	add(row.Revision > 0 && !isLowerBound, fmt.Sprint("revision ", row.Revision))
	if row.CreatedAt != nil {
		add(true, "volume since "+restore.FormatTime(row.CreatedAt.Time))
	}
	if row.WrittenAt != nil {
		add(true, "last written "+restore.FormatTime(row.WrittenAt.Time))
	}
	add(row.State == v1alpha1.RestoreDataInUse, "running now")
	return strings.Join(facts, ", ")
}

// Offer returns the sentences that end a refusal. It returns an empty string for an empty list.
func Offer(rows []v1alpha1.RestoreChoice) string {
	if len(rows) == 0 {
		return ""
	}
	return ". " + Introduce(rows) + ": " + enumerate(rows)
}

// Mention names the copies that a confirmed source leaves out. It returns an empty string if there is no such copy.
func Mention(rows []v1alpha1.RestoreChoice) string {
	return advice.Prefixed("other writes may be in these copies: ", enumerate(Others(rows)))
}

// Others returns the rows without the task's own source.
func Others(rows []v1alpha1.RestoreChoice) []v1alpha1.RestoreChoice {
	return slices.DeleteFunc(slices.Clone(rows), func(row v1alpha1.RestoreChoice) bool { return restore.IsTrue(row.Requested) })
}

// enumerate returns the rows for a message. If the rows do not fit, the last rows lose their details before any row loses its command.
func enumerate(rows []v1alpha1.RestoreChoice) string {
	var items []string
	for i, row := range rows {
		items = append(items, fmt.Sprintf("(%d) %s (%s)%s, with '%s'", i+1, row.Source, Facts(row), advice.Prefixed(", which leaves out ", row.LeavesOut), row.Command))
	}
	fits := func() bool { return len(items) < 2 || len(strings.Join(items, "; ")) <= messageRoom }
	if fits() {
		return strings.Join(items, "; ")
	}
	for i := len(rows) - 1; i > 0 && !fits(); i-- {
		brief := v1alpha1.RestoreChoice{State: rows[i].State, Revision: rows[i].Revision, GivenUpAt: rows[i].GivenUpAt}
		items[i] = fmt.Sprintf("(%d) %s (%s), with '%s'", i+1, rows[i].Source, cmp.Or(Facts(brief), "unknown revision"), rows[i].Command)
	}
	for !fits() {
		items = items[:len(items)-1]
	}
	return fmt.Sprintf("%s; the task's status.restore.choices has all %d copies, and what each leaves out", strings.Join(items, "; "), len(rows))
}
