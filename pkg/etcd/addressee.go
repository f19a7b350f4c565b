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

// Safety rule 24: a request goes to the member that it names. A load balancer or an outdated DNS record can lead each connection to another one.

// ErrOtherMember says that a request was not sent, because the endpoint leads to another member than Config.MemberID.
var ErrOtherMember = errors.New("the URL leads to another member")

// mostConnections is how often a balancer gets to choose. A random one misses one of five members that often in less than 1 of 1,000 cases.
const mostConnections = 32

// addressee is the member that a Client is meant for, and the connection to it.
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

// dialer wraps the one of the gRPC connection.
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

func (a *addressee) sent(h Header) bool {
	return h.MemberID == a.member && (a.cluster == 0 || h.ClusterID == a.cluster)
}

// onlyReads reports whether a request needs no check. Its answer names the member.
func onlyReads(request any) bool {
	switch request.(type) {
	case *pb.StatusRequest, *pb.RangeRequest, *pb.MemberListRequest:
		return true
	}
	return false
}

// checkAddressee connects until the right member answers, and then keeps the Client on that connection for good.
func (c *Client) checkAddressee(ctx context.Context, op string) error {
	a := &c.addressee
	a.checking.Lock()
	defer a.checking.Unlock()
	if a.member == 0 || a.checked {
		return nil
	}
	for tries := 1; ; tries++ {
		if _, err := c.Status(ctx); err != nil { // It only connects: an answer counts once the connection can't change.
			return err
		}
		conn := a.pin(true)
		s, err := c.Status(ctx)
		if a.checked = err == nil && a.sent(s.Header); a.checked {
			return nil
		}
		a.pin(false)
		if err != nil {
			return err
		}
		if tries == mostConnections {
			return &CallError{Op: op, Endpoint: c.endpoint, Err: fmt.Errorf("%w, %s of cluster %s, so nothing was sent. Use a URL that leads only to member %s",
				ErrOtherMember, s.MemberID, s.ClusterID, a.member)}
		}
		c.hangUp(ctx, conn)
	}
}

// hangUp closes the connection, and waits until gRPC has noticed, so that the next call makes a new one.
func (c *Client) hangUp(ctx context.Context, conn net.Conn) {
	ctx, cancel := context.WithTimeout(ctx, c.timeout)
	defer cancel()
	_ = conn.Close()
	c.conn.WaitForStateChange(ctx, connectivity.Ready)
}
