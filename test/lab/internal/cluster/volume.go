package cluster

import (
	"bytes"
	"context"
	"encoding/binary"
	"errors"
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"strings"
	"syscall"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcdmember/kubectl-etcdmember/test/lab/internal/control"
	"github.com/etcdmember/kubectl-etcdmember/test/lab/internal/storage"
)

// ballast is the file that fills a volume.
const ballast = ".lab-ballast"

// VolumeOf measures the file system behind a PVC.
func (m *Manager) VolumeOf(ctx context.Context, namespace, claim string) (control.Volume, error) {
	pv, err := m.volumeOf(ctx, namespace, claim)
	if err != nil {
		return control.Volume{}, err
	}
	v := control.Volume{Path: storage.PathOf(pv)}
	for _, t := range pv.Spec.NodeAffinity.Required.NodeSelectorTerms {
		for _, e := range t.MatchExpressions {
			v.Node = strings.Join(e.Values, ",")
		}
	}
	var fs syscall.Statfs_t
	if err := syscall.Statfs(v.Path, &fs); err != nil {
		return v, fmt.Errorf("measuring the volume of claim %s/%s: %w", namespace, claim, err)
	}
	v.Size, v.Available = fs.Blocks*uint64(fs.Bsize), fs.Bavail*uint64(fs.Bsize)
	return v, nil
}

func (m *Manager) volumeOf(ctx context.Context, namespace, claim string) (*corev1.PersistentVolume, error) {
	pvc, err := m.client.CoreV1().PersistentVolumeClaims(namespace).Get(ctx, claim, metav1.GetOptions{})
	if err != nil {
		return nil, fmt.Errorf("looking for claim %s/%s: %w", namespace, claim, err)
	}
	if pvc.Spec.VolumeName == "" {
		return nil, fmt.Errorf("claim %s/%s is not bound", namespace, claim)
	}
	pv, err := m.client.CoreV1().PersistentVolumes().Get(ctx, pvc.Spec.VolumeName, metav1.GetOptions{})
	if err != nil {
		return nil, fmt.Errorf("looking for the volume of claim %s/%s: %w", namespace, claim, err)
	}
	// Only the lab's own volumes are ever written to.
	if filepath.Dir(storage.PathOf(pv)) != m.c.Layout.Volumes() {
		return nil, fmt.Errorf("volume %s of claim %s/%s is not one of the lab's", pv.Name, namespace, claim)
	}
	return pv, nil
}

// pathIn returns the mount point of the fault's volume. If the fault names neither a PVC nor a volume, the pod must have exactly one PVC.
func (m *Manager) pathIn(ctx context.Context, f control.Fault) (string, error) {
	claim := f.Claim
	if claim == "" {
		p, err := m.findPod(ctx, f.Namespace, f.Pod)
		if err != nil {
			return "", err
		}
		claim = p.claims[f.Volume]
		if f.Volume == "" && len(p.claims) == 1 {
			for _, claim = range p.claims {
			}
		}
		if claim == "" {
			return "", fmt.Errorf("pod %s/%s has %d volumes with claims, none called %q", p.ns, p.name, len(p.claims), f.Volume)
		}
	}
	pv, err := m.volumeOf(ctx, f.Namespace, claim)
	if err != nil {
		return "", err
	}
	return storage.PathOf(pv), nil
}

// fill uses up the free space of a volume.
func (m *Manager) fill(ctx context.Context, f control.Fault) (func(context.Context) error, error) {
	dir, err := m.pathIn(ctx, f)
	if err != nil {
		return nil, err
	}
	path := filepath.Join(dir, ballast)
	undo := func(context.Context) error {
		if err := os.Remove(path); err != nil && !errors.Is(err, os.ErrNotExist) {
			return fmt.Errorf("freeing %s: %w", dir, err)
		}
		return nil
	}
	if err := takeUp(path, f.Leave); err != nil {
		return nil, errors.Join(fmt.Errorf("filling %s: %w", dir, err), undo(ctx))
	}
	return undo, nil
}

// makeReadOnly remounts a volume read-only. The kernel refuses while a file is open for writing, so the member must be stopped or crashing
// (see Crash).
func (m *Manager) makeReadOnly(ctx context.Context, f control.Fault) (func(context.Context) error, error) {
	dir, err := m.pathIn(ctx, f)
	if err != nil {
		return nil, err
	}
	ctx, cancel := context.WithTimeout(ctx, readOnlyPatience)
	defer cancel()
	err = until(ctx, dir+" is read-only", func(ctx context.Context) error { return run(ctx, "mount", "-o", "remount,ro", dir) })
	if err != nil {
		return nil, fmt.Errorf("%w; who writes to it must be stopped first", err)
	}
	return func(ctx context.Context) error { return run(ctx, "mount", "-o", "remount,rw", dir) }, nil
}

// readOnlyPatience is how long makeReadOnly waits for a moment in which nobody writes.
const readOnlyPatience = 20 * time.Second

