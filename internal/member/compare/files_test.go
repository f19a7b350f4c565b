package compare

import (
	"context"
	"errors"
	"strings"
	"testing"

	"github.com/etcdmember/kubectl-etcdmember/internal/data/boltfile"
	"github.com/etcdmember/kubectl-etcdmember/internal/data/keyhash"
)

// filesWith returns a FileHasher that reports these hashes, or an error if there are none.
func filesWith(t *testing.T, hashes ...uint32) FileHasher {
	return func(_ context.Context, revision int64, heads [][]byte, _ func(int, int64)) (sums []keyhash.Result, _ error) {
		for i, hash := range hashes {
			if _, err := boltfile.AtCommit(nil, heads[i]); err != nil {
				t.Error(err)
			}
			sums = append(sums, keyhash.Result{Revision: revision, CompactRevision: 3, Hash: hash, CurrentKeys: 1})
		}
		if sums == nil {
			return nil, errors.New("the pod was evicted")
		}
		return sums, nil
	}
}

func TestEqualFilesAreAccepted(t *testing.T) {
	large := strings.Repeat("a", 4<<20)
	results := hashesOf(t, Options{NeedsAll: true, Files: filesWith(t, 7, 7)}, at(9, 3, large), at(9, 3, large))
	if wantHashes(t, results, "aa", 9, 3); results[0].Hash.Hash != 7 {
		t.Errorf("got the hash %x of the stream, want that of the file", results[0].Hash.Hash)
	}
}

func TestOtherResultsOfFilesAreConfirmed(t *testing.T) {
	for _, files := range []FileHasher{filesWith(t, 7, 8), filesWith(t)} {
		wantHashes(t, hashesOf(t, Options{NeedsAll: true, Files: files}, at(9, 3, "a"), at(9, 3, "a")), "aa", 9, 3)
		wantHashes(t, hashesOf(t, Options{NeedsAll: true, Files: files}, at(9, 3, "a"), at(9, 3, "b")), "ab", 9, 3)
	}
}

// TestFilesNeedOpenSnapshots uses snapshots that fit into the buffers, so that the members have closed them.
func TestFilesNeedOpenSnapshots(t *testing.T) {
	for _, r := range hashesOf(t, Options{NeedsAll: true, Files: filesWith(t, 7, 7)}, at(9, 3, "a"), at(9, 3, "a")) {
		if r.Hash != nil && r.Hash.Hash == 7 {
			t.Error("the hash of a file counts although its snapshot had ended")
		}
	}
}
