package boltfile

import "bytes"

// Walker visits trees of pages in order, and each page only once.
type Walker struct {
	*File
	// Skip is optional. If Skip is set, the Walker calls it with the key bounds of each unreadable subtree, and then continues.
	Skip func(from, to []byte, err error)
	// Known is optional. Known reports whether a page is a leaf that the caller has already read and that fits the bounds. Such a page is
	// not read again.
	Known func(page uint64, from, to []byte) bool
	// Leaf is the page of the element that is being visited, and Offset is where its value is in the file.
	Leaf   uint64
	Offset int64
	// seen has a bit for each visited page.
	seen []uint64
	// visited is the number of visited pages.
	visited uint64
	// outer and inner are buffers for the tree of buckets and for the tree in one of them.
	outer, inner [maxTreeDepth][]byte
}

// Walker begins a walk.
func (b *File) Walker() *Walker {
	// Limit the bitmap by the file's size, because the high water mark may be wrong.
	pages := min(b.meta.pages, uint64(b.size/b.meta.pageSize)+1)
	return &Walker{File: b, seen: make([]uint64, pages/64+1)}
}

// InUse is the size of the visited pages and the two meta pages.
func (w *Walker) InUse() int64 { return int64(w.visited+2) * w.meta.pageSize }

// mark marks pages as visited, and fails if a page is visited twice.
func (w *Walker) mark(id, n uint64) error {
	for i := id; i < id+n; i++ {
		word, bit := i/64, uint64(1)<<(i%64)
		if word >= uint64(len(w.seen)) {
			return w.Corrupt("the database refers to page %d beyond the end of the file", i)
		}
		if w.seen[word]&bit != 0 {
			return w.Corrupt("page %d is referred to twice", i)
		}
		w.seen[word] |= bit
	}
	w.visited += n
	return nil
}

// MarkUpTo marks a known leaf as visited, with its overflow pages up to an offset in the file. The result is false if one of those pages
// was already visited.
func (w *Walker) MarkUpTo(id uint64, end int64) bool {
	return w.mark(id, uint64((end-1)/w.meta.pageSize)-id+1) == nil
}

// visitor is called with each element of a leaf page.
type visitor func(key, value []byte, bucket bool) error

// tree visits the tree below a page in the order of its keys. It reads pages into the buffers, one for each level.
func (w *Walker) tree(root uint64, buffers *[maxTreeDepth][]byte, visit visitor) error {
	t := &treeWalk{Walker: w, buffers: buffers, visit: visit}
	return t.visitSubtree(root, nil, nil, 0)
}

// treeWalk is a walk through one tree.
type treeWalk struct {
	*Walker
	buffers *[maxTreeDepth][]byte
	visit   visitor
	// depth is the level of the leaves. It is 0 until a leaf has been seen below a branch.
	depth int
}

// visitSubtree visits a page and its subtree. All keys must be less than the bound "to", unless that bound is nil.
//
// If the disk drops a write, an older page remains, which is still well-formed. To detect this, below also checks that the page begins with
// the key "from", by which bbolt finds the page in its parent, and that all leaves are on the same level.
func (t *treeWalk) visitSubtree(id uint64, from, to []byte, level int) error {
	if level >= maxTreeDepth {
		return t.Corrupt("page %d is nested too deep", id)
	}
	if t.Known != nil && level > 0 && level == t.depth && t.Known(id, from, to) {
		return nil
	}
	p, err := t.ReadPage(id, &t.buffers[level])
	if err != nil {
		return err
	}
	if err := t.checkOrder(p, id, to); err != nil {
		return err
	}
	if level > 0 && (p.Count == 0 || !bytes.Equal(p.Key(0), from)) {
		return t.Corrupt("page %d does not begin with the key that its parent expects", id)
	}
	if err := t.mark(id, p.overflow+1); err != nil {
		return err
	}
	if p.Leaf {
		before := t.depth
		if t.depth = level; before != 0 && before != level {
			err := t.Corrupt("leaf page %d is on level %d, but the previous leaf is on level %d", id, level, before)
			if t.Skip == nil {
				return err
			}
			t.Skip(nil, to, err) // One of the two leaves has replaced a branch.
		}
		return t.leaf(p, id)
	}
	for i := range p.Count {
		start, end := p.Key(i), to
		if i+1 < p.Count {
			end = p.Key(i + 1)
		}
		if err := t.visitSubtree(p.Child(i), start, end, level+1); err != nil && t.Skip != nil {
			t.Skip(start, end, err)
		} else if err != nil {
			return err
		}
	}
	return nil
}

