package safety_test

import (
	"testing"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

func TestArchiveCandidates(t *testing.T) {
	at, key := time.Unix(1000, 0), model.Key{Namespace: "ns", Name: "main"}
	for name, test := range map[string]struct {
		change func(*model.Archive, *model.Member)
		want   int
	}{
		"retained":            {func(*model.Archive, *model.Member) {}, 1},
		"lost successor":      {func(a *model.Archive, _ *model.Member) { a.Successor = "lost" }, 1},
		"readable successor":  {func(a *model.Archive, _ *model.Member) { a.Successor = "current" }, 0},
		"in use":              {func(a *model.Archive, _ *model.Member) { a.State = model.ArchiveInUse }, 0},
		"other cluster":       {func(a *model.Archive, _ *model.Member) { a.Cluster.Name = "events" }, 0},
		"other namespace":     {func(a *model.Archive, _ *model.Member) { a.Cluster.Namespace = "other" }, 0},
		"replaced member":     {func(a *model.Archive, _ *model.Member) { a.MemberID = "former" }, 0},
		"replaced, then lost": {func(a *model.Archive, m *model.Member) { a.Replaced, *m = true, model.Member{Name: m.Name} }, 0},
		"left out":            {func(a *model.Archive, _ *model.Member) { a.NoSuccessor = v1alpha1.ArchiveLeftOut }, 0},
		"after a restore":     {func(_ *model.Archive, m *model.Member) { m.Claim.Value.RestoredBy = "restore" }, 1},
		"before a restore": {func(_ *model.Archive, m *model.Member) {
			m.Claim.Value.RestoredBy, m.Claim.Value.Created = "restore", at.Add(time.Hour)
		}, 0},
	} {
		a := model.Archive{Name: "old", State: model.ArchiveKept, Cluster: key, Member: "main-0", Task: "archive", Time: at}
		m := model.Member{Name: "main-0", ID: model.Known("id", model.SourceLive, at), Claim: model.Known(model.Claim{Phase: "Bound", Volume: "current"}, model.SourceLive, at)}
		test.change(&a, &m)
		c := &model.Cluster{Key: key, Members: []model.Member{m}}
		if got := safety.ArchiveCandidates(c, []model.Archive{a}, func(*model.Member) bool { return true }); len(got) != test.want {
			t.Errorf("%s: got %d candidates, want %d", name, len(got), test.want)
		}
	}
}

func TestNewestArchive(t *testing.T) {
	kept := func(name, claim, task string, revision, hour int64) model.Archive {
		return model.Archive{Name: name, Claim: claim, Task: task, ClusterID: "c1", Revision: revision, Time: time.Unix(3600*hour, 0)}
	}
	for name, test := range map[string]struct {
		candidates []model.Archive
		want       string
	}{
		"one task":                   {[]model.Archive{kept("a", "data-0", "x", 70, 2), kept("b", "data-1", "x", 90, 1)}, "b"},
		"two tasks":                  {[]model.Archive{kept("a", "data-0", "x", 70, 2), kept("b", "data-1", "y", 90, 1)}, ""},
		"retained together":          {[]model.Archive{kept("a", "data-0", "", 0, 1), kept("b", "data-1", "", 0, 1)}, "a"},
		"retained at two times":      {[]model.Archive{kept("a", "data-0", "", 0, 2), kept("b", "data-1", "", 0, 1)}, ""},
		"reinstalled within seconds": {[]model.Archive{kept("a", "data-0", "", 0, 1), kept("b", "data-0", "", 0, 1)}, ""},
		"none":                       {nil, ""},
	} {
		if got, ok := safety.NewestArchive(test.candidates); got.Name != test.want || ok != (test.want != "") {
			t.Errorf("%s: got %q and %t, want %q", name, got.Name, ok, test.want)
		}
	}
}

func TestIsWorkVolume(t *testing.T) {
	const volume = "pvc-0a1b2c3d-0000-4000-8000-123456789012"
	for claim, want := range map[string]bool{
		"data-main-0-restore-37173e16": true, "wal-main-12-copy-0000beef": true,
		"data-main-0": false, "data-my-restore-0": false, volume + "-restore-37173e16": false, "": false,
	} {
		if got := safety.IsWorkVolume(model.Archive{Name: volume, Claim: claim}); got != want {
			t.Errorf("PVC %q: got %t, want %t", claim, got, want)
		}
	}
}

// A start script has erased the restored data, so the volume from before the restore has the only copy.
func TestArchiveOfUnfinishedRestore(t *testing.T) {
	for unfinished, want := range map[string]int{"": 0, "restore": 1} {
		c := &model.Cluster{Members: []model.Member{{Name: "main-0"}}}
		c.Members[0].Claim.Value.RestoredBy, c.Set.Value.UnfinishedRestore = "restore", unfinished
		old := model.Archive{Name: "old", Member: "main-0", Task: "restore", State: model.ArchiveKept}
		if got := safety.ArchiveCandidates(c, []model.Archive{old}, func(*model.Member) bool { return false }); len(got) != want {
			t.Errorf("with the unfinished restore %q, got the candidates %v", unfinished, got)
		}
	}
}
