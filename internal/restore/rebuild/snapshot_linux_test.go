package rebuild

import (
	"errors"
	"os"
	"path/filepath"
	"runtime"
	"syscall"
	"testing"

	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
)

// asUser runs a function with that user's rights on files. Its thread ends with it.
func asUser(user uintptr, do func() error) error {
	result := make(chan error)
	go func() {
		runtime.LockOSThread()
		_, _, _ = syscall.RawSyscall(syscall.SYS_SETFSUID, user, 0, 0)
		result <- do()
	}()
	return <-result
}

// TestSnapshotOfAnotherUser: the pod names the owner of a snapshot that it may not read, and can read the copy that this user makes.
func TestSnapshotOfAnotherUser(t *testing.T) {
	if os.Geteuid() != 0 {
		t.Skip("only root can act as two users")
	}
	const owner, etcd = 65532, 1001
	for name, mode := range map[string]os.FileMode{"directory": 0o700, "file": 0o755} {
		p, fetched := &Pod{Old: t.TempDir(), Job: restore.Job{Path: "backups", Cluster: "main"}}, t.TempDir()
		dir := filepath.Join(p.Old, restore.ArchiveDir, "backups")
		file := filepath.Join(dir, "main-20260101T000000Z-r7.db")
		err := errors.Join(os.MkdirAll(dir, 0o755), os.WriteFile(file, []byte("data"), 0o600), os.Chown(file, owner, owner), os.Chown(dir, owner, owner),
			os.Chmod(dir, mode), os.Chmod(filepath.Dir(p.Old), 0o755), os.Chmod(p.Old, 0o755), os.Chmod(fetched, 0o777))
		if err != nil {
			t.Fatal(err)
		}
		denied := &OwnerError{}
		if err := asUser(etcd, func() error { _, _, err := p.findSnapshot(t.Context()); return err }); !errors.As(err, &denied) || denied.Owner != owner {
			t.Errorf("%s: %v", name, err)
		}
		if err := asUser(owner, func() error { return p.Fetch(t.Context(), fetched) }); err != nil {
			t.Errorf("%s: %v", name, err)
		}
		if err := asUser(etcd, func() error { _, err := os.ReadFile(filepath.Join(fetched, restore.FetchedFile)); return err }); err != nil {
			t.Errorf("%s: %v", name, err)
		}
	}
}
