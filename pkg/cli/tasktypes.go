package cli

import (
	"time"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcdmember/kubectl-etcdmember/internal/task/document"
	"github.com/etcdmember/kubectl-etcdmember/internal/task/removal"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
	"github.com/etcdmember/kubectl-etcdmember/pkg/task"
)

// taskType is the command-line side of a type of task: its help texts and its flags.
type taskType struct {
	typ                              task.Type
	short, long, example, planSample string
	// extraArgs is the advice for a user who names members although the task is for the whole cluster.
	extraArgs string
	// local: the plugin can carry it out, also for static pods.
	local bool
	// staticPods says what to do instead if the members are static pods.
	staticPods string
	// add adds the flags, and config converts them to the task's configuration.
	add    func(cmd *cobra.Command, f *Factory)
	config func(fs *pflag.FlagSet) (v1alpha1.TaskConfig, error)
	// filter converts the flags that select the members that need a change. It may be nil.
	filter func(now time.Time) (document.MemberFilter, error)
	// schedule has the flags that make the controller create such tasks by itself. It may be nil.
	schedule *defragSchedule
	// adjust completes the task from other flags, or from the state of the cluster. It may be nil.
	adjust func(*model.Cluster, *v1alpha1.EtcdMemberTask)
	// warning describes what is permitted, but probably a mistake, or returns an empty string. It may be nil.
	warning func(*model.Cluster, *v1alpha1.EtcdMemberTask) string
	// subcommands may be nil.
	subcommands func(*Factory) []*cobra.Command
}

// taskTypes returns the types that have commands, each with its own flag values.
func taskTypes() []*taskType {
	return []*taskType{
		newRollPodsType(), newRollVolumesType(), newUpgradeType(), newDefragType(), newMoveLeaderType(), newReplaceType(), newRemoveMemberType(), newArchiveType(),
	}
}

// soakFlag is the flag --soak.
type soakFlag struct{ soak time.Duration }

func (s *soakFlag) add(fs *pflag.FlagSet) {
	fs.DurationVar(&s.soak, "soak", v1alpha1.DefaultSoak, "how long a member must be a healthy voter before the next one is disrupted")
}

// value returns nil if the flag is not set, for the API's default.
func (s *soakFlag) value(fs *pflag.FlagSet) *metav1.Duration {
	if !fs.Changed("soak") {
		return nil
	}
	return &metav1.Duration{Duration: s.soak}
}

// howItRuns continues the help of a command.
func (k *taskType) howItRuns() string {
	switch {
	case k.typ == removal.Type:
		return inPluginOnly
	case k.local:
		return byControllerHelp + orInPlugin
	}
	return byControllerHelp
}

const byControllerHelp = `

The command shows the steps first, and asks you to type the cluster's name; without a terminal it needs --yes. Then it creates the
EtcdMembers that are missing, if any, and an EtcdMemberTask, which it follows until it ends. etcdmember-controller carries the task out,
one safe step at a time. If you interrupt the
command, the task continues: see 'kubectl etcdmember rollout'.

CLUSTER is the name of an Etcd or a StatefulSet, or etcd/NAME or sts/NAME. Progress is printed to standard error, and the result to
standard output: each member before and after, and the evidence. With -o the result is the EtcdMemberTask.

Exit codes: 0 the task succeeded; 1 it failed or was aborted; 2 an error; 3 a safety rule refused it, or the controller rejected it;
124 --timeout expired, and the task continues; 130 interrupted, and the task continues.`

const orInPlugin = `

With --local, with --endpoints in place of CLUSTER, and for static pods, the command carries out the task itself, and needs nothing installed.
An interrupt or --timeout then ends the task: run the command again to finish.`

const inPluginOnly = `

The command shows the steps first, and asks you to type the cluster's name; without a terminal it needs --yes. It carries them out itself,
and needs nothing installed.

Exit codes: 0 the member is removed; 1 the task failed; 2 an error; 3 a safety rule refused it; 124 --timeout expired; 130 interrupted.`
