package etcd

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"net/url"
	"os"
	"sync/atomic"
	"time"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"google.golang.org/grpc"
	"google.golang.org/grpc/backoff"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/credentials"
	"google.golang.org/grpc/credentials/insecure"
	"google.golang.org/grpc/grpclog"
	"google.golang.org/grpc/keepalive"
	"google.golang.org/grpc/status"
)

func init() {
	// gRPC logs connection errors to stderr, where they would interrupt tables. This package returns the same errors anyway. The logger can
	// be set only before gRPC's first use. gRPC's own environment variable still enables the log.
	if os.Getenv("GRPC_GO_LOG_SEVERITY_LEVEL") == "" {
		grpclog.SetLoggerV2(grpclog.NewLoggerV2(io.Discard, io.Discard, io.Discard))
	}
}

// DefaultTimeout is the timeout of one call, unless Config has another one.
const DefaultTimeout = 2 * time.Second

const (
	// keepAliveTime is the shortest interval that gRPC allows. It is twice etcd's default --grpc-keepalive-min-time, below which etcd
	// closes the connection.
	keepAliveTime = 10 * time.Second
	// keepAliveTimeout limits the time to notice a broken connection if the network drops all packets.
	keepAliveTimeout = 3 * time.Second
	// maxReconnectDelay limits the time to notice that a member has returned. gRPC's default is two minutes.
	maxReconnectDelay = time.Second
	// changeTimeout is for a change of the membership, which a quorum must write to disk. etcd itself returns after 5 s plus twice the election timeout, or
	// never if raft drops the proposal.
	changeTimeout = 5 * time.Second
	// maxMessage limits the size of a response. The largest responses are member lists and pages of values.
	maxMessage = 16 << 20
)

// Dialer opens a connection to host:port, for example through a port-forward.
type Dialer func(ctx context.Context, address string) (net.Conn, error)

// Config says how to reach one member.
type Config struct {
	// Endpoint is the member's client URL, for example https://127.0.0.1:2379. Schemes are http and https.
	Endpoint string
	// MemberID and ClusterID name the intended member. Zero accepts any ID. If MemberID is set, calls other than reads of the status, keys
	// and member list use only a connection on which the member has reported these IDs. After that connection has ended, all calls fail.
	// See ErrOtherMember.
	MemberID, ClusterID ID
	// TLS is used for https. If TLS is nil, the client uses the system's CAs and no client certificate.
	TLS TLSSource
	// Timeout limits each call, including the time to connect. Zero means DefaultTimeout. An earlier deadline of the context takes
	// precedence.
	Timeout time.Duration
	// Dialer opens connections. If Dialer is nil, the client uses TCP and ignores the environment's proxies.
	Dialer Dialer
	// MetricsURL is the URL of the member's metrics. The default is Endpoint followed by /metrics.
	MetricsURL string
	// Session logs in if the member denies a call. If Session is nil, the denial is returned.
	Session *Session
	// Others returns configurations for the other members, which are valid as long as the context. It is called only to log in for a
	// learner, because a learner accepts no login. Others may be nil.
	Others func(context.Context) []Config
}

// Client calls one member of an etcd cluster. It is safe for concurrent use, and none of its requests exceeds the timeout.
type Client struct {
	endpoint    string
	addressee   addressee
	metricsURL  string
	timeout     time.Duration
	tls         TLSSource
	handshakes  handshakes
	dialer      Dialer
	session     *Session
	others      func(context.Context) []Config
	needsLogin  atomic.Bool
	conn        *grpc.ClientConn
	kv          pb.KVClient
	cluster     pb.ClusterClient
	maintenance pb.MaintenanceClient
}

