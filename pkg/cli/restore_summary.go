package cli

import (
	"fmt"
	"strings"

	"k8s.io/utils/ptr"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/util/plural"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/printer"
	"github.com/etcdmember/kubectl-etcdmember/pkg/task"
)

// restoreSummary describes a restore that is waiting for confirmation, wrapped to a width. A width of 0 disables wrapping. If the
// controller is too old to store a statement, only the task's message is returned.
func restoreSummary(t *v1alpha1.EtcdMemberTask, width int, route advice.Route) string {
	// The last sentence explains how to confirm a task that no command is following.
	message := route.Message(advice.WithoutLastStep(t.Status.Message))
	if t.Status.Restore == nil || t.Status.Restore.Statement == nil {
		return printer.Sanitize(message) + "\n"
	}
	s := t.Status.Restore.Statement
	var b strings.Builder
	line := func(label, text string) { b.WriteString(summaryLine(label, text, width)) }
	fmt.Fprintln(&b, printer.Sanitize(task.Key(t).Argument()+" in namespace "+t.Namespace+": restore the cluster"))
	line("Source", s.Source)
	if s.Revision > 0 {
		line("Revision", fmt.Sprintf("at least %d", s.Revision)) // A member's WAL can add later revisions.
	}
	line("Voters", describeRestoredVoters(s))
	line("Data loss", describeDataLoss(s))
	if s.Identity == v1alpha1.IdentityOther {
		line("Warning", "the data belongs to ANOTHER cluster")
	} else if s.Identity != v1alpha1.IdentitySame {
		line("Warning", "cannot verify that the data belongs to this cluster")
	}
	for _, note := range t.Status.Restore.Notes {
		line("Note", route.Message(note))
	}
	if len(t.Status.Restore.Notes) == 0 { // An older controller reports the evidence and the side effects only in the message.
		line("Details", message)
	}
	return b.String()
}

func describeRestoredVoters(s *v1alpha1.RestoreStatement) string {
	if s.FormerVoters == 0 || s.FormerVoters == s.Voters {
		return fmt.Sprint(s.Voters)
	}
	return fmt.Sprintf("%d (the cluster had %d)", s.Voters, s.FormerVoters)
}

func describeDataLoss(s *v1alpha1.RestoreStatement) string {
	switch s.Loss {
	case v1alpha1.LossNone:
		return "none"
	case v1alpha1.LossAtLeast:
		return "at least " + plural.Of(s.LostWrites, "write")
	default:
		return "unknown (later writes may be lost)"
	}
}

// withoutStaleConfirmation returns the task to show as progress. The status of a confirmed or aborted restore still asks for confirmation
// until the controller has read the change.
func withoutStaleConfirmation(t *v1alpha1.EtcdMemberTask) *v1alpha1.EtcdMemberTask {
	message := ""
	switch {
	case t.Spec.Config.Restore == nil, t.Status.Reason != v1alpha1.TaskReasonFinishNotConfirmed:
		return t
	case t.Spec.Desired == v1alpha1.DesiredAborted:
		message = "the restore is aborted, and ends when the controller reads the request"
	case ptr.Deref(t.Spec.Finish, false):
		message = "the restore is confirmed, and starts when the controller reads the confirmation"
	default:
		return t
	}
	t = t.DeepCopy()
	t.Status.Reason, t.Status.Message = "", message
	t.Status.Conditions = nil // The condition Stalled can repeat the old message.
	return t
}

// isRejectedRestore reports whether a restore was rejected and has left nothing behind, so that the reason is the whole result.
func isRejectedRestore(t *v1alpha1.EtcdMemberTask) bool {
	return t.Spec.Config.Restore != nil && t.Status.Phase == v1alpha1.TaskRejected && len(t.Status.Left) == 0 && len(t.Status.Archives) == 0
}
