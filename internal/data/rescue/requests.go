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

// requests is an index of the requests in the WAL. The WAL does not record whether a request succeeded. All lists of entries are in
// ascending order.
type requests struct {
	seed maphash.Seed
	// keys maps a key's hash to the first entry that gives the key a value, or to 0 if all puts keep the existing value. puts lists the
	// entries by the hash of key and value.
	keys map[uint64]uint64
	puts map[uint64][]uint64
	// writes are the entries that may make a revision.
	writes []uint64
	// dated lists the entries that put a key unconditionally, or on a condition that is true only once. A request that creates a key only
	// if the key is missing is left out, because such a request can fail repeatedly.
	dated []uint64
	// conditional are the writes that depend on a comparison.
	conditional []uint64
	// leased contains the hashes of the keys that a put attaches to a lease. named contains the hash of each key and revision that a
	// transaction expects.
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
	// switches lists the entries that turn authentication or an alarm on or off. settings also lists the entries that change users and
	// roles.
	switches, settings []uint64
	// earlier is true if an entry names a revision that the preceding entries cannot have created.
	earlier bool
	v2Keys  bool
}

type versionChange struct {
	index   uint64
	version string
}

// requestOf returns the request in an entry, or nil if the entry has no v3 request.
func requestOf(e *raftpb.Entry) *pb.InternalRaftRequest {
	var r pb.InternalRaftRequest
	if e.GetType() != raftpb.EntryNormal || len(e.GetData()) == 0 || raftlog.IsV2(e.GetData()) || proto.Unmarshal(e.GetData(), &r) != nil {
		return nil
	}
	return &r
}

// eachOperation visits the operations in both branches of a transaction, including nested transactions.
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
				q.versions = append(q.versions, versionChange{e.GetIndex(), safety.ClusterMinor(value)})
			}
		}
		return nil
	})
}

func (q *requests) keyHash(key string) uint64 { return maphash.String(q.seed, key) }

// putHash combines the hashes of a key and a value. A put that keeps the existing value is indexed by the key's hash alone.
func (q *requests) putHash(key, value uint64) uint64 {
	return maphash.Comparable(q.seed, [2]uint64{key, value})
}

// writerOf returns the entry that created a record. It returns 0 unless exactly one entry can have done so.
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
		q.versions = append(q.versions, versionChange{index, safety.ClusterMinor(v.GetVer())})
	}
}

// LogsWrites reports whether any entry of the WAL may make a revision.
func (d *Data) LogsWrites() bool { return d.requests == nil || len(d.requests.writes) > 0 }

// between returns the part of a list of entries from first to last.
func between(list []uint64, first, last uint64) []uint64 {
	from, _ := slices.BinarySearch(list, first)
	to, _ := slices.BinarySearch(list, last+1)
	return list[from:max(from, to)]
}
