package executor

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"testing"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/resource"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// SettleVolumes finds nothing: the simulations check that the steps themselves leave no volume behind.
func (s *sim) SettleVolumes(context.Context, *v1alpha1.EtcdMemberTask, bool, bool) ([]v1alpha1.TaskArchive, error) {
	return nil, nil
}

func (s *sim) MarkContinued(_ context.Context, _ string, a model.Archive, by model.Continuation) error {
	if slices.Contains(by.Volumes, a.Name) {
		s.violate("archive %s is marked as continued while a member uses the volume", a.Name)
	}
	return nil
}

func (s *sim) MarkFilled(_ context.Context, _ *v1alpha1.EtcdMemberTask, filled v1alpha1.TaskClaim, _ time.Time) error {
	if c := s.claims[filled.Name]; c != nil && c.uid == string(filled.NewUID) && c.volume != filled.NewVolume {
		s.violate("claim %s is marked for another volume: %+v", filled.Name, filled)
	}
	return nil
}

// ledger notes what a task writes on volumes and claims.
type ledger struct {
	*sim
	unused  []v1alpha1.TaskArchive
	err     error
	records map[string]v1alpha1.ArchiveRecord
	filled  []string
}

func (l *ledger) SettleVolumes(context.Context, *v1alpha1.EtcdMemberTask, bool, bool) ([]v1alpha1.TaskArchive, error) {
	return l.unused, l.err
}

func (l *ledger) LabelArchive(_ context.Context, _, volume string, r v1alpha1.ArchiveRecord) error {
	l.records[volume] = r
	return nil
}

func (l *ledger) MarkFilled(_ context.Context, _ *v1alpha1.EtcdMemberTask, claim v1alpha1.TaskClaim, _ time.Time) error {
	l.filled = append(l.filled, claim.Name)
	return nil
}

// account ends the task in a new executor, which has nothing but its status.
func (l *ledger) account(phase v1alpha1.TaskPhase, reason string) error {
	p := &pass{Executor: l.executor(), t: l.task}
	p.actuators, l.records, l.filled = actuatorsOf(l), map[string]v1alpha1.ArchiveRecord{}, nil
	return p.accountForVolumes(l.t.Context(), phase, reason)
}

func TestSuccessorOfRoll(t *testing.T) {
	copied, healthy, down := copySims["three members"](t), newJoinSim(t, joinSims["healthy, and the leader"]), newJoinSim(t, onDeadNode)
	copied.runCopy()
	healthy.runJoin()
	down.runJoin()
	for _, s := range []*sim{copied, healthy, down} {
		s.wantPhase()
		l, st := &ledger{sim: s}, &s.task.Status
		claim := st.Members[0].Claims[0]
		err := l.account(v1alpha1.TaskSucceeded, "")
		r, want := l.records[claim.OldVolume], fmt.Sprint(s.claims[claim.Name].volume, " c1 ", simRevision)
		if s == down {
			want = "NotVerified c1 0"
		}
		if got := fmt.Sprintf("%s %s %d", r.Successor+r.NoSuccessor, r.ClusterID, r.Revision); err != nil || got != want || !slices.Contains(l.filled, claim.Name) {
			t.Errorf("%s, want %s; filled: %v: %v", got, want, l.filled, err)
		}
		if (r.NewMemberID == "") != (s == copied) {
			t.Errorf("the record has the new ID %q, but exactly the members that have rejoined need one", r.NewMemberID)
		}
		st.Evidence = &v1alpha1.TaskEvidence{Difference: "main-0 differs"}
		if err := l.account(v1alpha1.TaskFailed, ""); err != nil || l.records[claim.OldVolume].NoSuccessor == "" || len(l.filled) > 0 {
			t.Errorf("although the hashes differ: %+v, %v: %v", l.records, l.filled, err)
		}
	}
}

