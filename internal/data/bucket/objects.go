package bucket

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"strings"

	"github.com/minio/minio-go/v7"
	"github.com/minio/minio-go/v7/pkg/encrypt"
)

// An upload has that many parts in memory, whatever its size. 10,000 parts are allowed, which makes 78 GiB.
const threads, partSize = 4, 8 << 20

// Object is a file in the directory.
type Object struct {
	Name string
	Size int64
}

func (b *Bucket) prefix() string { return strings.TrimPrefix(b.Dir.Path+"/", "/") }

// List returns the files in the directory, from all pages of the listing.
func (b *Bucket) List(ctx context.Context) ([]Object, error) {
	var all []Object
	for o := range b.client.ListObjectsIter(ctx, b.Dir.Name, minio.ListObjectsOptions{Prefix: b.prefix()}) {
		if o.Err != nil {
			return nil, b.explain("list", "", o.Err)
		}
		if name := strings.TrimPrefix(o.Key, b.prefix()); !strings.Contains(name, "/") {
			all = append(all, Object{name, o.Size})
		}
	}
	return all, b.explain("list", "", ctx.Err()) // the library ends a listing in silence then
}

// Resolve finds out whether Dir names a file and no directory. If so it returns the file's name, and Dir becomes its directory.
func (b *Bucket) Resolve(ctx context.Context) (file string) {
	// Credentials for a directory may not allow this request. Other errors come again with the next one.
	if o, err := b.client.StatObject(ctx, b.Dir.Name, b.Dir.Path, minio.StatObjectOptions{}); err != nil || o.Size == 0 {
		return ""
	}
	if below, _ := b.List(ctx); len(below) > 0 {
		return ""
	}
	b.Dir, file = b.Dir.Parent()
	return file
}

// Notes returns what was noted with a file, by keys in the form of HTTP's headers.
func (b *Bucket) Notes(ctx context.Context, name string) (map[string]string, error) {
	o, err := b.client.StatObject(ctx, b.Dir.Name, b.prefix()+name, minio.StatObjectOptions{})
	return o.UserMetadata, b.explain("read", name, err)
}

// Put uploads a file. The object appears only when all of it has arrived.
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
		// Content-MD5 is the one checksum that all servers know, and buckets with Object Lock require it. Some servers take the framing of the newer ones for data.
		_, err := b.client.PutObject(ctx, b.Dir.Name, b.prefix()+name, io.NewSectionReader(f, 0, info.Size()), info.Size(), minio.PutObjectOptions{
			UserMetadata: notes, SendContentMd5: true, DisableContentSha256: true, PartSize: partSize, NumThreads: threads, ConcurrentStreamParts: true,
			ServerSideEncryption: encryption,
		})
		return err
	}
	// A policy that demands the encryption header only says "denied". To send it always would override the bucket's key, and fail on servers without any.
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
	return fmt.Errorf("%w. It was also denied with the header for server-side encryption: if a policy demands a certain key, make that the bucket's default", denied)
}

// encryptions are those that a policy may demand. A bucket with a default key gets no other.
func (b *Bucket) encryptions(ctx context.Context) []encrypt.ServerSide {
	key := ""
	if config, err := b.client.GetBucketEncryption(ctx, b.Dir.Name); err == nil && len(config.Rules) > 0 {
		key = config.Rules[0].Apply.KmsMasterKeyID
	}
	kms, _ := encrypt.NewSSEKMS(key, nil) // only a context can be invalid
	if key != "" {
		return []encrypt.ServerSide{kms}
	}
	return []encrypt.ServerSide{encrypt.NewSSE(), kms}
}

// Read gives a file's content to read, and returns its error. A failure of the transfer takes the place of that.
func (b *Bucket) Read(ctx context.Context, name string, read func(io.Reader) error) error {
	body, _, _, err := minio.Core{Client: b.client}.GetObject(ctx, b.Dir.Name, b.prefix()+name, minio.GetObjectOptions{})
	if err != nil {
		return b.explain("download", name, err)
	}
	defer body.Close()
	r := &noting{Reader: body}
	if err = read(r); r.err != nil {
		return b.explain("download", name, r.err)
	}
	return err
}

// noting remembers why reading has failed.
type noting struct {
	io.Reader
	err error
}

func (r *noting) Read(p []byte) (int, error) {
	n, err := r.Reader.Read(p)
	if !errors.Is(err, io.EOF) {
		r.err = err
	}
	return n, err
}

// Remove deletes a file.
func (b *Bucket) Remove(ctx context.Context, name string) error {
	return b.explain("delete", name, b.client.RemoveObject(ctx, b.Dir.Name, b.prefix()+name, minio.RemoveObjectOptions{}))
}

// AbortUploads deletes the parts of the unfinished uploads that abandoned selects. No listing shows them, but they take room.
func (b *Bucket) AbortUploads(ctx context.Context, abandoned func(name string) bool) error {
	var failed error
	// The channel must be read to its end.
	for u := range b.client.ListIncompleteUploads(ctx, b.Dir.Name, b.prefix(), false) {
		err := u.Err
		if err == nil && abandoned(strings.TrimPrefix(u.Key, b.prefix())) {
			err = minio.Core{Client: b.client}.AbortMultipartUpload(ctx, b.Dir.Name, u.Key, u.UploadID)
		}
		// Some servers say so if there is none.
		if err != nil && minio.ToErrorResponse(err).Code != minio.NoSuchUpload {
			failed = err
		}
	}
	return b.explain("delete unfinished uploads in", "", failed)
}
