package taskview

import (
	"fmt"
	"slices"

	"k8s.io/utils/ptr"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/api/task"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/step"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety/history"
	"github.com/etcdmember/kubectl-etcdmember/internal/screen"
	"github.com/etcdmember/kubectl-etcdmember/internal/util/plural"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// restoreRows returns the state of each member. A restore changes all members at once, so the activity has a row of its own.
func restoreRows(t *v1alpha1.EtcdMemberTask) (rows []row) {
	for _, name := range t.MemberNames() {
		r := row{stateIdle, name, ""}
		switch {
		case hasStep(t, step.CompareHashes), hasStep(t, step.ProbeWrites):
			r.state, r.text = stateDone, "serves clients"
		case hasStep(t, restore.StartMembers):
			r.text = "starting"
		case hasStep(t, restore.StopMembers) && describeCluster(t) == activities[restore.StopMembers]:
			r.text = stopping
		case hasStep(t, restore.StopMembers):
			r.text = "stopped"
		default:
			r.text = describeData(t.Status.Restore, name)
		}
		rows = append(rows, r)
	}
	return rows
}

// describeData says what a restore has found on a member's volumes. r may be nil.
func describeData(r *v1alpha1.TaskRestore, member string) string {
	data := ptr.Deref(r, v1alpha1.TaskRestore{}).Data
	i := slices.IndexFunc(data, func(d v1alpha1.RestoreData) bool { return d.Member == member })
	if i < 0 {
		return "not read yet"
	}
	switch d := &data[i]; {
	case d.State == v1alpha1.RestoreDataLost, d.State == v1alpha1.RestoreDataSound && history.HasNoWrites(d):
		return "has no data"
	case d.State == v1alpha1.RestoreDataCorrupt:
		return "has damaged data"
	case d.State == v1alpha1.RestoreDataSound:
		return "has intact data"
	case d.State == v1alpha1.RestoreDataInUse:
		return "is running"
	}
	return "could not be read"
}

// RestoreSummary describes a restore that is waiting for confirmation. If the controller is too old to store a statement, only the
// task's message is returned.
func RestoreSummary(t *v1alpha1.EtcdMemberTask, o Options) string {
	p := &page{Options: o}
	// The last sentence explains how to confirm a task that no command is following.
	message := advice.WithoutLastStep(t.Status.Message)
	if t.Status.Restore == nil || t.Status.Restore.Statement == nil {
		p.line("", "  ", message)
		return p.String()
	}
	s := t.Status.Restore.Statement
	p.line("", "  ", task.Key(t).Argument()+" in namespace "+t.Namespace+": restore the cluster")
	p.labelled("Source", "", s.Source)
	if s.Revision > 0 {
		p.labelled("Revision", "", fmt.Sprintf("at least %d", s.Revision)) // A member's WAL can add later revisions.
	}
	p.labelled("Voters", "", describeVoters(s))
	if !isCopy(t) {
		p.labelled("Data loss", styleOfLoss(s), describeLoss(s))
	}
	if s.Identity == v1alpha1.IdentityOther {
		p.labelled("Warning", screen.Red, "the data belongs to ANOTHER cluster")
	} else if s.Identity != v1alpha1.IdentitySame && !restore.IsTrue(requestOf(t).NewCluster) {
		p.labelled("Warning", screen.Yellow, "cannot verify that the data belongs to this cluster")
	}
	for _, note := range t.Status.Restore.Notes {
		p.labelled("Note", "", note)
	}
	return p.String()
}

func requestOf(t *v1alpha1.EtcdMemberTask) v1alpha1.Restore {
	return ptr.Deref(t.Spec.Config.Restore, v1alpha1.Restore{})
}

// isCopy needs a task that has the status of a restore.
func isCopy(t *v1alpha1.EtcdMemberTask) bool {
	return restore.IsCopy(requestOf(t), t.Status.Restore.OldCluster, t.Status.Restore.Data)
}

func describeVoters(s *v1alpha1.RestoreStatement) string {
	if s.FormerVoters == 0 || s.FormerVoters == s.Voters {
		return fmt.Sprint(s.Voters)
	}
	return fmt.Sprintf("%d (the cluster had %d)", s.Voters, s.FormerVoters)
}

func describeLoss(s *v1alpha1.RestoreStatement) string {
	switch s.Loss {
	case v1alpha1.LossNone:
		return "none"
	case v1alpha1.LossAtLeast:
		return "at least " + plural.Of(s.LostWrites, "write")
	default:
		return "unknown (later writes may be lost)"
	}
}

func styleOfLoss(s *v1alpha1.RestoreStatement) screen.Style {
	switch s.Loss {
	case v1alpha1.LossNone:
		return ""
	case v1alpha1.LossAtLeast:
		return screen.Red
	default:
		return screen.Yellow
	}
}
