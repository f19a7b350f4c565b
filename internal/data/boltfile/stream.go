package boltfile

import (
	"context"
	"errors"
	"fmt"
	"io"
	"math"
)

// largestStreamPage bounds the memory for one page of a stream. bbolt keeps up to four values on one page, and etcd limits a value to 1.5 MiB
// by default.
const largestStreamPage = 64 << 20

// ErrUnsupportedStream says that a stream cannot be read by this package. The error is no evidence of damage.
var ErrUnsupportedStream = errors.New("the database has a format that this program cannot read from a stream")

// Outline is the tree structure of a file that was read once from start to end. An Outline takes about 12 bytes for each page.
//
// A stream does not say which pages are free until all branch pages have arrived. So ReadStream shows every well-formed leaf page to its caller,
// which keeps a digest of the page. Leaves then selects the digests of the pages that are in use.
type Outline struct {
	file  *File
	pages []outlinePage
	// children has the page numbers that the branch pages point to.
	children []uint32
}

// Digest is the place where the caller of ReadStream keeps what it needs of a leaf page.
type Digest struct {
	First uint32
	Count uint16
}

// outlinePage describes one page. For a branch page, first and count are a range of Outline.children.
type outlinePage struct {
	first uint32
	count uint16
	kind  pageKind
}

type pageKind uint8

const (
	kindMalformed pageKind = iota
	kindBranch
	kindLeaf
	kindTooLarge
	kindVisited
)

// ReadStream reads a file from r, and calls digest for each well-formed leaf page. The page is valid only during the call. The function corrupt
// makes the errors that prove damage. ReadStream may leave the end of r unread.
func ReadStream(ctx context.Context, r io.Reader, corrupt func(detail string) error, digest func(id uint64, p *Page) (Digest, error)) (*Outline, error) {
	w := &window{source: r}
	// etcd writes the meta pages anew for each snapshot. So if they are invalid, the server has another byte order, or is not etcd.
	b, err := Open(ctx, w, math.MaxInt64, func(detail string) error { return fmt.Errorf("%w: %s", ErrUnsupportedStream, detail) })
	if err != nil {
		return nil, err
	}
	if b.meta.pages > math.MaxUint32 {
		return nil, fmt.Errorf("%w: the database has %d pages", ErrUnsupportedStream, b.meta.pages)
	}
	// A malformed page is usually a free one, so the scan does not report it.
	errMalformed := errors.New("the page is malformed")
	b.size, b.corrupt = b.Size(), func(string) error { return errMalformed }
	o := &Outline{file: b, pages: make([]outlinePage, 2)}
	var buf []byte
	for id := uint64(2); id < b.meta.pages; id++ {
		// Each page is tried, even if an earlier page extends over it. That earlier page may be free, and partly overwritten.
		w.discardBefore(int64(id) * b.meta.pageSize)
		page, err := o.readPage(id, &buf, digest)
		if err != nil && !errors.Is(err, errMalformed) {
			return nil, err
		}
		o.pages = append(o.pages, page)
	}
	b.file, b.corrupt = nil, corrupt
	return o, nil
}

func (o *Outline) readPage(id uint64, buf *[]byte, digest func(uint64, *Page) (Digest, error)) (outlinePage, error) {
	b := o.file
	grow(buf, pageHeaderSize)
	header := (*buf)[:pageHeaderSize]
	if err := b.read(header, int64(id)*b.meta.pageSize); err != nil || order.Uint64(header) != id {
		return outlinePage{}, err
	}
	if overflow := int64(order.Uint32(header[12:])); (overflow+1)*b.meta.pageSize > largestStreamPage {
		return outlinePage{kind: kindTooLarge}, nil
	}
	p, err := b.ReadPage(id, buf)
	if err != nil {
		return outlinePage{}, err
	}
	if p.Leaf {
		d, err := digest(id, p)
		return outlinePage{first: d.First, count: d.Count, kind: kindLeaf}, err
	}
	page := outlinePage{first: uint32(len(o.children)), count: uint16(p.Count), kind: kindBranch}
	for i := range p.Count {
		o.children = append(o.children, uint32(min(p.Child(i), math.MaxUint32)))
	}
	return page, nil
}

// Root returns the page at which the tree of buckets begins.
func (o *Outline) Root() uint64 { return o.file.meta.root }

// Leaves visits the leaf pages below a root page in the order of their keys. Each tree can be visited only once.
func (o *Outline) Leaves(root uint64, visit func(id uint64, d Digest) error) error {
	return o.leavesBelow(root, 0, visit)
}

func (o *Outline) leavesBelow(id uint64, level int, visit func(uint64, Digest) error) error {
	switch {
	case id >= uint64(len(o.pages)):
		return o.file.Corrupt("the file refers to page %d, but has %d pages", id, len(o.pages))
	case level >= maxTreeDepth:
		return o.file.Corrupt("page %d is nested too deep", id)
	}
	page := o.pages[id]
	o.pages[id].kind = kindVisited
	switch page.kind {
	case kindLeaf:
		return visit(id, Digest{First: page.first, Count: page.count})
	case kindBranch:
		for _, child := range o.children[page.first:][:page.count] {
			if err := o.leavesBelow(uint64(child), level+1, visit); err != nil {
				return err
			}
		}
		return nil
	case kindVisited:
		return o.file.Corrupt("page %d is referred to twice", id)
	case kindTooLarge:
		return fmt.Errorf("%w: page %d is larger than %d MiB", ErrUnsupportedStream, id, largestStreamPage>>20)
	default:
		return o.file.Corrupt("page %d is in use, but is malformed", id)
	}
}

// ParseBucket reads the value of a bucket. It returns the bucket's root page, or the only page of a small bucket, which is stored in the value.
// The result ok is false if the value is malformed.
func ParseBucket(value []byte) (root uint64, inline *Page, ok bool) {
	if len(value) < bucketHeaderSize {
		return 0, nil, false
	}
	if root = order.Uint64(value); root != 0 {
		return root, nil, true
	}
	inline, err := (&File{corrupt: errors.New}).inlinePage(nil, value)
	return 0, inline, err == nil
}

// window makes a stream look like a file, for a reader that never returns to what it has discarded.
type window struct {
	source io.Reader
	// data is the part of the stream that begins at offset start. Only the bytes from offset needed on must be kept.
	data          []byte
	start, needed int64
}

func (w *window) discardBefore(offset int64) { w.needed = offset }

// ReadAt never returns io.EOF, because a stream that ends early is no evidence of a damaged file.
func (w *window) ReadAt(p []byte, offset int64) (int, error) {
	const readAhead = 256 << 10
	end := offset + int64(len(p))
	if end > w.start+int64(len(w.data)) {
		unneeded := min(w.needed-w.start, int64(len(w.data)))
		kept := copy(w.data, w.data[unneeded:])
		w.start += unneeded
		missing := int(end-w.start) - kept
		w.data = w.data[:cap(w.data)]
		grow(&w.data, int64(kept+max(missing, readAhead)))
		n, err := io.ReadAtLeast(w.source, w.data[kept:], missing)
		w.data = w.data[:kept+n]
		if errors.Is(err, io.EOF) {
			return 0, io.ErrUnexpectedEOF
		}
		if err != nil {
			return 0, err
		}
	}
	return copy(p, w.data[offset-w.start:]), nil
}
