package taskcmd

import (
	"cmp"
	"fmt"
	"strconv"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"github.com/etcdmember/kubectl-etcdmember/internal/api/task"
	"github.com/etcdmember/kubectl-etcdmember/internal/cli/invocation"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// FencedUsage describes --fenced of replace and restore.
const FencedUsage = "Confirm that the etcd process of this `MEMBER`, whose node is unreachable, is permanently stopped."

func NewReplaceType() *Type {
	soak := &soakFlag{}
	fenced, allowLoss, to := "", false, &destinationFlags{}
	return &Type{
		Task:  task.Replace,
		Short: "Replace a member that is corrupt, lost, or on a dead node",
		Long: `Give one failed member a new volume, while the other members keep quorum. Use this command if the member is corrupt, has lost its
PVC or volume, is on a dead node, or was only partly added to the member list.

The member joins as a learner, receives the data
from the other members, and then becomes a voter again.

The old volume is kept, if there is one. The command refuses if the other members do not form a quorum. To give a working member a
new volume, use 'roll-volumes CLUSTER MEMBER --renew'.

If the member's node is unreachable, etcd may still be running on that node. Switch the node off first. Then confirm this with the
taint node.kubernetes.io/out-of-service, or with --fenced MEMBER.

With --automatic-after, the command replaces nothing now, and gives the controller a standing order for CLUSTER. The controller then
replaces a member that has not served for that time, if the member's volume is proven to be lost or damaged, and all other members
are healthy.`,
		Example: `  # Replace a member whose data is corrupt, or whose volume is gone
  kubectl etcdmember replace main-1

  # Replace a member whose node is permanently switched off
  kubectl etcdmember replace main-1 --fenced main-1

  # From now on, let the controller replace a lost member after 10 minutes
  kubectl etcdmember replace main --automatic-after 10m`,
		PlanSample: "kubectl etcdmember plan replace main-1",
		StaticPods: "run 'doctor', which prints the manual steps for a member that is damaged or whose node is dead",
		Add: func(cmd *cobra.Command, f *invocation.Factory) {
			soak.add(cmd.Flags())
			to.add(cmd, f)
			cmd.Flags().StringVar(&fenced, "fenced", "", FencedUsage+" Without a value, the flag applies to the member that is replaced.")
			cmd.Flags().Lookup("fenced").NoOptDefVal = "true"
			cmd.Flags().BoolVar(&allowLoss, "allow-data-loss", false, "Replace the member even if the member may have data that the other members lack. "+
				"The old volume is kept.")
		},
		Config: func(fs *pflag.FlagSet) (v1alpha1.TaskConfig, error) {
			r := &v1alpha1.Replace{Soak: soak.value(fs), ToNode: to.node, ToZone: to.zone}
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
			return v1alpha1.TaskConfig{Replace: r}, to.check()
		},
	}
}
