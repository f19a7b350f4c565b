package datadir

import (
	"path/filepath"
	"testing"

	"go.etcd.io/raft/v3/raftpb"

	"github.com/etcdmember/kubectl-etcdmember/internal/data/raftlog"
)

// versionOf35 is the request by which etcd 3.5.35 has published the cluster's version.
const versionOf35 = "\x08\x82\x8e\xd6\xd3\x8f\xd3\xe8\x869\x12\x03PUT\x1a\n/0/version\"\x053.5.0(\x002\x008\x00H\x00P\x00X\x00`\x00h\x00p\x00x\x00\x80\x01\x00"

// TestV2Request: requests of the v2 API count until a snapshot follows them, or another leader's entries replace them.
func TestV2Request(t *testing.T) {
	begin := func() *member {
		m := newMember(t, Paths{Data: filepath.Join(t.TempDir(), "data")}, 3)
		m.apply(10)
		m.index++
		must(t, m.wal.Save(m.state(m.index-1), []*raftpb.Entry{{Index: new(m.index), Term: new(m.term), Data: []byte(versionOf35)}}))
		return m
	}
	want := func(t *testing.T, m *member, want uint64) {
		t.Helper()
		p := m.close()
		if s, err := Sanity(t.Context(), p); err != nil || s.V2Request != want {
			t.Errorf("%+v, %v, want %d", s, err, want)
		}
	}
	t.Run("the next start reads it", func(t *testing.T) {
		m := begin()
		at := m.index
		m.apply(10)
		want(t, m, at)
	})
	t.Run("there is a snapshot after it", func(t *testing.T) {
		m := begin()
		m.apply(1)
		m.snapshot()
		m.apply(10)
		want(t, m, 0)
	})
	t.Run("it was not committed, and replaced", func(t *testing.T) {
		m := begin()
		m.index--
		m.term++
		m.apply(10)
		want(t, m, 0)
	})
	t.Run("requests of v3", func(t *testing.T) {
		for _, request := range []string{
			"\"\x06\n\x01a\x12\x01b\xa2\x06\n\x08\x83\x8e\xd6\xd3\x8f\xd3\xe8\x869", // a write, of etcd 3.5.35
			"",                             // a leader's first entry
			"\x08\x01\"\x04\n\x00\x12\x00", // with its ID in field 1
		} {
			if raftlog.IsV2([]byte(request)) {
				t.Errorf("%q is taken for one of v2", request)
			}
		}
	})
}
