package live

import (
	"context"
	"errors"
	"fmt"
	"net"
	"slices"
	"strconv"
	"sync"
	"syscall"

	apierrors "k8s.io/apimachinery/pkg/api/errors"

	"github.com/etcdmember/kubectl-etcdmember/internal/etcd"
)

// route is the connection to one member.
type route interface {
	// Dial is an etcd.Dialer.
	Dial(ctx context.Context, address string) (net.Conn, error)
	// DialPeer connects to the member's peer port. The result does not affect Failure and Reached.
	DialPeer(ctx context.Context, address string) (net.Conn, error)
	// Failure returns why the route did not reach the member, or nil if no reason is known. ours is true if the failure proves nothing
	// about the member.
	Failure() (ours bool, failure error)
	// Reached reports whether the route reached the member's own network.
	Reached() bool
	// Close closes the route without blocking.
	Close()
}

// forwardRoute goes through the API server.
type forwardRoute struct {
	tunnel *tunnel
	port   int

	mu    sync.Mutex
	conns []*forwardedConn
	err   error
}

func (r *forwardRoute) Dial(ctx context.Context, _ string) (net.Conn, error) {
	conn, err := r.tunnel.Dial(ctx, r.port)
	r.mu.Lock()
	defer r.mu.Unlock()
	if err != nil {
		r.err = err
		return nil, err
	}
	r.conns = append(r.conns, conn)
	return conn, nil
}

func (r *forwardRoute) DialPeer(ctx context.Context, address string) (net.Conn, error) {
	_, text, err := net.SplitHostPort(address)
	if err != nil {
		return nil, err
	}
	port, err := strconv.Atoi(text)
	if err != nil {
		return nil, err
	}
	conn, err := r.tunnel.Dial(ctx, port)
	if err != nil {
		return nil, err
	}
	return conn, nil
}

func (r *forwardRoute) Failure() (bool, error) {
	r.mu.Lock()
	defer r.mu.Unlock()
	for _, c := range slices.Backward(r.conns) {
		if failure, ok := errors.AsType[*ForwardError](c.Failure()); ok {
			return !failure.Refused() && !c.answered.Load(), failure
		}
	}
	if len(r.conns) > 0 {
		return false, nil // the rest depends on etcd
	}
	if r.err != nil && !errors.Is(r.err, context.DeadlineExceeded) && !errors.Is(r.err, context.Canceled) {
		return true, r.err
	}
	return true, fmt.Errorf("the port-forward to %s was not opened in time", r.tunnel.subject)
}

// Denial waits until the port-forward is open or has failed. It returns the error if the API server has denied the port-forward.
func (r *forwardRoute) Denial() error {
	if <-r.tunnel.opened; apierrors.IsForbidden(r.tunnel.err) {
		return r.tunnel.err
	}
	return nil
}

// Reached relies on the kubelet, which acknowledges a stream after trying to connect inside the pod's network, even if the attempt fails.
func (r *forwardRoute) Reached() bool {
	ours, failure := r.Failure()
	return failure == nil || !ours
}

func (r *forwardRoute) Close() { r.tunnel.Close() }

// directRoute goes from pod to pod, or to the address of an externally managed member.
type directRoute struct {
	dial etcd.Dialer
	// unresolved is the advice for a host name that does not resolve. The field is empty for pods, whose advice comes from addHints.
	unresolved string
	// external is true for an externally managed member, whose address may be unreachable from here.
	external bool

	mu      sync.Mutex
	reached bool
	err     error
}

func (r *directRoute) Dial(ctx context.Context, address string) (net.Conn, error) {
	conn, err := r.DialPeer(ctx, address)
	r.mu.Lock()
	defer r.mu.Unlock()
	r.err = err
	r.reached = r.reached || err == nil || errors.Is(err, syscall.ECONNREFUSED)
	return conn, err
}

func (r *directRoute) DialPeer(ctx context.Context, address string) (net.Conn, error) {
	if r.dial != nil {
		return r.dial(ctx, address)
	}
	return dialInDomain(ctx, dialTCP, ownDomain(), address)
}

func (r *directRoute) Failure() (bool, error) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.external && !r.reached {
		why := errors.New("no connection in time")
		if r.err != nil && !errors.Is(r.err, context.DeadlineExceeded) && !errors.Is(r.err, context.Canceled) {
			why = r.err
		}
		return true, fmt.Errorf("%w: externally managed members are queried at their own addresses. "+
			"Run the command where these addresses can be reached, for example in a pod, or with --live=false", why)
	}
	if _, ok := errors.AsType[*net.DNSError](r.err); ok {
		if r.unresolved == "" {
			return true, r.err
		}
		return true, fmt.Errorf("%w: %s", r.err, r.unresolved)
	}
	return false, nil // the client's own error describes a refused connection
}

func (r *directRoute) Reached() bool {
	r.mu.Lock()
	defer r.mu.Unlock()
	return r.reached
}

func (r *directRoute) Close() {}
