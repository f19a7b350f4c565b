package rebuild

import (
	"context"

	"github.com/etcdmember/kubectl-etcdmember/internal/data/datadir"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
)

// CountKeys counts the keys in a member's database, without deleted ones.
func CountKeys(ctx context.Context, root string, layout restore.Layout) (int64, error) {
	return datadir.CountKeys(ctx, databaseIn(pathsOf(root, layout).Data))
}
