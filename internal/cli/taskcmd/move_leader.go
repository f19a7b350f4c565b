package taskcmd

import (
	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"github.com/etcdmember/kubectl-etcdmember/internal/api/task"
	"github.com/etcdmember/kubectl-etcdmember/internal/cli/invocation"
	"github.com/etcdmember/kubectl-etcdmember/internal/cli/reading"
	"github.com/etcdmember/kubectl-etcdmember/internal/cli/sharedflags"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

func NewMoveLeaderType() *Type {
	to := ""
	return &Type{
		Task:  task.MoveLeader,
		Short: "Move leadership to another member",
		Long:  `Move leadership to another voter that has caught up and has no alarm. Clients see a pause of a few milliseconds.`,
		Example: `  # Move leadership to any other member
  kubectl etcdmember move-leader main

  # Move leadership to a specific member
  kubectl etcdmember move-leader main --to main-1

  # Move leadership without the API server, as root on a control-plane node
  kubectl etcdmember move-leader --endpoints https://127.0.0.1:2379`,
		PlanSample: "kubectl etcdmember plan move-leader main --to main-1",
		extraArgs:  "; name the new leader with --to",
		Local:      true,
		Add: func(cmd *cobra.Command, f *invocation.Factory) {
			cmd.Flags().StringVar(&to, "to", "", "Name of the new leader. Defaults to a voter that has caught up.")
			sharedflags.MustComplete(cmd, "to", func(cmd *cobra.Command, args []string, _ string) ([]cobra.Completion, cobra.ShellCompDirective) {
				if len(args) == 0 {
					return nil, cobra.ShellCompDirectiveNoFileComp
				}
				return reading.MembersForCompletion(cmd, f, args[0]), cobra.ShellCompDirectiveNoFileComp
			})
		},
		Config: func(*pflag.FlagSet) (v1alpha1.TaskConfig, error) {
			return v1alpha1.TaskConfig{MoveLeader: &v1alpha1.MoveLeader{To: to}}, nil
		},
	}
}
