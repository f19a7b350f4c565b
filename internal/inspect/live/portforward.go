package live

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/url"
	"strconv"
	"strings"
	"sync/atomic"
	"time"

	"github.com/moby/spdystream"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/portforward"
	"k8s.io/client-go/transport/spdy"
	"k8s.io/client-go/transport/websocket"
	"k8s.io/streaming/pkg/httpstream"
	httpspdy "k8s.io/streaming/pkg/httpstream/spdy"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
)

const (
	// tunnelProtocol is the websocket subprotocol in which the API server tunnels SPDY since Kubernetes 1.30.
	tunnelProtocol = "SPDY/3.1+" + portforward.PortForwardProtocolV1Name
	// closeGrace is how long the other side may take to close gracefully.
	closeGrace = time.Second
	// maxForwardError limits how much of an error stream is kept in memory.
	maxForwardError = 4 << 10
)

// The headers of a port-forward's streams, and their types, as the kubelet expects them.
const (
	headerStreamType = "streamType"
	headerPort       = "port"
	headerRequestID  = "requestID"

	streamError = "error"
	streamData  = "data"
)

// tunnel is one connection to a pod through the API server. Each connection to a port of the pod is a pair of streams in the tunnel. No
// port is opened on this machine.
type tunnel struct {
	// subject names the pod in errors.
	subject string
	// opened is closed when conn or err is set.
	opened chan struct{}
	conn   httpstream.Connection
	err    error
	// took is how long the tunnel took to open. It is 0 if the tunnel has failed.
	took time.Duration
	// kill breaks the connection immediately. The function is nil if the transport does not support that.
	kill     func()
	requests atomic.Int64
	// closing is set by Close.
	closing atomic.Bool
	// unacknowledged counts the streams whose creation is in progress or has failed.
	unacknowledged atomic.Int64
}

// openTunnel opens a tunnel in the background. Cancelling ctx has an effect only until the tunnel is open.
func openTunnel(ctx context.Context, config *rest.Config, at *url.URL, subject string) *tunnel {
	return startTunnel(ctx, subject, func(ctx context.Context) (httpstream.Connection, func(), error) {
		return upgrade(ctx, config, at)
	})
}

// startTunnel is like openTunnel, but takes the function that opens the connection.
func startTunnel(ctx context.Context, subject string, open func(context.Context) (httpstream.Connection, func(), error)) *tunnel {
	t := &tunnel{subject: subject, opened: make(chan struct{})}
	type result struct {
		conn httpstream.Connection
		kill func()
		err  error
	}
	// open respects deadlines, but not always a cancelled context.
	results, began := make(chan result, 1), time.Now()
	go func() {
		conn, kill, err := open(ctx)
		results <- result{conn, kill, err}
	}()
	go func() {
		defer close(t.opened)
		select {
		case r := <-results:
			t.conn, t.kill = r.conn, r.kill
			if r.err != nil {
				t.err = fmt.Errorf("opening a port-forward to %s: %w", subject, withForbiddenStatus(r.err))
			} else {
				t.took = time.Since(began)
			}
		case <-ctx.Done():
			t.err = fmt.Errorf("opening a port-forward to %s: %w", subject, context.Cause(ctx))
			go func() {
				if r := <-results; r.err == nil {
					closeWithGrace(r.conn, r.kill)
				}
			}()
		}
	}()
	return t
}

// upgrade opens a connection to a pod as kubectl does. WebSocket is tried first. SPDY is the fallback if the server or a proxy refuses
// WebSocket, or if the user has the verb create but not get for port-forwards.
func upgrade(ctx context.Context, config *rest.Config, at *url.URL) (httpstream.Connection, func(), error) {
	conn, kill, err := upgradeWebsocket(ctx, config, at)
	if err == nil || apierrors.IsNotFound(cause(err)) || !(httpstream.IsUpgradeFailure(err) || httpstream.IsHTTPSProxyError(err)) {
		return conn, kill, err
	}
	conn, err = upgradeSPDY(ctx, config, at)
	return conn, nil, err
}

// cause returns the cause of an UpgradeFailureError, which does not implement Unwrap.
func cause(err error) error {
	if failure, ok := errors.AsType[*httpstream.UpgradeFailureError](err); ok {
		return failure.Cause
	}
	return err
}

func upgradeWebsocket(ctx context.Context, config *rest.Config, at *url.URL) (httpstream.Connection, func(), error) {
	transport, holder, err := websocket.RoundTripperFor(config)
	if err != nil {
		return nil, nil, err
	}
	request, err := http.NewRequestWithContext(ctx, http.MethodGet, at.String(), nil)
	if err != nil {
		return nil, nil, err
	}
	socket, err := websocket.Negotiate(transport, holder, request, tunnelProtocol)
	if err != nil {
		return nil, nil, err
	}
	conn, err := httpspdy.NewClientConnection(&frames{Conn: portforward.NewTunnelingConnection("port-forward", socket)})
	return conn, func() { _ = socket.NetConn().Close() }, err
}

