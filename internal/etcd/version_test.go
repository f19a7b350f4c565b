package etcd

import (
	"context"
	"fmt"
	"net/http"
	"net/http/httptest"
	"sync/atomic"
	"testing"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
)

func TestClusterVersion(t *testing.T) {
	answer := `{"etcdserver":"3.5.35","etcdcluster":"3.4.0"}`
	web := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.URL.Path != "/version" {
			http.NotFound(w, r)
			return
		}
		fmt.Fprint(w, answer)
	}))
	defer web.Close()
	c := client(t, Config{Endpoint: web.URL})
	if got, err := c.ClusterVersion(t.Context()); got != "3.4.0" || err != nil {
		t.Errorf("%q: %v", got, err)
	}
	answer = "<html>"
	if got, err := c.ClusterVersion(t.Context()); err == nil {
		t.Errorf("%q of a page", got)
	}
}

// loggingServer counts what goes through its log.
type loggingServer struct {
	server
	entries, limit atomic.Int64
}

func (s *loggingServer) Alarm(_ context.Context, r *pb.AlarmRequest) (*pb.AlarmResponse, error) {
	if n := s.entries.Add(1); n > s.limit.Load() || r.Action != pb.AlarmRequest_GET {
		return nil, rpctypes.ErrGRPCTimeout
	}
	return &pb.AlarmResponse{Header: header}, nil
}

func TestGrowLog(t *testing.T) {
	s := &loggingServer{}
	s.limit.Store(500)
	c := client(t, Config{Endpoint: "http://" + start(t, s, nil)})
	if err := c.GrowLog(t.Context(), 500); err != nil || s.entries.Load() != 500 {
		t.Errorf("%d entries: %v", s.entries.Load(), err)
	}
	if err := c.GrowLog(t.Context(), 1); err == nil {
		t.Error("an entry that was not accepted is no error")
	}
}
