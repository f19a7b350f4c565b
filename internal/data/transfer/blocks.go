package transfer

import (
	"context"
	"crypto/sha256"
	"fmt"
	"io"
	"os"

	"github.com/cespare/xxhash/v2"
)

// blockSize is the unit in which two copies of a file are compared.
const blockSize = 1 << 20

// blocks describes a file. The sums detect accidents, and TLS protects against attackers.
type blocks struct {
	Size int64    `json:"size"`
	Sums []uint64 `json:"sums"`
}

// Digest returns a checksum of a file, as Server.Offer and Fetch do.
func Digest(ctx context.Context, file string) (string, error) {
	b, err := readBlocks(ctx, file)
	return b.digest(), err
}

func (b blocks) digest() string {
	return fmt.Sprintf("%.16x", sha256.Sum256(fmt.Append(nil, b.Size, b.Sums)))
}

func readBlocks(ctx context.Context, file string) (b blocks, err error) {
	f, err := os.Open(file)
	if err != nil {
		return b, err
	}
	defer f.Close()
	for block := make([]byte, blockSize); ctx.Err() == nil; {
		n, err := f.ReadAt(block, b.Size)
		if n > 0 {
			b.Size, b.Sums = b.Size+int64(n), append(b.Sums, xxhash.Sum64(block[:n]))
		}
		if err == io.EOF {
			return b, nil
		} else if err != nil {
			return blocks{}, err
		}
	}
	return blocks{}, ctx.Err()
}

// span is a part of a file, from start to just before end.
type span struct{ start, end int64 }

// missingIn returns the parts of the file that another copy lacks.
func (b blocks) missingIn(other blocks) (spans []span) {
	for i, sum := range b.Sums {
		if i < len(other.Sums) && other.Sums[i] == sum {
			continue
		}
		start := int64(i) * blockSize
		if len(spans) == 0 || spans[len(spans)-1].end != start {
			spans = append(spans, span{start: start})
		}
		spans[len(spans)-1].end = min(start+blockSize, b.Size)
	}
	return spans
}