// takeUp grows a file until only leave bytes are free. For speed, blocks are allocated and not written. The portions shrink, because the
// file system needs some of the last blocks for metadata.
func takeUp(path string, leave int64) error {
	f, err := os.OpenFile(path, os.O_CREATE|os.O_WRONLY, 0o644) // must be readable when the volume is copied
	if err != nil {
		return fmt.Errorf("making the ballast: %w", err)
	}
	defer f.Close()
	var size int64
	for portion := int64(1) << 30; portion >= 4<<10; {
		var fs syscall.Statfs_t
		if err := syscall.Fstatfs(int(f.Fd()), &fs); err != nil {
			return fmt.Errorf("measuring what is free: %w", err)
		}
		if int64(fs.Bavail)*int64(fs.Bsize)-portion < leave {
			portion /= 2
			continue
		}
		switch err := allocate(int(f.Fd()), size, portion); {
		case err == nil:
			size += portion
		case errors.Is(err, syscall.ENOSPC):
			portion /= 2
		default:
			return fmt.Errorf("allocating the ballast: %w", err)
		}
	}
	return nil
}

// corrupt damages a file on a pod's volume in place, even while it is open.
func (m *Manager) corrupt(ctx context.Context, f control.Fault) error {
	if f.Corruption == nil || !filepath.IsLocal(f.Corruption.Path) {
		return errors.New("a corruption needs the path of a file in the volume")
	}
	dir, err := m.pathIn(ctx, f)
	if err != nil {
		return err
	}
	files, err := filepath.Glob(filepath.Join(dir, f.Corruption.Path))
	if err != nil {
		return fmt.Errorf("corrupting %s of %s/%s%s: %w", f.Corruption.Path, f.Namespace, f.Pod, f.Claim, err)
	}
	if len(files) == 0 {
		return fmt.Errorf("corrupting %s: the volume of %s/%s%s has no such file", f.Corruption.Path, f.Namespace, f.Pod, f.Claim)
	}
	if err := CorruptFile(files[len(files)-1], *f.Corruption); err != nil {
		return fmt.Errorf("corrupting %s of %s/%s%s: %w", f.Corruption.Path, f.Namespace, f.Pod, f.Claim, err)
	}
	return nil
}

// CorruptFile damages a file in place.
func CorruptFile(path string, c control.Corruption) error {
	file, err := os.OpenFile(path, os.O_RDWR, 0)
	if err != nil {
		return err
	}
	defer file.Close()
	used, err := usedBytes(file)
	if err != nil {
		return err
	}
	switch c.Kind {
	case control.CorruptValue:
		return replaceAll(file, c.From, c.To)
	case control.CorruptPages:
		noise := make([]byte, used/3)
		_, _ = rand.NewChaCha8([32]byte{}).Read(noise) // never fails
		_, err = file.WriteAt(noise, used/3)
	case control.CorruptFlip:
		err = flipHeaders(file, used)
	case control.CorruptMeta:
		_, err = file.WriteAt(make([]byte, 2*os.Getpagesize()), 0)
	case control.CorruptTruncate:
		err = file.Truncate(used / 2)
	case control.CorruptEmpty:
		err = file.Truncate(0)
	default:
		err = fmt.Errorf("no corruption is called %q", c.Kind)
	}
	if err != nil {
		return err
	}
	return file.Sync()
}

// flipHeaders inverts the first bytes of each page in the middle third of what is used.
func flipHeaders(file *os.File, used int64) error {
	page := int64(os.Getpagesize())
	for at := used / 3 / page * page; at < used*2/3; at += page {
		header := make([]byte, 16)
		if _, err := file.ReadAt(header, at); err != nil {
			return err
		}
		for i := range header {
			header[i] = ^header[i]
		}
		if _, err := file.WriteAt(header, at); err != nil {
			return err
		}
	}
	return nil
}

// usedBytes returns the length of the used part of a file. etcd preallocates files, and damage to the unused part has no effect. For a
// bbolt database, the used part is all pages that were ever allocated. For other files, such as a WAL, the used part ends at the last
// nonzero byte.
func usedBytes(file *os.File) (int64, error) {
	info, err := file.Stat()
	if err != nil {
		return 0, err
	}
	// A meta page has a header (16 bytes), the magic number, version, page size and flags (4 bytes each), and the root bucket and free list
	// (24 bytes). The first unused page ID and the transaction ID follow.
	const magic, metaOffset, pagesOffset, transactionOffset = 0xED0CDAED, 16, 56, 64
	used, newest := int64(0), uint64(0)
	for page := range int64(2) {
		text := make([]byte, 80)
		if _, err := file.ReadAt(text, page*int64(os.Getpagesize())); err != nil {
			break
		}
		if binary.NativeEndian.Uint32(text[metaOffset:]) != magic {
			break
		}
		if transaction := binary.NativeEndian.Uint64(text[transactionOffset:]); transaction >= newest {
			newest = transaction
			used = int64(binary.NativeEndian.Uint64(text[pagesOffset:])) * int64(binary.NativeEndian.Uint32(text[metaOffset+8:]))
		}
	}
	if used == 0 {
		text, err := os.ReadFile(file.Name())
		return int64(len(bytes.TrimRight(text, "\x00"))), err
	}
	return min(used, info.Size()), nil
}

func replaceAll(file *os.File, from, to []byte) error {
	if len(from) == 0 || len(from) != len(to) {
		return fmt.Errorf("%d bytes can't take the place of %d", len(to), len(from))
	}
	text, err := os.ReadFile(file.Name())
	if err != nil {
		return err
	}
	found := 0
	for at := 0; ; {
		i := bytes.Index(text[at:], from)
		if i < 0 {
			break
		}
		// Write only the changed bytes. A larger write could overwrite concurrent writes of etcd.
		if _, err := file.WriteAt(to, int64(at+i)); err != nil {
			return err
		}
		at += i + len(from)
		found++
	}
	if found == 0 {
		return fmt.Errorf("the file does not hold %q", from)
	}
	return file.Sync()
}
