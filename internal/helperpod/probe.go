package helperpod

import (
	"context"
	"fmt"
	"net"
	"net/http"
	"os"
	"time"
)

// An open port would not prove that work is done, because the proxy of a service mesh accepts every connection. The agent therefore
// responds to an HTTP probe, and only after the work is done.

// EnvAddress is the variable with the address of the probe, and Path is the probe's path.
const EnvAddress, Path = "ETCDMEMBER_PROBE_ADDRESS", "/done"

// Announce returns at once, and lets the probe succeed until the context ends. It does nothing in a pod without that probe.
func Announce(ctx context.Context) error {
	address := os.Getenv(EnvAddress)
	if address == "" {
		return nil
	}
	listener, err := net.Listen("tcp", address)
	if err != nil {
		return fmt.Errorf("listening for the readiness probe: %w", err)
	}
	mux := http.NewServeMux()
	mux.HandleFunc("GET "+Path, func(http.ResponseWriter, *http.Request) {})
	server := &http.Server{Handler: mux, ReadHeaderTimeout: time.Minute}
	context.AfterFunc(ctx, func() { _ = server.Close() })
	go func() { _ = server.Serve(listener) }() // Serve fails only when the server is closed.
	return nil
}
