package boltfile

import (
	"bytes"
	"errors"
	"io"
)

// HeadSize is the number of bytes at the start of a snapshot that identify its commit. They contain no key or value.
const HeadSize = pageHeaderSize + metaSize

// AtCommit returns the content of a file that is in use, as of the commit that the head of a snapshot names. The result is only valid while that
// snapshot is open, because bbolt then reuses none of the commit's pages.
func AtCommit(file io.ReaderAt, head []byte) (io.Reader, error) {
	m, isValid := parseMeta(head[min(len(head), pageHeaderSize):])
	if !isValid {
		return nil, errors.New("the head of the snapshot is not a meta page")
	}
	// The second meta page stays empty, so that it is invalid.
	metaPages := make([]byte, 2*m.pageSize)
	copy(metaPages, head[:HeadSize])
	size := (&File{meta: m}).Size()
	return io.MultiReader(bytes.NewReader(metaPages), io.NewSectionReader(file, 2*m.pageSize, size-2*m.pageSize)), nil
}
