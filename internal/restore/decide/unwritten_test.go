package decide

import (
	"testing"

	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore/statement"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// TestMembersWithoutWrites restores a snapshot over the members of a new installation.
func TestMembersWithoutWrites(t *testing.T) {
	const confirm, refuse = v1alpha1.TaskReasonFinishNotConfirmed, v1alpha1.TaskReasonNewerData
	for name, c := range map[string]struct {
		first    v1alpha1.RestoreData
		replicas int
		want     string
	}{
		"stopped":                   {at("main-0", 2, 12, 1), 0, confirm},
		"unable to start":           {at("main-0", 2, 12, 1), 3, confirm},
		"running without a quorum":  {at("main-0", 2, 12, 1, running), 3, confirm},
		"never had a leader":        {at("main-0", 1, 3, 1, func(d *v1alpha1.RestoreData) { d.Unapplied = 3 }), 0, confirm},
		"has one write":             {at("main-0", 2, 13, 2), 0, refuse},
		"has a write only in a WAL": {at("main-0", 2, 13, 1, func(d *v1alpha1.RestoreData) { d.Unapplied = 1 }), 0, refuse},
		"is read after the stop":    {at("main-0", 2, 12, 1, running, func(d *v1alpha1.RestoreData) { d.DataPath = "" }), 3, confirm},
		"has keys of the v2 API":    {at("main-0", 2, 12, 1, func(d *v1alpha1.RestoreData) { d.V2Keys = new(true) }), 0, refuse},
	} {
		w := newWorld(c.first, at("main-1", 2, 12, 1), at("main-2", 2, 12, 1))
		w.Request.Source, w.Set.Replicas = v1alpha1.RestoreFromClaim, c.replicas
		if _, d := w.run(t); d.Reason != c.want {
			t.Errorf("%s: got %s, want %s: %s", name, d.Reason, c.want, d.Message)
		}
	}
}

// TestWritesAfterSurveyOfEmptySide leaves out a side that serves but has no write. The flag is needed only if a client writes before the stop.
func TestWritesAfterSurveyOfEmptySide(t *testing.T) {
	for revision, want := range map[int64]string{1: v1alpha1.TaskReasonSucceeded, 2: v1alpha1.TaskReasonNewerData} {
		w := splitWorld()
		w.on["main-0"], w.on["main-1"] = at("main-0", 2, 9, 1, serving, otherID), at("main-1", 2, 9, 1, serving, otherID)
		w.Request.Member, w.Confirmed = "main-2", true
		w.until(t, restore.StopMembers)
		w.on["main-0"] = at("main-0", 2, 10, revision, otherID)
		if _, d := w.run(t); d.Reason != want {
			t.Errorf("at revision %d: got %s, want %s: %s", revision, d.Reason, want, d.Message)
		}
	}
}

// TestLossOfOtherSide checks the number of writes that the statement gives for the side of a split that is left out.
func TestLossOfOtherSide(t *testing.T) {
	source, restored := at("main-0", 2, 30, 21, born("first")), at("main-0", 2, 30, restore.Bump+21, born("first"))
	toOneVoter := restored
	toOneVoter.Voters = toOneVoter.Voters[:1]
	for name, c := range map[string]struct {
		source, other v1alpha1.RestoreData
		want          int64
	}{
		"started empty with another ID":         {source, at("main-1", 2, 17, 11, otherID), 10},
		"started empty with the same IDs":       {source, at("main-1", 2, 17, 11, born("second")), 10},
		"started empty, and still serves":       {source, at("main-1", 2, 17, 11, born("second"), serving), 10},
		"started empty after a restore":         {restored, at("main-1", 2, 17, 11, otherID), 10},
		"started empty, and has overtaken":      {source, at("main-1", 2, 60, 51, otherID), 50},
		"started with a snapshot":               {source, at("main-1", 2, 8, 15, otherID), 0},
		"started with a snapshot, and is ahead": {source, at("main-1", 2, 18, 25, otherID), 1},
		"has the source's beginning":            {at("main-0", 2, 30, 21, hashed("a")), at("main-1", 2, 27, 20, otherID, hashed("a")), 0},
		"was the origin of the source":          {at("main-0", 2, 8, 21), at("main-1", 2, 27, 20, otherID), 0},
		"was left behind by a restore":          {toOneVoter, at("main-1", 2, 27, 20, otherID), 0},
	} {
		w := newWorld(c.source, c.other)
		w.Request.Member, w.Data = "main-0", []v1alpha1.RestoreData{c.source, c.other}
		if s := statement.Build(&w.View); s.LostWrites != c.want || (s.Loss == v1alpha1.LossAtLeast) != (c.want > 0) {
			t.Errorf("the other side %s: got the loss %s %d, want %d", name, s.Loss, s.LostWrites, c.want)
		}
	}
}
