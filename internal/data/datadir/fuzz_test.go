package datadir

import (
	"bytes"
	"context"
	"encoding/binary"
	"os"
	"path/filepath"
	"testing"
	"time"

	bolt "go.etcd.io/bbolt"
)

// FuzzDamage changes bytes of a member's files, and cuts them. Whatever is wrong with them, it is found or it is not, but nothing
// panics or hangs, and no damage is taken for anything else. What is found to be sound can be read by bbolt.
func FuzzDamage(f *testing.F) {
	m := newMember(f, Paths{Data: filepath.Join(f.TempDir(), "data")}, 3)
	m.version("3.6.0")
	m.apply(120)
	m.snapshot()
	m.apply(60)
	m.receive(100)
	sound := m.close()
	var files []string
	content := map[string][]byte{}
	if err := filepath.Walk(sound.member(), func(path string, info os.FileInfo, err error) error {
		if err != nil || info.IsDir() {
			return err
		}
		files = append(files, path)
		content[path], err = os.ReadFile(path)
		return err
	}); err != nil {
		f.Fatal(err)
	}
	// Seven bytes are a change: which file, where, and what to do there.
	f.Add([]byte{0, 0, 0, 0, 0, 1, 0x55})
	f.Add([]byte{1, 0, 0, 4, 0, 0, 0xff, 3, 0, 0, 0x30, 8, 1, 1})
	for i := range files {
		f.Add([]byte{byte(i), 0, 0, 0x10, 0, 2, 0})
		f.Add([]byte{byte(i), 0, 0, 0x20, 0x10, 0, 7})
	}
	f.Fuzz(func(t *testing.T, changes []byte) {
		p := sound
		for path, b := range content {
			must(t, os.WriteFile(path, b, 0o600))
		}
		for ; len(changes) >= 7; changes = changes[7:] {
			path := files[int(changes[0])%len(files)]
			edit(t, path, func(b []byte) []byte {
				if len(b) == 0 {
					return b
				}
				b = bytes.Clone(b)
				at := int(binary.BigEndian.Uint32(changes[1:])) % len(b)
				switch changes[5] % 4 {
				case 1:
					copy(b[at:], bytes.Repeat(changes[6:7], 1<<(changes[6]%12)))
				case 2:
					return b[:at]
				case 3:
					copy(b[at:], b[len(b)/2:])
				default:
					b[at] ^= changes[6]
				}
				return b
			})
		}
		ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
		defer cancel()
		_, err := Look(p)
		must(t, err)
		_, err = Sanity(ctx, p)
		part(t, err)
		_, err = Full(ctx, p)
		fullPart := part(t, err)
		_, _, _, err = Hash(ctx, p, 0)
		if part(t, err); fullPart != "" {
			return
		}
		must(t, err)
		// As etcd does when it starts: bbolt visits all pages, to find those that are free.
		db, err := bolt.Open(p.database(), 0o600, &bolt.Options{ReadOnly: true, PreLoadFreelist: true})
		must(t, err)
		defer db.Close()
		must(t, db.View(func(tx *bolt.Tx) error {
			return tx.ForEach(func(name []byte, b *bolt.Bucket) error {
				return b.ForEach(func(k, v []byte) error { return nil })
			})
		}))
	})
}
