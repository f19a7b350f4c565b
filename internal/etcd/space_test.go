package etcd

import (
	"context"
	"slices"
	"testing"
	"time"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
)

// fullServer is a member of a full cluster: it refuses writes while NOSPACE is raised, and is compacted once.
type fullServer struct {
	server
	alarms    []*pb.AlarmMember
	compacted int64
	keys      map[string]bool
}

func (s *fullServer) Alarm(_ context.Context, r *pb.AlarmRequest) (*pb.AlarmResponse, error) {
	if r.Action == pb.AlarmRequest_DEACTIVATE {
		s.alarms = slices.DeleteFunc(s.alarms, func(a *pb.AlarmMember) bool {
			// As etcd has it: no member means any, and no type means all.
			return (r.MemberID == 0 || a.MemberID == r.MemberID) && (r.Alarm == pb.AlarmType_NONE || a.Alarm == r.Alarm)
		})
	}
	return &pb.AlarmResponse{Header: header, Alarms: s.alarms}, nil
}

func (s *fullServer) Compact(_ context.Context, r *pb.CompactionRequest) (*pb.CompactionResponse, error) {
	if r.Revision <= s.compacted {
		return nil, rpctypes.ErrGRPCCompacted
	}
	if !r.Physical {
		return nil, rpctypes.ErrGRPCFutureRev
	}
	s.compacted = r.Revision
	return &pb.CompactionResponse{Header: header}, nil
}

func (s *fullServer) Put(_ context.Context, r *pb.PutRequest) (*pb.PutResponse, error) {
	if len(s.alarms) > 0 {
		return nil, rpctypes.ErrGRPCNoSpace
	}
	s.keys[string(r.Key)] = true
	return &pb.PutResponse{Header: header}, nil
}

func (s *fullServer) DeleteRange(_ context.Context, r *pb.DeleteRangeRequest) (*pb.DeleteRangeResponse, error) {
	delete(s.keys, string(r.Key))
	return &pb.DeleteRangeResponse{Header: header}, nil
}

// TestFreeSpace: a full cluster is compacted, disarmed and written to again, and its CORRUPT stays.
func TestFreeSpace(t *testing.T) {
	s := &fullServer{keys: map[string]bool{}, alarms: []*pb.AlarmMember{
		{MemberID: 0xa1, Alarm: pb.AlarmType_NOSPACE}, {MemberID: 0xdead, Alarm: pb.AlarmType_NOSPACE}, {MemberID: 0xa1, Alarm: pb.AlarmType_CORRUPT},
	}}
	c := client(t, Config{Endpoint: "http://" + start(t, s, nil)})
	for range 2 { // a crash may repeat it
		if err := c.Compact(t.Context(), 7, time.Second); err != nil || s.compacted != 7 {
			t.Fatalf("compacted to %d: %v", s.compacted, err)
		}
	}
	if err := c.ProbeWrite(t.Context(), "k"); err == nil {
		t.Fatal("a full cluster has accepted a write")
	}
	left, err := c.DisarmNoSpace(t.Context())
	if err != nil || len(left) != 1 || left[0] != (Alarm{Member: 0xa1, Type: AlarmCorrupt}) {
		t.Fatalf("left %v: %v", left, err)
	}
	s.alarms = nil
	if err := c.ProbeWrite(t.Context(), "k"); err != nil || len(s.keys) != 0 {
		t.Fatalf("keys %v: %v", s.keys, err)
	}
}
