package volumecopy

import (
	"context"
	"errors"
	"fmt"
	"hash/maphash"
	"io"
	"os"
	"sync"
	"sync/atomic"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/etcdmember/kubectl-etcdmember/internal/data/disk"
)

const (
	// blockSize is the size of the database's pages and of holes, so that the copy neither writes nor allocates more than the source.
	blockSize = 4 << 10
	// chunkSize is the size of one read. A chunk fits into the processor's cache for hashing.
	chunkSize = 256 << 10
	// flushSize bounds the dirty pages, which count as the pod's memory.
	flushSize = 32 << 20
	// unknown is the hash of a block that was not read from the target yet.
	unknown = 0
)

var (
	// The seed is random, so that no client of etcd can choose values that collide.
	seed    = maphash.MakeSeed()
	zeroSum = sum(make([]byte, blockSize))
	chunks  = sync.Pool{New: func() any { return new([chunkSize]byte) }}
)

// sum hashes a whole block. The last block of a file is padded with zeros.
func sum(block []byte) uint64 { return max(maphash.Bytes(seed, block), unknown+1) }

func blocks(size int64) int64 { return (size + blockSize - 1) / blockSize }

// file is what is known of a file in the target.
type file struct {
	size int64
	sums []uint64
	// finished is the stamp of the source, if that is a finished segment and was copied completely.
	finished stamp

	mu sync.Mutex
	// unchecked lists the extents that were written, but not yet synced and read back.
	unchecked []extent
}

// extent is a range of bytes within one chunk.
type extent struct{ offset, length int64 }

// resize truncates or extends the file. The added part is a hole.
func (f *file) resize(path string, size int64) error {
	if size == f.size {
		return nil
	}
	if err := os.Truncate(path, size); err != nil {
		return err
	}
	if size < f.size {
		f.sums = f.sums[:blocks(size)]
		if size%blockSize != 0 {
			f.sums[len(f.sums)-1] = unknown
		}
	}
	for int64(len(f.sums)) < blocks(size) {
		f.sums = append(f.sums, zeroSum)
	}
	f.size, f.finished = size, stamp{}
	return nil
}

// readBlocks reads whole blocks into a chunk. What lies beyond the extent or the end of the file reads as zeros.
func readBlocks(from io.ReaderAt, chunk *[chunkSize]byte, e extent) ([]byte, error) {
	data := chunk[:blocks(e.length)*blockSize]
	n, err := from.ReadAt(data, e.offset)
	if errors.Is(err, io.EOF) {
		err = nil
	}
	clear(data[min(int64(n), e.length):])
	return data, err
}

// update makes the target equal to the source. If the context ends, the recorded hashes of the target remain correct.
func (f *file) update(ctx context.Context, p *pass, source, target *os.File) error {
	flush := int64(flushSize)
	if p.pace != nil && p.pace.rate > 0 {
		flush = disk.PacedSyncSize
		noReadAhead(source)
	}
	for window := int64(0); window < f.size; window += flush {
		var next atomic.Int64
		next.Store(window)
		end := min(window+flush, f.size)
		workers, ctx := errgroup.WithContext(ctx)
		for range p.workers {
			workers.Go(func() error {
				chunk := chunks.Get().(*[chunkSize]byte)
				defer chunks.Put(chunk)
				for {
					offset := next.Add(chunkSize) - chunkSize
					if offset >= end {
						return nil
					}
					e := extent{offset, min(chunkSize, end-offset)}
					w, err := f.updateChunk(source, target, chunk, e)
					if err != nil {
						return err
					}
					if err := p.count(ctx, w); err != nil {
						return err
					}
				}
			})
		}
		if err := workers.Wait(); err != nil {
			return err
		}
		var dirty int64
		for _, e := range f.unchecked {
			dirty += e.length
		}
		if dirty >= flush || (dirty > 0 && end == f.size) {
			if err := f.check(target, p.pace); err != nil {
				return err
			}
		}
	}
	return nil
}

// updateChunk writes each run of changed blocks at once, and turns runs of zeros into holes.
func (f *file) updateChunk(source, target *os.File, chunk *[chunkSize]byte, e extent) (w work, err error) {
	known := f.sums[e.offset/blockSize:][:blocks(e.length)]
	if err := readUnknownSums(target, chunk, e, known); err != nil {
		return w, err
	}
	began, before := time.Now(), readFromDisks()
	data, err := readBlocks(source, chunk, e)
	if err != nil {
		return w, err
	}
	w.read = e.length
	if n := readFromDisks() - before; n > 0 {
		w.disk = transfer{n, time.Since(began)}
	}
	var now [chunkSize / blockSize]uint64
	for i := range known {
		now[i] = sum(data[i*blockSize:][:blockSize])
	}
	for i := 0; i < len(known); {
		if now[i] == known[i] {
			i++
			continue
		}
		first, zeros := i, now[i] == zeroSum
		for i < len(known) && now[i] != known[i] && (now[i] == zeroSum) == zeros {
			i++
		}
		run := data[first*blockSize : min(int64(i*blockSize), e.length)]
		at := extent{e.offset + int64(first*blockSize), int64(len(run))}
		if !zeros || !punchHole(target, at.offset, blocks(at.length)*blockSize) {
			if _, err := target.WriteAt(run, at.offset); err != nil {
				clear(known[first:i])
				return w, err
			}
		}
		copy(known[first:i], now[first:i])
		w.written += at.length
		f.mu.Lock()
		f.unchecked = append(f.unchecked, at)
		f.mu.Unlock()
	}
	return w, nil
}

// readUnknownSums reads the hashes of a chunk from the target, if one of them is unknown.
func readUnknownSums(target *os.File, chunk *[chunkSize]byte, e extent, known []uint64) error {
	var data []byte
	for i := range known {
		if known[i] != unknown {
			continue
		}
		if data == nil {
			var err error
			if data, err = readBlocks(target, chunk, e); err != nil {
				return err
			}
		}
		known[i] = sum(data[i*blockSize:][:blockSize])
	}
	return nil
}

// check syncs the written extents, and reads them back from the disk. The last pass, which has no pacer, reads them from the page cache
// instead.
func (f *file) check(target *os.File, pace *pacer) error {
	if err := target.Sync(); err != nil {
		return err
	}
	var from io.ReaderAt = target
	if pace != nil {
		defer func(began time.Time) { pace.spared += time.Since(began) }(time.Now())
		from = uncached{target}
	}
	chunk := chunks.Get().(*[chunkSize]byte)
	defer chunks.Put(chunk)
	for _, e := range f.unchecked {
		if e.offset >= f.size {
			continue
		}
		// The file may have been resized since.
		e.length = min(blocks(e.length)*blockSize, f.size-e.offset)
		data, err := readBlocks(from, chunk, e)
		if err != nil {
			return err
		}
		for i, want := range f.sums[e.offset/blockSize:][:blocks(e.length)] {
			if sum(data[i*blockSize:][:blockSize]) != want {
				return fmt.Errorf("%w: %s has other data at byte %d than was written there", errDiffers, target.Name(), e.offset+int64(i*blockSize))
			}
		}
	}
	f.unchecked = nil
	return nil
}
