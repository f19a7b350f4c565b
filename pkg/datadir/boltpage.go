package datadir

import "fmt"

// page is a branch or leaf page. Keys and values are valid until its buffer is reused.
type page struct {
	data  []byte
	count int
	leaf  bool
	// overflow is the number of further pages that it uses.
	overflow uint64
}

func (p *page) element(i int) []byte { return p.data[pageHeaderSize+i*elementSize:] }

// key is the key of an element.
func (p *page) key(i int) []byte {
	e := p.element(i)
	pos, ksize := p.bounds(e)
	return e[pos : pos+ksize : pos+ksize]
}

// bounds are the offset of an element's key from the element, and the key's size.
func (p *page) bounds(e []byte) (pos, ksize uint64) {
	if p.leaf {
		return uint64(order.Uint32(e[4:])), uint64(order.Uint32(e[8:]))
	}
	return uint64(order.Uint32(e)), uint64(order.Uint32(e[4:]))
}

// value is the value of a leaf page's element, and whether it is a bucket.
func (p *page) value(i int) (value []byte, bucket bool) {
	e := p.element(i)
	pos, ksize := p.bounds(e)
	vsize := uint64(order.Uint32(e[12:]))
	return e[pos+ksize : pos+ksize+vsize : pos+ksize+vsize], order.Uint32(e)&leafElementBucket != 0
}

// child is the page that an element of a branch page points to.
func (p *page) child(i int) uint64 { return order.Uint64(p.element(i)[8:]) }

// used is the number of bytes that the elements use. They must be within size bytes. data must contain at least the table of elements.
func (p *page) used(size int64) (int64, error) {
	table := int64(pageHeaderSize + p.count*elementSize)
	used := table
	for i := range p.count {
		e := p.element(i)
		pos, ksize := p.bounds(e)
		start := int64(pageHeaderSize+i*elementSize) + int64(pos)
		end := start + int64(ksize)
		if p.leaf {
			end += int64(order.Uint32(e[12:]))
		}
		if start < table || end > size {
			return 0, fmt.Errorf("its element %d is out of bounds", i)
		}
		used = max(used, end)
	}
	return used, nil
}

// readPage reads a branch or leaf page into buf, which grows as needed, and checks the bounds of its elements.
func (b *boltFile) readPage(id uint64, buf *[]byte) (*page, error) {
	pageSize := b.meta.pageSize
	if id < 2 || id >= b.meta.pages {
		return nil, b.corrupt("it refers to page %d, but has %d pages", id, b.meta.pages)
	}
	if id > uint64(b.size/pageSize) {
		return nil, b.corrupt("it is cut off: it refers to page %d, but ends after %d bytes", id, b.size)
	}
	offset := int64(id) * pageSize
	grow(buf, pageSize)
	if err := b.read((*buf)[:pageSize], offset); err != nil {
		return nil, err
	}
	header := (*buf)[:pageHeaderSize]
	if self := order.Uint64(header); self != id {
		return nil, b.corrupt("page %d has the ID of page %d", id, self)
	}
	flags := order.Uint16(header[8:])
	if flags != branchPage && flags != leafPage {
		return nil, b.corrupt("page %d is neither a branch nor a leaf (flags %#x)", id, flags)
	}
	p := &page{count: int(order.Uint16(header[10:])), leaf: flags == leafPage, overflow: uint64(order.Uint32(header[12:]))}
	if p.overflow >= b.meta.pages-id {
		return nil, b.corrupt("page %d extends beyond the last page", id)
	}
	if p.count == 0 && !p.leaf {
		return nil, b.corrupt("branch page %d is empty", id)
	}
	size := int64(p.overflow+1) * pageSize
	have := pageSize
	table := int64(pageHeaderSize + p.count*elementSize)
	if table > size {
		return nil, b.corrupt("page %d is too small for its %d elements", id, p.count)
	}
	fill := func(need int64) error {
		if need <= have {
			return nil
		}
		if offset+need > b.size {
			return b.corrupt("page %d extends beyond the end of the file", id)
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
		return nil, b.corrupt("page %d: %v", id, err)
	}
	// bbolt uses as many pages as needed, and until 1.3.3 one more if the last is exactly full.
	if p.overflow > uint64(used/pageSize) {
		return nil, b.corrupt("page %d uses %d pages for %d bytes", id, p.overflow+1, used)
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
func (b *boltFile) inlinePage(name, value []byte) (*page, error) {
	data := value[bucketHeaderSize:]
	if len(data) < pageHeaderSize || order.Uint16(data[8:]) != leafPage {
		return nil, b.corrupt("bucket %q has no page", name)
	}
	p := &page{data: data, count: int(order.Uint16(data[10:])), leaf: true}
	if pageHeaderSize+p.count*elementSize > len(data) {
		return nil, b.corrupt("bucket %q is too small for its %d elements", name, p.count)
	}
	if _, err := p.used(int64(len(data))); err != nil {
		return nil, b.corrupt("bucket %q: %v", name, err)
	}
	return p, nil
}
