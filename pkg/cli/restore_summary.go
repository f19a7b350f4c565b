package cli

import (
	"k8s.io/utils/ptr"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// restoreCommand returns the command that carries out what 'plan restore' has shown. It has only the flags that the user has passed.
func (o *restoreOptions) restoreCommand(cluster model.Key) advice.Command {
	command := advice.Plugin("restore").For(cluster)
	if into := o.restore.target; into.name != "" {
		command = advice.Plugin("restore", into.sourceArg).In(cluster.Namespace)
	}
	for _, flag := range o.givenFlags() {
		command = command.With("", flag)
	}
	return command.ToMembers(o.route())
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
