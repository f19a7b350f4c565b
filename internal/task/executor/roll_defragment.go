package executor

import (
	"context"
	"errors"

	"github.com/etcdmember/kubectl-etcdmember/pkg/roll"
)

// defragmentationError says that etcd has tried, and failed.
type defragmentationError struct{ error }

// defragmentMember records such a failure as a leftover, by which the next decision ends the task.
func (e *rollEngine) defragmentMember(ctx context.Context, step roll.Step) error {
	err := e.databases.defragment(ctx, e.c, step.Member, step.UID)
	if errors.As(err, &defragmentationError{}) {
		leave(e.t, step.String(), "delete member/snap/db.tmp.* in the data directory of "+step.Member+" now, if it is there. "+
			"It is etcd's unfinished copy, and can keep the disk full until the member fails", err)
	}
	return err
}
