package rebuild

import (
	"encoding/binary"
	"encoding/json"
	"fmt"
	"strings"

	"go.etcd.io/bbolt"

	"github.com/etcdmember/kubectl-etcdmember/internal/data/backend"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
	"github.com/etcdmember/kubectl-etcdmember/pkg/etcd"
)

// originalOf reads what a database says of its cluster. Restoring it replaces all of that.
func originalOf(file string) (o restore.Original, err error) {
	if o.Revision, err = revisionOf(file); err != nil {
		return o, err
	}
	// A compaction drops the last revision if that was a deletion.
	compacted, err := valueOf(file, "meta", "scheduledCompactRev")
	if err != nil {
		return o, err
	}
	if o.Revision = max(o.Revision, 1); len(compacted) >= revisionSize {
		o.Revision = max(o.Revision, int64(binary.BigEndian.Uint64(compacted)))
	}
	var ids []etcd.ID
	err = backend.View(file, func(tx *bbolt.Tx) error {
		for _, name := range []string{"members", "members_removed"} {
			bucket := tx.Bucket([]byte(name))
			if bucket == nil {
				continue
			}
			err := bucket.ForEach(func(key, value []byte) error {
				var m struct{ IsLearner bool }
				if name == "members" && json.Unmarshal(value, &m) == nil && !m.IsLearner {
					o.Voters++
				}
				id, err := etcd.ParseID(string(key))
				ids = append(ids, id)
				return err
			})
			if err != nil {
				return err
			}
		}
		return nil
	})
	if err != nil {
		return o, fmt.Errorf("listing the members: %w", err)
	}
	o.IDs = strings.Join(knownIDs(nil, ids), " ")
	return o, nil
}

// knownIDs are as many as a pod's result has room for, those of the members first.
func knownIDs(members []etcd.Member, others []etcd.ID) (ids []string) {
	for _, m := range members {
		ids = append(ids, m.ID.String())
	}
	for _, id := range others {
		ids = append(ids, id.String())
	}
	return ids[:min(len(ids), restore.MaxKnownIDs)]
}
