package decide

import (
	"testing"

	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore/choice"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore/datasource"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/decision"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// splitWorld has a restored cluster's data on main-2 only. The others have started empty, and serve.
func splitWorld() *world {
	w := newWorld(at("main-0", 2, 385, 377, serving, otherID), at("main-1", 2, 386, 378, serving, otherID), at("main-2", 2, 30, 1_000_000_196, running))
	for name, d := range w.on {
		w.Live[name] = restore.Live{Answers: true, Serves: restore.IsTrue(d.Served), ClusterID: string(d.ClusterID), Revision: d.Revision}
	}
	w.Published = 1_000_000_196
	return w
}

// TestSplitRefused: nobody is told to replace the member with the data, or to start all members, and the task chooses no side.
func TestSplitRefused(t *testing.T) {
	const command = "'kubectl etcdmember restore main --from member=main-2"
	sameIDs := func() *world {
		return newWorld(at("main-0", 3, 9, 1), at("main-1", 3, 9, 1), at("main-2", 2, 204, 196))
	}
	for name, c := range map[string]struct {
		world  *world
		change func(*world)
		words  string
	}{
		"the majority serves":  {splitWorld(), func(*world) {}, "main-2 (revision 1000000196); main-0, main-1 (revision 378, still accepting writes)"},
		"any loss is accepted": {splitWorld(), func(w *world) { w.Request.AllowDataLoss = new(true) }, command + " --allow-data-loss"},
		"a file is requested": {splitWorld(), func(w *world) {
			w.Request.Source, w.Request.AllowDataLoss = v1alpha1.RestoreFromFile, new(true)
		}, command},
		"it is scaled to zero": {sameIDs(), func(w *world) { w.Set.Replicas = 0 }, command},
		"each member lists only itself": {sameIDs(), func(w *world) {
			for i, name := range []string{"main-0", "main-1", "main-2"} {
				d := at(name, 3, 50+int64(i), 40+int64(i), serving)
				d.Voters = d.Voters[i : i+1]
				w.on[name], w.Live[name] = d, restore.Live{Answers: true, Serves: true, Revision: d.Revision, Listed: []string{string(d.Voters[0].ID)}}
			}
		}, command},
		"only a published revision shows it": {sameIDs(), func(w *world) {
			w.on["main-0"], w.on["main-1"] = at("main-0", 3, 9, 1, serving), at("main-1", 3, 9, 1, serving)
			serves := restore.Live{Answers: true, Serves: true, Revision: 1}
			w.Live = map[string]restore.Live{"main-0": serves, "main-1": serves, "main-2": {Revision: 190}}
		}, command},
	} {
		t.Run(name, func(t *testing.T) {
			c.world.Confirmed = true
			c.change(c.world)
			_, d := c.world.run(t)
			if want(t, nil, d, decision.KindRefuse, v1alpha1.TaskReasonSplitCluster, c.words); c.world.StoppedReplicas != 0 || c.world.Started {
				t.Error("the members were stopped or started")
			}
		})
	}
}

// The side that started empty has overtaken the real data, so each side gets a command.
func TestSplitListsBothSides(t *testing.T) {
	w := splitWorld()
	w.on["main-2"], w.Published = at("main-2", 2, 204, 196, running), 196
	w.Live["main-2"], w.Request.Image = restore.Live{Answers: true, ClusterID: "c1", Revision: 196}, "mirror/etcd"
	_, d := w.run(t)
	const want = "main --from member=main-2 --image mirror/etcd --allow-data-loss; main --from member=main-1 --image mirror/etcd --allow-data-loss"
	if got := describeRows(ChoicesToRecord(&w.View)); d.Reason != v1alpha1.TaskReasonSplitCluster || got != want {
		t.Errorf("got %s with the rows %q, want %q", d.Reason, got, want)
	}
}

// Each member has started with --force-new-cluster, and has kept the earlier writes.
func TestSplitListsHighestTwinFirst(t *testing.T) {
	w := newWorld(at("main-0", 3, 20, 11, serving), at("main-1", 3, 35, 24, serving), at("main-2", 3, 40, 26, serving))
	for i, m := range w.Members {
		d := w.on[m.Name]
		d.Voters, m.Claims[0].Created = d.Voters[i:i+1], w.Now
		w.Data = append(w.Data, d)
	}
	const want = "main --from member=main-2 --allow-data-loss; main --from member=main-1 --allow-data-loss; main --from member=main-0 --allow-data-loss"
	if got := describeRows(choice.Choose(&w.View).List()); got != want {
		t.Errorf("got the rows %q, want %q", got, want)
	}
}

// TestSplitHealed: both sides are stopped, also if the first attempt to do so fails.
func TestSplitHealed(t *testing.T) {
	w := splitWorld()
	w.Request.Member = "main-2"
	_, d := w.run(t)
	want(t, nil, d, decision.KindRefuse, v1alpha1.TaskReasonNewerData, "the separate cluster of main-0, main-1 (revision 378, still accepting writes) would be left out")

	w = splitWorld()
	w.Request.Member, w.Request.AllowDataLoss = "main-2", new(true)
	_, d = w.run(t)
	want(t, nil, d, decision.KindWait, v1alpha1.TaskReasonFinishNotConfirmed,
		"the loss is at least 377 writes; all writes to the separate cluster of main-0, main-1 (revision 378, still accepting writes) would be left out")
	w.Confirmed = true
	w.until(t, restore.StopMembers)
	w.Set.Gated = false
	steps, d := w.run(t)
	want(t, steps, d, decision.KindDone, v1alpha1.TaskReasonSucceeded, "the cluster is restored", restored...)
}

// TestSplitSideThatServes: the named member stands for its side, whose last write another may have. Its pods must not remove their members.
func TestSplitSideThatServes(t *testing.T) {
	w := splitWorld()
	w.Request.Member, w.Request.AllowDataLoss, w.Confirmed = "main-0", new(true), true
	if _, d := w.run(t); d.Reason != v1alpha1.TaskReasonSucceeded || datasource.MemberData(&w.View).Member != "main-1" {
		t.Errorf("%s of %s: %s", d.Reason, datasource.MemberData(&w.View).Member, d.Message)
	}
	w = splitWorld()
	w.Request.Member, w.Request.AllowDataLoss, w.Members[0].Pod.Hooks.Removing = "main-0", new(true), "its hook"
	_, d := w.run(t)
	want(t, nil, d, decision.KindRefuse, v1alpha1.TaskReasonPreStopHook, "removes the member from its cluster")
}

// TestNotSplit: a member that only lags is no side, so no flag restores a cluster that serves from it.
func TestNotSplit(t *testing.T) {
	for member, words := range map[string]string{"main-2": "so that their WALs can be compared", "": "plan restore main --from member=main-2"} {
		w := newWorld(at("main-0", 3, 386, 378, serving), at("main-1", 3, 386, 378, serving), at("main-2", 2, 204, 196))
		serves := restore.Live{Answers: true, Serves: true, Revision: 378}
		w.Live = map[string]restore.Live{"main-0": serves, "main-1": serves}
		w.Request.Member, w.Request.AllowDataLoss, w.Confirmed = member, new(true), true
		_, d := w.run(t)
		if want(t, nil, d, decision.KindRefuse, v1alpha1.TaskReasonQuorumHolds, words); (len(w.Data) > 0) != (member != "") {
			t.Errorf("--from member=%s: the data that was read: %+v", member, w.Data)
		}
	}
}
