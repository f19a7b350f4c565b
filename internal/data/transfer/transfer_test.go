package transfer

import (
	"context"
	"errors"
	"io"
	"net"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"testing/synctest"
	"time"
)

func certificate(t *testing.T) string {
	t.Helper()
	cert, key, err := NewCertificate(time.Now())
	if err != nil {
		t.Fatal(err)
	}
	dir := t.TempDir()
	for name, content := range map[string][]byte{CertFile: cert, KeyFile: key} {
		if err := os.WriteFile(filepath.Join(dir, name), content, 0o600); err != nil {
			t.Fatal(err)
		}
	}
	return dir
}

func TestUpload(t *testing.T) {
	file, to := filepath.Join(t.TempDir(), "snapshot.db"), filepath.Join(t.TempDir(), "received.db")
	content := strings.Repeat("0123456789abcdef", 1<<16)
	if err := os.WriteFile(file, []byte(content), 0o600); err != nil {
		t.Fatal(err)
	}
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	done := make(chan error, 1)
	go func() { _, err := Receive(t.Context(), listener, to); done <- err }()
	dials := 0
	dial := func(ctx context.Context, _, _ string) (net.Conn, error) {
		conn, err := new(net.Dialer).DialContext(ctx, "tcp", listener.Addr().String())
		if dials++; err == nil && dials == 1 {
			// The first connection breaks in the middle.
			return &breaking{Conn: conn, after: 100 << 10}, nil
		}
		return conn, err
	}
	if err := Send(t.Context(), dial, file, false); err == nil {
		t.Error("a broken transfer has succeeded")
	}
	if _, err := os.Stat(to); err == nil {
		t.Error("a part of the file counts as the file")
	}
	if err := Send(t.Context(), dial, file, false); err != nil {
		t.Fatal(err)
	}
	if err := <-done; err != nil {
		t.Error(err)
	}
	if got, err := os.ReadFile(to); err != nil || string(got) != content {
		t.Errorf("%d bytes arrived, %v", len(got), err)
	}
}

// breaking is a connection that ends after some bytes.
type breaking struct {
	net.Conn
	after int
}

func (b *breaking) Write(p []byte) (int, error) {
	if b.after -= len(p); b.after < 0 {
		_ = b.Conn.Close()
		return 0, net.ErrClosed
	}
	return b.Conn.Write(p)
}

func TestTransfer(t *testing.T) {
	ours := certificate(t)
	config, err := Config(ours)
	if err != nil {
		t.Fatal(err)
	}
	file := filepath.Join(t.TempDir(), "snapshot.db")
	content := strings.Repeat("0123456789abcdef", 1<<16)
	if err := os.WriteFile(file, []byte(content), 0o600); err != nil {
		t.Fatal(err)
	}
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	ctx, stop := context.WithCancel(t.Context())
	done, server := make(chan error, 1), &Server{}
	if _, err := server.Offer(ctx, file); err != nil {
		t.Fatal(err)
	}
	go func() {
		// The proxy of a service mesh accepts and closes connections until the server listens.
		if early, err := listener.Accept(); err == nil {
			_ = early.Close()
		}
		done <- server.Serve(ctx, listener, config)
	}()
	address, to := listener.Addr().String(), filepath.Join(t.TempDir(), "copy.db")

	if _, err := Fetch(t.Context(), address, config, to); err != nil {
		t.Fatal(err)
	}
	if got, err := os.ReadFile(to); err != nil || string(got) != content {
		t.Errorf("%d bytes arrived, %v", len(got), err)
	}
	// The key of another restore is worth nothing.
	other, err := Config(certificate(t))
	if err != nil {
		t.Fatal(err)
	}
	if _, err := Fetch(t.Context(), address, other, to); err == nil {
		t.Error("another certificate was accepted by the client")
	}
	// Not even if the client trusts the server.
	other.RootCAs = config.RootCAs
	if _, err := Fetch(t.Context(), address, other, to); err == nil {
		t.Error("another certificate was accepted by the server")
	}
	stop()
	if err := <-done; err != nil {
		t.Error(err)
	}
}

// TestIdle: a slow sender may take any time, and a silent one may not.
func TestIdle(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		near, far := net.Pipe()
		go func() {
			for range 3 {
				time.Sleep(idle - time.Second)
				_, _ = far.Write([]byte("x"))
			}
		}()
		if got, err := io.ReadAll(idleConn{near}); string(got) != "xxx" || !errors.Is(err, os.ErrDeadlineExceeded) {
			t.Errorf("%q, %v", got, err)
		}
	})
}
