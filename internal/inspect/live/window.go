package live

import "github.com/etcdmember/kubectl-etcdmember/internal/etcd"

// window is the key range from which the next page is read. Until 3.7, etcd counts all keys in the requested range regardless of the limit,
// and writes wait meanwhile. While many keys remain, the window is therefore narrowed to the keys that share a prefix with the last page.
type window struct {
	from, end string
	// ended is the number of consecutive windows that fit into one page.
	ended int
}

// manyKeys is how many keys a window may have. Visiting them takes about a millisecond.
const manyKeys = 10_000

// next advances the window past a page, and returns false if no key is left.
func (w *window) next(p *etcd.KeyPage) bool {
	if p.More && len(p.Keys) > 0 {
		first, last := p.Keys[0].Key, p.Keys[len(p.Keys)-1].Key
		w.from, w.ended = last+"\x00", 0
		if p.Count > manyKeys {
			// Narrow the window to the page's common prefix. If the window already ends there, extend the prefix by one byte of the last
			// key.
			begin := commonPrefixLength(first, last)
			end := prefixEnd(last[:begin])
			if end == w.end {
				end = prefixEnd(last[:min(begin+1, len(last))])
			}
			w.end = end
		}
		return true
	}
	if w.end == etcd.NoEnd {
		return false
	}
	// Widen the window exponentially, so that few requests return nothing.
	w.from, w.ended = w.end, w.ended+1
	w.end = prefixEnd(w.from[:max(len(w.from)-1<<(w.ended-1), 0)])
	return true
}

// commonPrefixLength returns the length of the common prefix of two keys.
func commonPrefixLength(a, b string) int {
	n := 0
	for n < len(a) && n < len(b) && a[n] == b[n] {
		n++
	}
	return n
}

// prefixEnd returns the first key after all keys with a prefix.
func prefixEnd(prefix string) string {
	for n := len(prefix); n > 0; n-- {
		if last := prefix[n-1]; last < 0xff {
			return prefix[:n-1] + string([]byte{last + 1})
		}
	}
	return etcd.NoEnd
}
