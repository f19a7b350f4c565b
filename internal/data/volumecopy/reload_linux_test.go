package volumecopy

import (
	"bytes"
	"os"
	"path/filepath"
	"testing"
	"testing/synctest"
	"time"
	"unsafe"

	"golang.org/x/sys/unix"

	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// TestWaitingCopyIsReloaded checks that a copy which has left the page cache is read again at its turn, before etcd needs the pages.
func TestWaitingCopyIsReloaded(t *testing.T) {
	const size = 8 << 20
	p := newPair(t)
	write(t, p.Source, "db", bytes.Repeat([]byte("x"), size))
	synctest.Test(t, func(t *testing.T) {
		turn := startCopier(t, p, model.TurnCache, func(model.CopyProgress) {})
		time.Sleep(5 * time.Second)
		target, err := os.Open(filepath.Join(p.Target, "db"))
		if err != nil {
			t.Fatal(err)
		}
		defer target.Close()
		if err := unix.Fadvise(int(target.Fd()), 0, 0, unix.FADV_DONTNEED); err != nil {
			t.Fatal(err)
		}
		if countCachedBytes(t, target, size) == size {
			t.Skip("this file system keeps all files in memory")
		}
		turn.Store(model.TurnDisk)
		time.Sleep(5 * time.Second)
		// The node may drop a few pages at any time.
		if cached := countCachedBytes(t, target, size); cached < size/2 {
			t.Errorf("%d of %d bytes of the copy are in the page cache", cached, size)
		}
	})
}

func countCachedBytes(t *testing.T, f *os.File, size int) (cached int) {
	t.Helper()
	mapped, err := unix.Mmap(int(f.Fd()), 0, size, unix.PROT_READ, unix.MAP_SHARED)
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = unix.Munmap(mapped) }()
	pages := make([]byte, size/os.Getpagesize())
	if _, _, errno := unix.Syscall(unix.SYS_MINCORE, uintptr(unsafe.Pointer(&mapped[0])), uintptr(size), uintptr(unsafe.Pointer(&pages[0]))); errno != 0 {
		t.Fatal(errno)
	}
	for _, state := range pages {
		cached += int(state&1) * os.Getpagesize()
	}
	return cached
}
