package transfer

import (
	"context"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"os"
	"strconv"
	"sync"
	"syscall"

	"github.com/etcdmember/kubectl-etcdmember/internal/data/disk"
)

const (
	// sumHeader has the file's SHA-256 in hexadecimal.
	sumHeader = "X-Snapshot-SHA256"
	// noAlarmHeader says that the snapshot comes from a member without a CORRUPT alarm.
	noAlarmHeader = "X-Snapshot-Unalarmed"
)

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
	// The handler writes with the pace of the context.
	base := func(net.Listener) context.Context { return context.WithoutCancel(ctx) }
	server := &http.Server{Handler: mux, ReadHeaderTimeout: idle, BaseContext: base}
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
