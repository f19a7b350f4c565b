package etcd

import (
	"context"
	"errors"
	"io"
	"testing"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"google.golang.org/grpc"
)

// emptyParts answers as etcd 3.4.23 does after its database was deleted, but not for ever.
type emptyParts struct {
	pb.MaintenanceClient
	grpc.ClientStream
	left int
}

func (e *emptyParts) Snapshot(context.Context, *pb.SnapshotRequest, ...grpc.CallOption) (pb.Maintenance_SnapshotClient, error) {
	return e, nil
}

func (e *emptyParts) Recv() (*pb.SnapshotResponse, error) {
	if e.left--; e.left < 0 {
		return nil, io.EOF
	}
	return &pb.SnapshotResponse{RemainingBytes: 24576}, nil
}

func TestSnapshotOfDeletedDatabase(t *testing.T) {
	c := &Client{maintenance: &emptyParts{left: 100}}
	if _, err := c.Snapshot(t.Context(), io.Discard); !errors.Is(err, errDatabaseUnreadable) {
		t.Errorf("the snapshot ends with %v", err)
	}
}
