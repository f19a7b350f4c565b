package etcd

import (
	"bytes"
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"hash"
	"io"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"google.golang.org/grpc"
	"google.golang.org/grpc/encoding"
	grpcproto "google.golang.org/grpc/encoding/proto"
	"google.golang.org/grpc/mem"
)

// errSnapshotIncomplete is for a snapshot whose checksum is wrong or missing.
var errSnapshotIncomplete = errors.New("the snapshot is incomplete: its checksum does not match")

var errDatabaseUnreadable = errors.New("the member cannot read its database file. Take the snapshot from another member. " +
	"If the file was deleted, keep etcd running, stop the clients, and copy the file from /proc/PID/fd on the member's node")

// Snapshot writes the member's database and its SHA-256 checksum to w, as "etcdctl snapshot save" does. Snapshot verifies the checksum, and
// returns the number of bytes. No quorum is needed, except for a login. With authentication, only root may take a snapshot. The context
// limits the whole transfer.
func (c *Client) Snapshot(ctx context.Context, w io.Writer) (int64, error) {
	if err := c.checkAddressee(ctx, "a snapshot"); err != nil {
		return 0, err
	}
	fail := func(err error) error { return &CallError{Op: "a snapshot", Endpoint: c.endpoint, Err: err} }
	var stream pb.Maintenance_SnapshotClient
	var part *pb.SnapshotResponse
	err := c.callWithLogin(ctx, func(ctx context.Context) (err error) {
		if stream, err = c.maintenance.Snapshot(ctx, &pb.SnapshotRequest{}, grpc.ForceCodecV2(unpooledCodec{encoding.GetCodecV2(grpcproto.Name)})); err == nil {
			part, err = stream.Recv() // A denial arrives instead of the first part.
		}
		return err
	})
	sum := &trailingSum{hash: sha256.New()}
	var size int64
	for ; ; part, err = stream.Recv() {
		if errors.Is(err, io.EOF) {
			break
		}
		if err != nil {
			return size, fail(err)
		}
		if len(part.GetBlob()) == 0 && part.GetRemainingBytes() > 0 { // etcd would send such empty parts forever.
			return size, fail(errDatabaseUnreadable)
		}
		n, err := w.Write(part.GetBlob())
		size += int64(n)
		if err != nil {
			return size, fmt.Errorf("writing a snapshot of %s: %w", c.endpoint, err)
		}
		sum.add(part.GetBlob())
	}
	if !sum.matches() {
		return size, fail(errSnapshotIncomplete)
	}
	return size, nil
}

// unpooledCodec decodes messages without gRPC's pool of buffers. The parts of a snapshot are slightly larger than 32 KiB, so the pool would clear a
// buffer of 1 MiB for each of them, which takes a quarter of the processor time.
type unpooledCodec struct{ encoding.CodecV2 }

func (c unpooledCodec) Unmarshal(data mem.BufferSlice, v any) error {
	return c.CodecV2.Unmarshal(mem.BufferSlice{mem.SliceBuffer(data.Materialize())}, v)
}

// VerifySnapshot reads a whole snapshot, and verifies the checksum at its end.
func VerifySnapshot(r io.Reader) error {
	sum := &trailingSum{hash: sha256.New()}
	if _, err := io.Copy(sum, r); err != nil {
		return err
	}
	if !sum.matches() {
		return errSnapshotIncomplete
	}
	return nil
}

// trailingSum hashes everything but the last bytes, which are the checksum of the rest.
type trailingSum struct {
	hash hash.Hash
	last []byte
}

func (t *trailingSum) add(data []byte) {
	t.last = append(t.last, data...)
	if n := len(t.last) - sha256.Size; n > 0 {
		t.hash.Write(t.last[:n])
		t.last = append(t.last[:0], t.last[n:]...)
	}
}

func (t *trailingSum) Write(data []byte) (int, error) {
	t.add(data)
	return len(data), nil
}

func (t *trailingSum) matches() bool { return bytes.Equal(t.hash.Sum(nil), t.last) }
