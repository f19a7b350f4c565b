// Package helperprobe lets the agent in a helper pod state that a part of its work is done. An open port would not prove that, because the
// proxy of a service mesh accepts every connection. The agent therefore responds to an HTTP probe, and only after the work is done.
//
// The container that installs the agent declares which version of the helper pods' protocol the agent has.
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
	// EnvVersionFile is the variable with the file to which the container that installs the agent writes its declaration.
	EnvVersionFile = "ETCDMEMBER_PROBE_SUPPORT_FILE"
)

// Version is the version of this agent's helper commands, and MinVersion is the lowest version with which the controller works.
const Version, MinVersion = 2, 1

// Declaration is how this agent declares its Version.
var Declaration = fmt.Sprintf(declarationFormat, Version)

const declarationFormat, firstDeclaration = "helper version %d", "the agent responds to HTTP probes"

// DeclareVersion writes the Declaration to the file that the controller has named. It does nothing if no file is named.
func DeclareVersion() error {
	file := os.Getenv(EnvVersionFile)
	if file == "" {
		return nil
	}
	if err := os.WriteFile(file, []byte(Declaration), 0o600); err != nil {
		return fmt.Errorf("writing the container's termination message: %w", err)
	}
	return nil
}

// VersionOf returns the version that an agent has declared, or 0 if the agent has declared none.
func VersionOf(declaration string) (version int) {
	if declaration == firstDeclaration {
		return 1
	}
	_, _ = fmt.Sscanf(declaration, declarationFormat, &version) // Other text leaves the version at 0.
	return version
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
