package rebuild

import (
	"encoding/binary"
	"encoding/json"
	"fmt"
	"strings"

	"go.etcd.io/bbolt"

	"github.com/etcdmember/kubectl-etcdmember/internal/data/backend"
	"github.com/etcdmember/kubectl-etcdmember/internal/etcd"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
)

// originalOf reads the revision and membership of the cluster that wrote a database. A restore replaces both.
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

// knownIDs returns as many IDs as fit into a pod's result, starting with the IDs of the current members.
func knownIDs(members []etcd.Member, others []etcd.ID) (ids []string) {
	for _, m := range members {
		ids = append(ids, m.ID.String())
	}
	for _, id := range others {
		ids = append(ids, id.String())
	}
	return ids[:min(len(ids), restore.MaxKnownIDs)]
}
