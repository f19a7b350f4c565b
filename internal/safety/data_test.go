package safety

import (
	"strings"
	"testing"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
	"github.com/etcdmember/kubectl-etcdmember/test/seeds"
)

// TestPruneArchive asks for volume a, which was copied to b, and that to c.
func TestPruneArchive(t *testing.T) {
	type facts struct {
		a, b model.Archive
		h    Heir
	}
	const restored, broken = 1_000_000_094, "not known to be in use"
	now := time.Now()
	restore := func(f *facts) { f.h.ClusterID, f.h.Revision = "c2", restored }
	leaveOut := func(a *model.Archive) { a.Successor, a.NoSuccessor = "", v1alpha1.ArchiveLeftOut }
	for name, c := range map[string]struct {
		change func(*facts)
		want   string
	}{
		"the chain ends in use":       {func(*facts) {}, ""},
		"a hibernated copy in it":     {func(f *facts) { f.b.ClusterID, f.b.Revision = "", 0 }, ""},
		"and too few revisions since": {func(f *facts) { f.b.ClusterID, f.b.Revision, f.h.Revision = "", 0, 69 }, "lower revision"},
		"restored from the successor": {func(f *facts) { restore(f); f.b.RestoredClusterID, f.b.RestoredRevision = "c2", restored }, ""},
		"left out by a restore":       {func(f *facts) { restore(f); leaveOut(&f.a) }, "writes that were not restored"},
		"and the namespace is gone":   {func(f *facts) { leaveOut(&f.a); f.h = Heir{Gone: true} }, "writes that were not restored"},
		"its successor was left out":  {func(f *facts) { restore(f); leaveOut(&f.b) }, broken},
		"found empty by a restore":    {func(f *facts) { restore(f); f.a = model.Archive{NoSuccessor: v1alpha1.ArchiveEmpty} }, ""},
		"its successor was emptied":   {func(f *facts) { restore(f); f.b = model.Archive{NoSuccessor: v1alpha1.ArchiveEmpty} }, broken},
		"not verified":                {func(f *facts) { f.a.Task, f.a.NoSuccessor = "roll", v1alpha1.ArchiveNotVerified }, "no task has verified"},
		"interrupted":                 {func(f *facts) { f.a.NoSuccessor, f.h = v1alpha1.ArchiveInterrupted, Heir{Gone: true} }, "task ended"},
		"started again, and overtook": {func(f *facts) { f.h.Volumes, f.h.Revision = []string{"empty"}, 500 }, broken},
		"another volume of that name": {func(f *facts) { f.b.SuccessorGone = true }, broken},
		"emptied between the copies":  {func(f *facts) { f.b.Revision = 69 }, broken},
		"replaced between the copies": {func(f *facts) { f.b.ClusterID, f.h.ClusterID = "c2", "c2" }, broken},
		"a circle":                    {func(f *facts) { f.b.Successor = "b" }, broken},
		"emptied in place":            {func(f *facts) { f.h.Revision = 93 }, "lower revision"},
		"and overtook":                {func(f *facts) { f.h.LostWrites = now.Add(time.Hour) }, "was replaced after"},
		"writes were lost before":     {func(f *facts) { f.h.LostWrites = now.Add(-time.Hour) }, ""},
		"the cluster's ID is unknown": {func(f *facts) { f.h.ClusterID = "" }, "with --live"},
		"earlier release":             {func(f *facts) { f.a.Successor = "" }, ""},
		"earlier release, restored":   {func(f *facts) { f.a.Successor = ""; restore(f) }, "another ID"},
		"earlier release, no ID":      {func(f *facts) { f.a.Successor, f.a.ClusterID = "", "" }, "not recorded"},
		"earlier release, replaced":   {func(f *facts) { f.a.Successor, f.a.Revision = "", 0 }, "not recorded"},
	} {
		f := facts{
			model.Archive{ClusterID: "c1", Revision: 70, Successor: "b", Time: now}, model.Archive{ClusterID: "c1", Revision: 94, Successor: "c"},
			Heir{Volumes: []string{"c"}, ClusterID: "c1", Revision: 94},
		}
		c.change(&f)
		got := PruneArchive(f.a, map[string]model.Archive{"a": f.a, "b": f.b}, f.h)
		if (got == nil) != (c.want == "") || (got != nil && !strings.Contains(got.Message, c.want)) {
			t.Errorf("%s: %+v, want %q", name, got, c.want)
		}
	}
}

// TestFilledOf: a record is read as it was written, but not for another volume, and not if it is cut off.
func TestFilledOf(t *testing.T) {
	random := seeds.Rand(t)
	for range 100 {
		want := Filled{Volume: string(rune(random.IntN(0x800))), Task: "roll", Since: time.Unix(random.Int64N(1<<32), 0).UTC()}
		read := func(text, volume string) Filled {
			f, _ := FilledOf(map[string]string{v1alpha1.AnnotationFilled: text}, volume)
			return f
		}
		text := want.String()
		if read(text, want.Volume) != want || read(text, "other").Task != "" || read(text[:random.IntN(len(text))], want.Volume).Task != "" {
			t.Fatal(text)
		}
	}
}
