//go:build !linux

package e2e

import (
	"os"
	"testing"
)

func OpenTerminal(t *testing.T) (user, program *os.File) {
	t.Helper()
	t.Fatal("the tests know how to make a pseudo-terminal on Linux only")
	return nil, nil
}

func setColumns(*os.File, uint16) error { return nil }
