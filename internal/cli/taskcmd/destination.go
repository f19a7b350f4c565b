package taskcmd

import (
	"context"
	"errors"

	"github.com/spf13/cobra"

	"github.com/etcdmember/kubectl-etcdmember/internal/api/task"
	"github.com/etcdmember/kubectl-etcdmember/internal/cli/invocation"
	"github.com/etcdmember/kubectl-etcdmember/internal/cli/reading"
	"github.com/etcdmember/kubectl-etcdmember/internal/cli/sharedflags"
	"github.com/etcdmember/kubectl-etcdmember/internal/util/failure"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// destinationFlags are --to-node and --to-zone.
type destinationFlags struct{ node, zone string }

func (d *destinationFlags) add(cmd *cobra.Command, f *invocation.Factory) {
	cmd.Flags().StringVar(&d.node, "to-node", "", "Move the member to this `NODE`. The new volume must be local to the node.")
	cmd.Flags().StringVar(&d.zone, "to-zone", "", "Move the member to this `ZONE`, which is a value of the nodes' label "+
		"topology.kubernetes.io/zone. The new volume must be local or zonal.")
	sharedflags.MustComplete(cmd, "to-node", reading.NodeNames(f))
	sharedflags.MustComplete(cmd, "to-zone", cobra.NoFileCompletions)
}

func (d *destinationFlags) check() error {
	if d.node != "" && d.zone != "" {
		return errors.New("--to-node and --to-zone cannot be combined: use only one of them")
	}
	return nil
}

// moveSchemaVersion is the first schema version that has toNode and toZone.
const moveSchemaVersion = 12

// CheckControllerCanMove refuses a move for a controller that would ignore the place. That can happen after only the
// CustomResourceDefinitions were upgraded.
func CheckControllerCanMove(ctx context.Context, f *invocation.Factory, config v1alpha1.TaskConfig) error {
	if !task.IsMove(config) {
		return nil
	}
	if c := f.FindController(ctx); c != nil && c.SchemaVersion < moveSchemaVersion {
		return failure.Refusef("nothing was changed, because the controller has schema version %d, and a move to %s needs at least %d. %s",
			c.SchemaVersion, task.Destination(config), moveSchemaVersion, c.HowToUpgrade())
	}
	return nil
}
