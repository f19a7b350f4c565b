package taskcmd

import (
	"time"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcdmember/kubectl-etcdmember/internal/api/task"
	"github.com/etcdmember/kubectl-etcdmember/internal/cli/invocation"
	"github.com/etcdmember/kubectl-etcdmember/internal/task/document"
	"github.com/etcdmember/kubectl-etcdmember/internal/task/removal"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// Type defines the help and the flags for a type of task.
type Type struct {
	Task                             task.Type
	Short, Long, Example, PlanSample string
	// extraArgs is the advice for a user who names members although the task is for the whole cluster.
	extraArgs string
	// Local is true if the plugin can run the task without the controller, which also works for static pods.
	Local bool
	// StaticPods is the advice that is printed if the task is refused because the members are static pods.
	StaticPods string
	// Add adds the flags, and config converts them to the task's configuration.
	Add    func(cmd *cobra.Command, f *invocation.Factory)
	Config func(fs *pflag.FlagSet) (v1alpha1.TaskConfig, error)
	// filter converts flags to a filter that selects the members to change. The field may be nil.
	filter func(now time.Time) (document.MemberFilter, error)
	// schedule has the flags that make the controller create such tasks automatically. The field is nil for types without a schedule.
	schedule *defragSchedule
	// Adjust completes the task from other flags, or from the state of the cluster. The field may be nil.
	Adjust func(*model.Cluster, *v1alpha1.EtcdMemberTask)
	// Subcommands returns the command's subcommands. The field is nil if there are none.
	Subcommands func(*invocation.Factory) []*cobra.Command
}

// soakFlag is the flag --soak.
type soakFlag struct{ soak time.Duration }

func (s *soakFlag) add(fs *pflag.FlagSet) {
	fs.DurationVar(&s.soak, "soak", 0, "How long each member must be a healthy voter before the task continues. "+
		"By default 5s, or up to 30s for the first member with a changed pod, for start scripts and for DNS caches.")
}

// value returns nil if the flag is not set, so that the task chooses the soak.
func (s *soakFlag) value(fs *pflag.FlagSet) *metav1.Duration {
	if !fs.Changed("soak") {
		return nil
	}
	return &metav1.Duration{Duration: s.soak}
}

// howItRuns returns the end of a command's help, which explains how the task runs and lists the exit codes.
func (k *Type) howItRuns() string {
	switch {
	case k.Task == removal.Type:
		return localOnlyHelp
	case k.Local:
		return byControllerHelp + localAlternativeHelp
	}
	return byControllerHelp
}

const byControllerHelp = `

The command first shows the plan and asks you to type the name of the cluster. Without a terminal, --yes is required. The command
then creates any missing EtcdMembers and an EtcdMemberTask, and follows the task until it ends. etcdmember-controller runs the
task, one safe step at a time. If you interrupt the command, the task continues. If an unfinished task has the same members and
settings, the command follows that task instead. See 'kubectl etcdmember rollout'.

CLUSTER is the name of an Etcd or a StatefulSet, or etcd/NAME or sts/NAME. Progress is printed to standard error, and the result
to standard output. The result shows each member before and after the task, and the evidence that the task collected. With -o, the
EtcdMemberTask is printed instead.

Exit codes:
  0    The task succeeded.
  1    The task failed or was aborted.
  2    An error occurred.
  3    A safety rule refused the task, or the controller rejected the task.
  124  --timeout expired. The task continues.
  130  The command was interrupted. The task continues.`

const localAlternativeHelp = `

The command runs the task itself if you use --local, if you use --endpoints instead of CLUSTER, or if the members are static pods.
Nothing has to be installed in these cases, but an interrupt or --timeout ends the task. To finish the work, run the command
again.`

const localOnlyHelp = `

The command first shows the plan and asks you to type the name of the cluster. Without a terminal, --yes is required. The command
runs the steps itself, so nothing has to be installed.

Exit codes:
  0    The member was removed.
  1    The task failed.
  2    An error occurred.
  3    A safety rule refused the task.
  124  --timeout expired.
  130  The command was interrupted.`
