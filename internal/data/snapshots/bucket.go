package snapshots

import (
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"strconv"
	"sync"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/etcdmember/kubectl-etcdmember/internal/data/bucket"
	"github.com/etcdmember/kubectl-etcdmember/internal/etcd"
)

const (
	// These are the keys of an object's metadata, which lets retention work without downloading the object.
	noteKeys, noteOrigin = "Etcd-Keys", "Etcd-Origin"
	// abandonedAfter is the age after which an unfinished upload cannot belong to a running Job.
	abandonedAfter = 2 * time.Hour
	// cleanupTimeout is the timeout for cleaning up after a failed upload.
	cleanupTimeout = 15 * time.Second
	// parallelRequests limits the concurrent reads of metadata, which need one request for each object.
	parallelRequests = 4
)

// inBucket is a store at an S3 server.
type inBucket struct {
	*bucket.Bucket
	// scratch is the directory for downloads.
	scratch, origin string
	// notes has the metadata that was read, by the names of the objects.
	notes sync.Map
}

func newInBucket(b *bucket.Bucket, scratch, origin string) *inBucket {
	return &inBucket{Bucket: b, scratch: scratch, origin: origin}
}

func (b *inBucket) list(ctx context.Context) ([]bucket.Object, error) { return b.List(ctx) }

func (b *inBucket) publish(ctx context.Context, file, name string, has contents) (string, error) {
	err := b.Put(ctx, name, file, map[string]string{noteKeys: strconv.FormatInt(has.keys, 10), noteOrigin: b.origin})
	uploaded := err == nil
	if uploaded {
		if err = b.Read(ctx, name, etcd.VerifySnapshot); err == nil {
			return name, nil
		}
	}
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), cleanupTimeout)
	defer cancel()
	if !uploaded {
		_ = b.AbortUploads(ctx, name, func(upload string) bool { return upload == name }) // If this fails, tidy cleans up later.
		return "", err
	}
	if onlyTransferError(err) == nil {
		err = errors.New("the server has returned other data than was sent")
	}
	if failed := b.Remove(ctx, name); failed != nil {
		return "", fmt.Errorf("reading the snapshot back: %w. Verify or delete %s yourself: %w", err, b.Dir.Join(name), failed)
	}
	return "", fmt.Errorf("reading the snapshot back: %w. The uploaded snapshot was deleted again", err)
}

// fetch always writes the same file, so that there is never more than one download on the disk.
func (b *inBucket) fetch(ctx context.Context, name string) (string, error) {
	f, err := os.OpenFile(filepath.Join(b.scratch, "download.db"), os.O_WRONLY|os.O_CREATE|os.O_TRUNC, 0o600)
	if err != nil {
		return "", fmt.Errorf("downloading %s: %w", b.Dir.Join(name), err)
	}
	err = b.Read(ctx, name, func(r io.Reader) error {
		_, err := io.Copy(f, r)
		return err
	})
	return f.Name(), errors.Join(err, f.Close())
}

func (b *inBucket) note(ctx context.Context, name, key string) (string, error) {
	if notes, known := b.notes.Load(name); known {
		return notes.(map[string]string)[key], nil
	}
	notes, err := b.Notes(ctx, name)
	if err == nil {
		b.notes.Store(name, notes)
	}
	return notes[key], err
}

// keys reads the number of keys from the metadata. Only a snapshot that was copied to the bucket without its metadata is downloaded.
func (b *inBucket) keys(ctx context.Context, name string) (int64, error) {
	note, err := b.note(ctx, name, noteKeys)
	if err != nil {
		return 0, err
	}
	if keys := parseKeys(note); keys != nil {
		return *keys, nil
	}
	file, err := b.fetch(ctx, name)
	if err != nil {
		return 0, fmt.Errorf("%w: %w", errNotFetched, err)
	}
	has, err := check(ctx, file)
	return has.keys, err
}

var errNotFetched = errors.New("counting the keys")

func (b *inBucket) foreign(ctx context.Context, name string) (bool, error) {
	origin, err := b.note(ctx, name, noteOrigin)
	return origin != "" && origin != b.origin, err
}

func (b *inBucket) checkOrigin(ctx context.Context, name string) error {
	origin, err := b.note(ctx, name, noteOrigin)
	if err == nil && origin != b.origin {
		return errors.New("the server does not return the snapshot's origin, so the snapshots of other clusters cannot be recognized. " +
			"Nothing was deleted. Let the server return the objects' metadata, or use a lifecycle rule instead of --keep")
	}
	return err
}

func (b *inBucket) addRecords(ctx context.Context, all []Snapshot) error {
	requests, ctx := errgroup.WithContext(ctx)
	requests.SetLimit(parallelRequests)
	for i := range all {
		requests.Go(func() (err error) {
			if all[i].Origin, err = b.note(ctx, all[i].Name, noteOrigin); errors.Is(err, fs.ErrNotExist) {
				return nil // retention may have deleted it meanwhile
			} else if err != nil {
				return err
			}
			keys, err := b.note(ctx, all[i].Name, noteKeys)
			all[i].Keys = parseKeys(keys)
			return err
		})
	}
	return requests.Wait()
}

func (b *inBucket) write(ctx context.Context, name, text string) error {
	file := filepath.Join(b.scratch, "text")
	if err := os.WriteFile(file, []byte(text), 0o600); err != nil {
		return err
	}
	defer os.Remove(file)
	return b.Put(ctx, name, file, nil)
}

func (b *inBucket) remove(ctx context.Context, name string) error { return b.Remove(ctx, name) }

func (b *inBucket) tidy(ctx context.Context, cluster string) error {
	return b.AbortUploads(ctx, "", func(name string) bool {
		s := parseFileName(name, 0)
		return s.Cluster == cluster && time.Since(s.Time) > abandonedAfter
	})
}
