package e2e

import (
	"strings"
	"testing"

	"github.com/etcdmember/kubectl-etcdmember/test/apiserver"
)

// Metric returns the result of apiserver.Metric as an integer.
func Metric(t *testing.T, text string, parts ...string) int {
	t.Helper()
	return int(apiserver.Metric(t, text, parts...))
}

// MustGet fails the test if there is an error, and returns the value.
func MustGet[T any](t *testing.T) func(T, error) T {
	return func(v T, err error) T {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
		return v
	}
}

func NoError(t testing.TB, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// WantError fails the test unless err contains all the words.
func WantError(t *testing.T, err error, words ...string) {
	t.Helper()
	if err == nil {
		t.Fatalf("there is no error; want one with %q", words)
	}
	for _, w := range words {
		if !strings.Contains(err.Error(), w) {
			t.Errorf("%q is not in: %v", w, err)
		}
	}
}
