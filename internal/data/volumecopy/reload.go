package volumecopy

import (
	"context"
	"os"
	"path/filepath"
)

// reloadDatabases reads the copied databases into the page cache, until the context ends. A node drops the unused pages of a waiting copy first,
// and etcd would read those pages from the disk while the member is down. Errors are ignored, because the reads only save time.
func (c *Copier) reloadDatabases(ctx context.Context, sources []tree) {
	for i, v := range c.volumes {
		for name, e := range sources[i] {
			if e.isDatabase(name) {
				c.readIntoCache(ctx, filepath.Join(v.Target, name))
			}
		}
	}
}

func (c *Copier) readIntoCache(ctx context.Context, path string) {
	file, err := os.Open(path)
	if err != nil {
		return
	}
	defer file.Close()
	chunk := chunks.Get().(*[chunkSize]byte)
	defer chunks.Put(chunk)
	reader := NewPacedReader(ctx, file, c.currentTurn)
	for offset := int64(0); err == nil; offset += chunkSize {
		_, err = reader.ReadAt(chunk[:], offset)
	}
}
