package boltfile

import "fmt"

// Page is a branch or leaf page. Keys and values are valid until its buffer is reused.
type Page struct {
	data  []byte
	Count int
	Leaf  bool
	// Overwritten is true if Scan has left out elements that a later page has overwritten.
	Overwritten bool
	// overflow is the number of additional pages that this page occupies.
	overflow uint64
	// offset is the page's position in the file.
	offset int64
}

func (p *Page) element(i int) []byte { return p.data[pageHeaderSize+i*elementSize:] }

// Key is the key of an element.
func (p *Page) Key(i int) []byte {
	e := p.element(i)
	pos, ksize := p.bounds(e)
	return e[pos : pos+ksize : pos+ksize]
}

// bounds are the offset of an element's key from the element, and the key's size.
func (p *Page) bounds(e []byte) (pos, ksize uint64) {
	if p.Leaf {
		return uint64(order.Uint32(e[4:])), uint64(order.Uint32(e[8:]))
	}
	return uint64(order.Uint32(e)), uint64(order.Uint32(e[4:]))
}

// Value is the value of a leaf page's element, and whether it is a bucket.
func (p *Page) Value(i int) (value []byte, bucket bool) {
	e := p.element(i)
	pos, ksize := p.bounds(e)
	vsize := uint64(order.Uint32(e[12:]))
	return e[pos+ksize : pos+ksize+vsize : pos+ksize+vsize], order.Uint32(e)&leafElementBucket != 0
}

// Offset is where the value of a leaf page's element is in the file.
func (p *Page) Offset(i int) int64 {
	pos, ksize := p.bounds(p.element(i))
	return p.offset + int64(pageHeaderSize+i*elementSize) + int64(pos+ksize)
}

// Child is the page that an element of a branch page points to.
func (p *Page) Child(i int) uint64 { return order.Uint64(p.element(i)[8:]) }

// used returns the number of bytes that the elements occupy, and fails if an element extends beyond size. p.data must contain at least the
// table of elements.
func (p *Page) used(size int64) (int64, error) {
	table := int64(pageHeaderSize + p.Count*elementSize)
	used := table
	for i := range p.Count {
		e := p.element(i)
		pos, ksize := p.bounds(e)
		start := int64(pageHeaderSize+i*elementSize) + int64(pos)
		end := start + int64(ksize)
		if p.Leaf {
			end += int64(order.Uint32(e[12:]))
		}
		if start < table || end > size {
			return 0, fmt.Errorf("element %d is out of bounds", i)
		}
		used = max(used, end)
	}
	return used, nil
}

// ReadPage reads a branch or leaf page into buf, which grows as needed, and checks the bounds of its elements.
func (b *File) ReadPage(id uint64, buf *[]byte) (*Page, error) {
	pageSize := b.meta.pageSize
	if id < 2 || id >= b.meta.pages {
		return nil, b.Corrupt("the file refers to page %d, but has %d pages", id, b.meta.pages)
	}
	if id > uint64(b.size/pageSize) {
		return nil, b.Corrupt("the file is cut off: page %d is in use, but the file ends after %d bytes", id, b.size)
	}
	offset := int64(id) * pageSize
	grow(buf, pageSize)
	if err := b.read((*buf)[:pageSize], offset); err != nil {
		return nil, err
	}
	header := (*buf)[:pageHeaderSize]
	if self := order.Uint64(header); self != id {
		return nil, b.Corrupt("page %d has the ID of page %d", id, self)
	}
	flags := order.Uint16(header[8:])
	if flags != branchPage && flags != leafPage {
		return nil, b.Corrupt("page %d is neither a branch nor a leaf (flags %#x)", id, flags)
	}
	p := &Page{offset: offset, Count: int(order.Uint16(header[10:])), Leaf: flags == leafPage, overflow: uint64(order.Uint32(header[12:]))}
	if p.overflow >= b.meta.pages-id {
		return nil, b.Corrupt("page %d extends beyond the last page", id)
	}
	if p.Count == 0 && !p.Leaf {
		return nil, b.Corrupt("branch page %d is empty", id)
	}
	size := int64(p.overflow+1) * pageSize
	have := pageSize
	table := int64(pageHeaderSize + p.Count*elementSize)
	if table > size {
		return nil, b.Corrupt("page %d is too small for its %d elements", id, p.Count)
	}
	fill := func(need int64) error {
		if need <= have {
			return nil
		}
		if offset+need > b.size {
			return b.Corrupt("page %d extends beyond the end of the file", id)
		}
		grow(buf, need)
		err := b.read((*buf)[have:need], offset+have)
		have = need
		return err
	}
	if err := fill(table); err != nil {
		return nil, err
	}
	p.data = (*buf)[:have]
	used, err := p.used(size)
	if err != nil {
		return nil, b.Corrupt("page %d: %v", id, err)
	}
	// bbolt uses as many pages as needed, and until 1.3.3 one more if the last is exactly full.
	if p.overflow > uint64(used/pageSize) {
		return nil, b.Corrupt("page %d uses %d pages for %d bytes", id, p.overflow+1, used)
	}
	if err := fill(used); err != nil {
		return nil, err
	}
	p.data = (*buf)[:max(used, pageHeaderSize)]
	return p, nil
}

// grow makes buf at least size long, and keeps its content.
func grow(buf *[]byte, size int64) {
	if int64(len(*buf)) < size {
		bigger := make([]byte, size)
		copy(bigger, *buf)
		*buf = bigger
	}
}

// inlinePage reads the page of a small bucket, which is in the bucket's value.
func (b *File) inlinePage(name, value []byte) (*Page, error) {
	data := value[bucketHeaderSize:]
	if len(data) < pageHeaderSize || order.Uint16(data[8:]) != leafPage {
		return nil, b.Corrupt("bucket %q has no page", name)
	}
	p := &Page{data: data, Count: int(order.Uint16(data[10:])), Leaf: true}
	if pageHeaderSize+p.Count*elementSize > len(data) {
		return nil, b.Corrupt("bucket %q is too small for its %d elements", name, p.Count)
	}
	if _, err := p.used(int64(len(data))); err != nil {
		return nil, b.Corrupt("bucket %q: %v", name, err)
	}
	return p, nil
}
