package model

import (
	"cmp"
	"slices"
	"strings"
)

// Usage adds up the bytes of an etcd cluster's keys, with their current values, by the prefixes of the keys. Old versions of keys do not
// count.
type Usage struct {
	// Depth is the number of directories in a prefix. 0: the resource of a Kubernetes key, and two directories of others.
	Depth int
	// Keys and Bytes are the sums of all prefixes.
	Keys, Bytes int64
	// Total is how many keys the cluster has. 0: unknown.
	Total int64
	// Revision is the one that was read. LastRevision is higher if a compaction removed that one meanwhile: the rest is of newer revisions.
	Revision, LastRevision int64
	// DBSize is the size of the database in bytes, and DBSizeInUse that without free pages. 0: unknown.
	DBSize, DBSizeInUse int64

	prefixes map[string]*PrefixUsage
	last     *PrefixUsage
	others   PrefixUsage
}

// PrefixUsage is what the keys with a prefix use.
type PrefixUsage struct {
	// Prefix ends with a slash. Empty: the keys without one.
	Prefix      string
	Keys, Bytes int64
}

// mostPrefixes bounds the memory where nearly every key has a prefix of its own.
const mostPrefixes = 50_000

// Add counts a key whose value has a number of bytes.
func (u *Usage) Add(key string, value int) {
	size := int64(len(key) + value)
	u.Keys, u.Bytes = u.Keys+1, u.Bytes+size
	p := u.of(u.prefix(key))
	p.Keys, p.Bytes = p.Keys+1, p.Bytes+size
}

func (u *Usage) of(prefix string) *PrefixUsage {
	if u.last != nil && u.last.Prefix == prefix {
		return u.last // keys mostly come in order
	}
	p := u.prefixes[prefix]
	switch {
	case p != nil:
	case len(u.prefixes) >= mostPrefixes:
		return &u.others
	default:
		if u.prefixes == nil {
			u.prefixes = map[string]*PrefixUsage{}
		}
		p = &PrefixUsage{Prefix: strings.Clone(prefix)}
		u.prefixes[p.Prefix] = p
	}
	u.last = p
	return p
}

// Prefixes returns all prefixes, the largest first, and the sum of those that were too many to count separately.
func (u *Usage) Prefixes() (largest []PrefixUsage, others PrefixUsage) {
	for _, p := range u.prefixes {
		largest = append(largest, *p)
	}
	slices.SortFunc(largest, func(a, b PrefixUsage) int {
		return cmp.Or(cmp.Compare(b.Bytes, a.Bytes), cmp.Compare(a.Prefix, b.Prefix))
	})
	return largest, u.others
}

// prefix returns the first directories of a key. Kubernetes has its keys at /registry/RESOURCE/, and those of API groups at
// /registry/GROUP/RESOURCE/, where groups are DNS names. Services are at /registry/services/specs/, beside their endpoints.
func (u *Usage) prefix(key string) string {
	depth := cmp.Or(u.Depth, 2)
	end := 0
	for directories := 0; directories < depth; {
		length := strings.IndexByte(key[end:], '/')
		if length < 0 {
			break
		}
		name := key[end : end+length]
		end += length + 1
		if name == "" {
			continue // the slash at the start
		}
		directories++
		if u.Depth == 0 && directories == 2 && (strings.Contains(name, ".") || name == "services") {
			depth = 3
		}
	}
	return key[:end]
}
