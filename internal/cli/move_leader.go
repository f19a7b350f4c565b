package cli

import (
	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"github.com/etcdmember/kubectl-etcdmember/internal/api/task"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

func newMoveLeaderType() *taskType {
	to := ""
	return &taskType{
		typ:   task.MoveLeader,
		short: "Move leadership to another member",
		long:  `Move leadership to another voter that has caught up and has no alarm. Clients see a pause of a few milliseconds.`,
		example: `  # Move leadership to any other member
  kubectl etcdmember move-leader main

  # Move leadership to a specific member
  kubectl etcdmember move-leader main --to main-1

  # Move leadership without the API server, as root on a control-plane node
  kubectl etcdmember move-leader --endpoints https://127.0.0.1:2379`,
		planSample: "kubectl etcdmember plan move-leader main --to main-1",
		extraArgs:  "; name the new leader with --to",
		local:      true,
		add: func(cmd *cobra.Command, f *Factory) {
			cmd.Flags().StringVar(&to, "to", "", "Name of the new leader. Defaults to a voter that has caught up.")
			mustComplete(cmd, "to", func(cmd *cobra.Command, args []string, _ string) ([]cobra.Completion, cobra.ShellCompDirective) {
				if len(args) == 0 {
					return nil, cobra.ShellCompDirectiveNoFileComp
				}
				return membersForCompletion(cmd, f, args[0]), cobra.ShellCompDirectiveNoFileComp
			})
		},
		config: func(*pflag.FlagSet) (v1alpha1.TaskConfig, error) {
			return v1alpha1.TaskConfig{MoveLeader: &v1alpha1.MoveLeader{To: to}}, nil
		},
	}
}
