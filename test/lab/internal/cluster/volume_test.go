package cluster

import (
	"bytes"
	"encoding/binary"
	"os"
	"path/filepath"
	"testing"

	"github.com/etcdmember/kubectl-etcdmember/test/lab/internal/control"
)

// database is a file of ten pages of 4 KiB like a bbolt database that uses six of them.
func database() []byte {
	page := os.Getpagesize()
	text := bytes.Repeat([]byte{'d'}, 10*page)
	for meta := range 2 {
		at := text[meta*page:]
		binary.NativeEndian.PutUint32(at[16:], 0xED0CDAED)
		binary.NativeEndian.PutUint32(at[24:], uint32(page))
		binary.NativeEndian.PutUint64(at[56:], uint64(5+meta))
		binary.NativeEndian.PutUint64(at[64:], uint64(7+meta))
	}
	return text
}

// Each corruption damages what is used, there only, and as far as it says.
func TestCorruptFile(t *testing.T) {
	page := os.Getpagesize()
	log := append(bytes.Repeat([]byte("entry"), 1000), make([]byte, 64<<10)...)
	for _, test := range []struct {
		name   string
		before []byte
		c      control.Corruption
		size   int
		// from and to are what may be damaged, and damage must be there.
		from, to int
	}{
		{"pages", database(), control.Corruption{Kind: control.CorruptPages}, 10 * page, 2 * page, 4 * page},
		{"headers", database(), control.Corruption{Kind: control.CorruptFlip}, 10 * page, 2 * page, 3*page + 16},
		{"meta pages", database(), control.Corruption{Kind: control.CorruptMeta}, 10 * page, 0, 2 * page},
		{"cut", database(), control.Corruption{Kind: control.CorruptTruncate}, 3 * page, 0, 0},
		{"emptied", database(), control.Corruption{Kind: control.CorruptEmpty}, 0, 0, 0},
		{"a log is cut where it is used", log, control.Corruption{Kind: control.CorruptTruncate}, 2500, 0, 0},
		{"a log's first header", log, control.Corruption{Kind: control.CorruptFlip}, len(log), 0, 16},
		{"a value", []byte("one two one"), control.Corruption{Kind: control.CorruptValue, From: []byte("two"), To: []byte("six")}, 11, 4, 7},
	} {
		t.Run(test.name, func(t *testing.T) {
			path := filepath.Join(t.TempDir(), "file")
			if err := os.WriteFile(path, test.before, 0o600); err != nil {
				t.Fatal(err)
			}
			if err := CorruptFile(path, test.c); err != nil {
				t.Fatal(err)
			}
			after, err := os.ReadFile(path)
			if err != nil {
				t.Fatal(err)
			}
			if len(after) != test.size {
				t.Fatalf("it has %d bytes, want %d", len(after), test.size)
			}
			before := test.before[:test.size]
			if !bytes.Equal(before[:test.from], after[:test.from]) || !bytes.Equal(before[test.to:], after[test.to:]) {
				t.Errorf("more is damaged than bytes %d to %d", test.from, test.to)
			}
			if test.to > 0 && bytes.Equal(before[test.from:test.to], after[test.from:test.to]) {
				t.Errorf("nothing is damaged")
			}
			if test.to > 0 && (before[test.from] == after[test.from] || before[test.to-1] == after[test.to-1]) && test.c.Kind == control.CorruptFlip {
				t.Errorf("the headers of bytes %d to %d are not inverted", test.from, test.to)
			}
		})
	}
}

// What can't be damaged as asked is an error: a test must not go on with a sound file.
func TestCorruptFileFails(t *testing.T) {
	path := filepath.Join(t.TempDir(), "file")
	if err := os.WriteFile(path, []byte("one"), 0o600); err != nil {
		t.Fatal(err)
	}
	for name, c := range map[string]control.Corruption{
		"a value that is not there":    {Kind: control.CorruptValue, From: []byte("two"), To: []byte("six")},
		"a value of another length":    {Kind: control.CorruptValue, From: []byte("one"), To: []byte("three")},
		"a kind that there is not":     {Kind: "Rot"},
		"headers of less than a third": {Kind: control.CorruptFlip},
	} {
		if err := CorruptFile(path, c); err == nil {
			t.Errorf("%s: no error", name)
		}
	}
	if text, err := os.ReadFile(path); err != nil || string(text) != "one" {
		t.Errorf("the file holds %q (%v)", text, err)
	}
}
