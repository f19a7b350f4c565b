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

// unknownTTL, in seconds, is that of a lease whose own is lost. Without the lease its keys would never expire.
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

// leaseEvent returns the last one of a lease among some entries.
func (q *requests) leaseEvent(id int64, first, last uint64) (leaseEvent, bool) {
	events := q.leases[id]
	if n := sort.Search(len(events), func(i int) bool { return events[i].index > last }); n > 0 && events[n-1].index >= first {
		return events[n-1], true
	}
	return leaseEvent{}, false
}

// hadLease says that a lease surely existed before an entry.
func (a *audit) hadLease(id int64, index uint64) bool {
	if _, since := a.leaseEvent(id, index, a.keys.ConsistentIndex); !since && hasLease(a.keys.Contents, id) {
		return true
	}
	e, _ := a.leaseEvent(id, a.first, index-1)
	return e.granted && !a.denial.possible(e.index, e.by)
}

// leaseFlaw says how the leases contradict the WAL. Empty: they do not.
func (a *audit) leaseFlaw() string {
	// etcd 3.4 records its index only with a write to a key, so it may have applied later entries.
	indexLags := a.keys.ConsistentTerm == 0
	for _, id := range slices.Sorted(maps.Keys(a.leases)) {
		if _, later := a.leaseEvent(id, a.keys.ConsistentIndex+1, math.MaxUint64); later && indexLags {
			continue
		}
		e, found := a.leaseEvent(id, a.first, a.keys.ConsistentIndex)
		if found && e.granted != hasLease(a.keys.Contents, id) && !a.denial.possible(e.index, e.by) {
			return fmt.Sprintf("its lease %x is not as entry %d of the WAL has left it", id, e.index)
		}
	}
	return ""
}

// leaseDisagreement names a lease that only one of two databases has, although no entry since the earlier one is about it.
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

// setLeases makes the leases of a database those that the WAL shows at its index. It also adds, and counts, the missing ones that its keys
// or later entries need.
func (d *Data) setLeases(keys *keyspace) (unknown int) {
	leases, index := map[string][]byte{}, keys.ConsistentIndex
	maps.Copy(leases, keys.Buckets[backend.BucketLease])
	keys.Buckets[backend.BucketLease] = leases
	grant := func(id, ttl int64) {
		if leases[leaseKey(id)] == nil {
			leases[leaseKey(id)], _ = proto.Marshal(&leasepb.Lease{ID: id, TTL: ttl}) // numbers can't be invalid
		}
	}
	for id, events := range d.requests.leases {
		switch e, found := d.requests.leaseEvent(id, 0, index); {
		case e.granted:
			grant(id, e.ttl)
		case found, events[0].granted:
			delete(leases, leaseKey(id))
		default: // a later entry revokes it
			grant(id, unknownTTL)
		}
	}
	known := len(leases)
	for _, r := range keys.current() {
		if r.Lease != 0 {
			grant(r.Lease, unknownTTL)
		}
	}
	for id, used := range d.requests.lastUse {
		if used > index && len(d.requests.leases[id]) == 0 {
			grant(id, unknownTTL)
		}
	}
	return len(leases) - known
}
