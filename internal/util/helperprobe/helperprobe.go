// Package helperprobe lets the agent in a helper pod state that a part of its work is done. An open port would not prove that, because the
// proxy of a service mesh accepts every connection. The agent therefore responds to an HTTP probe, and only after the work is done.
//
// The settings are environment variables, because an older agent ignores those, but would fail on an unknown flag.
package helperprobe

import (
	"context"
	"fmt"
	"net"
	"net/http"
	"os"
	"time"
)

const (
	// EnvAddress is the variable with the address of the probe, and Path is the probe's path.
	EnvAddress, Path = "ETCDMEMBER_PROBE_ADDRESS", "/done"
	// EnvSupportFile is the variable with the file to which the container that installs the agent writes Supported.
	EnvSupportFile = "ETCDMEMBER_PROBE_SUPPORT_FILE"
	// Supported tells the controller that the installed agent responds to the probe.
	Supported = "the agent responds to HTTP probes"
)

// DeclareSupport writes Supported to the file that the controller has named. It does nothing if no file is named.
func DeclareSupport() error {
	file := os.Getenv(EnvSupportFile)
	if file == "" {
		return nil
	}
	if err := os.WriteFile(file, []byte(Supported), 0o600); err != nil {
		return fmt.Errorf("writing the container's termination message: %w", err)
	}
	return nil
}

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
