package cli

import (
	"cmp"
	"fmt"
	"strconv"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/task"
)

// fencedUsage describes --fenced of replace and restore.
const fencedUsage = "`MEMBER` whose node can't be reached, and whose etcd you know to be stopped for good"

func newReplaceType() *taskType {
	soak := &soakFlag{}
	fenced, allowLoss := "", false
	return &taskType{
		typ:   task.Replace,
		short: "Replace a member that is corrupt, lost, or on a dead node",
		long: `Give one member that does not work a new volume, while the others hold the quorum. The member can be corrupt, have lost its claim or its
volume, be on a dead node, or be left half added in the member list. It copies the data from the others as a learner, and votes again in the end.

Its old volume is kept, if there is one. The command refuses if the other members do not form a quorum. For members that work, use
'roll-volumes CLUSTER MEMBER --renew'.

If the member's node can't be reached, its etcd may still run there. Switch the node off first, and confirm it with taint
node.kubernetes.io/out-of-service or --fenced MEMBER.`,
		example: `  # A member whose data is corrupt, or whose volume is gone
  kubectl etcdmember replace main-1

  # Its node is switched off for good
  kubectl etcdmember replace main-1 --fenced main-1`,
		planSample: "kubectl etcdmember plan replace main-1",
		staticPods: "'doctor' prints the steps by hand for a member that is damaged, or whose node is dead",
		add: func(cmd *cobra.Command, _ *Factory) {
			soak.add(cmd.Flags())
			cmd.Flags().StringVar(&fenced, "fenced", "", fencedUsage+"; without a name it is the member to replace")
			cmd.Flags().Lookup("fenced").NoOptDefVal = "true"
			cmd.Flags().BoolVar(&allowLoss, "allow-data-loss", false, "replace the member although it may have data that the other members lack. Its old volume is kept")
		},
		config: func(fs *pflag.FlagSet) (v1alpha1.TaskConfig, error) {
			r := &v1alpha1.Replace{Soak: soak.value(fs)}
			is, err := strconv.ParseBool(cmp.Or(fenced, "false"))
			if member := fs.Arg(fs.NArg() - 1); err != nil && fenced != member {
				return v1alpha1.TaskConfig{}, fmt.Errorf("--fenced=%s is not the member to replace, %s", fenced, member)
			}
			if is || err != nil {
				r.Fenced = new(true)
			}
			if allowLoss {
				r.AllowDataLoss = new(true)
			}
			return v1alpha1.TaskConfig{Replace: r}, nil
		},
	}
}
