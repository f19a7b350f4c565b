package executor

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/api/task"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// TestUnseenArchivesNeedConsent starts a cluster beside archives that the task cannot look at.
func TestUnseenArchivesNeedConsent(t *testing.T) {
	for name, c := range map[string]struct {
		change func(*simRestore)
		words  string
	}{
		"an archive with a record": {func(*simRestore) {}, ""},
		"a list that has failed":   {func(r *simRestore) { r.listErr = errors.New("timeout") }, "some archives were not read"},
		"an archive that is older than its namespace": {
			func(r *simRestore) { r.forbidden = map[string]string{"old": "it needs anyClaim"} }, "archive old of main-0 was not read (it needs anyClaim)",
		},
		"a VolumeSnapshot without a record": {
			func(r *simRestore) { r.archives[0].Snapshot, r.archives[0].RestoredClusterID = true, "" }, "a VolumeSnapshot is read only if",
		},
		"a VolumeSnapshot of another member's volume": {func(r *simRestore) {
			a := &r.archives[0]
			a.Snapshot, a.RestoredClusterID, a.Continued = true, "", &model.Continuation{Volumes: []string{r.Members[1].Claims[0].Volume}}
		}, ""},
	} {
		s := newStartSim(t)
		s.restore.archives = []model.Archive{{Name: "old", State: model.ArchiveKept, Cluster: task.Key(s.task), Member: "main-0", RestoredClusterID: "c1"}}
		c.change(s.restore)
		want := v1alpha1.TaskReasonNewerData
		if c.words == "" {
			want = v1alpha1.TaskReasonSucceeded
		}
		isEnded := s.passes(s.executor(), 200)
		st := s.task.Status
		saysNone := st.Restore.Statement.Loss == v1alpha1.LossNone
		if !isEnded || st.Reason != want || !strings.Contains(st.Message, c.words) || saysNone != (c.words == "") {
			t.Errorf("%s: got %s with loss %s: %s", name, st.Reason, st.Restore.Statement.Loss, st.Message)
		}
	}
}

// TestRestoreModelWithManyArchives hides the volumes with the latest writes behind those of six failed reinstallations.
func TestRestoreModelWithManyArchives(t *testing.T) {
	t.Parallel()
	api := newDisasterAPI(t)
	api.useOneClaim()
	for _, writes := range []int{0, 1} {
		told := &teller{past: newPast(api, "Retain", false)}
		told.write(2, 0, 1, 2)
		told.snapshot = told.current
		told.write(4, 0, 1, 2)
		kept := told.volumeOf(0)
		for range 6 {
			told.loseClaims(0, 1, 2)
			told.startEmpty(writes, 0, 1, 2)
		}
		told.loseClaims(0, 1, 2)
		told.scale(0)
		out, _ := told.restore(restoreCommand{from: fromFile}, true)
		isShown, isUnlisted := !told.hasWritesBeyond(out.listedSources(fromFile)...), strings.Contains(out.message, "and has not read")
		if out.refused != v1alpha1.TaskReasonNewerData || isShown != (writes == 0) || isUnlisted != (writes > 0) {
			t.Errorf("with %d writes to each reinstallation, and the data on %s: got %s: %s", writes, kept, out.refused, out.message)
		}
	}
}

