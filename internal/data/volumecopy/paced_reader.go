package volumecopy

import (
	"context"
	"io"
	"os"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// DefaultRate is the usual value of Options.BytesPerSecond.
const DefaultRate = 100 << 20

// PacedReader reads a file of a running member with the pace and the turns of a copier.
type PacedReader struct {
	ctx  context.Context
	file *os.File
	pace *pacer
	gate *gate
}

// NewPacedReader returns a reader that waits for its turn until the context ends.
func NewPacedReader(ctx context.Context, file *os.File, turn func() model.ReadTurn) *PacedReader {
	noReadAhead(file)
	return &PacedReader{ctx: ctx, file: file, pace: newPacer(DefaultRate, nil), gate: &gate{turn: turn, allowance: diskAllowance}}
}

var _ io.ReaderAt = &PacedReader{}

// ReadAt must not be called concurrently.
func (r *PacedReader) ReadAt(data []byte, offset int64) (total int, err error) {
	for total < len(data) && err == nil {
		began, before := time.Now(), readFromDisks()
		var n int
		n, err = r.file.ReadAt(data[total:min(total+chunkSize, len(data))], offset+int64(total))
		total += n
		w := work{read: int64(n)}
		if fromDisk := readFromDisks() - before; fromDisk > 0 {
			w.disk = transfer{fromDisk, time.Since(began)}
		}
		r.pace.pause(r.ctx, w)
		r.gate.pass(r.ctx, w.disk.bytes)
		if r.ctx.Err() != nil {
			return total, context.Cause(r.ctx)
		}
	}
	return total, err
}
