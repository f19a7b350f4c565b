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

// TestArchiveOfUnknownRevisionComesFirst checks that a known revision does not outrank a volume that was released later.
func TestArchiveOfUnknownRevisionComesFirst(t *testing.T) {
	c := &model.Cluster{Key: model.Key{Namespace: "ns", Name: "main"}}
	var all []model.Archive
	for i, revision := range []int64{0, 90, 70, 0} {
		all = append(all, model.Archive{Name: string(rune('a' + i)), State: model.ArchiveKept, Cluster: c.Key, Revision: revision, Time: time.Unix(int64(i), 0)})
	}
	order := ""
	for _, a := range safety.ArchiveCandidates(c, all, nil) {
		order += a.Name
	}
	if order != "dbca" {
		t.Errorf("got the order %s, want dbca", order)
	}
}