// New returns a Client, which connects at its first call. New fails only for a wrong configuration, such as an invalid URL or unreadable
// TLS files.
func New(config Config) (*Client, error) {
	endpoint, err := url.Parse(config.Endpoint)
	if err != nil {
		return nil, fmt.Errorf("etcd endpoint %q: %w", config.Endpoint, err)
	}
	if (endpoint.Scheme != "http" && endpoint.Scheme != "https") || endpoint.Host == "" {
		return nil, fmt.Errorf("etcd endpoint %q: want http://HOST:PORT or https://HOST:PORT", config.Endpoint)
	}
	c := &Client{
		endpoint:   config.Endpoint,
		addressee:  addressee{member: config.MemberID, cluster: config.ClusterID},
		metricsURL: config.MetricsURL,
		timeout:    config.Timeout,
		tls:        config.TLS,
		dialer:     config.Dialer,
		session:    config.Session,
		others:     config.Others,
	}
	if c.timeout <= 0 {
		c.timeout = DefaultTimeout
	}
	if c.dialer == nil {
		c.dialer = func(ctx context.Context, address string) (net.Conn, error) {
			return new(net.Dialer).DialContext(ctx, "tcp", address)
		}
	}
	if c.tls == nil {
		c.tls = TLSPEM{}
	}
	c.metricsURL = cmp.Or(c.metricsURL, endpoint.JoinPath("metrics").String())

	var transport credentials.TransportCredentials = insecure.NewCredentials()
	if endpoint.Scheme == "https" {
		if _, err := c.tls.TLSConfig(); err != nil {
			return nil, err
		}
		transport = &rotatingCredentials{source: c.tls, seen: &c.handshakes}
	}
	c.conn, err = grpc.NewClient("passthrough:///"+hostPort(endpoint),
		grpc.WithTransportCredentials(transport),
		grpc.WithContextDialer(c.addressee.dialer(c.dialer)),
		grpc.WithConnectParams(grpc.ConnectParams{
			Backoff:           backoff.Config{BaseDelay: 100 * time.Millisecond, Multiplier: 1.6, Jitter: 0.2, MaxDelay: maxReconnectDelay},
			MinConnectTimeout: c.timeout,
		}),
		grpc.WithKeepaliveParams(keepalive.ClientParameters{Time: keepAliveTime, Timeout: keepAliveTimeout}),
		grpc.WithDefaultCallOptions(grpc.MaxCallRecvMsgSize(maxMessage)),
		grpc.WithDisableRetry(),
		grpc.WithDisableServiceConfig(),
	)
	if err != nil {
		return nil, fmt.Errorf("etcd endpoint %q: %w", config.Endpoint, err)
	}
	c.kv, c.cluster, c.maintenance = pb.NewKVClient(c.conn), pb.NewClusterClient(c.conn), pb.NewMaintenanceClient(c.conn)
	return c, nil
}

// hostPort returns the address of a URL, with the scheme's default port if the URL has no port.
func hostPort(u *url.URL) string {
	if u.Port() != "" {
		return u.Host
	}
	port := "80"
	if u.Scheme == "https" {
		port = "443"
	}
	return net.JoinHostPort(u.Hostname(), port)
}

// Endpoint returns the client URL for which the Client was created.
func (c *Client) Endpoint() string { return c.endpoint }

// Close closes the connection. Pending calls fail.
func (c *Client) Close() error { return c.conn.Close() }

// call makes one call with the client's timeout, and wraps its error.
func call[Req, Resp any](ctx context.Context, c *Client, op string, ask func(context.Context, Req, ...grpc.CallOption) (Resp, error), request Req) (Resp, error) {
	return callWithin(ctx, c, c.timeout, op, ask, request)
}

// callWithin is call with a timeout of its own.
func callWithin[Req, Resp any](ctx context.Context, c *Client, timeout time.Duration, op string, ask func(context.Context, Req, ...grpc.CallOption) (Resp, error), request Req) (Resp, error) {
	var answer Resp
	if !isReadOnly(request) {
		if err := c.checkAddressee(ctx, op); err != nil {
			return answer, err
		}
	}
	err := c.runWithTimeout(ctx, timeout, op, func(ctx context.Context) error {
		return c.callWithLogin(ctx, func(ctx context.Context) (err error) {
			answer, err = ask(ctx, request)
			return err
		})
	})
	return answer, err
}

// runWithTimeout runs a call with a timeout, and wraps the error in a CallError.
func (c *Client) runWithTimeout(ctx context.Context, timeout time.Duration, op string, do func(context.Context) error) error {
	ctx, cancel := context.WithTimeout(ctx, timeout)
	defer cancel()
	if err := do(ctx); err != nil {
		if isAnonymous(err) {
			c.needsLogin.Store(true)
		}
		// An error at the deadline is a timeout. gRPC may notice that a moment before the context ends.
		end, _ := ctx.Deadline()
		if st, ok := grpcStatus(err); ok && st.Code() == codes.Unavailable && time.Until(end) < 20*time.Millisecond {
			err = status.FromContextError(context.DeadlineExceeded).Err()
		}
		return &CallError{Op: op, Endpoint: c.endpoint, Err: err}
	}
	return nil
}

// errNoHeader describes a response that etcd never returns, but that another server on etcd's port might return.
var errNoHeader = errors.New("the response has no header. Make sure that the server is etcd")
