package rebuild

import (
	"errors"
	"os"
	"path/filepath"
	"testing"
)

// TestFindPartial: what etcd-druid's sidecar has restored of a damaged backup is no member's data.
func TestFindPartial(t *testing.T) {
	root := t.TempDir()
	create := func(name string) {
		if err := os.MkdirAll(filepath.Join(root, name, "member", "snap"), 0o700); err != nil {
			t.Fatal(err)
		}
	}
	create("new.etcd.part")
	if p, err := Find(root); !errors.Is(err, errNoData) {
		t.Errorf("alone: %+v, %v", p, err)
	}
	create("new.etcd")
	if p, err := Find(root); err != nil || filepath.Base(p.Data) != "new.etcd" {
		t.Errorf("beside the member's data: %+v, %v", p, err)
	}
}