// TestOldClusterCounts checks when a restore into a new cluster is only a copy.
func TestOldClusterCounts(t *testing.T) {
	began := newRestoreSim(t).clock.Add(-2 * time.Hour)
	key := model.Key{Namespace: "ns", Name: "old"}
	earlier := model.Archive{Name: "pv", State: model.ArchiveKept, Cluster: key, Created: began.Add(-time.Hour), Time: began.Add(-time.Second)}
	each := func(r *simRestore, change func(*model.Member)) {
		for i := range r.old.Members {
			change(&r.old.Members[i])
		}
	}
	const startedEmpty = "has started empty beside older data"
	for name, c := range map[string]struct {
		change   func(*simRestore)
		reason   string
		archives int
	}{
		"serving":                  {func(*simRestore) {}, "", 0},
		"serving, after a roll":    {func(r *simRestore) { r.archives[0].Created, r.archives[0].Time = began, began.Add(time.Second) }, "", 0},
		"deleted":                  {func(r *simRestore) { r.old.Members = nil }, "does not serve", 1},
		"without a quorum":         {func(r *simRestore) { each(r, func(m *model.Member) { m.Live.Value.Serves = false }) }, "does not serve", 1},
		"ready, but not reachable": {func(r *simRestore) { each(r, func(m *model.Member) { m.Live.Value = model.Live{NotAsked: true} }) }, "", 0},
		"reinstalled":              {func(r *simRestore) { r.archives[0] = earlier }, startedEmpty, 1},
		"reinstalled a day ago": {func(r *simRestore) {
			r.archives[0], r.s.clock = earlier, began.Add(model.EmptyStartWarnedFor)
			r.archives[0].ClusterID, r.archives[0].Revision = "c1", 5000
		}, "", 0},
		"erased": {func(r *simRestore) { r.archives[0].ClusterID, r.archives[0].Revision = "c1", 51 }, startedEmpty, 1},
		"split from an older member": {func(r *simRestore) {
			r.old.Members[0].Live.Value.Serves, r.old.Members[0].Claim.Value.Created = false, began.Add(-time.Hour)
		}, startedEmpty, 1},
		"restored, and then rolled": {func(r *simRestore) {
			r.archives[0] = earlier
			r.archives[0].Continued = &model.Continuation{ClusterIDs: []string{"c1"}}
		}, "", 0},
	} {
		s := newRestoreSim(t)
		r := s.restore
		r.old, r.oldClaims = model.Cluster{Key: key}, []string{"data-old-0"}
		for i := range 3 {
			r.old.Members = append(r.old.Members, model.Member{
				Live: known(model.Live{Serves: true}), PodState: known(model.Pod{Ready: "True"}), ClusterID: known("c1"), Revision: known(int64(50)),
				Claim: known(model.Claim{Volume: fmt.Sprint("old-", i), Phase: "Bound", Created: began}),
			})
		}
		r.archives = []model.Archive{{Name: "pv", State: model.ArchiveKept, Cluster: key, Created: began.Add(time.Second), Time: began.Add(time.Hour)}}
		c.change(r)
		e := &restoreEngine{pass: &pass{Executor: s.executor(), t: s.task, c: &model.Cluster{Key: task.Key(s.task)}}}
		e.view.Request.OldCluster, e.view.Members = "old", r.Members
		e.findArchives(t.Context())
		var got v1alpha1.RestoreOldCluster
		if old := s.task.Status.Restore.OldCluster; old != nil {
			got = *old
		}
		if n := len(s.task.Status.Restore.Archives); got.Reason != c.reason || n != c.archives || len(got.Claims) != c.archives {
			t.Errorf("%s: got %+v and %d archives, want the reason %q and %d", name, got, n, c.reason, c.archives)
		}
	}
}

