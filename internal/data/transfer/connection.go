package transfer

import (
	"context"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"fmt"
	"io"
	"net"
	"path/filepath"
	"syscall"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/util/sleep"
)

const (
	path, blocksPath = "/snapshot", "/blocks"
	// retryAfter is the time between two attempts to reach a server, or to get what the server does not offer yet.
	retryAfter = 100 * time.Millisecond
	// idle is how long a connection may transfer nothing.
	idle = time.Minute
)

// These are the file names of a mounted Secret of type kubernetes.io/tls.
const (
	CertFile = "tls.crt"
	KeyFile  = "tls.key"
)

// Config loads the certificate in a directory, and returns the TLS configuration for both sides.
func Config(dir string) (*tls.Config, error) {
	pair, err := tls.LoadX509KeyPair(filepath.Join(dir, CertFile), filepath.Join(dir, KeyFile))
	if err != nil {
		return nil, fmt.Errorf("reading the certificate for the transfer: %w", err)
	}
	pool := x509.NewCertPool()
	pool.AddCert(pair.Leaf)
	return &tls.Config{
		MinVersion: tls.VersionTLS13, Certificates: []tls.Certificate{pair},
		RootCAs: pool, ServerName: serverName,
		ClientCAs: pool, ClientAuth: tls.RequireAndVerifyClientCert,
	}, nil
}

// Try connects to the server at host:port as Fetch would, and tries again until the context ends.
func Try(ctx context.Context, address string, config *tls.Config) error {
	dialer := &tls.Dialer{NetDialer: &net.Dialer{Timeout: 5 * time.Second}, Config: config}
	for {
		conn, err := dialer.DialContext(ctx, "tcp", address)
		if err == nil {
			return conn.Close()
		}
		if !sleep.For(ctx, retryAfter) {
			return fmt.Errorf("connecting to %s: %w", address, err)
		}
	}
}

// idleConn fails when nothing arrives. TCP does not notice a sender whose disk hangs.
type idleConn struct{ net.Conn }

func (c idleConn) Read(p []byte) (int, error) {
	if err := c.SetReadDeadline(time.Now().Add(idle)); err != nil {
		return 0, err
	}
	return c.Conn.Read(p)
}

// awaitServer connects to a server that may not listen yet. Until the server listens, the connection is refused, or the proxy of a service
// mesh accepts the connection and closes it.
func awaitServer(ctx context.Context, address string, config *tls.Config) (net.Conn, error) {
	for {
		conn, err := dialIdle(ctx, address, config)
		isClosed := errors.Is(err, io.EOF) || errors.Is(err, syscall.ECONNRESET) || errors.Is(err, syscall.EPIPE)
		if !isClosed && !errors.Is(err, syscall.ECONNREFUSED) {
			return conn, err
		}
		time.Sleep(retryAfter)
	}
}

func dialIdle(ctx context.Context, address string, config *tls.Config) (net.Conn, error) {
	conn, err := (&net.Dialer{Timeout: idle}).DialContext(ctx, "tcp", address)
	if err != nil {
		return nil, err
	}
	secure := tls.Client(idleConn{conn}, config)
	if err := secure.HandshakeContext(ctx); err != nil {
		_ = conn.Close()
		return nil, err
	}
	return secure, nil
}
