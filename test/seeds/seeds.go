// Package seeds provides the random seeds for tests. The seeds are fixed, so that 'make test' is repeatable. SOAK=1 picks random seeds, and
// SEED repeats a run.
package seeds

import (
	"iter"
	"math/rand/v2"
	"os"
	"strconv"
	"testing"

	"github.com/etcdmember/kubectl-etcdmember/test/tier"
)

// One returns a seed, and logs it.
func One(t testing.TB) uint64 {
	t.Helper()
	var seed uint64
	if text := os.Getenv("SEED"); text != "" {
		var err error
		if seed, err = strconv.ParseUint(text, 10, 64); err != nil {
			t.Fatalf("SEED is %q, want a number", text)
		}
	} else if tier.Soaking() {
		seed = rand.Uint64N(1e9)
	}
	t.Logf("SEED=%d", seed)
	return seed
}

// Range returns n consecutive seeds. If SEED is set, the range starts with that seed.
func Range(t testing.TB, n uint64) iter.Seq[uint64] {
	t.Helper()
	first := One(t)
	return func(yield func(uint64) bool) {
		for i := range n {
			if !yield(first + i) {
				return
			}
		}
	}
}

// Rand returns a generator with the seed of One.
func Rand(t testing.TB) *rand.Rand {
	t.Helper()
	return rand.New(rand.NewPCG(One(t), 0))
}