// TestContinuingVolumes ends a task that has kept the volume "old" of main-0, while main-2 is down.
func TestContinuingVolumes(t *testing.T) {
	for name, c := range map[string]struct {
		mode      v1alpha1.ArchiveMode
		newVolume string
		isDown    bool
		want      string
	}{
		"a replaced volume":           {v1alpha1.ArchiveRetainVolume, "pv-0", false, "pv-0 pv-1"},
		"a volume that stays in use":  {v1alpha1.ArchiveRetainVolume, "", false, ""},
		"a VolumeSnapshot":            {v1alpha1.ArchiveVolumeSnapshot, "", false, "pv-0 pv-1"},
		"a snapshot at zero replicas": {v1alpha1.ArchiveVolumeSnapshot, "", true, "pv-0"},
	} {
		p := &pass{t: &v1alpha1.EtcdMemberTask{}, c: &model.Cluster{}}
		p.t.Status.Members = []v1alpha1.TaskMemberStatus{{
			Name: "main-0", Phase: v1alpha1.TaskMemberDone, Claims: []v1alpha1.TaskClaim{{OldVolume: "old", NewVolume: c.newVolume}},
		}}
		for i := range 3 {
			p.c.Members = append(p.c.Members, model.Member{
				Name: memberNamed(i), Live: known(model.Live{Serves: i < 2 && !c.isDown}), Claim: known(model.Claim{Volume: fmt.Sprint("pv-", i)}),
			})
		}
		if got := strings.Join(p.listContinuingVolumes(v1alpha1.TaskArchive{Member: "main-0", Location: "old", Mode: c.mode}), " "); got != c.want {
			t.Errorf("%s: got the volumes %q, want %q", name, got, c.want)
		}
	}
}

// TestConsentIsAskedOnce restores a reinstalled cluster with consent. Only the restored cluster's data needs no second consent for the archives of
// the first installation.
func TestConsentIsAskedOnce(t *testing.T) {
	api := newDisasterAPI(t)
	api.useOneClaim()
	told := &teller{past: newPast(api, "Retain", false), ends: map[string]int{}}
	first := told.volumeOf(0)
	told.tell(story{events: []string{"reinstall"}, outage: "a stopped survivor", way: wayGuide})
	if out, _ := told.restore(restoreCommand{from: fromAuto}, false); out.refused != "" || told.faults != nil {
		t.Errorf("a start of the restored cluster ends with %q: %s. The restore had the faults %q", out.refused, out.message, told.faults)
	}
	countGivenUp := func() int {
		return len(slices.DeleteFunc(api.readArchives(), func(a model.Archive) bool { return a.GivenUpAt().IsZero() }))
	}
	if n := countGivenUp(); n != 3 {
		t.Errorf("%d archives are given up, want the 3 of the first installation", n)
	}
	told.snapshot = told.volumes[first]
	told.snapshot.writes = told.snapshot.writes[:1]
	told.destroyAll()
	out, _ := told.restore(restoreCommand{from: fromFile}, false)
	if out.refused != v1alpha1.TaskReasonNewerData || !strings.Contains(out.message, "given up by the restore of") {
		t.Errorf("the restore of an early snapshot ends with %q: %s", out.refused, out.message)
	}
	if out, _ = told.restore(restoreCommand{"archive=" + first, true}, true); out.refused != "" {
		t.Fatalf("the restore of an archive that was given up ends with %q: %s", out.refused, out.message)
	}
	if slices.ContainsFunc(api.readArchives(), func(a model.Archive) bool { return a.Name == first && !a.GivenUpAt().IsZero() }) {
		t.Errorf("archive %s was restored, and is still given up", first)
	}
}

// An earlier release has asked for the confirmation, and has recorded neither the consent nor the facts that prove the backup to be older.
func TestEarlierSurveyIsRepeated(t *testing.T) {
	s := newRestoreSim(t)
	s.task.Spec.Finish = nil
	s.passes(s.executor(), 30)
	r := s.task.Status.Restore
	if r.Consent == nil {
		t.Fatalf("the task has not asked: %s", s.task.Status.Message)
	}
	r.Consent, r.Data[2].Terms = nil, nil
	if s.passes(s.executor(), 30); s.task.Status.Reason != v1alpha1.TaskReasonFinishNotConfirmed {
		t.Fatalf("got %s: %s", s.task.Status.Reason, s.task.Status.Message)
	}
	if s.task.Spec.Finish = new(true); !s.passes(s.executor(), 200) || s.task.Status.Phase != v1alpha1.TaskSucceeded {
		t.Errorf("got %s: %s", s.task.Status.Reason, s.task.Status.Message)
	}
}
