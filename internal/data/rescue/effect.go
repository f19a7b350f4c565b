package rescue

import (
	"cmp"
	"maps"
	"slices"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"

	"github.com/etcdmember/kubectl-etcdmember/internal/data/backend"
)

// effect is what a request does to the keys at one revision. Effects are used only to check a database. The rescued data is always produced
// by etcd itself.
type effect struct {
	*audit
	index    uint64
	revision int64
	// known reports whether the revision shows a key in the state that the request saw. If known is nil, that is true for all keys.
	known func(key string) bool

	// changes has the put of each key, or nil for its deletion.
	changes map[string]*pb.PutRequest
	// undecided is true if the request may have done anything. mayFail is true if the request may have done nothing instead of the changes.
	undecided, mayFail bool
}

// maxVisits bounds the keys that an audit visits for ranges. Requests beyond that are undecided.
const maxVisits = 20_000_000

func (a *audit) effectOf(r *pb.InternalRaftRequest, index uint64, revision int64, known func(string) bool) *effect {
	e := &effect{audit: a, index: index, revision: revision, known: known, changes: map[string]*pb.PutRequest{}}
	e.apply(r.GetPut(), r.GetDeleteRange(), r.GetTxn())
	if revoke := r.GetLeaseRevoke(); revoke != nil {
		e.mayFail = !a.hadLease(revoke.GetID(), index)
		for _, key := range a.keys.leased[revoke.GetID()] {
			if kv := a.keys.at(key, revision); kv != nil && kv.Lease == revoke.GetID() {
				e.changes[key] = nil
			}
		}
	}
	maps.DeleteFunc(e.changes, func(key string, _ *pb.PutRequest) bool { return !e.isKnown(key) })
	return e
}

func (e *effect) isKnown(key string) bool { return e.known == nil || e.known(key) }

// existing returns the keys of a range before the request.
func (e *effect) existing(r keyRange) (all []*backend.Record) {
	keys := e.keys.in(r)
	if r.end != "" {
		if e.visits += len(keys); e.visits > maxVisits {
			e.undecided = true
			return nil
		}
	}
	for _, key := range keys {
		if kv := e.keys.at(key, e.revision); kv != nil {
			all = append(all, kv)
		}
	}
	return all
}

func (e *effect) apply(put *pb.PutRequest, del *pb.DeleteRangeRequest, txn *pb.TxnRequest) {
	switch {
	case put != nil:
		key := string(put.GetKey())
		e.changes[key] = put
		noKey := (put.GetIgnoreValue() || put.GetIgnoreLease()) && (!e.isKnown(key) || e.keys.at(key, e.revision) == nil)
		noLease := put.GetLease() != 0 && !e.hadLease(put.GetLease(), e.index)
		e.mayFail = e.mayFail || noKey || noLease
	case del != nil:
		r := keyRange{string(del.GetKey()), string(del.GetRangeEnd())}
		for key, put := range e.changes {
			e.undecided = e.undecided || (put != nil && r.has(key))
		}
		for _, kv := range e.existing(r) {
			e.changes[kv.Key] = nil
		}
	case txn != nil:
		branch := txn.GetSuccess()
		if slices.ContainsFunc(txn.GetCompare(), func(c *pb.Compare) bool { return !e.isMet(c) }) {
			branch = txn.GetFailure()
		}
		for _, op := range branch {
			e.mayFail = e.mayFail || op.GetRequestRange().GetRevision() != 0 // The revision may be compacted.
			e.apply(op.GetRequestPut(), op.GetRequestDeleteRange(), op.GetRequestTxn())
		}
	}
}

// isMet evaluates a comparison. etcd does so before any operation, also in nested transactions.
func (e *effect) isMet(c *pb.Compare) bool {
	r := keyRange{string(c.GetKey()), string(c.GetRangeEnd())}
	if !e.isKnown(r.key) || (e.known != nil && r.end != "") {
		e.undecided = true
		return false
	}
	found := e.existing(r)
	if len(found) == 0 {
		return c.GetTarget() != pb.Compare_VALUE && e.isMetBy(c, &backend.Record{})
	}
	return !slices.ContainsFunc(found, func(kv *backend.Record) bool { return !e.isMetBy(c, kv) })
}

func (e *effect) isMetBy(c *pb.Compare, kv *backend.Record) bool {
	order := 0
	switch c.GetTarget() {
	case pb.Compare_VERSION:
		order = cmp.Compare(kv.Version, c.GetVersion())
	case pb.Compare_CREATE:
		order = cmp.Compare(kv.Created, c.GetCreateRevision())
	case pb.Compare_MOD:
		order = cmp.Compare(kv.Main, c.GetModRevision())
	case pb.Compare_LEASE:
		order = cmp.Compare(kv.Lease, c.GetLease())
	case pb.Compare_VALUE:
		order = cmp.Compare(kv.Value, backend.Sum(c.GetValue()))
		e.undecided = e.undecided || c.GetResult() == pb.Compare_GREATER || c.GetResult() == pb.Compare_LESS // Hashes do not preserve order.
	}
	switch c.GetResult() {
	case pb.Compare_EQUAL:
		return order == 0
	case pb.Compare_NOT_EQUAL:
		return order != 0
	case pb.Compare_GREATER:
		return order > 0
	case pb.Compare_LESS:
		return order < 0
	}
	return true
}

// writes reports whether the request creates a revision, unless the request is denied.
func (e *effect) writes() bool { return len(e.changes) > 0 && !e.undecided && !e.mayFail }

// canProduce reports whether the request may have created the records of a revision.
func (e *effect) canProduce(records []*backend.Record) bool {
	left := map[string]*backend.Record{}
	for _, r := range records {
		left[r.Key] = r
	}
	same := maps.EqualFunc(e.changes, left, func(put *pb.PutRequest, r *backend.Record) bool {
		return (put == nil && r.Tombstone) || (put != nil && canPutProduce(put, r))
	})
	return len(records) > 0 && (same || e.undecided)
}

// canPutProduce reports whether a put may have created a record of its key.
func canPutProduce(put *pb.PutRequest, r *backend.Record) bool {
	return r != nil && !r.Tombstone && (put.GetIgnoreValue() || backend.Sum(put.GetValue()) == r.Value)
}
