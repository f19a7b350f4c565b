package rebuild

import (
	"context"
	"errors"
	"os"

	"github.com/etcdmember/kubectl-etcdmember/internal/data/backend"
	"github.com/etcdmember/kubectl-etcdmember/internal/data/boltfile"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
)

// addAuth sets the facts about authentication. It reads only a few pages and takes no lock, so etcd may be running on the database. The facts
// stay unknown if the pages cannot be read.
func addAuth(ctx context.Context, database string, to *restore.Checksums) {
	for range 3 { // A write can disturb a read.
		if facts, err := skim(ctx, database); err == nil {
			to.Auth, to.AuthEnabled = facts.Auth(), facts.IsAuthEnabled()
			return
		}
	}
}

func skim(ctx context.Context, database string) (*backend.Facts, error) {
	f, err := os.Open(database)
	if err != nil {
		return nil, err
	}
	defer f.Close()
	info, err := f.Stat()
	if err != nil {
		return nil, err
	}
	b, err := boltfile.Open(ctx, f, info.Size(), errors.New)
	if err != nil {
		return nil, err
	}
	return backend.Skim(b)
}