// checkOrder fails unless the keys of a page are in ascending order and less than the bound "to".
func (b *File) checkOrder(p *Page, id uint64, to []byte) error {
	for i := range p.Count {
		next := to
		if i+1 < p.Count {
			next = p.Key(i + 1)
		}
		if next != nil && bytes.Compare(p.Key(i), next) >= 0 {
			return b.Corrupt("the keys of page %d are out of order at element %d", id, i)
		}
	}
	return nil
}

// leaf visits the elements of a leaf page.
func (t *treeWalk) leaf(p *Page, id uint64) error {
	for i := range p.Count {
		value, bucket := p.Value(i)
		t.Leaf, t.Offset = id, p.Offset(i)
		if err := t.visit(p.Key(i), value, bucket); err != nil {
			return err
		}
	}
	return nil
}

// Buckets visits the names of all buckets, and their values.
func (w *Walker) Buckets(visit func(name, value []byte) error) error {
	return w.tree(w.meta.root, &w.outer, func(name, value []byte, bucket bool) error {
		switch {
		case !bucket:
			return w.Corrupt("%q is not a bucket", name)
		case len(value) < bucketHeaderSize:
			return w.Corrupt("bucket %q has no header", name)
		}
		return visit(name, value)
	})
}

// Bucket visits the elements of the bucket that Buckets is visiting.
func (w *Walker) Bucket(name, value []byte, visit func(key, value []byte) error) error {
	element := func(key, value []byte, bucket bool) error {
		if bucket {
			return w.Corrupt("bucket %q contains bucket %q, but etcd never nests buckets", name, key)
		}
		return visit(key, value)
	}
	if root := order.Uint64(value); root != 0 {
		return w.tree(root, &w.inner, element)
	}
	p, err := w.inlinePage(name, value)
	if err != nil {
		return err
	}
	if err := w.checkOrder(p, 0, nil); err != nil {
		return err
	}
	p.offset = w.Offset + bucketHeaderSize
	return (&treeWalk{Walker: w, visit: element}).leaf(p, 0)
}

// LastKey returns the last key of a bucket, or nil if the bucket is empty. It reads one page of each level.
func (w *Walker) LastKey(name, value []byte) ([]byte, error) {
	root := order.Uint64(value)
	var p *Page
	var err error
	if root == 0 {
		p, err = w.inlinePage(name, value)
	} else {
		var buf []byte
		p, err = w.ReadPage(root, &buf)
		for level := 0; err == nil && !p.Leaf; level++ {
			if level >= maxTreeDepth {
				return nil, w.Corrupt("bucket %q is nested too deep", name)
			}
			p, err = w.ReadPage(p.Child(p.Count-1), &buf)
		}
	}
	if err != nil || p.Count == 0 {
		return nil, err
	}
	return bytes.Clone(p.Key(p.Count - 1)), nil
}

// Freelist makes sure that no visited page is on the list of free pages, if there is one.
func (w *Walker) Freelist() error {
	id := w.meta.freelist
	if id == noFreelist {
		return nil
	}
	pageSize := w.meta.pageSize
	var header [pageHeaderSize + 8]byte
	if id < 2 || id >= w.meta.pages || id > uint64(w.size/pageSize) {
		return w.Corrupt("the list of free pages is at page %d of %d", id, w.meta.pages)
	}
	if err := w.read(header[:], int64(id)*pageSize); err != nil {
		return err
	}
	overflow := uint64(order.Uint32(header[12:]))
	if order.Uint64(header[:]) != id || order.Uint16(header[8:]) != freelistPage || overflow >= w.meta.pages-id {
		return w.Corrupt("page %d is not the list of free pages", id)
	}
	if err := w.mark(id, overflow+1); err != nil {
		return err
	}
	// If the number does not fit the header's 16 bits, it is in the first element.
	start, count := uint64(pageHeaderSize), uint64(order.Uint16(header[10:]))
	if count == 0xFFFF {
		start, count = start+8, order.Uint64(header[pageHeaderSize:])
	}
	if size := min(overflow+1, uint64(w.size/pageSize)) * uint64(pageSize); count > (size-start)/8 {
		return w.Corrupt("the list of free pages is too small for its %d pages", count)
	}
	ids := make([]byte, 8*count)
	if err := w.read(ids, int64(id)*pageSize+int64(start)); err != nil {
		return err
	}
	for ; len(ids) > 0; ids = ids[8:] {
		free := order.Uint64(ids)
		if free < 2 || free >= w.meta.pages {
			return w.Corrupt("the list of free pages contains page %d of %d", free, w.meta.pages)
		}
		// A free page may be beyond the end of the file, see Shorter.
		if free/64 < uint64(len(w.seen)) && w.seen[free/64]&(1<<(free%64)) != 0 {
			return w.Corrupt("page %d is in use and on the list of free pages", free)
		}
	}
	return nil
}
