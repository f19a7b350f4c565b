package live

import (
	"sync"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/etcd"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// cacheLimit limits the bytes of cached certificates and keys. Entries that do not fit are read again for each query.
const cacheLimit = 64 << 20

// secretCache caches the contents of Secrets, in memory only, for callers that query members continuously. A nil cache stores nothing.
type secretCache struct {
	// ttl is how long an entry is valid.
	ttl time.Duration

	mu    sync.Mutex
	of    map[secretNames]cacheEntry
	size  int
	swept time.Time
}

// secretNames are the Secrets that a cluster's credentials are read from.
type secretNames struct {
	namespace string
	access    model.Access
}

type cacheEntry struct {
	etcd.TLSPEM
	read time.Time
}

func (p cacheEntry) size() int { return len(p.CA) + len(p.Cert) + len(p.Key) }

func namesOf(c *model.Cluster) secretNames {
	return secretNames{c.Key.Namespace, c.Access}
}

// get returns an entry that is still valid.
func (k *secretCache) get(names secretNames) (etcd.TLSPEM, bool) {
	if k == nil {
		return etcd.TLSPEM{}, false
	}
	k.mu.Lock()
	defer k.mu.Unlock()
	p, ok := k.of[names]
	if !ok || time.Since(p.read) >= k.ttl {
		return etcd.TLSPEM{}, false
	}
	return p.TLSPEM, true
}

// keep adds an entry, and drops all that are too old.
func (k *secretCache) keep(names secretNames, pem etcd.TLSPEM) {
	if k == nil {
		return
	}
	k.mu.Lock()
	defer k.mu.Unlock()
	now := time.Now()
	k.remove(names)
	if now.Sub(k.swept) >= k.ttl {
		k.swept = now
		for other, p := range k.of {
			if now.Sub(p.read) >= k.ttl {
				k.remove(other)
			}
		}
	}
	p := cacheEntry{TLSPEM: pem, read: now}
	if k.size+p.size() > cacheLimit {
		return
	}
	k.of[names] = p
	k.size += p.size()
}

// drop removes an entry that members did not accept.
func (k *secretCache) drop(names secretNames) {
	if k == nil {
		return
	}
	k.mu.Lock()
	defer k.mu.Unlock()
	k.remove(names)
}

func (k *secretCache) remove(names secretNames) {
	k.size -= k.of[names].size()
	delete(k.of, names)
}
