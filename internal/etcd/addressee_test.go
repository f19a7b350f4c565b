package etcd

import (
	"context"
	"errors"
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"sync/atomic"
	"testing"
	"time"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
)

// identified is a server with its own IDs. Its calls do not count those for the status.
type identified struct {
	server
	member, cluster uint64
}

func (s *identified) Status(context.Context, *pb.StatusRequest) (*pb.StatusResponse, error) {
	return &pb.StatusResponse{Header: &pb.ResponseHeader{ClusterId: s.cluster, MemberId: s.member}}, nil
}

// balanced returns a client for member a1 of cluster c1, whose connections go to the servers in turn.
func balanced(t *testing.T, servers ...*identified) *Client {
	var addresses []string
	for _, s := range servers {
		addresses = append(addresses, start(t, s, nil))
	}
	var made atomic.Int32
	dial := func(ctx context.Context, _ string) (net.Conn, error) {
		return new(net.Dialer).DialContext(ctx, "tcp", addresses[int(made.Add(1)-1)%len(addresses)])
	}
	return client(t, Config{Endpoint: "http://balancer:2379", MemberID: 0xa1, ClusterID: 0xc1, Dialer: dial, Timeout: time.Minute})
}

func TestAddressee(t *testing.T) {
	ctx := t.Context()
	other, foreign, meant := &identified{member: 0xa2, cluster: 0xc1}, &identified{member: 0xa1, cluster: 0xc2}, &identified{member: 0xa1, cluster: 0xc1}
	c := balanced(t, other, foreign, meant)
	if err := c.MoveLeader(ctx, 1); err != nil || meant.calls.Load() != 1 {
		t.Fatalf("the member got %d requests (%v), want 1", meant.calls.Load(), err)
	}
	c.disconnect(ctx, c.addressee.conn)
	if err := c.MoveLeader(ctx, 1); !IsNotAnswering(err) {
		t.Errorf("after the checked connection has ended: got %v, want no answer", err)
	}

	c = balanced(t, other, foreign)
	_, snapshot := c.Snapshot(ctx, io.Discard)
	for call, err := range map[string]error{"Snapshot": snapshot, "Defragment": c.Defragment(ctx, time.Minute), "RemoveMember": c.RemoveMember(ctx, 1)} {
		if !errors.Is(err, ErrOtherMember) {
			t.Errorf("%s without a way to the member: got %v, want %v", call, err, ErrOtherMember)
		}
	}
	if n := other.calls.Load() + foreign.calls.Load(); n > 0 {
		t.Errorf("other members got %d requests, want none", n)
	}
}

// TestAddresseeOfMetrics: a follower gets nothing from another one, so by its metrics a running member would be silent.
func TestAddresseeOfMetrics(t *testing.T) {
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		_, _ = io.WriteString(w, "etcd_server_has_leader 1\netcd_server_id{server_id=\"a1\"} 1\n")
	}))
	defer server.Close()
	for id, fails := range map[ID]bool{0xa1: false, 0xa2: true} {
		if _, err := client(t, Config{Endpoint: server.URL, MemberID: id, Timeout: time.Minute}).ReceivedFrom(t.Context(), 0xa3); (err != nil) != fails {
			t.Errorf("the metrics of a1 for member %s: got %v, want an error: %t", id, err, fails)
		}
	}
}
