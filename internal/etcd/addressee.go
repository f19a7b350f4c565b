package etcd

import (
	"context"
	"errors"
	"fmt"
	"net"
	"sync"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"google.golang.org/grpc/connectivity"
)

// This file ensures that a request goes only to the member that the request names (safety rule 24). A load balancer or an outdated DNS
// record can lead each connection to a different member.

// ErrOtherMember means that a request was not sent, because the endpoint leads to a member other than Config.MemberID.
var ErrOtherMember = errors.New("the URL leads to another member")

// maxConnectionAttempts limits the attempts to reach the right member through a load balancer. With five members and a random choice, all
// attempts fail in less than 1 of 1,000 cases.
const maxConnectionAttempts = 32

// addressee identifies the member for which a Client is meant, and holds the connection to that member.
type addressee struct {
	member, cluster ID

	// checking is held during a check, and guards checked.
	checking sync.Mutex
	checked  bool

	mu   sync.Mutex
	conn net.Conn
	// pinned forbids a new connection, which gRPC would make unnoticed.
	pinned bool
}

// dialer wraps gRPC's dialer, so that no new connection is made while the connection is pinned.
func (a *addressee) dialer(dial Dialer) Dialer {
	return func(ctx context.Context, address string) (net.Conn, error) {
		conn, err := dial(ctx, address)
		if err != nil {
			return nil, err
		}
		a.mu.Lock()
		defer a.mu.Unlock()
		if a.pinned {
			_ = conn.Close()
			return nil, fmt.Errorf("the connection to member %s has ended, and a new connection might lead to another member", a.member)
		}
		a.conn = conn
		return conn, nil
	}
}

// pin forbids or permits new connections, and returns the present one.
func (a *addressee) pin(pinned bool) net.Conn {
	a.mu.Lock()
	defer a.mu.Unlock()
	a.pinned = pinned
	return a.conn
}

func (a *addressee) isSenderOf(h Header) bool {
	return h.MemberID == a.member && (a.cluster == 0 || h.ClusterID == a.cluster)
}

// isReadOnly reports whether a request can be sent without checking the member. Such a request changes nothing, and the response names the
// member.
func isReadOnly(request any) bool {
	switch request.(type) {
	case *pb.StatusRequest, *pb.RangeRequest, *pb.MemberListRequest:
		return true
	}
	return false
}

// checkAddressee connects until the right member responds, and then keeps the Client on that connection permanently.
func (c *Client) checkAddressee(ctx context.Context, op string) error {
	a := &c.addressee
	a.checking.Lock()
	defer a.checking.Unlock()
	if a.member == 0 || a.checked {
		return nil
	}
	for tries := 1; ; tries++ {
		if _, err := c.Status(ctx); err != nil { // This call only connects. A response counts only after the connection is pinned.
			return err
		}
		conn := a.pin(true)
		s, err := c.Status(ctx)
		if a.checked = err == nil && a.isSenderOf(s.Header); a.checked {
			return nil
		}
		a.pin(false)
		if err != nil {
			return err
		}
		if tries == maxConnectionAttempts {
			return &CallError{Op: op, Endpoint: c.endpoint, Err: fmt.Errorf("%w, %s of cluster %s, so nothing was sent. Use a URL that leads only to member %s",
				ErrOtherMember, s.MemberID, s.ClusterID, a.member)}
		}
		c.disconnect(ctx, conn)
	}
}

// disconnect closes the connection, and waits until gRPC has noticed, so that the next call makes a new one.
func (c *Client) disconnect(ctx context.Context, conn net.Conn) {
	ctx, cancel := context.WithTimeout(ctx, c.timeout)
	defer cancel()
	_ = conn.Close()
	c.conn.WaitForStateChange(ctx, connectivity.Ready)
}
