package datadir

import (
	"hash/fnv"

	"go.etcd.io/raft/v3/raftpb"
)

// origin finds the first request of a WAL. The earlier entries are determined by etcd's flags. They are the initial members and the first
// leader's empty entry.
type origin struct {
	// read is the last entry of the log's gapless beginning.
	read uint64
	// index and sum are the request's index and checksum. They are 0 if no request was found.
	index, sum uint64
}

func (o *origin) note(e *raftpb.Entry) {
	if e.GetIndex() <= o.index {
		o.index, o.sum = 0, 0 // Another leader has replaced the uncommitted request.
	}
	if o.index != 0 || e.GetIndex() > o.read+1 {
		return
	}
	o.read = e.GetIndex()
	if sum := OriginOf(e); sum != 0 {
		o.index, o.sum = e.GetIndex(), sum
	}
}

// OriginOf returns the value of Survey.Origin for a WAL whose first request is an entry. It returns 0 if the entry is no request.
func OriginOf(e *raftpb.Entry) uint64 {
	if e.GetType() != raftpb.EntryNormal || len(e.GetData()) == 0 {
		return 0
	}
	h := fnv.New64a()
	_, _ = h.Write(e.GetData())
	return h.Sum64()
}
