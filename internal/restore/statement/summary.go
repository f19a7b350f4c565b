package statement

import (
	"fmt"
	"slices"
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/internal/estimate"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore/choice"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore/datasource"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore/restart"
	"github.com/etcdmember/kubectl-etcdmember/internal/util/plural"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// The labels of a summary that a screen emphasizes.
const (
	LabelLoss    = "Data loss"
	LabelWarning = "Warning"
)

// Summarize returns the confirmation in the form of a roll's plan. The task must be waiting for confirmation.
func Summarize(v *restore.View) (lines []v1alpha1.RestoreLine) {
	add := func(label string, texts ...string) {
		for _, text := range texts {
			if text != "" {
				lines = append(lines, v1alpha1.RestoreLine{Label: label, Text: text})
			}
		}
	}
	s, c := Build(v), choice.Choose(v)
	if restart.IsSufficient(v) {
		add("Source", "the members' own data. Nothing is restored, because "+restart.DescribeQuorum(v))
		add(LabelLoss, summarizeLoss(v, s, c))
		add(LabelLeftOut, listLeftOut(c)...)
		add("Downtime", "until "+plural.Of(int(s.Voters), "member")+" have started")
	} else {
		add("Source", summarizeSource(v, c.List()))
		if v.IsCopy() {
			add("Note", describeOmissions(c)...)
		} else {
			add(LabelLoss, summarizeLoss(v, s, c))
			add(LabelLeftOut, listLeftOut(c)...)
		}
		add("Downtime", describeDowntime(v, s))
		if slices.ContainsFunc(v.Members, func(m restore.Member) bool { return m.HasVolume() }) {
			add("Kept", "the old volumes, as archives")
		}
		if !v.IsCopy() {
			add("Revision", fmt.Sprintf("jumps above %d, so all clients need a restart", max(datasource.HighestKnownRevision(v), s.Revision)+restore.Bump))
		}
		if identity, why := datasource.Identify(v); identity != v1alpha1.IdentitySame && !v.IsNewCluster() {
			add(LabelWarning, why)
		}
		add(LabelWarning, strings.TrimPrefix(DescribeAlarms(v.Cluster, v.ReportedData()), ". "))
	}
	if size := DescribeSize(v, s); size != describeVoters(s) {
		add(LabelWarning, size)
	}
	add(LabelWarning, warnOfDoubtful(v, c))
	add(LabelWarning, listWarnings(v)...)
	return lines
}

// summarizeSource names the source, and gives the facts by which the user can recognize the data.
func summarizeSource(v *restore.View, rows []v1alpha1.RestoreChoice) string {
	i := slices.IndexFunc(rows, func(row v1alpha1.RestoreChoice) bool { return restore.IsTrue(row.Requested) })
	switch {
	case datasource.IsBackup(v), i < 0:
		return describeSource(v)
	case datasource.IsExternal(v):
		return rows[i].Source + ": " + choice.Facts(rows[i]) + describeSnapshotFile(v) + describeSupersededBackup(v)
	}
	return rows[i].Source + ": " + choice.Facts(rows[i]) + MentionBackup(v)
}

// describeDowntime says how long the cluster stays down after the confirmation.
func describeDowntime(v *restore.View, s *v1alpha1.RestoreStatement) string {
	if v.Hibernated {
		return "the cluster stays hibernated"
	}
	if restore.IsTrue(v.Request.NewCluster) {
		return "none. The new cluster starts with " + plural.Of(int(s.Voters), "voter")
	}
	size := v.LargestDB
	if d := datasource.Source(v); d.DBSize != nil {
		size = d.DBSize.Value()
	}
	estimateOf, duration := estimate.Restore, "about "
	if v.IsReturn() {
		estimateOf = estimate.Return
	}
	if size == 0 {
		duration = "at least "
	}
	duration += estimate.Format(estimateOf(size, v.Set.ReadyTakes, v.Druid))
	if estimate.IsLongProbeDelay(v.Set.ReadyTakes) {
		duration += ", including " + estimate.Format(v.Set.ReadyTakes) + " for the pods' probes"
	}
	return fmt.Sprintf("%s; longer if volumes are slow to attach. All members stop, and %s", duration, describeVoters(s))
}
