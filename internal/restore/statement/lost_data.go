package statement

import (
	"fmt"
	"slices"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore/datasource"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore/restart"
	"github.com/etcdmember/kubectl-etcdmember/internal/util/plural"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// Members can come back with other data than they were given. The user then needs the size of the loss, and the places that still have the data.

// withObservedLoss corrects the recorded statement by what the members have served since their start.
func withObservedLoss(v *restore.View) *v1alpha1.RestoreStatement {
	loss := restart.FindLoss(v)
	isUnproven := v.Set.Scripted && !v.VolumesRecorded && v.NotCompared != ""
	if v.Statement == nil || (loss == nil && !isUnproven) {
		return v.Statement
	}
	s := *v.Statement
	switch {
	case loss != nil && loss.Writes > s.LostWrites: // The count falls with each new write, so the highest count is kept.
		s.Loss, s.LostWrites = v1alpha1.LossAtLeast, loss.Writes
	case s.Loss == v1alpha1.LossNone:
		s.Loss = v1alpha1.LossUnknown
	}
	return &s
}

// AdviseAfterLoss states how many writes the started members lack, names the remaining copies, and says how to recover. The number of writes is 0
// if it is unknown. The text check says where to look for the cause.
func AdviseAfterLoss(v *restore.View, writes int64, check string) string {
	size := "The number of missing writes is unknown"
	if writes > 0 {
		size = "The members lack at least " + plural.Of(writes, "write")
	}
	return fmt.Sprintf("%s. %s. To prevent clients from writing to the cluster, %s. %s. Then restore a copy or a snapshot with --from",
		size, describeCopies(v), AdviseManualStop(v), check)
}

// describeCopies names the newest archives, and the members' volumes on which the script may not have run.
func describeCopies(v *restore.View) string {
	var untouched []string
	for _, d := range restart.ListStartedData(v) {
		if !v.VolumesRecorded && !v.Live[d.Member].Answers {
			untouched = append(untouched, d.Member)
		}
	}
	for _, m := range v.Surplus {
		if d := restore.DataOf(v.Data, m.Name); d != nil && d.Revision > 1 {
			untouched = append(untouched, m.Name)
		}
	}
	text := "The task has found no archive with a copy of the data"
	if archives := nameNewestArchives(v); archives != nil {
		text = "Copies remain in " + plural.Enumerate(archives) + ", which " + advice.Plugin("archive list").For(v.Cluster).Quoted() + " lists"
	}
	if untouched != nil {
		text += ". The data may also remain on the volumes of " + plural.Enumerate(untouched) + ", unless the script has run there too"
	}
	return text
}

// nameNewestArchives names the archives of the latest tasks. It returns nil if the cluster has no archive.
func nameNewestArchives(v *restore.View) (names []string) {
	archives := slices.Clone(v.Copies)
	for i, a := range archives {
		if surveyed := restore.ArchiveNamed(v.Archives, a.Name); surveyed != nil {
			archives[i].Revision = max(a.Revision, surveyed.Data.Revision)
		} else if d := restore.DataOf(v.Data, a.Member); d != nil && slices.Contains(v.OldVolumes, a.Name) {
			archives[i].Revision = max(a.Revision, d.Revision)
		}
	}
	// A task leaves at most one archive for each PVC, and the archives of the latest task have the newest data.
	slices.SortStableFunc(archives, func(a, b model.Archive) int { return b.Time.Compare(a.Time) })
	archives = archives[:min(len(archives), len(v.Members)*len(v.Members[0].Claims))]
	for _, a := range archives {
		name := "archive " + a.Name + advice.Prefixed(" of ", a.Member)
		if a.Revision > 0 {
			name += fmt.Sprintf(" (at least revision %d)", a.Revision)
		}
		names = append(names, name)
	}
	return names
}

// warnOfScript says that a start through a script can lose the only copy of the data. It returns an empty string if etcd starts directly, or if an
// archive has the same data.
func warnOfScript(v *restore.View) string {
	source := datasource.MemberData(v)
	isCopy := func(a v1alpha1.RestoreArchive) bool {
		return a.Data.State == v1alpha1.RestoreDataSound && a.Data.Index == source.Index && a.Data.Revision == source.Revision && a.Data.ClusterID == source.ClusterID
	}
	if !v.Set.Scripted || slices.ContainsFunc(v.Archives, isCopy) {
		return ""
	}
	return "etcd starts through a script or an init container, which can change the data. No copy of the data exists, unless you have saved a current " +
		"snapshot, or have copied the volumes since the members stopped. To keep a copy as archives, do not confirm, and first run " + advice.Plugin("roll-volumes").For(v.Cluster).With("--method copy --renew").Quoted()
}
