package rescue

import (
	"cmp"
	"context"
	"hash/maphash"
	"slices"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"go.etcd.io/raft/v3/raftpb"
	"google.golang.org/protobuf/proto"

	"github.com/etcdmember/kubectl-etcdmember/internal/data/backend"
	"github.com/etcdmember/kubectl-etcdmember/internal/data/raftlog"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
)

// requests is an index of what the log's entries ask for. Whether a request has succeeded is not in the log. Lists of entries are in rising order.
type requests struct {
	seed maphash.Seed
	// keys has the first entry that gives a key a value, by the key's hash; 0: all keep its value. puts has the entries by the hash of key and value.
	keys map[uint64]uint64
	puts map[uint64][]uint64
	// writes are the entries that may make a revision.
	writes []uint64
	// dated are those that put a key without a condition, or on one that holds only once. "Create it if it is missing" may fail again and again.
	dated []uint64
	// conditional are the writes that depend on a comparison.
	conditional []uint64
	// leased has the hashes of the keys that a put gives a lease, and named those of keys with a revision that a transaction expects of them.
	leased, named map[uint64]bool
	leases        map[int64][]leaseEvent
	// lastUse has the last entry that puts a key with a lease.
	lastUse map[int64]uint64
	// compactions has the last entry that compacts at a revision.
	compactions map[int64]uint64
	// touches has the entries that put or delete one key, by its hash.
	touches map[uint64][]uint64
	// lastPut is the last entry that puts a key, and lastSweep the last that deletes a range or revokes a lease.
	lastPut, lastSweep uint64
	// versions are the changes of the cluster's version.
	versions []versionChange
	// switches are the entries that turn authentication or an alarm on or off. settings also has those that change users and roles.
	switches, settings []uint64
	// earlier says that an entry names a revision that the entries before it can't have made.
	earlier bool
	v2Keys  bool
}

type versionChange struct {
	index   uint64
	version string
}

// requestOf returns that of an entry. Nil: it has none of the v3 API.
func requestOf(e *raftpb.Entry) *pb.InternalRaftRequest {
	var r pb.InternalRaftRequest
	if e.GetType() != raftpb.EntryNormal || len(e.GetData()) == 0 || raftlog.IsV2(e.GetData()) || proto.Unmarshal(e.GetData(), &r) != nil {
		return nil
	}
	return &r
}

// eachOperation visits those of both branches, also of nested transactions.
func eachOperation(txn *pb.TxnRequest, visit func(*pb.RequestOp)) {
	for _, op := range slices.Concat(txn.GetSuccess(), txn.GetFailure()) {
		visit(op)
		eachOperation(op.GetRequestTxn(), visit)
	}
}

// operations visits the puts and deletions of a request.
func operations(r *pb.InternalRaftRequest, put func(*pb.PutRequest), del func(*pb.DeleteRangeRequest)) {
	visit := func(p *pb.PutRequest, d *pb.DeleteRangeRequest) {
		if p != nil {
			put(p)
		}
		if d != nil {
			del(d)
		}
	}
	visit(r.GetPut(), r.GetDeleteRange())
	eachOperation(r.GetTxn(), func(op *pb.RequestOp) { visit(op.GetRequestPut(), op.GetRequestDeleteRange()) })
}

func readRequests(ctx context.Context, log *raftlog.Log) (*requests, error) {
	q := &requests{
		seed: maphash.MakeSeed(), keys: map[uint64]uint64{}, puts: map[uint64][]uint64{}, leased: map[uint64]bool{}, named: map[uint64]bool{},
		leases: map[int64][]leaseEvent{}, touches: map[uint64][]uint64{}, lastUse: map[int64]uint64{}, compactions: map[int64]uint64{},
	}
	return q, log.Each(ctx, 0, log.Last(), func(e *raftpb.Entry) error {
		if r := requestOf(e); r != nil {
			q.note(e.GetIndex(), r)
		} else if e.GetType() == raftpb.EntryNormal {
			q.v2Keys = q.v2Keys || raftlog.WritesV2Key(e.GetData())
			if path, value := raftlog.V2Write(e.GetData()); path == "/0/version" {
				q.versions = append(q.versions, versionChange{e.GetIndex(), safety.Minor(value)})
			}
		}
		return nil
	})
}

