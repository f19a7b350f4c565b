package datadir

import (
	"encoding/json"

	"go.etcd.io/raft/v3/raftpb"

	"github.com/etcdmember/kubectl-etcdmember/internal/data/raftlog"
)

// noteV2 records an entry that etcd 3.7 and later cannot apply. An uncommitted entry may be replaced by another entry with the same index.
func (s *walScan) noteV2(e *raftpb.Entry) {
	n := len(s.v2)
	for n > 0 && s.v2[n-1] >= e.GetIndex() {
		n--
	}
	s.v2 = s.v2[:n]
	if e.GetType() == raftpb.EntryNormal && raftlog.IsV2(e.GetData()) {
		s.v2 = append(s.v2, e.GetIndex())
		if raftlog.WritesV2Key(e.GetData()) {
			s.v2Write = e.GetIndex()
		}
	}
}

// v2After returns the last v2 entry that a start from a snapshot reads, or 0 if there is none.
func (s *walScan) v2After(start position) uint64 {
	if n := len(s.v2); n > 0 && s.v2[n-1] > start.index {
		return s.v2[n-1]
	}
	return 0
}

// hasV2Keys says whether the v2 store in a snapshot of the log has keys of clients.
func hasV2Keys(store []byte) bool {
	var s struct {
		Root struct {
			Children map[string]struct{ Children map[string]struct{} }
		}
	}
	return json.Unmarshal(store, &s) == nil && len(s.Root.Children[raftlog.V2KeysDir].Children) > 0
}