func TestUnusedVolumesBecomeArchives(t *testing.T) {
	s := copySims["one member of druid"](t)
	s.runCopy()
	s.wantPhase()
	m := &s.task.Status.Members[0]
	claim := &m.Claims[0]
	m.Phase, claim.OldReclaimPolicy, claim.NewReclaimPolicy = v1alpha1.TaskMemberInProgress, "Retain", "Delete"
	l := &ledger{sim: s, unused: []v1alpha1.TaskArchive{{Name: claim.NewVolume, Member: m.Name, Size: &resource.Quantity{}}}, err: errors.New("timeout")}
	if l.account(v1alpha1.TaskAborted, v1alpha1.TaskReasonNamespaceDeleted) == nil {
		t.Error("an error that may pass is not tried again")
	}
	l.err = apierrors.NewForbidden(schema.GroupResource{}, "", l.err)
	err := l.account(v1alpha1.TaskAborted, v1alpha1.TaskReasonNamespaceDeleted)
	got := l.records[claim.OldVolume].NoSuccessor + " " + l.records[claim.NewVolume].NoSuccessor
	if err != nil || got != "Interrupted NotVerified" || len(s.task.Status.Archives) != 2 {
		t.Errorf("%s, %+v: %v", got, s.task.Status.Archives, err)
	}
}

// TestSuccessorOfRestore asks for the old volume of main-1, when main-0 was restored.
func TestSuccessorOfRestore(t *testing.T) {
	type status = v1alpha1.TaskRestore
	for name, change := range map[string]func(*status){
		"the source":   func(r *status) { r.Source = "main-1" },
		"not compared": func(*status) {},
		"an erased source": func(r *status) {
			r.Source, r.Consent = "main-1", &v1alpha1.RestoreConsent{GivenUp: []string{"pv/older"}}
			r.Archives = []v1alpha1.RestoreArchive{{Name: "older", ContinuedBy: &v1alpha1.RestoreDescendants{Volumes: []string{"old"}}}}
		},
		"from an archive or a file": func(r *status) { r.Source = "" },
		"from the backup":           func(r *status) { r.FromBackup = new(true) },
		"a longer log":              func(r *status) { r.Data[1].Index, r.Data[1].Unapplied = 104, 25 },
		"the other side of a split": func(r *status) { r.Data[1].Origin = "other" },
		"unreadable":                func(r *status) { r.Data[1].State = v1alpha1.RestoreDataCorrupt },
	} {
		r := &status{Source: "main-0", Made: &v1alpha1.RestoreMade{ClusterID: "c2", Revision: restoredRevision}}
		for i := range int64(2) {
			r.Data = append(r.Data, v1alpha1.RestoreData{
				Member: fmt.Sprint("main-", i), State: v1alpha1.RestoreDataSound, ClusterID: "c1", Origin: "o", Term: 2, Index: 80 - i, Revision: 70 - i,
			})
		}
		change(r)
		p := &pass{t: &v1alpha1.EtcdMemberTask{Status: v1alpha1.EtcdMemberTaskStatus{Restore: r, Members: []memberStatus{
			{Name: "main-1", Phase: v1alpha1.TaskMemberDone, Claims: []v1alpha1.TaskClaim{{OldVolume: "old", NewVolume: "new"}}},
		}}}}
		want := v1alpha1.ArchiveRecord{Member: "main-1", ClusterID: "c1", Revision: 69, NoSuccessor: v1alpha1.ArchiveLeftOut}
		switch name {
		case "not compared", "an erased source":
			want.NoSuccessor = v1alpha1.ArchiveNotVerified
		case "the source":
			want.Successor, want.NoSuccessor, want.RestoredClusterID, want.RestoredRevision = "new", "", "c2", restoredRevision
		}
		if got := p.archiveRecord(v1alpha1.TaskArchive{Member: "main-1", Location: "old"}); got != want {
			t.Errorf("%s: %+v", name, got)
		}
	}
}
