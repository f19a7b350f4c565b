package taskcmd

import (
	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"github.com/etcdmember/kubectl-etcdmember/internal/api/task"
	"github.com/etcdmember/kubectl-etcdmember/internal/cli/invocation"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

func NewRollPodsType() *Type {
	soak := &soakFlag{}
	return &Type{
		Task:  task.RollPods,
		Short: "Replace outdated pods, one at a time, leader last",
		Long: `Replace the pods that do not match the newest pod template, one at a time. Members that are not serving go first, and then the
followers. The leader goes last, after leadership has moved to another voter.

A member is disrupted only if the other healthy, caught-up voters form a quorum. The task moves on to the next member when the
restarted member has been a healthy voter for some time (--soak).

A changed ConfigMap or Secret does not make a pod outdated. To apply such a change, set the StatefulSet's updateStrategy to OnDelete,
run 'kubectl rollout restart', and then run this command.`,
		Example: `  # Roll out a changed pod template, such as a new image, with the update strategy OnDelete
  kubectl etcdmember roll-pods main

  # Replace the pod of only one member
  kubectl etcdmember roll-pods sts/main main-2`,
		PlanSample: "kubectl etcdmember plan roll-pods main",
		StaticPods: "change the pods' manifests on one node at a time",
		Add:        func(cmd *cobra.Command, _ *invocation.Factory) { soak.add(cmd.Flags()) },
		Config: func(fs *pflag.FlagSet) (v1alpha1.TaskConfig, error) {
			return v1alpha1.TaskConfig{RollPods: &v1alpha1.RollPods{Soak: soak.value(fs)}}, nil
		},
	}
}
