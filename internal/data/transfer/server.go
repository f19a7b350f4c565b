package transfer

import (
	"context"
	"crypto/tls"
	"encoding/json"
	"errors"
	"fmt"
	"net"
	"net/http"
	"sync/atomic"
)

// Server sends a file to every client that has the certificate. The zero value lets the clients wait.
type Server struct {
	offer atomic.Pointer[offer]
}

type offer struct {
	file string
	// blocks is nil for a draft.
	blocks *blocks
}

// OfferDraft lets clients download a file that may still change.
func (s *Server) OfferDraft(file string) { s.offer.Store(&offer{file: file}) }

// Offer lets clients download the final file, and returns the file's digest.
func (s *Server) Offer(ctx context.Context, file string) (digest string, err error) {
	b, err := readBlocks(ctx, file)
	if err != nil {
		return "", fmt.Errorf("reading the database to send: %w", err)
	}
	s.offer.Store(&offer{file, &b})
	return b.digest(), nil
}

// Serve accepts connections until the context ends.
func (s *Server) Serve(ctx context.Context, listener net.Listener, config *tls.Config) error {
	// Disable HTTP/2, for which the server would change the configuration that clients use as well.
	server := &http.Server{
		Handler: http.HandlerFunc(s.respond), TLSConfig: config.Clone(), ReadHeaderTimeout: idle,
		TLSNextProto: map[string]func(*http.Server, *tls.Conn, http.Handler){},
	}
	stop := context.AfterFunc(ctx, func() { _ = server.Close() })
	defer stop()
	if err := server.ServeTLS(listener, "", ""); !errors.Is(err, http.ErrServerClosed) {
		return fmt.Errorf("serving the database: %w", err)
	}
	return nil
}

func (s *Server) respond(w http.ResponseWriter, r *http.Request) {
	switch o := s.offer.Load(); {
	case o == nil, r.URL.Path == blocksPath && o.blocks == nil:
		w.WriteHeader(http.StatusServiceUnavailable)
	case r.URL.Path == blocksPath:
		_ = json.NewEncoder(w).Encode(o.blocks) // The client notices a broken connection.
	default:
		http.ServeFile(w, r, o.file)
	}
}
