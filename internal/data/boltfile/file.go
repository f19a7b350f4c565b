// Package boltfile reads the pages of a bbolt file, and validates each page. The package uses system calls instead of a memory map like
// bbolt's. With a memory map, a page that is out of bounds or unreadable kills the process with a signal.
package boltfile

import (
	"context"
	"encoding/binary"
	"errors"
	"fmt"
	"hash/fnv"
	"io"
	"math"
)

// These constants describe the format of a bbolt file (go.etcd.io/bbolt/internal/common, all versions). All pages have the same size, and
// use the byte order of the machine that wrote them. Pages 0 and 1 are meta pages, which are written alternately. The valid meta page with
// the higher transaction ID is the current one.
const (
	boltMagic   = 0xED0CDAED
	boltVersion = 2

	pageHeaderSize   = 16 // id uint64, flags uint16, count uint16, overflow uint32
	elementSize      = 16 // leaf: flags, pos, ksize, vsize uint32; branch: pos, ksize uint32, page uint64
	bucketHeaderSize = 16 // root page uint64, sequence uint64; root page 0: the bucket's only page follows, inline
	metaSize         = 64
	metaSumSize      = 56

	branchPage   = 0x01
	leafPage     = 0x02
	freelistPage = 0x10

	leafElementBucket = 0x01

	// noFreelist is the meta pages' value if there is no list of free pages. etcd never writes one.
	noFreelist = ^uint64(0)

	// maxTreeDepth is deeper than any tree that fits on a disk, because a branch page has at least two children.
	maxTreeDepth = 32
)

var order = binary.NativeEndian

// meta is the content of a meta page.
type meta struct {
	pageSize int64
	root     uint64
	freelist uint64
	// pages is the high water mark: no page has this number or a higher one.
	pages uint64
	txid  uint64
}

// parseMeta decodes the part of a meta page that follows the header. The result ok is false if the page is invalid.
func parseMeta(b []byte) (m meta, ok bool) {
	if len(b) < metaSize || order.Uint32(b) != boltMagic || order.Uint32(b[4:]) != boltVersion {
		return m, false
	}
	h := fnv.New64a()
	_, _ = h.Write(b[:metaSumSize])
	if h.Sum64() != order.Uint64(b[metaSumSize:]) {
		return m, false
	}
	m = meta{
		pageSize: int64(order.Uint32(b[8:])),
		root:     order.Uint64(b[16:]),
		freelist: order.Uint64(b[32:]),
		pages:    order.Uint64(b[40:]),
		txid:     order.Uint64(b[48:]),
	}
	return m, m.pageSize >= minPageSize && m.pageSize <= maxPageSize && m.pageSize&(m.pageSize-1) == 0
}

// The page sizes with which bbolt searches the second meta page.
const (
	minPageSize = 1 << 10
	maxPageSize = 16 << 20
)

// File is a bbolt file that is open for reading.
type File struct {
	ctx     context.Context
	file    io.ReaderAt
	corrupt func(detail string) error
	size    int64
	// meta is the current meta page, and previous is the other meta page.
	meta, previous meta
	// OneMeta says that only one of the two meta pages is valid.
	OneMeta bool
}

// Open reads the meta pages. The function corrupt creates the errors that prove damage. Errors from r are returned unchanged.
func Open(ctx context.Context, r io.ReaderAt, size int64, corrupt func(detail string) error) (*File, error) {
	b := &File{ctx: ctx, file: r, size: size, corrupt: corrupt}
	first, firstOK, err := b.metaAt(0)
	if err != nil {
		return nil, err
	}
	var second meta
	secondOK := false
	if firstOK {
		second, secondOK, err = b.metaAt(first.pageSize)
	} else {
		for size := int64(minPageSize); size <= maxPageSize && !secondOK && err == nil; size *= 2 {
			second, secondOK, err = b.metaAt(size)
			secondOK = secondOK && second.pageSize == size
		}
	}
	switch {
	case err != nil:
		return nil, err
	case !firstOK && !secondOK:
		return nil, b.Corrupt("both meta pages are invalid")
	case !firstOK, secondOK && second.txid > first.txid:
		b.meta, b.previous = second, first
	default:
		b.meta, b.previous = first, second
	}
	b.OneMeta = firstOK != secondOK
	return b, nil
}

// Previous returns the file as of the second-to-last commit, whose pages stay intact until the next commit begins. It returns nil if the
// other meta page shows no such commit.
func (b *File) Previous() *File {
	if b.OneMeta || b.previous.root == b.meta.root {
		return nil
	}
	other := *b
	other.meta = b.previous
	return &other
}

// Size returns the total size of all pages up to the high water mark.
func (b *File) Size() int64 {
	return int64(min(b.meta.pages, math.MaxInt64/uint64(b.meta.pageSize))) * b.meta.pageSize
}

// metaAt reads the meta page at an offset. A missing page counts as invalid.
func (b *File) metaAt(offset int64) (meta, bool, error) {
	var buf [pageHeaderSize + metaSize]byte
	if offset+int64(len(buf)) > b.size {
		return meta{}, false, nil
	}
	if err := b.read(buf[:], offset); err != nil {
		return meta{}, false, err
	}
	m, ok := parseMeta(buf[pageHeaderSize:])
	return m, ok, nil
}

// Corrupt returns the error for damage in this file.
func (b *File) Corrupt(format string, args ...any) error {
	return b.corrupt(fmt.Sprintf(format, args...))
}

// read fills buf. A file that is too short is reported as corrupt.
func (b *File) read(buf []byte, offset int64) error {
	if err := b.ctx.Err(); err != nil {
		return fmt.Errorf("reading the database: %w", err)
	}
	n, err := b.file.ReadAt(buf, offset)
	switch {
	case n == len(buf):
		return nil
	case errors.Is(err, io.EOF):
		return b.Corrupt("the file ends after %d bytes, within the data that starts at byte %d", b.size, offset)
	default:
		return err
	}
}

// Shorter reports whether the file is shorter than its meta page states. Either the file was truncated, or etcd ran with --unsafe-no-fsync
// and has not written the free pages at the end.
func (b *File) Shorter() bool {
	return b.meta.pages > uint64(b.size/b.meta.pageSize)
}
