package rebuild

import (
	"errors"
	"path/filepath"
	"testing"

	"go.etcd.io/bbolt"

	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
)

// The database stays open and locked, as it is while etcd runs.
func TestAuthOfLockedDatabase(t *testing.T) {
	file := filepath.Join(t.TempDir(), "db")
	db, err := bbolt.Open(file, 0o600, nil)
	if err != nil {
		t.Fatal(err)
	}
	defer db.Close()
	put := func(bucket, key, value string) (sums restore.Checksums) {
		if err := db.Update(func(tx *bbolt.Tx) error {
			b, err := tx.CreateBucketIfNotExists([]byte(bucket))
			return errors.Join(err, b.Put([]byte(key), []byte(value)))
		}); err != nil {
			t.Fatal(err)
		}
		addAuth(t.Context(), file, &sums)
		return sums
	}
	off, on, changed := put("authUsers", "root", "old"), put("auth", "authEnabled", "\x01"), put("authUsers", "root", "new")
	if off.Auth == "" || off.AuthEnabled || !on.AuthEnabled || on.Auth == changed.Auth {
		t.Errorf("got %+v, then %+v, and after a new password %+v", off, on, changed)
	}
}
