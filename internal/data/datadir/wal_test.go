package datadir

import (
	"os"
	"path/filepath"
	"slices"
	"testing"

	"go.etcd.io/etcd/server/v3/storage/wal"
	"go.etcd.io/etcd/server/v3/storage/wal/walpb"
	"go.etcd.io/raft/v3/raftpb"
	"google.golang.org/protobuf/proto"

	"github.com/etcdmember/kubectl-etcdmember/internal/data/raftlog"
)

// TestCut cuts the log after each byte of its last records.
func TestCut(t *testing.T) {
	for _, voters := range []int{1, 3} {
		m := newMember(t, Paths{Data: filepath.Join(t.TempDir(), "data")}, voters)
		m.apply(20)
		m.be.ForceCommit()
		m.log(5) // not applied, as in the last 100 ms before a kill
		applied := m.index - 5
		p := m.close()
		path := logFiles(t, p)[0]
		whole, err := os.ReadFile(path)
		must(t, err)
		last := end(t, path)
		torn, lost := 0, 0
		for at := last - 300; at <= last+8; at++ {
			for _, kept := range [][]byte{whole[:at], slices.Concat(whole[:at], make([]byte, len(whole)-at))} {
				must(t, os.WriteFile(path, kept, 0o600))
				s, err := Full(t.Context(), p)
				switch {
				case err == nil:
					if s.TornTail {
						torn++
					}
					if s.LastIndex < applied && (voters == 1 || len(kept) < len(whole)) || s.LastIndex+s.Unlogged < applied {
						t.Fatalf("cut after %d bytes: the log ends with %d, %d are applied", at, s.LastIndex, applied)
					}
				case part(t, err) != PartWAL:
					t.Fatal(err)
				default:
					lost++
				}
			}
		}
		if torn == 0 || lost == 0 {
			t.Errorf("%d torn, %d lost", torn, lost)
		}
		// Down to nothing: from where on it is lost, it stays so.
		for at := last - 5000; at > 200; at -= 97 {
			must(t, os.WriteFile(path, whole[:at], 0o600))
			if _, err := Full(t.Context(), p); part(t, err) != PartWAL {
				t.Fatalf("cut after %d bytes of %d: %v", at, last, err)
			}
		}
	}
}

// TestLostBatch: what was not synced may be there in part after a loss of power, however much it is.
func TestLostBatch(t *testing.T) {
	m := newMember(t, Paths{Data: filepath.Join(t.TempDir(), "data")}, 3)
	m.apply(3)
	at, size := m.index, 0
	var batch []*raftpb.Entry
	for i := range uint64(20000) {
		batch = append(batch, &raftpb.Entry{Index: new(at + 1 + i), Term: proto.Uint64(2), Data: []byte("entry")})
	}
	must(t, m.wal.Save(&raftpb.HardState{}, batch))
	p := m.close()
	path := logFiles(t, p)[0]
	edit(t, path, func(b []byte) []byte {
		size = len(b)
		clear(b[4096:8192])
		return b
	})
	// It is the last segment only if no other was begun after it.
	for _, other := range logFiles(t, p)[1:] {
		must(t, os.Remove(other))
	}
	s, err := Full(t.Context(), p)
	if err != nil || s.LastIndex <= at || s.LastIndex > at+500 || size < 1<<19 {
		t.Errorf("%+v, %v, %d bytes", s, err, size)
	}
}

// TestUnlogged: what etcd since 3.6 leaves if it is killed as a follower, and what it never leaves.
func TestUnlogged(t *testing.T) {
	for _, test := range []struct {
		name          string
		voters, ahead int
		shorten       bool
		want          uint64
		part          string
	}{
		{name: "a follower that was about to write", voters: 3, ahead: 40, want: 40},
		{name: "small entries after larger ones", voters: 3, ahead: 40000, want: 40000},
		{name: "more than fits one batch, however small they are", voters: 3, ahead: 70000, part: PartWAL},
		{name: "the only voter", voters: 1, ahead: 1, part: PartWAL},
		{name: "a file that was cut", voters: 3, ahead: 1, shorten: true, part: PartWAL},
	} {
		t.Run(test.name, func(t *testing.T) {
			m := newMember(t, Paths{Data: filepath.Join(t.TempDir(), "data")}, test.voters)
			m.apply(20)
			m.index += uint64(test.ahead)
			m.put("ahead")
			m.applied()
			p := m.close()
			if test.shorten {
				path := logFiles(t, p)[0]
				must(t, os.Truncate(path, int64(end(t, path))))
			}
			s, err := Full(t.Context(), p)
			if part(t, err) != test.part || err == nil && s.Unlogged != test.want {
				t.Errorf("%+v, %v", s, err)
			}
			if test.shorten {
				// etcd's own repair has cut it.
				must(t, os.WriteFile(logFiles(t, p)[0]+".broken", nil, 0o600))
				if s, err := Full(t.Context(), p); err != nil || s.Unlogged != 1 {
					t.Errorf("%+v, %v", s, err)
				}
			}
		})
	}
	t.Run("a member that has just bootstrapped its cluster", func(t *testing.T) {
		m := newMember(t, Paths{Data: filepath.Join(t.TempDir(), "data")}, 1)
		p := m.close()
		path := logFiles(t, p)[0]
		edit(t, path, func(b []byte) []byte {
			at := 0
			for rec := new(walpb.Record); rec.GetType() != wal.EntryType; {
				n := raftlog.ParseFrame(b[at:], rec)
				if rec.GetType() == wal.EntryType {
					break
				}
				at += n
			}
			clear(b[at:])
			return b
		})
		if s, err := Full(t.Context(), p); err != nil || s.Unlogged != 1 {
			t.Errorf("%+v, %v", s, err)
		}
	})
}

// TestOverwritten: entries that were not committed are replaced by those of another leader.
func TestOverwritten(t *testing.T) {
	m := newMember(t, Paths{Data: filepath.Join(t.TempDir(), "data")}, 3)
	m.apply(10)
	at := m.index
	for i := range uint64(5) {
		must(t, m.wal.Save(&raftpb.HardState{}, []*raftpb.Entry{{Index: new(at + 1 + i), Term: proto.Uint64(2), Data: []byte("lost")}}))
	}
	m.term = 3
	m.apply(2)
	s, err := Full(t.Context(), m.close())
	if err != nil || s.LastIndex != at+2 || s.Term != 3 || s.ConsistentIndex != at+2 {
		t.Errorf("%+v, %v", s, err)
	}
}
