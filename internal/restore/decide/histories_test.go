package decide

import (
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore/choice"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore/loss"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore/restorecheck"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore/statement"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety/history"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// withArchive returns a surveyed cluster whose survivor has revision 200, beside one archive.
func withArchive(archived v1alpha1.RestoreData) *world {
	w := oneSurvivor()
	w.Confirmed, w.Archives = false, []v1alpha1.RestoreArchive{{Name: "pv", Data: archived}}
	for _, m := range w.Members {
		w.Data = append(w.Data, w.on[m.Name])
	}
	w.Data[2] = ofOrigin(w.Data[2], "first")
	return w
}

// describeRows returns the arguments of each command. A recommended row has a star.
func describeRows(rows []v1alpha1.RestoreChoice) string {
	var all []string
	for _, row := range rows {
		text := strings.TrimPrefix(row.Command, "kubectl etcdmember restore ")
		if restore.IsTrue(row.Recommended) {
			text = "*" + text
		}
		all = append(all, text)
	}
	return strings.Join(all, "; ")
}

func TestChoices(t *testing.T) {
	const archive, survivor, flag = "main --from archive=pv", "main", " --allow-data-loss"
	ahead, behind := sound("main-1", 7, 1000), sound("main-1", 7, 50)
	unread := func(revision int64) v1alpha1.RestoreData {
		return v1alpha1.RestoreData{Member: "main-1", State: v1alpha1.RestoreDataUnknown, Revision: revision}
	}
	laterUsers := ofOrigin(at("main-1", 7, 104, 200), "first")
	rejoin := func(w *world) { w.Archives[0].NewMemberID, w.Data[2].KnownIDs = "f1", []v1alpha1.EtcdID{"f1"} }
	for name, c := range map[string]struct {
		archived  v1alpha1.RestoreData
		change    func(*world)
		isRefused bool
		writes    int64
		rows      string
	}{
		"newer":                      {archived: ofOrigin(ahead, "first"), isRefused: true, writes: 1800, rows: "*" + archive + "; " + survivor + flag},
		"older":                      {archived: ofOrigin(behind, "first")},
		"equal, with a longer log":   {archived: laterUsers, isRefused: true, rows: "*" + archive + "; " + survivor + flag},
		"ahead, of unknown history":  {archived: ahead, isRefused: true, rows: archive + flag + "; " + survivor + flag},
		"ahead, of another history":  {archived: ofOrigin(ahead, "other"), isRefused: true, rows: survivor + flag + "; " + archive + flag},
		"behind, unranked":           {archived: behind, isRefused: true, rows: survivor + flag + "; " + archive + flag},
		"behind, of another history": {archived: ofOrigin(behind, "other"), isRefused: true, rows: survivor + flag + "; " + archive + flag},
		"a list that has failed": {
			archived: ofOrigin(behind, "first"), change: func(w *world) { w.ArchivesUnlisted = "timeout" }, isRefused: true,
		},
		"unread, recorded ahead":               {archived: unread(300), isRefused: true, rows: survivor + flag + "; " + archive},
		"unread, recorded behind":              {archived: unread(100), isRefused: true, rows: survivor + flag + "; " + archive},
		"unread, without a record":             {archived: unread(0), isRefused: true, rows: survivor + flag + "; " + archive},
		"the source descends from the archive": {archived: ofOrigin(behind, "other"), change: rejoin},
		"the replaced member was ahead": {
			archived: ofOrigin(ahead, "first"), change: rejoin, isRefused: true, writes: 1800, rows: "*" + archive + "; " + survivor + flag,
		},
		"naming a member is no consent": {archived: ahead, isRefused: true, change: func(w *world) {
			w.Request.Member, w.Request.Image, w.Request.Fenced = "main-2", "mirror/etcd", []string{"main-0"}
		}, rows: archive + " --image mirror/etcd --fenced main-0" + flag + "; main --from member=main-2 --image mirror/etcd --fenced main-0" + flag},
		"PVCs of an earlier template": {
			archived: ofOrigin(behind, "first"), change: func(w *world) { w.EarlierClaims = []string{"old-main-0"} }, isRefused: true,
		},
		"no member has data": {archived: ahead, change: func(w *world) {
			w.Data[2], w.Request.Source, w.Members[0].Maker.Made.From.Revision = bad("main-2", v1alpha1.RestoreDataLost), v1alpha1.RestoreFromFile, 1
		}, isRefused: true, rows: archive + "; main --from SNAPSHOT" + flag},
	} {
		w := withArchive(c.archived)
		if c.change != nil {
			c.change(w)
		}
		chosen := choice.Choose(&w.View)
		isRefused, writes, rows := len(chosen.Unaccepted()) > 0, loss.CountLostWrites(chosen.LeftOut), describeRows(chosen.ListIfAnyIsLeftOut())
		if isRefused != c.isRefused || writes != c.writes || rows != c.rows {
			t.Errorf("%s: got refusal %t, %d lost writes and the rows %q, want %t, %d and %q", name, isRefused, writes, rows, c.isRefused, c.writes, c.rows)
		}
	}
}

// An archive of another history is ahead.
func TestWhenAnArchiveNeedsConsent(t *testing.T) {
	lose := func(w *world) {
		w.Data[2], w.Request.Source, w.Members[0].Maker.Made.From.Revision = bad("main-2", v1alpha1.RestoreDataLost), v1alpha1.RestoreFromFile, 20
	}
	replaceOld := func(w *world) {
		lose(w)
		w.Request.NewCluster, w.Request.OldCluster, w.OldCluster = new(true), "old", &v1alpha1.RestoreOldCluster{Reason: "does not serve"}
	}
	for name, c := range map[string]struct {
		change func(*world)
		want   bool
	}{
		"before the confirmation":     {func(*world) {}, true},
		"created with a confirmation": {func(w *world) { w.Confirmed = true }, true},
		"after the confirmation":      {func(w *world) { w.Asked, w.Confirmed = true, true }, true},
		"after a recorded proof": {func(w *world) {
			w.Consent = &v1alpha1.RestoreConsent{Source: "pv/main-2", Proven: []string{"pv/pv"}}
		}, false},
		"a start with the own data":   {func(w *world) { w.Data[1] = ofOrigin(sound("main-1", 7, 100), "first") }, true},
		"a snapshot over empty PVCs":  {lose, true},
		"a new cluster":               {func(w *world) { lose(w); w.Request.NewCluster = new(true) }, false},
		"a new cluster that had data": {func(w *world) { lose(w); w.Request.NewCluster, w.Identified = new(true), true }, true},
		"a snapshot that is not read": {func(w *world) { w.Request.Source = v1alpha1.RestoreFromFile }, false},
		"a running member of unknown revision": {func(w *world) {
			w.Data[2] = v1alpha1.RestoreData{Member: "main-2", State: v1alpha1.RestoreDataInUse}
		}, true},
		"unread, beside complete data": {func(w *world) {
			w.Archives[0].Data = bad("main-1", v1alpha1.RestoreDataUnknown)
			w.Data[2].Voters, w.Data[2].WrittenAt = w.Data[2].Voters[2:], restore.OptionalTime(w.Now)
			w.Data[2].State, w.Data[2].Recovery = v1alpha1.RestoreDataCorrupt, v1alpha1.RecoveryWhole
		}, true},
		"a new cluster beside its old cluster's archive": {func(w *world) { replaceOld(w); w.Archives[0].Cluster = "old" }, true},
		"a new cluster beside its own archive":           {func(w *world) { replaceOld(w); w.Archives[0].Cluster = "main" }, false},
		"a new cluster beside its old cluster's PVCs":    {func(w *world) { replaceOld(w); w.OldCluster.Claims = []string{"data-old-0"} }, true},
		"a new cluster without a list of archives":       {func(w *world) { replaceOld(w); w.ArchivesUnlisted = "timeout" }, true},
		"a copy without a list of archives":              {func(w *world) { replaceOld(w); w.ArchivesUnlisted, w.OldCluster = "timeout", nil }, false},
	} {
		w := withArchive(ofOrigin(sound("main-1", 7, 1000), "other"))
		c.change(w)
		if got := choice.Choose(&w.View).Unaccepted(); (len(got) > 0) != c.want {
			t.Errorf("%s: got the omissions %+v", name, got)
		}
	}
}

// Two members have lost their PVCs, started empty, and elected the lagging member. Their retained volume has every write.
func TestEmptyMembersFollowLaggingMember(t *testing.T) {
	follower := func(member, origin string) v1alpha1.RestoreData {
		d := ofOrigin(at(member, 4, 60, 41), origin)
		d.Hashes, d.Terms = []v1alpha1.RestoreHash{{Revision: 41, Hash: "a"}}, []v1alpha1.RestoreTerm{{Term: 4, First: 50, Last: 60}}
		return d
	}
	w := withArchive(ofOrigin(at("main-0", 2, 70, 61), "first"))
	w.Data = []v1alpha1.RestoreData{follower("main-0", "again"), follower("main-1", "again"), follower("main-2", "first")}
	w.Archives[0].Data.Terms = []v1alpha1.RestoreTerm{{Term: 2, First: 4, Last: 70}}
	for i, age := range []time.Duration{-time.Minute, -time.Minute, time.Hour} {
		w.Members[i].Claims[0].Created = w.Archives[0].Data.WrittenAt.Add(-age)
	}
	rows := choice.Choose(&w.View).List()
	const want = "main --from archive=pv --allow-data-loss; main --from member=main-2 --allow-data-loss; main --from member=main-0 --allow-data-loss"
	if got := describeRows(rows); got != want || strings.Contains(rows[0].LeavesOut, "at least") {
		t.Errorf("got the rows %q, of which the first leaves out %s. Want %q, and no count", got, rows[0].LeavesOut, want)
	}
}

func TestNoChoicesBeforeArchivesAreRead(t *testing.T) {
	w := withArchive(bad("main-1", v1alpha1.RestoreDataUnknown))
	w.Archives[0].Pending, w.Members[0].Pod.Lost, w.Published = new(true), true, 5000
	if rows := choice.Choose(&w.View).List(); rows != nil {
		t.Errorf("got the choices %+v", rows)
	}
	if d := Next(&w.View); d.Reason != v1alpha1.TaskReasonNotFenced || strings.Contains(d.Message, "--allow-data-loss") {
		t.Errorf("got %s: %s", d.Reason, d.Message)
	}
}

// The user returns to the data from before a restore. The restored cluster has taken 40 writes, besides the 6 writes of its verification.
func TestReturnBeforeRestoreLosesWrites(t *testing.T) {
	const first = restore.Bump + 200
	w := withArchive(sound("main-2", 7, 100))
	w.Data[2].ClusterID, w.Data[2].Revision = "c2", first+46
	w.Data[2].Checkpoints = history.FormatCheckpoints(history.CheckpointRevisions(first, first+46), func(int64) uint32 { return 1 })
	w.Request.Source, w.Request.ArchiveName = v1alpha1.RestoreFromArchive, "pv"
	if s := statement.Build(&w.View); s.Loss != v1alpha1.LossAtLeast || s.LostWrites != 40 {
		t.Errorf("got the statement %+v, want at least 40 lost writes", s)
	}
}

// An empty member has elected a lagging member, while the member with the latest writes had a damaged database.
func TestDamagedMemberWasBypassed(t *testing.T) {
	w := oneSurvivor()
	w.Confirmed, w.Set.Replicas, w.Data = false, 0, nil
	for _, name := range []string{"main-0", "main-1"} {
		d := at(name, 4, 35, 21)
		d.Terms = []v1alpha1.RestoreTerm{{Term: 2, First: 4, Last: 30}, {Term: 4, First: 31, Last: 35}}
		w.Data = append(w.Data, d)
	}
	damaged := at("main-2", 2, 50, 1)
	damaged.State, damaged.Recovery, damaged.Unapplied = v1alpha1.RestoreDataCorrupt, v1alpha1.RecoveryWhole, 40
	damaged.WrittenAt, damaged.Terms = restore.OptionalTime(w.Now), []v1alpha1.RestoreTerm{{Term: 2, First: 50, Last: 50}}
	w.Data = append(w.Data, damaged)
	chosen := choice.Choose(&w.View)
	if rows := describeRows(chosen.List()); len(chosen.Unaccepted()) == 0 || !strings.HasPrefix(rows, "main --from member=main-2") {
		t.Errorf("got the omissions %+v and the rows %q, want a refusal that lists main-2 first", chosen.Unaccepted(), rows)
	}
	// The pods may still be stopping.
	for i := range w.Data[:2] {
		d := &w.Data[i]
		d.State, d.DataPath, d.Entries = v1alpha1.RestoreDataInUse, "data", "5:2:cc 30:2:aa 35:4:dd"
	}
	w.Request.Member, w.Data[2].Entries = "main-2", "5:2:cc 30:2:bb 50:2:ee"
	if rows := describeRows(choice.Choose(&w.View).List()); !strings.HasPrefix(rows, "main --from member=main-2 --allow-data-loss; ") {
		t.Errorf("beside running members, got the rows %q, want main-2 first", rows)
	}
}

// Two members have started empty beside a restored member, whose writes cannot be counted. That row must not seem to lose less.
func TestUncountedLossIsMarked(t *testing.T) {
	w := oneSurvivor()
	restored := ofOrigin(at("main-2", 2, 30, restore.Bump+22), "first")
	restored.ClusterID = "c2"
	w.Confirmed, w.Data = false, []v1alpha1.RestoreData{ofOrigin(at("main-0", 2, 9, 2), "again"), ofOrigin(at("main-1", 2, 9, 2), "again"), restored}
	var got []string
	for _, row := range choice.Choose(&w.View).List() {
		got = append(got, row.LeavesOut)
	}
	slices.Sort(got)
	want := []string{"the separate cluster of main-0 (at least 1 write)", "the separate cluster of main-2 (an unknown number of writes)"}
	if !slices.Equal(got, want) {
		t.Errorf("the rows leave out %q, want %q", got, want)
	}
}

// The serving members have reached the index of a damaged member, but not its revision.
func TestDamagedMemberMayBeAheadOfQuorum(t *testing.T) {
	for entries, isKept := range map[string]bool{
		"5:2:cc 18:2:aa 20:3:dd": false, // a later election
		"5:2:cc 15:3:ee 20:3:dd": true,  // a lagging leader
		"5:2:cc 18:2:bb 20:3:dd": true,  // two leaders in one term
	} {
		w := oneSurvivor()
		w.Request.Member, w.Data = "main-2", nil
		for _, name := range []string{"main-0", "main-1"} {
			d := at(name, 3, 20, 6)
			d.Entries, d.Served, w.Live[name] = entries, new(true), restore.Live{Answers: true, Serves: true}
			if strings.Contains(entries, " 15:3:") {
				since(15)(&d)
			}
			w.Data = append(w.Data, d)
		}
		damaged := at("main-2", 2, 18, 1, since(5))
		damaged.State, damaged.Recovery, damaged.Unapplied, damaged.Entries = v1alpha1.RestoreDataCorrupt, v1alpha1.RecoveryWhole, 10, "5:2:cc 18:2:aa"
		w.Data = append(w.Data, damaged)
		if d := restorecheck.BeforeSurvey.Check(&w.View); strings.Contains(d.Message, "do not replace that member") != isKept {
			t.Errorf("with the entries %s: got %q. Want the advice to keep main-2: %t", entries, d.Message, isKept)
		}
	}
}

// A user who has stopped a cluster that had started empty looks for the earlier data, and may run the first command.
func TestEmptyStartIsListedLast(t *testing.T) {
	w := withArchive(ofOrigin(sound("main-1", 7, 50), "earlier"))
	w.Data[1] = ofOrigin(sound("main-1", 7, 100), "first")
	w.Archives[0].Data.WrittenAt = restore.OptionalTime(w.Now.Add(-time.Hour))
	w.Data[1].BeganAt, w.Data[2].BeganAt = restore.OptionalTime(w.Now), restore.OptionalTime(w.Now)
	if got, want := describeRows(choice.Choose(&w.View).List()), "main --from archive=pv --allow-data-loss; main --allow-data-loss"; got != want {
		t.Errorf("got the rows %q, want %q", got, want)
	}
}
