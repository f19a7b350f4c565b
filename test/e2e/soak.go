package e2e

import (
	"os"
	"strconv"
	"testing"

	"github.com/etcdmember/kubectl-etcdmember/test/tier"
)

// Soaking reports whether long-running tests are enabled, as in 'make soak'.
func Soaking() bool { return tier.Soaking() }

// EnvNumber returns the number in an environment variable, or the default if the variable is empty.
func EnvNumber(t testing.TB, name string, otherwise uint64) uint64 {
	t.Helper()
	text := os.Getenv(name)
	if text == "" {
		return otherwise
	}
	n, err := strconv.ParseUint(text, 10, 64)
	if err != nil {
		t.Fatalf("%s=%s: %v", name, text, err)
	}
	return n
}