// frames buffers writes into whole SPDY frames. The SPDY library writes each field of a frame separately. Each field would cost a WebSocket
// message, a TLS record and a system call, both here and between the API server and the kubelet.
type frames struct {
	net.Conn
	// pending is the beginning of a frame. The library writes one frame at a time.
	pending []byte
}

// frameHeader is the length of a frame's header. The last three bytes of the header hold the length of the payload.
const frameHeader = 8

func (f *frames) Write(p []byte) (int, error) {
	f.pending = append(f.pending, p...)
	whole := 0
	for rest := f.pending; len(rest) >= frameHeader; rest = f.pending[whole:] {
		length := frameHeader + (int(rest[5])<<16 | int(rest[6])<<8 | int(rest[7]))
		if len(rest) < length {
			break
		}
		whole += length
	}
	if whole == 0 {
		return len(p), nil
	}
	if _, err := f.Conn.Write(f.pending[:whole]); err != nil {
		return 0, err
	}
	f.pending = append(f.pending[:0], f.pending[whole:]...)
	return len(p), nil
}

func upgradeSPDY(ctx context.Context, config *rest.Config, at *url.URL) (httpstream.Connection, error) {
	transport, upgrader, err := spdy.RoundTripperFor(config)
	if err != nil {
		return nil, err
	}
	request, err := http.NewRequestWithContext(ctx, http.MethodPost, at.String(), nil)
	if err != nil {
		return nil, err
	}
	conn, protocol, err := spdy.NegotiateStreaming(upgrader, &http.Client{Transport: transport}, request, portforward.PortForwardProtocolV1Name)
	if err != nil {
		return nil, err
	}
	if protocol != portforward.PortForwardProtocolV1Name {
		_ = conn.Close()
		return nil, fmt.Errorf("the server speaks %q, want %q", protocol, portforward.PortForwardProtocolV1Name)
	}
	return conn, nil
}

// Close closes the tunnel in the background.
func (t *tunnel) Close() {
	t.closing.Store(true)
	go func() {
		<-t.opened
		switch {
		case t.conn == nil:
		case t.kill != nil && t.unacknowledged.Load() > 0:
			// An orderly close would wait forever for a stream that was created while the connection broke.
			t.kill()
		default:
			closeWithGrace(t.conn, t.kill)
		}
	}()
}

// closeWithGrace closes a connection, by force after closeGrace. Otherwise an unacknowledged stream or a stalled network would keep the connection
// open forever.
func closeWithGrace(conn httpstream.Connection, kill func()) {
	if kill != nil {
		timer := time.AfterFunc(closeGrace, kill)
		go func() {
			<-conn.CloseChan()
			timer.Stop()
		}()
	}
	conn.SetIdleTimeout(closeGrace)
	_ = conn.Close()
}

// withForbiddenStatus turns the denial of an upgrade into a Forbidden error. For SPDY, client-go keeps only the text of the response.
func withForbiddenStatus(err error) error {
	if _, isDenied := advice.FindDenied(err.Error()); !isDenied {
		return err
	}
	return &apierrors.StatusError{ErrStatus: metav1.Status{Code: http.StatusForbidden, Reason: metav1.StatusReasonForbidden, Message: err.Error()}}
}

// Dial connects to a port of the pod.
func (t *tunnel) Dial(ctx context.Context, port int) (*forwardedConn, error) {
	select {
	case <-t.opened:
	case <-ctx.Done():
		return nil, fmt.Errorf("opening a port-forward to %s: %w", t.subject, context.Cause(ctx))
	}
	if t.err != nil {
		return nil, t.err
	}
	id := t.requests.Add(1)
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	// Create both streams concurrently, because each acknowledgement takes a round trip.
	failures, data := t.stream(ctx, streamError, port, id), t.stream(ctx, streamData, port, id)
	f, d := <-failures, <-data
	if f.err == nil && errors.Is(d.err, spdystream.ErrReset) {
		// The kubelet failed to connect before it acknowledged the stream. The error stream says why.
		d = created{stream: resetStream{}}
	}
	if err := cmp.Or(f.err, d.err); err != nil {
		for _, s := range []created{f, d} {
			if s.err == nil {
				t.drop(s.stream)
			}
		}
		return nil, fmt.Errorf("forwarding to port %d of %s: %w", port, t.subject, err)
	}
	return t.connect(port, f.stream, d.stream), nil
}

// resetStream stands in for a stream that was reset before it was acknowledged, and behaves like one that was reset afterwards.
type resetStream struct{}

func (resetStream) Read([]byte) (int, error)    { return 0, io.EOF }
func (resetStream) Write(p []byte) (int, error) { return len(p), nil }
func (resetStream) Close() error                { return nil }
func (resetStream) Reset() error                { return nil }
func (resetStream) Headers() http.Header        { return nil }
func (resetStream) Identifier() uint32          { return 0 }

// created is the result of creating a stream.
type created struct {
	stream httpstream.Stream
	err    error
}

