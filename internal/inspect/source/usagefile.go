package source

import (
	"context"
	"crypto/sha256"
	"encoding/binary"
	"errors"
	"fmt"
	"hash/maphash"
	"os"
	"runtime/debug"

	"go.etcd.io/bbolt"
	bolterrors "go.etcd.io/bbolt/errors"
	"go.etcd.io/etcd/api/v3/mvccpb"
	"google.golang.org/protobuf/proto"

	"github.com/etcdmember/kubectl-etcdmember/internal/data/backend"
	"github.com/etcdmember/kubectl-etcdmember/internal/etcd"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// FileUsage sums the sizes of the keys in a snapshot or in the database of a stopped member. The file is not modified. If the context ends,
// the partial result is returned together with the error.
func FileUsage(ctx context.Context, path string, depth int, progress func(*model.Usage)) (u *model.Usage, err error) {
	if err := checkDatabasePath(path); err != nil {
		return nil, err
	}
	// bbolt maps the file into memory and trusts the contents. A damaged file can cause a panic or an access outside the mapping.
	defer debug.SetPanicOnFault(debug.SetPanicOnFault(true))
	defer func() {
		if r := recover(); r != nil {
			u, err = nil, fmt.Errorf("%s is damaged: %v", path, r)
		}
	}()
	db, err := backend.Open(path, backend.ReadOnly)
	switch {
	case errors.Is(err, bolterrors.ErrTimeout):
		return nil, fmt.Errorf("%s is in use by a running etcd. Query that etcd with --endpoints, or save a snapshot first", path)
	case errors.Is(err, os.ErrPermission):
		return nil, fmt.Errorf("can't read the keys: %w", err)
	case err != nil:
		return nil, fmt.Errorf("%s is not a database of etcd: %w", path, err)
	}
	defer db.Close()
	r := &fileReading{path: path, usage: &model.Usage{Depth: depth}, progress: progress}
	err = db.View(func(tx *bbolt.Tx) error { return r.read(ctx, tx) })
	if err != nil && ctx.Err() == nil {
		return nil, err
	}
	return r.usage, err
}

// checkDatabasePath returns a specific error for paths that users commonly mistake for a snapshot.
func checkDatabasePath(path string) error {
	info, err := os.Stat(path)
	switch {
	case err != nil:
		return fmt.Errorf("can't read the keys: %w", err)
	case info.IsDir():
		return fmt.Errorf("%s is a directory. Name the database file, which is member/snap/db in a member's data directory", path)
	case !info.Mode().IsRegular():
		return fmt.Errorf("%s is not a regular file. Save the snapshot to a file first", path)
	case info.Size() == 0:
		return fmt.Errorf("%s is empty", path)
	}
	f, err := os.Open(path)
	if err != nil {
		return fmt.Errorf("can't read the keys: %w", err)
	}
	defer f.Close()
	var start [2]byte
	if _, err := f.ReadAt(start[:], 0); err == nil && start == [2]byte{0x1f, 0x8b} {
		return fmt.Errorf("%s is compressed: decompress it first, with gunzip", path)
	}
	return nil
}

// fileReading holds the state of one call to FileUsage.
type fileReading struct {
	path     string
	usage    *model.Usage
	progress func(*model.Usage)
}

func (r *fileReading) read(ctx context.Context, tx *bbolt.Tx) error {
	info, err := os.Stat(r.path)
	if err != nil {
		return fmt.Errorf("can't read the keys: %w", err)
	}
	if info.Size() < tx.Size() {
		return fmt.Errorf("%s is truncated: it has %d of %d bytes", r.path, info.Size(), tx.Size())
	}
	if err := r.verify(ctx, info.Size()); err != nil {
		return err
	}
	keys := tx.Bucket([]byte("key"))
	if keys == nil {
		return fmt.Errorf("%s is not an etcd database: it has no bucket with keys", r.path)
	}
	r.usage.DBSize = tx.Size()
	if err := r.keys(ctx, keys); err != nil {
		return err
	}
	// The pages in use are the pages of the buckets and the two meta pages.
	s := tx.Cursor().Bucket().Stats()
	r.usage.DBSizeInUse = int64(s.BranchPageN+s.BranchOverflowN+s.LeafPageN+s.LeafOverflowN+2) * int64(tx.DB().Info().PageSize)
	return nil
}

// verify checks the checksum at the end of a snapshot. A member's own database has no checksum. As in etcdutl, the two are distinguished by
// size, because the size of a database is a multiple of the disk sector size.
func (r *fileReading) verify(ctx context.Context, size int64) error {
	const sector = 512
	switch size % sector {
	case 0:
		return nil
	case sha256.Size:
	default:
		return fmt.Errorf("%s is damaged: the final checksum is incomplete, or is followed by other data. Copy the file again", r.path)
	}
	f, err := os.Open(r.path)
	if err != nil {
		return fmt.Errorf("can't read the keys: %w", err)
	}
	defer f.Close()
	err = etcd.VerifySnapshot(readFunc(func(p []byte) (int, error) {
		if ctx.Err() != nil {
			return 0, ctx.Err()
		}
		return f.Read(p)
	}))
	switch {
	case ctx.Err() != nil:
		return ctx.Err()
	case err != nil:
		return fmt.Errorf("cannot use %s: %w. Copy the file again, or save another snapshot", r.path, err)
	}
	return nil
}

// readFunc adapts a function to io.Reader.
type readFunc func([]byte) (int, error)

func (f readFunc) Read(p []byte) (int, error) { return f(p) }

// keys reads all versions of all keys. The bucket is sorted by revision and is read backwards, so the current version of each key comes
// first.
func (r *fileReading) keys(ctx context.Context, bucket *bbolt.Bucket) error {
	seed := maphash.MakeSeed()
	seen := map[uint64]struct{}{} // Hashes need less memory than keys, and collisions are very rare.
	var kv mvccpb.KeyValue
	cursor, n := bucket.Cursor(), 0
	for revision, value := cursor.Last(); revision != nil; revision, value = cursor.Prev() {
		if n++; n%1024 == 0 {
			r.progress(r.usage)
			if ctx.Err() != nil {
				return ctx.Err()
			}
		}
		// A revision consists of the big-endian main and sub revisions, separated by an underscore. A trailing 't' marks a deletion. See
		// etcd's server/storage/mvcc/revision.go.
		const size = 8 + 1 + 8
		if len(revision) != size && len(revision) != size+1 {
			return fmt.Errorf("%s is damaged: %x is not a revision", r.path, revision)
		}
		if r.usage.Revision == 0 {
			r.usage.Revision = int64(binary.BigEndian.Uint64(revision))
			r.usage.LastRevision = r.usage.Revision
		}
		if len(value) == 0 {
			continue // "etcdutl snapshot restore --bump-revision" writes an empty value.
		}
		if err := proto.Unmarshal(value, &kv); err != nil {
			return fmt.Errorf("%s is damaged: revision %x is unreadable: %w", r.path, revision, err)
		}
		hash := maphash.Bytes(seed, kv.GetKey())
		if _, newer := seen[hash]; newer {
			continue
		}
		seen[hash] = struct{}{}
		if len(revision) == size {
			r.usage.Add(string(kv.GetKey()), len(kv.GetValue()))
		}
	}
	r.usage.Total = r.usage.Keys
	return nil
}
