package transfer

import (
	"context"
	"crypto/sha256"
	"crypto/tls"
	"crypto/x509"
	"encoding/hex"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"os"
	"path/filepath"
	"strconv"
	"sync"
	"syscall"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/data/disk"
)

const (
	path = "/snapshot"
	// sumHeader has the file's SHA-256 in hexadecimal.
	sumHeader = "X-Snapshot-SHA256"
	// noAlarmHeader says that the snapshot comes from a member without a CORRUPT alarm.
	noAlarmHeader = "X-Snapshot-Unalarmed"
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

// Serve sends the file to every client with the certificate, until the context ends.
func Serve(ctx context.Context, listener net.Listener, config *tls.Config, file string) error {
	mux := http.NewServeMux()
	mux.HandleFunc("GET "+path, func(w http.ResponseWriter, r *http.Request) { http.ServeFile(w, r, file) })
	// Disable HTTP/2, for which the server would change the configuration that clients use as well.
	server := &http.Server{Handler: mux, TLSConfig: config.Clone(), ReadHeaderTimeout: idle, TLSNextProto: map[string]func(*http.Server, *tls.Conn, http.Handler){}}
	stop := context.AfterFunc(ctx, func() { _ = server.Close() })
	defer stop()
	if err := server.ServeTLS(listener, "", ""); !errors.Is(err, http.ErrServerClosed) {
		return fmt.Errorf("serving the snapshot: %w", err)
	}
	return nil
}

// Fetch waits until the server at host:port listens, and downloads the served file. TLS and the announced length prove that the download is
// complete.
func Fetch(ctx context.Context, address string, config *tls.Config, file string) error {
	fail := func(err error) error { return fmt.Errorf("fetching the snapshot from %s: %w", address, err) }
	request, err := http.NewRequestWithContext(ctx, http.MethodGet, "https://"+address+path, nil)
	if err != nil {
		return fail(err)
	}
	dial := func(context.Context, string, string) (net.Conn, error) { return awaitServer(ctx, address, config) }
	client := &http.Client{Transport: &http.Transport{DialTLSContext: dial}}
	defer client.CloseIdleConnections()
	answer, err := client.Do(request)
	if err != nil {
		return fail(err)
	}
	defer answer.Body.Close()
	if answer.StatusCode != http.StatusOK {
		return fail(fmt.Errorf("the server responded with %s", answer.Status))
	}
	if err := disk.Write(ctx, file, answer.Body); err != nil {
		return fail(err)
	}
	return nil
}

// Try connects to the server at host:port as Fetch would, and tries again until the context ends.
func Try(ctx context.Context, address string, config *tls.Config) error {
	dialer := &tls.Dialer{NetDialer: &net.Dialer{Timeout: 5 * time.Second}, Config: config}
	for {
		conn, err := dialer.DialContext(ctx, "tcp", address)
		if err == nil {
			return conn.Close()
		}
		select {
		case <-ctx.Done():
			return fmt.Errorf("connecting to %s: %w", address, err)
		case <-time.After(200 * time.Millisecond):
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

// awaitServer connects to a server that listens only when it has the file. Until then, the connection is refused, or the proxy of a service
// mesh accepts the connection and closes it.
func awaitServer(ctx context.Context, address string, config *tls.Config) (net.Conn, error) {
	for {
		conn, err := dialIdle(ctx, address, config)
		isClosed := errors.Is(err, io.EOF) || errors.Is(err, syscall.ECONNRESET) || errors.Is(err, syscall.EPIPE)
		if !isClosed && !errors.Is(err, syscall.ECONNREFUSED) {
			return conn, err
		}
		time.Sleep(200 * time.Millisecond)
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

// A pod receives a snapshot file at UploadAddress. Only a port-forward reaches that address, which requires a separate permission.
const (
	UploadPort    = 2379
	UploadAddress = "127.0.0.1:2379"
)

// Receive writes the first complete file that a client sends. It fails if the volume is full, which another attempt would not change.
// unalarmed is what the client has passed to Send.
func Receive(ctx context.Context, listener net.Listener, file string) (unalarmed bool, err error) {
	received := make(chan struct{})
	var once sync.Once
	var full error
	mux := http.NewServeMux()
	mux.HandleFunc("PUT "+path, func(w http.ResponseWriter, r *http.Request) {
		if err := receive(r, file); err != nil {
			http.Error(w, err.Error(), http.StatusBadRequest)
			if errors.Is(err, syscall.ENOSPC) {
				once.Do(func() { full = errors.Join(err, os.RemoveAll(file+".part")); close(received) })
			}
			return
		}
		w.WriteHeader(http.StatusNoContent)
		once.Do(func() { unalarmed = r.Header.Get(noAlarmHeader) == "true"; close(received) })
	})
	server := &http.Server{Handler: mux, ReadHeaderTimeout: idle}
	go func() {
		select {
		case <-received:
		case <-ctx.Done():
		}
		end, cancel := context.WithTimeout(context.WithoutCancel(ctx), idle)
		defer cancel()
		_ = server.Shutdown(end)
	}()
	if err := server.Serve(listener); !errors.Is(err, http.ErrServerClosed) {
		return false, fmt.Errorf("receiving the snapshot file: %w", err)
	}
	once.Do(func() {}) // no handler writes after this
	return unalarmed, errors.Join(full, ctx.Err())
}

// receive stores an uploaded file if the file has the announced checksum.
func receive(r *http.Request, file string) error {
	part := file + ".part"
	sum := sha256.New()
	if err := disk.Write(r.Context(), part, io.TeeReader(r.Body, sum)); err != nil {
		return err
	}
	if got, want := hex.EncodeToString(sum.Sum(nil)), r.Header.Get(sumHeader); got != want {
		return fmt.Errorf("the file has arrived with checksum %s, and was sent with %s", got, want)
	}
	return os.Rename(part, file)
}

// Send uploads a file to a receiving pod, over a connection that dial opens. unalarmed is true if the file is known to come from a member
// without a CORRUPT alarm.
func Send(ctx context.Context, dial func(context.Context, string, string) (net.Conn, error), file string, unalarmed bool) error {
	sum, err := sumOf(file)
	if err != nil {
		return err
	}
	in, err := os.Open(file)
	if err != nil {
		return fmt.Errorf("reading the snapshot: %w", err)
	}
	defer in.Close()
	request, err := http.NewRequestWithContext(ctx, http.MethodPut, "http://"+UploadAddress+path, in)
	if err != nil {
		return err
	}
	request.Header.Set(sumHeader, sum)
	request.Header.Set(noAlarmHeader, strconv.FormatBool(unalarmed))
	client := &http.Client{Transport: &http.Transport{DialContext: dial}}
	defer client.CloseIdleConnections()
	answer, err := client.Do(request)
	if err != nil {
		return fmt.Errorf("sending the snapshot: %w", err)
	}
	defer answer.Body.Close()
	if answer.StatusCode != http.StatusNoContent {
		why, _ := io.ReadAll(io.LimitReader(answer.Body, 1024))
		return fmt.Errorf("sending the snapshot: %s: %s", answer.Status, why)
	}
	return nil
}

func sumOf(file string) (string, error) {
	f, err := os.Open(file)
	if err != nil {
		return "", fmt.Errorf("reading the snapshot: %w", err)
	}
	defer f.Close()
	sum := sha256.New()
	if _, err := io.Copy(sum, f); err != nil {
		return "", fmt.Errorf("reading the snapshot: %w", err)
	}
	return hex.EncodeToString(sum.Sum(nil)), nil
}
