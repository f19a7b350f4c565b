package decide

import (
	"cmp"
	"slices"
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore/datasource"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore/newcluster"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/decision"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety/history"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

type change = func(*v1alpha1.RestoreData)

// at is the data of a voter as a pod has read it. The member IDs are 0, 1 and 2.
func at(member string, term, index, revision int64, changes ...change) v1alpha1.RestoreData {
	d := sound(member, term, index)
	d.Revision, d.MemberID, d.WrittenAt = revision, v1alpha1.EtcdID(strings.TrimPrefix(member, "main-")), &metav1.Time{Time: time.Unix(1e9, 0)}
	for i := range d.Voters {
		d.Voters[i].ID = v1alpha1.EtcdID(strings.TrimPrefix(d.Voters[i].Name, "main-"))
	}
	for _, c := range changes {
		c(&d)
	}
	return d
}

func born(origin string) change       { return func(d *v1alpha1.RestoreData) { d.Origin = origin } }
func otherID(d *v1alpha1.RestoreData) { d.ClusterID = "c2" }
func running(d *v1alpha1.RestoreData) { d.State, d.WrittenAt = v1alpha1.RestoreDataInUse, nil }
func serving(d *v1alpha1.RestoreData) { running(d); d.Served = new(true) }
func learner(d *v1alpha1.RestoreData) { d.Learner = new(true) }
func alarmed(d *v1alpha1.RestoreData) {
	d.State, d.Alarmed, d.Message = v1alpha1.RestoreDataCorrupt, new(true), "alarm CORRUPT is raised"
}

func hashed(hash string) change {
	return func(d *v1alpha1.RestoreData) {
		d.Hashes = []v1alpha1.RestoreHash{{Revision: 128, Hash: "0"}, {Revision: 192, Hash: hash}, {Revision: d.Revision, Hash: hash}}
	}
}

// since says at which entry the member's last term has begun.
func since(first int64) change {
	return func(d *v1alpha1.RestoreData) {
		d.Terms = []v1alpha1.RestoreTerm{{Term: d.Term, First: first, Last: d.Index}}
	}
}

func lost(member string) v1alpha1.RestoreData { return bad(member, v1alpha1.RestoreDataLost) }

func TestHistories(t *testing.T) {
	type data = []v1alpha1.RestoreData
	alone := func(d *v1alpha1.RestoreData) { d.Voters = d.Voters[2:] }
	for name, c := range map[string]struct {
		data data
		want string
	}{
		"one lags":                   {data{at("main-0", 2, 9, 1), at("main-1", 3, 204, 196), at("main-2", 3, 200, 192)}, "main-1 main-2 main-0"},
		"a deposed leader's tail":    {data{at("main-0", 2, 300, 100, func(d *v1alpha1.RestoreData) { d.Unapplied = 190 }), at("main-1", 3, 120, 108)}, "main-1 main-0"},
		"a candidate's high term":    {data{at("main-0", 90, 200, 192, running), at("main-1", 90, 204, 196, running), at("main-2", 3, 203, 195)}, "main-1 main-2 main-0"},
		"volumes of different times": {data{at("main-0", 2, 9, 1, born("a")), at("main-1", 2, 9, 1, born("a")), at("main-2", 2, 204, 196, born("a"))}, "main-2 main-0 main-1"},
		"a learner is asked later":   {data{at("main-0", 2, 9, 1, serving), at("main-1", 2, 9, 1, serving), at("main-2", 2, 11, 3, running, learner)}, "main-2 main-0 main-1"},
		"an alarm explains a gap":    {data{at("main-0", 2, 204, 195, alarmed), at("main-1", 2, 204, 196)}, "main-1 main-0"},
		"a voter before a learner":   {data{at("main-0", 2, 204, 196, learner), at("main-1", 2, 204, 196)}, "main-1 main-0"},
		"a learner has more":         {data{at("main-0", 2, 204, 196), at("main-1", 2, 205, 197, learner)}, "main-1 main-0"},
		"a new leader continues":     {data{at("main-0", 3, 19, 7, since(9)), at("main-1", 5, 36, 9, since(20))}, "main-1 main-0"},

		"a lagging member was elected":  {data{at("main-0", 3, 19, 7, since(9)), at("main-1", 5, 36, 9, since(19))}, "main-1 | main-0"},
		"other cluster IDs":             {data{at("main-0", 9, 380, 378, otherID), at("main-2", 2, 400, 1_000_000_196)}, "main-2 | main-0"},
		"a later term, a shorter log":   {data{at("main-0", 3, 9, 1), at("main-1", 3, 9, 1), at("main-2", 2, 204, 196)}, "main-2 | main-0 main-1"},
		"a restored WAL without its db": {data{at("main-0", 4, 34, 7), at("main-2", 4, 36, 3_000_000_033)}, "main-2 | main-0"},
		"a longer log, fewer writes":    {data{at("main-0", 3, 300, 5), at("main-2", 2, 204, 196)}, "main-2 | main-0"},
		"only the first requests tell":  {data{at("main-0", 3, 390, 378, born("b")), at("main-2", 2, 204, 196, born("a"))}, "main-0 | main-2"},
		"new logs beside a purged one":  {data{at("main-0", 2, 9, 1, born("b")), at("main-1", 2, 9, 1, born("b")), at("main-2", 7, 9e6, 8e6)}, "main-2 | main-0 main-1"},
		"a quorum serves without it":    {data{at("main-0", 2, 9, 1, serving), at("main-1", 2, 9, 1, serving), at("main-2", 7, 204, 196)}, "main-2 | main-0 main-1"},
		"--force-new-cluster":           {data{at("main-0", 2, 220, 210, serving), at("main-1", 2, 220, 210, serving), at("main-2", 3, 230, 215, serving, alone)}, "main-2 | main-0 main-1"},
	} {
		for range 2 {
			var got []string
			for _, h := range history.Group(c.data) {
				var names []string
				for _, d := range h {
					names = append(names, d.Member)
				}
				got = append(got, strings.Join(names, " "))
			}
			if strings.Join(got, " | ") != c.want {
				t.Errorf("%s: %q, want %q", name, got, c.want)
			}
			slices.Reverse(c.data)
		}
	}
}

// TestPassedOver: what may have other or later writes is passed over only if the loss is accepted, and the confirmation says so.
func TestPassedOver(t *testing.T) {
	type data = []v1alpha1.RestoreData
	survivor := at("main-2", 2, 204, 196)
	unreadBackup := func(announced int64) func(*world) {
		return func(w *world) {
			withStore(w, 0)
			w.Announced, w.Published, w.inStore = announced, announced, v1alpha1.RestoreBackup{State: v1alpha1.RestoreDataUnknown, Message: "timeout"}
		}
	}
	for _, c := range []struct {
		name, member      string
		data              data
		change            func(*world)
		refusal, accepted string
	}{
		{name: "another history", member: "main-2", data: data{at("main-0", 3, 50, 40), at("main-1", 3, 50, 40), survivor},
			refusal:  "the separate cluster of main-0, main-1 (revision 40, last written 2001-09-09 01:46:40 UTC) would be left out",
			accepted: "all writes to the separate cluster of main-0, main-1 (revision 40, last written 2001-09-09 01:46:40 UTC) would be left out"},
		{name: "another history, for a backup", data: data{at("main-0", 3, 50, 40), lost("main-1"), survivor},
			change:  func(w *world) { withStore(w, 196).Request.Source = v1alpha1.RestoreFromBackup },
			refusal: "would be left out", accepted: "the separate cluster of main-2 (revision 196"},
		{name: "a later log with an alarm", data: data{lost("main-0"), at("main-1", 2, 210, 201, alarmed), survivor},
			refusal: "main-1 has data of revision 201 with alarm CORRUPT", accepted: "the loss is at least 5 writes; main-1 has data of revision 201 with alarm CORRUPT"},
		{name: "intact data beside a named member with an alarm", member: "main-1", data: data{lost("main-0"), at("main-1", 2, 204, 196, alarmed), survivor},
			refusal: "--from member=main-2'", accepted: "main-2 has data of revision 196"},
		{name: "a member that could not be read", data: data{lost("main-0"), bad("main-1", v1alpha1.RestoreDataUnknown), survivor},
			refusal: "the data of main-1 is unknown (it is unknown), and may have later writes than the data of main-2", accepted: "main-1: unknown"},
		{name: "the same, for a named member", member: "main-2", data: data{lost("main-0"), bad("main-1", v1alpha1.RestoreDataUnknown), survivor},
			refusal: "the data of main-1 is unknown", accepted: "main-1: unknown"},
		{name: "a newer backup that could not be read", data: data{lost("main-0"), lost("main-1"), survivor}, change: unreadBackup(90000),
			refusal: "loses at least 89804 writes; the backup was not read (timeout)", accepted: "the loss is at least 89804 writes"},
		{name: "a backup of which nothing is known", data: data{lost("main-0"), lost("main-1"), survivor}, change: unreadBackup(0),
			refusal: "the backup was not read (timeout), and may have later writes", accepted: "the backup can't be restored: timeout"},
		{name: "a newer backup, for a named member", member: "main-2", data: data{lost("main-0"), lost("main-1"), survivor},
			change:  func(w *world) { w.Store, w.Announced, w.Published, w.AnnouncedAt = true, 200, 200, w.Now },
			refusal: "the backup has revision 200, and is newer than", accepted: "the loss is at least 4 writes"},
		{name: "other values", data: data{lost("main-0"), at("main-1", 2, 202, 194, hashed("a")), at("main-2", 2, 204, 196, hashed("b"))},
			change:  func(w *world) { w.Set.Replicas = 0 },
			refusal: "main-2 and main-1 have different keys or values at revision 192", accepted: "one of the two members is corrupt"},
		{name: "keys of the v2 API", data: data{lost("main-0"), lost("main-1"), at("main-2", 2, 204, 196, func(d *v1alpha1.RestoreData) { d.V2Keys = new(true) })},
			refusal: "main-2 has keys of etcd's v2 API", accepted: "v2 API, which remain only on the old volumes"},
	} {
		t.Run(c.name, func(t *testing.T) {
			for _, accept := range []bool{false, true} {
				w := oneHistory(c.data...)
				w.Request.Member, w.Request.AllowDataLoss = c.member, &accept
				if c.change != nil {
					c.change(w)
				}
				_, d := w.run(t)
				if !accept {
					want(t, nil, d, decision.KindRefuse, v1alpha1.TaskReasonNewerData, c.refusal)
					continue
				}
				want(t, nil, d, decision.KindWait, v1alpha1.TaskReasonFinishNotConfirmed, c.accepted)
				w.Confirmed = true
				_, d = w.run(t)
				want(t, nil, d, decision.KindDone, v1alpha1.TaskReasonSucceeded, "the cluster is restored")
			}
		})
	}
}

// TestChosen: which data is restored where nothing better is passed over.
func TestChosen(t *testing.T) {
	type data = []v1alpha1.RestoreData
	survivor := at("main-2", 2, 204, 196)
	for _, c := range []struct {
		name, member string
		data         data
		change       func(*world)
		source       string
	}{
		{name: "an equal log with an alarm makes no quorum", data: data{lost("main-0"), at("main-1", 2, 204, 196, alarmed), survivor}, source: "main-2"},
		{name: "equal values", data: data{lost("main-0"), at("main-1", 2, 202, 194, hashed("a")), at("main-2", 2, 204, 196, hashed("a"))},
			change: func(w *world) { w.Set.Replicas = 0 }, source: "main-2"},
		{name: "an alarm, by name", member: "main-1", data: data{lost("main-0"), at("main-1", 2, 204, 196, alarmed), lost("main-2")}, source: "main-1"},
		{name: "a backup as new as an alarmed survivor", data: data{lost("main-0"), at("main-1", 2, 204, 196, alarmed), lost("main-2")},
			change: func(w *world) { withStore(w, 196) }, source: "the backup"},
		{name: "a damaged backup", data: data{lost("main-0"), lost("main-1"), survivor}, source: "main-2", change: func(w *world) {
			withStore(w, 0)
			w.Announced, w.inStore = 900, v1alpha1.RestoreBackup{State: v1alpha1.RestoreDataCorrupt}
		}},
		{name: "the other history is empty", member: "main-2", data: data{at("main-0", 3, 9, 1), at("main-1", 3, 9, 1), survivor}, source: "main-2"},
	} {
		w := oneHistory(c.data...)
		w.Request.Member, w.Confirmed = c.member, true
		if c.change != nil {
			c.change(w)
		}
		if _, d := w.run(t); d.Reason != v1alpha1.TaskReasonSucceeded || cmp.Or(w.ConfirmedMember, datasource.Name(&w.View)) != c.source {
			t.Errorf("%s: %s of %q: %s", c.name, d.Reason, w.ConfirmedMember, d.Message)
		}
	}
	_, d := newWorld(at("main-0", 2, 204, 196, alarmed)).run(t)
	want(t, nil, d, decision.KindRefuse, v1alpha1.TaskReasonNoSource, "alarm CORRUPT")
}

// TestFoundWhenStopped: what the members' answers did not show refuses as it would have before, and the members get their data back.
func TestFoundWhenStopped(t *testing.T) {
	for words, found := range map[string]v1alpha1.RestoreData{
		"the cluster is split":          at("main-1", 2, 90, 80, born("b")),
		"the data of main-1 is unknown": bad("main-1", v1alpha1.RestoreDataUnknown),
		"v2 API":                        at("main-1", 2, 90, 80, func(d *v1alpha1.RestoreData) { d.V2Keys = new(true) }),
	} {
		w := newWorld(lost("main-0"), lost("main-1"), at("main-2", 2, 204, 196, born("a")))
		w.Confirmed = true
		w.until(t, restore.StopMembers)
		w.on["main-1"] = found
		if _, d := w.run(t); d.Kind != decision.KindRefuse || !strings.Contains(d.Message, words) || w.Set.Gated {
			t.Errorf("want %q: %s: %s", words, d.Kind, d.Message)
		}
	}
}

func TestMarkAlarms(t *testing.T) {
	corrupt := func(id string) []model.Alarm { return []model.Alarm{{MemberID: id, Type: "CORRUPT"}} }
	for name, c := range map[string]struct {
		known map[string][]model.Alarm
		want  string
	}{
		"its own":                   {map[string][]model.Alarm{"main-1": corrupt("1")}, "Sound Corrupt"},
		"it stopped before":         {map[string][]model.Alarm{"main-1": corrupt("0")}, "Corrupt Sound"},
		"it was disarmed since":     {map[string][]model.Alarm{"main-0": corrupt("1")}, "Sound Sound"},
		"etcd could not tell whose": {map[string][]model.Alarm{"main-0": corrupt(""), "main-1": corrupt("")}, "Corrupt Corrupt"},
		"the database is full":      {map[string][]model.Alarm{"main-1": {{MemberID: "1", Type: "NOSPACE"}}}, "Sound Sound"},
	} {
		data := []v1alpha1.RestoreData{at("main-0", 2, 200, 196), at("main-1", 2, 204, 196)}
		history.MarkAlarms(data, c.known)
		if got := string(data[0].State + " " + data[1].State); got != c.want || !history.IsReadable(&data[0]) || !history.IsReadable(&data[1]) {
			t.Errorf("%s: %+v", name, data)
		}
		if name == "the database is full" && data[1].Message != "alarm NOSPACE is raised" {
			t.Errorf("%s: %q", name, data[1].Message)
		}
	}
}

// TestSlowVolume: Kubernetes takes 6 minutes to move a volume from a dead node, and its data may be the newest.
func TestSlowVolume(t *testing.T) {
	w := newWorld(sound("main-0", 7, 100))
	created := w.Now.Add(-7 * time.Minute)
	for _, start := range []model.PodStart{{Stage: model.StartStageAttachment, Since: created, Slow: true}, {Stage: model.StartStageImage, Since: w.Now}} {
		v := w.View
		v.Members[0].Reader = restore.Worker{Exists: true, Start: start, Created: created}
		if d := Next(&v); d.Reason != v1alpha1.TaskReasonSurveying {
			t.Errorf("the task does not wait for %s: %s: %s", start.Stage, d.Reason, d.Message)
		}
		if v.Now = v.Now.Add(4 * time.Minute); Next(&v).Step.Name != restore.RecordSurvey {
			t.Errorf("the task waits for %s without end: %+v", start.Stage, Next(&v))
		}
	}
}

// TestSizeCoversOtherSide: the members that one has left by --force-new-cluster must not stay behind as a quorum.
func TestSizeCoversOtherSide(t *testing.T) {
	alone := func(d *v1alpha1.RestoreData) { d.Voters = d.Voters[:1] }
	for want, third := range map[int]v1alpha1.RestoreData{3: at("main-2", 3, 9, 2, otherID), 1: lost("main-2")} {
		data := []v1alpha1.RestoreData{at("main-0", 2, 204, 196, alone), at("main-1", 3, 9, 2, otherID), third}
		w := newWorld(data...)
		w.Data, w.Set.Replicas, w.Request.Member = data, 0, "main-0"
		if got := newcluster.Size(&w.View); got != want {
			t.Errorf("main-2 is %s: got %d voters, want %d", third.State, got, want)
		}
	}
}
