package etcd

import (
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
	// gRPC writes connection errors to stderr, within tables, and this package returns the same errors. The log can only be set before gRPC's first use,
	// hence init. gRPC's own environment variable still enables it.
	if os.Getenv("GRPC_GO_LOG_SEVERITY_LEVEL") == "" {
		grpclog.SetLoggerV2(grpclog.NewLoggerV2(io.Discard, io.Discard, io.Discard))
	}
}

// DefaultTimeout is the timeout of one call, unless Config has another one.
const DefaultTimeout = 2 * time.Second

const (
	// keepAliveTime is the shortest that gRPC allows a client, and twice what etcd's default policy
	// (--grpc-keepalive-min-time=5s) punishes with a closed connection.
	keepAliveTime = 10 * time.Second
	// keepAliveTimeout bounds how long a broken connection is not noticed if the network drops all packets.
	keepAliveTimeout = 3 * time.Second
	// maxReconnectDelay bounds how long a member's return is not noticed. gRPC's default is two minutes.
	maxReconnectDelay = time.Second
	// changeTimeout is for a change of the membership, which a quorum must write to disk. etcd itself returns after 5 s plus twice the election timeout, or
	// never if raft drops the proposal.
	changeTimeout = 5 * time.Second
	// maxMessage bounds the memory for an answer. The largest ones are member lists, and pages of values.
	maxMessage = 16 << 20
)

// Dialer opens a connection to host:port, for example through a port-forward.
type Dialer func(ctx context.Context, address string) (net.Conn, error)

// Config says how to reach one member.
type Config struct {
	// Endpoint is the member's client URL, for example https://127.0.0.1:2379. Schemes are http and https.
	Endpoint string
	// MemberID and ClusterID name the member that is meant. Calls other than reads of status, keys and member list then go only over a connection on
	// which it has answered with them, and once that has ended, all calls fail. See ErrOtherMember. 0: any.
	MemberID, ClusterID ID
	// TLS is used for https. Nil: the system's CAs and no client certificate.
	TLS TLSSource
	// Timeout is for each call, including the connection. 0: DefaultTimeout. A caller's shorter deadline counts.
	Timeout time.Duration
	// Dialer opens connections. Nil: TCP without the environment's proxies.
	Dialer Dialer
	// MetricsURL has the member's metrics. Empty: Endpoint plus /metrics.
	MetricsURL string
	// Session logs in if the member denies a call. Nil: the denial is returned.
	Session *Session
	// Others says how to reach the other members, for as long as the context lasts. It is called only to log in for a learner, which accepts no login
	// itself. Nil: none is known.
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

// New returns a Client. The first call connects. Errors of New are those of the configuration: an endpoint that is no URL, or TLS files that can't be
// read.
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
	if c.metricsURL == "" {
		c.metricsURL = endpoint.JoinPath("metrics").String()
	}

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

// hostPort is the address of a URL with its scheme's default port.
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

// Endpoint is the client URL that the Client was made for.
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
	if !onlyReads(request) {
		if err := c.checkAddressee(ctx, op); err != nil {
			return answer, err
		}
	}
	err := c.within(ctx, timeout, op, func(ctx context.Context) error {
		return c.authorized(ctx, func(ctx context.Context) (err error) {
			answer, err = ask(ctx, request)
			return err
		})
	})
	return answer, err
}

// within limits a call, and wraps its error.
func (c *Client) within(ctx context.Context, timeout time.Duration, op string, do func(context.Context) error) error {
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

// errNoHeader is for an answer that etcd never returns, but another server on its port might.
var errNoHeader = errors.New("the response has no header. Make sure that the server is etcd")
