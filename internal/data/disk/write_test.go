package disk

import (
	"bytes"
	"context"
	"errors"
	"io"
	"math/rand/v2"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"testing/iotest"
)

func TestWrite(t *testing.T) {
	data := make([]byte, writebackSize+blockSize+1)
	_, _ = rand.NewChaCha8([32]byte{}).Read(data)
	path := filepath.Join(t.TempDir(), "db")
	for _, size := range []int{len(data), blockSize, 1, 0} { // each replaces a longer file
		if err := Write(t.Context(), path, iotest.HalfReader(bytes.NewReader(data[:size]))); err != nil {
			t.Fatal(err)
		}
		if got, err := os.ReadFile(path); err != nil || !bytes.Equal(got, data[:size]) {
			t.Errorf("wrote %d bytes, and read %d other ones: %v", size, len(got), err)
		}
	}
}

func TestWriteFails(t *testing.T) {
	path := filepath.Join(t.TempDir(), "db")
	broken := io.MultiReader(strings.NewReader("half"), iotest.ErrReader(io.ErrUnexpectedEOF))
	if err := Write(t.Context(), path, broken); !errors.Is(err, io.ErrUnexpectedEOF) {
		t.Errorf("a connection that breaks: %v", err)
	}
	ctx, cancel := context.WithCancel(t.Context())
	cancel()
	if err := Write(ctx, path, strings.NewReader("all")); !errors.Is(err, context.Canceled) {
		t.Errorf("a context that has ended: %v", err)
	}
}

func TestUpdate(t *testing.T) {
	random := rand.NewChaCha8([32]byte{})
	draw := func(size int) []byte { b := make([]byte, size); _, _ = random.Read(b); return b }
	path, want := filepath.Join(t.TempDir(), "db"), []byte{}
	for range 20 {
		offset := rand.New(random).IntN(len(want) + 1)
		// The part repeats some of the file, and continues with other bytes.
		part := append(bytes.Clone(want[offset:min(len(want), offset+2*blockSize)]), draw(rand.New(random).IntN(blockSize))...)
		want = append(append(bytes.Clone(want[:offset]), part...), want[min(len(want), offset+len(part)):]...)
		if err := Update(t.Context(), path, int64(offset), iotest.HalfReader(bytes.NewReader(part))); err != nil {
			t.Fatal(err)
		}
		if got, err := os.ReadFile(path); err != nil || !bytes.Equal(got, want) {
			t.Fatalf("after %d bytes at offset %d, the file has other contents: %v", len(part), offset, err)
		}
	}
}

// A paced writer leaves less than PacedSyncSize bytes for the next sync.
func TestPace(t *testing.T) {
	for ctx, want := range map[context.Context]int{t.Context(): 5 * blockSize, WithPace(t.Context()): blockSize} {
		f, err := os.Create(filepath.Join(t.TempDir(), "db"))
		if err != nil {
			t.Fatal(err)
		}
		w := &writer{ctx: ctx, file: f}
		err = errors.Join(copyInBlocks(w, bytes.NewReader(make([]byte, 5*blockSize))), f.Close())
		if err != nil || w.dirty != want {
			t.Errorf("got %d bytes that are not synced and the error %v, want %d bytes", w.dirty, err, want)
		}
	}
}
