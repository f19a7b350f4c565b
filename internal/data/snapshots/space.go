package snapshots

import (
	"context"
	"fmt"

	"github.com/etcdmember/kubectl-etcdmember/internal/data/disk"
	"github.com/etcdmember/kubectl-etcdmember/internal/etcd"
)

// CheckFreeSpace returns an error if a snapshot of the member cannot fit into a directory. Such a snapshot would load the member in vain, and would
// fill a file system that etcd or other programs may also use. An unknown size does not prevent a snapshot.
func CheckFreeSpace(ctx context.Context, client *etcd.Client, dir string) error {
	free, freeErr := disk.FreeSpace(dir)
	status, statusErr := client.Status(ctx)
	if freeErr == nil && statusErr == nil && free < status.DBSize {
		const mib = 1 << 20
		return fmt.Errorf("the snapshot needs %d MiB, but directory %q has only %d MiB free. Enlarge that volume, or save the snapshot elsewhere",
			(status.DBSize+mib-1)/mib, dir, free/mib)
	}
	return nil
}
