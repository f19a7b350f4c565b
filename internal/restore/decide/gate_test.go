package decide

import (
	"slices"
	"testing"

	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/step"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

func five(d *v1alpha1.RestoreData) {
	for _, id := range []string{"3", "4"} {
		d.Voters = append(d.Voters, v1alpha1.RestoreVoter{Name: "main-" + id, ID: v1alpha1.EtcdID(id), PeerURLs: []string{"https://main-" + id + ".peer:2380"}})
	}
}

func withoutWAL(d *v1alpha1.RestoreData) { running(d); d.DataPath = "" }

// The backup has revision 260. The members' volumes show more after the stop than before.
func TestGateForBackup(t *testing.T) {
	oneSurvivor := func() *world { return oneHistory(lost("main-0"), lost("main-1"), sound("main-2", 7, 100)) }
	twoRunning := func() *world {
		return newWorld(lost("main-0"), at("main-1", 2, 90, 80, five, withoutWAL), at("main-2", 2, 204, 196, five, withoutWAL), lost("main-3"), lost("main-4"))
	}
	fork := []v1alpha1.RestoreData{ofOrigin(at("main-1", 2, 90, 80, five), "other"), ofOrigin(at("main-2", 2, 204, 196, five), "first")}
	ahead := func(origin string) []v1alpha1.RestoreData {
		return []v1alpha1.RestoreData{ofOrigin(at("main-1", 7, 200, 400), origin)}
	}
	for name, c := range map[string]struct {
		world   *world
		stopped []v1alpha1.RestoreData
		isNamed bool
		reason  string
	}{
		"later writes":                          {oneSurvivor(), ahead("first"), false, v1alpha1.TaskReasonNewerData},
		"another history":                       {oneSurvivor(), ahead("other"), false, v1alpha1.TaskReasonSplitCluster},
		"another history beside a named backup": {oneSurvivor(), ahead("other"), true, v1alpha1.TaskReasonNewerData},
		"a hidden split":                        {twoRunning(), fork, false, v1alpha1.TaskReasonSplitCluster},
		"a hidden split beside a named backup":  {twoRunning(), fork, true, v1alpha1.TaskReasonNewerData},
	} {
		t.Run(name, func(t *testing.T) {
			w := withStore(c.world, 260)
			w.Confirmed, w.Druid = true, true
			if c.isNamed {
				w.Request.Source, w.Request.CompareBackup = v1alpha1.RestoreFromBackup, nil
			}
			w.until(t, restore.StopMembers)
			for _, d := range c.stopped {
				w.on[d.Member] = d
			}
			w.ends(t, c.reason, "--from member=main-1", false)
		})
	}
}

func TestGateNeedsSourceThatWasRead(t *testing.T) {
	w := oneSurvivor()
	w.Request.Source, w.Request.AllowDataLoss = v1alpha1.RestoreFromFile, new(true)
	w.failing = map[step.Name]restore.Worker{restore.RebuildSource: {Exists: true, Ready: true, Address: "10.0.0.1", Made: restore.Made{Source: true}}}
	w.ends(t, v1alpha1.TaskReasonNewerData, "the revision of the snapshot file is unknown", false)
}

func TestGateNeedsRecordedSource(t *testing.T) {
	w := oneSurvivor()
	w.until(t, restore.RebuildTargets)
	w.ConfirmedMember = "main-7"
	w.ends(t, v1alpha1.TaskReasonNewerData, "was not built from the data of main-2", false)
}

// The survivor has revision 196, and revision 5000 was published.
func TestPublishedRevisionBesideOtherSide(t *testing.T) {
	side := func(index, revision int64) []v1alpha1.RestoreData {
		return []v1alpha1.RestoreData{ofOrigin(at("main-0", 2, index, revision), "other"), ofOrigin(at("main-1", 2, index, revision), "other")}
	}
	for name, c := range map[string]struct {
		others []v1alpha1.RestoreData
		want   int64
	}{
		"lost volumes":                     {[]v1alpha1.RestoreData{lost("main-0"), lost("main-1")}, 4804},
		"an empty side":                    {side(9, 1), 4804},
		"a side with a few writes":         {side(19, 11), 4804},
		"a side that has reached it alone": {side(5008, 5000), 4999},
	} {
		t.Run(name, func(t *testing.T) {
			w := newWorld(append(c.others, ofOrigin(at("main-2", 2, 204, 196), "first"))...)
			w.Request.Member, w.Confirmed, w.Published = "main-2", true, 5000
			w.ends(t, v1alpha1.TaskReasonNewerData, "--allow-data-loss", false)
			if s := w.Statement; s.Loss != v1alpha1.LossAtLeast || s.LostWrites != c.want {
				t.Errorf("got the statement %+v, want at least %d writes", s, c.want)
			}
		})
	}
}

// Two of five members run without a quorum. A start of the stopped main-2 would complete their quorum.
func TestStartBesideRunningMembers(t *testing.T) {
	for name, c := range map[string]struct {
		stopped       v1alpha1.RestoreData
		isWALUnread   bool
		reason, words string
	}{
		"a lagging member": {ofOrigin(at("main-2", 2, 20, 12, five), "first"), false, v1alpha1.TaskReasonQuorumPossible, "fix what prevents"},
		"a fork":           {ofOrigin(at("main-2", 2, 20, 12, five), "other"), false, v1alpha1.TaskReasonSplitCluster, "--from member=main-2"},
		"unreadable WALs":  {ofOrigin(at("main-2", 2, 20, 12, five), "first"), true, v1alpha1.TaskReasonQuorumPossible, "--replicas 0', and run the command again"},
	} {
		t.Run(name, func(t *testing.T) {
			data := []v1alpha1.RestoreData{at("main-0", 2, 30, 22, five, running), at("main-1", 2, 30, 22, five, running), c.stopped, lost("main-3"), lost("main-4")}
			for i := 0; i < 2 && !c.isWALUnread; i++ {
				data[i] = ofOrigin(data[i], "first")
			}
			w := newWorld(data...)
			w.Live["main-0"], w.Live["main-1"] = restore.Live{Answers: true, Revision: 22}, restore.Live{Answers: true, Revision: 22}
			if first := Next(&w.View); first.Step.Argument != "main-0,main-1,main-2,main-3,main-4" {
				t.Errorf("the first step is %q, want a survey of all members", first.Message)
			}
			steps, d := w.run(t)
			if wantEnd(t, d, c.reason, c.words); slices.Contains(steps, string(restore.StopMembers)) {
				t.Errorf("the members were stopped: %q", steps)
			}
		})
	}
}
