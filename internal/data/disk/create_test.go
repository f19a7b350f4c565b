package disk

import (
	"os"
	"path/filepath"
	"testing"
)

// TestPublish: a file that appeared meanwhile is kept.
func TestPublish(t *testing.T) {
	dir := t.TempDir()
	part, to := filepath.Join(dir, "part"), filepath.Join(dir, "to")
	write := func(path, text string) {
		if err := os.WriteFile(path, []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	write(part, "new")
	if err := Publish(part, to); err != nil {
		t.Fatal(err)
	}
	if err := os.Remove(part); err != nil {
		t.Fatal(err)
	}
	write(part, "newer")
	if err := Publish(part, to); err == nil {
		t.Error("an existing file was replaced")
	}
	if got, err := os.ReadFile(to); err != nil || string(got) != "new" {
		t.Errorf("%q, %v", got, err)
	}
}
