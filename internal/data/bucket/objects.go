package bucket

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"strings"
	"time"

	"github.com/minio/minio-go/v7"
	"github.com/minio/minio-go/v7/pkg/encrypt"
)

// An upload keeps one part per thread in memory, regardless of the file's size. S3 allows 10,000 parts, which limits a file to 78 GiB.
const threads, partSize = 4, 8 << 20

// Object is a file in the directory.
type Object struct {
	Name string
	Size int64
	// Modified is when the file was written, or zero if that is unknown.
	Modified time.Time
}

func (b *Bucket) prefix() string { return strings.TrimPrefix(b.Dir.Path+"/", "/") }

// List returns the files in the directory, from all pages of the listing.
func (b *Bucket) List(ctx context.Context) ([]Object, error) {
	var all []Object
	err := b.send(func(c *minio.Client) error {
		all = nil
		for o := range c.ListObjectsIter(ctx, b.Dir.Name, minio.ListObjectsOptions{Prefix: b.prefix()}) {
			if o.Err != nil {
				return o.Err
			}
			if name := strings.TrimPrefix(o.Key, b.prefix()); !strings.Contains(name, "/") {
				all = append(all, Object{name, o.Size, o.LastModified})
			}
		}
		return ctx.Err() // The library ends a cancelled listing without an error.
	})
	if err != nil {
		return nil, b.explain("list", "", err)
	}
	return all, nil
}

func (b *Bucket) stat(ctx context.Context, key string) (o minio.ObjectInfo, err error) {
	err = b.send(func(c *minio.Client) (err error) {
		o, err = c.StatObject(ctx, b.Dir.Name, key, minio.StatObjectOptions{})
		return err
	})
	return o, err
}

// Resolve checks whether Dir names a file instead of a directory. If so, Resolve returns the file's name, and sets Dir to the parent
// directory.
func (b *Bucket) Resolve(ctx context.Context) (file string) {
	// Credentials that are limited to a directory may not allow this request. Any other error recurs with the next request.
	if o, err := b.stat(ctx, b.Dir.Path); err != nil || o.Size == 0 {
		return ""
	}
	if below, _ := b.List(ctx); len(below) > 0 {
		return ""
	}
	b.Dir, file = b.Dir.Parent()
	return file
}

// Notes returns the user metadata of a file. The keys have the canonical form of HTTP headers.
func (b *Bucket) Notes(ctx context.Context, name string) (map[string]string, error) {
	o, err := b.stat(ctx, b.prefix()+name)
	return o.UserMetadata, b.explain("read", name, err)
}

// Put uploads a file. The object appears only when the upload is complete.
func (b *Bucket) Put(ctx context.Context, name, file string, notes map[string]string) error {
	f, err := os.Open(file)
	if err != nil {
		return err
	}
	defer f.Close()
	info, err := f.Stat()
	if err != nil {
		return err
	}
	upload := func(encryption encrypt.ServerSide) error {
		// Content-MD5 is the only checksum that all servers support, and buckets with Object Lock require it. Some servers mistake the
		// framing of newer checksums for data.
		options := minio.PutObjectOptions{
			UserMetadata: notes, SendContentMd5: true, DisableContentSha256: true, PartSize: partSize, NumThreads: threads, ConcurrentStreamParts: true,
			ServerSideEncryption: encryption,
		}
		return b.send(func(c *minio.Client) error {
			_, err := c.PutObject(ctx, b.Dir.Name, b.prefix()+name, io.NewSectionReader(f, 0, info.Size()), info.Size(), options)
			return err
		})
	}
	// A policy that requires the encryption header only responds with "denied". Always sending the header would override the bucket's key,
	// and would fail on servers that have no key.
	if err = upload(nil); minio.ToErrorResponse(err).Code != minio.AccessDenied {
		return b.explain("upload", name, err)
	}
	denied := b.explain("upload", name, err)
	for _, encryption := range b.encryptions(ctx) {
		if err = upload(encryption); err == nil {
			return nil
		}
		if minio.ToErrorResponse(err).Code != minio.AccessDenied {
			return fmt.Errorf("%w. With the header for server-side encryption: %w", denied, b.explain("upload", name, err))
		}
	}
	return fmt.Errorf("%w. The upload was also denied with the header for server-side encryption. If a policy requires a certain key, make that key the bucket's default", denied)
}

// encryptions returns the kinds of encryption that a policy may require. If the bucket has a default key, only that key is used.
func (b *Bucket) encryptions(ctx context.Context) []encrypt.ServerSide {
	key := ""
	if config, err := b.client.Load().GetBucketEncryption(ctx, b.Dir.Name); err == nil && len(config.Rules) > 0 {
		key = config.Rules[0].Apply.KmsMasterKeyID
	}
	kms, _ := encrypt.NewSSEKMS(key, nil) // Only an encryption context can be invalid.
	if key != "" {
		return []encrypt.ServerSide{kms}
	}
	return []encrypt.ServerSide{encrypt.NewSSE(), kms}
}

// Read passes a file's content to the function read, and returns that function's error. If the transfer fails, Read returns the transfer's
// error instead.
func (b *Bucket) Read(ctx context.Context, name string, read func(io.Reader) error) error {
	var body io.ReadCloser
	err := b.send(func(c *minio.Client) (err error) {
		body, _, _, err = minio.Core{Client: c}.GetObject(ctx, b.Dir.Name, b.prefix()+name, minio.GetObjectOptions{})
		return err
	})
	if err != nil {
		return b.explain("download", name, err)
	}
	defer body.Close()
	r := &errorRecorder{Reader: body}
	if err = read(r); r.err != nil {
		return b.explain("download", name, r.err)
	}
	return err
}

// errorRecorder remembers why reading has failed.
type errorRecorder struct {
	io.Reader
	err error
}

func (r *errorRecorder) Read(p []byte) (int, error) {
	n, err := r.Reader.Read(p)
	if !errors.Is(err, io.EOF) {
		r.err = err
	}
	return n, err
}

// Remove deletes a file.
func (b *Bucket) Remove(ctx context.Context, name string) error {
	return b.explain("delete", name, b.send(func(c *minio.Client) error {
		return c.RemoveObject(ctx, b.Dir.Name, b.prefix()+name, minio.RemoveObjectOptions{})
	}))
}

// AbortUploads deletes the parts of the unfinished uploads that the function abandoned selects. Such parts use storage, although object
// listings do not show them. name may be empty, but MinIO lists only the uploads of an exact name.
func (b *Bucket) AbortUploads(ctx context.Context, name string, abandoned func(name string) bool) error {
	return b.explain("delete unfinished uploads in", "", b.send(func(c *minio.Client) (failed error) {
		// The channel must be read to its end.
		for u := range c.ListIncompleteUploads(ctx, b.Dir.Name, b.prefix()+name, false) {
			err := u.Err
			if err == nil && abandoned(strings.TrimPrefix(u.Key, b.prefix())) {
				err = minio.Core{Client: c}.AbortMultipartUpload(ctx, b.Dir.Name, u.Key, u.UploadID)
			}
			// Some servers return NoSuchUpload if there are no unfinished uploads.
			if err != nil && minio.ToErrorResponse(err).Code != minio.NoSuchUpload {
				failed = err
			}
		}
		return failed
	}))
}
