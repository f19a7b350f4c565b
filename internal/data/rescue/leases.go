package rescue

import (
	"encoding/binary"
	"fmt"
	"maps"
	"math"
	"slices"
	"sort"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	clientv3 "go.etcd.io/etcd/client/v3"
	"go.etcd.io/etcd/server/v3/lease/leasepb"
	"google.golang.org/protobuf/proto"

	"github.com/etcdmember/kubectl-etcdmember/internal/data/backend"
)

// leaseEvent is a request to grant or to revoke a lease.
type leaseEvent struct {
	index   uint64
	by      *pb.RequestHeader
	granted bool
	ttl     int64
}

// unknownTTL is the TTL, in seconds, of a lease whose original TTL is lost. Without the lease, its keys would never expire.
const unknownTTL = 3600

func leaseKey(id int64) string { return string(binary.BigEndian.AppendUint64(nil, uint64(id))) }

func hasLease(c *backend.Contents, id int64) bool {
	return c.Buckets[backend.BucketLease][leaseKey(id)] != nil
}

func (q *requests) noteLease(index uint64, r *pb.InternalRaftRequest) {
	if grant := r.GetLeaseGrant(); grant != nil && grant.GetTTL() <= clientv3.MaxLeaseTTL {
		q.leases[grant.GetID()] = append(q.leases[grant.GetID()], leaseEvent{index, r.GetHeader(), true, grant.GetTTL()})
	}
	if revoke := r.GetLeaseRevoke(); revoke != nil {
		q.lastSweep = index
		q.leases[revoke.GetID()] = append(q.leases[revoke.GetID()], leaseEvent{index: index, by: r.GetHeader()})
	}
}

// leaseEvent returns the last event of a lease among the entries from first to last.
func (q *requests) leaseEvent(id int64, first, last uint64) (leaseEvent, bool) {
	events := q.leases[id]
	if n := sort.Search(len(events), func(i int) bool { return events[i].index > last }); n > 0 && events[n-1].index >= first {
		return events[n-1], true
	}
	return leaseEvent{}, false
}

// hadLease reports whether a lease certainly existed before an entry.
func (a *audit) hadLease(id int64, index uint64) bool {
	if _, since := a.leaseEvent(id, index, a.keys.ConsistentIndex); !since && hasLease(a.keys.Contents, id) {
		return true
	}
	e, _ := a.leaseEvent(id, a.first, index-1)
	return e.granted && !a.denial.isPossible(e.index, e.by)
}

// leaseFlaw describes how the leases contradict the WAL. It returns an empty string if they are consistent.
func (a *audit) leaseFlaw() string {
	// etcd 3.4 records its index only with a write to a key, so it may have applied later entries.
	indexLags := a.keys.ConsistentTerm == 0
	for _, id := range slices.Sorted(maps.Keys(a.leases)) {
		if _, later := a.leaseEvent(id, a.keys.ConsistentIndex+1, math.MaxUint64); later && indexLags {
			continue
		}
		e, found := a.leaseEvent(id, a.first, a.keys.ConsistentIndex)
		if found && e.granted != hasLease(a.keys.Contents, id) && !a.denial.isPossible(e.index, e.by) {
			return fmt.Sprintf("the state of lease %x contradicts entry %d of the WAL", id, e.index)
		}
	}
	return ""
}

// leaseDisagreement names a lease that only one of two databases has, although no entry after the earlier database grants or revokes that
// lease.
func (q *requests) leaseDisagreement(earlier, later *backend.Contents) string {
	for _, c := range []*backend.Contents{earlier, later} {
		for _, key := range slices.Sorted(maps.Keys(c.Buckets[backend.BucketLease])) {
			id := int64(binary.BigEndian.Uint64([]byte(key)))
			if _, since := q.leaseEvent(id, earlier.ConsistentIndex+1, math.MaxUint64); !since && hasLease(earlier, id) != hasLease(later, id) {
				return fmt.Sprintf("lease %x", id)
			}
		}
	}
	return ""
}

// hasLeaseEventSince reports whether an entry from first on grants or revokes a lease.
func (q *requests) hasLeaseEventSince(id int64, first uint64) bool {
	_, found := q.leaseEvent(id, first, math.MaxUint64)
	return found
}

// setLeases sets a database's leases to the state that the WAL shows at the database's index. Only entries that no gap separates from that
// index are used, because any lease may have been granted or revoked in a gap. setLeases also recreates, and counts, the missing leases
// that keys or later entries need.
func (d *Data) setLeases(keys *keyspace) (recreated int) {
	q, leases, index := d.requests, map[string][]byte{}, keys.ConsistentIndex
	run := d.Log.Around(index)
	maps.Copy(leases, keys.Buckets[backend.BucketLease])
	keys.Buckets[backend.BucketLease] = leases
	grant := func(id int64) {
		if leases[leaseKey(id)] != nil {
			return
		}
		ttl := int64(unknownTTL)
		if e, _ := q.leaseEvent(id, 0, index); e.granted {
			ttl = e.ttl
		}
		leases[leaseKey(id)], _ = proto.Marshal(&leasepb.Lease{ID: id, TTL: ttl}) // Numbers cannot be invalid.
	}
	for id, events := range q.leases {
		last, found := q.leaseEvent(id, run.First, index)
		next := slices.IndexFunc(events, func(e leaseEvent) bool { return e.index > index && e.index <= run.Last })
		switch {
		case last.granted:
			grant(id)
		case found, next >= 0 && events[next].granted:
			delete(leases, leaseKey(id))
		case next >= 0: // A later entry revokes the lease.
			grant(id)
		}
	}
	known := len(leases)
	for _, r := range keys.current() {
		if r.Lease != 0 {
			grant(r.Lease)
		}
	}
	for id, used := range q.lastUse {
		last, found := q.leaseEvent(id, 0, index)
		if used > index && !q.hasLeaseEventSince(id, run.First) && (last.granted || !found) {
			grant(id)
		}
	}
	return len(leases) - known
}

// isLeaseRevoked reports whether the lease of a record was revoked up to the index of c, which was pieced together around a commit.
func (d *Data) isLeaseRevoked(r *backend.Record, commit *Base, c *backend.Contents) bool {
	first := d.Log.Around(c.ConsistentIndex).First
	last, found := d.requests.leaseEvent(r.Lease, 0, c.ConsistentIndex)
	switch {
	case found && last.index >= first:
		return !last.granted
	case hasLease(c, r.Lease):
		return false
	case found && !last.granted:
		return true
	}
	// A key in a page that is in use outweighs the bucket of the leases, which may be stale.
	return !d.requests.hasLeaseEventSince(r.Lease, first) && len(commit.Incomplete) == 0 && commit.Find(r.Revision) == nil
}
