package archives_test

import (
	"strings"
	"testing"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/health/verdict"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/internal/task/archives"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// TestDeleteGivenUp has the archive of a roll, whose successor a return has given up.
func TestDeleteGivenUp(t *testing.T) {
	day := func(n int) time.Time { return time.Date(2027, 1, n, 0, 0, 0, 0, time.UTC) }
	type facts struct {
		rolled, wrecked model.Archive
		owner           archives.Owner
	}
	restoreAgain := func(f *facts, r model.ArchiveRestore) {
		r.ClusterID, r.Revision, r.Time = "c3", 2000, day(6)
		f.wrecked.Continued.Restores = append(f.wrecked.Continued.Restores, r)
		f.owner.Heir.ClusterID, f.owner.Heir.Revision = "c3", 2001
	}
	const leftOut, unlinked = "writes that were not restored", "not known to be in use"
	for name, c := range map[string]struct {
		change          func(*facts)
		rolled, wrecked string
		orphans         int
	}{
		"the cluster has the restored data": {func(*facts) {}, "", "", 0},
		"no loss is accepted":               {func(f *facts) { f.owner.Heir.AcceptsLoss = false }, unlinked, leftOut, 0},
		"the restore has not given it up":   {func(f *facts) { f.wrecked.Continued.Restores[0].GaveUp = false }, unlinked, leftOut, 0},
		"the restore is recent":             {func(f *facts) { f.wrecked.Continued.Restores[0].Time = day(11) }, "too recently", "too recently", 0},
		"the successor had started empty":   {func(f *facts) { f.wrecked.Revision = 19 }, unlinked, "", 0},
		"the older archive is needed":       {func(f *facts) { f.rolled.NeededBy = "task" }, "unfinished task", "an older archive is kept", 0},
		"a second return":                   {func(f *facts) { restoreAgain(f, model.ArchiveRestore{}) }, "", "", 0},
		"the return was undone":             {func(f *facts) { restoreAgain(f, model.ArchiveRestore{WasSource: true}) }, unlinked, leftOut, 0},
		"another ID":                        {func(f *facts) { f.owner.Heir.ClusterID = "c1" }, "another ID", "another ID", 2},
		"a lower revision":                  {func(f *facts) { f.owner.Heir.Revision = 999 }, "lower revision", "lower revision", 2},
		"lost writes":                       {func(f *facts) { f.owner.Heir.LostWrites = day(6) }, "replaced after", "replaced after", 2},
		"a new namespace":                   {func(f *facts) { f.owner.NamespaceCreated = day(6) }, "created again", "created again", 2},
		"a deleted namespace": {func(f *facts) {
			f.rolled.NoSuccessor, f.owner.Verdict, f.owner.NamespaceGone = v1alpha1.ArchiveInterrupted, "", true
		}, "no longer exists", "no longer exists", 2},
		"no quorum": {func(f *facts) { f.owner.Verdict, f.owner.Heir.Revision = verdict.Unhealthy, 1 }, "Unhealthy", "Unhealthy", 0},
	} {
		archive := model.Archive{State: model.ArchiveKept, Recorded: true, Task: "task", ClusterID: "c1"}
		f := facts{archive, archive, archives.Owner{
			Verdict: verdict.Healthy, Heir: safety.Heir{AcceptsDescent: true, AcceptsLoss: true, Volumes: []string{"used"}, ClusterID: "c2", Revision: 1000},
		}}
		f.rolled.Name, f.rolled.Time, f.rolled.Revision, f.rolled.Successor = "rolled", day(1), 20, "wrecked"
		f.wrecked.Name, f.wrecked.Time, f.wrecked.Revision, f.wrecked.NoSuccessor = "wrecked", day(5), 50, v1alpha1.ArchiveLeftOut
		f.wrecked.Continued = &model.Continuation{Restores: []model.ArchiveRestore{{ClusterID: "c2", Revision: 1000, Time: day(5), GaveUp: true}}}
		c.change(&f)
		all, ownerOf := []model.Archive{f.rolled, f.wrecked}, func(model.Archive) archives.Owner { return f.owner }
		archives.ExplainKept(all, ownerOf, day(10))
		for i, want := range []string{c.rolled, c.wrecked} {
			if got := all[i].KeptBecause; (got == "") != (want == "") || !strings.Contains(got, want) {
				t.Errorf("%s: %s is kept because %q, want %q", name, all[i].Name, got, want)
			}
		}
		if got := len(archives.ListOrphans(all, ownerOf, day(10))); got != c.orphans {
			t.Errorf("%s: got %d archives to delete by name, want %d", name, got, c.orphans)
		}
	}
}
