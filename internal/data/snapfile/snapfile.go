// Package snapfile recognises the files in which people keep snapshots: plain ones under any name, and the zip archives of k3s and RKE2.
package snapfile

import (
	"archive/zip"
	"bytes"
	"context"
	"crypto/sha256"
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"slices"

	"github.com/etcdmember/kubectl-etcdmember/internal/data/datadir"
	"github.com/etcdmember/kubectl-etcdmember/internal/data/disk"
)

// MaxUnpacked is twice the largest database that etcd recommends. A small archive could otherwise fill the disk.
const MaxUnpacked = 16 << 30

// ErrFormat means that this package cannot read the file's format. The file may still be a good backup.
var ErrFormat = errors.New("the file's format is unknown")

const (
	// The sizes of pages on the machines that run etcd.
	smallestPage, largestPage = 4 << 10, 64 << 10
	// magic is at magicOffset in each of a database's first two pages.
	magic, magicOffset = 0xED0CDAED, 16
)

// HasChecksum distinguishes a snapshot from a member's database by size, as etcdutl does. The size of a database is a multiple of the
// sector size.
func HasChecksum(size int64) bool { return size%512 != 0 }

func isSnapshotSize(size int64) bool {
	return size > smallestPage && size%smallestPage == sha256.Size
}

// Likely reports whether a file may be a snapshot, based only on its name and size.
func Likely(name string, size int64) bool {
	ending := filepath.Ext(name)
	return slices.Contains([]string{".db", ".zip", ".snapshot"}, ending) || (isSnapshotSize(size) && ending != ".part")
}

// Unpack returns the file itself if the file is a snapshot or a database, even a damaged one. For a zip archive, Unpack returns a new file
// in dir, which the caller must delete. An empty dir means the default directory for temporary files. A damaged archive causes a
// *datadir.CorruptError.
func Unpack(ctx context.Context, file, dir string) (string, error) {
	f, err := os.Open(file)
	if err != nil {
		return "", err
	}
	defer f.Close()
	info, err := f.Stat()
	if err != nil {
		return "", err
	}
	head := make([]byte, 2*largestPage)
	if _, err := f.ReadAt(head, 0); err != nil && !errors.Is(err, io.EOF) {
		return "", err
	}
	switch {
	case bytes.HasPrefix(head, []byte("PK\x03\x04")):
		unpacked, err := unzip(ctx, f, info.Size(), dir)
		notDamage := ctx.Err() != nil || errors.Is(err, ErrFormat) || errors.As(err, new(*fs.PathError))
		if err != nil && !notDamage {
			err = &datadir.CorruptError{Part: datadir.PartDatabase, Path: file, Detail: "the zip archive was cut off or changed: " + err.Error()}
		}
		return unpacked, err
	case isDatabaseHeader(head), isSnapshotSize(info.Size()):
		return file, nil
	}
	return "", fmt.Errorf("%w. The file is neither a snapshot of etcd nor a zip archive of a snapshot. If the file is compressed or encrypted, unpack it first", ErrFormat)
}

// isDatabaseHeader also returns true for zeros, which indicate damage rather than another format.
func isDatabaseHeader(head []byte) bool {
	for page := 0; page <= largestPage; page += smallestPage {
		if binary.NativeEndian.Uint32(head[page+magicOffset:]) == magic {
			return true
		}
	}
	return len(bytes.TrimLeft(head[:smallestPage], "\x00")) == 0
}

func unzip(ctx context.Context, from io.ReaderAt, size int64, dir string) (string, error) {
	archive, err := zip.NewReader(from, size)
	if err != nil {
		return "", err
	}
	const encrypted = 1
	files := slices.DeleteFunc(archive.File, func(f *zip.File) bool { return f.Mode().IsDir() })
	switch {
	case len(files) != 1:
		return "", fmt.Errorf("%w: the zip archive has %d files, not one. Unpack the snapshot first", ErrFormat, len(files))
	case files[0].UncompressedSize64 > MaxUnpacked: // the reader fails at more than the announced size
		return "", fmt.Errorf("%w: the zip archive holds more than the limit of %d GiB. Unpack the snapshot first", ErrFormat, MaxUnpacked>>30)
	}
	content, err := files[0].Open()
	if errors.Is(err, zip.ErrAlgorithm) || files[0].Flags&encrypted != 0 {
		return "", fmt.Errorf("%w: the zip archive is encrypted, or not compressed by deflate. Unpack the snapshot first", ErrFormat)
	}
	if err != nil {
		return "", err
	}
	defer content.Close()
	head := make([]byte, 2*largestPage)
	n, err := io.ReadFull(content, head[:min(uint64(len(head)), files[0].UncompressedSize64)])
	if err != nil {
		return "", err
	}
	if !isDatabaseHeader(head) {
		return "", fmt.Errorf("%w: %.100q in the zip archive is not a snapshot of etcd. Specify another file", ErrFormat, files[0].Name)
	}
	to, err := os.CreateTemp(dir, "etcdmember-unzipped-*.db")
	if err != nil {
		return "", fmt.Errorf("unpacking the zip archive: %w", err)
	}
	if err := errors.Join(to.Close(), disk.Write(ctx, to.Name(), io.MultiReader(bytes.NewReader(head[:n]), content))); err != nil {
		_ = os.Remove(to.Name())
		return "", err
	}
	return to.Name(), nil
}
