package cli

import (
	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/task"
)

func newReplaceType() *taskType {
	soak := &soakFlag{}
	fenced := false
	return &taskType{
		typ: task.Replace, oneMember: true,
		short: "Replace a member that is corrupt, lost, or on a dead node",
		long: `Give one member that does not work a new volume, while the others hold the quorum. The member can be corrupt, have lost its claim or its
volume, be on a dead node, or be left half added in the member list. It copies the data from the others as a learner, and votes again in the end.

Its old volume is kept, if there is one. The command refuses if the other members do not form a quorum. For members that work, use
'roll-volumes CLUSTER MEMBER --renew'.

If the member's node can't be reached, its etcd may still run there. Switch the node off first, and confirm it with taint
node.kubernetes.io/out-of-service or --fenced.`,
		example: `  # A member whose data is corrupt, or whose volume is gone
  kubectl etcdmember replace main-1

  # Its node is switched off for good
  kubectl etcdmember replace main-1 --fenced`,
		planSample: "kubectl etcdmember plan replace main-1",
		staticPods: "remove the member with 'etcdctl member remove', and join the node again as the documentation of your distribution describes",
		add: func(cmd *cobra.Command, _ *Factory) {
			soak.add(cmd.Flags())
			cmd.Flags().BoolVar(&fenced, "fenced", false, "the member's node can't be reached, and you know that its etcd is stopped for good")
		},
		config: func(fs *pflag.FlagSet) (v1alpha1.TaskConfig, error) {
			r := &v1alpha1.Replace{Soak: soak.value(fs)}
			if fenced {
				r.Fenced = &fenced
			}
			return v1alpha1.TaskConfig{Replace: r}, nil
		},
	}
}