func (q *requests) keyHash(key string) uint64 { return maphash.String(q.seed, key) }

// putHash is that of a key with a value, by their hashes. A put that keeps the value has the key's own.
func (q *requests) putHash(key, value uint64) uint64 {
	return maphash.Comparable(q.seed, [2]uint64{key, value})
}

// writerOf is the entry that has made a record, if only one can have. Otherwise it is 0.
func (q *requests) writerOf(r *backend.Record) uint64 {
	key := q.keyHash(r.Key)
	if entries := q.puts[q.putHash(key, r.Value)]; len(entries) == 1 && len(q.puts[key]) == 0 && !r.Tombstone {
		return entries[0]
	}
	return 0
}

// isNamed says that a client has seen a record's revision.
func (q *requests) isNamed(r *backend.Record) bool {
	return q.named[q.putHash(q.keyHash(r.Key), uint64(r.Main))]
}

func (q *requests) noteSettings(index uint64, r *pb.InternalRaftRequest) {
	switches := r.GetAuthEnable() != nil || r.GetAuthDisable() != nil || r.GetAlarm().GetAction() != pb.AlarmRequest_GET
	users := r.GetAuthUserAdd() != nil || r.GetAuthUserDelete() != nil || r.GetAuthUserChangePassword() != nil
	roles := r.GetAuthRoleAdd() != nil || r.GetAuthRoleDelete() != nil || r.GetAuthUserGrantRole() != nil || r.GetAuthUserRevokeRole() != nil
	permissions := r.GetAuthRoleGrantPermission() != nil || r.GetAuthRoleRevokePermission() != nil
	if switches {
		q.switches = append(q.switches, index)
	}
	if switches || users || roles || permissions {
		q.settings = append(q.settings, index)
	}
}

func (q *requests) note(index uint64, r *pb.InternalRaftRequest) {
	puts, deletes := false, r.GetLeaseRevoke() != nil
	operations(r, func(p *pb.PutRequest) {
		hash := q.keyHash(string(p.GetKey()))
		q.touches[hash] = append(q.touches[hash], index)
		first := q.keys[hash]
		if q.keys[hash], puts = first, true; !p.GetIgnoreValue() {
			q.keys[hash], hash = cmp.Or(first, index), q.putHash(hash, backend.Sum(p.GetValue()))
		}
		q.puts[hash] = append(q.puts[hash], index)
		if q.lastPut = index; p.GetLease() != 0 {
			q.leased[q.keyHash(string(p.GetKey()))], q.lastUse[p.GetLease()] = true, index
		}
	}, func(del *pb.DeleteRangeRequest) {
		hash := q.keyHash(string(del.GetKey()))
		if deletes, q.touches[hash] = true, append(q.touches[hash], index); len(del.GetRangeEnd()) > 0 {
			q.lastSweep = index
		}
	})
	if puts || deletes {
		q.writes = append(q.writes, index)
		if len(r.GetTxn().GetCompare()) > 0 {
			q.conditional = append(q.conditional, index)
		}
	}
	named := int64(0)
	for _, c := range r.GetTxn().GetCompare() {
		if c.GetResult() == pb.Compare_EQUAL {
			named = max(named, c.GetModRevision())
			q.named[q.putHash(q.keyHash(string(c.GetKey())), uint64(c.GetModRevision()))] = true
		}
	}
	if puts && (len(r.GetTxn().GetCompare()) == 0 || named > 0) {
		q.dated = append(q.dated, index)
	}
	q.earlier = q.earlier || max(named, r.GetCompaction().GetRevision()) > int64(index)
	if c := r.GetCompaction(); c != nil {
		q.compactions[c.GetRevision()] = index
	}
	q.noteLease(index, r)
	q.noteSettings(index, r)
	if v := r.GetClusterVersionSet(); v != nil {
		q.versions = append(q.versions, versionChange{index, safety.Minor(v.GetVer())})
	}
}

// between returns the part of a list of entries from first to last.
func between(list []uint64, first, last uint64) []uint64 {
	from, _ := slices.BinarySearch(list, first)
	to, _ := slices.BinarySearch(list, last+1)
	return list[from:max(from, to)]
}