// stream creates a stream in the background, and gives up when ctx ends.
func (t *tunnel) stream(ctx context.Context, kind string, port int, id int64) <-chan created {
	headers := http.Header{}
	headers.Set(headerStreamType, kind)
	headers.Set(headerPort, strconv.Itoa(port))
	headers.Set(headerRequestID, strconv.FormatInt(id, 10))
	acknowledged, result := make(chan created), make(chan created, 1)
	go func() {
		stream, err := t.create(headers)
		select {
		case acknowledged <- created{stream, err}:
		case <-ctx.Done():
			if err == nil {
				t.drop(stream)
			}
		}
	}()
	go func() {
		select {
		case c := <-acknowledged:
			result <- c
		case <-ctx.Done():
			result <- created{err: context.Cause(ctx)}
		}
	}()
	return result
}

// create creates a stream, and waits up to 30 s for the acknowledgement. No stream is created on a closed connection, because the SPDY
// library would keep that stream and never close the socket.
func (t *tunnel) create(headers http.Header) (httpstream.Stream, error) {
	// Increment the counter first, so that either Close sees this stream or this function sees Close.
	t.unacknowledged.Add(1)
	if t.closing.Load() || t.isClosed() {
		return nil, io.EOF
	}
	stream, err := t.conn.CreateStream(headers)
	if err == nil {
		t.unacknowledged.Add(-1)
	}
	return stream, err
}

// isClosed reports whether the tunnel's connection was closed, by either side.
func (t *tunnel) isClosed() bool {
	select {
	case <-t.conn.CloseChan():
		return true
	default:
		return false
	}
}

// drop closes streams.
func (t *tunnel) drop(streams ...httpstream.Stream) {
	for _, s := range streams {
		_ = s.Reset()
	}
	t.conn.RemoveStreams(streams...)
}

// ForwardError is the kubelet's or container runtime's error for a connection into a pod.
type ForwardError struct {
	// Subject names the pod.
	Subject string
	Port    int
	// Message is the runtime's error message.
	Message string
}

// Error returns the runtime's message, or a shorter message for a refused connection.
func (e *ForwardError) Error() string {
	if e.Refused() {
		return fmt.Sprintf("nothing listens on port %d of %s: connection refused", e.Port, e.Subject)
	}
	return fmt.Sprintf("forwarding to port %d of %s: %s", e.Port, e.Subject, e.Message)
}

// Refused reports whether the pod was reached, but nothing listens on the port.
func (e *ForwardError) Refused() bool { return strings.Contains(e.Message, "connection refused") }

// forwardedConn is a connection to a port of a pod.
type forwardedConn struct {
	// Conn is the local end of a pipe. Unlike a stream, a pipe supports deadlines.
	net.Conn
	tunnel *tunnel
	// answered is true if the other side has sent data.
	answered atomic.Bool
	// errorStreamDone is closed when the error stream has ended. failure is set before that, if there was an error.
	errorStreamDone chan struct{}
	failure         error
}

var _ net.Conn = (*forwardedConn)(nil)

// connect makes a connection from a pair of streams.
func (t *tunnel) connect(port int, failures, data httpstream.Stream) *forwardedConn {
	near, far := net.Pipe()
	c := &forwardedConn{Conn: near, tunnel: t, errorStreamDone: make(chan struct{})}
	go func() {
		defer close(c.errorStreamDone)
		_ = failures.Close() // the error stream is only read
		message, _ := io.ReadAll(io.LimitReader(failures, maxForwardError))
		if len(message) > 0 {
			c.failure = &ForwardError{Subject: t.subject, Port: port, Message: strings.TrimSpace(string(message))}
		}
		// Unread data would block other streams.
		_, _ = io.Copy(io.Discard, failures)
	}()
	go func() {
		_, _ = io.Copy(&answering{far, &c.answered}, data)
		// The reason can arrive a little later than the end of the data.
		select {
		case <-c.errorStreamDone:
		case <-time.After(closeGrace):
		}
		_ = far.Close()
	}()
	go func() {
		_, _ = io.Copy(data, far)
		_ = far.Close()
		t.drop(data, failures)
	}()
	return c
}

// answering is a writer that sets a flag on each write.
type answering struct {
	io.Writer
	yes *atomic.Bool
}

func (a *answering) Write(p []byte) (int, error) {
	a.yes.Store(true)
	return a.Writer.Write(p)
}

// Failure returns the error that the other side reported for this connection, or nil if no error has been reported yet.
func (c *forwardedConn) Failure() error {
	select {
	case <-c.errorStreamDone:
		return c.failure
	default:
		return nil
	}
}

// Read reads data. If the connection ended because of a failure, Read returns that failure instead of io.EOF.
func (c *forwardedConn) Read(p []byte) (int, error) {
	n, err := c.Conn.Read(p)
	if errors.Is(err, io.EOF) {
		if failure := c.Failure(); failure != nil {
			return n, failure
		}
		if c.tunnel.isClosed() {
			return n, fmt.Errorf("the port-forward to %s was closed: %w", c.tunnel.subject, io.ErrUnexpectedEOF)
		}
	}
	return n, err
}
