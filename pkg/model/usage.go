package model

import (
	"cmp"
	"slices"
	"strings"
)

// Usage sums the sizes of an etcd cluster's keys and their current values, grouped by key prefix. Old versions of keys are not counted.
type Usage struct {
	// Depth is the number of directories in a prefix. If Depth is 0, Kubernetes keys are grouped by resource, and other keys by their first
	// two directories.
	Depth int
	// Keys and Bytes are the sums of all prefixes.
	Keys, Bytes int64
	// Total is the number of keys in the cluster, or 0 if unknown.
	Total int64
	// Revision is the revision at which reading began. If a compaction removed that revision in the meantime, the remaining keys were read
	// at newer revisions, up to LastRevision.
	Revision, LastRevision int64
	// DBSize is the size of the database in bytes. DBSizeInUse is the size without free pages. Each is 0 if unknown.
	DBSize, DBSizeInUse int64

	prefixes map[string]*PrefixUsage
	last     *PrefixUsage
	others   PrefixUsage
}

// PrefixUsage is the number and total size of the keys with one prefix.
type PrefixUsage struct {
	// Prefix ends with a slash, and is empty for keys that contain no slash.
	Prefix      string
	Keys, Bytes int64
}

// maxPrefixes limits memory use when nearly every key has a different prefix.
const maxPrefixes = 50_000

// Add counts a key. value is the size of the key's value in bytes.
func (u *Usage) Add(key string, value int) {
	size := int64(len(key) + value)
	u.Keys, u.Bytes = u.Keys+1, u.Bytes+size
	p := u.counterFor(u.prefix(key))
	p.Keys, p.Bytes = p.Keys+1, p.Bytes+size
}

func (u *Usage) counterFor(prefix string) *PrefixUsage {
	if u.last != nil && u.last.Prefix == prefix {
		return u.last // Keys usually arrive in order.
	}
	p := u.prefixes[prefix]
	switch {
	case p != nil:
	case len(u.prefixes) >= maxPrefixes:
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

// Prefixes returns all prefixes, largest first. others is the total for the prefixes that exceeded the limit and were not counted
// separately.
func (u *Usage) Prefixes() (largest []PrefixUsage, others PrefixUsage) {
	for _, p := range u.prefixes {
		largest = append(largest, *p)
	}
	slices.SortFunc(largest, func(a, b PrefixUsage) int {
		return cmp.Or(cmp.Compare(b.Bytes, a.Bytes), cmp.Compare(a.Prefix, b.Prefix))
	})
	return largest, u.others
}

// prefix returns the first directories of a key. Kubernetes stores keys under /registry/RESOURCE/ or /registry/GROUP/RESOURCE/, where GROUP
// is a DNS name. Services are under /registry/services/specs/, next to their endpoints.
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
			continue // Skip the leading slash.
		}
		directories++
		if u.Depth == 0 && directories == 2 && (strings.Contains(name, ".") || name == "services") {
			depth = 3
		}
	}
	return key[:end]
}
