package safety_test

import (
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

func TestOwnArchives(t *testing.T) {
	key := model.Key{Namespace: "ns", Name: "main"}
	for name, test := range map[string]struct {
		change func(*model.Archive)
		want   int
	}{
		"retained":              {func(*model.Archive) {}, 1},
		"of a replaced member":  {func(a *model.Archive) { a.Replaced = true }, 1},
		"left out by a restore": {func(a *model.Archive) { a.NoSuccessor = v1alpha1.ArchiveLeftOut }, 1},
		"used by another PVC":   {func(a *model.Archive) { a.State = model.ArchiveInUse }, 1},
		"used by a member":      {func(a *model.Archive) { a.Name, a.State = "current", model.ArchiveInUse }, 0},
		"a member's storage":    {func(a *model.Archive) { a.SharedWith = "current" }, 0},
		"found empty":           {func(a *model.Archive) { a.NoSuccessor = v1alpha1.ArchiveEmpty }, 0},
		"a work volume":         {func(a *model.Archive) { a.Claim = "data-main-0-restore-37173e16" }, 0},
		"other cluster":         {func(a *model.Archive) { a.Cluster.Name = "events" }, 0},
		"other namespace":       {func(a *model.Archive) { a.Cluster.Namespace = "other" }, 0},
	} {
		a := model.Archive{Name: "old", State: model.ArchiveKept, Cluster: key, Member: "main-0"}
		test.change(&a)
		if got := safety.OwnArchives(key, []model.Archive{a}, []string{"current"}); len(got) != test.want {
			t.Errorf("%s: got %d archives, want %d", name, len(got), test.want)
		}
	}
}

// A confirmation can say that a copy of the source exists only if the task has read that copy.
func TestSpareCopyIsRead(t *testing.T) {
	copied := time.Date(2027, 1, 5, 6, 0, 0, 0, time.UTC)
	own := []model.Archive{
		{Name: "of-source", Successor: "source", Time: copied},
		{Name: "of-other", Successor: "other", Time: copied},
	}
	for name, test := range map[string]struct {
		isAtRisk bool
		written  time.Duration
		want     int
	}{
		"stopped before the copy": {true, -time.Minute, 1},
		"written after the copy":  {true, time.Minute, 0},
		"without a start script":  {false, -time.Minute, 0},
	} {
		source := surveyed("source", "c1", 19)
		source.WrittenAt = &metav1.Time{Time: copied.Add(test.written)}
		volumes := map[string]*v1alpha1.RestoreData{"source": source, "other": surveyed("other", "c1", 19)}
		got := safety.ArchivesToRead(own, safety.Survey{Volumes: volumes, Source: source, IsSourceAtRisk: test.isAtRisk})
		if len(got) != test.want || (len(got) == 1 && got[0].Name != "of-source") {
			t.Errorf("%s: got %v, want %d archives of the source", name, got, test.want)
		}
	}
}

// surveyed returns intact data whose WAL has lost its beginning.
func surveyed(volume string, clusterID v1alpha1.EtcdID, revision int64) *v1alpha1.RestoreData {
	return &v1alpha1.RestoreData{
		State: v1alpha1.RestoreDataSound, Volume: volume, ClusterID: clusterID, Revision: revision,
		Term: 2, Index: 70, LogStart: 40, Entries: "70:2:a", Terms: []v1alpha1.RestoreTerm{{Term: 2, First: 40, Last: 70}},
	}
}

// A roll has moved a member from volume "rolled" to volume "replaced". The member has then rejoined as f1.
func TestArchivesToRead(t *testing.T) {
	type volumes = map[string]*v1alpha1.RestoreData
	own := []model.Archive{
		{Name: "replaced", ClusterID: "c1", Revision: 50, NewMemberID: "f1", Successor: "current"},
		{Name: "rolled", ClusterID: "c1", Revision: 20, Successor: "replaced"},
	}
	data := func(state v1alpha1.RestoreDataState, clusterID v1alpha1.EtcdID, revision int64, ids ...v1alpha1.EtcdID) *v1alpha1.RestoreData {
		d := surveyed("", clusterID, revision)
		d.State, d.KnownIDs = state, ids
		return d
	}
	const intact, damaged = v1alpha1.RestoreDataSound, v1alpha1.RestoreDataCorrupt
	for name, test := range map[string]struct {
		survey safety.Survey
		want   string
	}{
		"the successor is not read yet":   {safety.Survey{Volumes: volumes{"current": nil}}, ""},
		"the successor is intact":         {safety.Survey{Volumes: volumes{"current": data(intact, "c1", 60)}}, ""},
		"the successor is gone":           {safety.Survey{}, "replaced"},
		"the successor is damaged":        {safety.Survey{Volumes: volumes{"current": data(damaged, "c1", 60)}}, "replaced"},
		"the successor has started again": {safety.Survey{Volumes: volumes{"current": data(intact, "c1", 5)}}, "replaced"},
		"the successor has another ID":    {safety.Survey{Volumes: volumes{"current": data(intact, "c2", 60)}}, "replaced"},
		"the later archive is intact":     {safety.Survey{Volumes: volumes{"replaced": data(intact, "c1", 55)}}, ""},
		"the later archive is damaged":    {safety.Survey{Volumes: volumes{"replaced": data(damaged, "c1", 55)}}, "rolled"},
		"the source is not read yet":      {safety.Survey{AwaitsSource: true}, ""},
		"the source has the new ID":       {safety.Survey{Source: data(intact, "c1", 60, "f1")}, ""},
		"the source lacks the new ID":     {safety.Survey{Source: data(intact, "c1", 60, "a1")}, "replaced"},
		"the source is damaged":           {safety.Survey{Source: data(damaged, "c1", 60, "f1")}, "replaced"},
	} {
		for volume, d := range test.survey.Volumes {
			if d != nil {
				d.Volume = volume
			}
		}
		var names []string
		for _, a := range safety.ArchivesToRead(own, test.survey) {
			names = append(names, a.Name)
		}
		if got := strings.Join(names, " "); got != test.want {
			t.Errorf("%s: got the archives %q, want %q", name, got, test.want)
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

// After a finished restore, the cluster has continued without the archive. After an unfinished restore, the archive may have the only copy.
func TestIsFinalArchive(t *testing.T) {
	old := model.Archive{Name: "old", Member: "main-0", ClusterID: "c1", NoSuccessor: v1alpha1.ArchiveNotVerified, Time: time.Unix(1000, 0)}
	for unfinished, want := range map[string]bool{"": false, "restore": true} {
		c := &model.Cluster{Members: []model.Member{{Name: "main-0"}}}
		c.Members[0].Claim.Value, c.Set.Value.UnfinishedRestore = model.Claim{RestoredBy: "restore", Created: time.Unix(2000, 0)}, unfinished
		if got := safety.IsFinalArchive(c, []model.Archive{old}, old); got != want {
			t.Errorf("with the unfinished restore %q: got %t, want %t", unfinished, got, want)
		}
	}
}
