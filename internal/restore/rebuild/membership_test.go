package rebuild

import (
	"encoding/binary"
	"encoding/json"
	"errors"
	"path/filepath"
	"strings"
	"testing"

	"go.etcd.io/bbolt"

	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
)

// database writes one with a membership and revisions.
func database(t *testing.T, members []restore.Peer, revisions ...int64) string {
	t.Helper()
	file := filepath.Join(t.TempDir(), "snapshot.db")
	db, err := bbolt.Open(file, 0o600, nil)
	if err != nil {
		t.Fatal(err)
	}
	err = db.Update(func(tx *bbolt.Tx) error {
		list, err := tx.CreateBucket([]byte("members"))
		if err != nil {
			return err
		}
		for _, m := range members {
			text, _ := json.Marshal(map[string]any{"name": m.Name, "peerURLs": m.PeerURLs})
			if err := list.Put([]byte(m.Name), text); err != nil {
				return err
			}
		}
		keys, err := tx.CreateBucket([]byte("key"))
		for _, r := range revisions {
			key := make([]byte, revisionSize)
			binary.BigEndian.PutUint64(key, uint64(r))
			err = errors.Join(err, keys.Put(key, []byte("value")))
		}
		return err
	})
	if err := errors.Join(err, db.Close()); err != nil {
		t.Fatal(err)
	}
	return file
}

// TestAnotherCluster: members must not get the URLs of another cluster, whose names they would look up for ever.
func TestAnotherCluster(t *testing.T) {
	for _, c := range []struct{ name, url, words string }{
		{"main-1", "https://main-1.main-peer.etcd.svc:2380", ""},
		{"other-1", "https://other-1.other-peer.etcd.svc:2380", "belongs to another cluster"},
		{"main-1", "https://main-1.main-peer.test.svc:2380", "belongs to another cluster"},
		{"main-1", "https://10.0.0.1:2380", "cannot be derived"},
	} {
		p := &Pod{Job: restore.Job{Member: restore.Peer{Name: "main-0"}, Members: []restore.Peer{{Name: "main-0"}, {Name: "main-1"}}, Namespace: "etcd", Service: "main-peer"}}
		err := p.addURLs(database(t, []restore.Peer{{Name: c.name, PeerURLs: []string{c.url}}}))
		if c.words == "" {
			if err != nil || p.Job.Member.PeerURLs[0] != "https://main-0.main-peer.etcd.svc:2380" {
				t.Errorf("%s: %v, %v", c.url, p.Job.Member, err)
			}
		} else if !errors.Is(err, ErrFinal) || !strings.Contains(err.Error(), c.words) {
			t.Errorf("%s: %v", c.url, err)
		}
	}
}

func TestRevisionOf(t *testing.T) {
	for _, revisions := range [][]int64{{7}, {1, 2, 1 << 40, 7}, {0}} {
		want := revisions[0]
		for _, r := range revisions {
			want = max(want, r)
		}
		if got, err := revisionOf(database(t, nil, revisions...)); err != nil || got != want {
			t.Errorf("%v: %d, %v", revisions, got, err)
		}
	}
	if _, err := revisionOf(filepath.Join(t.TempDir(), "none")); err == nil {
		t.Error("a missing file has a revision")
	}
}
