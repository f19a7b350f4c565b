// Package dbfile helps tests that read or damage a member's database file. The file can lack an acknowledged write, because followers lag
// and members commit in batches.
package dbfile

import (
	"bytes"
	"context"
	"crypto/rand"
	"os"
	"path/filepath"
	"testing"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
)

const patience = 2 * time.Minute

// File reports whether a member's database file has a text.
type File func(text string) bool

// In returns the File of a data directory on this machine.
func In(dataDir string) File {
	return func(text string) bool {
		content, _ := os.ReadFile(filepath.Join(dataDir, "member", "snap", "db"))
		return bytes.Contains(content, []byte(text))
	}
}

// WaitWritten waits until all earlier writes are committed to each file. It writes a marker key twice. The first value shows that the
// commit has begun, and the second shows that the commit has finished.
func WaitWritten(t testing.TB, client clientv3.KV, files ...File) {
	t.Helper()
	ctx, cancel := context.WithTimeout(t.Context(), patience)
	defer cancel()
	for range 2 {
		marker := rand.Text()
		if _, err := client.Put(ctx, "lab/written", marker); err != nil {
			t.Fatalf("writing a marker: %v", err)
		}
		for i, has := range files {
			for ; !has(marker); time.Sleep(50 * time.Millisecond) {
				if ctx.Err() != nil {
					t.Fatalf("database file %d of %d lacks a write after %s", i+1, len(files), patience)
				}
			}
		}
	}
}
