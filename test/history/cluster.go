package history

import (
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"net"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
	"go.uber.org/zap"
	"google.golang.org/grpc"
	"google.golang.org/grpc/backoff"

	"github.com/etcdmember/kubectl-etcdmember/internal/etcd"
)

// Cluster says how to reach the members of an etcd cluster.
type Cluster struct {
	// Endpoints are the client URLs, which identify the members. The member behind a URL may be replaced.
	Endpoints []string
	// TLS is the client configuration for HTTPS endpoints.
	TLS *tls.Config
	// User and Password are the credentials for a cluster with authentication.
	User, Password string
	// Dialer opens connections. If Dialer is nil, direct TCP connections are used.
	Dialer etcd.Dialer
}

// Client returns an ordinary etcd client for the given endpoints.
func (c Cluster) Client(endpoints ...string) (*clientv3.Client, error) {
	options := []grpc.DialOption{
		// Reconnect quickly when a member returns. By default, gRPC backs off for up to two minutes.
		grpc.WithConnectParams(grpc.ConnectParams{
			Backoff:           backoff.Config{BaseDelay: 100 * time.Millisecond, Multiplier: 1.6, Jitter: 0.2, MaxDelay: time.Second},
			MinConnectTimeout: 3 * time.Second,
		}),
	}
	if c.Dialer != nil {
		options = append(options, grpc.WithContextDialer(func(ctx context.Context, address string) (net.Conn, error) { return c.Dialer(ctx, address) }))
	}
	client, err := clientv3.New(clientv3.Config{
		Endpoints: endpoints, TLS: c.TLS, Username: c.User, Password: c.Password, DialOptions: options, Logger: zap.NewNop(),
		DialTimeout: 5 * time.Second, DialKeepAliveTime: 10 * time.Second, DialKeepAliveTimeout: 3 * time.Second,
	})
	if err != nil {
		return nil, fmt.Errorf("making a client of etcd at %v: %w", endpoints, err)
	}
	return client, nil
}

// fixedTLS is a TLS configuration that never changes.
type fixedTLS struct{ config *tls.Config }

func (f fixedTLS) TLSConfig() (*tls.Config, error) { return f.config.Clone(), nil }

// askers returns a client for each endpoint, and a function that closes the clients.
func (c Cluster) askers(timeout time.Duration) (map[string]*etcd.Client, func(), error) {
	members := map[string]*etcd.Client{}
	stop := func() {
		for _, m := range members {
			_ = m.Close()
		}
	}
	for _, endpoint := range c.Endpoints {
		config := etcd.Config{Endpoint: endpoint, Dialer: c.Dialer, Timeout: timeout}
		if c.TLS != nil {
			config.TLS = fixedTLS{c.TLS}
		}
		if c.Password != "" {
			config.Session = etcd.NewSession(func(context.Context) (etcd.User, error) { return etcd.User{Name: c.User, Password: c.Password}, nil })
		}
		m, err := etcd.New(config)
		if err != nil {
			stop()
			return nil, nil, err
		}
		members[endpoint] = m
	}
	return members, stop, nil
}

// EqualHashes waits until all members have the same hash and compact revision, or until ctx ends. It returns ErrUnequal early if the hashes
// keep differing at the same compact revision.
func EqualHashes(ctx context.Context, members map[string]*etcd.Client) error {
	const sure = 5
	for unequal := 0; ; {
		err := askHashes(ctx, members)
		if err == nil {
			return nil
		}
		if errors.Is(err, ErrUnequal) {
			unequal++
		} else {
			unequal = 0
		}
		if unequal == sure {
			return err
		}
		select {
		case <-ctx.Done():
			return err
		case <-time.After(200 * time.Millisecond):
		}
	}
}

func askHashes(ctx context.Context, members map[string]*etcd.Client) error {
	var revision int64
	for name, m := range members {
		s, err := m.Status(ctx)
		if err != nil {
			return fmt.Errorf("comparing the keys of %s with those of others: %w", name, err)
		}
		revision = max(revision, s.Revision)
	}
	hashes := map[string]*etcd.Hash{}
	for name, m := range members {
		h, err := m.HashKV(ctx, revision)
		if err != nil {
			return fmt.Errorf("comparing the keys of %s with those of others at revision %d: %w", name, revision, err)
		}
		hashes[name] = h
	}
	return compareHashes(revision, hashes)
}

// compareHashes checks that all hashes are equal. A difference is ErrUnequal only if the compact revisions match.
func compareHashes(revision int64, hashes map[string]*etcd.Hash) error {
	if len(hashes) == 0 {
		return fmt.Errorf("%w: no member was asked for its hash", ErrIncomplete)
	}
	values, compacted, text := map[uint32]bool{}, map[int64]bool{}, ""
	for _, name := range sorted(hashes) {
		h := hashes[name]
		values[h.Hash], compacted[h.CompactRevision] = true, true
		text += fmt.Sprintf("; %s has %08x, compacted at %d", name, h.Hash, h.CompactRevision)
	}
	switch {
	case len(compacted) > 1:
		return fmt.Errorf("members are compacted at different revisions, at revision %d%s", revision, text)
	case len(values) > 1:
		return fmt.Errorf("%w at revision %d%s", ErrUnequal, revision, text)
	default:
		return nil
	}
}
