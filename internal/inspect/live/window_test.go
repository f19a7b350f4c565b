package live

import (
	"crypto/sha256"
	"fmt"
	"slices"
	"sort"
	"testing"

	"github.com/etcdmember/kubectl-etcdmember/internal/etcd"
)

// sorted is a member's index of keys. It counts how many are visited for pages, as etcd visits them.
type sorted struct {
	keys           []string
	pages, visited int
}

func (s *sorted) page(w window, limit int) *etcd.KeyPage {
	at := func(key string) int { return sort.SearchStrings(s.keys, key) }
	from, end := at(w.from), len(s.keys)
	if w.end != etcd.NoEnd {
		end = at(w.end)
	}
	s.pages++
	s.visited += end - from
	p := &etcd.KeyPage{Count: int64(end - from), More: end-from > limit}
	for _, k := range s.keys[from:min(end, from+limit)] {
		p.Keys = append(p.Keys, etcd.KeySize{Key: k})
	}
	return p
}

// TestWindow: every key is read once, in few pages, and the member's index is not visited as a whole for each of them.
func TestWindow(t *testing.T) {
	const many = 200_000
	// With a single window it would be 200 index entries for each key.
	for name, key := range map[string]func(i int) string{
		"kubernetes": func(i int) string {
			resource := []string{"configmaps", "events", "events", "pods", "secrets", "services/specs"}[i%6]
			return fmt.Sprintf("/registry/%s/namespace-%d/object-%x", resource, i%97, sha256.Sum256([]byte{byte(i), byte(i >> 8), byte(i >> 16)}))
		},
		"numbers":        func(i int) string { return fmt.Sprint(i) },
		"hashes":         func(i int) string { return fmt.Sprintf("%x", sha256.Sum256([]byte(fmt.Sprint(i)))) },
		"binary":         func(i int) string { return string([]byte{0xff, byte(i >> 16), byte(i >> 8), byte(i), 0xff}) },
		"one in another": func(i int) string { return fmt.Sprintf("%0*d", 1+i%200, i) },
	} {
		t.Run(name, func(t *testing.T) {
			s := &sorted{}
			for i := range many {
				s.keys = append(s.keys, key(i))
			}
			slices.Sort(s.keys)
			s.keys = slices.Compact(s.keys)
			var got []string
			w := window{from: etcd.NoEnd, end: etcd.NoEnd}
			for more := true; more; {
				p := s.page(w, maxPageKeys)
				for _, k := range p.Keys {
					got = append(got, k.Key)
				}
				more = w.next(p)
			}
			if !slices.Equal(got, s.keys) {
				t.Fatalf("%d keys were read, want %d", len(got), len(s.keys))
			}
			if full := len(s.keys) / maxPageKeys; s.pages > 4*full || s.visited > 75*len(s.keys) {
				t.Errorf("%d pages, and %d index entries for %d keys", s.pages, s.visited, len(s.keys))
			}
			t.Logf("%d keys, %d pages, %d visited", len(s.keys), s.pages, s.visited)
		})
	}
}
