package boltfile

import (
	"context"
	"io"
)

// Headless opens a file for Scan without reading the meta pages. Each page begins with its own number, from which Headless infers the page
// size.
func Headless(ctx context.Context, r io.ReaderAt, size int64, corrupt func(detail string) error) *File {
	const sample, largestGuess = 4096, 64 << 10
	b, most := &File{ctx: ctx, file: r, size: size, corrupt: corrupt}, -1
	for pageSize := int64(minPageSize); pageSize <= largestGuess; pageSize *= 2 {
		numbered, header := 0, make([]byte, pageHeaderSize)
		for id := int64(2); id < min(sample, size/pageSize); id++ {
			if b.read(header, id*pageSize) == nil && order.Uint64(header) == uint64(id) {
				numbered++
			}
		}
		if numbered > most {
			most, b.meta = numbered, meta{pageSize: pageSize, pages: uint64(size / pageSize), freelist: noFreelist}
		}
	}
	return b
}

// From returns the file as if a page were the root of its buckets.
func (b *File) From(root uint64) *File {
	other := *b
	other.meta.root, other.meta.freelist = root, noFreelist
	return &other
}

// Scan visits each well-formed page, whether it is in use or free. The page is valid only during the call. Elements that a later page has
// overwritten are left out.
func (b *File) Scan(visit func(id uint64, p *Page)) error {
	var buf []byte
	for id := uint64(2); id < b.meta.pages && b.ctx.Err() == nil; id++ {
		if p, err := b.ReadPage(id, &buf); err == nil {
			overflow := p.dropOverwritten(id, b.meta.pageSize)
			visit(id, p)
			id += overflow
		}
	}
	return b.ctx.Err()
}

// dropOverwritten drops the elements of a leaf that reach into an overflow page which bbolt has used again. Such a page begins with its own ID.
// The result counts the overflow pages before that page, which need no scan of their own.
func (p *Page) dropOverwritten(id uint64, pageSize int64) (overflow uint64) {
	const idSize = 8
	for start := pageSize; p.Leaf && start+idSize <= int64(len(p.data)); start += pageSize {
		if order.Uint64(p.data[start:]) != id+overflow+1 {
			overflow++
			continue
		}
		for i := range p.Count {
			if value, _ := p.Value(i); p.Offset(i)+int64(len(value)) > p.offset+start {
				p.Count, p.Overwritten = i, true
				break
			}
		}
		break
	}
	return overflow
}
