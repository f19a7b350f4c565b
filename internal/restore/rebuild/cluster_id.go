package rebuild

import (
	"errors"
	"os"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"go.etcd.io/etcd/server/v3/storage/wal"
	"go.etcd.io/etcd/server/v3/storage/wal/walpb"
	"go.uber.org/zap"
	"google.golang.org/protobuf/proto"

	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// etcdutl derives the cluster ID from the member IDs. With the IDs of a bootstrap, the restored cluster would accept members that have old data or
// that have started empty. Only the WAL stores the cluster ID.

// renewClusterID writes the WAL that etcdutl has just created again, with the cluster ID of a restore. token identifies that restore.
func renewClusterID(dir, token string) error {
	snapshots, err := wal.ValidSnapshotEntries(zap.NewNop(), dir)
	if err != nil {
		return err
	}
	old, err := wal.OpenForRead(zap.NewNop(), dir, &walpb.Snapshot{})
	if err != nil {
		return err
	}
	encoded, state, entries, err := old.ReadAll() // ReadAll closes the files.
	var ids pb.Metadata
	// The old file is deleted first, because each WAL file takes 64 MB.
	if err := errors.Join(err, proto.Unmarshal(encoded, &ids), os.RemoveAll(dir)); err != nil {
		return err
	}
	ids.ClusterID = new(model.RestoredClusterID(ids.GetClusterID(), token))
	if encoded, err = proto.Marshal(&ids); err != nil {
		return err
	}
	log, err := wal.Create(zap.NewNop(), dir, encoded)
	if err != nil {
		return err
	}
	return errors.Join(log.Save(state, entries), log.SaveSnapshot(snapshots[len(snapshots)-1]), log.Close())
}
