package rescue

import (
	"context"
	"fmt"
	"strings"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	clientv3 "go.etcd.io/etcd/client/v3"
	"go.etcd.io/raft/v3/raftpb"
)

// Deletion is one request to delete keys, or a group of nearby requests. A request may have deleted nothing, because a transaction can fail
// and a range can be empty.
type Deletion struct {
	// Index and Last are the first and the last entry.
	Index, Last uint64
	Requests    int
	// Kind is Key, Prefix, Range or Lease. For several single keys with a common prefix, Kind is Keys.
	Kind string
	// Key is the key, the prefix, or the beginning of a range. End is the end of a range, and is empty if the range is unbounded.
	Key, End string
}

// maxGroupDistance is how many entries may lie between two deletions of one group.
const maxGroupDistance = 100

// Deletions lists the deletions in the WAL. If group is true, single keys in the same directory are merged into one row, because Kubernetes
// deletes each object separately.
func (d *Data) Deletions(ctx context.Context, group bool) ([]Deletion, error) {
	var all []Deletion
	open := map[[2]string]int{}  // the last row of a kind and a directory
	leased := map[int64]string{} // the common prefix of each lease's keys in the WAL
	add := func(next Deletion) {
		at := [2]string{next.Kind, directory(next.Key)}
		if i, found := open[at]; found && next.Index-all[i].Last <= maxGroupDistance {
			row := &all[i]
			if row.Key != next.Key {
				row.Kind, row.Key = strings.Replace(next.Kind, "Key", "Keys", 1), at[1]
			}
			row.Last, row.Requests = next.Index, row.Requests+1
			return
		}
		if group && (next.Kind == "Key" || next.Kind == "Lease") {
			open[at] = len(all)
		}
		next.Last, next.Requests = next.Index, 1
		all = append(all, next)
	}
	err := d.Log.Each(ctx, 0, d.Log.Last(), func(e *raftpb.Entry) error {
		r := requestOf(e)
		operations(r, func(p *pb.PutRequest) {
			if p.GetLease() != 0 {
				leased[p.GetLease()] = shared(leased, p.GetLease(), string(p.GetKey()))
			}
		}, func(del *pb.DeleteRangeRequest) { add(deletionOf(e.GetIndex(), del)) })
		if revoke := r.GetLeaseRevoke(); revoke != nil {
			add(Deletion{Index: e.GetIndex(), Kind: "Lease", Key: leased[revoke.GetID()]})
			delete(leased, revoke.GetID())
		}
		return nil
	})
	if err != nil {
		return nil, fmt.Errorf("listing the deletions in %s: %w", d.WAL, err)
	}
	return all, nil
}

func deletionOf(index uint64, r *pb.DeleteRangeRequest) Deletion {
	key, end := string(r.GetKey()), string(r.GetRangeEnd())
	switch {
	case end == "":
		return Deletion{Index: index, Kind: "Key", Key: key}
	case key == "\x00" && end == "\x00":
		return Deletion{Index: index, Kind: "Prefix"}
	case end == clientv3.GetPrefixRangeEnd(key):
		return Deletion{Index: index, Kind: "Prefix", Key: key}
	case end == "\x00":
		end = ""
	}
	return Deletion{Index: index, Kind: "Range", Key: key, End: end}
}

// directory is a key up to its last slash.
func directory(key string) string { return key[:strings.LastIndexByte(key, '/')+1] }

// shared returns the directory that a key has in common with the lease's other keys. If the lease has no other keys, the result is the key
// itself.
func shared(leased map[int64]string, lease int64, key string) string {
	prefix, found := leased[lease]
	if !found || prefix == key {
		return key
	}
	for prefix = directory(prefix); !strings.HasPrefix(key, prefix); {
		prefix = directory(prefix[:len(prefix)-1])
	}
	return prefix
}
