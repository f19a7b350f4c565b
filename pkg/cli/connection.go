package cli

import (
	"net/http"
	"net/http/httptrace"
	"sync"
	"time"
)

// connectionPatience is how long requests wait for the first one's connection. Without it a server that can't be reached would take two timeouts.
const connectionPatience = time.Second

// firstConnection holds requests back until the first one has a connection, which HTTP/2 then shares. net/http makes a TLS handshake for each
// request that begins before that, and closes all connections but one.
type firstConnection struct {
	once sync.Once
	made chan struct{}
}

// share wraps a transport.
func (c *firstConnection) share(transport http.RoundTripper) http.RoundTripper {
	return &sharing{RoundTripper: transport, first: c}
}

type sharing struct {
	http.RoundTripper
	first *firstConnection
}

func (s *sharing) RoundTrip(request *http.Request) (*http.Response, error) {
	isFirst := false
	s.first.once.Do(func() { isFirst, s.first.made = true, make(chan struct{}) })
	if !isFirst {
		select {
		case <-s.first.made:
		case <-request.Context().Done(): // the transport returns the error
		}
		return s.RoundTripper.RoundTrip(request)
	}
	release := sync.OnceFunc(func() { close(s.first.made) })
	defer release()
	defer time.AfterFunc(connectionPatience, release).Stop()
	trace := &httptrace.ClientTrace{GotConn: func(httptrace.GotConnInfo) { release() }}
	return s.RoundTripper.RoundTrip(request.WithContext(httptrace.WithClientTrace(request.Context(), trace)))
}

// WrappedRoundTripper lets client-go find the inner transport.
func (s *sharing) WrappedRoundTripper() http.RoundTripper { return s.RoundTripper }
