package safety_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety/history"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// Two rolls have moved a cluster from "first" over "second" to "third". The direct successors are gone.
func TestDescent(t *testing.T) {
	rolled := time.Date(2027, 1, 5, 6, 0, 0, 0, time.UTC)
	type facts struct {
		first, second model.Archive
		source        v1alpha1.RestoreData
	}
	restore := func(f *facts) {
		f.second.Continued.ClusterIDs, f.source.ClusterID, f.source.Volume = []string{"c2"}, "c2", "restored"
	}
	beginLater := func(f *facts) { f.source.BeganAt = &metav1.Time{Time: rolled.Add(time.Hour)} }
	for name, c := range map[string]struct {
		change func(*facts)
		want   bool
	}{
		"the recorded volume":             {func(*facts) {}, true},
		"another volume with the same ID": {func(f *facts) { f.source.Volume = "new" }, false},
		"a volume that was erased":        {beginLater, false},
		"a volume whose WAL was not read": {func(f *facts) { f.source.LogStart = 0 }, false},
		"a lower revision":                {func(f *facts) { f.source.Revision = 19 }, false},
		"another cluster on the volume":   {func(f *facts) { f.source.ClusterID = "c3" }, false},
		"a link that was erased":          {func(f *facts) { f.second.Revision = 3 }, false},
		"a link without a record":         {func(f *facts) { f.second.Continued = nil }, false},
		"a later restore":                 {func(f *facts) { restore(f); beginLater(f) }, true},
		"a later restore of older data":   {func(f *facts) { restore(f); f.source.Revision = 19 }, true},
		"older data of a restored cluster": {func(f *facts) {
			restore(f)
			f.first.ClusterID, f.second.ClusterID, f.source.Revision = "c2", "c2", 19
		}, false},
		"a member that has rejoined": {func(f *facts) {
			f.second.NewMemberID, f.source.KnownIDs, f.source.Volume = "f1", []v1alpha1.EtcdID{"f1"}, ""
		}, true},
		"partly recoverable data": {func(f *facts) {
			f.source.State, f.source.Recovery = v1alpha1.RestoreDataCorrupt, v1alpha1.RecoveryPartial
		}, false},
		"wholly recoverable data": {func(f *facts) {
			f.source.State, f.source.Recovery = v1alpha1.RestoreDataCorrupt, v1alpha1.RecoveryWhole
		}, true},
	} {
		f := facts{
			first:  model.Archive{Name: "first", ClusterID: "c1", Revision: 20, Time: rolled, Continued: &model.Continuation{Volumes: []string{"second"}}},
			second: model.Archive{Name: "second", ClusterID: "c1", Revision: 50, Continued: &model.Continuation{Volumes: []string{"third"}}},
			source: *surveyed("third", "c1", 60),
		}
		c.change(&f)
		record := safety.DescribeArchive(f.first, []model.Archive{f.first, f.second})
		if got := history.Contains(history.Copy{RestoreData: &f.source}, history.Copy{RestoreData: &record.Data, Kind: history.Archive, Record: &record}); got != c.want {
			t.Errorf("%s: got %t, want %t", name, got, c.want)
		}
	}
}

func TestContinuedAnnotation(t *testing.T) {
	roll := safety.ContinuedBy{Volumes: map[string]string{"kept": "1", "recreated": "2", "gone": "3"}}
	text := roll.With(safety.ContinuedBy{ClusterIDs: []string{"c2"}}).String()
	got := safety.ContinuedOf(map[string]string{v1alpha1.AnnotationContinued: text}).Resolve(map[string]string{"kept": "1", "recreated": "4"})
	if got == nil || strings.Join(append(got.Volumes, got.ClusterIDs...), " ") != "kept c2" {
		t.Errorf("annotation %s resolves to %+v, want the volume kept and cluster c2", text, got)
	}
}

// A later VolumeSnapshot stands only for snapshots of the same volume, because a new volume may have started empty.
func TestEarlierSnapshotIsListed(t *testing.T) {
	for volume, want := range map[string]int{"volume": 1, "earlier volume": 2} {
		own := []model.Archive{
			{Name: "later", Snapshot: true, ClusterID: "c1", Revision: 31, Successor: "volume", Time: time.Unix(2000, 0)},
			{Name: "earlier", Snapshot: true, ClusterID: "c1", Revision: 21, Successor: volume, Time: time.Unix(1000, 0)},
		}
		if got := safety.ArchivesToRead(own, safety.Survey{}); len(got) != want {
			t.Errorf("with a snapshot of the %s: got %d archives, want %d", volume, len(got), want)
		}
	}
}

