package host

import (
	"context"
	"errors"
	"os"
	"path/filepath"
	"syscall"
	"testing"
)

func TestPolicyIsRestoredAfterInterrupt(t *testing.T) {
	for _, own := range []string{"", "exit 0\n"} {
		file := filepath.Join(t.TempDir(), "policy-rc.d")
		if own != "" {
			os.WriteFile(file, []byte(own), 0o755)
		}
		err := withoutServices(t.Context(), file, func(ctx context.Context) error {
			wantFile(t, file, policy)
			syscall.Kill(os.Getpid(), syscall.SIGINT)
			<-ctx.Done()
			return ctx.Err()
		})
		if !errors.Is(err, context.Canceled) {
			t.Errorf("the installation ended with %v, want a cancellation", err)
		}
		wantFile(t, file, own)
		wantFile(t, file+keptSuffix, "")

		// Every later run looks for leftovers, and must keep the machine's own policy.
		if err := restorePolicy(file); err != nil {
			t.Fatal(err)
		}
		wantFile(t, file, own)
	}
}

// wantFile checks the content of a file. An empty text means that the file must not exist.
func wantFile(t *testing.T, file, want string) {
	t.Helper()
	if got, err := os.ReadFile(file); string(got) != want || (err != nil) != (want == "") {
		t.Errorf("%s contains %q (%v), want %q", file, got, err, want)
	}
}