// TestDeleteByDescent asks for the archive of a roll. Its successor was lost, and the cluster was then restored twice, each time
// from another member.
func TestDeleteByDescent(t *testing.T) {
	type facts struct {
		rolled, first, second model.Archive
		h                     safety.Heir
	}
	const broken = "not known to be in use"
	leaveOut := func(a *model.Archive) {
		a.Successor, a.NoSuccessor, a.RestoredClusterID, a.RestoredRevision = "", v1alpha1.ArchiveLeftOut, "", 0
	}
	now := time.Now()
	for name, c := range map[string]struct {
		change func(*facts)
		want   string
	}{
		"the records lead to the cluster": {func(*facts) {}, ""},
		"prune does not follow them":      {func(f *facts) { f.h.AcceptsDescent = false }, broken},
		"the archive was left out":        {func(f *facts) { leaveOut(&f.rolled) }, "writes that were not restored"},
		"the archive was not verified":    {func(f *facts) { f.rolled.NoSuccessor = v1alpha1.ArchiveNotVerified }, "no task has verified"},
		"a VolumeSnapshot":                {func(f *facts) { f.rolled.Snapshot = true }, broken},
		"the first restore went back":     {func(f *facts) { leaveOut(&f.first) }, broken},
		"the second restore went back":    {func(f *facts) { leaveOut(&f.second) }, broken},
		"a source was deleted":            {func(f *facts) { f.first = model.Archive{} }, broken},
		"a source had started empty":      {func(f *facts) { f.first.Revision = 19 }, broken},
		"a source of another cluster":     {func(f *facts) { f.first.ClusterID = "c9" }, broken},
		"a source without a revision":     {func(f *facts) { f.first.Revision = 0 }, broken},
		"a source without an ID":          {func(f *facts) { f.first.ClusterID = "" }, broken},
		"only the marks of the restores":  {func(f *facts) { f.rolled.Continued.Volumes = nil }, broken},
		"the cluster has started empty":   {func(f *facts) { f.h.ClusterID = "c1" }, broken},
		"the cluster's ID is unknown":     {func(f *facts) { f.h.ClusterID = "" }, broken},
		"the cluster is behind":           {func(f *facts) { f.h.Revision = 2059 }, "lower revision"},
		"the cluster has lost writes":     {func(f *facts) { f.h.LostWrites = now.Add(time.Hour) }, "was replaced after"},
		"a circle":                        {func(f *facts) { f.second.RestoredClusterID, f.second.RestoredRevision = "c2", 1 }, broken},
	} {
		f := facts{
			rolled: model.Archive{
				Task: "roll", Time: now, ClusterID: "c1", Revision: 20, Successor: "lost", SuccessorGone: true,
				Continued: &model.Continuation{Volumes: []string{"first"}, ClusterIDs: []string{"c2", "c3"}},
			},
			first: model.Archive{
				ClusterID: "c1", Revision: 50, Successor: "lost too", SuccessorGone: true, RestoredClusterID: "c2", RestoredRevision: 1050,
				Continued: &model.Continuation{ClusterIDs: []string{"c2", "c3"}},
			},
			second: model.Archive{
				ClusterID: "c2", Revision: 1060, Successor: "replaced", RestoredClusterID: "c3", RestoredRevision: 2060,
				Continued: &model.Continuation{ClusterIDs: []string{"c3"}},
			},
			h: safety.Heir{AcceptsDescent: true, Volumes: []string{"used"}, ClusterID: "c3", Revision: 2060},
		}
		c.change(&f)
		kept := map[string]model.Archive{"rolled": f.rolled, "first": f.first, "second": f.second}
		got := safety.PruneArchive(f.rolled, kept, f.h)
		if (got == nil) != (c.want == "") || (got != nil && !strings.Contains(got.Message, c.want)) {
			t.Errorf("%s: %+v, want %q", name, got, c.want)
		}
		if links := safety.ListLinks(f.rolled, kept, f.h); got == nil && !slices.Equal(links, []string{"first", "second"}) {
			t.Errorf("%s: the links are %v, want first and second", name, links)
		}
	}
}

func TestGivenUp(t *testing.T) {
	archived, later := time.Unix(1000, 0), time.Unix(2000, 0)
	const onlyID = `{"clusterIDs":["c2"]}`
	withRestore := func(text string, r model.ArchiveRestore) string {
		r.Revision, r.Time = 3*history.Bump, later
		record := safety.ContinuedBy{ClusterIDs: []string{r.ClusterID}, Restores: []model.ArchiveRestore{r}}
		return safety.ContinuedOf(map[string]string{v1alpha1.AnnotationContinued: text}).With(record).With(record).String()
	}
	for name, c := range map[string]struct {
		annotation, noSuccessor string
		want                    time.Time
		restores                int
	}{
		"given up":                     {withRestore("", model.ArchiveRestore{ClusterID: "c2", GaveUp: true}), v1alpha1.ArchiveLeftOut, later, 1},
		"contained in a snapshot":      {withRestore("", model.ArchiveRestore{ClusterID: "c2"}), v1alpha1.ArchiveLeftOut, time.Time{}, 1},
		"only the ID":                  {onlyID, v1alpha1.ArchiveLeftOut, archived, 1},
		"only the ID, after a roll":    {onlyID, "", time.Time{}, 0},
		"no record of the restore":     {"", v1alpha1.ArchiveLeftOut, time.Time{}, 0},
		"only the ID, and continued":   {withRestore(onlyID, model.ArchiveRestore{ClusterID: "c3"}), v1alpha1.ArchiveLeftOut, archived, 2},
		"only the ID, and then chosen": {withRestore(onlyID, model.ArchiveRestore{ClusterID: "c3", WasSource: true}), v1alpha1.ArchiveLeftOut, time.Time{}, 2},
	} {
		a := model.Archive{Revision: 50, Time: archived, NoSuccessor: c.noSuccessor}
		a.Continued = safety.ContinuedOf(map[string]string{v1alpha1.AnnotationContinued: c.annotation}).Resolve(nil)
		safety.DeriveRestore(&a)
		restores := 0
		if by := safety.DescribeArchive(a, nil).ContinuedBy; by != nil {
			restores = len(by.Restores)
		}
		if !a.GivenUpAt().Equal(c.want) || restores != c.restores {
			t.Errorf("%s: given up at %s with %d restores, want %s and %d", name, a.GivenUpAt(), restores, c.want, c.restores)
		}
	}
}
